package shard

import (
	"bytes"
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Enable, Update, Delete and Balance share their initial checks and each end in one record.

// beginChange looks up the code and its receipt and runs the common checks. If done is set, r is final.
// The stripe must be held.
func (s *Shard) beginChange(h *Header, project, ordinal uint32, r *Reply) (row codeRow, done bool, err error) {
	r.Slot, r.Ordinal = h.Slot, ordinal
	row = s.codeRow(h.Slot, ordinal)
	if row == nil {
		if s.admit(h, s.projectFence(project), r) {
			r.Outcome = coupon.NotFound
		}
		return nil, true, nil
	}
	if f := s.receiptOfCode(s.now, h.Kind, h.Slot, ordinal, row, h.Key); f != nil {
		return nil, true, s.replayReceipt(f, h, r)
	}
	v := &s.codeView
	s.view(h.Slot, ordinal, row, v)
	switch {
	case !s.admit(h, v.Fence, r):
	case h.BasisMask != 0 && h.BasisVersion != v.Version:
		r.Outcome = coupon.Reevaluate
	case v.Deleted || v.Project != project:
		r.Outcome = coupon.NotFound
	case s.reserveExhausted(recordOverheadMax):
		r.Outcome = coupon.CapacityExceeded
	default:
		return row, false, nil
	}
	return nil, true, nil
}

// finishChange commits the record of a change and fills r. The stripe must be held.
func (s *Shard) finishChange(h *Header, ordinal uint32, row codeRow, rec *Record, r *Reply) {
	v := &s.codeView
	s.view(h.Slot, ordinal, row, v)
	rec.Project, rec.Campaign, rec.Ordinal = v.Project, v.Campaign, ordinal
	if rec.Uses, rec.Balance = v.Used, v.Balance; rec.Kind == KindBalance {
		rec.Balance += v.Ended // the added points may already have expired; that record follows
	}
	if v.IsGift {
		rec.Flags |= RecordIsGift
		rec.Currency = v.Currency
	}
	s.commit(h.Slot, rec)
	s.indexReceipt(h.Slot, s.journal.at(rec.Seq))
	s.saveUndo(h.Slot, tableCodes, ordinal, row)
	row.bump()
	r.fill(rec)
	r.Version = row.version()
}

func (s *Shard) applyEnable(h *Header, body []byte, r *Reply) error {
	var q Enable
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	row, done, err := s.beginChange(h, q.Project, q.Ordinal, r)
	if done || err != nil {
		return err
	}
	// ---- no declines below this line ----
	s.mutableExtra(h.Slot, q.Ordinal, row).put(extraUpdated, s.now)
	s.saveUndo(h.Slot, tableCodes, q.Ordinal, row)
	row.setEnabled(q.On)
	rec := s.newRecord(h)
	if !q.On {
		rec.Flags |= RecordOff
	}
	s.finishChange(h, q.Ordinal, row, rec, r)
	if q.On {
		s.reopen(rec.Campaign, rec)
	}
	return nil
}

func (s *Shard) applyUpdate(h *Header, body []byte, r *Reply) error {
	var q Update
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	row, done, err := s.beginChange(h, q.Project, q.Ordinal, r)
	if done || err != nil {
		return err
	}
	if q.Merged && !bytes.Equal(q.Was, s.codeView.Metadata) {
		r.Outcome = coupon.LookAgain
		return nil
	}
	updated := s.codeView.Updated
	if q.Terms && q.Seen != updated {
		r.Outcome = coupon.LookAgain
		return nil
	}
	// ---- no declines below this line ----
	var sp Spec
	s.mutableExtra(h.Slot, q.Ordinal, row).spec(&sp)
	if (q.Set.Mask|q.Clear)&Terms != 0 || !q.Set.PIN.IsZero() { // a new PIN invalidates earlier evaluations
		s.changeTerms(&s.codeView, &sp, &q)
	}
	sp.patch(&q.Set, q.Clear)
	sp.patchPIN(&q)
	s.replaceExtra(h.Slot, q.Ordinal, row, &sp)
	if q.Terms {
		s.extraOf(h.Slot, row).put(extraUpdated, nextUpdateTime(s.now, updated))
	}
	if q.Set.has(SpecDisabled) || q.Clear&SpecDisabled != 0 {
		row.setEnabled(!q.Set.has(SpecDisabled))
	}
	rec := s.newRecord(h)
	rec.Customer = q.Set.Holder
	masks := binary.LittleEndian.AppendUint16(nil, uint16(q.Set.Mask))
	rec.Details = AppendDetail(q.Details[:len(q.Details):len(q.Details)], TagChanged, binary.LittleEndian.AppendUint16(masks, uint16(q.Clear)))
	s.finishChange(h, q.Ordinal, row, rec, r)
	if q.Clear&(SpecHolder|SpecDisabled|SpecUntil) != 0 || q.Set.has(SpecUntil) {
		s.reopen(rec.Campaign, rec)
	}
	return nil
}

// patch applies set and clear. Byte fields of sp alias the old block, which is freed only after the
// new one is filled.
func (sp *Spec) patch(set *Spec, clear SpecMask) {
	sp.Mask = sp.Mask&^clear | set.Mask&^SpecDisabled
	if clear&SpecFrom != 0 {
		sp.From = 0
	}
	if clear&SpecUntil != 0 {
		sp.Until = 0
	}
	if clear&SpecHolder != 0 {
		sp.Holder = coupon.ID{}
	}
	if set.has(SpecLimit) {
		sp.Limit = set.Limit
	}
	if set.has(SpecPerCustomer) {
		sp.PerCustomer = set.PerCustomer
	}
	if set.has(SpecFrom) {
		sp.From = set.From
	}
	if set.has(SpecUntil) {
		sp.Until = set.Until
	}
	if set.has(SpecHolder) {
		sp.Holder = set.Holder
	}
	from := set.blobs()
	for i, f := range sp.blobs() {
		if set.has(f.bit) {
			*f.b = *from[i].b
		}
	}
}

func (s *Shard) applyDelete(h *Header, body []byte, r *Reply) error {
	var q Delete
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	row, done, err := s.beginChange(h, q.Project, q.Ordinal, r)
	if done || err != nil {
		return err
	}
	if q.Untouched {
		if r.Outcome = s.checkUnused(h.Slot, q.Ordinal, row, &s.codeView); r.Outcome != coupon.OK {
			return nil
		}
	}
	// ---- no declines below this line ----
	if !q.Untouched { // an unused code needs no deletion time, and so no extra block
		s.mutableExtra(h.Slot, q.Ordinal, row).put(extraUpdated, s.now)
	}
	s.saveUndo(h.Slot, tableCodes, q.Ordinal, row)
	row.setFlag(flagDeleted, true)
	s.finishChange(h, q.Ordinal, row, s.newRecord(h), r)
	s.countCampaign(s.codeView.Campaign, func(c *campaignState) { c.codes-- })
	return nil
}

// applyBalance adjusts a card's balance within [0, coupon.AmountMax].
func (s *Shard) applyBalance(h *Header, body []byte, r *Reply) error {
	var q Balance
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	row, done, err := s.beginChange(h, q.Project, q.Ordinal, r)
	if done || err != nil {
		return err
	}
	if !s.earningsUnchanged(h, q.Ordinal, q.Details) {
		r.Outcome = coupon.LookAgain
		return nil
	}
	v := &s.codeView
	// All operands are within AmountMax, so the sums cannot overflow.
	sum, issued := v.Balance+q.Amount, v.Issued+q.Amount
	if !v.IsGift || sum < 0 || issued > coupon.AmountMax || q.Until != 0 && !v.InPoints() || q.Debt > 0 && sum > 0 {
		r.Outcome, r.Balance = coupon.InvalidAmount, v.Balance
		return nil
	}
	if q.Amount < 0 && sum < s.reservations.credits[record.PackPlace(h.Slot, q.Ordinal)] {
		r.Outcome, r.Balance = coupon.LockedBySession, v.Balance
		return nil
	}
	// ---- no declines below this line ----
	s.recordDuePoints(h, row, v)
	extra := s.mutableExtra(h.Slot, q.Ordinal, row)
	extra.put(extraBalance, sum)
	extra.put(extraUpdated, s.now)
	extra.put(extraIssued, issued)
	moved := s.moveLots(row, v, &q)
	rec := s.newRecord(h)
	rec.Gift, rec.Details = q.Amount, record.AppendLots(q.Details[:len(q.Details):len(q.Details)], moved)
	debt := min(v.Debt+q.Debt, coupon.AmountMax)
	rec.Details = record.AppendDebt(rec.Details, debt-v.Debt, debt)
	if debt != v.Debt {
		s.setDebt(h.Slot, q.Ordinal, row, debt)
	}
	s.finishChange(h, q.Ordinal, row, rec, r)
	s.repay(h, h.Slot, q.Ordinal)
	s.countCampaign(v.Campaign, func(c *campaignState) {
		if q.Amount > 0 {
			addSaturating(&c.creditsIn, q.Amount)
		} else {
			addSaturating(&c.creditsOut, -q.Amount)
		}
	})
	return nil
}

// moveLots applies a balance change to the card's lots and returns the lots moved. v is the card
// before the change. The stripe must be held.
func (s *Shard) moveLots(row codeRow, v *CodeView, q *Balance) (moved record.Lots) {
	all := v.lots
	switch {
	case q.Amount < 0 && all != nil:
		all, moved = all.Take(-q.Amount, q.Until)
	case q.Amount > 0 && q.Until != 0:
		moved = record.Lots(nil).With(q.Until, q.Amount)
		all = all.With(q.Until, q.Amount)
	default:
		return nil
	}
	s.setLots(v.Slot, v.Ordinal, row, all)
	return moved
}
