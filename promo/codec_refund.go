package promo

import "fmt"

// Refund encoding, format 1. Numbers are encoded as in discounts:
//
//	version u8 = 1, flags u8 (1: the unitemized amount was refunded)
//	units, lines, steps: each a count followed by that many numbers
//
// A sale stores the sum of its refunds, which is all the next refund needs.
const refundVersion = 1

// AppendRefund appends the stored form of a refund to dst.
func AppendRefund(dst []byte, f *Refund) []byte {
	dst = append(dst, refundVersion, flagOf(f.Rest))
	for _, list := range [...][]int64{f.Units, f.Lines, f.Steps} {
		dst = appendNumber(dst, int64(len(list)))
		for _, n := range list {
			dst = appendNumber(dst, n)
		}
	}
	return dst
}

// DecodeRefund decodes the refund at the start of src and returns the remaining bytes. Errors wrap
// ErrCorrupt or ErrVersion. The refund does not alias src.
func DecodeRefund(src []byte) (f Refund, rest []byte, err error) {
	r := newReader(src)
	if version := r.U8(); r.Ok() && version != refundVersion {
		return Refund{}, nil, fmt.Errorf("%w: refund %d", ErrVersion, version)
	}
	f.Rest = r.flag()
	for _, list := range [...]*[]int64{&f.Units, &f.Lines, &f.Steps} {
		for n := r.count(); n > 0 && r.Ok(); n-- {
			*list = append(*list, r.number())
		}
	}
	if err := r.err(); err != nil {
		return Refund{}, nil, err
	}
	return f, r.Rest(), nil
}
