package discount

import "fmt"

// Refund encoding, format 1. Numbers are encoded as in discounts:
//
//	version u8 = 1, flags u8 (1: the unitemized amount was refunded)
//	units, lines, steps: each a count followed by that many numbers
//
// A sale stores the sum of its refunds, which is all the next refund needs.
// Format 2, which needs data format 5, ends with a ledger (codec_ledger.go).
const (
	refundVersion       = 1
	refundVersionLedger = 2
)

// AppendRefund appends the stored form of a refund to dst.
func AppendRefund(dst []byte, f *Refund) []byte {
	version := byte(refundVersion)
	if f.ledger != nil {
		version = refundVersionLedger
	}

	dst = append(dst, version, flagOf(f.Rest))
	dst = appendNumbers(appendNumbers(appendNumbers(dst, f.Units), f.Lines), f.Steps)

	if f.ledger != nil {
		dst = appendLedger(dst, f.ledger)
	}

	return dst
}

// DecodeRefund decodes the refund at the start of src and returns the remaining bytes. Errors wrap
// ErrCorrupt or ErrVersion. The refund does not alias src.
func DecodeRefund(src []byte) (f Refund, rest []byte, err error) {
	r := newReader(src)
	version := r.U8()
	if r.Ok() && version != refundVersion && version != refundVersionLedger {
		return Refund{}, nil, fmt.Errorf("%w: refund %d", ErrVersion, version)
	}
	f.Rest = r.flag()
	f.Units, f.Lines, f.Steps = r.numbers(), r.numbers(), r.numbers()
	if version == refundVersionLedger {
		f.ledger = r.ledger()
	}
	if err := r.err(); err != nil {
		return Refund{}, nil, err
	}
	return f, r.Rest(), nil
}
