package bootstraptest

import (
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// These faults replace the views of a World. No request or worker may run during the
// replacement.

// frozenJournal hides the records after last.
type frozenJournal struct {
	views.Source
	last uint64
}

func (j frozenJournal) LastSeq() uint64 { return j.last }

// FreezeViews stops the views at the current record, as a low disk does, until resume is called.
func (w *World) FreezeViews() (resume func()) {
	w.Helper()

	var frozen atomic.Bool

	last := w.Core.Shards[0].State.LastSeq()
	resume = w.replaceViews(frozenJournal{w.journal(), last}, frozen.Load)
	w.OK(w.Domain.Views.WaitFor(w.Context(), 0, last))
	frozen.Store(true)

	return resume
}

// DiscardViews starts a rebuild that makes no progress until resume is called.
func (w *World) DiscardViews() (resume func()) {
	w.Helper()

	return w.replaceViews(w.journal(), func() bool { return true })
}

// RebuildViews replaces the views with ones that project the whole journal again.
func (w *World) RebuildViews() (restore func()) {
	w.Helper()

	return w.replaceViews(w.journal(), nil)
}

func (w *World) journal() views.Source {
	g := w.Core.Shards[0]

	return &domain.WholeJournal{Shard: g.State, Group: g, Log: w.Core.Log}
}

func (w *World) replaceViews(journal views.Source, paused func() bool) (restore func()) {
	w.Helper()

	replacement, err := views.Open(views.Config{FS: vfs.NewMem(), Dir: "views", Sources: []views.Source{journal}, Scarce: paused,
		NewItemReader: w.OrderState.NewItemReader})
	w.OK(err)

	original := w.Domain.Views
	w.Domain.Views = domain.WrapViews(replacement)

	return func() {
		w.Domain.Views = original
		w.OK(replacement.Close())
		w.OK(w.Customers.AwaitViews(w.Context()))
	}
}
