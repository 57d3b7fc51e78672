package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// goodsOf is a return of units of one line.
func goodsOf(product string, units int64, policy string) *wire.ReturnRequest {
	return &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: product, Quantity: wire.Some(units)}}, Policy: policy}
}

const wardrobe = `,"order":{"items":[{"product_id":"jacket","quantity":1,"price":6000},{"product_id":"shirt","quantity":2,"price":2000}]}`

// The examples of docs/guides/refunds.md, for codes alone: without it a shop refunds by another
// table than the one that it reads.
func TestReturnsByPolicy(t *testing.T) {
	w := newWorld(t, 1)
	f := func(code, discount string, keep, recompute int64) {
		t.Helper()
		w.shop().Create(code, `{"redemption":{"quantity":null},"discount":`+discount+`}`)
		for policy, want := range map[string]int64{"": keep, wire.PolicyKeep: keep, wire.PolicyRecompute: recompute} { // order: each for itself
			out, err := w.orders.Return(context.Background(), w.c, w.shop().Redeem(code, wardrobe).ID, goodsOf("jacket", 1, policy))
			w.ok(err)
			if out.Amount != want {
				t.Errorf("%s %s refunds %d, want %d", code, policy, out.Amount, want)
			}
		}
	}
	f("FIFTH", `{"type":"PERCENT","percent_off":20}`, 4800, 4800)
	f("OFF", `{"type":"AMOUNT","amount_off":1000}`, 5400, 6000)
	f("IF3", `{"type":"PERCENT","percent_off":20,"buy":{"quantity":3}}`, 4800, 4000)
	f("MUG", `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS","product":{"id":"mug","price":500},"buy":{"quantity":3}}`, 6000, 5500)
}

// An order that has no lines comes back as a whole, also one that a card paid without any.
func TestReturnsWithoutLines(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	r := w.shop().Redeem("TEN", `,"order":{"amount":1000}`)
	for _, policy := range []string{wire.PolicyRecompute, wire.PolicyKeep} {
		out, err := w.orders.Return(ctx, w.shop().Keyed("all"+policy), r.ID, &wire.ReturnRequest{Rest: true, Policy: policy})
		if policy == wire.PolicyKeep {
			w.wants(err, wire.KeyInvalidRollbackParams)
		} else if w.ok(err); out.Amount != 900 || out.RestAmount != 900 || out.RefundableAmount != 0 || out.Redemptions[0].DiscountAmount.Value != 100 {
			t.Errorf("%+v", out)
		}
	}
	pay := bootstraptest.Request(t, "CARD", "")
	pay.Redeemables[0].Gift.Credits = wire.Some[int64](300)
	var paid wire.RedeemResponse
	w.ok(w.Redeem(ctx, w.c, pay, &paid))
	out, err := w.orders.Return(ctx, w.c, paid.Redemptions[0].ID, &wire.ReturnRequest{Rest: true})
	w.ok(err)
	if out.Amount != 0 || out.Redemptions[0].Gift.Amount != 300 {
		t.Errorf("%+v", out)
	}
	w.ledger("CARD", 500)
}

// Without it a return is computed from the campaign of today.
func TestReturnsUseOriginalDiscount(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Campaign(`{"name":"Sale","voucher":{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":null},"discount":{"type":"AMOUNT","amount_off":1000}}}`)
	w.shop().Add("Sale", "OFF", `{}`)
	r := w.shop().Redeem("OFF", wardrobe)
	w.shop().Campaign(`{"name":"Other","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":9000}}}`)
	sale, _ := w.core.Catalog.View().CampaignByRef(w.c.Caller.Project, "Sale")
	other, _ := w.core.Catalog.View().CampaignByRef(w.c.Caller.Project, "Other")
	_, err := w.core.ChangeCatalog(ctx, &w.c, core.OpCampaign, nil, &catalog.UpdateCampaign{Project: sale.Project, Campaign: sale.Ordinal,
		Voucher: catalog.VoucherPatch{Discount: catalog.Set(other.Voucher.Discount)}})
	w.ok(err)
	if now := w.shop().Redeem("OFF", wardrobe); now.Order.TotalAmount != 1000 {
		t.Fatalf("the discount is not another: %+v", now.Order)
	}
	out, err := w.orders.Return(ctx, w.c, r.ID, goodsOf("jacket", 1, wire.PolicyRecompute))
	w.ok(err)
	if out.Amount != 6000 || out.RefundableAmount != 3000 {
		t.Errorf("%+v", out)
	}
}

// A shop returns goods by the id that it knows, and the order may have the other one: of a free
// unit that a code added, and of a line that was named by a SKU.
func TestReturnsByEitherIDOfAProduct(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	var ids []string
	for _, name := range []string{"mug", "pan"} {
		p, err := w.campaigns.PutProduct(ctx, w.c, "", bootstraptest.Decode[wire.ProductPut](t, `{"source_id":"`+name+`","price":700}`))
		w.ok(err)
		ids = append(ids, p.ID)
	}
	w.shop().Create("MUG", `{"redemption":{"quantity":null},"discount":{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}}`)
	r := w.shop().Redeem("MUG", `,"order":{"items":[{"product_id":"pan","quantity":9}]}`)
	for line, names := range [][]string{{"pan", ids[1]}, {"mug", ids[0]}} {
		for _, name := range names {
			for _, asked := range []wire.ReturnItem{{ProductID: name}, {SourceID: name}} {
				out, err := w.orders.Return(ctx, w.c, r.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{asked}, Dry: true})
				if w.ok(err); out.Items[0].Line != int64(line) || out.Amount != int64(700*(1-line)) {
					t.Errorf("%+v: %+v", asked, out)
				}
			}
		}
	}
}

// What is asked for must be there: each refusal names its field, and moves nothing.
func TestReturnsAreRejected(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("TEN", `{"redemption":{"quantity":null},"discount":{"type":"PERCENT","percent_off":10}}`)
	r := w.shop().Redeem("TEN", strings.Replace(wardrobe, `"jacket"`, `"shirt","source_id":"blue"`, 1))
	f := func(body, key, field string) {
		t.Helper()
		_, err := w.orders.Return(ctx, w.c, r.ID, bootstraptest.Decode[wire.ReturnRequest](t, body))
		w.wants(err, key)
		if e, ok := err.(*wire.Error); ok && e.Field != field {
			t.Errorf("%s: %+v", body, e)
		}
	}
	bad := wire.KeyInvalidRollbackParams
	f(`{}`, bad, "items")
	f(`{"items":[{"product_id":"hat"}]}`, bad, "items[0]")
	f(`{"items":[{"line":2}]}`, bad, "items[0]")
	f(`{"items":[{"product_id":"shirt"}]}`, bad, "items[0]") // two lines have it
	f(`{"items":[{"line":1,"quantity":3}]}`, bad, "items[0].quantity")
	f(`{"items":[{"line":1,"quantity":0}]}`, bad, "items[0].quantity")
	f(`{"items":[{"line":1,"quantity":1},{"line":1,"quantity":2}]}`, bad, "items[1].quantity")
	f(`{"items":[{"product_id":"shirt","source_id":"blue"}],"rest":true}`, "", "")
	f(`{"items":[{"line":0}]}`, bad, "items[0].quantity")
	f(`{"items":[{"line":1}],"rest":true}`, bad, "rest")
	_, err := w.orders.Return(ctx, w.c, "r_0000000000000000", goodsOf("shirt", 1, ""))
	w.wants(err, wire.KeyNotFound)
	again := &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](1)}}}
	_, err = w.orders.Return(ctx, w.shop().Keyed("back"), r.ID, again)
	w.ok(err)
	for _, units := range []int64{1, 2} { // there still, and not any more
		again.Items[0].Quantity, again.Reason = wire.Some(units), "torn"
		_, err = w.orders.Return(ctx, w.shop().Keyed("back"), r.ID, again)
		w.wants(err, wire.KeyIdempotencyKeyConflict)
	}
	_, err = w.orders.Rollback(ctx, w.c, r.ID, &wire.RollbackRequest{})
	w.ok(err)
	f(`{"items":[{"line":1}]}`, wire.KeyAlreadyRolledBack, "")
	if w.used("TEN") != 0 {
		t.Error("the rollback left a use")
	}
}

// A budget of a day gets back what was taken of it on that day, and no other.
func TestReturnsRestoreBudgets(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.limited("Daily", `{"scope":"per_campaign","period":"day","discount_amount":200}`, "")
	w.shop().Add("Daily", "DAY", `{}`)
	first := w.shop().Redeem("DAY", wardrobe) // 100 off: 60 of them fall on the jacket, 40 on the shirts
	w.shop().Redeem("DAY", wardrobe)
	w.shop().Declined("DAY", wardrobe, wire.KeyBudgetExceeded)
	back := func(product string, units int64) {
		t.Helper()
		_, err := w.orders.Return(ctx, w.c, first.ID, goodsOf(product, units, ""))
		w.ok(err)
	}
	back("jacket", 1)
	w.shop().Declined("DAY", wardrobe, wire.KeyBudgetExceeded)
	back("shirt", 1)
	w.shop().Declined("DAY", wardrobe, wire.KeyBudgetExceeded)
	back("shirt", 1)
	third := w.shop().Redeem("DAY", wardrobe)
	w.shop().Declined("DAY", wardrobe, wire.KeyBudgetExceeded)
	w.advance(day)
	w.shop().Redeem("DAY", wardrobe)
	w.shop().Redeem("DAY", wardrobe)
	_, err := w.orders.Return(ctx, w.c, third.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}, {Line: wire.Some[int64](1), Quantity: wire.Some[int64](2)}}})
	w.ok(err)
	w.shop().Declined("DAY", wardrobe, wire.KeyBudgetExceeded)
	if w.used("DAY") != 5 {
		t.Errorf("%d uses: goods gave one back", w.used("DAY"))
	}
}

// Returns, refunds by hand and a cancellation that meet give back what was taken, once.
func TestReturnsWithRollbacks(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("TEN", `{"redemption":{"quantity":null},"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	for n := range 8 {
		r := w.redeemStack("TEN CARD", `,"order":{"items":[{"product_id":"mug","quantity":12,"price":500}]}`)
		paid, names := r.Order.TotalAmount, []string{r.Parent.ID, r.Redemptions[0].ID, r.Redemptions[1].ID} // all of one order
		var wg sync.WaitGroup
		refunds := make([]int64, 4)
		for g := range refunds {
			wg.Go(func() {
				for i := range 3 {
					out, err := w.orders.Return(ctx, w.shop().Keyed(fmt.Sprint("g", n, g, i)), names[i], goodsOf("mug", 1, ""))
					switch {
					case err == nil:
						refunds[g] += out.Amount
					case bootstraptest.KeyOf(err) != wire.KeyAlreadyRolledBack:
						t.Errorf("%v", err)
					}
				}
			})
		}
		wg.Go(func() {
			_, err := w.orders.Rollback(ctx, w.c, r.Redemptions[1].ID, &wire.RollbackRequest{Amount: wire.Some[int64](700)})
			if key := bootstraptest.KeyOf(err); err != nil && key != wire.KeyInvalidRollbackParams && key != wire.KeyAlreadyRolledBack {
				t.Errorf("%v", err)
			}
		})
		if n%2 == 0 {
			wg.Go(func() {
				if _, err := w.orders.Rollbacks(ctx, w.c, r.Parent.ID, &wire.RollbackRequest{}); err != nil {
					t.Errorf("%v", err)
				}
			})
		}
		wg.Wait()
		sum := refunds[0] + refunds[1] + refunds[2] + refunds[3]
		if sum > paid || n%2 == 1 && sum != paid {
			t.Errorf("refunded %d of %d", sum, paid)
		}
		w.ledger("CARD", 5000)
	}
}

// Without it what was sold with one code is given back by another order than the answer
// showed.
func TestAnOrderOfOneCodeIsReadFromItsRecord(t *testing.T) {
	s := openShop(newWorld(t, 1), suite.Rand(t), 1)
	for n := range 120 {
		s.sell(n)
	}
	var rec journal.Record
	state := s.core.Shards[0].State
	for seq := uint64(1); seq <= state.LastSeq(); seq++ {
		if !state.Record(seq, &rec) || rec.Kind != journal.KindRedeem {
			continue
		}
		want, err := render.OrderOf(&rec)
		s.ok(err)
		steps, err := orderstate.ReadSingleSteps(&rec)
		s.ok(err)
		got, err := steps.RenderFinal()
		s.ok(err)
		if a, b := jsonOf(t, got), jsonOf(t, want); a != b {
			t.Fatalf("read    %s\nanswered %s", a, b)
		}
		if d := steps.Steps[0].Discount; (d == nil) != (rec.Flags&journal.RecordIsGift != 0) {
			t.Fatalf("the discount is %+v", d)
		}
		var again discount.Stack
		again.Start(&steps.Order)
		if d := steps.Steps[0].Discount; d != nil && (again.Discount(d) != coupon.OK || again.Steps()[0].Taken() != steps.Steps[0].Taken()) {
			t.Fatalf("computed again it is %+v, and was %+v", again.Steps(), steps.Steps[0])
		}
	}
}
