package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// importMany imports 20,000 codes, one of which is redeemed, and returns the job and the budget by which there is room to
// shop().Redeem, and to delete a few hundred of them.
func (w *world) importMany() (job string, budget int64) {
	w.t.Helper()
	w.shop().TenPercent("Sale", "", "")
	var file strings.Builder
	file.WriteString("Code,Redemption Limit\n")
	for i := range 20_000 {
		fmt.Fprintf(&file, "CODE-%d,2\n", i)
	}
	job, err := w.importFile(w.c, "Sale", file.String())
	w.ok(err)
	w.awaitJobs()
	w.shop().Redeem("CODE-0", anOrder)
	const record = 64 << 10 // has to fit
	return job, (w.core.Shards[0].State.Memory().Logical + record) * 32 / 31
}

// undoWhileFull has an import undone by a server that has no room to delete the codes.
func undoWhileFull(t *testing.T) (w *world, undo string) {
	w = newWorld(t, 1)
	made, budget := w.importMany()
	w.openWith(budget)
	accepted, err := w.bulk.UndoJob(t.Context(), w.shop().Keyed("undo"), made)
	w.ok(err)
	return w, accepted.AsyncActionID
}

// openWith restarts the server with another budget.
func (w *world) openWith(budget int64) {
	w.t.Helper()
	w.ok(w.Close())
	w.Engine = open(w.t.(*testing.T), w.fs, func(c *Config) { c.Clock, c.MemoryBudgetBytes = w.clock, budget }, withoutEarlyArchiving)
	w.c = w.campaigns.Default()
}

// Without it the shop is told that a wrong list is gone, and for a day its codes take money off orders.
func TestUndoneCodesDoNotRedeemWhileTheMemoryIsFull(t *testing.T) {
	w, undo := undoWhileFull(t)
	for range 2 {
		for _, code := range []string{"CODE-9000", "CODE-15000", "CODE-19999"} { // the first ones may be gone
			w.shop().Declined(code, anOrder, wire.KeyVoucherDisabled)
		}
		await.Until(t, "the undoing waits for room", func() bool {
			job, err := w.bulk.AsyncAction(t.Context(), w.c, undo)
			w.ok(err)
			return strings.Contains(job.WaitsFor, "already declined")
		})
		w.openWith(w.core.Shards[0].State.Memory().Budget)
	}
	w.shop().Redeem("CODE-0", anOrder) // its customer was promised it

	w.openWith(64 << 20)
	w.awaitJobs()
	job, err := w.bulk.AsyncAction(t.Context(), w.c, undo)
	if w.ok(err); job.Result.DoneCount != 19_999 || job.Result.FailedCount != 1 {
		t.Errorf("%s", jsonOf(t, job))
	}
	w.shop().Declined("CODE-1", anOrder, wire.KeyNotFound)
}

// Without it somebody whose request to undo an import got no answer in time waits for the last of its codes to be deleted,
// which go on taking money off orders until then.
func TestAbandonedUndoWithdrawsAllCodesFirst(t *testing.T) {
	w := newWorld(t, 1)
	id, _ := w.importMany()
	made, _ := w.core.Catalog.View().JobByID(w.c.Caller.Project, id)
	hints, err := (&jobs.ImportParams{Undoes: &jobs.Maker{Job: made.Ordinal, Campaign: made.Campaign, Until: made.FinishedAt}}).Encode()
	w.ok(err)
	undo := &catalog.Job{Project: made.Project, Ordinal: made.Ordinal + 1, ID: "aa_undo", NewJob: catalog.NewJob{Kind: wire.AsyncVouchersUndo, Params: hints}}
	_, _, do := w.bulk.Jobs.Row(undo, &jobs.Row{Number: 1, Header: []string{"id", "code"}, Cells: []string{w.shop().Voucher("CODE-1").ID, "CODE-1"}})
	w.ok(do(t.Context()))
	w.shop().Declined("CODE-1", anOrder, wire.KeyNotFound)
	for _, code := range []string{"CODE-2", "CODE-1500", "CODE-19999"} {
		w.shop().Declined(code, anOrder, wire.KeyVoucherDisabled)
	}
	w.shop().Redeem("CODE-0", anOrder)
}

// Without it who has undone the wrong import, and says so at once, has lost its codes all the same.
func TestCanceledUndoRestoresCodes(t *testing.T) {
	w, undo := undoWhileFull(t)
	w.shop().Declined("CODE-15001", anOrder, wire.KeyVoucherDisabled)
	_, err := w.bulk.CancelJob(t.Context(), w.c, undo)
	w.ok(err)
	w.awaitJobs()
	w.shop().Redeem("CODE-15001", anOrder)
	again, err := w.bulk.UndoJob(t.Context(), w.shop().Keyed("undo"), undo)
	if err == nil {
		t.Errorf("an undoing was undone: %+v", again)
	}
	w.shop().Redeem("CODE-15002", anOrder)
}

// P7. Without it the codes are refused by the node that was asked alone, or until another one leads.
func TestUndoneCodesRedeemOnNoNode(t *testing.T) {
	c := newCluster(t, 3, withoutEarlyArchiving)
	a, b := c.lead(0), c.nodes[1]
	for _, g := range a.core.Groups() {
		a.ok(g.RaiseVersion(c.ctx, catalog.NewestVersion))
	}
	made, budget := a.importMany()
	tune := func(w *world, budget int64) {
		t.Helper()
		g := w.core.Shards[0]
		_, err := w.core.Propose(c.ctx, g, shard.AppendSettings(w.core.Command(&Call{}, journal.KindSettings, 0, core.Identity{}, 0), &shard.Settings{Budget: budget}))
		w.ok(err)
	}
	tune(a, budget)
	b.ok(b.core.CatLog.WaitApplied(c.ctx, a.core.CatLog.Status().Applied))
	undo, err := b.bulk.UndoJob(c.ctx, b.shop().Keyed("undo"), made)
	b.ok(err)
	f := func() {
		t.Helper()
		for i, w := range c.nodes {
			if w != nil {
				w.shop().Declined(fmt.Sprintf("CODE-%d", 19_990+i), anOrder, wire.KeyVoucherDisabled)
			}
		}
	}
	f()
	c.stop(0)
	next := c.leader()
	f()
	tune(next, 64<<20)
	next.awaitJobs()
	if job, err := next.bulk.AsyncAction(c.ctx, next.c, undo.AsyncActionID); err != nil || job.Result.DoneCount != 19_999 {
		t.Errorf("%s, %v", jsonOf(t, job), err)
	}
}

// Without it somebody who deletes the codes that have leaked is told so, and for a day they take money off orders: also those
// that were used once, which is how she knows of it.
func TestCodesToDeleteDoNotRedeemWhileTheMemoryIsFull(t *testing.T) {
	w := newWorld(t, 1)
	_, budget := w.importMany()
	w.openWith(budget)
	req := bootstraptest.Decode[wire.MatchingChange](t, `{"campaign_id":"Sale","delete":true}`)
	found, err := w.bulk.PreviewMatching(t.Context(), w.c, req)
	w.ok(err)
	req.Selection = found.Selection
	accepted, err := w.bulk.ChangeMatching(t.Context(), w.shop().Keyed("gone"), req)
	w.ok(err)
	codes := []string{"CODE-0", "CODE-9000", "CODE-15000"} // the first was redeemed
	for range 2 {
		for _, code := range codes {
			w.shop().Declined(code, anOrder, wire.KeyVoucherDisabled)
		}
		await.Until(t, "the deletion waits for room", func() bool {
			job, err := w.bulk.AsyncAction(t.Context(), w.c, accepted.AsyncActionID)
			w.ok(err)
			return strings.Contains(job.WaitsFor, "already declined")
		})
		w.openWith(w.core.Shards[0].State.Memory().Budget)
	}
	_, err = w.bulk.CancelJob(t.Context(), w.c, accepted.AsyncActionID)
	w.ok(err)
	w.awaitJobs()
	for _, code := range codes {
		w.shop().Redeem(code, anOrder)
	}
}
