package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a job goes on that somebody has cancelled on another node than the one that runs it.
func TestAnyNodeCancelsAJob(t *testing.T) {
	const count = 300_000
	c := newCluster(t, 3)
	w := c.nodes[2]
	if w == c.leader() {
		w = c.nodes[1]
	}
	w.shop().TenPercent("Sale", "", "")
	job, err := w.bulk.Generate(c.ctx, w.c, "Sale", count, &wire.GenerateRequest{})
	w.ok(err)
	asked, err := w.bulk.CancelJob(c.ctx, w.c, job.AsyncActionID)
	if w.ok(err); asked.CancelledAt == 0 {
		t.Errorf("the answer does not say that it is cancelled: %+v", asked)
	}
	c.leader().awaitJobs()
	over, err := w.bulk.AsyncAction(c.ctx, w.c, job.AsyncActionID)
	w.ok(err)
	if r := over.Result; over.Status != wire.AsyncFailed || r == nil || r.DoneCount >= count || r.DoneCount+r.FailedCount != count || r.Failed[0].Reason != wire.KeyJobCancelled {
		t.Errorf("%s", jsonOf(t, over))
	}
	again, err := w.bulk.CancelJob(c.ctx, w.c, job.AsyncActionID)
	if w.ok(err); again.CancelledAt != asked.CancelledAt || again.Status != wire.AsyncFailed {
		t.Errorf("cancelled again: %+v", again)
	}
}

// Without this a code is there that the list of a cancelled import has as left out, or the other way round.
func TestCancelledImportReportsProgress(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Sale", "", "")
	file := new(strings.Builder)
	file.WriteString("Code\n")
	for i := range 20_000 {
		fmt.Fprintf(file, "CODE-%d\n", i)
	}
	id, err := w.importFile(w.c, "Sale", file.String())
	w.ok(err)
	_, err = w.bulk.CancelJob(t.Context(), w.c, id)
	w.ok(err)
	w.awaitJobs()
	left := new(strings.Builder)
	w.ok(w.bulk.RejectsCSV(t.Context(), w.c, id, left))
	for i := 0; i < 20_000; i += 199 {
		code := fmt.Sprintf("CODE-%d", i)
		_, err := w.vouchers.Voucher(t.Context(), w.c, code)
		if listed := strings.Contains(left.String(), ","+code+","); listed != core.IsKey(err, wire.KeyNotFound) {
			t.Errorf("%s is listed as left out: %v, and reading it says %v", code, listed, err)
		}
	}
	gone, err := w.campaigns.DeleteCampaign(t.Context(), w.c, "Sale")
	w.ok(err)
	_, err = w.bulk.CancelJob(t.Context(), w.c, gone.AsyncActionID)
	w.wants(err, wire.KeyNotSupported)
	_, err = w.bulk.CancelJob(t.Context(), w.c, "aa_unknown")
	w.wants(err, wire.KeyNotFound)
}
