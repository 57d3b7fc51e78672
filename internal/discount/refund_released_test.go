package discount

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"os"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// recordedReturn is a KEEP return of v1.7.0, with its sale and earlier returns as that release stored them.
type recordedReturn struct {
	Amount, Coin       int64
	Lines              [][2]int64 // quantity and price
	IsByLine           bool
	Steps, Allocations [][]byte
	Earlier            []byte

	Units  []int64
	Rest   bool
	Refund []byte
}

// The sales are those of the first 600 seeds of this test in v1.7.0, under all three evaluations.
func TestRefundsEqualThoseOfTheLastRelease(t *testing.T) {
	t.Parallel()

	for i, recorded := range readRecordedReturns(t) {
		refund, outcome := recorded.sale(t).Refund(recorded.Units, recorded.Rest)

		if got := AppendRefund(nil, &refund); outcome != coupon.OK || !bytes.Equal(got, recorded.Refund) {
			t.Errorf("return %d = %x (%v), want %x", i, got, outcome, recorded.Refund)
		}
	}
}

func readRecordedReturns(t *testing.T) (all []recordedReturn) {
	t.Helper()

	compressed, err := os.ReadFile("testdata/returns-v1.7.0.json.gz")
	if err != nil {
		t.Fatal(err)
	}

	text, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		t.Fatal(err)
	}

	if err := json.NewDecoder(text).Decode(&all); err != nil || len(all) == 0 {
		t.Fatalf("%d returns: %v", len(all), err)
	}

	return all
}

func (r *recordedReturn) sale(t *testing.T) *Sale {
	t.Helper()

	s := &Sale{Order: &Order{Amount: r.Amount, HasAmount: true, Coin: r.Coin, IsByLine: r.IsByLine}, Tax: []int64{2 * r.Coin}}

	for i, line := range r.Lines {
		s.Order.Items = append(s.Order.Items, Item{ProductID: fmt.Sprint("p", i), Quantity: line[0], Price: line[1], HasPrice: true})
	}

	for i := range r.Steps {
		step, err := DecodeAllocatedStep(r.Steps[i], r.Allocations[i])
		if err != nil {
			t.Fatal(err)
		}

		s.Steps = append(s.Steps, step)
	}

	if r.Earlier != nil {
		var err error
		if s.Refunded, _, err = DecodeRefund(r.Earlier); err != nil {
			t.Fatal(err)
		}
	}

	return s
}
