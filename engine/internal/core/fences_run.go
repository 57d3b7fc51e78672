package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// runIdleInterval is the time without a change after which a run of changes is ended.
const runIdleInterval = 2 * time.Second

// EndIdleRuns lets checkouts speculate again once a run of changes has stopped. It runs on the catalog
// leader until ctx ends.
func (co *Core) EndIdleRuns(ctx context.Context) {
	ticker := time.NewTicker(runIdleInterval)
	defer ticker.Stop()

	var open map[uint32]uint64

	for {
		open = co.endUnchangedRuns(ctx, open)

		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// endUnchangedRuns ends the runs that have not grown since the previous call. Its argument and result
// are the lengths of the open runs, by project.
func (co *Core) endUnchangedRuns(ctx context.Context, previous map[uint32]uint64) map[uint32]uint64 {
	v := co.Catalog.View()
	open := map[uint32]uint64{}

	for _, p := range v.Projects() {
		changes := v.ChangeRun(p.Ordinal)
		if changes == 0 {
			continue
		}

		if changes != previous[p.Ordinal] {
			open[p.Ordinal] = changes
			continue
		}

		_, err := co.Change(ctx, catalog.Header{NotAfter: co.NotAfter()}, &catalog.EndChangeRun{Project: p.Ordinal})
		if err != nil && ctx.Err() == nil {
			co.Log.Warn("cannot end a run of catalog changes yet", "project", p.ID, "error", err)
		}
	}

	return open
}
