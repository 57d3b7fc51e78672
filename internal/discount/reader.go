package discount

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/money"
)

// reader decodes binary fields. After the first error, reads return zero.
type reader struct{ binread.Reader }

func newReader(src []byte) reader { return reader{binread.New(src)} }

func (r *reader) err() error {
	if r.Ok() {
		return nil
	}
	return fmt.Errorf("%w: %s", ErrCorrupt, r.Fault())
}

func (r *reader) flag() bool {
	b := r.U8()
	if b > 1 {
		r.Fail("invalid boolean")
	}
	return b == 1
}

// number rejects non-minimal varints, keeping encodings canonical (M6).
func (r *reader) number() int64 {
	previous := r.Rest()
	if len(previous) > 0 && previous[0] < 0x80 {
		return int64(r.U8())
	}
	n := r.Uvarint()
	size := len(previous) - r.Len()
	switch {
	case !r.Ok():
		return 0
	case n > money.AmountMax:
		r.Fail("number too large")
		return 0
	case size > 1 && previous[size-1] == 0:
		r.Fail("number not in its shortest form")
		return 0
	}
	return int64(n)
}

// sparseNumbers reads a number into each element of a zeroed slice. It skips runs of zeros, since most
// promotions discount few of an order's lines.
func (r *reader) sparseNumbers(into []int64) {
	for len(into) > 0 {
		rest, zeros := r.Rest(), 0
		for zeros < min(len(rest), len(into)-1) && rest[zeros] == 0 {
			zeros++
		}

		r.Take(zeros)
		into[zeros] = r.number()
		into = into[zeros+1:]
	}
}

// count reads the length of a list. Each element takes a byte at least.
func (r *reader) count() int {
	n := r.number()
	if n > int64(r.Len()) {
		r.Fail("a list longer than the record")
		return 0
	}
	return int(n)
}

// percent checks the range before the number is narrowed to 32 bits.
func (r *reader) percent() money.Percent {
	n := r.number()
	if n > int64(money.PercentMax) {
		r.Fail("more than one hundred percent")
		return 0
	}
	return money.Percent(n)
}

func (r *reader) text() string {
	n := r.number()
	if n > refBytesMax {
		r.Fail("text too long")
		return ""
	}
	return string(r.Take(int(n)))
}
