package core

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/shard"
)

// ShardGroup is one shard with its log.
type ShardGroup struct {
	Index int
	State *shard.Shard
	Log   *shardLog
	Bloom *bloomFilter
	// History stores the shard's archived records.
	History *archive.Store
	// Retired finds the shard's retired codes.
	Retired  RetiredIndex
	freeOnce sync.Once

	throttled atomic.Int32 // writes waiting for the archiver

	Writing      sync.Mutex            // held while writing the history
	HistoryAsked atomic.Uint64         // history sequence requested by the leader
	CatchUp      func() error          // writes all archived records to the history
	Show         func(*journal.Record) // see decryptOrRedact

	// LocateReversal, if set, narrows the search for a record's newest rollback or return.
	LocateReversal func(kind journal.Kind, of coupon.ID) Candidates

	// HistoryFull is set if the last attempt to catch up the history failed for lack of disk space.
	HistoryFull atomic.Bool

	// Untracked is the newest record that the shard's tables of recent orders may not reflect. It is
	// set at startup, before the first request.
	Untracked uint64

	Loading sync.Mutex // held while a snapshot is loaded
	Read    bool       // readers may exist; guarded by Loading
}

// RetiredIndex is a *retiredindex.Index; see Host for the reason.
type RetiredIndex interface {
	retired.Index

	Open() error
	Close() error
	Run(ctx context.Context)
	Notify()
	CatchUpAll(ctx context.Context) error
	Behind() (slots int)
	Checkpoint(dir string) error
}

// Release releases the shard's memory and history.
func (g *ShardGroup) Release() (err error) {
	if g.State != nil {
		// In-flight requests may still read the shard.
		g.freeOnce.Do(g.State.CloseWhenUnreachable)
	}
	if g.History != nil {
		g.Writing.Lock()
		defer g.Writing.Unlock()
		err = g.History.Close()
	}
	return err
}

// BeginReading must precede the first read. No snapshot is loaded afterward.
func (g *ShardGroup) BeginReading() {
	g.Loading.Lock()
	defer g.Loading.Unlock()
	g.Read = true
}

func (g *ShardGroup) Name() string { return fmt.Sprintf("shard-%d", g.Index) }

// FirstSlot is the first slot of shard i of n: ranges that differ by one slot at
// the most.
func FirstSlot(i, n int) uint16 { return uint16((i*coupon.Slots + n - 1) / n) }

func (co *Core) ShardOf(slot uint16) *ShardGroup {
	return co.Shards[int(slot)*len(co.Shards)/coupon.Slots]
}

const SlotMapEpoch = 1
