package bootstrap

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/checkpoint"
	"github.com/scrip-engine/scrip/internal/storage/retiredindex"
)

// attachRetiredIndex gives a new shard its index. That is among the views, since it can be rebuilt too.
func (b *Base) attachRetiredIndex(g *core.ShardGroup) {
	g.Retired = retiredindex.New(retiredindex.Config{
		FS:           b.Core.Host.PebbleFS(),
		Dir:          b.Core.FS.PathJoin(b.Node.Settings.Dir, node.ViewsDir, retiredStoreName(g)),
		Journal:      &domain.WholeJournal{Shard: g.State, Group: g, Log: b.Core.Log},
		Logger:       b.Core.Log,
		IsDiskScarce: b.Node.Disk.Scarce.Load,
		Exit:         b.Core.Host.Fail,
	})

	g.State.UseIndex(g.Retired)
}

// openRetiredIndexes must follow the replay of the shards' logs, and precede the first read of a code.
func (b *Base) openRetiredIndexes() error {
	for _, g := range b.Core.Shards {
		if err := g.Retired.Open(); err != nil {
			return fmt.Errorf("open the index of retired codes: %w", err)
		}

		b.Core.GoWork(g.Retired.Run)
	}

	return nil
}

func retiredStoreName(g *core.ShardGroup) string { return "retired-" + g.Name() }

func (b *Base) retiredStores() (stores []checkpoint.Store) {
	for _, g := range b.Core.Shards {
		stores = append(stores, checkpoint.Store{Name: retiredStoreName(g), Write: g.Retired.Checkpoint})
	}

	return stores
}
