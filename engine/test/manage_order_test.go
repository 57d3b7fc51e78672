package test

import (
	"context"
	"fmt"
	"runtime"
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) putOrder(body string) (*wire.OrderCalculated, error) {
	w.t.Helper()
	var req wire.OrderPut
	w.ok(req.Decode([]byte(body)))
	return w.orders.PutOrder(context.Background(), w.c, &req)
}

func (w *world) changeOrder(ref, body string) (*wire.OrderCalculated, error) {
	w.t.Helper()
	var req wire.OrderPut
	w.ok(req.Decode([]byte(body)))
	return w.orders.UpdateOrder(context.Background(), w.c, ref, &req)
}

func (w *world) order(ref string) *wire.OrderCalculated {
	w.t.Helper()
	out, err := w.orders.Order(context.Background(), w.c, ref)
	w.ok(err)
	return out
}

// ordersOf is how many orders of which sum a customer has.
func (w *world) ordersOf(identity string) (count, amount int64) {
	w.t.Helper()
	w.ok(w.customers.AwaitViews(w.t.Context()))
	c, err := w.customers.Customer(w.t.Context(), w.c, identity)
	w.ok(err)
	return c.Summary.Orders.TotalCount, c.Summary.Orders.TotalAmount
}

const twoLines = `"items":[{"product_id":"tea","quantity":2,"price":300},{"source_id":"mug","amount":900,"quantity":1}]`

// Without it an order that the shop wrote down and redeemed on is two, its amount is the
// client's to compute, or a receipt has nothing to print.
func TestOrderCombinesShopInputAndRedemptions(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`)
		made, err := w.putOrder(`{"source_id":"o-1","customer":{"source_id":"ann"},` + twoLines + `,"metadata":{"a":1,"b":2}}`)
		w.ok(err)
		if made.Amount != 1500 || made.TotalAmount != 1500 || made.Status != "CREATED" || len(made.Items) != 2 || made.CustomerID == "" || made.ID[:4] != coupon.PrefixOrder {
			t.Fatalf("%+v", made)
		}
		if n, _ := w.ordersOf("ann"); n != 0 {
			t.Errorf("an order that is not paid counts: %d", n)
		}
		red := w.shop().Redeem("FIVE", `,"customer":{"source_id":"ann"},"order":{"source_id":"o-1",`+twoLines+`}`)
		for _, ref := range []string{"o-1", made.ID, red.Order.ID} {
			got := w.order(ref)
			if got.ID != made.ID || got.TotalDiscountAmount != 500 || got.TotalAmount != 1000 || len(got.Redemptions) != 1 || got.Redemptions[red.ID].RelatedObjectID != red.ID {
				t.Errorf("%s: %+v", ref, got)
			}
		}
		paid, err := w.changeOrder("o-1", `{"status":"PAID","metadata":{"b":null}}`)
		w.ok(err)
		if paid.Status != "PAID" || paid.Amount != 1500 || string(paid.Metadata) != `{"a":1}` || paid.UpdatedAt == 0 || paid.TotalAmount != 1000 {
			t.Errorf("%+v", paid)
		}
	})
}

// Without it a customer who used a code on a paid order has ordered twice.
func TestAPaidOrderAndItsRedemptionsCountOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`)
	const order = `{"source_id":"o-1","customer":{"source_id":"ann"},"amount":1500`
	put := func(body string, count, sum int64) {
		t.Helper()
		_, err := w.putOrder(body)
		w.ok(err)
		if n, amount := w.ordersOf("ann"); n != count || amount != sum {
			t.Errorf("%s: %d orders of %d, want %d of %d", body, n, amount, count, sum)
		}
	}
	put(order+`}`, 0, 0)
	w.shop().Redeem("FIVE", `,"customer":{"source_id":"ann"},"order":{"source_id":"o-1","amount":1500}`)
	put(order+`}`, 1, 1500)
	put(order+`,"status":"PAID"}`, 1, 1500)
	red := w.shop().Redeem("FIVE", `,"customer":{"source_id":"ann"},"order":{"source_id":"o-1","amount":1500}`)
	put(order+`,"status":"FULFILLED"}`, 1, 1500)
	_, err := w.orders.Rollback(t.Context(), w.c, red.ID, &wire.RollbackRequest{})
	w.ok(err)
	put(`{"source_id":"o-2","customer":{"source_id":"ann"},"amount":100,"status":"PAID"}`, 2, 1600)
	put(order+`,"status":"CANCELED"}`, 1, 100)
}

// Without it a customer who pays one order with a code and a gift card has ordered twice, and a rule for regular customers
// is for her.
func TestAnOrderOfSeveralRequestsCountsOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`)
	w.shop().Create("SIX", `{"discount":{"type":"AMOUNT","amount_off":600},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	f := func(count, sum int64) {
		t.Helper()
		if n, amount := w.ordersOf("ann"); n != count || amount != sum {
			t.Errorf("%d orders of %d, want %d of %d", n, amount, count, sum)
		}
		past, ok := w.asking("FIVE", `,"customer":{"source_id":"ann"},"order":{"source_id":"next","amount":100}`).Past()
		if !ok || past.Orders != count || past.Spent != sum {
			t.Errorf("a rule finds %+v, want %d of %d", past, count, sum)
		}
	}
	on := func(number string, amount int64) string {
		return `,"customer":{"source_id":"ann"}` + shopOrderFor(number, amount)
	}
	first := w.shop().Redeem("FIVE", on("o-1", 3000))
	w.shop().Redeem("CARD", on("o-1", 2500)) // what the code has left
	f(1, 3000)
	w.shop().Redeem("SIX", on("o-2", 1000))
	f(2, 4000)
	if past, ok := w.asking("FIVE", on("o-1", 3000)).Past(); !ok || past.Orders != 1 || past.Spent != 1000 {
		t.Errorf("beside its own order a rule finds %+v", past)
	}
	w.rollBack(first.ID)
	f(2, 4000)
	_, err := w.putOrder(`{"source_id":"o-1","customer":{"source_id":"ann"},"amount":3000,"status":"PAID"}`)
	w.ok(err)
	f(2, 4000)
	_, err = w.putOrder(`{"source_id":"o-3","customer":{"source_id":"ann"},"amount":90000,"currency":"SEK","status":"PAID"}`)
	w.ok(err)
	f(3, 4000)
	c, err := w.customers.Customer(t.Context(), w.c, "ann")
	if w.ok(err); c.Summary.Orders.LastOrderAmount != 3000 {
		t.Errorf("%+v: kronor are no euros", c.Summary.Orders)
	}
}

// Without it whoever sells with codes alone finds no order to take goods back of.
func TestARedemptionHasAnOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("A", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	w.shop().Create("B", `{"discount":{"type":"AMOUNT","amount_off":200},"redemption":{"quantity":null}}`)
	const ann = `,"customer":{"source_id":"ann"}`
	one := w.shop().Redeem("A", ann+`,"order":{"amount":1000}`)
	two := w.redeemStack("A B", ann+`,"order":{`+twoLines+`}`)
	w.shop().Redeem("A", ann)
	got := w.order(two.Order.ID)
	if got.Amount != 1500 || got.TotalDiscountAmount != 300 || len(got.Items) != 2 || len(got.Redemptions[two.Parent.ID].Stacked) != 2 {
		t.Errorf("%+v", got)
	}
	for i := range two.Redemptions {
		if id := two.Redemptions[i].Order.ID; id != got.ID {
			t.Errorf("redemption %d names the order %s, not %s", i, id, got.ID)
		}
	}
	if _, err := w.changeOrder(one.Order.ID, `{"status":"CANCELED"}`); err != nil {
		t.Fatal(err)
	}
	if got := w.order(one.Order.ID); got.Status != "CANCELED" || got.Amount != 1000 || got.ID != one.Order.ID {
		t.Errorf("%+v", got)
	}
	if n, sum := w.ordersOf("ann"); n != 1 || sum != 1500 {
		t.Errorf("%d orders of %d", n, sum)
	}
	f := func(q OrderQuery, want ...string) {
		t.Helper()
		list, err := w.orders.Orders(t.Context(), w.c, q)
		w.ok(err)
		var ids []string
		for i := range list.Data {
			ids = append(ids, list.Data[i].ID)
		}
		if len(ids) != len(want) || len(want) > 0 && ids[0] != want[0] || list.Total != int64(len(want)) {
			t.Errorf("%+v: %v of %d, want %v", q, ids, list.Total, want)
		}
	}
	f(OrderQuery{}, two.Order.ID, one.Order.ID)
	f(OrderQuery{Customer: "ann"}, two.Order.ID, one.Order.ID)
	f(OrderQuery{Customer: "bob"})
	f(OrderQuery{Status: "CANCELED"}, one.Order.ID)
}

// Without it a change is lost, or a retry writes a second order.
func TestOrdersAreWrittenOnce(t *testing.T) {
	w := newWorld(t, 1)
	var req wire.OrderPut
	w.ok(req.Decode([]byte(`{"amount":700,"status":"PAID","customer":{"source_id":"ann"}}`)))
	first, err := w.orders.PutOrder(t.Context(), w.shop().Keyed("k"), &req)
	w.ok(err)
	again, err := w.orders.PutOrder(t.Context(), w.shop().Keyed("k"), &req)
	w.ok(err)
	if again.ID != first.ID {
		t.Errorf("a retry made %s beside %s", again.ID, first.ID)
	}
	req.Amount = wire.Some[int64](800)
	_, err = w.orders.PutOrder(t.Context(), w.shop().Keyed("k"), &req)
	w.wants(err, wire.KeyIdempotencyKeyConflict)

	const writers = 20
	done := make(chan error, writers)
	for i := range writers {
		go func() {
			var req wire.OrderPut
			err := req.Decode([]byte(`{"source_id":"o-1","metadata":{"` + string(rune('a'+i)) + `":1}}`))
			if err == nil {
				_, err = w.orders.PutOrder(t.Context(), w.c, &req)
			}
			done <- err
		}()
	}
	for range writers {
		w.ok(<-done)
	}
	if got := string(w.order("o-1").Metadata); len(got) != 1+writers*6 {
		t.Errorf("%d changes left %s", writers, got)
	}
	f := func(ref, body, key string) {
		t.Helper()
		_, err := w.changeOrder(ref, body)
		w.wants(err, key)
	}
	f("nothing", `{"status":"PAID"}`, wire.KeyNotFound)
	f(first.ID, `{"source_id":"o-9"}`, wire.KeyInvalidOrder)
	f(first.ID, `{"customer":{"source_id":"bob"}}`, wire.KeyInvalidOrder)
	f(first.ID, `{"customer":{"id":"cust_x"}}`, wire.KeyResourceNotFound)
}

// Without it a cancelled order keeps its codes used, gives them back twice, or only when the
// process lives long enough.
func TestACancelledOrderRollsBackOnce(t *testing.T) { testRefundAfterCrash(t, (*world).reopen) }

func TestEarlyArchiveKeepsPendingRefunds(t *testing.T) {
	testRefundAfterCrash(t, func(w *world) {
		w.archiveEarly()
		w.advance(2 * day)
		w.restartFromSnapshot()
	})
}

func testRefundAfterCrash(t *testing.T, restart func(*world)) {
	w := newWorld(t, 1)
	ctx := t.Context()
	w.shop().Create("A", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Create("B", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Create("C", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	uses := func(want int64) {
		t.Helper()
		if got := w.used("A") + w.used("B") + w.used("C"); got != want {
			t.Errorf("%d codes are used, want %d", got, want)
		}
	}
	const order = `,"order":{"source_id":"o-1","amount":1000}`
	w.redeemStack("A B", order)
	w.shop().Redeem("C", order)
	_, err := w.changeOrder("o-1", `{"status":"CANCELED","keep_codes":true}`)
	w.ok(err)
	uses(3)
	_, err = w.changeOrder("o-1", `{"status":"CREATED"}`)
	w.ok(err)
	got, err := w.changeOrder("o-1", `{"status":"CANCELED"}`)
	w.ok(err)
	uses(0)
	if got.TotalDiscountAmount != 0 || len(got.Redemptions) != 2 {
		t.Errorf("%+v", got)
	}

	// The process ends after the record of the order and before the first rollback.
	w.shop().Redeem("A", `,"order":{"source_id":"o-2","amount":1000}`)
	req := new(wire.OrderPut)
	w.ok(req.Decode([]byte(`{"status":"CANCELED"}`)))
	ch := &orderstate.OrderWrite{Ref: "o-2", Req: req, ID: core.Identity{Key: core.GenerateKey()}}
	p := domain.ProjectOf(&w.c, w.core.Catalog.View())
	was, g, seen, err := w.orders.OrderToChange(ctx, &w.c, p, ch)
	w.ok(err)
	sale, err := w.orderState.ComposeSale(&w.c, p, ch, was)
	w.ok(err)
	h := w.core.Header(&w.c, journal.KindSale, w.orderState.SlotOfOrder(p, ch, was), ch.ID, w.core.Catalog.View().Index())
	h.Seen = seen
	if reply, err := w.core.Propose(ctx, g, shard.AppendSale(core.StartCommand(&h), sale)); err != nil || reply.Outcome != coupon.OK {
		t.Fatalf("%+v, %v", reply, err)
	}
	uses(1)
	restart(w)
	w.orders.FindPendingRollbacks(ctx, 0, 0, w.core.Shards[0].State.LastSeq())
	if len(w.orders.GiveBacks.List()) == 0 && w.used("A") != 0 {
		t.Fatal("the next start does not find the order")
	}
	ctx, stop := context.WithTimeout(ctx, patience)
	defer stop()
	for w.used("A") != 0 {
		if ctx.Err() != nil {
			t.Fatal("the next start did not go on")
		}
		runtime.Gosched()
	}
}

// Without it whoever moves here with a thousand customers gives all of them the discount of a first
// order.
func TestEarlierOrdersCountAsHistory(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.putOrder(`{"source_id":"o-1","amount":500,"status":"PAID","customer":{"source_id":"ann"}}`)
	w.ok(err)
	w.shop().Create("PLAIN", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	f := func(order string, want discount.Past) {
		t.Helper()
		if got, ok := w.asking("PLAIN", `,"customer":{"source_id":"ann"},"order":`+order).Past(); !ok || got != want {
			t.Errorf("%s: %+v %v, want %+v", order, got, ok, want)
		}
	}
	f(`{"amount":100}`, discount.Past{Orders: 1, Spent: 500})
	f(`{"amount":500,"source_id":"o-1"}`, discount.Past{})
	f(`{"amount":500,"id":"`+w.order("o-1").ID+`"}`, discount.Past{})
	for _, count := range []int64{7, 3} {
		c, err := w.customers.SetEarlierOrders(t.Context(), w.c, "ann", &wire.EarlierOrders{Count: count, Amount: 9000})
		w.ok(err)
		if o := c.Summary.Orders; o.TotalCount != count+1 || o.TotalAmount != 9500 || o.LastOrderAmount != 500 {
			t.Errorf("%+v", o)
		}
	}
	f(`{"amount":500,"source_id":"o-1"}`, discount.Past{Orders: 3, Spent: 9000})
	if list, err := w.orders.Orders(t.Context(), w.c, OrderQuery{Customer: "ann"}); err != nil || list.Total != 1 {
		t.Errorf("%+v, %v", list, err)
	}
}

// Without it an order of known products costs nothing.
func TestAnOrderHasThePricesOfKnownProducts(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"mug","price":800}`)
	for body, want := range map[string]int64{
		`{"product_id":"mug","quantity":2}`:             1600,
		`{"product_id":"mug","quantity":2,"price":700}`: 1400,
		`{"product_id":"mug","quantity":2,"amount":0}`:  0,
	} {
		o, err := w.putOrder(`{"status":"PAID","customer":{"source_id":"ann"},"items":[` + body + `]}`)
		w.ok(err)
		if o.Amount != want {
			t.Errorf("%s costs %d, want %d", body, o.Amount, want)
		}
	}
	if n, sum := w.ordersOf("ann"); n != 3 || sum != 3000 {
		t.Errorf("%d orders of %d", n, sum)
	}
}

// Without it an order in kronor of products with prices in euros costs nothing, and counts as such.
func TestAnOrderWithoutPricesInItsCurrencyIsRejected(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"mug","price":800}`)
	f := func(body, field string, want int64) {
		t.Helper()
		o, err := w.putOrder(`{"currency":"SEK","items":[{"product_id":"mug","quantity":2}` + body + `}`)
		if field == "" {
			if w.ok(err); o.Amount != want {
				t.Errorf("%s costs %d, want %d", body, o.Amount, want)
			}
		} else if w.wants(err, wire.KeyMissingAmount); err.(*wire.Error).Field != field {
			t.Errorf("%s: %v", body, err)
		}
	}
	f(`]`, "items[0].price", 0)
	f(`],"amount":18000`, "", 18000)
	f(`,{"product_id":"cup","price":900}]`, "items[0].price", 0)
	_, err := w.putOrder(`{"source_id":"o-1","currency":"SEK","items":[{"product_id":"mug","price":9000}]}`)
	w.ok(err)
	_, err = w.putOrder(`{"source_id":"o-1","items":[{"product_id":"mug"}]}`)
	w.wants(err, wire.KeyMissingAmount)
	if o := w.order("o-1"); o.Amount != 9000 {
		t.Errorf("%+v", o)
	}
}

// Without it the lines of an order keep discounts that were given back, or goods that were free.
func TestALineHasNoDiscountAfterARollback(t *testing.T) {
	w := newWorld(t, 1)
	tier := w.promotion("Autumn", "", off(100, ""))[0].ID
	w.shop().Create("TWO", `{"discount":{"type":"AMOUNT","amount_off":200}}`)
	w.shop().Create("MUG", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"cup","effect":"ADD_NEW_ITEMS","product":{"id":"cup","price":500}}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":300}}`)
	f := func(ids ...string) {
		t.Helper()
		out, err := w.together(ids[0], `,"order":{`+twoLines+`}`, ids...)
		w.ok(err)
		id := out.Redemptions[0].ID
		if out.Parent != nil {
			id = out.Parent.ID
		}
		_, err = w.orders.Rollbacks(t.Context(), w.shop().Keyed("back "+id), id, &wire.RollbackRequest{})
		w.ok(err)
		got := w.order(out.Redemptions[0].Order.ID)
		if got.Amount != 1500 || got.TotalAmount != 1500 || got.TotalDiscountAmount != 0 || len(got.Items) != 2 {
			t.Fatalf("%+v", got)
		}
		for i, amount := range []int64{600, 900} {
			l := &got.Items[i]
			if l.SubtotalAmount.Value != amount || l.TotalAppliedDiscountAmount.Value != 0 || l.AppliedDiscountAmount.Value != 0 || l.DiscountAmount.Set {
				t.Errorf("line %d: %+v", i, l)
			}
		}
	}
	f("TWO")
	f("MUG")
	f(tier, "TWO", "MUG", "CARD")
}

// Without it an invoice by line, and its taxes, are wrong as soon as the shop says that the order is paid.
func TestAPaidOrderReportsWhatEachLineCost(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS"}}`)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500}}`)
	keptShare := map[string]int64{"TEN": 200, "FIVE": 143}
	for code, want := range map[string]string{"TEN": "3600 400 2700 300 6300", "FIVE": "4000 286 3000 214 6500"} {
		_, err := w.together(code, `,"order":{"source_id":"`+code+`","items":[`+goodsLine("shirt", 2, 2000)+`,`+goodsLine("clog", 1, 3000)+`]}`, code)
		w.ok(err)
		look := func(o *wire.OrderCalculated) string {
			consents := ""
			for i := range o.Items {
				consents += fmt.Sprint(o.Items[i].SubtotalAmount.Value, " ", o.Items[i].TotalAppliedDiscountAmount.Value, " ")
			}
			return consents + fmt.Sprint(o.TotalAmount)
		}
		first := w.order(code)
		for _, body := range []string{`"status":"PAID"`, `"metadata":{"parcel":"17"}`} {
			if _, err := w.putOrder(`{"source_id":"` + code + `",` + body + `}`); err != nil {
				t.Fatal(err)
			}
			if got := look(w.order(code)); got != want || look(first) != want {
				t.Errorf("%s, after %s: lines and sum are %s, were %s, want %s", code, body, got, look(first), want)
			}
		}
		if _, err := w.putOrder(`{"source_id":"` + code + `","items":[` + goodsLine("shirt", 1, 2000) + `,` + goodsLine("clog", 2, 2500) + `]}`); err != nil {
			t.Fatal(err)
		}
		if got := w.order(code); got.Items[0].TotalAppliedDiscountAmount.Value != keptShare[code] {
			t.Errorf("%s: the kept shirt is %+v, want half of the shirts' discount", code, got.Items[0])
		}
	}
}

// Without it codes are used up for an order that nobody will pay.
func TestACancelledOrderRedeemsNothing(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
		paid := w.shop().Redeem("TEN", `,"order":{"source_id":"o-1","amount":1000}`)
		made, err := w.putOrder(`{"source_id":"o-1","amount":1000,"status":"CANCELED","keep_codes":true}`)
		w.ok(err)
		f := func(order, field string) {
			t.Helper()
			if e := w.shop().Declined("TEN", `,"order":{`+order+`,"amount":1000}`, wire.KeyOrderRulesViolated); e.Field != field {
				t.Errorf("%s: %+v", order, e)
			}
		}
		f(`"source_id":"o-1"`, "order.source_id")
		f(`"source_id":"o-1","status":"PAID"`, "order.source_id")
		f(`"id":"`+made.ID+`"`, "order.id")
		f(`"source_id":"o-2","status":"CANCELED"`, "order.status")
		w.shop().Redeem("TEN", `,"order":{"source_id":"o-2","amount":1000}`)
		w.reopen()
		f(`"source_id":"o-1"`, "order.source_id")
		w.advance(2 * day)
		w.archiveAll() // and nothing of the order is in memory any more
		for _, g := range w.core.Shards {
			_, err := g.Log.Snapshot(t.Context())
			w.ok(err)
		}
		w.reopen()
		f(`"source_id":"o-1"`, "order.source_id")
		_, err = w.changeOrder("o-1", `{"status":"PAID"}`) // after all
		w.ok(err)
		again := w.shop().Redeem("TEN", `,"order":{"source_id":"o-1","amount":1000}`)
		if w.used("TEN") != 2 || again.ID != paid.ID {
			t.Errorf("%d uses, the last by %s", w.used("TEN"), again.ID)
		}
	})
}

// Without it whoever sends back an order that was read before it was paid makes it unpaid, and its
// customer new; or a shop whose orders have a created_at of their own cannot write them twice.
func TestStaleOrderCopyRevertsNothing(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`)
	made, err := w.putOrder(`{"source_id":"o-1","customer":{"source_id":"ann"},` + twoLines + `}`)
	w.ok(err)
	w.shop().Redeem("FIVE", `,"customer":{"source_id":"ann"},"order":{"source_id":"o-1",`+twoLines+`}`)
	f := func(copied any, more, key, status string) {
		t.Helper()
		w.advance(1000)
		for _, c := range []Call{w.c, w.shop().Keyed("copy" + strconv.FormatInt(w.keys.Add(1), 10))} {
			var req wire.OrderPut
			w.ok(req.Decode([]byte(edited(t, copied, more))))
			if _, err := w.orders.PutOrder(t.Context(), c, &req); bootstraptest.KeyOf(err) != key {
				t.Errorf("%s: got %v, want %q", more, err, key)
			}
		}
		if got := w.order("o-1"); got.Status != status || got.Amount != 1500 || got.TotalDiscountAmount != 500 {
			t.Errorf("%s: %s", more, jsonOf(t, got))
		}
	}
	f(made, `{"status":"PAID"}`, "", "PAID")
	f(made, `{"metadata":{"a":1}}`, wire.KeyOutdatedCopy, "PAID")
	f(made, `{"status":"FULFILLED"}`, "", "FULFILLED") // the same program, from the same copy
	f(w.order("o-1"), `{"metadata":{"a":1}}`, "", "FULFILLED")
	f(map[string]any{"source_id": "o-1", "created_at": "2020-01-01 10:00", "updated_at": 7}, `{"status":"PAID"}`, "", "PAID")
	till := w.key(`{"name":"till"}`)
	w.c.Caller, _ = w.access.Authenticate([]byte(till.AppID), []byte(till.Secret))
	f(made, `{"status":"CREATED"}`, wire.KeyOutdatedCopy, "PAID")
	f(made, `{"status":"FULFILLED"}`, wire.KeyOutdatedCopy, "PAID")
}

// Without it an order that is somebody else's makes whoever redeems on it new again, and a discount
// for the first order is given each time.
func TestAnotherCustomersOrderIsNotAFirstOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`)
	put := func(number, status string) {
		t.Helper()
		_, err := w.putOrder(`{"source_id":"` + number + `","amount":1000,"status":"` + status + `","customer":{"source_id":"ann"}}`)
		w.ok(err)
	}
	const bob = `,"customer":{"source_id":"bob","email":"bob@example.com"}`
	on := func(number string) string { return `,"order":{"source_id":"` + number + `","amount":1000}` }
	f := func(order string, want int64) {
		t.Helper()
		if got, ok := w.asking("FIVE", bob+order).Past(); !ok || got.Orders != want || got.Spent != 0 {
			t.Errorf("%s: %+v, want %d orders", order, got, want)
		}
	}
	put("a-1", "PAID")
	put("a-2", "CREATED")
	f(on("a-1"), 0)
	w.shop().Redeem("FIVE", bob+on("a-1"))
	f(on("a-1"), 0) // it is the order that the redemption is for
	f(on("b-1"), 1)
	again := w.shop().Redeem("FIVE", bob+on("a-2"))
	put("a-2", "PAID")
	f(on("b-1"), 2)
	_, err := w.orders.Rollback(t.Context(), w.c, again.ID, &wire.RollbackRequest{})
	w.ok(err)
	f(on("b-1"), 1)
	put("a-1", "CANCELED")
	f(on("b-1"), 0)
}
