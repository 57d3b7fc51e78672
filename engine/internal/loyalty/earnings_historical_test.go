package loyalty

import (
	"errors"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a shop that brings its orders of two years along gives away points for all of them, or its customers are
// new.
func TestHistoricalOrdersEarnNothing(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	orders := func(count, amount int64) {
		t.Helper()
		w.OK(w.Customers.AwaitViews(t.Context()))
		c, err := w.Customers.Customer(t.Context(), w.Call, "ann")
		if w.OK(err); c.Summary.Orders.TotalCount != count || c.Summary.Orders.TotalAmount != amount {
			t.Errorf("%+v, want %d orders for %d", c.Summary.Orders, count, amount)
		}
	}
	w.sell("old-1", `,"status":"PAID","amount":90000,"past":true`)
	w.sell("old-2", `,"status":"CREATED","amount":5000,"past":true`)
	w.points(0)
	orders(1, 90000)
	w.sell("old-2", `,"status":"PAID"`) // without saying it again
	w.sell("old-1", `,"status":"PAID","amount":90000,"past":true`)
	w.points(0)
	orders(2, 95000)
	w.sell("new-1", `,"status":"PAID","amount":1000`)
	w.points(10)
	w.sell("old-1", `,"status":"CANCELED"`) // she keeps what she has earned since
	w.points(10)
	orders(2, 6000)
	w.sell("old-1", `,"status":"PAID","amount":70000`)
	w.points(10)
	for number, past := range map[string]bool{"old-1": true, "new-1": false} {
		if o, err := w.Orders.Order(t.Context(), w.Call, number); err != nil || o.Past != past {
			t.Errorf("%s: %+v, %v", number, o, err)
		}
	}

	checkID := func(order, past string) {
		t.Helper()
		_, err := w.Orders.PutOrder(t.Context(), w.Call, bootstraptest.Decode[wire.OrderPut](w, `{"source_id":"`+order+`","past":`+past+`}`))
		if e := (*wire.Error)(nil); !errors.As(err, &e) || e.Key != wire.KeyInvalidOrder || e.Field != "past" {
			t.Errorf("%s: %v", order, err)
		}
	}
	checkID("new-1", "true")
	checkID("old-1", "false")
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.placed("new-2", 1)
	checkID("new-2", "true")
}

// Without this a shop that brings along what its codes were redeemed for gives away points, and rewards whoever referred its
// customers, for orders of years ago.
func TestHistoricalRedemptionsEarnNothing(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	code := w.referral("")
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	const order = `,"customer":{"source_id":%q},"order":{"source_id":%q,"amount":90000},"past":true`
	reds := []*wire.Redemption{w.Redeem(code, fmt.Sprintf(order, "bob", "old-1")), w.Redeem("TEN", fmt.Sprintf(order, "ann", "old-2"))}
	nothing := func() {
		t.Helper()
		w.points(0)
		w.rewards("bob", "[]")
	}
	nothing()
	w.sell("old-2", `,"status":"PAID","amount":90000`)
	nothing()
	for _, red := range reds {
		w.rollBack(red.ID)
	}
	nothing()
}
