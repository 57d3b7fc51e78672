package shard

import (
	"encoding/binary"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Order atomically redeems or reserves the codes of an order. A single code without a session or
// campaign limits uses the compact Redeem instead.
//
// The idempotency key is scoped to the code at (Header.Slot, Anchor) for one code, and to Name for
// several (P3). The order has one validity interval and catalog index; each part has its own basis.
type Order struct {
	Project  uint32
	Currency uint16 // ISO 4217 numeric; 0 when there is no order amount
	// Anchor is the ordinal in Header.Slot of the first requested code, or NoCode if it does not
	// exist. The first part would not do, since sorting and skipping can change it between retries.
	Anchor   uint32
	Amount   int64 // of the order, minor units
	Customer coupon.ID
	// NewCustomer creates the customer in the same step when its source is unknown.
	NewCustomer *Customer
	// Session is a keyed hash of the project and session key, or zero. Its reservation does not
	// block this order, which replaces or consumes it.
	Session coupon.Hash
	// ReserveUntil, if nonzero, reserves instead of redeeming. It is in replicated Unix
	// milliseconds and capped at coupon.SessionSecondsMax from now.
	ReserveUntil int64
	// SessionsMax limits the customer's open sessions, including this one; 0 is unlimited. It
	// applies only when reserving.
	SessionsMax uint32
	// Parts has up to ordersize.RedemptionsMax codes, none twice, in order of application. It may be
	// empty only with TagAutomatic.
	Parts []Part
	// Details is stored in the parent record. A single code stores only its part's details.
	Details []byte
	// Name is NameOf the first of several requested codes, or 0 for a single code. It locates the
	// receipt in Header.Slot even if that code is created or deleted between retries.
	Name uint64
	// Kept allows usage in an elapsed period, up to the amount the session reserved in it.
	Kept bool
	// Shared keeps the order amount on a meter until all codes that count it are rolled back. Older
	// commands lack it and refund the amount with the first code (S1).
	Shared bool
	// Paying protects the reservation from TakeOver.
	Paying bool
	// MultiCapture lifts the cap on ReserveUntil, and makes a reservation from which redemptions
	// deduct only what they pay. Every order that uses such a reservation must set it. It needs
	// format 4.
	MultiCapture bool

	// Quote is stored with a Paying reservation, and is opaque to the shard. QuoteSeen is the
	// QuoteDigest of the quote that a redemption found in its session. If the session has another
	// one, the reply is Reevaluate. Both need format 5.
	Quote     []byte
	QuoteSeen uint64

	// Paid is the write that marks the order as paid, or nil. It needs FlagPaid and format 7.
	Paid *OrderWrite
}

// orderDetails returns details that contain the order's source ID.
func (q *Order) orderDetails() []byte {
	if len(q.Parts) == 0 {
		return q.Details
	}

	return q.Parts[0].Details
}

// NameOf returns the idempotency key anchor for the code text with lookup hash h.
func NameOf(h coupon.Hash) uint64 { return h.Lo | journal.NameBit }

// Part is one code of an Order and its evaluation.
type Part struct {
	Slot     uint16
	Ordinal  uint32
	Campaign uint32 // 0: standalone code
	// BasisVersion and BasisMask are as in Header.
	BasisVersion, BasisMask uint32
	// Discount is the order-level discount and Applied the total discount, both excluding credits.
	Discount, Applied int64
	// Gift is the evaluated card payment, on which later parts depend, and GiftMax its upper bound.
	// If the unreserved balance yields another amount, the reply is Reevaluate. GiftAsked is the
	// explicitly requested amount, at least Gift, or 0.
	Gift, GiftMax, GiftAsked int64
	Lines                    []int64 // discount per order line
	Takes                    []Take  // at most TakesMax
	Details                  []byte  // see AppendDetail
	// Foreign is FlagForeign of the command, for the checks.
	Foreign bool
	// Order is the Amount of the order, for the checks.
	Order int64
	// Units is TagUnits of Details, for the checks.
	Units int64
	// Keeps marks a retained code; it is encoded by Replace.
	Keeps bool
}

const (
	orderCreates      = 1 << 0
	orderNamed        = 1 << 1
	orderKept         = 1 << 2
	orderShared       = 1 << 3
	orderPaying       = 1 << 4
	orderPaid         = 1 << 5
	orderQuoted       = 1 << 6
	orderMultiCapture = 1 << 7
	orderFlags        = orderCreates | orderNamed | orderKept | orderShared | orderPaying | orderPaid | orderQuoted | orderMultiCapture
)

const (
	takeByCustomer = 1 << 0
	takePerOrder   = 1 << 1
	takeFlags      = takeByCustomer | takePerOrder
)

// AppendOrder appends the body to dst.
func AppendOrder(dst []byte, r *Order) []byte {
	le := binary.LittleEndian
	quoted := len(r.Quote) > 0 || r.QuoteSeen != 0
	dst = append(dst, codec.BoolByte(quoted)*orderQuoted|codec.BoolByte(r.NewCustomer != nil)*orderCreates|codec.BoolByte(r.Name != 0)*orderNamed|codec.BoolByte(r.Kept)*orderKept|
		codec.BoolByte(r.Shared)*orderShared|codec.BoolByte(r.Paying)*orderPaying|codec.BoolByte(r.MultiCapture)*orderMultiCapture|codec.BoolByte(r.Paid != nil)*orderPaid)
	dst = le.AppendUint32(dst, r.Project)
	dst = le.AppendUint16(dst, r.Currency)
	dst = le.AppendUint32(dst, r.Anchor)
	dst = binary.AppendVarint(dst, r.Amount)
	dst = le.AppendUint64(dst, codec.PackID(r.Customer))
	dst = codec.AppendHash(dst, r.Session)
	dst = le.AppendUint64(dst, uint64(r.ReserveUntil))
	dst = le.AppendUint32(dst, r.SessionsMax)
	dst = codec.AppendBytes(dst, r.Details)
	if r.NewCustomer != nil {
		dst = AppendCustomer(dst, r.NewCustomer)
	}
	if r.Name != 0 {
		dst = le.AppendUint64(dst, r.Name)
	}
	if quoted {
		dst = le.AppendUint64(codec.AppendBytes(dst, r.Quote), r.QuoteSeen)
	}
	if r.Paid != nil {
		dst = r.Paid.append(dst)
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
	dst = journal.AppendLines(dst, p.Lines)
	dst = binary.AppendUvarint(dst, uint64(len(p.Takes)))
	for i := range p.Takes {
		dst = appendTake(dst, &p.Takes[i])
	}
	return codec.AppendBytes(dst, p.Details)
}

func appendTake(dst []byte, t *Take) []byte {
	dst = codec.AppendHash(dst, t.Meter)
	dst = append(dst, byte(t.Measure), byte(t.Scope), codec.BoolByte(t.ByCustomer)*takeByCustomer|codec.BoolByte(t.PerOrder)*takePerOrder)
	dst = binary.AppendVarint(dst, t.Limit)

	return binary.LittleEndian.AppendUint64(dst, uint64(t.Until))
}

// decodeOrder decodes an Order, reusing customer and the slices of r.
func decodeOrder(b []byte, r *Order, customer *Customer) error {
	return decodeOrderOf(b, r, customer, 1)
}

// decodeOrderOf is decodeOrder with a minimum number of parts.
func decodeOrderOf(b []byte, r *Order, customer *Customer, minParts int) error {
	c := codec.NewCursor(b)
	parts := r.Parts[:0]
	flags := readOrderHead(&c, r, customer)
	if flags&orderCreates != 0 {
		r.NewCustomer = customer
	}
	r.Kept, r.Shared, r.Paying = flags&orderKept != 0, flags&orderShared != 0, flags&orderPaying != 0
	r.MultiCapture = flags&orderMultiCapture != 0
	if flags&orderQuoted != 0 {
		readQuote(&c, r)
	}
	if flags&orderPaid != 0 {
		r.Paid = readOrderWrite(&c, r)
	}
	n := c.Count(ordersize.RedemptionsMax)
	if n == 0 && r.Name != 0 && journal.HasField(r.Details, journal.TagAutomatic) {
		minParts = 0
	}
	parts = slices.Grow(parts, n)[:n]
	for i := range parts {
		readPart(&c, &parts[i])
	}
	r.Parts = parts
	switch {
	case flags&^orderFlags != 0 || (flags&orderNamed != 0) != (r.Name&journal.NameBit != 0):
		c.Fail("flags of an order")
	case r.NewCustomer != nil && r.NewCustomer.Source.IsZero():
		c.Fail("new customer without source")
	case n < minParts || hasDuplicateCode(parts):
		c.Fail("codes of an order")
	case money.CheckAmount(r.Amount) != nil:
		c.Fail("amount of an order")
	case r.ReserveUntil < 0 || r.ReserveUntil > tables.StampMax || r.ReserveUntil != 0 && r.Session.IsZero():
		c.Fail("reservation without a name or expiration")
	}
	return c.End()
}

// readOrderHead resets r and reads its fields up to its name. It leaves NewCustomer to its caller, so that
// none of its arguments escapes.
func readOrderHead(c *codec.Cursor, r *Order, customer *Customer) (flags uint8) {
	flags = c.U8()
	*r = Order{Project: c.U32(), Currency: c.U16(), Anchor: c.U32(), Amount: c.Varint(), Customer: c.ID(),
		Session: c.Hash(), ReserveUntil: c.I64(), SessionsMax: c.U32(), Details: readRequestDetails(c)}

	if flags&orderCreates != 0 {
		readCustomer(c, customer)
	}
	if flags&orderNamed != 0 {
		r.Name = c.U64()
	}

	return flags
}

func hasDuplicateCode(parts []Part) bool {
	for i := range parts {
		for k := range i {
			if parts[i].Slot == parts[k].Slot && parts[i].Ordinal == parts[k].Ordinal {
				return true
			}
		}
	}
	return false
}

// The sizes of the fields that precede the first varint; see appendPart and appendTake.
const (
	partFixedBytes = 18
	takeFixedBytes = 19
)

func readPart(c *codec.Cursor, p *Part) {
	lines, takes := p.Lines[:0], p.Takes[:0]
	*p = Part{}

	if fixed := c.Take(partFixedBytes); len(fixed) == partFixedBytes {
		le := binary.LittleEndian
		p.Slot, p.Ordinal, p.Campaign = le.Uint16(fixed), le.Uint32(fixed[2:]), le.Uint32(fixed[6:])
		p.BasisVersion, p.BasisMask = le.Uint32(fixed[10:]), le.Uint32(fixed[14:])
	}

	var amounts [5]uint64
	c.Uvarints(amounts[:])

	p.Discount, p.Applied = binread.Signed(amounts[0]), binread.Signed(amounts[1])
	p.Gift, p.GiftMax, p.GiftAsked = binread.Signed(amounts[2]), binread.Signed(amounts[3]), binread.Signed(amounts[4])

	p.Lines = journal.ReadLines(c, lines, true)
	n := c.Count(journal.TakesMax)
	p.Takes = slices.Grow(takes, n)[:n]
	for i := range p.Takes {
		p.Takes[i] = readTake(c)
	}
	p.Details = readRequestDetails(c)
	for _, v := range [...]int64{p.Discount, p.Applied, p.Gift, p.GiftMax, p.GiftAsked} {
		if money.CheckAmount(v) != nil {
			c.Fail("amount of a code")
		}
	}
	if p.Slot >= coupon.Slots || p.Gift > p.GiftMax || p.GiftAsked != 0 && p.Gift > p.GiftAsked {
		c.Fail("slot or credits of a code")
	}
}

func readTake(c *codec.Cursor) Take {
	fixed := c.Take(takeFixedBytes)
	if len(fixed) != takeFixedBytes {
		return Take{}
	}

	t, flags := Take{Meter: codec.HashAt(fixed), Measure: journal.Measure(fixed[16]), Scope: Scope(fixed[17])}, fixed[18]
	t.ByCustomer, t.PerOrder = flags&takeByCustomer != 0, flags&takePerOrder != 0
	t.Limit, t.Until = c.Varint(), c.I64()
	if t.Measure < journal.MeasureUses || t.Measure > journal.MeasureDuration || t.Measure == journal.MeasureShared || t.Scope == ScopeNone || t.Scope > ScopeIdentifier ||
		!t.allowsFlags(flags) || t.Limit < 0 || t.Limit > money.AmountMax || t.Meter.IsZero() && (t.ByCustomer || t.Until != tables.AlwaysUntil || t.Measure >= journal.MeasureOrder) {
		c.Fail("take")
	}
	return t
}

func (t *Take) allowsFlags(flags uint8) bool {
	return flags&^takeFlags == 0 && (flags&takePerOrder == 0 || t.Measure == journal.MeasureUses)
}

// readRequestDetails reads details, and rejects tags reserved for the shard and a malformed Excess.
func readRequestDetails(c *codec.Cursor) []byte {
	details := c.Bytes(longDetailsMax)
	for f := codec.NewCursor(details); f.Len() > 0; f.Bytes(longDetailsMax) {
		switch journal.Tag(f.U8()) &^ journal.CompressedBit {
		case journal.TagTakes, journal.TagSession, journal.TagChildren, journal.TagNamed, journal.TagLots:
			c.Fail("detail reserved for the shard")
			return nil
		case journal.TagExcess:
			if _, isValid := decodeExcess(details); !isValid {
				c.Fail("excess of an order")
				return nil
			}
		}
	}
	return details
}

// AppendUse appends a complete command for q, as a Redeem if that is equivalent.
func AppendUse(dst []byte, h *Header, q *Order) []byte {
	if len(q.Parts) == 0 || !q.isRedeem(h) {
		return AppendOrder(AppendHeader(dst, h), q)
	}
	p := &q.Parts[0]
	h.Kind, h.BasisMask, h.BasisVersion = journal.KindRedeem, p.BasisMask, p.BasisVersion
	r := Redeem{Ordinal: p.Ordinal, Project: q.Project, Campaign: p.Campaign, Currency: q.Currency,
		Order: q.Amount, Discount: p.Discount, Applied: p.Applied, GiftMax: p.GiftMax, GiftAsked: p.GiftAsked,
		Customer: q.Customer, NewCustomer: q.NewCustomer, Lines: p.Lines, Details: p.Details}
	return AppendRedeem(AppendHeader(dst, h), &r)
}

// isRedeem reports whether q can be encoded as a Redeem.
func (q *Order) isRedeem(h *Header) bool {
	p := &q.Parts[0]
	return q.Name == 0 && len(q.Parts) == 1 && len(p.Takes) == 0 && q.Session.IsZero() && q.ReserveUntil == 0 &&
		p.Slot == h.Slot && p.Ordinal == q.Anchor && q.Paid == nil
}

// QuoteDigest returns the value for Order.QuoteSeen, which is 0 only without a quote.
func QuoteDigest(quote []byte) uint64 {
	if len(quote) == 0 {
		return 0
	}

	return xxhash.Sum64(quote) | 1
}

// readQuote reads the quote fields of an order whose other flags are decoded.
func readQuote(c *codec.Cursor, r *Order) {
	r.Quote, r.QuoteSeen = c.Bytes(tables.QuoteBytesMax), c.U64()

	mayStore := r.ReserveUntil != 0 && r.Paying && !r.MultiCapture
	if len(r.Quote) > 0 && !mayStore || len(r.Quote) == 0 && r.QuoteSeen == 0 {
		c.Fail("quote of an order")
	}
}
