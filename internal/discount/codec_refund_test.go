package discount

import (
	"bytes"
	"errors"
	"reflect"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Sums of refunds are in journal records: what format 1 looks like stays, and a return a
// year later is computed from it.
func TestRefundGolden(t *testing.T) {
	f := func(want []byte, refund Refund) {
		t.Helper()
		if got := AppendRefund([]byte{0xaa}, &refund); !bytes.Equal(got[1:], want) {
			t.Errorf("%+v\nis written %x\nwant       %x", refund, got[1:], want)
		}
		got, rest, err := DecodeRefund(append(want, 7))
		if err != nil || !bytes.Equal(rest, []byte{7}) || !reflect.DeepEqual(got, refund) {
			t.Errorf("%x reads %+v, rest %x, %v", want, got, rest, err)
		}
	}
	f([]byte{1, 0, 0, 0, 0}, Refund{})
	f([]byte{1, 1, 2, 1, 0, 3, 0xc8, 1, 0, 5, 1, 9}, Refund{Rest: true, Units: []int64{1, 0}, Lines: []int64{200, 0, 5}, Steps: []int64{9}})
}

// A refund gave back its difference to the one before.
func TestRefundSince(t *testing.T) {
	s := sell(t, cart(priced("jacket", 1, 6000), priced("shirt", 2, 2000)), amountOff(1000), card(300))
	for _, units := range [][]int64{{1}, {0, 2}} {
		earlier := s.Refunded
		f, outcome := s.Refund(units, earlier.Units != nil)
		if outcome != coupon.OK {
			t.Fatal(outcome)
		}
		f.retainedUnits = nil // not stored
		s.Refunded.Add(&f)
		if got := s.Refunded.Since(&earlier); !reflect.DeepEqual(got, f) {
			t.Errorf("since %+v there are %+v, want %+v", earlier, got, f)
		}
	}
	if _, outcome := s.Refund(nil, true); outcome != coupon.InvalidRollback {
		t.Errorf("what no line names came back twice: %v", outcome)
	}
}

// A damaged record is an error, never a panic or another refund.
func FuzzDecodeRefund(f *testing.F) {
	f.Add([]byte{1, 1, 2, 1, 0, 3, 0xc8, 1, 0, 5, 1, 9})
	f.Add([]byte{2})
	f.Fuzz(func(t *testing.T, src []byte) {
		refund, rest, err := DecodeRefund(src)
		if err != nil {
			if !errors.Is(err, ErrCorrupt) && !errors.Is(err, ErrVersion) {
				t.Fatalf("an error of another family: %v", err)
			}
			return
		}
		if again := AppendRefund(nil, &refund); !bytes.Equal(again, src[:len(src)-len(rest)]) {
			t.Fatalf("%x is written %x", src, again)
		}
	})
}
