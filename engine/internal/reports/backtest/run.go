package backtest

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// run is one execution of a job against a fixed catalog version.
type run struct {
	*Service
	call    *core.Call
	job     *job
	view    catalog.View
	results fileRef

	project   *catalog.Project
	zone      *time.Location
	campaigns []*campaign // the tested one, those that the request names, then the live promotions
	terms     string

	namesCompetitors bool // in the results

	progress                 atomic.Int64 // percent
	sourceBytes, replayBytes atomic.Int64 // estimated memory of the two goroutines
}

var errUnsorted = errors.New("the orders are not in chronological order")

func (r *run) execute(ctx context.Context) (*wire.BacktestReport, error) {
	stored, exist := r.job.campaigns(r.view)
	if !exist {
		return nil, core.Fail(r.call, wire.KeyResourceNotFound, "A campaign of the backtest was deleted. Run it again without that campaign")
	}
	if err := r.base.Customers.AwaitViews(ctx); err != nil {
		return nil, err
	}
	r.project, r.terms = r.view.Project(stored[0].Project), r.job.digest(r.view, stored)
	r.zone = r.base.Domain.ZoneOf(r.project, new(catalog.Campaign))
	for _, c := range stored {
		loaded, err := r.loadCampaign(c)
		if err != nil {
			return nil, err
		}
		r.campaigns = append(r.campaigns, loaded)
	}
	r.loadLivePromotions()
	r.campaigns[0].codes = r.job.Request.VouchersCount.Or(r.campaigns[0].codes)

	r.namesCompetitors = len(r.campaigns) > 1 && r.core.Features().Has(feature.BacktestCompetitors)
	if r.namesCompetitors {
		if err := r.core.Require(ctx, feature.BacktestCompetitors); err != nil {
			return nil, core.Replication(r.call, err)
		}
	}

	if r.job.Upload.Name == "" {
		return r.replay(ctx, r.sorted(r.projectOrders))
	}
	return r.replayUpload(ctx)
}

// replayUpload streams the file, and starts over with a sorted copy if it is not chronological.
func (r *run) replayUpload(ctx context.Context) (*wire.BacktestReport, error) {
	if err := r.checkFile(ctx, r.job.Upload); err != nil {
		r.core.Log.Warn("cannot read the upload of a backtest", "backtest", r.job.document.ID, "error", err)
		return nil, core.Fail(r.call, wire.KeyNotFound, "The server that received the file is unreachable or no longer has it. Upload it again")
	}
	f, release, err := r.openFile(ctx, r.job.Upload)
	if err != nil {
		return nil, err
	}
	file := &fileSource{run: r, file: f}
	report, err := r.replay(ctx, file.orders)
	if errors.Is(err, errUnsorted) {
		report, err = r.replay(ctx, r.sorted(file.orders))
	}
	if err == nil {
		report.Coverage.Invalid, report.Coverage.Errors = file.invalid, file.errors
	}
	return report, errors.Join(err, release())
}

// replay evaluates the orders of a source and writes the results file.
func (r *run) replay(ctx context.Context, orders source) (report *wire.BacktestReport, err error) {
	r.sourceBytes.Store(0)
	r.replayBytes.Store(0)
	err = r.writeFile(r.results, func(w *bufio.Writer) error {
		sim := newSimulation(r, w)
		defer sim.close()
		if err := sim.open(); err != nil {
			return err
		}
		pace := pacer{run: r}
		err := pipeline(ctx, orders, func(o *order) error {
			r.progress.Store(o.progress)
			return cmp.Or(pace.step(ctx), sim.add(o))
		})
		if err == nil {
			report, err = sim.finish()
		}
		return err
	})
	return report, err
}

// isAfterPeriod reports whether an order affects neither the period nor its history.
func (r *run) isAfterPeriod(at int64) bool {
	return r.job.Request.To != 0 && at >= int64(r.job.Request.To)
}
