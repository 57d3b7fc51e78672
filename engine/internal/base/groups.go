package base

import (
	"context"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// openCatalog waits for the catalog to catch up, since it determines the shards.
func (e *Base) openCatalog() error {
	e.Core.Catalog = catalog.New()
	g, err := raftstore.OpenGroup(e.Core.Host,
		raftstore.GroupConfig{ID: node.CatalogGroup, Name: "catalog", MaxBatchCommands: 1, MaxQueueAge: e.cfg.QueueAge, Join: e.Core.Host.Joined()},
		raftstore.Machine[catalog.Reply](&node.CatalogMachine{C: e.Core.Catalog, Notify: e.Node.CatalogChanged}))
	if err != nil {
		return fmt.Errorf("open the catalog: %w", err)
	}
	e.Core.CatLog = g
	e.Node.Nodes.CatalogOpened()
	if err := e.Node.AwaitGroup(g.Status(), g); err != nil {
		return fmt.Errorf("wait for the catalog: %w", err)
	}
	if !e.Core.IsAlone() {
		e.Core.Proof = &core.CatalogProof{Began: time.Now(), Ask: g.ReadIndex}
		e.Core.GoWork(e.Core.Proof.Follow)
	}
	ctx, cancel := e.Node.StartWait()
	defer cancel()
	if err := e.recordUpgrade(ctx); err != nil {
		return fmt.Errorf("record which release last served the data: %w", err)
	}
	return e.bootstrap(ctx)
}

func (e *Base) openShards() error {
	n := int(e.Core.Catalog.View().Cluster().Shards)
	for i := range n {
		f, err := core.NewBloomFilter()
		if err != nil {
			return err
		}
		g := &core.ShardGroup{Index: i, Bloom: f}
		e.Core.Shards = append(e.Core.Shards, g)
		if err := e.Offers.OpenHistory(g); err != nil {
			return err
		}
	}
	e.Core.Host.HandleFetch(core.QuestionHistory, e.Node.SendHistory) // others may need it before this node serves
	for i, g := range e.Core.Shards {
		g.State = shard.New(shard.Config{
			First: core.FirstSlot(i, n), Last: core.FirstSlot(i+1, n) - 1, Epoch: core.SlotMapEpoch,
			BloomFilter: g.Bloom, // the budget comes through the log: see ProposeSettings
			History:     g.History,
			Shards:      e.cfg.MemoryShards,
		})
		notify := func() {
			e.notifyViews(i)
			e.Node.WatchPressure(g)
		}
		log, err := raftstore.OpenGroup(e.Core.Host,
			raftstore.GroupConfig{ID: node.FirstShardGroup + uint32(i), Name: g.Name(), MaxCommandBytes: offers.CommandBytesMax, MaxQueueAge: e.cfg.QueueAge, Join: e.Core.Host.Joined()},
			raftstore.Machine[shard.Reply](&node.ShardMachine{S: g.State, G: g, Notify: notify,
				Copy: func(ctx context.Context, node string) error { return e.Node.FetchHistory(ctx, g, node) }}))
		if err != nil {
			return fmt.Errorf("open shard %d: %w", i, err)
		}
		g.SetLog(log)
	}
	for _, g := range e.Core.Shards {
		if err := e.Node.AwaitGroup(g.Log.Status(), g.Log); err != nil {
			return fmt.Errorf("wait for shard %d: %w", g.Index, err)
		}
		g.BeginReading()
		if err := offers.CheckHistory(g); err != nil {
			return err
		}
		if err := g.ReindexRecent(); err != nil {
			return fmt.Errorf("read the recent history of shard %d: %w", g.Index, err)
		}
	}
	if err := e.Core.Host.Settled(); err != nil {
		return err
	}
	waits := e.Node.Recovery != nil && !e.cfg.EndRecovery
	if !waits {
		ctx, cancel := e.Node.StartWait()
		defer cancel()
		if err := e.Node.ProposeSettings(ctx, e.Node.Recovery != nil); err != nil {
			return err
		}
	}
	if err := e.Node.OpenErasures(e.Core.Running); err != nil || waits {
		return err
	}
	return e.Node.EndRecovery()
}
