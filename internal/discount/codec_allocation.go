package discount

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// Allocation encoding, which needs data format 5. Numbers are encoded as in discounts, and a span is
// its line, first unit and count:
//
//	flags u8
//	with allocationBenefit: campaign, terms u64
//	with allocationUnits:   count, then span and discount per unit; count, then required spans;
//	                        count, then withheld spans
//	with allocationUnits, further flags u8, unless they are zero
//
// An ordinary order-level discount takes one byte. All flags are in use, so a new field goes at the end.
const (
	allocationBenefit = 1 << iota
	allocationUnits
	allocationOnce
	allocationAutomatic
	allocationCompetes
	allocationLate
	allocationSale         // needs data format 6
	allocationTiesBySource // needs data format 7
)

// The further flags.
const (
	allocationRevised  = 1 << iota // needs data format 7
	allocationConfined             // needs data format 8
	allocationSpread               // needs data format 9
)

// AppendAllocation appends what AppendStep leaves out of a step that was priced by unit.
func AppendAllocation(dst []byte, s *Step) []byte {
	a, use := &s.allocation, s.Discount.Use()

	hasBenefit := use.Benefit != Benefit{}
	hasUnits := len(a.discounted)+len(a.required)+len(a.withheld) > 0

	dst = append(dst, flagOf(hasBenefit)*allocationBenefit|
		flagOf(hasUnits)*allocationUnits|
		flagOf(use.Once)*allocationOnce|
		flagOf(use.Automatic)*allocationAutomatic|
		flagOf(use.Competes)*allocationCompetes|
		flagOf(use.Late)*allocationLate|
		flagOf(s.Discount.IsSale())*allocationSale|
		flagOf(s.TiesBySource)*allocationTiesBySource)

	if hasBenefit {
		dst = appendNumber(dst, int64(use.Benefit.campaign))
		dst = binary.LittleEndian.AppendUint64(dst, use.Benefit.terms)
	}

	if !hasUnits {
		return dst
	}

	dst = appendNumber(dst, int64(len(a.discounted)))
	for _, one := range a.discounted {
		dst = appendNumber(appendSpan(dst, one.Span), one.off)
	}

	dst = appendSet(appendSet(dst, a.required), a.withheld)
	further := flagOf(use.Revised)*allocationRevised | flagOf(use.Confined)*allocationConfined | flagOf(a.isSpread)*allocationSpread
	if further != 0 {
		dst = append(dst, further)
	}

	return dst
}

// IsAutomatic reports whether an encoded allocation belongs to an automatic promotion.
func IsAutomatic(allocation []byte) bool {
	return len(allocation) > 0 && allocation[0]&allocationAutomatic != 0
}

// IsSale reports whether an encoded allocation belongs to a sale.
func IsSale(allocation []byte) bool {
	return len(allocation) > 0 && allocation[0]&allocationSale != 0
}

func appendSet(dst []byte, set units.Set) []byte {
	dst = appendNumber(dst, int64(len(set)))
	for _, span := range set {
		dst = appendSpan(dst, span)
	}

	return dst
}

func appendSpan(dst []byte, span units.Span) []byte {
	return appendNumber(appendNumber(appendNumber(dst, int64(span.Line)), span.First), span.Count)
}

// DecodeAllocation completes a decoded step with the output of AppendAllocation. An empty src leaves
// it a step of the older arithmetic. Errors wrap ErrCorrupt.
func (s *Step) DecodeAllocation(src []byte) error { return s.decodeAllocation(src, nil) }

// decodeAllocation stores the discount and its use in memory, unless that is nil.
func (s *Step) decodeAllocation(src []byte, memory *discountInUse) error {
	if len(src) == 0 {
		return nil
	}

	r := newReader(src)

	flags := r.U8()

	use := Use{
		Once:      flags&allocationOnce != 0,
		Automatic: flags&allocationAutomatic != 0,
		Competes:  flags&allocationCompetes != 0,
		Late:      flags&allocationLate != 0,
	}

	if flags&allocationBenefit != 0 {
		use.Benefit = Benefit{campaign: uint32(r.number()), terms: r.U64()}
	}

	if flags&allocationUnits != 0 {
		s.allocation = allocation{discounted: r.shares(), required: r.set(), withheld: r.set()}

		if r.Len() == 1 {
			s.allocation.isSpread = r.furtherFlags(&use)
		}
	}

	if r.Len() > 0 {
		r.Fail("bytes after an allocation")
	}

	s.ByUnit, s.TiesBySource = true, flags&allocationTiesBySource != 0
	if s.Discount != nil && flags&^(allocationUnits|allocationTiesBySource) != 0 {
		if memory == nil {
			memory = new(discountInUse)
		}

		s.Discount = memory.set(s.Discount, use)
		s.Discount.isSale = flags&allocationSale != 0
	}

	return r.err()
}

func (r *reader) furtherFlags(use *Use) (isSpread bool) {
	known := byte(allocationSpread)
	if use.Competes {
		known |= allocationRevised | allocationConfined
	}

	flags := r.U8()
	if flags == 0 || flags&^known != 0 {
		r.Fail("field of an allocation")
	}

	use.Revised, use.Confined = flags&allocationRevised != 0, flags&allocationConfined != 0

	return flags&allocationSpread != 0
}

func (r *reader) shares() (shares []share) {
	var span units.Span
	for n := r.count(); n > 0 && r.Ok(); n-- {
		span = r.spanAfter(span)
		shares = append(slices.Grow(shares, n), share{span, r.number()})
	}

	return shares
}

func (r *reader) set() (set units.Set) {
	var span units.Span
	for n := r.count(); n > 0 && r.Ok(); n-- {
		span = r.spanAfter(span)
		set = append(slices.Grow(set, n), span)
	}

	return set
}

func (r *reader) spanAfter(previous units.Span) units.Span {
	span := units.Span{Line: int(r.number()), First: r.number(), Count: r.number()}
	if span.Count == 0 || span.Line >= coupon.OrderItemsMax || !previous.Precedes(span) {
		r.Fail("units out of order")
	}

	return span
}
