package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// How a shard decides who may redeem: one code or thirty, to use them or to reserve them.
//
// The order is fixed and the same on every replica: slots owned → receipt → not_after →
// fence → interval and basis → code by code the checks in order of precedence (check.go)
// and the limits (check_limit.go), where what the codes before it take counts already → room →
// the change (apply_redeem_use.go). Up to the line marked below nothing is written, so that a
// refusal leaves nothing behind.
//
// A refusal that only other sessions cause is told when nothing else refuses, whatever
// code it is about: else the caller would wait for what never comes (P6).

// redemption is what is being decided. Its memory serves the next one.
type redemption struct {
	Order
	asItIs   bool // a card pays what it has at this moment: no other code counts on it
	codes    []foundCode
	customer coupon.ID    // also one who is created by this command
	creates  bool         // this command creates the customer
	listed   bool         // it has happened before a restore, so the code had not ended: coupon.ListedFingerprintVersion
	needs    bool         // FlagNeeds
	own      *reservation // what the session has reserved, or nil
	meters   map[coupon.Hash]limitUse
	views    []MeterView
	stripes  stripeSet
	children []coupon.ID
	takes    []taken
	details  []byte
	replaces *replacing // of a Replace; else nil
	past     bool       // it has happened before the shop moved here, see apply_past.go
}

type foundCode struct {
	row  codeRow // nil: there is none
	view CodeView
}

// applyRedeem reads the compact form of an order: one code, and nothing but its own
// counters.
func (s *Shard) applyRedeem(h *Header, body []byte, r *Reply) error {
	o, q := &s.deciding, &s.redeemBody
	if err := decodeRedeem(body, q, &s.customerBody); err != nil {
		return err
	}
	o.Order = Order{Project: q.Project, Currency: q.Currency, Anchor: q.Ordinal, Amount: q.Order, Customer: q.Customer,
		NewCustomer: q.NewCustomer, Parts: append(o.Parts[:0], Part{Slot: h.Slot, Ordinal: q.Ordinal, Campaign: q.Campaign,
			BasisVersion: h.BasisVersion, BasisMask: h.BasisMask, Discount: q.Discount, Applied: q.Applied,
			GiftMax: q.GiftMax, GiftAsked: q.GiftAsked, Lines: q.Lines, Details: q.Details})}
	o.asItIs = true
	return s.redeem(h, o, len(body), r)
}

func (s *Shard) applyOrder(h *Header, body []byte, r *Reply) error {
	o := &s.deciding
	if err := decodeOrder(body, &o.Order, &s.customerBody); err != nil {
		return err
	}
	o.asItIs = false
	countOrders(o.Parts)
	return s.redeem(h, o, len(body), r)
}

// redeem uses or reserves all codes or none. size is that of the command's body.
func (s *Shard) redeem(h *Header, o *redemption, size int, r *Reply) error {
	for i := range o.Parts {
		p := &o.Parts[i]
		p.Foreign, p.Order = h.Flags&FlagForeign != 0, o.Amount-added(p.Applied-p.Discount, p.Details)
	}
	if !s.ownsOrder(o) {
		r.Outcome = coupon.Moved
		return nil
	}
	if o.Name != 0 && s.codeRow(h.Slot, o.Anchor) == nil {
		o.Anchor = NoCode
	}
	r.Slot, r.Ordinal = h.Slot, o.Anchor
	if o.ReserveUntil == 0 {
		if f := s.receiptOfOrder(h, &o.Order); f != nil {
			return s.settle(f, h, r)
		}
		for i := range o.Parts {
			if p := &o.Parts[i]; s.settleOnce(h, p.Slot, p.Ordinal, p.Details, o.Amount, r) {
				return nil
			}
		}
	}
	if !s.admit(h, s.readCodes(o), r) {
		return nil
	}
	if o.asItIs && o.codes[0].row == nil {
		r.Outcome = coupon.NotFound // whoever the customer is
		return nil
	}
	if !s.holdsStill(h, o) {
		r.Outcome = coupon.Reevaluate
		return nil
	}
	if o.replaces != nil {
		if r.Outcome = s.findReplaced(h, o); r.Outcome != coupon.OK {
			return nil
		}
	}
	if o.ReserveUntil == 0 && o.Name == 0 && s.codeRow(h.Slot, o.Anchor) == nil {
		r.Outcome = coupon.NotFound
		return nil
	}
	o.needs, o.listed = h.Flags&FlagNeeds != 0, h.FingerprintVersion == coupon.ListedFingerprintVersion
	if s.examineAll(o, r); r.Outcome != coupon.OK {
		return nil
	}
	if !s.hasRoom(o, size) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- nothing refuses below this line ----
	if o.ReserveUntil != 0 {
		s.reserve(h, o, r)
	} else {
		s.useAll(h, o, r)
	}
	return nil
}

// ownsOrder reports whether everything that the order touches lives here.
func (s *Shard) ownsOrder(o *redemption) bool {
	owned := (o.NewCustomer == nil || s.ownsNames(o.NewCustomer)) && (o.replaces == nil || o.replaces.owned(s))
	for i := range o.Parts {
		p := &o.Parts[i]
		owned = owned && s.owns(p.Slot)
		for k := range p.Takes {
			owned = owned && (p.Takes[k].Meter.IsZero() || s.owns(p.Takes[k].Meter.Slot()))
		}
	}
	return owned
}

// readCodes finds every code, and returns the highest fence of them all.
func (s *Shard) readCodes(o *redemption) (fence uint64) {
	fence = s.projectFence(o.Project)
	o.codes = slices.Grow(o.codes[:0], len(o.Parts))[:len(o.Parts)]
	for i := range o.Parts {
		p, c := &o.Parts[i], &o.codes[i]
		if c.row = s.codeRow(p.Slot, p.Ordinal); c.row == nil {
			c.view = CodeView{} // there was another one here
			continue
		}
		s.view(p.Slot, p.Ordinal, c.row, &c.view)
		fence = max(fence, c.view.Fence)
	}
	return fence
}

// holdsStill reports whether what was evaluated still is so: the codes, the customer, what
// the customer ordered before, the periods. It finds out who the customer is.
func (s *Shard) holdsStill(h *Header, o *redemption) bool {
	for i := range o.Parts {
		p, c := &o.Parts[i], &o.codes[i]
		if c.row != nil && (!p.Keeps && p.outdated(&c.view) || p.Campaign != c.view.Campaign && !c.view.Deleted) {
			return false
		}
	}
	o.customer, o.creates = s.lead(o.Customer), false
	if o.NewCustomer != nil {
		o.customer = s.customerBySource(o.NewCustomer.Source)
		if o.creates = o.customer == (coupon.ID{}); o.creates {
			slot := o.NewCustomer.Source.Slot()
			o.customer = s.nextID(slot, uint32(s.slots[slot].events.len())+1)
		}
		if o.NewCustomer.Fresh && (!o.creates || s.anyTaken(o.NewCustomer.Names)) {
			return false // somebody else created the customer first
		}
	}
	if h.Flags&FlagPast != 0 && !o.creates && !s.pastStands(h.Seen, o.customer) {
		return false
	}
	if h.Flags&FlagPaid != 0 && !s.paidStands(h.Seen, o.Project, o.Parts[0].Details) {
		return false
	}
	if h.Flags&FlagPaid != 0 && !s.saidStands(h.Seen, o.Project, o.Parts[0].Details) {
		return false
	}
	return s.periodsLast(o) && (o.ReserveUntil == 0 || o.ReserveUntil > s.now)
}

// periodsLast reports whether every limit still counts in the period that it was looked at
// in. One that is over does for what the order's own session has reserved in it.
func (s *Shard) periodsLast(o *redemption) bool {
	for i := range o.Parts {
		p := &o.Parts[i]
		for k := range p.Takes {
			t := &p.Takes[k]
			if t.Until <= s.now && !t.Again && (!o.Kept || o.ReserveUntil != 0 ||
				t.cost(p) > s.reservations.byName[o.Session].reserved(p, t, o.customer)) {
				return false
			}
		}
	}
	return true
}
