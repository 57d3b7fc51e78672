package backtest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

func TestBacktestChangesNoLiveState(t *testing.T) {
	w := newWorld(t)
	campaign := w.TenPercent("live", budget(1500), `,"redemption":{"quantity":null}`).ID
	w.Add(campaign, "LIVE", `{}`)
	w.Redeem("LIVE", `,"order":{"amount":10000}`)
	state := w.Core.Shards[0].State
	before := state.Memory()

	b := w.backtest(campaign, `{}`, fiveOrders)
	w.equal("cost, with counters from zero", b.Report.GrossCost, 1500)
	w.equal("records, customers and counters", state.Memory(), before) // events and emails follow records
	w.Redeem("LIVE", `,"order":{"amount":5000}`)
}

func TestPermissions(t *testing.T) {
	w := newWorld(t)
	campaign := w.draft(tenPercent, "")
	id := w.backtest(campaign, `{}`, fiveOrders).ID
	withoutOrders, viewer, marketer := w.Call, w.Call, w.Call
	withoutOrders.Caller.Staff, viewer.Caller.Role, marketer.Caller.Staff = staff.Till, core.RoleViewer, staff.Marketer
	for _, c := range []struct {
		call        core.Call
		read, write string
	}{
		{withoutOrders, wire.KeyForbidden, wire.KeyForbidden},
		{viewer, "", wire.KeyForbidden},
		{marketer, "", ""},
		{w.Project("other", core.RoleAdmin), wire.KeyNotFound, wire.KeyNotFound},
	} {
		_, err := w.service.Backtest(w.Context(), c.call, id)
		w.Wants(err, c.read)
		_, err = w.service.Backtests(w.Context(), c.call, campaign, queries.Page{})
		w.Wants(err, c.read)
		_, err = w.service.BacktestCSV(w.Context(), c.call, id, "")
		w.Wants(err, c.read)
		_, err = w.create(c.call, campaign, `{}`, "")
		w.Wants(err, c.write)
		_, err = w.service.CancelBacktest(w.Context(), c.call, id)
		w.Wants(err, c.write)
	}
}

func TestBadInput(t *testing.T) {
	w := newWorld(t)
	campaign := w.draft(tenPercent, "")
	cards := w.Campaign(`{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":100}}}`).ID
	for i, c := range []struct{ campaign, request, file, want string }{
		{cards, `{}`, "", "invalid_payload "},
		{campaign, `{"from":"2025-03-02","to":"2025-03-02"}`, "", "invalid_payload to"},
		{campaign, `{"uptake_percent":0}`, "", "invalid_payload uptake_percent"},
		{campaign, `{"uptake_percent":100.01}`, "", "invalid_payload uptake_percent"},
		{w.promotion("", tenPercent), `{"uptake_percent":30}`, "", "invalid_payload uptake_percent"},
		{campaign, `{"with":["unknown"]}`, "", "resource_not_found with[0]"},
		{campaign, `{"with":["cards"]}`, "", "invalid_payload with[0]"},
		{campaign, `{"with":["` + campaign + `"]}`, "", "invalid_payload with[0]"},
		{campaign, `{}`, "", "invalid_payload from"},
		{campaign, `{"from":"2026-01-01"}`, fiveOrders, "invalid_payload from"},
		{campaign, `{}`, dailyOrders(daysMax + 1), "invalid_payload from"},
		{campaign, `{}`, "\n", "invalid_payload file"},
		{campaign, `{}`, "%PDF-1.7\x00\x01", "invalid_payload file"},
		{campaign, `{}`, "Code,Value\nA,1\n", "invalid_payload file"},
		{campaign, `{}`, fileHeader, "invalid_payload file"},
		{campaign, `{}`, fileHeader + "1,soon,a,1.00,,,\n", "invalid_payload file"},
		{campaign, `{}`, fileHeader + "1,03/04/2025,a,1.00,,,\n", "invalid_payload file"},
		{campaign, `{}`, "Order,Date,Customer ID\n1,2025-03-03,a\n", "invalid_payload file"},
		{campaign, `{}`, "Order,Date,Customer ID,Total (EUR)\n1,2025-03-03,a,1.00\n", "currency_mismatch "},
	} {
		b, err := w.create(w.Call, c.campaign, c.request, c.file)
		failure, _ := errors.AsType[*wire.Error](err)
		if err == nil {
			failure = w.finish(b.ID).Error
		}
		if failure == nil || failure.Key+" "+failure.Field != c.want {
			t.Errorf("case %d: got %v, want %s", i, failure, c.want)
		}
	}
}

func TestInvalidOrdersAreSkippedAndReported(t *testing.T) {
	w := newWorld(t)
	b := w.backtest(w.draft(tenPercent, ""), `{}`, fiveOrders+`6,2025-03-06,a,lots,,,
1,2025-03-06,a,1.00,,,
7,2205-03-06,a,1.00,,,
"8,""x""",2025-03-01,a,1.00,,,
`)
	c := b.Report.Coverage
	w.equal("orders, invalid orders and errors", []any{c.Orders, c.Invalid, len(c.Errors)}, "[5 3 3]") // the rows of order 1 disagree
	w.equal("first row", w.rows(b.ID)[0], `[8,"x" 2025-03-01T00:00:00.000Z USD 100 10 10 applied ]`)
}

func TestMemoryLimit(t *testing.T) {
	w := newWorld(t, func(c *bootstrap.Config) { c.MemoryBudgetBytes = 4 << 20 })
	campaign := w.draft(tenPercent, "")
	var file strings.Builder
	for i := range ordersPerMeasurement + 1 {
		fmt.Fprintf(&file, "o%d,2025-03-03 09:00:00,c%d,1.00,,,\n", i, i)
	}
	b := w.finish(w.enqueue(campaign, `{"from":"2026-01-01"}`, fileHeader+file.String()))
	w.equal("outcome", []string{b.Status, b.Error.Key}, []string{wire.AsyncFailed, wire.KeyCapacity})
	w.backtest(campaign, `{}`, fiveOrders)
}

func (w *world) filesAfterCleanup() int {
	w.Helper()
	w.OK(w.service.removeUnusedFiles(w.Context()))
	names, err := w.Core.FS.List(w.service.dir())
	w.OK(err)
	return len(names)
}

func TestJobLifecycle(t *testing.T) {
	w := newWorld(t)
	campaign := w.draft(tenPercent, "")
	first, err := w.create(w.Keyed("key"), campaign, `{}`, fiveOrders)
	w.OK(err)
	retry, err := w.create(w.Keyed("key"), campaign, `{}`, fiveOrders)
	w.OK(err)
	w.equal("ID of a retry", retry.ID, first.ID)
	w.equal("uploads", w.filesAfterCleanup(), 1)
	_, err = w.service.BacktestCSV(w.Context(), w.Call, first.ID, "")
	w.Wants(err, wire.KeyNotFound)

	w.Close()
	w.Open()
	w = worldOf(w.World)
	w.equal("cost after a restart", w.finish(first.ID).Report.GrossCost, 6700)
	w.equal("results without the upload", w.filesAfterCleanup(), 1)
	w.equal("rows", len(w.rows(first.ID)), 5)

	for i, change := range []string{`{"description":"new"}`, `{"description":"new"` + budget(100) + `}`} {
		_, err = w.Campaigns.UpdateCampaign(w.Context(), w.Call, campaign, bootstraptest.Decode[wire.CampaignUpdate](w, change))
		w.OK(err)
		w.equal("outdated after "+change, w.get(first.ID).Outdated, i == 1)
	}

	w.Advance(retention)
	w.OK(w.service.runQueue(w.Context()))
	_, err = w.service.Backtest(w.Context(), w.Call, first.ID)
	w.Wants(err, wire.KeyNotFound)
	w.equal("files after expiry", w.filesAfterCleanup(), 0)

	for range queuedMax {
		w.enqueue(campaign, `{}`, "")
	}
	_, err = w.create(w.Call, campaign, `{}`, "")
	w.Wants(err, wire.KeyCapacity)
}

func TestCancel(t *testing.T) {
	w := newWorld(t)
	id := w.enqueue(w.draft(tenPercent, ""), `{}`, dailyOrders(1000))
	j, err := w.service.findJob(w.Context(), &w.Call, id)
	w.OK(err)
	w.OK(w.service.publishProgress(w.Context(), j, 40))
	w.equal("while running", []any{w.get(id).Status, w.get(id).Progress}, "[IN_PROGRESS 40]")
	_, err = w.service.CancelBacktest(w.Context(), w.Call, id)
	w.OK(err)
	w.equal("the next progress report", w.service.publishProgress(w.Context(), j, 50), errCancelled)

	stopped, stop := context.WithCancel(w.Context())
	stop()
	r := &run{Service: w.service, call: &w.Call, job: j, view: w.Core.Catalog.View(), results: fileRef{Name: "results"}}
	if _, err := r.execute(stopped); !errors.Is(err, context.Canceled) {
		t.Errorf("a stopped run returned %v", err)
	}
	w.OK(w.service.complete(w.Context(), &w.Call, id, new(wire.BacktestReport), r))
	w.equal("status after a late result", w.finish(id).Status, wire.BacktestCancelled)
	w.equal("files", w.filesAfterCleanup(), 0)
}

// The first leader receives the file, its successor runs the job, and the first serves the results.
func TestCluster(t *testing.T) {
	cluster := bootstraptest.NewCluster(t, 2)
	first, second := worldOf(cluster.Lead(0)), worldOf(cluster.Nodes[1])
	first.service.Start()
	second.service.Start()
	second.Lead(second.service.Lead())
	id := first.enqueue(first.draft(tenPercent, ""), `{}`, fiveOrders)
	cluster.Lead(1)
	await.Until(t, "the backtest to finish", func() bool {
		b, err := first.service.Backtest(t.Context(), first.Call, id)
		return err == nil && b.Status == wire.AsyncDone
	})
	first.equal("outcomes", first.outcomes(id), "1000 500 3000 2000 200")
	first.equal("files on the first node", first.filesAfterCleanup(), 0)
}
