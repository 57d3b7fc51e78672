package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Tag identifies a field in a record's details. The values are persisted and must not change.
type Tag uint8

const (
	// Code that writes a new tag must call Core.Require first (see Since) and reference records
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
	TagStep          Tag = 18 // child redemption: see discount.AppendStep
	TagLeftOut       Tag = 19 // order: skipped codes and reasons
	TagNamed         Tag = 20 // order: see Order.Name
	TagOrderCurrency Tag = 21 // points redemption: the order's three-letter currency
	TagIssued        Tag = 24 // import: see Issued
	TagMerged        Tag = 25 // customer: see MergedInto
	TagDiscount      Tag = 26 // single redemption: see discount.AppendDiscount
	TagReturn        Tag = 27 // return: cumulative returned items, see discount.AppendRefund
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
	TagCardsBack     Tag = 64 // return or rollback: see CardsBack
	TagCameBack      Tag = 65 // sale: indexes of cards revoked by returns, a byte each
	TagSpot          Tag = 70 // store and register, see Spot
	TagCause         Tag = 75 // balance change: see Cause
	TagDebt          Tag = 83 // of a ledger entry of a card with debt, see Debt
	TagRepays        Tag = 84 // of a transfer of money that repays a debt and replaces no card
	TagAllocation    Tag = 96 // redemption priced by unit: see discount.AppendAllocation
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

	TagPayout Tag = 106 // return: see orderstate.Payout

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

	TagRetired Tag = 121 // retirement: a retired.Batch
	TagQuoted  Tag = 122 // reported order: the total, item offers and gifts of the quote that it was sent with

	TagCoverage Tag = 123 // child redemption of a tier: see orderstate.AppendCoverage

	TagSpent      Tag = 124 // return, rollback, order change or sale: see Record.Spent
	TagUndone     Tag = 125 // rollback that undoes a paid sale, or the first sale record after it: see Record.Undoes
	TagKeepsCodes Tag = 126 // sale that GivesBack: only its cards are rolled back
)

// A record's details are tag-length-value fields in ascending tag order. They are limited to
// coupon.TailBytesMax, or longDetailsMax if they contain an order. AppendLong compresses long
// fields.

// AppendDetail appends one field to the details. An empty value is not stored.
func AppendDetail(dst []byte, tag Tag, v []byte) []byte {
	if len(v) == 0 {
		return dst
	}
	return codec.AppendBytes(append(dst, byte(tag)), v)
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
	size := uint(len(details))

	// at is the offset of a field's length, which follows its tag.
	for at := uint(1); at < size; at++ {
		found, length := Tag(details[at-1]), uint(details[at])

		switch {
		case length < 0x80:
			at++
		case at+1 < size && details[at+1] < 0x80:
			length = length&0x7f | uint(details[at+1])<<7
			at += 2
		default:
			long, n := binary.Uvarint(details[at:])
			if n <= 0 || long > uint64(size) {
				return nil, false
			}

			length = uint(long)
			at += uint(n)
		}

		at += length

		if found&^CompressedBit == tag && at <= size {
			return details[at-length : at : at], found != tag
		}
	}

	return nil, false
}
