package bulk

import (
	"encoding/json"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/campaigns/plans"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// world is a directory with this part alone on the node that leads.
type world struct {
	*bootstraptest.World
	*Bulk
}

func newWorld(t *testing.T, shards int, change ...func(*bootstrap.Config)) *world {
	t.Helper()
	w := &world{World: bootstraptest.New(t, shards, change...)}
	w.begin()
	suite.Cleanup(t, func() { w.Jobs.Close() })
	return w
}

func (w *world) begin() {
	w.Helper()
	w.Bulk = New(w.Base, publications.New(w.Base), plans.New(w.Base), nil)
	w.OK(w.OpenJobs())
	w.World.Lead(w.Bulk.Lead())
}

// reopen is a restart.
func (w *world) reopen() {
	w.Helper()
	w.Jobs.Close()
	w.Close()
	w.Open()
	w.begin()
}

// importJob imports a file, and waits for the job.
func (w *world) importJob(c core.Call, req *ImportRequest, file string) *wire.Accepted {
	w.Helper()
	job, _, err := w.ImportFile(w.Context(), c, req, strings.NewReader(file))
	w.OK(err)
	w.awaitJobs()
	return job
}

func (w *world) awaitJobs() {
	w.Helper()
	for v := w.Core.Catalog.View(); len(v.ActiveJobs()) > 0; v = w.Core.Catalog.View() {
		w.OK(w.Core.CatLog.WaitApplied(w.Context(), v.Index()+1))
	}
}

// importFile imports codes into a campaign, and returns the job.
func (w *world) importFile(c core.Call, campaign, csv string) (string, error) {
	job, err := w.Import(w.Context(), c, campaign, jobs.FormatCSV, strings.NewReader(csv))
	if err != nil {
		return "", err
	}
	return job.AsyncActionID, nil
}

func (w *world) update(code, body string) (*wire.Voucher, error) {
	w.Helper()
	return w.Vouchers.UpdateVoucher(w.Context(), w.Call, code, bootstraptest.Decode[wire.VoucherUpdate](w, body))
}

// eachShards runs a test on one shard and on four: what one command does on one
// shard may take several on more.
func eachShards(t *testing.T, f func(t *testing.T, w *world)) {
	t.Helper()
	bootstraptest.EachShards(t, func(t *testing.T, shards int) { f(t, newWorld(t, shards)) })
}

func jsonOf(t testing.TB, v any) string {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

const (
	order50  = `,"order":{"amount":5000}`
	under50  = `,"order":{"amount":4999}`
	order100 = `,"order":{"amount":10000}`
)

// seeded is a source of chance that a failed run can be repeated with.
func seeded(t *testing.T) *rand.Rand { t.Helper(); return suite.Rand(t) }
