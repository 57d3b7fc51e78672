package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// The shard writes these details itself, for use by later rollbacks.

// meterUsage is a resolved meter that a redemption charged. The amount follows from the record.
type meterUsage struct {
	meter   coupon.Hash
	measure Measure
	// customer is the packed ID that holds the place of a MeasureCustomers meter. It can differ from
	// the record's customer after a merge or erasure, and is zero in a reservation.
	customer uint64
}

// An encoded meterUsage has usageBytes, followed by the customer for MeasureCustomers.
const usageBytes, usageCustomerBytes = 17, 8

func appendUsageDetail(details []byte, all []meterUsage) []byte {
	if len(all) == 0 {
		return details
	}
	size := len(all) * usageBytes
	for _, t := range all {
		if t.measure == MeasureCustomers {
			size += usageCustomerBytes
		}
	}
	details = binary.AppendUvarint(append(details, byte(TagTakes)), uint64(size))
	for _, t := range all {
		details = append(appendHash(details, t.meter), byte(t.measure))
		if t.measure == MeasureCustomers {
			details = binary.LittleEndian.AppendUint64(details, t.customer)
		}
	}
	return details
}

func eachUsage(rec *Record, f func(meterUsage)) {
	if rec.Flags&RecordTakes == 0 {
		return
	}
	for b := DetailOf(rec.Details, TagTakes); len(b) >= usageBytes; {
		u := meterUsage{meter: hashAt(b), measure: Measure(b[16])}
		b = b[usageBytes:]
		if u.measure == MeasureCustomers && len(b) >= usageCustomerBytes {
			u.customer, b = binary.LittleEndian.Uint64(b), b[usageCustomerBytes:]
		}
		f(u)
	}
}

// EachTake calls see with a redemption's usage of each meter, including campaign counters. back is
// the amount already refunded. Units are reported as redeemed, and enrollments are omitted.
func EachTake(rec *Record, back int64, see func(meter coupon.Hash, m Measure, n int64)) {
	credits, discount := rec.Gift, rec.Applied
	if rec.Flags&RecordIsGift != 0 {
		credits -= rec.CreditsFor(back)
	}
	if rec.IsDiscount() {
		discount -= back
	}
	show := func(meter coupon.Hash, m Measure) {
		switch m {
		case MeasureCredits:
			see(meter, m, credits)
		case MeasureDiscount:
			see(meter, m, rec.Summed(discount))
		case MeasureOrder, measureShared:
			see(meter, MeasureOrder, rec.limitedOrder())
		case MeasureUnits:
			units, _ := rec.Units()
			see(meter, m, units)
		case measureSharedUse:
			if meter != sharedUseMark(rec.Campaign).meter {
				see(meter, MeasureUses, 1)
			}
		case MeasureCustomers, MeasureDuration:
		default:
			see(meter, m, 1)
		}
	}
	eachUsage(rec, func(t meterUsage) { show(t.meter, t.measure) })
	if rec.IsPast() {
		return // not in the campaign counters
	}
	for _, m := range [...]Measure{MeasureUses, MeasureDiscount, MeasureCredits, MeasureOrder} {
		show(campaignMeter(rec.Campaign, m), m)
	}
}

// CountsOrder reports whether r charged its order amount to any limit.
func (r *Record) CountsOrder() (counts bool) {
	eachUsage(r, func(t meterUsage) { counts = counts || t.measure == MeasureOrder || t.measure == measureShared })
	return counts
}

const childBytes = 8

func appendChildren(details []byte, ids []coupon.ID) []byte {
	details = binary.AppendUvarint(append(details, byte(TagChildren)), uint64(len(ids)*childBytes))
	for _, id := range ids {
		details = binary.LittleEndian.AppendUint64(details, packID(id))
	}
	return details
}

// Children appends the redemptions of an order, or the rollbacks of a reversal, in order of
// application.
func Children(dst []coupon.ID, rec *Record) []coupon.ID {
	for b := DetailOf(rec.Details, TagChildren); len(b) >= childBytes; b = b[childBytes:] {
		dst = append(dst, unpackID(binary.LittleEndian.Uint64(b)))
	}
	return dst
}

func appendNamed(details []byte, name uint64) []byte {
	if name == 0 {
		return details
	}
	return AppendDetail(details, TagNamed, binary.LittleEndian.AppendUint64(nil, name))
}

// named returns the record's Order.Name, or 0.
func (f encodedRecord) named() uint64 {
	if f.kind() != KindOrder {
		return 0 // fast path
	}
	return f.nameInDetails()
}

func (f encodedRecord) nameInDetails() uint64 {
	var rec Record
	if DecodeRecord(f, &rec) != nil {
		return 0
	}
	if b := DetailOf(rec.Details, TagNamed); len(b) == 8 {
		return binary.LittleEndian.Uint64(b)
	}
	return 0
}

// sessionBytes is the length of a session's name.
const sessionBytes = 16
