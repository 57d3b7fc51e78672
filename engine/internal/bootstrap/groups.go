package bootstrap

import (
	"context"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/migrate"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// replayCatalog waits for the catalog to catch up, and records which release last served it.
func (b *Base) replayCatalog() error {
	b.Core.Catalog = catalog.New()
	g, err := raftstore.OpenGroup(core.RaftHost(b.Core.Host),
		raftstore.GroupConfig{ID: node.CatalogGroup, Name: "catalog", MaxBatchCommands: 1, SlowReplay: true, MaxCommandBytes: catalog.CommandBytesMax, MaxQueueAge: b.cfg.QueueAge, Join: b.Core.Host.Joined()},
		raftstore.Machine[catalog.Reply](&node.CatalogMachine{Catalog: b.Core.Catalog, Notify: b.Node.CatalogChanged}))
	if err != nil {
		return fmt.Errorf("open the catalog: %w", err)
	}
	b.Core.CatLog = g
	b.Node.Nodes.CatalogOpened()
	if err := b.Node.AwaitGroup(g.Status(), g); err != nil {
		return fmt.Errorf("wait for the catalog: %w", err)
	}
	if !b.Core.IsStandalone() {
		b.Core.Freshness = &core.CatalogFreshness{Began: time.Now(), ReadIndex: g.ReadIndex}
		b.Core.GoWork(b.Core.Freshness.Run)
	}
	ctx, cancel := b.Node.StartWait()
	defer cancel()
	if err := b.migration.RecordLastRelease(ctx); err != nil {
		return fmt.Errorf("record which release last served the data: %w", err)
	}
	return nil
}

// replayShards opens the shards, and completes the migration.
func (b *Base) replayShards() error {
	n := int(b.Core.Catalog.View().Cluster().Shards)
	for i := range n {
		f, err := core.NewBloomFilter()
		if err != nil {
			return err
		}
		g := &core.ShardGroup{Index: i, Bloom: f}
		b.Core.Shards = append(b.Core.Shards, g)
	}
	b.Core.Host.HandleFetch(core.RPCHistory, b.Node.SendHistory) // others may need it before this node serves
	for _, g := range b.Core.Shards {
		if err := b.Domain.OpenHistory(g); err != nil {
			return err
		}
	}
	for i, g := range b.Core.Shards {
		g.State = shard.New(shard.Config{
			First: core.FirstSlot(i, n), Last: core.FirstSlot(i+1, n) - 1, Epoch: core.SlotMapEpoch,
			BloomFilter: g.Bloom, // the budget comes through the log: see ProposeSettings
			History:     g.History,
			Shards:      b.cfg.MemoryShards,
		})
		b.attachRetiredIndex(g)
		notify := func() {
			g.Retired.Notify()
			b.notifyViews(i)
			b.Node.WatchPressure(g)
		}
		log, err := raftstore.OpenGroup(core.RaftHost(b.Core.Host),
			raftstore.GroupConfig{ID: node.FirstShardGroup + uint32(i), Name: g.Name(), MaxCommandBytes: domain.CommandBytesMax, MaxQueueAge: b.cfg.QueueAge, Join: b.Core.Host.Joined()},
			raftstore.Machine[shard.Reply](&node.ShardMachine{Shard: g.State, Group: g, Notify: notify, Background: &b.Core.Background,
				Copy: func(ctx context.Context, sender string) error { return b.fetchForSnapshot(ctx, g, sender) }}))
		if err != nil {
			return fmt.Errorf("open shard %d: %w", i, err)
		}
		g.SetLog(log)
	}
	for _, g := range b.Core.Shards {
		if err := b.awaitShard(g); err != nil {
			return fmt.Errorf("wait for shard %d: %w", g.Index, err)
		}
		g.BeginReading()
		if err := b.Node.DropLostHistory(g); err != nil {
			return err
		}
		if err := domain.CheckHistory(g); err != nil {
			return err
		}
		if err := b.Node.ReadArchiveAtStartup(g, g.ReindexRecent); err != nil {
			return fmt.Errorf("read the recent history of shard %d: %w", g.Index, err)
		}
	}
	if err := b.Core.Host.Settled(); err != nil {
		return err
	}
	return b.migration.Run(migrate.ShardReplayed)
}

func (b *Base) openShards() error {
	if err := b.replayShards(); err != nil {
		return err
	}
	if !b.staysInRecovery() {
		ctx, cancel := b.Node.StartWait()
		defer cancel()
		if err := b.Node.ProposeSettings(ctx, b.Node.Recovery != nil); err != nil {
			return err
		}
	}
	return b.Node.OpenErasures(b.Core.Running, b.Customers)
}

// fetchForSnapshot copies what accompanies a snapshot. The history comes first: it must be complete, and
// the views then lack the fewest records.
func (b *Base) fetchForSnapshot(ctx context.Context, g *core.ShardGroup, sender string) error {
	if err := b.Node.FetchHistory(ctx, g, sender); err != nil {
		return err
	}

	return b.Node.FetchViews(ctx, sender)
}

// awaitShard waits until a shard is readable. The history and the views that come with a snapshot can be
// newer than the awaited read index, and then a later read index is needed to cover them.
func (b *Base) awaitShard(g *core.ShardGroup) error {
	for {
		before, hadViews := g.History.Durable(), b.Node.HasReceivedViews()
		if err := b.Node.AwaitGroup(g.Log.Status(), g.Log); err != nil {
			return err
		}

		g.Loading.Lock()
		end := g.History.Durable()
		coversHistory := end == before || end <= g.State.LastSeq()
		g.Loading.Unlock()

		if coversHistory && hadViews == b.Node.HasReceivedViews() {
			return nil
		}
	}
}
