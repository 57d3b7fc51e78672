package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// An encoded Usage has UsageBytes, followed by the customer for MeasureCustomers.
const UsageBytes, UsageCustomerBytes = 17, 8

// AppendUsageDetail appends TagTakes unless all is empty.
func AppendUsageDetail(details []byte, all []Usage) []byte {
	if len(all) == 0 {
		return details
	}
	size := len(all) * UsageBytes
	for _, t := range all {
		if t.Measure == MeasureCustomers {
			size += UsageCustomerBytes
		}
	}
	details = binary.AppendUvarint(append(details, byte(TagTakes)), uint64(size))
	for _, t := range all {
		details = append(codec.AppendHash(details, t.Meter), byte(t.Measure))
		if t.Measure == MeasureCustomers {
			details = binary.LittleEndian.AppendUint64(details, t.Customer)
		}
	}
	return details
}

// EachUsage calls f for each entry of TagTakes.
func EachUsage(rec *Record, f func(Usage)) {
	if rec.Flags&RecordTakes == 0 {
		return
	}
	for b := DetailOf(rec.Details, TagTakes); len(b) >= UsageBytes; {
		u := Usage{Meter: codec.HashAt(b), Measure: Measure(b[16])}
		b = b[UsageBytes:]
		if u.Measure == MeasureCustomers && len(b) >= UsageCustomerBytes {
			u.Customer, b = binary.LittleEndian.Uint64(b), b[UsageCustomerBytes:]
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
		case MeasureOrder, MeasureShared:
			see(meter, MeasureOrder, LimitedOrder(rec))
		case MeasureUnits:
			units, _ := rec.Units()
			see(meter, m, units)
		case MeasureSharedUse:
			if meter != SharedUseMark(rec.Campaign).Meter {
				see(meter, MeasureUses, 1)
			}
		case MeasureCustomers, MeasureDuration:
		default:
			see(meter, m, 1)
		}
	}
	EachUsage(rec, func(t Usage) { show(t.Meter, t.Measure) })
	if rec.IsPast() {
		return // not in the campaign counters
	}
	for _, m := range [...]Measure{MeasureUses, MeasureDiscount, MeasureCredits, MeasureOrder} {
		show(CampaignMeter(rec.Campaign, m), m)
	}
}

// CountsOrder reports whether r charged its order amount to any limit.
func (r *Record) CountsOrder() (counts bool) {
	EachUsage(r, func(t Usage) { counts = counts || t.Measure == MeasureOrder || t.Measure == MeasureShared })
	return counts
}

const childBytes = 8

// AppendChildren appends TagChildren, even if ids is empty.
func AppendChildren(details []byte, ids []coupon.ID) []byte {
	details = binary.AppendUvarint(append(details, byte(TagChildren)), uint64(len(ids)*childBytes))
	for _, id := range ids {
		details = binary.LittleEndian.AppendUint64(details, codec.PackID(id))
	}
	return details
}

// Children appends the redemptions of an order, or the rollbacks of a reversal, in order of
// application.
func Children(dst []coupon.ID, rec *Record) []coupon.ID {
	for b := DetailOf(rec.Details, TagChildren); len(b) >= childBytes; b = b[childBytes:] {
		dst = append(dst, codec.UnpackID(binary.LittleEndian.Uint64(b)))
	}
	return dst
}

// AppendNamed appends TagNamed unless name is 0.
func AppendNamed(details []byte, name uint64) []byte {
	if name == 0 {
		return details
	}
	return AppendDetail(details, TagNamed, binary.LittleEndian.AppendUint64(nil, name))
}

// SessionBytes is the length of a session's name.
const SessionBytes = 16

// Usage is a resolved meter that a redemption charged. The amount follows from the record.
type Usage struct {
	Meter   coupon.Hash
	Measure Measure
	// Customer is the packed ID that holds the place of a MeasureCustomers meter. It can differ from
	// the record's customer after a merge or erasure, and is zero in a reservation.
	Customer uint64
}

// SharedUseMark marks a record or reserved part that shares a use. It names the campaign's own counter.
func SharedUseMark(campaign uint32) Usage {
	return Usage{Meter: CampaignMeter(campaign, MeasureUses), Measure: MeasureSharedUse}
}

// SharesUse reports whether r and the other redemptions of its campaign and parent count as one use.
func (r *Record) SharesUse() (shares bool) {
	EachUsage(r, func(t Usage) { shares = shares || t.Measure == MeasureSharedUse })

	return shares
}
