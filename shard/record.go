package shard

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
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
func (r *Record) Money() int64 { return money(r.Currency, r.Gift) }

// Summed returns amount as counted in totals: 0 for a foreign currency.
func (r *Record) Summed(amount int64) int64 {
	if r.Flags&RecordForeign != 0 {
		return 0
	}
	return amount
}

// SummedOrder returns the order amount for totals and budgets, excluding added free units.
func (r *Record) SummedOrder() int64 {
	return r.Summed(r.Order - added(r.Applied-r.Discount, r.Details))
}

// added reads TagAdded, which only line discounts have.
func added(offLines int64, details []byte) int64 {
	if offLines <= 0 {
		return 0
	}
	cost, _ := binary.Uvarint(DetailOf(details, TagAdded))
	return int64(cost)
}

// PaysWithPoints reports whether r spent points (Gift) for a discount (Applied). Its returns are
// counted in money; see CreditsFor.
func (r *Record) PaysWithPoints() bool {
	return r.Kind == KindRedeem && r.Flags&RecordIsGift != 0 && r.Currency == coupon.Points.Numeric() && r.Applied > 0
}

// CreditsFor converts the refunded total of a card redemption, the Applied of its latest partial
// rollback, to the card's unit. Points are rounded down, so those still spent always cover the
// remaining discount.
func (r *Record) CreditsFor(refunded int64) int64 {
	if !r.PaysWithPoints() {
		return refunded
	}
	points, _, _ := coupon.MulDiv(r.Gift, refunded, r.Applied) // at most Gift
	return points
}

// IsDiscount reports whether r is a discount rather than a card payment.
func (r *Record) IsDiscount() bool { return r.Flags&RecordIsGift == 0 || r.PaysWithPoints() }

// money returns credits, or 0 if they are points.
func money(currency uint16, credits int64) int64 {
	if currency == coupon.Points.Numeric() {
		return 0
	}
	return credits
}

// Record flags.
const (
	RecordMinted  uint16 = FlagMinted
	RecordDerived uint16 = FlagDerived
	RecordOff     uint16 = 1 << 2 // the code is disabled (KindEnable, RecordShown)
	RecordEnd     uint16 = 1 << 3 // final rollback, ended campaign, or early activation of points
	RecordIsGift  uint16 = 1 << 4 // the code is a gift card, or a loyalty card: then Currency is coupon.Points
	RecordCreated uint16 = 1 << 5 // KindCustomer: first seen
	// RecordChild marks a redemption whose parent is Ref, or a rollback that is part of an order
	// rollback or return.
	RecordChild uint16 = 1 << 6
	RecordTakes uint16 = 1 << 7 // has TagTakes
	RecordOrder uint16 = FlagOrder
	// RecordShown marks a rollback whose RecordOff and RecordGone give the code's status.
	RecordShown uint16 = FlagShown
	RecordGone  uint16 = 1 << 13 // the code was deleted
	// RecordShared marks a publication that set no holder.
	RecordShared uint16 = 1 << 14
	// RecordForeign corresponds to FlagForeign; see Record.Summed.
	RecordForeign uint16 = FlagForeign
)

const (
	recordVersion = 1
	// The fixed front of a record, little-endian, so that a receipt is compared
	// without decoding the rest:
	//
	//	0 length u32   4 version u8   5 kind u8      6 flags u16
	//	8 seq u64     16 id u64      24 stamp i64   32 key hash 16 bytes
	//	48 fingerprint version u8    49 fingerprint u64
	recordHeaderBytes = 57
)

// appendRecord appends the encoded record to dst.
func appendRecord(dst []byte, r *Record) []byte {
	le := binary.LittleEndian
	start := len(dst)
	dst = append(dst, 0, 0, 0, 0, recordVersion, byte(r.Kind))
	dst = le.AppendUint16(dst, r.Flags)
	dst = le.AppendUint64(dst, r.Seq)
	dst = le.AppendUint64(dst, packID(r.ID))
	dst = le.AppendUint64(dst, uint64(r.Stamp))
	dst = appendHash(dst, r.Key)
	dst = append(dst, r.FPVersion)
	dst = le.AppendUint64(dst, r.Fingerprint)
	for _, v := range [...]uint64{r.CatalogIndex, uint64(r.Project), uint64(r.Campaign), uint64(r.Ordinal),
		packID(r.Customer), uint64(r.Actor), uint64(r.Currency), packID(r.Ref)} {
		dst = binary.AppendUvarint(dst, v)
	}
	for _, v := range [...]int64{r.Order, r.Discount, r.Applied, r.Gift, r.Uses, r.Balance} {
		dst = binary.AppendVarint(dst, v)
	}
	dst = appendLines(dst, r.Lines)
	dst = appendBytes(dst, r.Details)
	le.PutUint32(dst[start:], uint32(len(dst)-start))
	return dst
}

// DecodeRecord decodes b into r. Details aliases b, and the memory of r.Lines is reused.
func DecodeRecord(b []byte, r *Record) error {
	if len(b) < recordHeaderBytes || int(binary.LittleEndian.Uint32(b)) != len(b) || b[4] != recordVersion {
		return fmt.Errorf("journal record of %d bytes: %w", len(b), ErrFormat)
	}
	le := binary.LittleEndian
	lines := r.Lines[:0]
	*r = Record{
		Kind: Kind(b[5]), Flags: le.Uint16(b[6:]), Seq: le.Uint64(b[8:]), ID: unpackID(le.Uint64(b[16:])),
		Stamp: int64(le.Uint64(b[24:])), Key: hashAt(b[32:]), FPVersion: b[48], Fingerprint: le.Uint64(b[49:]),
	}
	c := newCursor(b[recordHeaderBytes:])
	r.CatalogIndex = c.Uvarint()
	r.Project, r.Campaign, r.Ordinal = c.uvarint32(), c.uvarint32(), c.uvarint32()
	r.Customer = unpackID(c.Uvarint())
	r.Actor = c.uvarint32()
	currency := c.uvarint32()
	r.Ref = unpackID(c.Uvarint())
	for _, p := range [...]*int64{&r.Order, &r.Discount, &r.Applied, &r.Gift, &r.Uses, &r.Balance} {
		*p = c.Varint()
	}
	r.Lines = c.lines(lines, true)
	r.Details = c.Bytes(recordBytesMax)
	r.Currency = uint16(currency)
	if currency > 1<<16-1 || r.ID.Slot >= coupon.Slots || r.Customer.Slot >= coupon.Slots || r.Ref.Slot >= coupon.Slots {
		c.Fail("currency or slot of a record")
	}
	return c.end()
}

func (c *cursor) uvarint32() uint32 {
	v := c.Uvarint()
	if v > 1<<32-1 {
		c.Fail("32-bit number")
	}
	return uint32(v)
}

// encodedRecord reads fields of a record without decoding all of it.
type encodedRecord []byte

func (f encodedRecord) kind() Kind       { return Kind(f[5]) }
func (f encodedRecord) flags() uint16    { return binary.LittleEndian.Uint16(f[6:]) }
func (f encodedRecord) seq() uint64      { return binary.LittleEndian.Uint64(f[8:]) }
func (f encodedRecord) id() coupon.ID    { return unpackID(binary.LittleEndian.Uint64(f[16:])) }
func (f encodedRecord) stamp() int64     { return int64(binary.LittleEndian.Uint64(f[24:])) }
func (f encodedRecord) key() coupon.Hash { return hashAt(f[32:]) }
func (f encodedRecord) fingerprint() (v uint8, fp uint64) {
	return f[48], binary.LittleEndian.Uint64(f[49:])
}

// anchor returns the scope of the record's key: the target of a reversal, otherwise the code.
// Customer commands hash their identifier into the key instead, so that retries find the receipt
// after erasure.
func (f encodedRecord) anchor() uint64 {
	switch f.kind() {
	case KindCustomer, KindForget:
		return 0
	case KindCreate:
		return creationAnchor
	}
	c := newCursor(f[recordHeaderBytes:])
	ordinal := c.ordinal()
	if f.kind() != KindRollback && f.kind() != KindOrderRollback && f.kind() != KindReturn {
		return ordinal
	}
	c.Uvarint() // customer
	c.Uvarint() // actor
	c.Uvarint() // currency
	return c.Uvarint()
}

func (f encodedRecord) ordinal() uint32 {
	c := newCursor(f[recordHeaderBytes:])
	return uint32(c.ordinal())
}

func (c *cursor) ordinal() uint64 {
	c.Uvarint() // catalog index
	c.Uvarint() // project
	c.Uvarint() // campaign
	return c.Uvarint()
}

func (f encodedRecord) applied() int64 {
	c := newCursor(f[recordHeaderBytes:])
	for range 8 { // up to the reference
		c.Uvarint()
	}
	c.Varint() // order
	c.Varint() // discount
	return c.Varint()
}

// Tag identifies a field in a record's details. The values are persisted and must not change.
type Tag uint8

const (
	// Code that writes a new tag must call Core.VersionFor first (see Since) and reference records
	// by ID (S17).

	TagOrderSource   Tag = 1 // order.source_id
	TagTracking      Tag = 2 // tracking_id
	TagOrderMetadata Tag = 3 // canonical JSON
	TagMetadata      Tag = 4 // of the redemption, canonical JSON
	TagItems         Tag = 5 // order items, canonical JSON
	TagReason        Tag = 6
	TagSource        Tag = 7 // source_id of a balance change
	TagFailedRows    Tag = 8 // import: see FailedRow
	TagChanged       Tag = 9 // update: set and cleared masks
	TagJob           Tag = 10
	TagOrderID       Tag = 11
	TagOrderStatus   Tag = 12
	TagFreeUnits     Tag = 13 // items added for free, canonical JSON
	TagMarked        Tag = 14 // import: see Marked
	TagTakes         Tag = 15 // redemption: meters charged
	TagSession       Tag = 16 // redemption: consumed session, 16 bytes
	TagChildren      Tag = 17 // order or reversal: see Children
	TagStep          Tag = 18 // child redemption: see promo.AppendStep
	TagLeftOut       Tag = 19 // order: skipped codes and reasons
	TagNamed         Tag = 20 // order: see Order.Name
	TagOrderCurrency Tag = 21 // points redemption: the order's three-letter currency
	TagIssued        Tag = 24 // import: see Issued
	TagMerged        Tag = 25 // customer: see MergedInto
	TagDiscount      Tag = 26 // single redemption: see promo.AppendDiscount
	TagReturn        Tag = 27 // return: cumulative returned items, see promo.AppendRefund
	TagTier          Tag = 32 // creation or redemption: promotion tier name
	TagChannel       Tag = 33 // of a publication
	TagPublished     Tag = 34 // publication: see Published
	TagBefore        Tag = 28 // sale: previous Counted
	TagOrderName     Tag = 29 // order: name other than the source ID, see OrderName
	TagEvent         Tag = 30 // custom event: name
	TagCard          Tag = 41 // custom event: loyalty card, see Card
	TagReferred      Tag = 39 // custom event: see Referred
	TagReward        Tag = 38 // points redemption: ordinals of the reward assignment and its campaign (0 for none)
	TagLots          Tag = 40 // expiring points moved, see EachLot
	TagEarned        Tag = 37 // balance change: see Earned
	TagActor         Tag = 42 // audited balance change: catalog.Header.Actor
	TagTexts         Tag = 43 // metadata encrypted with the customer's key
	TagWhole         Tag = 45 // return spanning several requests: their redemptions, see orderstate.JoinSales
	TagWholeTook     Tag = 52 // with TagWhole: each one's share of the customer's payment, as uvarints
	TagPlaces        Tag = 46 // order whose cards paid last: response order of the redemptions, see render.EncodePlaces
	TagPast          Tag = 50 // historical sale, redemption or rollback: see IsPast
	TagReplaced      Tag = 47 // rollback: see Replaced
	TagGoesOn        Tag = 48 // redemption: see GoesOnFrom
	TagDue           Tag = 49 // replaced order: amounts due from customer and cards, and amount refunded; three varints
	TagTakenBefore   Tag = 44 // redemption: deductions from the order that are not its own steps, a uvarint
	TagMessage       Tag = 53 // declined message: the sender's ID for it
	TagCommand       Tag = 54 // declined message: the requested command
	TagOtherCard     Tag = 60 // transfer: see OtherCard
	TagFormer        Tag = 51 // reconciled record or its rollback: see Former
	TagCards         Tag = 55 // sale: see SoldCard
	TagAdded         Tag = 63 // single redemption: cost of added free units, a uvarint
	TagDeed          Tag = 56 // internal message: see Deed
	TagCardsBack     Tag = 64 // return: see CardsBack
	TagCameBack      Tag = 65 // sale: indexes of cards revoked by returns, a byte each
	TagSpot          Tag = 70 // store and register, see Spot
	TagCause         Tag = 75 // balance change: see Cause
	TagDebt          Tag = 83 // of a ledger entry of a card with debt, see Debt
	TagRepays        Tag = 84 // of a transfer of money that repays a debt and replaces no card
	TagAllocation    Tag = 96 // redemption priced by unit: see promo.AppendAllocation
	TagAutomatic     Tag = 97 // order: Scrip selected its promotions; the number that did not fit, a uvarint
	TagTerms         Tag = 98 // order or single redemption: see saleterms.Record
	TagUnits         Tag = 90 // redemption: units that limits count; partial rollback: those that remain
	TagUncaptured    Tag = 91 // capture, order change or order write: reserved amount that is still unpaid, as a uvarint
	TagRestored      Tag = 99 // redemption in an order change: granted on the terms of the sale, see Replace
	TagPayment       Tag = 92 // sale, order change or return: see orderstate.Payment

	TagOverLimit Tag = 100 // order, single redemption or sale: see ledger.OverLimit
	TagWithheld  Tag = 101 // return: see orderstate.Withheld
	TagUnlisted  Tag = 102 // order change: charged gifts that Scrip added to its lines, canonical JSON
	TagReduced   Tag = 103 // sale: it is first paid, with a lower amount than it was redeemed on
	TagLinesOf   Tag = 104 // sale without TagItems: see Record.LinesOf
	TagStaged    Tag = 105 // reported order: see pricing.Result.HasStagedCodes

	TagProvisional Tag = 110 // order or single redemption: no write inherits its TagOrderStatus
	TagCopiedTexts Tag = 111 // order, single redemption or sale: metadata encrypted with the key of another customer
	TagShared      Tag = 112 // pending points or their activation: the entry holds the points of several orders
	TagCreatedPaid Tag = 113 // sale: it creates the order as paid, and has an event for each

	TagWithheldCards Tag = 114 // sale: only a public key has listed its gift cards, so none is issued
	TagRefund        Tag = 115 // return, rollback, order change or sale: see Record.Refund
	TagKeepsSale     Tag = 116 // rollback of a code, or empty selection: the order remains a sale without codes
	TagOpened        Tag = 117 // empty selection that Scrip added to a paid order: see Record.Opened

	TagExcess   Tag = 118 // order, its rollback, return or sale: see Excess
	TagUnquoted Tag = 119 // redemption: see Record.Unquoted
	TagRestated Tag = 120 // sale: its TagOverLimit replaces that of the order's first requests; their number, a uvarint

	TagQuoted Tag = 122 // reported order: the total, item offers and gifts of the quote that it was sent with
)

// A record's details are tag-length-value fields in ascending tag order. They are limited to
// coupon.TailBytesMax, or longDetailsMax if they contain an order. AppendLong compresses long
// fields.

// AppendDetail appends one field to the details. An empty value is not stored.
func AppendDetail(dst []byte, tag Tag, v []byte) []byte {
	if len(v) == 0 {
		return dst
	}
	return appendBytes(append(dst, byte(tag)), v)
}

// DetailOf returns the field with a tag, or nil. The result aliases details unless it was
// compressed.
func DetailOf(details []byte, tag Tag) []byte {
	v, isPacked := findField(details, tag)
	if isPacked {
		return decompress(v)
	}
	return v
}

// HasField reports whether details contains tag, without decompressing it.
func HasField(details []byte, tag Tag) bool {
	v, _ := findField(details, tag)
	return v != nil
}

// findField runs many times per request, so it reads the fields without a cursor.
func findField(details []byte, tag Tag) (v []byte, isPacked bool) {
	for len(details) > 1 {
		t, length, n := Tag(details[0]), uint64(details[1]), 1
		if length >= 0x80 {
			length, n = binary.Uvarint(details[1:])
		}
		if n <= 0 || length > uint64(len(details)-1-n) {
			break
		}
		end := 1 + n + int(length)
		if t&^tagCompressed == tag {
			return details[1+n : end : end], t != tag
		}
		details = details[end:]
	}
	return nil, false
}
