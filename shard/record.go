package shard

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
)

// Record is one journal record. Every change leaves one, and it is everything
// at once: the value of the receipt, the redemption that a GET shows, the entry
// of the ledger and the event that consumers read. What it does not hold cannot
// be in an answer later. Customers appear by id only.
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
	// Ordinal is the code's place in its slot. In an import record it is the
	// shard-wide ordinal of the first code issued; Uses counts them. In that of an order
	// it may be NoCode.
	Ordinal  uint32
	Customer coupon.ID
	Actor    uint32
	Currency uint16
	// Order, Discount, Applied and Gift are amounts in minor units: of the order,
	// its order-level discount, all that was taken off, and credits moved.
	Order, Discount, Applied, Gift int64
	Uses                           int64     // of the code, after
	Balance                        int64     // of the card, after
	Ref                            coupon.ID // a rollback's redemption
	Lines                          []int64
	Details                        []byte // see Details
}

// Money is what of Gift is money: all of it, or nothing where it is points.
func (r *Record) Money() int64 { return money(r.Currency, r.Gift) }

// Summed is what an amount of the order, or of its discount, counts in sums.
func (r *Record) Summed(amount int64) int64 {
	if r.Flags&RecordForeign != 0 {
		return 0
	}
	return amount
}

// SummedOrder is what the order of a redemption counts in sums and budgets: what was bought.
func (r *Record) SummedOrder() int64 {
	return r.Summed(r.Order - added(r.Applied-r.Discount, r.Details))
}

// added reads TagAdded. Only a code that takes something off lines can have it.
func added(offLines int64, details []byte) int64 {
	if offLines <= 0 {
		return 0
	}
	cost, _ := binary.Uvarint(DetailOf(details, TagAdded))
	return int64(cost)
}

// PaysWithPoints reports the redemption of a loyalty card whose points took something off the order: Gift has the
// points, Applied the money. It goes back whole or not at all, so the two always belong together.
func (r *Record) PaysWithPoints() bool {
	return r.Kind == KindRedeem && r.Flags&RecordIsGift != 0 && r.Currency == coupon.Points.Numeric() && r.Applied > 0
}

// IsDiscount reports a redemption that is a discount to its order, and no payment by a card.
func (r *Record) IsDiscount() bool { return r.Flags&RecordIsGift == 0 || r.PaysWithPoints() }

// money leaves points out of a sum of what cards paid.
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
	RecordOff     uint16 = 1 << 2 // KindEnable: switched off; with RecordShown: the code was
	RecordEnd     uint16 = 1 << 3 // a rollback that left nothing; a campaign that ended; pending points that come now
	RecordIsGift  uint16 = 1 << 4 // the code is a gift card, or a loyalty card: then Currency is coupon.Points
	RecordCreated uint16 = 1 << 5 // KindCustomer: first seen
	// RecordChild: one redemption of an order of several, whose record Ref names; or the
	// rollback of one by a KindOrderRollback or a KindReturn.
	RecordChild uint16 = 1 << 6
	RecordTakes uint16 = 1 << 7 // a redemption that took of meters: TagTakes says of which
	RecordOrder uint16 = FlagOrder
	// RecordShown: RecordOff and RecordGone say how the code of a rollback stood.
	RecordShown uint16 = FlagShown
	RecordGone  uint16 = 1 << 13 // the code was deleted
	// RecordShared: a publication of a code that stays everybody's.
	RecordShared uint16 = 1 << 14
	// RecordForeign: see FlagForeign and Summed.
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
	recordFront = 57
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

// DecodeRecord reads one encoded record. Details aliases b; Lines reuses what the
// caller left there.
func DecodeRecord(b []byte, r *Record) error {
	if len(b) < recordFront || int(binary.LittleEndian.Uint32(b)) != len(b) || b[4] != recordVersion {
		return fmt.Errorf("journal record of %d bytes: %w", len(b), ErrFormat)
	}
	le := binary.LittleEndian
	lines := r.Lines[:0]
	*r = Record{
		Kind: Kind(b[5]), Flags: le.Uint16(b[6:]), Seq: le.Uint64(b[8:]), ID: unpackID(le.Uint64(b[16:])),
		Stamp: int64(le.Uint64(b[24:])), Key: hashAt(b[32:]), FPVersion: b[48], Fingerprint: le.Uint64(b[49:]),
	}
	c := newCursor(b[recordFront:])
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

// front is the fixed part of an encoded record.
type front []byte

func (f front) kind() Kind       { return Kind(f[5]) }
func (f front) flags() uint16    { return binary.LittleEndian.Uint16(f[6:]) }
func (f front) seq() uint64      { return binary.LittleEndian.Uint64(f[8:]) }
func (f front) id() coupon.ID    { return unpackID(binary.LittleEndian.Uint64(f[16:])) }
func (f front) stamp() int64     { return int64(binary.LittleEndian.Uint64(f[24:])) }
func (f front) key() coupon.Hash { return hashAt(f[32:]) }
func (f front) fingerprint() (v uint8, fp uint64) {
	return f[48], binary.LittleEndian.Uint64(f[49:])
}

// anchor names what a record's key belongs to: the redemption of a rollback, the order
// that was returned or whose goods were, else the code. The key of a customer's change has its anchor in it, the name
// that the request gave: the way from that name to the customer ends when the
// customer is forgotten, and a retry must find its answer nevertheless.
func (f front) anchor() uint64 {
	switch f.kind() {
	case KindCustomer, KindForget:
		return 0
	case KindCreate:
		return creationAnchor
	}
	c := newCursor(f[recordFront:])
	ordinal := c.ordinal()
	if f.kind() != KindRollback && f.kind() != KindOrderRollback && f.kind() != KindReturn {
		return ordinal
	}
	c.Uvarint() // customer
	c.Uvarint() // actor
	c.Uvarint() // currency
	return c.Uvarint()
}

// ordinal is the code that a record is about.
func (f front) ordinal() uint32 {
	c := newCursor(f[recordFront:])
	return uint32(c.ordinal())
}

func (c *cursor) ordinal() uint64 {
	c.Uvarint() // catalog index
	c.Uvarint() // project
	c.Uvarint() // campaign
	return c.Uvarint()
}

// applied is the record's field of that name.
func (f front) applied() int64 {
	c := newCursor(f[recordFront:])
	for range 8 { // up to the reference
		c.Uvarint()
	}
	c.Varint() // order
	c.Varint() // discount
	return c.Varint()
}

// Tags of the fields in the details of a record. They are in the journal for ever.
type Tag uint8

const (
	// To keep more in a record, add a tag. Whoever writes it calls Core.VersionFor first: since.go. It names other records by id (S17).

	TagOrderSource   Tag = 1 // order.source_id
	TagTracking      Tag = 2 // tracking_id
	TagOrderMetadata Tag = 3 // canonical JSON
	TagMetadata      Tag = 4 // of the redemption, canonical JSON
	TagItems         Tag = 5 // order items, canonical JSON
	TagReason        Tag = 6
	TagSource        Tag = 7 // source_id of a balance change
	TagFailedRows    Tag = 8 // of an import chunk: see failedRows
	TagChanged       Tag = 9 // of an update: masks of what was set and cleared
	TagJob           Tag = 10
	TagOrderID       Tag = 11
	TagOrderStatus   Tag = 12
	TagFreeUnits     Tag = 13 // items added for free, canonical JSON
	TagMarked        Tag = 14 // of an import chunk: see Marked
	TagTakes         Tag = 15 // of a redemption: what it took of meters, see taken
	TagSession       Tag = 16 // of a redemption: the session that it used up, 16 bytes
	TagChildren      Tag = 17 // of an order and of its return: ids of the records behind it, see Children
	TagStep          Tag = 18 // of one redemption of an order: what its code did, see promo.AppendStep
	TagLeftOut       Tag = 19 // of an order that applied a part of its codes: which not, and why
	TagNamed         Tag = 20 // of an order: the name that its key belongs to, see Order.Name
	TagOrderCurrency Tag = 21 // of an order on which points were spent, three letters: the record's own is Points
	TagIssued        Tag = 24 // of an import chunk: see Issued
	TagMerged        Tag = 25 // of a customer: who was merged into this one, see Merged
	TagDiscount      Tag = 26 // of a redemption of one code alone: what the code gave, see promo.AppendDiscount
	TagReturn        Tag = 27 // of goods that came back: everything that did so far, see promo.AppendRefund
	TagTier          Tag = 32 // of the creation and the redemptions of a promotion tier, which is no voucher: its name
	TagChannel       Tag = 33 // of a publication
	TagPublished     Tag = 34 // of a publication: its codes, see Published
	TagBefore        Tag = 28 // of a sale: what it counted for until then, see Counted
	TagOrderName     Tag = 29 // of an order that is known by another name than the shop's number, see OrderName
	TagEvent         Tag = 30 // of a happening: what it is called
	TagCard          Tag = 41 // of a happening: the loyalty card that it names, see Card
	TagReferred      Tag = 39 // of a happening: whose code has brought the customer, see Referred
	TagReward        Tag = 38 // of a redemption of points: ordinals in the catalog of the reward's assignment, and of the campaign whose code it gives; 0 for none
	TagLots          Tag = 40 // of a record that moved points which end: see EachLot
	TagEarned        Tag = 37 // of a balance change: which order has earned the points, see Earned
	TagActor         Tag = 42 // of a balance change that the audit log has: who made it, as catalog.Header.Actor
	TagTexts         Tag = 43 // metadata that only the customer's key opens; nothing here reads them
	TagWhole         Tag = 45 // of goods that came back to several requests for an order: their redemptions, see offers.joinSales
	TagWholeTook     Tag = 52 // beside TagWhole: what each of them took of what the customer has paid, a uvarint each
	TagPlaces        Tag = 46 // of an order whose cards paid last: its redemptions in the order of answers, a byte each
	TagPast          Tag = 50 // of a sale, a redemption or its rollback: it is from before the shop moved here, see IsPast
	TagReplaced      Tag = 47 // of a rollback: the order redeemed anew, see Replaced
	TagGoesOn        Tag = 48 // of a redemption: whose place it took then, see GoesOnFrom
	TagDue           Tag = 49 // of an order that redeemed anew: what the customer and her cards have to pay, and what rollbacks had given back of it, three varints
	TagTakenBefore   Tag = 44 // of a redemption on an order: what earlier requests had taken off it, a uvarint
	TagMessage       Tag = 53 // of a message that was refused: the id that its sender gave it
	TagCommand       Tag = 54 // and what it asked for
	TagOtherCard     Tag = 60 // of a balance change: the place of the card that it came from or went to, see IsTransfer
	TagFormer        Tag = 51 // of what a list brought back after a restore, and of its rollbacks: the ids from before, see Former
	TagCards         Tag = 55 // of a sale: the gift cards that the order has sold, see SoldCard
	TagAdded         Tag = 63 // of a redemption of one code alone: what the free units cost that it has put into the order, a uvarint
	TagDeed          Tag = 56 // of a message that the server gave itself: what it has done, see Deed
	TagCardsBack     Tag = 64 // of a return: the sold gift cards that end by it, see CardsBack
	TagCameBack      Tag = 65 // of a sale: the numbers of its cards that returns have ended, a byte each
	TagSpot          Tag = 70 // of what was redeemed, given back or sold in a branch: see Spot
	TagCause         Tag = 75 // of a balance change: why the money has moved, see Cause
	TagDebt          Tag = 83 // of a ledger entry of a card with debt, see Debt
	TagRepays        Tag = 84 // of a transfer of money that repays a debt and replaces no card
)

// The details are the variable end of a record: fields of one tag byte, a length and
// that many bytes, in ascending order of tags; at most coupon.TailBytesMax, and
// longDetailsMax where an order is in it. Long fields are packed, see AppendLong.

// AppendDetail appends one field to the details. An empty value is not stored.
func AppendDetail(dst []byte, tag Tag, v []byte) []byte {
	if len(v) == 0 {
		return dst
	}
	return appendBytes(append(dst, byte(tag)), v)
}

// DetailOf returns the field with a tag, or nil. The result aliases details, unless the
// field was packed.
func DetailOf(details []byte, tag Tag) []byte {
	v, isPacked := findField(details, tag)
	if isPacked {
		return unpack(v)
	}
	return v
}

// HasField reports whether the details have a field, and reads none of it.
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
		if t&^packed == tag {
			return details[1+n : end : end], t != tag
		}
		details = details[end:]
	}
	return nil, false
}
