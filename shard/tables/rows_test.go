package tables

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// A text that lies across two chunks or under a wrong length would be another
// customer's code: all lengths, at every place in a chunk.
func TestStringsKeepEveryLength(t *testing.T) {
	a := arena.New()
	defer a.Close()
	var tx texts
	var offs []uint32
	var want [][]byte
	for n := 1; n <= coupon.CodeBytesMax; n++ {
		for _, b := range [][]byte{bytes.Repeat([]byte{byte(n)}, n), {byte(n)}} {
			offs, want = append(offs, tx.add(a, b)), append(want, b)
		}
	}
	for i, off := range offs {
		if got := tx.at(a, off); !bytes.Equal(got, want[i]) {
			t.Fatalf("text %d of %d bytes came back as %d bytes", i, len(want[i]), len(got))
		}
	}
}

// Rows are named by their ordinal for ever: none may move or share bytes.
func TestRowsKeepTheirPlace(t *testing.T) {
	a := arena.New()
	defer a.Close()
	var tables [3]rows
	for i := range uint32(1000) {
		for k := range tables {
			n, row := tables[k].add(a, 4+k)
			if n != i || len(bytes.Trim(row, "\x00")) != 0 {
				t.Fatalf("row %d is %d, %x", i, n, row)
			}
			copy(row, fmt.Sprint(k, i))
		}
	}
	for i := range uint32(1000) {
		for k := range tables {
			if row := tables[k].at(a, i, 4+k); !bytes.HasPrefix([]byte(fmt.Sprint(k, i)+"\x00\x00\x00\x00"), bytes.TrimRight(row, "\x00")) {
				t.Fatalf("row %d of table %d: %q", i, k, row)
			}
		}
	}
}
