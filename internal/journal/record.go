package journal

import (
	"encoding/binary"
	"fmt"
	"math"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
)

// Record is a journal record. It serves as idempotency receipt, redemption, ledger entry and event,
// so it must hold everything that a later response needs. Customers appear only by ID.
type Record struct {
	Kind         Kind
	Flags        uint16
	Seq          uint64    // of the shard's journal, from 1, without gaps
	ID           coupon.ID // slot and per-slot sequence: the public id
	Stamp        int64     // replicated time, unix milliseconds
	Key          coupon.Hash
	FPVersion    uint8
	Fingerprint  uint64
	CatalogIndex uint64
	Project      uint32
	Campaign     uint32 // 0: standalone
	// Ordinal is the code's ordinal in its slot, and may be NoCode for an order. For an import it
	// is the shard-wide ordinal of the first of Uses codes.
	Ordinal  uint32
	Customer coupon.ID
	Actor    uint32
	Currency uint16
	// Order, Discount, Applied and Gift are the order amount, order-level discount, total discount
	// and credits moved, in minor units.
	Order, Discount, Applied, Gift int64
	Uses                           int64     // of the code, after
	Balance                        int64     // of the card, after
	Ref                            coupon.ID // a rollback's redemption
	Lines                          []int64
	Details                        []byte // see AppendDetail

	// Decrypted is the plaintext of TagTexts, encoded like Details. It is never stored: a reader that has
	// the customer's key sets it.
	Decrypted []byte
}

// Money returns Gift, or 0 if it is in points.
func (r *Record) Money() int64 { return Money(r.Currency, r.Gift) }

// Summed returns amount as counted in totals: 0 for a foreign currency.
func (r *Record) Summed(amount int64) int64 {
	if r.Flags&RecordForeign != 0 {
		return 0
	}
	return amount
}

// SummedOrder returns the order amount for totals and budgets, excluding added free units.
func (r *Record) SummedOrder() int64 {
	return r.Summed(r.Order - Added(r.Applied-r.Discount, r.Details))
}

// Added reads TagAdded, which only line discounts have.
func Added(offLines int64, details []byte) int64 {
	if offLines <= 0 {
		return 0
	}
	cost, _ := binary.Uvarint(DetailOf(details, TagAdded))
	return int64(cost)
}

// PaysWithPoints reports whether r spent points (Gift) for a discount (Applied). Its returns are
// counted in money; see CreditsFor.
func (r *Record) PaysWithPoints() bool {
	return r.Kind == KindRedeem && r.Flags&RecordIsGift != 0 && r.Currency == money.Points.Numeric() && r.Applied > 0
}

// CreditsFor converts the refunded total of a card redemption, the Applied of its latest partial
// rollback, to the card's unit. Points are rounded down, so those still spent always cover the
// remaining discount.
func (r *Record) CreditsFor(refunded int64) int64 {
	if !r.PaysWithPoints() {
		return refunded
	}
	points, _, _ := money.MulDiv(r.Gift, refunded, r.Applied) // at most Gift
	return points
}

// IsDiscount reports whether r is a discount rather than a card payment.
func (r *Record) IsDiscount() bool { return r.Flags&RecordIsGift == 0 || r.PaysWithPoints() }

// Money returns credits, or 0 if they are points.
func Money(currency uint16, credits int64) int64 {
	if currency == money.Points.Numeric() {
		return 0
	}
	return credits
}

// Record flags. Minted, Derived, Order, Shown and Foreign are copied from the command flags of those names.
const (
	RecordMinted  uint16 = 1 << 0
	RecordDerived uint16 = 1 << 1
	RecordOff     uint16 = 1 << 2 // the code is disabled (KindEnable, RecordShown)
	RecordEnd     uint16 = 1 << 3 // final rollback, ended campaign, or early activation of points
	RecordIsGift  uint16 = 1 << 4 // the code is a gift card, or a loyalty card: then Currency is money.Points
	RecordCreated uint16 = 1 << 5 // KindCustomer: first seen
	// RecordChild marks a redemption whose parent is Ref, or a rollback that is part of an order
	// rollback or return.
	RecordChild uint16 = 1 << 6
	RecordTakes uint16 = 1 << 7 // has TagTakes
	RecordOrder uint16 = 1 << 11
	// RecordShown marks a rollback whose RecordOff and RecordGone give the code's status.
	RecordShown uint16 = 1 << 12
	RecordGone  uint16 = 1 << 13 // the code was deleted
	// RecordShared marks a publication that set no holder.
	RecordShared uint16 = 1 << 14
	// RecordForeign corresponds to FlagForeign; see Record.Summed.
	RecordForeign uint16 = 1 << 15
)

// DecodeRecord decodes b into r. Details aliases b, and the memory of r.Lines is reused.
func DecodeRecord(b []byte, r *Record) error {
	if len(b) < HeaderBytes || int(binary.LittleEndian.Uint32(b)) != len(b) || b[4] != recordVersion {
		return fmt.Errorf("journal record of %d bytes: %w", len(b), codec.ErrFormat)
	}
	le := binary.LittleEndian
	lines := r.Lines[:0]
	*r = Record{
		Kind: Kind(b[5]), Flags: le.Uint16(b[6:]), Seq: le.Uint64(b[8:]), ID: codec.UnpackID(le.Uint64(b[16:])),
		Stamp: int64(le.Uint64(b[24:])), Key: codec.HashAt(b[32:]), FPVersion: b[48], Fingerprint: le.Uint64(b[49:]),
	}
	c := codec.NewCursor(b[HeaderBytes:])

	var unsigned [8]uint64
	c.Uvarints(unsigned[:])

	project, campaign, ordinal, actor, currency := unsigned[1], unsigned[2], unsigned[3], unsigned[5], unsigned[6]
	if project|campaign|ordinal|actor > math.MaxUint32 {
		c.Fail("32-bit number")
	}

	r.CatalogIndex, r.Customer, r.Ref = unsigned[0], codec.UnpackID(unsigned[4]), codec.UnpackID(unsigned[7])
	r.Project, r.Campaign, r.Ordinal, r.Actor = uint32(project), uint32(campaign), uint32(ordinal), uint32(actor)

	var signed [6]uint64
	c.Uvarints(signed[:])

	r.Order, r.Discount, r.Applied = binread.Signed(signed[0]), binread.Signed(signed[1]), binread.Signed(signed[2])
	r.Gift, r.Uses, r.Balance = binread.Signed(signed[3]), binread.Signed(signed[4]), binread.Signed(signed[5])

	r.Lines = ReadLines(&c, lines, true)
	r.Details = c.Bytes(BytesMax)
	r.Currency = uint16(currency)
	if currency > 1<<16-1 || r.ID.Slot >= coupon.Slots || r.Customer.Slot >= coupon.Slots || r.Ref.Slot >= coupon.Slots {
		c.Fail("currency or slot of a record")
	}
	return c.End()
}

// Append appends the encoded record to dst.
func Append(dst []byte, r *Record) []byte {
	le := binary.LittleEndian
	start := len(dst)
	dst = append(dst, 0, 0, 0, 0, recordVersion, byte(r.Kind))
	dst = le.AppendUint16(dst, r.Flags)
	dst = le.AppendUint64(dst, r.Seq)
	dst = le.AppendUint64(dst, codec.PackID(r.ID))
	dst = le.AppendUint64(dst, uint64(r.Stamp))
	dst = codec.AppendHash(dst, r.Key)
	dst = append(dst, r.FPVersion)
	dst = le.AppendUint64(dst, r.Fingerprint)
	for _, v := range [...]uint64{r.CatalogIndex, uint64(r.Project), uint64(r.Campaign), uint64(r.Ordinal),
		codec.PackID(r.Customer), uint64(r.Actor), uint64(r.Currency), codec.PackID(r.Ref)} {
		dst = binary.AppendUvarint(dst, v)
	}
	for _, v := range [...]int64{r.Order, r.Discount, r.Applied, r.Gift, r.Uses, r.Balance} {
		dst = binary.AppendVarint(dst, v)
	}
	dst = AppendLines(dst, r.Lines)
	dst = codec.AppendBytes(dst, r.Details)
	le.PutUint32(dst[start:], uint32(len(dst)-start))
	return dst
}

const (
	recordVersion = 1
	// The fixed front of a record, little-endian, so that a receipt is compared
	// without decoding the rest:
	//
	//	0 length u32   4 version u8   5 kind u8      6 flags u16
	//	8 seq u64     16 id u64      24 stamp i64   32 key hash 16 bytes
	//	48 fingerprint version u8    49 fingerprint u64
	HeaderBytes = 57
)

const (
	// LinesMax bounds the lines of a redemption: those of the order and as many
	// that a discount added.
	LinesMax = 2 * coupon.OrderItemsMax
	// TakesMax bounds the limits of one part. It equals the maximum per campaign.
	TakesMax = 16
	// BytesMax bounds a record with long details and LinesMax amounts. The history has the
	// same limit.
	BytesMax = 1 << 20
)

// AppendLines appends a list of amounts, one per order line.
func AppendLines(dst []byte, lines []int64) []byte {
	dst = binary.AppendUvarint(dst, uint64(len(lines)))
	for _, v := range lines {
		dst = binary.AppendVarint(dst, v)
	}
	return dst
}

// ReadLines validates a list from AppendLines, and appends it to dst if keep is set.
func ReadLines(c *codec.Cursor, dst []int64, keep bool) []int64 {
	for range c.Count(LinesMax) {
		v := c.Varint()
		if v < -money.AmountMax || v > money.AmountMax {
			c.Fail("amount of a line")
		}
		if keep {
			dst = append(dst, v)
		}
	}
	return dst
}
