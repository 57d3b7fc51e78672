package plans

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// reversal holds what is needed to undo one change.
type reversal struct {
	ID string `json:"id"` // as in a file

	// Campaign and Before are empty for a promotion that the plan creates.
	Campaign uint32 `json:"campaign,omitempty"`
	Before   *terms `json:"before,omitempty"`

	// Result is the promotion's fingerprint after the change.
	Result string `json:"result"`

	// IsShared marks a row that is withdrawn or restored whatever has happened to it, and has neither Before nor
	// Result. Restores selects the latter. Both need format 8.
	IsShared bool `json:"shared,omitempty"`
	Restores bool `json:"restores,omitempty"`
}

func reversalOf(e *edit) reversal {
	if e.isNew() {
		return reversal{ID: idOf(e.campaign), IsShared: e.after.Listing.SharesIDs()}
	}

	return reversal{ID: idOf(e.campaign), Campaign: e.campaign.Ordinal, Before: &e.terms}
}

// campaignIn returns the campaign that a plan changed or created, or nil.
func (r reversal) campaignIn(v catalog.View, plan *catalog.Document) *catalog.Campaign {
	if r.Campaign != 0 {
		return v.Campaign(r.Campaign)
	}

	m, _ := findCreated(v, plan, r.ID)

	return m
}

// fingerprint identifies a promotion's content rather than its version, so that several plans can be
// undone in turn. It is the same in a trial and after the real plan, whose time is appliedAt.
func fingerprint(v catalog.View, stored *catalog.Campaign, appliedAt int64) string {
	m := *stored
	m.ID, m.Ordinal, m.CreatedIndex, m.Version = "", 0, 0, 0
	m.Created, m.Updated, m.Terms, m.Archived = 0, 0, 0, false
	m.Listing = nil

	if endedByPlan := m.End == appliedAt; endedByPlan {
		m.Start, m.End = 0, -1
	}

	parts := []any{&m}
	for _, d := range v.DocumentsOfCampaign(stored.Ordinal) {
		parts = append(parts, d.Body)
	}

	return digestOf(parts...)
}

// UndoPromotionPlan restores the terms that a plan changed, and ends the promotions that it created. It
// skips those that were edited since. id is the ID of the plan or of its job.
func (svc *Service) UndoPromotionPlan(ctx context.Context, c core.Call, id string) (*wire.Accepted, error) {
	if err := svc.authorize(ctx, &c); err != nil {
		return nil, err
	}

	r := request{origin: wire.PlanOfUndo, digest: digestOf(wire.PlanOfUndo, id)}

	heap := svc.heap.lease(&c)
	defer heap.release()

	return svc.submit(ctx, heap, r, func(d *draft) error { return d.addReversals(id) })
}

// PreviewPromotionPlanUndo returns the effect of UndoPromotionPlan.
func (svc *Service) PreviewPromotionPlanUndo(ctx context.Context, c core.Call, id string) (*wire.PromotionPlan, error) {
	if err := svc.authorize(ctx, &c); err != nil {
		return nil, err
	}

	heap := svc.heap.lease(&c)
	defer heap.release()

	d, err := svc.buildDraft(ctx, heap, wire.PlanOfUndo, func(d *draft) error { return d.addReversals(id) })
	if err != nil {
		return nil, err
	}

	return d.fullPreview()
}

func (d *draft) findApplied(id string) (*catalog.Document, error) {
	if plan, found := findPlan(d.view, d.project.Ordinal, id); found && isApplied(plan) {
		return plan, nil
	}

	switch job, found := d.view.JobByID(d.project.Ordinal, id); {
	case !found || job.Kind != wire.AsyncPromotionsUpdate:
		return nil, core.Missing(d.call, "applied promotion plan", id)
	case job.Total == 0:
		return nil, core.Fail(d.call, wire.KeyNotSupported, "The job changed nothing, so there is nothing to undo")
	}

	return nil, core.Fail(d.call, wire.KeyNotSupported, fmt.Sprintf("Only the last %d bulk changes can be undone", storedPlansMax))
}

func (d *draft) addReversals(id string) error {
	plan, err := d.findApplied(id)
	if err != nil {
		return err
	}

	var h header
	if err := json.Unmarshal(plan.Body, &h); err != nil {
		return core.AsWire(d.call, err)
	}

	d.undoes = plan.Key

	for _, job := range append(h.EarlierJobs, plan.Key) {
		if err := d.addReversalsOfBatch(job); err != nil {
			return err
		}
	}

	return nil
}

func (d *draft) addReversalsOfBatch(job string) error {
	plan, err := d.findApplied(job)
	if err != nil {
		return err
	}

	if err := d.holdForReversals(plan); err != nil {
		return core.AsWire(d.call, err)
	}

	var reversals []reversal
	if err := d.view.ReadPlan(plan, partReversals, &reversals); err != nil {
		return core.AsWire(d.call, err)
	}

	others, err := d.listsInEffectWithout(plan)
	if err != nil {
		return core.AsWire(d.call, err)
	}

	for _, r := range reversals {
		if err := d.addReversal(plan, r, others); err != nil {
			d.preview.Skipped = append(d.preview.Skipped, d.problemOf(0, r.ID, err))
		}
	}

	return d.withdrawKept(plan, others)
}

// holdForReversals reserves the memory for undoing one more batch.
func (d *draft) holdForReversals(plan *catalog.Document) error {
	var h header

	kept, err := d.view.KeptRows(plan)
	if err := errors.Join(err, json.Unmarshal(plan.Body, &h)); err != nil {
		return err
	}

	changes := int64(len(d.changes)+len(kept)) + h.Job.Changed

	// An undo that may need approval is priced.
	if rules, _ := d.vouchers.ApprovalSettings(d.call); rules != (catalog.Releases{}) {
		return d.heap.hold(d.bytesToPrice(changes))
	}

	return d.heap.hold(changes * stoppedBytes)
}

func (d *draft) addReversal(plan *catalog.Document, r reversal, others *listsInEffect) error {
	m := r.campaignIn(d.view, plan)

	if m != nil && m.Deleted == 0 && r.isWithdrawal(m) {
		if !r.Restores && others.kept[m.Ordinal] {
			return core.Fail(d.call, wire.KeyOutdatedCopy, "A newer price list has the same price")
		}

		d.setWithdrawn(m, !r.Restores)

		return nil
	}

	if m == nil || fingerprint(d.view, m, plan.Updated) != r.Result {
		return core.Fail(d.call, wire.KeyOutdatedCopy, "It has been modified since")
	}

	p := d.promotionOf(m)
	if r.Before == nil {
		return d.add(&edit{promotion: p, after: p.terms, endsNow: true})
	}

	return d.add(&edit{promotion: p, after: *r.Before})
}
