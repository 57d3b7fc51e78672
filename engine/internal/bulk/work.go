package bulk

import (
	"context"
	"time"
)

// Lead returns the tasks that run on the leader.
func (e *Bulk) Lead() []func(context.Context) {
	work := []func(context.Context){e.Jobs.work, e.runExports}
	if !e.core.IsAlone() {
		work = append(work, e.lookForWork)
	}
	return work
}

const lookEvery = 200 * time.Millisecond

// lookForWork wakes the leader's workers on catalog changes, since a request wakes only the node
// that received it.
func (e *Bulk) lookForWork(ctx context.Context) {
	t := time.NewTicker(lookEvery)
	defer t.Stop()
	for seen := uint64(0); ; {
		if now := e.core.Catalog.View().Index(); now != seen {
			seen = now
			e.Jobs.wake()
			e.exportSoon()
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}
