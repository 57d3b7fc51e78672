package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/campaigns/plans"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without it an import that nobody had begun when the directory was closed is lost, or makes its codes twice.
func TestImportResumesAfterRestart(t *testing.T) {
	w := bootstraptest.New(t, 1)
	begin := func() *Bulk {
		part := New(w.Base, publications.New(w.Base), plans.New(w.Base), nil)
		w.OK(part.OpenJobs())
		return part
	}
	part := begin()
	campaign := w.TenPercent("Sale", "", "")
	job, err := part.Import(t.Context(), w.Call, "Sale", jobs.FormatCSV, strings.NewReader("Code,Redemption Limit\nONE,1\nTWO,2\nONE,1\n"))
	w.OK(err)
	part.Jobs.Close() // no node leads yet
	w.Close()
	w.Open()
	part = begin()
	t.Cleanup(part.Jobs.Close)
	w.Lead(part.Lead())
	var done *wire.AsyncAction
	await.Until(t, "the job", func() bool {
		done, err = part.AsyncAction(t.Context(), w.Call, job.AsyncActionID)
		w.OK(err)
		return done.Status == wire.AsyncDone
	})
	if done.Result.DoneCount != 2 || done.Result.FailedCount != 1 {
		t.Errorf("%+v, want two codes and a repetition", done.Result)
	}
	found, ok := w.Core.Catalog.View().CampaignByRef(w.Call.Caller.Project, campaign.ID)
	if !ok || w.Domain.CountCodes(found) != 2 {
		t.Errorf("the campaign does not have its two codes")
	}
}
