package loyalty

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without it an order that is paid, cancelled and paid again earns nothing where nobody looked at it
// while it was paid, and gets its points with the next start.
func TestPointsIgnoreProcessingTime(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	w.sell("o-1", `,"amount":1000`)
	w.sell("o-1", `,"status":"CANCELED"`) // the payment failed
	w.points(0)
	w.sell("o-1", `,"status":"PAID"`)
	w.points(10)

	r := suite.Rand(t)
	var run earningsRun
	for order := range 12 {
		id, input, live, earned := fmt.Sprint("r-", order), "", int64(0), int64(0)
		isPaid := false
		for range 8 {
			amount := int64(1+r.IntN(4)) * 1000
			status := []string{"CREATED", "PAID", "FULFILLED", "CANCELED"}[r.IntN(4)]
			counts := status == "PAID" || status == "FULFILLED"
			if isPaid && counts {
				amount = min(amount, live) // goods come back
			}
			w.sell(id, fmt.Sprintf(`,"status":%q,"amount":%d`, status, amount))
			input += fmt.Sprint(" ", status, " ", amount)
			if isPaid, live, earned = counts, amount, 0; counts {
				earned = amount / 100
			}
			if r.IntN(3) == 0 { // the worker comes by
				w.OK(w.loyalty.settleOrders(t.Context(), &run))
			}
		}
		t.Log(id, input)
		w.points(10 + earned)
		w.sell(id, `,"status":"CANCELED"`)
		w.points(10)
	}
}

// Without it two that look at an order at one time take its points back twice.
func TestOrdersAreSettledByOne(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	w.sell("o-1", `,"status":"PAID","amount":10000`)
	w.points(100)
	var sold atomic.Bool
	var workers sync.WaitGroup
	for range 3 {
		workers.Go(func() {
			for !sold.Load() {
				var run earningsRun
				if err := w.loyalty.settleOrders(t.Context(), &run); err != nil {
					t.Error(err)
				}
			}
		})
	}
	for i := range 60 {
		id := fmt.Sprint("r-", i%6)
		w.sell(id, `,"status":"PAID","amount":1000`)
		w.sell(id, `,"status":"CANCELED"`)
	}
	sold.Store(true)
	workers.Wait()
	w.points(100)
}

// Without it yen earn as many points as dollars, or an order abroad earns nothing at all.
func TestPointsForAmountsAreForTheProjectsCurrency(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro[:len(pointForEuro)-1] + `,{"loyalty":{"type":"FIXED","points":7}}]`)
	w.sell("o-1", `,"status":"PAID","amount":9000,"currency":"JPY"`)
	w.points(7)
	w.sell("o-2", `,"status":"PAID","amount":9000,"currency":"USD"`)
	w.points(104)
}

// Without it whoever lost a card, and had it switched off, loses the points of the orders until it is on again.
func TestDisabledCardEarns(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(pointForEuro)
	_, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, card, false)
	w.OK(err)
	w.sell("o-1", `,"status":"PAID","amount":1000`)
	w.points(10)
}
