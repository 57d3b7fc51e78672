package bulk

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a file that is refused for many columns is answered by an internal error.
func TestFileRejectedForSeveralReasons(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("offers", "", "")
	header, row := "Code", "A"
	for i := range 200 {
		header += fmt.Sprintf(",Valid over $%d", i+1)
		row += ",yes"
	}
	ctx := context.Background()
	job, _, err := w.ImportFile(ctx, w.Call, &ImportRequest{Campaign: "offers", Format: jobs.FormatCSV, ByJob: true}, strings.NewReader(header+"\n"+row+"\n"))
	w.OK(err)
	w.awaitJobs()
	done, err := w.AsyncAction(ctx, w.Call, job.AsyncActionID)
	w.OK(err)
	if done.Status != wire.AsyncFailed || !strings.Contains(done.Result.Message, "Valid over $1") {
		t.Errorf("the job ended as %s: %q", done.Status, done.Result.Message)
	}
}

// Without this a refused file is answered with a sum of money that is not in it.
func TestRejectedFileHasNoTotals(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	job, _, err := w.ImportFile(ctx, w.Call, &ImportRequest{Format: jobs.FormatCSV, ByJob: true}, strings.NewReader("Code;Preis;Restguthaben\nA;50,00;12,34\nB;1.000,00;1.000,00\n"))
	w.OK(err)
	w.awaitJobs()
	done, err := w.AsyncAction(ctx, w.Call, job.AsyncActionID)
	w.OK(err)
	if done.Status != wire.AsyncFailed || job.Notes != nil && strings.Contains(strings.Join(*job.Notes, "; "), "gift cards") {
		t.Errorf("the job ended as %s, with %+v", done.Status, job)
	}
}
