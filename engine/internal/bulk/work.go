package bulk

import (
	"context"
	"time"
)

// Lead returns the tasks that run on the leader.
func (b *Bulk) Lead() []func(context.Context) {
	work := []func(context.Context){b.Jobs.work, b.runExports}
	if !b.core.IsStandalone() {
		work = append(work, b.pollCatalog)
	}
	return work
}

const pollInterval = 200 * time.Millisecond

// pollCatalog wakes the leader's workers on catalog changes, since a request wakes only the node
// that received it.
func (b *Bulk) pollCatalog(ctx context.Context) {
	t := time.NewTicker(pollInterval)
	defer t.Stop()
	for seen := uint64(0); ; {
		if now := b.core.Catalog.View().Index(); now != seen {
			seen = now
			b.Jobs.wake()
			b.wakeExports()
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}
