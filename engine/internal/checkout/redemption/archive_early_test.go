package redemption_test

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

func TestEarlyArchiveKeepsRecentOrdersWhileViewsLag(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.reusableCode("TEN", `"type":"PERCENT","percent_off":10`, "")
	w.exclusiveCode("STAFF")
	w.Create("DOLLARS", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.wantTotal(7000, "STAFF", cartOf("a", 10000))
	w.PutOrder(`{"source_id":"euros","currency":"EUR","amount":6500}`)
	w.ArchiveEarly()
	_, err := w.Core.Shards[0].Log.Snapshot(t.Context())
	w.OK(err)
	w.Close()
	w.Open()
	stalled, err := views.Open(views.Config{FS: vfs.NewMem(), Dir: "views", Sources: []views.Source{stalledJournal{w.Core.Shards[0].State}}, Logger: w.Core.Log})
	w.OK(err)
	current := w.Domain.Views
	w.Domain.Views = domain.WrapViews(stalled)
	w.wantTotal(wire.KeyUnavailable, "TEN", cartOf("a", 10000))
	w.Declined("DOLLARS", `,"order":{"source_id":"euros","amount":6500}`, wire.KeyCurrencyMismatch)
	w.Domain.Views = current
	w.OK(stalled.Close())
	w.wantTotal(notStackable, "TEN", cartOf("a", 10000))
}
