package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// adminRules applies the commands that the engine sends on its own: campaigns, fences, settings and
// archiving. All are idempotent without a key.
type adminRules struct {
	gate     *gate
	recorder *recorder

	clock     *tables.Clock
	budget    *tables.Budget
	campaigns *tables.Campaigns
	journal   *tables.Journal
	receipts  *tables.Receipts
}

// applyCampaign creates or ends a campaign. It is idempotent.
func (a *adminRules) applyCampaign(h *Header, body []byte, r *Reply) error {
	var q tables.Campaign
	if err := campaignFields(codec.NewDecoder(body), &q).End(); err != nil {
		return err
	}

	if q.Ordinal >= tables.CampaignsMax || q.Project >= tables.ProjectsMax || a.budget.ReserveExhausted(tables.OverheadMax) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}

	if old, exists := a.campaigns.Get(q.Ordinal); exists && (old.Ended || !q.Ended) {
		r.Replayed = true
		return nil
	}

	// ---- no declines below this line ----
	rec := a.recorder.begin(h)
	rec.Project, rec.Campaign = q.Project, q.Ordinal

	if q.Ended {
		rec.Flags |= journal.RecordEnd
	}

	a.recorder.append(h.Slot, rec)
	a.campaigns.Put(q, a.clock.Now())
	r.fill(rec)

	return nil
}

// applyFence raises a fence; a lower one changes nothing (P7).
func (a *adminRules) applyFence(_ *Header, body []byte, r *Reply) error {
	var q Fence
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	switch {
	case q.Scope == FenceCampaign:
		r.Outcome = a.fenceCampaign(&q)
	case q.Ordinal >= tables.ProjectsMax:
		r.Outcome = coupon.CapacityExceeded
	case q.Scope == FenceProject:
		a.campaigns.RaiseProjectFence(q.Ordinal, q.Index)
	default:
		a.campaigns.RaiseSoftFence(q.Ordinal, q.Index)
	}

	return nil
}

// fenceCampaign raises a campaign's fence, and applies the terms that it carries.
func (a *adminRules) fenceCampaign(q *Fence) coupon.Outcome {
	if _, exists := a.campaigns.Get(q.Ordinal); !exists {
		return coupon.ResourceNotFound
	}

	if q.Terms && q.Index >= a.campaigns.CampaignFence(q.Ordinal) {
		a.campaigns.SetTerms(q.Ordinal, q.Limit, q.PerCustomer, q.Gift, a.recorder.nextSeq())
	}

	a.campaigns.RaiseCampaignFence(q.Ordinal, q.Index)

	return coupon.OK
}
