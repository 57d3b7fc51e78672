package base

import (
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/views"
)

func (e *Base) openViews() error {
	sources := make([]views.Source, len(e.Core.Shards))
	for i, g := range e.Core.Shards {
		sources[i] = &offers.WholeJournal{Shard: g.State, G: g, Log: e.Core.Log}
	}
	v, err := views.Open(views.Config{FS: e.Core.Host.PebbleFS(), Dir: e.Core.FS.PathJoin(e.Node.Settings.Dir, "views"), Sources: sources, Scarce: e.Node.Disk.Scarce.Load,
		Logger: e.Core.Log, Registerer: e.Core.Registerer, Exit: func(_ int, reason string) { e.Core.Host.Fail(reason) }})
	if err != nil {
		return err
	}
	e.Offers.Views = v
	e.Offers.Follow.Store(v)
	for i := range e.Core.Shards {
		v.Notify(i)
	}
	return nil
}

// notifyViews wakes journal consumers after a shard applies an entry.
func (e *Base) notifyViews(shard int) {
	if v := e.Offers.Follow.Load(); v != nil {
		v.Notify(shard)
	}
	e.Core.Applied.Ring()
}
