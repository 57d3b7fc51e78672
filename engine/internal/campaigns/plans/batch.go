package plans

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A project can run more promotions than one plan can change. Stopping them needs no atomicity, so a
// larger bulk change or undo is applied in batches, each of which is a plan with its own job.

func (d *draft) changesPerBatch() int { return cmp.Or(d.batchSize, catalog.ChangesAllowed(d.changes)) }

// tryBatches executes the draft's changes on a private copy of the catalog.
func (d *draft) tryBatches() catalog.PlanTrial {
	size := d.changesPerBatch()
	trial := d.view.TryPlan(d.project.Ordinal, d.changes[:min(len(d.changes), size)])

	for trial.Outcome == coupon.OK && len(trial.Campaigns) < len(d.changes) {
		tried := trial.Campaigns
		rest := d.changes[len(tried):]

		trial = trial.View.TryPlan(d.project.Ordinal, rest[:min(len(rest), size)])
		trial.Campaigns = slices.Concat(tried, trial.Campaigns)
	}

	return trial
}

// applyBatches returns the job of the last batch, whose undo also reverts the others.
func (d *draft) applyBatches(ctx context.Context, r request) (accepted *wire.Accepted, err error) {
	var jobs []string

	for from := 0; from < len(d.changes); from += d.changesPerBatch() {
		accepted, err = d.applyBatch(ctx, r, from, jobs)
		if err != nil {
			return nil, d.errAfter(from, err)
		}

		jobs = append(jobs, accepted.AsyncActionID)
	}

	return accepted, nil
}

// applyBatch applies the batch that starts at an index of d.changes.
func (d *draft) applyBatch(ctx context.Context, r request, from int, earlierJobs []string) (*wire.Accepted, error) {
	until := min(from+d.changesPerBatch(), len(d.changes))

	batch := *d
	batch.changes, batch.reversals = d.changes[from:until], d.reversals[from:until]
	batch.preview.Changes = d.preview.Changes[from:until]
	batch.preview.Counts = countEdits(batch.preview.Changes)
	batch.preview.Notes = append(slices.Clone(d.preview.Notes), fmt.Sprintf("This batch has changes %d to %d of %d", from+1, until, len(d.changes)))

	if isLast := until == len(d.changes); isLast {
		batch.earlierJobs = earlierJobs
	} else {
		// Only the last batch completes the request. Until then, a retry must run instead of replaying.
		unkeyed := *d.call
		unkeyed.Key = ""
		batch.call, batch.undoes, batch.preview.Skipped = &unkeyed, "", []wire.PlanProblem{}
	}

	if err := batch.addReview(); err != nil {
		return nil, err
	}

	return batch.storeAndApply(ctx, r)
}

// countEdits counts changes to existing promotions.
func countEdits(changes []wire.PlanChange) (counts wire.PlanCounts) {
	for i := range changes {
		if changes[i].Action == wire.PlanEnded {
			counts.Ended++
		} else {
			counts.Changed++
		}
	}

	return counts
}

// errAfter replaces an error that would claim that nothing was changed.
func (d *draft) errAfter(applied int, err error) error {
	if applied == 0 || core.IsKey(err, wire.KeyReleaseRequired) {
		return err
	}

	cause := core.AsWire(d.call, err).Key

	return core.Fail(d.call, wire.KeyOutcomeUnknown, fmt.Sprintf("The change was interrupted after %d of %d promotions (%s). Repeat it for the rest", applied, len(d.changes), cause))
}
