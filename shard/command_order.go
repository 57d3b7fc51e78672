package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// Order asks to use, or to reserve, the codes of one order: all of them or none. It is
// for everything that needs more than the code's own counters: several codes, a
// session, limits of a campaign. One code without any of it is a Redeem.
//
// The key of a request for one code belongs to the code at (Header.Slot, Anchor), in one
// scope with the keys of its other redemptions. That of a request for several belongs to
// the name of the first one, see Name (P3). The order has one validity interval and one
// catalog index, each part its own basis.
type Order struct {
	Project  uint32
	Currency uint16 // ISO 4217 numeric; 0 when there is no order amount
	// Anchor is the ordinal, in Header.Slot, of the first code that the request names, not
	// of the first part: a rule of sorting or what was left out may make that another one at
	// the next try. NoCode when the name is nobody's.
	Anchor   uint32
	Amount   int64 // of the order, minor units
	Customer coupon.ID
	// NewCustomer creates the customer in the same step when its source is unknown.
	NewCustomer *Customer
	// Session is the name of the caller's reservation, a keyed hash of project and
	// session key; zero for none. What it has reserved stands in nobody's way but its own: it
	// is replaced when this order reserves, and used up when it redeems.
	Session coupon.Hash
	// ReserveUntil makes it a reservation that lasts until this replicated time, unix
	// milliseconds, at most coupon.SessionSecondsMax from now; 0 redeems.
	ReserveUntil int64
	// SessionsMax is how many sessions the customer may have open, this one included;
	// 0 for no bound. It binds reservations only.
	SessionsMax uint32
	Parts       []Part // 1 to coupon.RedeemablesMax, no code twice, in order of application
	// Details is what the journal keeps of the order as a whole. Of one code alone it is
	// the part's that is kept.
	Details []byte
	// Name is NameOf the first code that the request names, in Header.Slot, when it names
	// several; else 0. It is where the receipt lies, whatever code has the name, by now or
	// by the next try: what exists may change between the two.
	Name uint64
	// Kept lets a redemption take in a period that is over: what its session has reserved
	// there, and no more.
	Kept bool
	// Shared has the order count under a limit as long as one of its codes stands that counts it there. Commands from
	// before there was such a flag give it back with the first of those codes (S1).
	Shared bool
	// Paying: nobody takes the reservation over, see TakeOver.
	Paying bool
}

// NoCode stands for the ordinal of a code that does not exist.
const NoCode = ^uint32(0)

// nameBit sets the names of codes apart from their ordinals, as anchors of keys.
const nameBit = 1 << 63

// NameOf is what stands for the text of a code as the anchor of a key. h is the hash by
// which codes are found.
func NameOf(h coupon.Hash) uint64 { return h.Lo | nameBit }

// Part is one code of an Order, with what was evaluated for it.
type Part struct {
	Slot     uint16
	Ordinal  uint32
	Campaign uint32 // 0: standalone code
	// BasisVersion and BasisMask are for this code what they are in a Header.
	BasisVersion, BasisMask uint32
	// Discount and Applied are the order-level discount and everything that this code
	// takes off, without credits.
	Discount, Applied int64
	// Gift is what the card is to pay, evaluated from the balance that it had, since the
	// parts behind it count on it; GiftMax the most that it could have paid here. When
	// the balance that is free gives another amount, the answer is Reevaluate. GiftAsked
	// is what the caller asked for by number, at least Gift; 0: no number.
	Gift, GiftMax, GiftAsked int64
	Lines                    []int64 // what was taken off each line of the order
	Takes                    []Take  // at most TakesMax
	Details                  []byte  // see Details
	// Foreign is FlagForeign of the command, for the checks.
	Foreign bool
	// Order is the Amount of the order, for the checks.
	Order int64
	// Keeps: see Replace, whose body says it.
	Keeps bool
}

const (
	orderCreates = 1 << 0
	orderNamed   = 1 << 1
	orderKept    = 1 << 2
	orderShared  = 1 << 3
	orderPaying  = 1 << 4
	orderFlags   = orderCreates | orderNamed | orderKept | orderShared | orderPaying
)

// AppendOrder appends the body to dst.
func AppendOrder(dst []byte, r *Order) []byte {
	le := binary.LittleEndian
	dst = append(dst, boolByte(r.NewCustomer != nil)*orderCreates|boolByte(r.Name != 0)*orderNamed|boolByte(r.Kept)*orderKept|
		boolByte(r.Shared)*orderShared|boolByte(r.Paying)*orderPaying)
	dst = le.AppendUint32(dst, r.Project)
	dst = le.AppendUint16(dst, r.Currency)
	dst = le.AppendUint32(dst, r.Anchor)
	dst = binary.AppendVarint(dst, r.Amount)
	dst = le.AppendUint64(dst, packID(r.Customer))
	dst = appendHash(dst, r.Session)
	dst = le.AppendUint64(dst, uint64(r.ReserveUntil))
	dst = le.AppendUint32(dst, r.SessionsMax)
	dst = appendBytes(dst, r.Details)
	if r.NewCustomer != nil {
		dst = AppendCustomer(dst, r.NewCustomer)
	}
	if r.Name != 0 {
		dst = le.AppendUint64(dst, r.Name)
	}
	dst = binary.AppendUvarint(dst, uint64(len(r.Parts)))
	for i := range r.Parts {
		dst = appendPart(dst, &r.Parts[i])
	}
	return dst
}

func appendPart(dst []byte, p *Part) []byte {
	le := binary.LittleEndian
	dst = le.AppendUint16(dst, p.Slot)
	for _, v := range [...]uint32{p.Ordinal, p.Campaign, p.BasisVersion, p.BasisMask} {
		dst = le.AppendUint32(dst, v)
	}
	for _, v := range [...]int64{p.Discount, p.Applied, p.Gift, p.GiftMax, p.GiftAsked} {
		dst = binary.AppendVarint(dst, v)
	}
	dst = appendLines(dst, p.Lines)
	dst = binary.AppendUvarint(dst, uint64(len(p.Takes)))
	for i := range p.Takes {
		t := &p.Takes[i]
		dst = appendHash(dst, t.Meter)
		dst = append(dst, byte(t.Measure), byte(t.Scope), boolByte(t.ByCustomer))
		dst = binary.AppendVarint(dst, t.Limit)
		dst = le.AppendUint64(dst, uint64(t.Until))
	}
	return appendBytes(dst, p.Details)
}

// decodeOrder reads an Order; parts with their slices and customer are the caller's to
// reuse.
func decodeOrder(b []byte, r *Order, customer *Customer) error {
	return decodeOrderOf(b, r, customer, 1)
}

// decodeOrderOf is decodeOrder for one that has so many parts at least.
func decodeOrderOf(b []byte, r *Order, customer *Customer, fewest int) error {
	c := newCursor(b)
	parts := r.Parts[:0]
	flags := c.U8()
	*r = Order{Project: c.U32(), Currency: c.U16(), Anchor: c.U32(), Amount: c.Varint(), Customer: c.id(),
		Session: c.hash(), ReserveUntil: c.i64(), SessionsMax: c.U32(), Details: c.requestDetails()}
	if flags&orderCreates != 0 {
		c.customer(customer)
		r.NewCustomer = customer
	}
	if flags&orderNamed != 0 {
		r.Name = c.U64()
	}
	r.Kept, r.Shared, r.Paying = flags&orderKept != 0, flags&orderShared != 0, flags&orderPaying != 0
	n := c.Count(coupon.RedeemablesMax)
	for range n {
		if len(parts) < cap(parts) {
			parts = parts[:len(parts)+1]
		} else {
			parts = append(parts, Part{})
		}
		c.part(&parts[len(parts)-1])
	}
	r.Parts = parts
	switch {
	case flags&^orderFlags != 0 || (flags&orderNamed != 0) != (r.Name&nameBit != 0):
		c.Fail("flags of an order")
	case r.NewCustomer != nil && r.NewCustomer.Source.IsZero():
		c.Fail("new customer without source")
	case n < fewest || twice(parts):
		c.Fail("codes of an order")
	case coupon.CheckAmount(r.Amount) != nil:
		c.Fail("amount of an order")
	case r.ReserveUntil < 0 || r.ReserveUntil > stampMax || r.ReserveUntil != 0 && r.Session.IsZero():
		c.Fail("reservation without a name or expiration")
	}
	return c.end()
}

// twice reports whether a code is there two times.
func twice(parts []Part) bool {
	for i := range parts {
		for k := range i {
			if parts[i].Slot == parts[k].Slot && parts[i].Ordinal == parts[k].Ordinal {
				return true
			}
		}
	}
	return false
}

func (c *cursor) part(p *Part) {
	lines, takes := p.Lines[:0], p.Takes[:0]
	*p = Part{Slot: c.U16(), Ordinal: c.U32(), Campaign: c.U32(), BasisVersion: c.U32(), BasisMask: c.U32(),
		Discount: c.Varint(), Applied: c.Varint(), Gift: c.Varint(), GiftMax: c.Varint(), GiftAsked: c.Varint()}
	p.Lines = c.lines(lines, true)
	for range c.Count(TakesMax) {
		takes = append(takes, c.takeOf())
	}
	p.Takes = takes
	p.Details = c.requestDetails()
	for _, v := range [...]int64{p.Discount, p.Applied, p.Gift, p.GiftMax, p.GiftAsked} {
		if coupon.CheckAmount(v) != nil {
			c.Fail("amount of a code")
		}
	}
	if p.Slot >= coupon.Slots || p.Gift > p.GiftMax || p.GiftAsked != 0 && p.Gift > p.GiftAsked {
		c.Fail("slot or credits of a code")
	}
}

func (c *cursor) takeOf() Take {
	t := Take{Meter: c.hash(), Measure: Measure(c.U8()), Scope: Scope(c.U8())}
	byCustomer := c.U8()
	t.ByCustomer, t.Limit, t.Until = byCustomer != 0, c.Varint(), c.i64()
	if t.Measure < MeasureUses || t.Measure > MeasureOrder || t.Scope == ScopeNone || t.Scope > ScopeIdentifier ||
		byCustomer > 1 || t.Limit < 0 || t.Limit > coupon.AmountMax || t.Meter.IsZero() && (t.ByCustomer || t.Until != AlwaysUntil || t.Measure == MeasureOrder) {
		c.Fail("take")
	}
	return t
}

// requestDetails reads the details that a request filled: without the fields that only the
// shard writes and later reads as its own.
func (c *cursor) requestDetails() []byte {
	details := c.Bytes(longDetailsMax)
	for f := newCursor(details); f.Len() > 0; f.Bytes(longDetailsMax) {
		if tag := Tag(f.U8()) &^ packed; tag >= TagTakes && tag <= TagChildren || tag == TagNamed || tag == TagLots {
			c.Fail("detail reserved for the shard")
			return nil
		}
	}
	return details
}

// AppendUse appends a whole command: the order as it is, or in the form of a Redeem where
// that says the same.
func AppendUse(dst []byte, h *Header, q *Order) []byte {
	p := &q.Parts[0]
	if !q.isRedeem(h) {
		return AppendOrder(AppendHeader(dst, h), q)
	}
	h.Kind, h.BasisMask, h.BasisVersion = KindRedeem, p.BasisMask, p.BasisVersion
	r := Redeem{Ordinal: p.Ordinal, Project: q.Project, Campaign: p.Campaign, Currency: q.Currency,
		Order: q.Amount, Discount: p.Discount, Applied: p.Applied, GiftMax: p.GiftMax, GiftAsked: p.GiftAsked,
		Customer: q.Customer, NewCustomer: q.NewCustomer, Lines: p.Lines, Details: p.Details}
	return AppendRedeem(AppendHeader(dst, h), &r)
}

// isRedeem reports that one code was asked for, and nothing beyond its own counters.
func (q *Order) isRedeem(h *Header) bool {
	p := &q.Parts[0]
	return q.Name == 0 && len(q.Parts) == 1 && len(p.Takes) == 0 && q.Session.IsZero() && q.ReserveUntil == 0 &&
		p.Slot == h.Slot && p.Ordinal == q.Anchor
}
