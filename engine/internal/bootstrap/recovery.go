package bootstrap

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/views"
)

// indexStallSeconds is how long the end of recovery waits for views that make no progress.
const indexStallSeconds = 60

// indexFirstRecords is the journal length from which the reports would noticeably delay the end of
// recovery. They take about a third of the time to build the views.
const indexFirstRecords = 100_000

var errIndexStalled = errors.New("the views make no progress")

// staysInRecovery reports whether the directory was restored, and this start leaves it read-only.
func (b *Base) staysInRecovery() bool { return b.Node.Recovery != nil && !b.cfg.EndRecovery }

// endsLongRecovery reports whether this start, if it finds no views, must index many restored records
// before it can sell.
func (b *Base) endsLongRecovery() bool {
	if b.Node.Recovery == nil || b.staysInRecovery() {
		return false
	}

	var records uint64
	for _, g := range b.Core.Shards {
		records += g.State.LastSeq()
	}

	return records >= indexFirstRecords
}

// endRecovery leaves recovery mode, if requested, once the restored records are indexed. Most
// checkouts fail until then.
func (b *Base) endRecovery() error {
	if b.Node.Recovery == nil || b.staysInRecovery() {
		return nil
	}

	switch err := b.awaitIndex(); {
	case errors.Is(err, views.ErrNoRoom) || errors.Is(err, errIndexStalled):
		// Codes can be redeemed without the views, and an operator needs the server to find the cause.
		b.Core.Log.Error("cannot index the restored records; checkouts that need earlier orders will fail", "error", err)
	case err != nil:
		return err
	}

	return b.Node.EndRecovery()
}

// awaitIndex waits until the views are built, for as long as they make progress.
func (b *Base) awaitIndex() error {
	fewest := b.unindexedRecords()
	b.Core.Log.Info("indexing the restored records", "records", fewest)

	for stalled := 0; stalled < indexStallSeconds; stalled++ {
		ctx, cancel := context.WithTimeout(b.Core.Running, time.Second)
		err := b.Domain.Views.WaitFor(ctx, 0, 0)
		cancel()

		if !errors.Is(err, context.DeadlineExceeded) {
			return err
		}

		if remaining := b.unindexedRecords(); remaining < fewest {
			fewest, stalled = remaining, 0
		}

		b.Node.Disk.Refresh() // its watcher starts later
	}

	return errIndexStalled
}

func (b *Base) unindexedRecords() (n uint64) {
	for _, g := range b.Core.Shards {
		indexed, _ := b.Domain.Views.Watermark(g.Index)
		n += max(g.State.LastSeq(), indexed) - indexed
	}

	return n
}
