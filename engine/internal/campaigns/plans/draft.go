package plans

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/catalog/timespan"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// draft is a plan that has not been stored.
type draft struct {
	shop // at the current time
	call *core.Call
	heap *lease

	// These two are parallel to preview.Changes.
	changes   []catalog.PromotionChange
	reversals []reversal

	preview   wire.PromotionPlan
	unchanged []uint32        // campaign ordinals
	names     map[string]bool // that the changes give to campaigns
	basis     string          // see campaigns.PlanReview
	undoes    string          // a job ID, if any

	priceList   string   // see header
	kept        []uint32 // campaign ordinals; see kept_rows.go
	raisesPrice bool     // see header

	notes   rowNotes
	learned map[string]wire.ImportAnswer // see Upload

	earlierJobs []string // see header.EarlierJobs
}

// buildDraft returns the draft with the edits that fill adds, for the call of a lease. fill reserves the
// draft's memory in that lease.
func (svc *Service) buildDraft(ctx context.Context, heap *lease, origin string, fill func(*draft) error) (*draft, error) {
	c := heap.call

	select {
	case svc.drafting <- struct{}{}:
		defer func() { <-svc.drafting }()
	default:
		return nil, errBusy(c)
	}

	applied := svc.core.Catalog.View()

	s, err := svc.shopOf(c, applied.At(svc.core.Clock.UnixMilli()))
	if err != nil {
		return nil, err
	}

	d := &draft{shop: s, call: c, heap: heap, names: map[string]bool{}, preview: wire.PromotionPlan{
		Object: wire.ObjectPromotionPlan, Origin: origin, Currency: s.project.Currency, Notes: []string{},
		Changes: []wire.PlanChange{}, Errors: []wire.PlanProblem{}, Skipped: []wire.PlanProblem{},
		Overlaps: []wire.PlanOverlap{}, NeverWins: []wire.PlanPromotion{},
	}}

	if err := fill(d); err != nil {
		return nil, err
	}

	if d.isValid() {
		err = d.complete(ctx, applied)
	}

	d.preview.Notes = append(d.preview.Notes, d.notes.list()...)

	return d, err
}

func (d *draft) isValid() bool {
	file := d.preview.File

	return len(d.preview.Errors) == 0 && (file == nil || len(file.Refused) == 0)
}

// complete tries the changes, and adds what depends on their result.
func (d *draft) complete(ctx context.Context, applied catalog.View) error {
	if allowed := catalog.ChangesAllowed(d.changes); d.preview.Origin == wire.PlanOfFile && len(d.changes) > allowed {
		return core.Fail(d.call, wire.KeyPayloadTooLarge, fmt.Sprintf("A plan can change at most %d promotions, and this one changes %d: split it", allowed, len(d.changes)))
	}

	if err := d.checkMemory(d.call, d.preview.Counts.New); err != nil {
		return err
	}

	trial := d.tryBatches()

	switch {
	case trial.Exceeded.Quota != "":
		return core.QuotaError(d.call, trial.Exceeded)
	case trial.Outcome != coupon.OK:
		return core.Declined(d.call, trial.Outcome, "The promotion "+d.preview.Changes[len(trial.Campaigns)].ID+" cannot be saved")
	}

	for i, ordinal := range trial.Campaigns {
		if !d.reversals[i].IsShared {
			d.reversals[i].Result = fingerprint(trial.View, trial.View.Campaign(ordinal), trial.View.Time())
		}
	}

	d.noteRedated(trial)
	d.raisesPrice = d.onlyRaisesListedPrices(applied, trial)

	if err := d.addReview(); err != nil {
		return err
	}

	// Pricing can take seconds, which only an undo that waits for approval anyway can spare.
	isReviewed := d.preview.NeedsApproval && len(d.changes) <= d.changesPerBatch()
	if d.preview.Origin != wire.PlanOfFile && !isReviewed {
		return nil
	}

	if err := d.price(ctx, applied, trial); err != nil {
		return err
	}

	d.preview.Notes = append(d.preview.Notes, comparePrices(d.comparedPromotions(trial), d.view.Time()).notes()...)

	return nil
}

// price adds the overlaps and prices that result from a trial.
func (d *draft) price(ctx context.Context, applied catalog.View, trial catalog.PlanTrial) error {
	contest := d.qualification.NewContest(d.call, applied, trial.View, d.currency)
	prices := d.newPriceSearch(contest, trial.Campaigns)

	if err := d.findOverlaps(ctx, prices, slices.Concat(trial.Campaigns, d.unchanged)); err != nil {
		return err
	}

	prices.finish()
	d.addPrices(prices, trial)
	d.addPriceChanges(applied, contest, trial)

	return nil
}

// noteRedated names the rows of other lists that the changes end or bring back.
func (d *draft) noteRedated(trial catalog.PlanTrial) {
	isChanged := map[uint32]bool{}
	for _, ordinal := range trial.Campaigns {
		isChanged[ordinal] = true
	}

	for _, ordinal := range trial.Redated {
		before, after := d.view.Campaign(ordinal), trial.View.Campaign(ordinal)

		switch {
		case isChanged[ordinal]:
		case cmp.Or(after.End, timespan.Never) > cmp.Or(before.End, timespan.Never):
			d.notes.restored = append(d.notes.restored, idOf(before))
		default:
			d.notes.replaced = append(d.notes.replaced, idOf(before))
		}
	}
}

// addReview records the state that the changes depend on, and whether they need approval.
func (d *draft) addReview() error {
	review, err := d.review(d.call, d.view, d.changes, d.raisesPrice)
	if err != nil {
		return err
	}

	d.basis = basisWithKept(d.view, review.Basis, d.kept)
	d.preview.NeedsApproval = review.Kind != ""
	d.preview.Selection = selectionOf(d.changes, d.basis)

	return nil
}

// review reviews changes under the approval settings that apply to the caller.
func (svc *Service) review(c *core.Call, v catalog.View, changes []catalog.PromotionChange, raisesPrice bool) (campaigns.PlanReview, error) {
	rules, _ := svc.vouchers.ApprovalSettings(c) // empty for an exempt caller
	rules.Campaigns = rules.Campaigns && !raisesPrice

	review, err := svc.campaigns.ReviewPlan(v, rules, changes)

	return review, domain.WireError(c, err)
}

// problemOf describes the error of one promotion.
func (d *draft) problemOf(line int64, id string, err error) wire.PlanProblem {
	if invalid, ok := errors.AsType[*wire.FieldError](err); ok {
		err = core.Field(d.call, invalid.Key, invalid.Field, invalid.Message)
	}

	failure := core.AsWire(d.call, err)

	return wire.PlanProblem{Line: line, ID: id, Field: failure.Field, Reason: failure.Key, Details: cmp.Or(failure.Details, failure.Message)}
}
