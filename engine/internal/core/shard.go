package core

import (
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/history"
	"github.com/scrip-engine/scrip/shard"
)

// ShardGroup is one shard with its log.
type ShardGroup struct {
	Index int
	State *shard.Shard
	Log   *shardLog
	Bloom *bloomFilter
	// History has what the shard has archived.
	History *history.Store
	letGo   sync.Once

	throttled atomic.Int32 // writes waiting for the archiver

	Writing      sync.Mutex          // held by who writes the history
	HistoryAsked atomic.Uint64       // how far the leader wants it to be written
	CatchUp      func() error        // writes what was archived, up to now
	Show         func(*shard.Record) // see showTexts

	Loading sync.Mutex // held while a snapshot is loaded
	Read    bool       // somebody may read the state; guarded by loading
}

// free gives the shard's memory back when the last request that still reads it
// has let go: requests under way when Close ended have no other owner.
func (g *ShardGroup) free() { runtime.SetFinalizer(g.State, (*shard.Shard).Close) }

// Release lets go of what Open took for the shard.
func (g *ShardGroup) Release() (err error) {
	if g.State != nil {
		g.letGo.Do(g.free)
	}
	if g.History != nil {
		g.Writing.Lock()
		defer g.Writing.Unlock()
		err = g.History.Close()
	}
	return err
}

// BeginReading is called before anybody reads the state: no snapshot is loaded from now on.
func (g *ShardGroup) BeginReading() {
	g.Loading.Lock()
	defer g.Loading.Unlock()
	g.Read = true
}

func (g *ShardGroup) Name() string { return fmt.Sprintf("shard-%d", g.Index) }

// FirstSlot is the first slot of shard i of n: ranges that differ by one slot at
// the most.
func FirstSlot(i, n int) uint16 { return uint16((i*coupon.Slots + n - 1) / n) }

func (e *Core) ShardOf(slot uint16) *ShardGroup {
	return e.Shards[int(slot)*len(e.Shards)/coupon.Slots]
}

const SlotMapEpoch = 1
