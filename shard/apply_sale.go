package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// saleRules records order writes and custom events.
//
// An order's entire state is its newest KindSale record, so orders are archived like redemptions
// and their number is unbounded. The engine reads that record through the views and retries if the
// order may have changed after Header.Seen.
type saleRules struct {
	gate     *gate
	recorder *recorder
	guards   *conflictGuards
	excess   *excessRules

	budget    *tables.Budget
	campaigns *tables.Campaigns
}

func (sr *saleRules) applySale(h *Header, body []byte, r *Reply) error {
	q := new(Sale)
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	rec, err := sr.beginRecordOnly(h, q.Project, len(body), r)
	if rec == nil || err != nil {
		return err
	}

	setSale(rec, q)
	if !sr.guards.saleUnchanged(h.Seen, rec) || h.Flags&FlagOrderGuard != 0 && sr.guards.redeemedSince(h.Seen, rec) {
		r.Outcome = coupon.Reevaluate
		return nil
	}

	// ---- no declines below this line ----
	rec.Details = sr.excess.lower(rec.Details)
	sr.recorder.appendReceipt(h.Slot, rec)
	r.fill(rec)

	return nil
}

func setSale(rec *journal.Record, q *Sale) {
	rec.Kind, rec.Project = journal.KindSale, q.Project
	rec.Ref, rec.Customer, rec.Currency, rec.Details = q.Order, q.Customer, q.Currency, q.Details
	rec.Order, rec.Discount, rec.Uses = q.Amount, q.Discount, q.Count
	rec.Balance = int64(codec.BoolByte(q.Over) | codec.BoolByte(q.GivesBack)<<1)
}

func (sr *saleRules) applyHappening(h *Header, body []byte, r *Reply) error {
	var q Happening
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	rec, err := sr.beginRecordOnly(h, q.Project, len(body), r)
	if rec == nil || err != nil {
		return err
	}

	// ---- no declines below this line ----
	rec.Customer, rec.Details = q.Customer, q.Details
	if by, ok := rec.Referred(); ok {
		rec.Campaign = by.Campaign
	}

	sr.recorder.appendReceipt(h.Slot, rec)
	r.fill(rec)

	return nil
}

// beginRecordOnly runs the checks for a command that only writes a record, and starts that record. If it
// returns nil, r is final.
func (sr *saleRules) beginRecordOnly(h *Header, project uint32, size int, r *Reply) (*journal.Record, error) {
	if f := sr.gate.receipt(h); f != nil {
		return nil, replayReceipt(f, h, r)
	}

	switch {
	case !sr.gate.admit(h, sr.campaigns.ProjectFence(project), r):
		return nil, nil
	case sr.budget.FullForRecords(size + tables.OverheadMax):
		r.Outcome = coupon.CapacityExceeded
		return nil, nil
	}

	rec := sr.recorder.begin(h)
	rec.Project = project

	return rec, nil
}
