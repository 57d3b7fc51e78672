package discount

import (
	"fmt"
	"slices"
)

// Step encoding, format 1. Numbers and strings are encoded as in discounts:
//
//	version u8 = 1, flags u8 (1: a discount follows; otherwise a gift card)
//	[discount, as written by AppendDiscount]
//	base, order, items, gift maximum
//	lines: count, then each line's share
//	units: count, then line, free, added, cost, new u8;
//	       a new line adds product id, SKU id, source id, price
//
// The discount is stored as redeemed, so campaign changes cannot affect a return.
const stepVersion = 1

// AppendStep appends the stored form of a step of Stack.Steps to dst.
func AppendStep(dst []byte, s *Step) []byte {
	dst = append(dst, stepVersion, flagOf(s.Discount != nil))
	if s.Discount != nil {
		dst = AppendDiscount(dst, s.Discount)
	}
	for _, n := range [...]int64{s.Base, s.Order, s.Items, s.GiftMaximum, int64(len(s.Lines))} {
		dst = appendNumber(dst, n)
	}
	for _, off := range s.Lines {
		dst = appendNumber(dst, off)
	}
	dst = appendNumber(dst, int64(len(s.Units)))
	for i := range s.Units {
		u := &s.Units[i]
		for _, n := range [...]int64{int64(u.Line), u.Free, u.Added, u.Cost} {
			dst = appendNumber(dst, n)
		}
		dst = append(dst, flagOf(u.New != Item{}))
		if u.New != (Item{}) {
			dst = appendText(appendText(appendText(dst, u.New.ProductID), u.New.SKUID), u.New.SourceID)
			dst = appendNumber(dst, u.New.Price)
		}
	}
	return dst
}

// DecodeStep decodes the step at the start of src and returns the remaining bytes. Errors wrap
// ErrCorrupt or ErrVersion. The step does not alias src.
func DecodeStep(src []byte) (s Step, rest []byte, err error) { return decodeStep(src, new(Discount)) }

// DecodeAllocatedStep is DecodeStep followed by DecodeAllocation.
func DecodeAllocatedStep(step, allocation []byte) (Step, error) {
	memory := new(discountInUse)

	s, _, err := decodeStep(step, &memory.discount)
	if err == nil {
		err = s.decodeAllocation(allocation, memory)
	}

	return s, err
}

// decodeStep stores the step's discount in d.
func decodeStep(src []byte, d *Discount) (s Step, rest []byte, err error) {
	r := newReader(src)
	if version := r.U8(); r.Ok() && version != stepVersion {
		return Step{}, nil, fmt.Errorf("%w: step %d", ErrVersion, version)
	}
	if r.flag() {
		*d, rest, err = DecodeRecordedDiscount(r.Rest())
		if err != nil {
			return Step{}, nil, err
		}
		s.Discount, r = d, newReader(rest)
	}
	s.Base, s.Order, s.Items, s.GiftMaximum = r.number(), r.number(), r.number(), r.number()
	if n := r.count(); n > 0 {
		s.Lines = make([]int64, n)
	}
	r.sparseNumbers(s.Lines)
	for n := r.count(); n > 0 && r.Ok(); n-- {
		u := StepUnits{Line: int(r.number()), Free: r.number(), Added: r.number(), Cost: r.number()}
		if r.flag() {
			u.New = Item{ProductID: r.text(), SKUID: r.text(), SourceID: r.text(), Price: r.number(), HasPrice: true}
		}
		s.Units = append(s.Units, u)
	}
	if err := r.err(); err != nil {
		return Step{}, nil, err
	}
	if s.hasAddedShipment() {
		d.addsShipment = true
	}
	return s, r.Rest(), nil
}

// MayAddUnits reports false if the output of AppendStep is valid, and adds nothing to the order.
func MayAddUnits(src []byte) bool {
	if !IsGiftStep(src) {
		return false
	}

	step, _, err := DecodeStep(src)

	return err != nil || slices.ContainsFunc(step.Units, func(u StepUnits) bool { return u.Added != 0 })
}

// IsGiftStep reports whether the output of AppendStep has a UNIT discount.
func IsGiftStep(src []byte) bool {
	const flagsAt, kindAt = 1, 3

	return len(src) > kindAt && src[flagsAt] != 0 && Kind(src[kindAt]) == Unit
}
