package node

import (
	"context"
	"errors"
	"io"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/pace"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// ShardMachine adapts a shard to raftstore.Machine and notifies journal readers after each entry.
// Its snapshots depend on the history.
type ShardMachine struct {
	Shard  *shard.Shard
	Group  *core.ShardGroup
	Notify func()
	// Copy fetches a peer's history and views.
	Copy func(ctx context.Context, node string) error
	// Background paces snapshots. It may be nil.
	Background *pace.Share
}

var _ raftstore.Machine[shard.Reply] = (*ShardMachine)(nil)

func (m *ShardMachine) Apply(e *raftstore.Entry, replies []shard.Reply) error {
	defer m.Notify()
	if e.Back {
		return m.Shard.TurnBack(e.Stamp)
	}
	m.Shard.Follow(e.Version)
	return m.Shard.Apply(e.Stamp, e.Commands, replies)
}

func (m *ShardMachine) Snapshot() (raftstore.Snapshot, error) {
	s, err := m.Shard.Snapshot()
	if err != nil {
		return nil, err
	}
	return &shardSnapshot{s, m.Group, m.Background}, nil
}

// errRestartRequired exits a serving process that receives a snapshot: readers still use the old state,
// and memory cannot hold both. The snapshot is already durable.
var errRestartRequired = errors.New("this node fell behind while serving and received a snapshot from the leader: " + raftstore.StartAgain)

// Restore satisfies raftstore.Machine.
func (m *ShardMachine) Restore(r io.Reader) error {
	m.Group.Loading.Lock()
	defer m.Group.Loading.Unlock()
	if m.Group.Read {
		return errRestartRequired
	}
	return m.Shard.Restore(r)
}

// Rely satisfies raftstore.Relying.
func (m *ShardMachine) Rely(ctx context.Context, node string) error { return m.Copy(ctx, node) }

// SnapshotBytes implements raftstore.Sized. It overestimates slightly, since snapshots omit unused
// table space.
func (m *ShardMachine) SnapshotBytes() int64 { return m.Shard.Memory().Logical }

// CatalogMachine adapts the catalog to raftstore.Machine.
type CatalogMachine struct {
	Catalog *catalog.Catalog
	Notify  func()
}

var _ raftstore.Machine[catalog.Reply] = (*CatalogMachine)(nil)

func (m *CatalogMachine) Apply(e *raftstore.Entry, replies []catalog.Reply) error {
	defer m.Notify()
	if e.Back {
		return m.Catalog.TurnBack(e.Index, e.Stamp)
	}
	return m.Catalog.Apply(e.Index, e.Stamp, e.Version, e.Commands, replies)
}

func (m *CatalogMachine) Snapshot() (raftstore.Snapshot, error) { return m.Catalog.Snapshot() }
func (m *CatalogMachine) Restore(r io.Reader) error             { return m.Catalog.Restore(r) }
