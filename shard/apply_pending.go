package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// ChangePending adds pending points to the card at (Header.Slot, Ordinal), or adjusts or activates
// an existing entry. An entry adjusted to zero is removed.
//
// With TagShared in Details, which needs format 8, the entry no longer belongs to one order. Points
// that are added to it extend its expiration to Until, so that none expire early.
type ChangePending struct {
	Ordinal, Project uint32
	ID               coupon.ID // zero for a new entry
	Amount           int64
	From, Until      int64 // new entries, and Until with TagShared; see Pending
	Now              bool
	Details          []byte // for this record and the activation record
}

func (r *ChangePending) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal, &r.Project)
	c.ID(&r.ID)
	c.Varint(&r.Amount, &r.From, &r.Until)
	c.Bool(&r.Now)
	c.Bytes(&r.Details, pendingDetailsMax)
	isNew := r.ID == coupon.ID{}
	hasStrayDates := r.From != 0 || r.Until != 0 && !HasField(r.Details, TagShared)
	if r.Amount < -coupon.AmountMax || r.Amount > coupon.AmountMax || r.Until < 0 || r.Until > stampMax || r.From < 0 || r.From > stampMax ||
		isNew && (r.Amount <= 0 || r.From == 0 || r.Now) || !isNew && hasStrayDates || r.Now == (r.Amount != 0) {
		c.In.Fail("pending points")
	}
	return c
}

// AppendChangePending appends the body to dst.
func AppendChangePending(dst []byte, r *ChangePending) []byte {
	return r.fields(codec.NewEncoder(dst)).Out
}

func (s *Shard) applyPending(h *Header, body []byte, r *Reply) error {
	var q ChangePending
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
	all := v.pending.list()
	at := slices.IndexFunc(all, func(e Pending) bool { return e.ID == q.ID })
	switch {
	case !v.InPoints(), q.ID == (coupon.ID{}) && len(all) == PendingMax, at >= 0 && all[at].Amount+q.Amount < 0:
		r.Outcome, r.Balance = coupon.InvalidAmount, v.Balance
		return nil
	case q.ID != (coupon.ID{}) && at < 0: // already activated or removed
		r.Outcome = coupon.LookAgain
		return nil
	case s.full(len(body) + len(v.pending) + recordOverheadMax):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	for i := range all { // the block may be reallocated
		all[i].Details = slices.Clone(all[i].Details)
	}
	if at >= 0 && HasField(all[at].Details, TagShared) && !HasField(q.Details, TagShared) {
		q.Details, q.Until = all[at].Details, all[at].Until // a manual change that read the entry before it was shared
	}
	s.recordDuePoints(h, row, v)
	s.mutableExtra(h.Slot, q.Ordinal, row).put(extraUpdated, s.now)
	rec := s.newRecord(h)
	rec.Ref, rec.Applied, rec.Order, rec.Details = q.ID, q.Amount, q.Amount, q.Details
	if at >= 0 {
		rec.Order += all[at].Amount
	}
	if q.Now {
		rec.Flags |= RecordEnd
		rec.Applied = -all[at].Amount
	}
	s.finishChange(h, q.Ordinal, row, rec, r)
	if at < 0 {
		all = append(all, Pending{ID: rec.ID, From: q.From, Until: q.Until, Amount: q.Amount, Details: q.Details})
	} else {
		e := &all[at]
		if e.Amount += q.Amount; len(q.Details) > 0 {
			e.Details = q.Details
		}
		if HasField(q.Details, TagShared) {
			e.share(&q)
		}
		if q.Now {
			e.From = s.now
		}
		if e.Amount == 0 {
			all = slices.Delete(all, at, at+1)
		}
	}
	s.setLotsAndPending(h.Slot, q.Ordinal, row, s.codeView.lots, pendingsOf(all))
	if q.Now {
		s.view(h.Slot, q.Ordinal, row, v)
		s.recordDuePoints(h, row, v)
	}
	return nil
}

// share removes the reference to an order from an entry that q has changed.
func (e *Pending) share(q *ChangePending) {
	e.Details = AppendDetail(nil, TagEarned, DetailOf(q.Details, TagEarned))
	e.Details = AppendDetail(e.Details, TagShared, DetailOf(q.Details, TagShared))

	expiresLater := e.Until != 0 && (q.Until == 0 || q.Until > e.Until)
	if q.Amount > 0 && expiresLater {
		e.Until = q.Until
	}
}
