package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/metermap"
	"github.com/scrip-engine/scrip/shard/tables"
)

// redeemer redeems and reserves codes, and replaces the redemptions of an order.
//
// A command is decided in a fixed order on every replica: slot ownership, receipt, deadline, fence,
// validity interval and basis, each code's checks and limits (including the usage of earlier codes
// in the order), and capacity. Nothing is written until all have passed.
//
// LockedBySession is reported only if no code is declined for another reason. Otherwise the caller
// would wait for a retry that cannot succeed (P6).
type redeemer struct {
	gate     *gate
	recorder *recorder
	reviver  *reviver
	guards   *conflictGuards
	ledger   *cardLedger
	usage    *usageRules
	excess   *excessRules
	profiles *customerRules
	refunder *refunder

	clock        *tables.Clock
	budget       *tables.Budget
	campaigns    *tables.Campaigns
	codes        *tables.Codes
	customers    *tables.Customers
	journal      *tables.Journal
	meters       *tables.Meters
	receipts     *tables.Receipts
	reservations *tables.Reservations
	uses         *tables.Uses

	deciding     redemption
	redeemBody   Redeem
	customerBody Customer
	replacement  replacement
	facts        Facts // of the current part
}

// redemption holds the order being decided. It is reused between commands.
type redemption struct {
	Order
	usesLiveBalance bool // a card pays from its current balance; no other code depends on it
	codes           []foundCode
	customer        coupon.ID // may be created by this command
	createsCustomer bool
	reconciled      bool                // reconciled after a restore, so expiration is ignored
	needs           bool                // FlagNeeds
	own             *tables.Reservation // the session's reservation, or nil
	meters          metermap.Map[limitUse]
	views           []MeterView
	children        []coupon.ID
	takes           []journal.Usage
	sharedUses      []sharedUse
	excess          []Excess
	details         []byte
	replaces        *replacement // nil unless KindReplace
	historical      bool
}

type foundCode struct {
	code tables.Code
	view tables.CodeView // zero if the code does not exist
}

func (p *Part) place() journal.CodePlace { return journal.CodePlace{Slot: p.Slot, Ordinal: p.Ordinal} }

// applyRedeem applies the compact form of an order: one code, using only its own counters.
func (rd *redeemer) applyRedeem(h *Header, body []byte, r *Reply) error {
	o, q := &rd.deciding, &rd.redeemBody
	if err := decodeRedeem(body, q, &rd.customerBody); err != nil {
		return err
	}

	o.Order = Order{Project: q.Project, Currency: q.Currency, Anchor: q.Ordinal, Amount: q.Order, Customer: q.Customer,
		NewCustomer: q.NewCustomer, Parts: append(o.Parts[:0], Part{Slot: h.Slot, Ordinal: q.Ordinal, Campaign: q.Campaign,
			BasisVersion: h.BasisVersion, BasisMask: h.BasisMask, Discount: q.Discount, Applied: q.Applied,
			GiftMax: q.GiftMax, GiftAsked: q.GiftAsked, Lines: q.Lines, Details: q.Details})}
	o.usesLiveBalance = true

	return rd.redeem(h, o, len(body), r)
}

func (rd *redeemer) applyOrder(h *Header, body []byte, r *Reply) error {
	o := &rd.deciding
	if err := decodeOrder(body, &o.Order, &rd.customerBody); err != nil {
		return err
	}

	o.usesLiveBalance = false
	countOrders(o.Parts)

	return rd.redeem(h, o, len(body), r)
}

// redeem redeems or reserves all codes or none. size is the length of the command body.
func (rd *redeemer) redeem(h *Header, o *redemption, size int, r *Reply) error {
	o.prepare(h)

	if !rd.ownsOrder(o) {
		r.Outcome = coupon.Moved
		return nil
	}

	if rd.reviver.isNeeded() && !rd.reviveCodes(h, o, r) {
		return nil
	}

	anchor := rd.codes.At(h.Slot, o.Anchor)
	if o.Name != 0 && !anchor.Exists() {
		o.Anchor = journal.NoCode
	}

	r.Slot, r.Ordinal = h.Slot, o.Anchor

	if o.ReserveUntil == 0 {
		if f := rd.receiptOf(h, o, anchor); f != nil {
			return replayReceipt(f, h, r)
		}

		if h.once() && rd.replayByOrder(h, o, r) {
			return nil
		}
	}

	rd.readCodes(o)

	if !rd.gate.admit(h, rd.fenceOf(h, o), r) {
		return nil
	}

	r.Outcome = rd.checkBasis(h, o, anchor)
	if r.Outcome == coupon.OK {
		rd.usage.planSharedUses(o)
		rd.examineAll(o, r)
	}

	switch {
	case r.Outcome != coupon.OK:
	case !rd.hasCapacity(o, size+o.extraOverhead()):
		r.Outcome = coupon.CapacityExceeded
	case o.ReserveUntil != 0:
		rd.reserve(h, o, r)
	default:
		rd.redeemAll(h, o, r)
	}

	return nil
}

// prepare derives the fields that a command carries in its header and details.
func (o *redemption) prepare(h *Header) {
	o.needs = h.Flags&FlagNeeds != 0
	o.reconciled = h.FingerprintVersion == coupon.ListedFingerprintVersion

	for i := range o.Parts {
		p := &o.Parts[i]
		p.Foreign = h.Flags&FlagForeign != 0
		p.Order = o.Amount - journal.Added(p.Applied-p.Discount, p.Details)

		if len(p.Takes) > 0 || p.Keeps {
			p.Units, _ = journal.UnitsOf(p.Details)
			p.Order = journal.LessUnquoted(p.Order, p.Details)
		}
	}

	o.excess = nil
	if len(o.Details) > 0 {
		o.excess = ExcessOf(o.Details)
	}
}

func (rd *redeemer) ownsOrder(o *redemption) bool {
	owned := (o.NewCustomer == nil || rd.gate.ownsNames(o.NewCustomer)) && (o.replaces == nil || o.replaces.isOwned(rd.gate))
	owned = owned && (o.Paid == nil || rd.gate.owns(o.Paid.Slot))

	for i := range o.Parts {
		p := &o.Parts[i]
		owned = owned && rd.gate.owns(p.Slot)

		for k := range p.Takes {
			owned = owned && (p.Takes[k].Meter.IsZero() || rd.gate.owns(p.Takes[k].Meter.Slot()))
		}
	}

	return owned
}

func (rd *redeemer) reviveCodes(h *Header, o *redemption, r *Reply) bool {
	for i := range o.Parts {
		rd.reviver.at(o.Parts[i].place(), r)
	}

	if o.replaces != nil {
		rd.reviver.ofRedemptions(o.replaces.Was, r)
	}

	return rd.reviver.at(journal.CodePlace{Slot: h.Slot, Ordinal: o.Anchor}, r)
}

// receiptOf returns the receipt for the key under the order's name or first code, or nil.
func (rd *redeemer) receiptOf(h *Header, o *redemption, anchor tables.Code) journal.Encoded {
	if o.Name != 0 {
		if f := rd.receipts.Find(journal.KindOrder, h.Slot, o.Name, h.Key); f != nil {
			return f
		}
	}

	if !anchor.Exists() {
		return nil
	}

	return rd.receipts.OfCode(rd.clock.Now(), anchor, journal.KindRedeem, h.Key)
}

// readCodes loads the order's codes.
func (rd *redeemer) readCodes(o *redemption) {
	o.codes = slices.Grow(o.codes[:0], len(o.Parts))[:len(o.Parts)]

	// The cache misses of the codes overlap if all are located first.
	for i := range o.Parts {
		o.codes[i].code = rd.codes.At(o.Parts[i].Slot, o.Parts[i].Ordinal)
		o.codes[i].code.Prefetch()
	}

	for i := range o.codes {
		c := &o.codes[i]

		if c.code.Exists() {
			c.code.Read(&c.view)
		} else {
			c.view = tables.CodeView{}
		}
	}
}

// fenceOf returns the highest fence that applies to the order.
func (rd *redeemer) fenceOf(h *Header, o *redemption) uint64 {
	fence := max(rd.campaigns.ProjectFence(o.Project), rd.excess.fence(o.excess))

	if !h.AfterBarrier {
		fence = max(fence, rd.campaigns.SoftFence(o.Project))
	}

	for i := range o.codes {
		fence = max(fence, o.codes[i].view.Fence)
	}

	return fence
}
