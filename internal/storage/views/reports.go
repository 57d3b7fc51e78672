package views

import (
	"context"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
)

// readReports is read for a query of the reports.
func (v *Views) readReports(query func(*snapshot) error) error {
	return v.read(func(sn *snapshot) error {
		switch {
		case v.layout.hasReports():
			return query(sn)
		case v.upgrade.lacksRoom.Load():
			return ErrNoRoom
		}

		return ErrNotReady
	})
}

// HasReports reports whether the reports can be read, or else await an upgrade.
func (v *Views) HasReports() bool {
	v.mu.RLock()
	defer v.mu.RUnlock()

	return v.layout.hasReports()
}

// WaitForReports is like WaitFor, but also waits for reports that Config.DeferReports has deferred.
func (v *Views) WaitForReports(ctx context.Context, shard int, seq uint64) error {
	if !v.HasReports() {
		if err := v.awaitUpgrade(ctx); err != nil {
			return err
		}
	}

	return v.WaitFor(ctx, shard, seq)
}

// awaitUpgrade blocks until the store has the current layout.
func (v *Views) awaitUpgrade(ctx context.Context) error {
	if v.upgrade.lacksRoom.Load() {
		return ErrNoRoom
	}

	defer cpugate.Suspend(ctx).Resume()

	select {
	case <-v.upgrade.done:
		return nil
	case <-v.running.Done():
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
}
