package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// What users of other systems suffered at the checkout, each as it happened to them.

const anOrder = `,"order":{"amount":1000}`

// Everybody saw in the cart that the code was good, and then all of
// them placed the order.
func TestValidationDoesNotGuaranteeRedemption(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
		var wg sync.WaitGroup
		var mu sync.Mutex
		won := 0
		for range 6 {
			if !w.shop().Validate("ONCE", anOrder).Valid {
				t.Fatal("not valid before anybody used it")
			}
		}
		for i := range 6 {
			wg.Go(func() {
				err := w.Redeem(context.Background(), w.shop().Keyed(fmt.Sprint("b", i)), bootstraptest.Request(t, "ONCE", anOrder), new(wire.RedeemResponse))
				mu.Lock()
				defer mu.Unlock()
				if err == nil {
					won++
				} else if bootstraptest.KeyOf(err) != wire.KeyQuantityExceeded {
					t.Errorf("%v", err)
				}
			})
		}
		wg.Wait()
		if won != 1 || w.shop().Validate("ONCE", anOrder).Valid {
			t.Errorf("%d orders have the discount", won)
		}
	})
}

// A shop keeps a line that the customer took out, with no units and no price. No code worked until
// the goods were back in the cart.
func TestALineWithoutUnitsCostsNothing(t *testing.T) {
	w := newWorld(t, 1)
	for i, effect := range []string{"APPLY_TO_ORDER", "APPLY_TO_ITEMS"} {
		code := fmt.Sprint("TAKEN-OUT-", i)
		w.shop().Create(code, `{"discount":{"type":"PERCENT","percent_off":10,"effect":"`+effect+`"}}`)
		if out := w.shop().Redeem(code, `,"order":{"items":[{"product_id":"tea","price":1000},{"quantity":0}]}`); out.Order.TotalAmount != 900 {
			t.Errorf("%s: %d to pay, want 900", effect, out.Order.TotalAmount)
		}
		w.shop().Declined(code, `,"order":{"items":[{"product_id":"tea","price":1000},{"quantity":1}]}`, wire.KeyMissingAmount)
	}
}

// A burst that arrives as one packet passes the limit, and whoever came too
// late is told nothing and counted nowhere.
func TestABurstOnOneCode(t *testing.T) {
	reg := prometheus.NewRegistry()
	w := newWorld(t, 1, func(c *Config) { c.Registerer = reg })
	w.shop().Create("BURST", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":3}}`)
	item := func(i int) string {
		return fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":"BURST"}],"idempotency_key":"k%d"}`, i)
	}
	var items []string
	for i := range 40 {
		items = append(items, item(i))
	}
	req, out := new(wire.BatchRequest), new(wire.BatchResponse)
	w.ok(req.Decode([]byte(`{"redemptions":[` + strings.Join(items, ",") + `]}`)))
	w.ok(w.redemption.RedeemBatch(context.Background(), w.c, req, out))
	won := 0
	for i := range out.Results {
		if r := &out.Results[i]; r.Error == nil {
			won++
		} else if r.Error.Key != wire.KeyQuantityExceeded {
			t.Errorf("%+v", r.Error)
		}
	}
	if won != 3 || w.used("BURST") != 3 {
		t.Errorf("%d won, %d used", won, w.used("BURST"))
	}
	families, err := reg.Gather()
	w.ok(err)
	for _, f := range families {
		for _, m := range f.GetMetric() {
			if f.GetName() == "scrip_engine_redemptions_total" && m.GetLabel()[0].GetValue() == wire.KeyQuantityExceeded && m.GetCounter().GetValue() != 37 {
				t.Errorf("%v refusals are counted", m.GetCounter().GetValue())
			}
		}
	}
}

// A card whose balance another cart holds is told to be empty, and the customer
// throws it away.
func TestReservedIsNotEmpty(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	w.shop().Validate("CARD", lock("other cart", 60))
	if e := w.shop().Declined("CARD", anOrder, wire.KeyLockedBySession); e.Code != 423 {
		t.Errorf("%+v", e)
	}
	w.shop().Redeem("CARD", lock("other cart", 60))
	w.shop().Declined("CARD", anOrder, wire.KeyGiftAmountExceeded)
}

// The order is cancelled, twice since nobody heard the first answer, and
// its one-time codes stay used; or they come back twice.
func TestCancelledOrdersRollBack(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("A", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Create("B", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":2}}`)
	w.shop().Redeem("B", anOrder)
	r := w.redeemStack("A B", anOrder)
	for range 2 {
		_, err := w.orders.Rollbacks(ctx, w.shop().Keyed("cancel"), r.Parent.ID, &wire.RollbackRequest{})
		w.ok(err)
	}
	if w.used("A") != 0 || w.used("B") != 1 {
		t.Errorf("A is used %d times, B %d", w.used("A"), w.used("B"))
	}
	w.redeemStack("A B", anOrder)
}

// The order could not be created, or the payment provider never called
// back, and the code is gone although nobody got anything.
func TestAbandonedOrderReleasesCode(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Validate("ONCE", lock("lost", 60))
	w.shop().Declined("ONCE", anOrder, wire.KeyLockedBySession)
	w.at(epoch + 60_000)
	w.shop().Redeem("ONCE", anOrder)
}

// An order is edited, and a code that was taken out of it stays used, or one that
// was used comes to life.
func TestEditedOrders(t *testing.T) {
	w := newWorld(t, 1)
	for _, code := range []string{"A", "B"} {
		w.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	}
	w.validateStack("A B", lock("cart", 60))
	w.shop().Declined("A", anOrder, wire.KeyLockedBySession)
	if v := w.validateStack("B", lock("cart", 60)); !v.Valid { // A was taken out
		t.Errorf("%s", v.AppendJSON(nil))
	}
	w.shop().Redeem("A", anOrder)
	if v := w.validateStack("B A", lock("cart", 60)); v.Valid {
		t.Error("a used code came to life")
	}
	w.shop().Declined("B", anOrder, wire.KeyLockedBySession) // what was reserved before stays so
}

// Two unpaid orders each hold the coupon that is for once per customer, and both
// are paid later.
func TestReservedOnceForEachCustomer(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().Create("EACH", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null,"per_customer":1}}`)
		ann := `,"customer":{"source_id":"ann"}`
		if v := w.shop().Validate("EACH", strings.Replace(lock("one", 60), `"type"`, `"paying":true,"type"`, 1)+ann); !v.Valid {
			t.Fatalf("%s", v.AppendJSON(nil))
		}
		w.shop().Declined("EACH", lock("two", 60)+ann, wire.KeyLockedBySession)
		w.shop().Redeem("EACH", lock("three", 60)+`,"customer":{"source_id":"bob"}`)
		w.shop().Redeem("EACH", lock("one", 60)+ann)
		w.shop().Declined("EACH", lock("two", 60)+ann, wire.KeyQuantityExceeded)
	})
}

// Somebody corrects a text, and the code ends on another day.
func TestUntouchedFieldsStay(t *testing.T) {
	w := newWorld(t, 1)
	made := w.shop().Create("DATED", `{"discount":{"type":"AMOUNT","amount_off":1},"expiration_date":"2027-06-30T23:59:59.999+02:00"}`)
	for range 3 {
		got, err := w.vouchers.UpdateVoucher(context.Background(), w.c, "DATED", bootstraptest.Decode[wire.VoucherUpdate](t, `{"additional_info":"x"}`))
		w.ok(err)
		if got.ExpirationDate != made.ExpirationDate {
			t.Fatalf("it ends at %v, and ended at %v", got.ExpirationDate, made.ExpirationDate)
		}
	}
}

// A second code is added to the cart, and the first, which may be used once, is
// shop().Refused because the cart has it already.
func TestTheCartsOwnCodes(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIRST", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.shop().Create("SECOND", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	w.shop().Validate("FIRST", lock("cart", 60))
	for range 2 {
		if v := w.validateStack("FIRST SECOND", lock("cart", 60)); !v.Valid || v.Order.TotalAmount != 400 {
			t.Fatalf("%s", v.AppendJSON(nil))
		}
	}
	w.redeemStack("FIRST SECOND", lock("cart", 60))
	w.shop().Declined("FIRST", anOrder, wire.KeyQuantityExceeded)
}
