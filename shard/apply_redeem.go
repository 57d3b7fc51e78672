package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// A redemption or reservation is decided in a fixed order on every replica: slot ownership,
// receipt, deadline, fence, validity interval and basis, each code's checks and limits (including
// the usage of earlier codes in the order), and capacity. Nothing is written until all have passed.
//
// LockedBySession is reported only if no code is declined for another reason. Otherwise the caller
// would wait for a retry that cannot succeed (P6).

// redemption holds the order being decided. It is reused between commands.
type redemption struct {
	Order
	usesLiveBalance bool // a card pays from its current balance; no other code depends on it
	codes           []foundCode
	customer        coupon.ID // may be created by this command
	createsCustomer bool
	reconciled      bool         // reconciled after a restore, so expiration is ignored
	needs           bool         // FlagNeeds
	own             *reservation // the session's reservation, or nil
	meters          map[coupon.Hash]limitUse
	views           []MeterView
	stripes         stripeSet
	children        []coupon.ID
	takes           []record.Usage
	sharedUses      []sharedUse
	excess          []Excess
	details         []byte
	replaces        *replacement // nil unless KindReplace
	historical      bool
}

type foundCode struct {
	row  codeRow
	view CodeView
}

// applyRedeem applies the compact form of an order: one code, using only its own counters.
func (s *Shard) applyRedeem(h *Header, body []byte, r *Reply) error {
	o, q := &s.deciding, &s.redeemBody
	if err := decodeRedeem(body, q, &s.customerBody); err != nil {
		return err
	}
	o.Order = Order{Project: q.Project, Currency: q.Currency, Anchor: q.Ordinal, Amount: q.Order, Customer: q.Customer,
		NewCustomer: q.NewCustomer, Parts: append(o.Parts[:0], Part{Slot: h.Slot, Ordinal: q.Ordinal, Campaign: q.Campaign,
			BasisVersion: h.BasisVersion, BasisMask: h.BasisMask, Discount: q.Discount, Applied: q.Applied,
			GiftMax: q.GiftMax, GiftAsked: q.GiftAsked, Lines: q.Lines, Details: q.Details})}
	o.usesLiveBalance = true
	return s.redeem(h, o, len(body), r)
}

func (s *Shard) applyOrder(h *Header, body []byte, r *Reply) error {
	o := &s.deciding
	if err := decodeOrder(body, &o.Order, &s.customerBody); err != nil {
		return err
	}
	o.usesLiveBalance = false
	countOrders(o.Parts)
	return s.redeem(h, o, len(body), r)
}

// redeem redeems or reserves all codes or none. size is the length of the command body.
func (s *Shard) redeem(h *Header, o *redemption, size int, r *Reply) error {
	for i := range o.Parts {
		p := &o.Parts[i]
		p.Foreign, p.Order = h.Flags&FlagForeign != 0, o.Amount-record.Added(p.Applied-p.Discount, p.Details)
		if len(p.Takes) > 0 || p.Keeps {
			p.Units, _ = record.UnitsOf(p.Details)
			p.Order = record.LessUnquoted(p.Order, p.Details)
		}
	}
	o.excess = nil
	if len(o.Details) > 0 {
		o.excess = ExcessOf(o.Details)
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
			return s.replayReceipt(f, h, r)
		}
		for i := range o.Parts {
			if p := &o.Parts[i]; s.dedupeByOrder(h, p.Slot, p.Ordinal, p.Details, o.Amount, r) {
				return nil
			}
		}
	}
	if !s.admit(h, max(s.readCodes(o), s.softFenceFor(h, o.Project), s.excessFence(o.excess)), r) {
		return nil
	}
	if o.usesLiveBalance && o.codes[0].row == nil {
		r.Outcome = coupon.NotFound // regardless of the customer
		return nil
	}
	if !s.evaluationCurrent(h, o) || s.missedErasure(h, o.customer) || s.opensOutdatedSale(h, o) {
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
	o.needs, o.reconciled = h.Flags&FlagNeeds != 0, h.FingerprintVersion == coupon.ListedFingerprintVersion
	s.planSharedUses(o)
	if s.examineAll(o, r); r.Outcome != coupon.OK {
		return nil
	}
	if !s.hasCapacity(o, size+o.extraOverhead()) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	if o.ReserveUntil != 0 {
		s.reserve(h, o, r)
	} else {
		s.redeemAll(h, o, r)
	}
	return nil
}

func (s *Shard) ownsOrder(o *redemption) bool {
	owned := (o.NewCustomer == nil || s.ownsNames(o.NewCustomer)) && (o.replaces == nil || o.replaces.owned(s))
	owned = owned && (o.Paid == nil || s.owns(o.Paid.Slot))
	for i := range o.Parts {
		p := &o.Parts[i]
		owned = owned && s.owns(p.Slot)
		for k := range p.Takes {
			owned = owned && (p.Takes[k].Meter.IsZero() || s.owns(p.Takes[k].Meter.Slot()))
		}
	}
	return owned
}

// readCodes loads the order's codes and returns their highest fence.
func (s *Shard) readCodes(o *redemption) (fence uint64) {
	fence = s.projectFence(o.Project)
	o.codes = slices.Grow(o.codes[:0], len(o.Parts))[:len(o.Parts)]
	for i := range o.Parts {
		p, c := &o.Parts[i], &o.codes[i]
		if c.row = s.codeRow(p.Slot, p.Ordinal); c.row == nil {
			c.view = CodeView{}
			continue
		}
		s.view(p.Slot, p.Ordinal, c.row, &c.view)
		fence = max(fence, c.view.Fence)
	}
	return fence
}

// evaluationCurrent resolves the customer and reports whether the codes, customer, order history and limit
// periods still match the evaluation.
func (s *Shard) evaluationCurrent(h *Header, o *redemption) bool {
	for i := range o.Parts {
		p, c := &o.Parts[i], &o.codes[i]
		if c.row != nil && (!p.Keeps && p.outdated(&c.view) || p.Campaign != c.view.Campaign && !c.view.Deleted) {
			return false
		}
	}
	o.customer, o.createsCustomer = s.canonicalID(o.Customer), false
	if o.NewCustomer != nil {
		o.customer = s.customerBySource(o.NewCustomer.Source)
		if o.createsCustomer = o.customer == (coupon.ID{}); o.createsCustomer {
			slot := o.NewCustomer.Source.Slot()
			o.customer = s.nextID(slot, uint32(s.slots[slot].events.len())+1)
		}
		if o.NewCustomer.Fresh && (!o.createsCustomer || s.anyTaken(o.NewCustomer.Names)) {
			return false // created concurrently
		}
	}
	if h.Flags&FlagPast != 0 && !o.createsCustomer && !s.orderHistoryHolds(h, o.customer) {
		return false
	}
	if h.Flags&FlagPaid != 0 && !s.paymentsUnchanged(h.Seen, o.Project, o.orderDetails()) {
		return false
	}
	if h.Flags&FlagPaid != 0 && !s.redeemedOrderUnchanged(h.Seen, o.Project, o.orderDetails()) {
		return false
	}
	return s.periodsCurrent(o) && (o.ReserveUntil == 0 || o.ReserveUntil > s.now)
}

// missedErasure reports whether a command was evaluated for a customer who no longer exists.
func (s *Shard) missedErasure(h *Header, customer coupon.ID) bool {
	if h.Flags&FlagCustomerGuard == 0 || !s.owns(customer.Slot) {
		return false
	}

	row, _ := s.customerOf(customer)

	return row == nil
}

// periodsCurrent reports whether every limit's period is still current. An elapsed period is accepted
// for usage that the order's session reserved in it.
func (s *Shard) periodsCurrent(o *redemption) bool {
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

// extraOverhead extends recordOverheadMax in proportion to the records beyond those that commands
// before format 5 could write.
func (o *redemption) extraOverhead() int {
	bytes := max(len(o.Parts)-coupon.RedeemablesMax, 0) * recordOverheadMax / coupon.RedeemablesMax
	if o.replaces != nil {
		bytes += max(len(o.replaces.Was)-ReplacedMaxOfFormat4, 0) * recordOverheadMax / ReplacedMaxOfFormat4
	}

	return bytes
}
