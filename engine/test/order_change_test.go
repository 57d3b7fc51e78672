package test

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// reorder changes an order, under a key if there is one.
func (w *world) reorder(key, ref, body string) (*wire.RedeemResponse, error) {
	w.t.Helper()
	c, out := w.c, new(wire.RedeemResponse)
	c.Key = key
	return out, w.ChangeOrder(w.t.Context(), c, ref, bootstraptest.Decode[wire.OrderChange](w.t, body), out)
}

// changes asks for a change in a dry run, then makes it, and compares what is due of the customer and her cards. want may
// be a refusal.
func (w *world) changes(ref, body, want string) *wire.RedeemResponse {
	w.t.Helper()
	var out *wire.RedeemResponse
	for _, dry := range [...]string{`{"dry":true,`, `{`} {
		var err error
		out, err = w.reorder("", ref, strings.Replace(body, "{", dry, 1))
		got := ""
		if e := (*wire.Error)(nil); errors.As(err, &e) {
			got = e.Key
		} else {
			w.ok(err)
			got = fmt.Sprint(out.DifferenceDue.Value, " ", out.CreditsDue.Value)
		}
		if got != want {
			w.t.Errorf("%s, %s%s: %s, want %s", ref, dry, body[1:], got, want)
		}
	}
	return out
}

func items(lines ...string) string { return `{"items":[` + strings.Join(lines, ",") + `]}` }

func goodsLine(id string, quantity, price int) string {
	return fmt.Sprintf(`{"product_id":%q,"quantity":%d,"price":%d}`, id, quantity, price)
}

// Without this a shop whose customer changes her mind after she has paid has to give codes and cards back, in the middle
// of a sale, and redeem again what others have taken by then.
func TestAnOrderIsChanged(t *testing.T) {
	w := newWorld(t, 1)
	const once, many = `"redemption":{"quantity":1}`, `"redemption":{"quantity":null}`
	percent := func(n int) string { return fmt.Sprintf(`{"discount":{"type":"PERCENT","percent_off":%d},`, n) }
	order := func(number string, lines ...string) string {
		return `,"order":{"source_id":"` + number + `","items":[` + strings.Join(lines, ",") + `]}`
	}

	// She adds a cup to a pot, with a code for one use, while others try the code.
	w.shop().Create("TEN", `{"discount":{"type":"AMOUNT","amount_off":1000},`+once+`}`)
	_, err := w.tryStack("", "TEN", order("16", goodsLine("pot", 1, 6487)))
	w.ok(err)
	cup := `{"order":` + items(goodsLine("pot", 1, 6487), goodsLine("cup", 1, 995)) + `}`
	w.changes("16", cup, "995 0")
	if again, err := w.reorder("", "16", cup); err != nil || again.DifferenceDue.Value != 995 {
		t.Errorf("the same request again: %v, %+v", err, again)
	}
	if o, err := w.Order(t.Context(), w.c, "16"); err != nil || o.TotalAmount != 6482 || len(o.Redemptions) != 1 {
		t.Errorf("%v: %+v", err, o)
	}
	if v := w.shop().Voucher("TEN"); v.Redemption.RedeemedQuantity != 1 {
		t.Errorf("the code was used %d times", v.Redemption.RedeemedQuantity)
	}
	_, err = w.tryStack("", "TEN", order("other", goodsLine("pot", 1, 6487)))
	w.wants(err, wire.KeyQuantityExceeded)

	// She takes another size. The sale goes on, or ended yesterday.
	w.shop().Create("SALE", percent(20)+many+`,"expiration_date":"`+w.clock.Now().Add(48*time.Hour).UTC().Format(time.RFC3339)+`"}`)
	for _, number := range []string{"17a", "17b", "17c", "17d"} {
		_, err = w.tryStack("", "SALE", order(number, goodsLine("M", 1, 5000)))
		w.ok(err)
	}
	size := func(price int) string { return `{"order":` + items(goodsLine("L", 1, price)) + `}` }
	w.changes("17a", size(6000), "800 0")
	w.clock.Advance(72 * time.Hour)
	w.changes("17b", size(5000), "0 0")
	w.changes("17c", size(6000), "1000 0")
	w.changes("17d", size(4000), "-800 0")

	// One of six is gone, and with it the minimum of the code.
	rule := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[30000]}}}`).ID
	w.shop().Create("FROM300", percent(10)+many+`,"validation_rules":["`+rule+`"]}`)
	_, err = w.tryStack("", "FROM300", order("18", goodsLine("shirt", 6, 5000)))
	w.ok(err)
	w.changes("18", `{"order":`+items(goodsLine("shirt", 5, 5000))+`}`, "-2000 0")
	w.changes("18", `{"order":`+items(goodsLine("shirt", 6, 5000))+`}`, "2000 0")

	// The payment failed: the same redemption again, then another code, and a stranger takes the first one.
	w.shop().Create("FIRST", percent(10)+once+`}`)
	w.shop().Create("FIFTEEN", `{"discount":{"type":"AMOUNT","amount_off":1500},`+once+`}`)
	pay := order("19", goodsLine("pan", 1, 8000))
	first, err := w.tryStack("pay", "FIRST", pay)
	w.ok(err)
	again, err := w.tryStack("pay", "FIRST", pay)
	w.ok(err)
	if !again.Replayed() || again.Order.TotalAmount != 7200 {
		t.Errorf("%s", again.AppendJSON(nil))
	}
	w.changes("19", `{"redeemables":[{"object":"voucher","id":"FIFTEEN"}]}`, "-700 0")
	_, err = w.tryStack("", "FIRST", order("stranger", goodsLine("pan", 1, 8000)))
	w.ok(err)
	again, err = w.tryStack("pay", "FIRST", pay)
	w.ok(err)
	if !again.Replayed() || again.Redemptions[0].ID != first.Redemptions[0].ID || again.Redemptions[0].ReplacedBy == "" || again.Redemptions[0].Status != wire.StatusSucceeded {
		t.Errorf("%s", again.AppendJSON(nil))
	}

	// No code is left, and a retry is told the same.
	for range 2 {
		none, err := w.reorder("none", "16", `{"redeemables":[]}`)
		w.ok(err)
		if none.DifferenceDue.Value != 1000 || len(none.Redemptions) != 0 {
			t.Errorf("%s", none.AppendJSON(nil))
		}
	}
	if o, err := w.Order(t.Context(), w.c, "16"); err != nil || o.TotalAmount != 7482 {
		t.Errorf("%v: %+v", err, o)
	}

	// Shops send a paid order again at each later change of it.
	w.set(`{"idempotency_source":"order"}`)
	w.shop().Create("OFTEN", percent(10)+many+`}`)
	_, err = w.tryStack("1", "OFTEN", order("sent", goodsLine("pan", 1, 8000)))
	w.ok(err)
	w.changes("sent", `{"order":`+items(goodsLine("pan", 1, 9000))+`}`, "900 0")
	sent, err := w.tryStack("2", "OFTEN", `,"order":{"source_id":"sent","amount":9000}`)
	w.ok(err)
	if !sent.Replayed() || sent.Order.TotalAmount != 8100 {
		t.Errorf("%s", sent.AppendJSON(nil))
	}
	_, err = w.tryStack("3", "OFTEN", `,"order":{"source_id":"sent","amount":7000}`)
	w.wants(err, wire.KeyIdempotencyKeyConflict)

	// A gift card pays what it paid, unless it is named.
	w.shop().Create("TENTH", percent(10)+many+`}`)
	for _, number := range []string{"20a", "20b", "21"} {
		card := "CARD" + number
		w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":3500}}`)
		req := w.stackRequest("TENTH "+card, order(number, goodsLine("pot", 1, 6000), goodsLine("cup", 2, 2000)))
		req.Redeemables[1].Gift.Credits = wire.Some[int64](2500)
		w.ok(w.Redeem(t.Context(), w.c, req, new(wire.RedeemResponse)))
	}
	cups := `"order":` + items(goodsLine("pot", 1, 6000), goodsLine("cup", 3, 2000))
	w.changes("20a", `{`+cups+`}`, "1800 0")
	w.changes("20b", `{`+cups+`,"redeemables":[{"object":"voucher","id":"TENTH"},{"object":"voucher","id":"CARD20b"}]}`, "800 1000")
	w.changes("21", `{"order":`+items(goodsLine("cup", 1, 2000))+`}`, "-6500 -700")
	if left := w.shop().Voucher("CARD21").Gift.Balance; left.Value != 1700 {
		t.Errorf("%d is left on the card", left.Value)
	}

	// An order in another currency stays in it.
	w.shop().Create("KRONER", `{"discount":{"type":"AMOUNT","amount_off":5500,"currency":"SEK"},`+many+`}`)
	_, err = w.tryStack("", "KRONER", `,"order":{"source_id":"22","currency":"SEK","items":[`+goodsLine("pot", 1, 50000)+`]}`)
	w.ok(err)
	w.changes("22", `{"order":`+items(goodsLine("pot", 1, 50000), goodsLine("cup", 1, 20000))+`}`, "20000 0")
	w.changes("22", `{"order":{"currency":"EUR","amount":100}}`, wire.KeyCurrencyMismatch)
}

// Without this somebody would lose the codes of an order by a change that was refused, or shops could not give back what they
// redeemed before.
func TestOrderChangeIsAtomic(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("A", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":1}}`)
	w.shop().Create("B", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":1}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	paid, err := w.tryStack("", "A CARD", `,"order":{"source_id":"1","items":[`+goodsLine("x", 2, 3000)+`]}`)
	w.ok(err)
	w.shop().Redeem("B", `,"order":{"amount":100}`)
	w.changes("1", `{"redeemables":[{"object":"voucher","id":"A"},{"object":"voucher","id":"B"}]}`, wire.KeyQuantityExceeded)
	w.changes("1", `{"order":{"amount":5000},"difference_due":7}`, wire.KeyOutdatedCopy)
	w.changes("no-such", `{"order":{"amount":5000}}`, wire.KeyNotFound)
	w.changes("1", `{"order":{"source_id":"2","amount":5000}}`, wire.KeyInvalidOrder)
	if o, err := w.Order(t.Context(), w.c, "1"); err != nil || o.TotalAmount != 400 {
		t.Errorf("%v: %+v", err, o)
	}
	changed := w.changes("1", `{"order":`+items(goodsLine("x", 3, 3000))+`,"reason":"one more"}`, "2700 0")
	if len(changed.Redemptions) != 2 || changed.Redemptions[1].Amount.Value != 5000 {
		t.Errorf("%s", changed.AppendJSON(nil))
	}
	// The redemptions that the shop has stored lead to those of now.
	back, err := w.orders.Return(t.Context(), w.c, paid.Parent.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"product_id":"x","quantity":1}]}`))
	w.ok(err)
	if back.Amount != 1033 || back.RefundableAmount != 3100-1033 {
		t.Errorf("%+v", back)
	}
	// What came back is not there to be changed.
	w.changes("1", `{"order":{"metadata":{"gift":true}}}`, "0 0")
	if o, err := w.Order(t.Context(), w.c, "1"); err != nil || o.Amount != 6000 || o.ReturnedAmount.Set || string(o.Metadata) != `{"gift":true}` {
		t.Errorf("%v: %+v", err, o)
	}
	_, err = w.orders.Rollbacks(t.Context(), w.c, paid.Parent.ID, new(wire.RollbackRequest))
	w.ok(err)
	if a, card := w.shop().Voucher("A"), w.shop().Voucher("CARD"); a.Redemption.RedeemedQuantity != 0 || card.Gift.Balance.Value != 5000 {
		t.Errorf("%d uses, %d on the card", a.Redemption.RedeemedQuantity, card.Gift.Balance.Value)
	}
	w.changes("1", `{"order":{"amount":5000}}`, wire.KeyOrderRulesViolated) // nothing stands
}

// Without this an order without a number, or one that several requests redeemed on, would lose what it has, and its lists
// would count it twice.
func TestEachOrderCanBeChanged(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":3000}}`)
	const ann = `,"customer":{"source_id":"ann"}`
	sums := func(orders int64, uses int64) {
		t.Helper()
		w.ok(w.customers.AwaitViews(t.Context()))
		c, err := w.customers.Customer(t.Context(), w.c, "ann")
		w.ok(err)
		list, err := w.orders.Orders(t.Context(), w.c, OrderQuery{Customer: "ann", Page: Page{Limit: 10}})
		w.ok(err)
		stands := c.Summary.Redemptions.TotalSucceeded - c.Summary.Redemptions.TotalRolledBack
		if got := c.Summary.Orders.TotalCount; got != orders || int64(len(list.Data)) != orders || stands != uses {
			t.Errorf("%d orders and %d in the list, want %d; %d redemptions stand, want %d", got, len(list.Data), orders, stands, uses)
		}
	}

	bare := w.shop().Redeem("TEN", ann+`,"order":{"amount":10000}`)
	out := w.changes(bare.Order.ID, `{"order":{"amount":20000}}`, "9000 0")
	if out.Order.ID != bare.Order.ID {
		t.Errorf("the order %s became %s", bare.Order.ID, out.Order.ID)
	}
	w.changes(bare.Order.ID, `{"order":{"amount":15000}}`, "-4500 0")
	if o, err := w.Order(t.Context(), w.c, bare.Order.ID); err != nil || o.TotalAmount != 13500 || len(o.Redemptions) != 1 {
		t.Errorf("%v: %+v", err, o)
	}
	sums(1, 1)

	for _, code := range []string{"TEN", "FIVE", "CARD"} {
		w.shop().Redeem(code, ann+`,"order":{"source_id":"several","items":[`+goodsLine("x", 1, 8000)+`]}`)
	}
	o, err := w.Order(t.Context(), w.c, "several")
	w.ok(err)
	changed := w.changes("several", `{"order":`+items(goodsLine("x", 2, 8000))+`}`, fmt.Sprint(16000-1600-500-3000-o.TotalAmount, " 0"))
	if len(changed.Redemptions) != 3 {
		t.Errorf("%s", changed.AppendJSON(nil))
	}
	sums(2, 4)
	w.reopen()
	w.changes("several", `{"redeemables":[{"object":"voucher","id":"CARD"}]}`, "2100 0")
	sums(2, 2)
}

// Without this somebody could take the code of an order while it changes, and the customer who has it would lose it.
func TestOrderKeepsUsageDuringChange(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("LAST", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":1}}`)
	_, err := w.tryStack("", "LAST", `,"order":{"source_id":"hers","amount":10000}`)
	w.ok(err)
	var others sync.WaitGroup
	done, tries := make(chan struct{}), atomic.Int64{}
	for range 4 {
		others.Go(func() {
			for n := 0; ; n++ {
				select {
				case <-done:
					return
				default:
				}
				if err := w.Redeem(t.Context(), w.c, bootstraptest.Request(t, "LAST", `,"order":{"amount":5000}`), new(wire.RedeemResponse)); bootstraptest.KeyOf(err) != wire.KeyQuantityExceeded {
					t.Errorf("somebody else was told %v", err)
					return
				}
				tries.Add(1)
			}
		})
	}
	for i := range suite.Size(50, 200) {
		if _, err := w.reorder("", "hers", fmt.Sprintf(`{"order":{"amount":%d}}`, 10000+i%7)); err != nil {
			t.Errorf("change %d: %v", i, err)
			break
		}
	}
	close(done)
	others.Wait()
	if tries.Load() == 0 {
		t.Error("nobody else tried")
	}
}

// Without this a shop would write the new amount down, and never learn that the discount is still that of the old one.
func TestAnOrderThatCostsAnotherAmountReportsHowItsCodesFollow(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Redeem("TEN", `,"order":{"source_id":"1","amount":10000}`)
	f := func(body string, noted bool) {
		t.Helper()
		o, err := w.putOrder(`{"source_id":"1",` + body + `}`)
		w.ok(err)
		if (o.Notice != "") != noted {
			t.Errorf("%s: %q", body, o.Notice)
		}
	}
	f(`"amount":12000`, true)
	w.changes("1", `{"order":{"amount":12000}}`, "-200 0")
	f(`"status":"FULFILLED"`, false)
}

// Without this the customer pays again for goods that she has brought back, when the shop changes what is left.
func TestReturnedItemsStayOutOfAChangedOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	w.shop().Create("TENTH", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	lines := []string{goodsLine("jacket", 1, 10000), goodsLine("socks", 3, 500), goodsLine("jeans", 1, 6000)}
	sold, err := w.tryStack("", "FIFTH", `,"order":{"source_id":"1","items":[`+strings.Join(lines, ",")+`]}`)
	w.ok(err)
	bring := func(body string, want int64) {
		t.Helper()
		back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, body))
		if w.ok(err); back.Amount != want {
			t.Errorf("%s: %d goes back, want %d", body, back.Amount, want)
		}
	}
	bring(`{"items":[{"product_id":"jacket"},{"product_id":"socks","quantity":1}]}`, 8400)

	o, err := w.Order(t.Context(), w.c, "1")
	w.ok(err)
	change := &wire.OrderChange{Order: &wire.Order{}}
	for i, want := range []int64{1, 1, 0} {
		if got := o.Items[i].ReturnedQuantity.Or(0); got != want {
			t.Errorf("%d units of line %d came back, want %d", got, i, want)
		}
		change.Order.Items = append(change.Order.Items, o.Items[i].OrderItem)
	}
	change.Order.Items = append(change.Order.Items, wire.OrderItem{ProductID: "belt", Price: wire.Some[int64](1000)})
	out := new(wire.RedeemResponse)
	if w.ok(w.ChangeOrder(t.Context(), w.c, "1", change, out)); out.DifferenceDue.Value != 800 {
		t.Errorf("%d is due for the belt, want 800", out.DifferenceDue.Value)
	}

	// The shop knows the first redemption, whatever code the order has by now.
	w.changes("1", `{"redeemables":[{"object":"voucher","id":"TENTH"}]}`, "800 0")
	jeans := `{"order":` + items(goodsLine("jeans", 1, 6000)) + `}`
	w.changes("1", jeans, "-1800 0")
	bring(`{"items":[{"product_id":"jeans"}]}`, 5400)
	w.changes("1", jeans, "5400 0") // not what the same request was told before
}

// Without this goods that were added at the full price, after a sale was over, would be refunded below it.
func TestItemsAddedAfterASaleCameAtTheFullPrice(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("JANUARY", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	first := []string{goodsLine("jacket", 1, 10000), goodsLine("jeans", 1, 6000)}
	sold, err := w.tryStack("", "JANUARY", `,"order":{"source_id":"1","items":[`+strings.Join(first, ",")+`]}`)
	w.ok(err)
	_, err = w.vouchers.SetVoucherEnabled(t.Context(), w.c, "JANUARY", false)
	w.ok(err)
	w.changes("1", `{"order":`+items(append(first, goodsLine("polo", 1, 5000))...)+`}`, "5000 0")
	back, err := w.Return(t.Context(), w.c, sold.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"product_id":"polo"}]}`))
	if w.ok(err); back.Amount != 5000 {
		t.Errorf("%d goes back for the polo, want 5000", back.Amount)
	}
}

// Without this a shop whose customers take other sizes would see more sales and returns than it had.
func TestReportsHaveAChangedOrderOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Campaign(`{"name":"sale","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}}`)
	_, err := w.CreateVoucher(t.Context(), w.c, "S20", bootstraptest.Decode[wire.VoucherCreate](t, `{"campaign":"sale"}`))
	w.ok(err)
	_, err = w.tryStack("", "S20", `,"order":{"source_id":"1","items":[`+goodsLine("S", 1, 10000)+`]}`)
	w.ok(err)
	w.changes("1", `{"order":`+items(goodsLine("M", 1, 10000))+`}`, "0 0")
	w.changes("1", `{"order":`+items(goodsLine("L", 1, 11000))+`}`, "800 0")
	w.ok(w.customers.AwaitViews(t.Context()))
	report, err := w.reports.CampaignReport(t.Context(), w.c, "sale", ReportQuery{})
	w.ok(err)
	if s := report.Total; s.DiscountAmount != 2200 || s.DiscountReturned != 0 || s.OrderAmount != 11000 || s.OrderReturned != 0 || s.Redeemed != 1 || s.RolledBack != 0 {
		t.Errorf("%+v", s)
	}
}
