package loyalty

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// placed redeems on Ann's order of that many mugs for 10.00 each.
func (w *world) placed(order string, mugs int64) (id string) {
	w.Helper()
	return w.Redeem("TEN", fmt.Sprintf(`,"customer":{"source_id":"ann"},"order":{"source_id":%q,"items":[{"product_id":"mug","quantity":%d,"price":1000}]}`, order, mugs)).ID
}

func (w *world) rollBack(id string) {
	w.Helper()
	_, err := w.Orders.Rollback(w.Context(), w.Call, id, &wire.RollbackRequest{})
	w.OK(err)
}

func (w *world) mugBack(id string) {
	w.Helper()
	_, err := w.Orders.Return(w.Context(), w.Call, id, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug"}}})
	w.OK(err)
}

// Without it an order that is placed again earns by the amount of the one before: 900 points for 1.00.
func TestReorderEarnsByCurrentAmount(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	for _, mugs := range []int64{90, 1, 9, 9} {
		id := w.placed("o-1", mugs)
		w.points(10 * mugs)
		w.rollBack(id)
		w.points(0)
	}
	w.placed("o-1", 3)
	w.sell("o-1", `,"status":"PAID"`)
	w.points(30)
	w.sell("o-1", `,"status":"CANCELED"`)
	w.sell("o-1", `,"status":"PAID","amount":200`)
	w.points(2)

	w.sell("o-2", `,"amount":90000`) // the shop writes the order down before it is placed
	w.rollBack(w.placed("o-2", 90))
	w.placed("o-2", 1)
	w.points(2 + 10)
}

// Without it points of an order that was placed again depend on when the worker comes by: after all, it
// takes what the first order cost more for goods that came back, and then not those that did.
func TestEarningsIgnoreWorkerTiming(t *testing.T) {
	c := newCluster(t, 2)
	w := c.nodes[0]
	card := w.club(pointForEuro)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	c.Advance(time.Millisecond)
	c.Lead(1) // another node than the one that settles
	var run earningsRun
	total := int64(0)
	settled := func(what string, run *earningsRun) {
		t.Helper()
		w.OK(w.loyalty.settleOrders(t.Context(), run))
		if got := w.Voucher(card).LoyaltyCard.Balance.Value; got != total {
			t.Fatalf("%s: Ann has %d points, want %d", what, got, total)
		}
	}
	for i, order := range []struct {
		steps string // a number places the order with so many mugs
		want  int64
	}{
		{"18 rollback 13 return paid", 120},
		{"18 return return rollback 6 paid return", 50},
		{"5 rollback 20 return paid return", 180},
		{"6 rollback 6 return", 50},
		{"12 return rollback 9 rollback 4 paid", 40},
		{"9 return rollback", 0},
	} {
		steps := strings.Fields(order.steps)
		for moment := range len(steps) { // after which step the worker comes by, before the end
			number, id := fmt.Sprint("o-", i, "-", moment), ""
			for step, do := range steps {
				switch do {
				case "return":
					w.mugBack(id)
				case "rollback":
					w.rollBack(id)
				case "paid":
					w.sell(number, `,"status":"PAID"`)
				default:
					mugs, err := strconv.ParseInt(do, 10, 64)
					w.OK(err)
					id = w.placed(number, mugs)
				}
				if step == moment {
					w.OK(w.loyalty.settleOrders(t.Context(), &run))
				}
			}
			total += order.want
			settled(fmt.Sprintf("%s, looked at after step %d", order.steps, moment+1), &run)
		}
		settled("from the beginning, as after a start", new(earningsRun))
	}
}

// Without it points depend on when somebody looks at the order, or on what came back of the one before.
func TestPointsOfOrdersThatArePlacedAgain(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	r := suite.Rand(t)
	var run earningsRun
	for order := range 12 {
		number, id, input, mugs, paid := fmt.Sprint("r-", order), "", "", int64(0), false
		for range 10 {
			switch step := r.IntN(4); {
			case id == "":
				mugs = 2 + r.Int64N(20)
				id = w.placed(number, mugs)
				input += fmt.Sprint(" redeemed ", mugs)
			case step == 0 && mugs > 1:
				mugs--
				w.mugBack(id)
				input += " return"
			case step == 1 && !paid:
				mugs = 0
				w.rollBack(id)
				id = ""
				input += " rollback"
			case step == 2 && r.IntN(3) == 0:
				w.sell(number, `,"status":"PAID"`)
				paid = true
				input += " paid"
			}
			if r.IntN(3) == 0 { // the worker comes by
				w.OK(w.loyalty.settleOrders(t.Context(), &run))
			}
		}
		t.Log(number, input)
		w.points(10 * mugs)
		w.sell(number, `,"status":"CANCELED"`)
		w.points(0)
	}
}

// Without it a friend whose payment fails at first never gets the credits, or gets them twice.
func TestAReferralIsRewardedWhenItsOrderIsPlacedAgain(t *testing.T) {
	w := newWorld(t, 1)
	code := w.referral("")
	const order = `,"customer":{"source_id":"bob"},"order":{"source_id":"o-1","amount":%d}`
	w.rollBack(w.Redeem(code, fmt.Sprintf(order, 4000)).ID)
	w.rewards("bob", "[]")
	id := w.Redeem(code, fmt.Sprintf(order, 3000)).ID
	w.rewards("bob", "[ACTIVE]", 500)
	w.rollBack(id)
	w.rewards("bob", "[DISABLED]", 100)
	w.Redeem(code, fmt.Sprintf(order, 2000))
	w.rewards("bob", "[DISABLED ACTIVE]", 500)
}
