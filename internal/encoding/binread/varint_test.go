package binread

import (
	"encoding/binary"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestVarintsMatchTheStandardLibrary(t *testing.T) {
	t.Parallel()

	random := suite.Rand(t)
	alphabet := []byte{0, 1, 2, 0x7f, 0x80, 0x80, 0x81, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}

	for range 20_000 {
		data := make([]byte, random.IntN(24))
		for i := range data {
			data[i] = alphabet[random.IntN(len(alphabet))]
		}

		var want, singly, together [3]uint64

		rest, isValid := data, true

		for i := 0; i < len(want) && isValid; i++ {
			value, size := binary.Uvarint(rest)
			if isValid = size > 0; isValid {
				want[i], rest = value, rest[size:]
			} else {
				rest = nil
			}
		}

		one, all := New(data), New(data)
		all.Uvarints(together[:])

		for i := range singly {
			singly[i] = one.Uvarint()
		}

		if singly != want || one.Ok() != isValid || one.Len() != len(rest) {
			t.Fatalf("Uvarint of %x = %v with %d bytes left, want %v with %d", data, singly, one.Len(), want, len(rest))
		}

		if together != want || all.Ok() != isValid || all.Len() != len(rest) {
			t.Fatalf("Uvarints of %x = %v with %d bytes left, want %v with %d", data, together, all.Len(), want, len(rest))
		}
	}
}
