package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
)

// Excess is a discount that a shop has granted on an order, and that could not be redeemed. It is a cost of
// its campaign, and uses what its limits have left (docs/adr/0081).
//
// A command states the totals for the order, so repeating a statement has no effect. The shard
// completes CostChange and ExcessUsage.Counted in the record. It needs format 8.
type Excess struct {
	Account  coupon.Hash // a keyed hash of the order and the code
	Code     uint64      // identifies the code among the order's over-limit amounts
	Campaign uint32      // 0: a standalone or unknown code
	Amount   int64       // in the order's currency

	IsForeign   bool // Amount is not in the project's currency, and so is no cost
	IsOnlyLimit bool // the code was declined only for the limits in Usages

	CostChange int64 // since the previous statement
	Usages     []ExcessUsage
}

// ExcessUsage is the usage of one limit by an Excess.
type ExcessUsage struct {
	// Take is the limit. In a record its meter is resolved and its Limit is zero, so that a later
	// statement can only lower the usage.
	Take
	Wanted  int64 // what a redemption would count
	Counted int64 // the part of Wanted that the limit had room for
}

// Lowered returns the statement of an Excess from a record, after goods have left the order. units is
// the number of those that still have the discount. An amount of zero releases all usage.
func (e Excess) Lowered(amount, units int64) Excess {
	usages := make([]ExcessUsage, len(e.Usages))

	for i, usage := range e.Usages {
		switch {
		case amount == 0:
			usage.Wanted = 0
		case usage.Measure == journal.MeasureDiscount:
			usage.Wanted = min(usage.Wanted, amount)
		case usage.Measure == journal.MeasureUnits:
			usage.Wanted = min(usage.Wanted, units)
		}

		usages[i] = usage
	}

	e.Amount, e.Usages = amount, usages

	return e
}

// excessMax allows an order change to release and restate each discount.
const excessMax = 2 * ordersize.RedemptionsMax

// AppendExcess appends TagExcess to the details of an Order, a Reversal or a Sale. The shard applies the
// statements in sequence.
func AppendExcess(details []byte, all []Excess) []byte {
	if len(all) == 0 {
		return details
	}

	field := binary.AppendUvarint(nil, uint64(len(all)))
	for i := range all {
		field = all[i].append(field)
	}

	return journal.AppendDetail(details, journal.TagExcess, field)
}

func (e *Excess) append(dst []byte) []byte {
	le := binary.LittleEndian

	dst = le.AppendUint32(le.AppendUint64(codec.AppendHash(dst, e.Account), e.Code), e.Campaign)
	dst = append(dst, codec.BoolByte(e.IsForeign), codec.BoolByte(e.IsOnlyLimit))
	dst = binary.AppendVarint(binary.AppendVarint(dst, e.Amount), e.CostChange)
	dst = binary.AppendUvarint(dst, uint64(len(e.Usages)))

	for i := range e.Usages {
		usage := &e.Usages[i]

		// Counted has a fixed width, so that the record is about as long as its command.
		dst = le.AppendUint64(binary.AppendVarint(appendTake(dst, &usage.Take), usage.Wanted), uint64(usage.Counted))
	}

	return dst
}

// ExcessOf returns the statements in the details of a record or a verified command, or nil.
func ExcessOf(details []byte) []Excess {
	all, _ := decodeExcess(details)

	return all
}

func decodeExcess(details []byte) (all []Excess, isValid bool) {
	field := journal.DetailOf(details, journal.TagExcess)
	if field == nil {
		return nil, false
	}

	c := codec.NewCursor(field)

	all = make([]Excess, c.Count(excessMax))
	for i := range all {
		all[i] = readExcess(&c)
	}

	if c.End() != nil {
		return nil, false
	}

	return all, true
}

func readExcess(c *codec.Cursor) Excess {
	e := Excess{
		Account: c.Hash(), Code: c.U64(), Campaign: c.U32(), IsForeign: c.U8() != 0, IsOnlyLimit: c.U8() != 0,
		Amount: c.Varint(), CostChange: c.Varint(),
	}
	if e.Account.IsZero() || money.CheckAmount(e.Amount) != nil {
		c.Fail("excess")
	}

	for range c.Count(journal.TakesMax) {
		usage := ExcessUsage{Take: readTake(c), Wanted: c.Varint(), Counted: c.I64()}
		if money.CheckAmount(usage.Wanted) != nil || !usage.Measure.CountsExcess() {
			c.Fail("usage of an excess")
		}

		e.Usages = append(e.Usages, usage)
	}

	return e
}

// withExcess returns a copy of a command's details in which TagExcess has the completed statements.
func withExcess(details []byte, all []Excess) (out []byte) {
	for c := codec.NewCursor(details); c.Len() > 0; {
		tag, value := journal.Tag(c.U8()), c.Bytes(longDetailsMax)
		if tag&^journal.CompressedBit != journal.TagExcess {
			out = codec.AppendBytes(append(out, byte(tag)), value)
		}
	}

	return AppendExcess(out, all)
}
