package bootstrap

import (
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/checkpoint"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

func (b *Base) openViews() error {
	sources := make([]views.Source, len(b.Core.Shards))
	for i, g := range b.Core.Shards {
		sources[i] = &domain.WholeJournal{Shard: g.State, Group: g, Log: b.Core.Log}
	}
	v, err := views.Open(views.Config{FS: b.Core.Host.PebbleFS(), Dir: b.Core.FS.PathJoin(b.Node.Settings.Dir, node.ViewsDir), Sources: sources, Scarce: b.Node.Disk.Scarce.Load,
		HasRoom:       b.hasRoomForViews,
		DeferReports:  true,
		Replayed:      true,
		AlwaysBusy:    b.Node.Settings.BusyViews,
		Background:    &b.Core.Background,
		IndexFirst:    b.endsLongRecovery(),
		NewItemReader: b.OrderState.NewItemReader,
		Logger:        b.Core.Log, Registerer: b.Core.Registerer, Exit: func(_ int, reason string) { b.Core.Host.Fail(reason) }})
	if err != nil {
		return err
	}
	b.Domain.Views = domain.WrapViews(v)
	b.Domain.Follow.Store(b.Domain.Views)
	for i := range b.Core.Shards {
		v.Notify(i)
	}

	// The views come last, since a node that has them requests no copy.
	b.Node.ShareViews(append(b.retiredStores(), checkpoint.Store{Name: views.StoreName, Write: v.Checkpoint}))

	return nil
}

// hasRoomForViews reports whether the views can grow without making the server reject writes.
func (b *Base) hasRoomForViews(bytes uint64) bool {
	free, err := b.Node.Disk.Space.Free()
	isUnknown := err != nil // as on an in-memory file system

	return isUnknown || free >= b.Node.Disk.Mark+bytes
}

// notifyViews wakes journal consumers after a shard applies an entry.
func (b *Base) notifyViews(shard int) {
	if v := b.Domain.Follow.Load(); v != nil && !b.Domain.MutesViews.Load() {
		v.Notify(shard)
	}
	b.Core.Applied.Notify()
}
