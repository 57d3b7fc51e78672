package bootstraptest

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Liability returns the gift card liability report of the whole project.
func (w *World) Liability() (*wire.Liability, error) {
	return w.Reports.Liability(w.Context(), w.Call, queries.LiabilityQuery{})
}

// DiscountCosts returns the discount cost report. Empty dates select the default period.
func (w *World) DiscountCosts(from, to string) (*wire.DiscountCosts, error) {
	return w.Reports.DiscountCosts(w.Context(), w.Call, queries.ReportQuery{From: from, To: to})
}

// EventOf returns the first event of a record, if it has one.
func (w *World) EventOf(g *core.ShardGroup, rec *journal.Record) (wire.Event, bool) {
	w.Helper()

	event, ok, err := w.Reports.EventOf(&w.Call, g, rec, 0)
	w.OK(err)

	return event, ok
}
