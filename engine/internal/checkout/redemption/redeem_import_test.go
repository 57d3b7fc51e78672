package redemption_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

const (
	inThePast = `,"past":true,"created_at":"2025-01-05T10:00:00Z"`
	ofAnn     = `,"customer":{"source_id":"ann"}`
)

// oldOrder is a request's order from before the shop moved.
func oldOrder(number string, amount, off int64) string {
	return fmt.Sprintf(`,"order":{"source_id":%q,"amount":%d,"discount_amount":%d}`, number, amount, off)
}

// paidBy asks a card for a number of credits.
func paidBy(credits int64) string { return fmt.Sprintf(`,"gift":{"credits":%d}`, credits) }

// Without this whoever moves here is a new customer once more: the welcome discount, and the code that each gets once, are
// given away a second time. Or history uses up the codes of today.
func TestImportedRedemptionsCountForCustomer(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("each", `,"limits":[{"scope":"per_customer_per_campaign","redemptions":1}]`, "")
	w.Add("each", "ONE", `{}`)
	w.Add("each", "OTHER", `{}`)
	w.Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":300},"redemption":{"quantity":1,"per_customer":1}}`)
	rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, `{"name":"first","rules":{"1":{"name":"customer.orders.count","conditions":{"$is":[0]}}}}`))
	w.OK(err)
	w.Create("FIRST", `{"discount":{"type":"AMOUNT","amount_off":300},"redemption":{"quantity":null},"validation_rules":["`+rule.ID+`"]}`)

	for _, code := range []string{"ONCE", "ONE"} {
		red := w.Redeem(code, ofAnn+oldOrder("old-1", 5000, 300)+inThePast)
		if !red.Past || red.Date != wire.Time(time.Date(2025, 1, 5, 10, 0, 0, 0, time.UTC).UnixMilli()) || red.Order.TotalDiscountAmount != 300 || red.Order.TotalAmount != 4700 {
			t.Errorf("%s", jsonOf(t, red))
		}
		if used := w.Voucher(code).Redemption.RedeemedQuantity; used != 0 {
			t.Errorf("%s was used %d times", code, used)
		}
	}
	counts := func(orders int64) {
		t.Helper()
		w.OK(w.Customers.AwaitViews(t.Context()))
		if s := w.Customer(`{"source_id":"ann"}`).Summary; s.Orders.TotalCount != orders || s.Orders.TotalAmount != orders*5000 {
			t.Errorf("%s", jsonOf(t, s))
		}
	}
	counts(1)
	const now = `,"order":{"amount":2000}`
	for _, code := range []string{"ONCE", "OTHER"} {
		w.Declined(code, ofAnn+now, wire.KeyQuantityExceeded)
	}
	w.Declined("FIRST", ofAnn+now, wire.KeyCustomerRulesViolated)
	w.reopen()
	w.Declined("ONCE", ofAnn+now, wire.KeyQuantityExceeded)
	w.Redeem("ONCE", `,"customer":{"source_id":"bob"}`+now) // it has its use
	w.Redeem("ONCE", `,"customer":{"source_id":"cem"}`+oldOrder("old-2", 100, 0)+inThePast)

	// Given back it counts no more, and gives the code nothing that it did not have.
	page, err := w.Reports.Redemptions(t.Context(), w.Call, queries.RedemptionQuery{Order: "old-1", Page: queries.Page{Limit: 10, Number: 1}})
	w.OK(err)
	if len(page.Data) != 2 {
		t.Fatalf("%s", jsonOf(t, page))
	}
	for i := range page.Data {
		_, err := w.Orders.Rollback(t.Context(), w.Call, page.Data[i].Redemption.ID, &wire.RollbackRequest{})
		w.OK(err)
	}
	counts(0)
	if used := w.Voucher("ONCE").Redemption.RedeemedQuantity; used != 1 {
		t.Errorf("used %d times", used)
	}
	w.Redeem("OTHER", ofAnn+now)
}

// Without this a list that is sent twice counts twice, and a card is paid for each of its refunds.
func TestRedemptionImportIsIdempotent(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000,"balance":3000},"redemption":{"quantity":null}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null,"per_customer":9}}`)
	card := ofAnn + oldOrder("old-1", 5000, 0) + paidBy(2000) + inThePast
	first := w.Redeem("CARD", card)
	again := func(want string) {
		t.Helper()
		for _, key := range []string{"", "another"} {
			red, err := w.Try(key, "CARD", card)
			if w.OK(err); red.ID != first.ID || !red.Replayed || red.Status != want {
				t.Errorf("%s", jsonOf(t, red))
			}
		}
		_, err := w.Try("", "CARD", ofAnn+oldOrder("old-1", 5000, 0)+paidBy(1000)+inThePast)
		w.Wants(err, wire.KeyIdempotencyKeyConflict)
	}
	again(wire.StatusSucceeded)
	w.Ledger("CARD", 3000)
	w.Advance(2 * 24 * time.Hour)
	w.OK(w.Node.ArchiveOld(context.Background(), w.Core.Shards[0]))
	again(wire.StatusSucceeded)

	// What the shop says that the card has paid goes back to it, and no more.
	back := func(amount string, want int64) {
		t.Helper()
		_, err := w.Orders.Rollback(t.Context(), w.Call, first.ID, bootstraptest.Decode[wire.RollbackRequest](w, amount))
		w.OK(err)
		w.Ledger("CARD", want)
	}
	if v := w.Validate("CARD", ofAnn+`,"order":{"source_id":"old-1","amount":5000}`); v.Order.TotalAppliedDiscountAmount > 3000 {
		t.Errorf("a card with 30.00 offers %s", jsonOf(t, v))
	}
	back(`{"amount":500}`, 3500)
	_, err := w.Orders.Rollback(t.Context(), w.Call, first.ID, bootstraptest.Decode[wire.RollbackRequest](w, `{"amount":1501}`))
	w.Wants(err, wire.KeyInvalidRollbackParams)
	back(`{}`, 5000)
	again(wire.StatusRolledBack)
	w.Ledger("CARD", 5000)
	w.Advance(2 * 24 * time.Hour)
	w.OK(w.Node.ArchiveOld(context.Background(), w.Core.Shards[0]))
	w.reopen()
	again(wire.StatusRolledBack)
	w.Ledger("CARD", 5000)

	// Many at once, and among those of now.
	batch := func(replayed bool) {
		t.Helper()
		req, out := new(wire.BatchRequest), new(wire.BatchResponse)
		item := func(code, more string) string {
			return `{"redeemables":[{"object":"voucher","id":"` + code + `"}]` + more + `}`
		}
		w.OK(req.Decode([]byte(`{"redemptions":[` + strings.Join([]string{item("TEN", ofAnn+oldOrder("old-2", 1000, 100)+inThePast),
			item("CARD", ofAnn+oldOrder("old-2", 1000, 0)+paidBy(900)+inThePast), item("TEN", ofAnn+`,"order":{"amount":1000}`)}, ",") + `]}`)))
		w.OK(w.Redemption.RedeemBatch(t.Context(), w.Call, req, out))
		for i, r := range out.Results {
			if r.Redemption == nil || r.Redemption.Past != (i < 2) || r.Redemption.Replayed != (replayed && i < 2) {
				t.Errorf("%d: %s", i, jsonOf(t, r))
			}
		}
	}
	batch(false)
	batch(true)
	if used := w.Voucher("TEN").Redemption.RedeemedQuantity; used != 2 {
		t.Errorf("used %d times", used)
	}
	w.Ledger("CARD", 5000)
}

// Without this the sums of a shop tell of money that it took elsewhere, long ago.
func TestImportedRedemptionsAreNotInTotals(t *testing.T) {
	w := newWorld(t, 1)
	cards := w.Campaign(`{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.Add("cards", "CARD", `{}`)
	ten := w.TenPercent("ten", "", "")
	w.Add("ten", "TEN", `{}`)
	paid := w.Redeem("CARD", ofAnn+oldOrder("old-1", 5000, 0)+paidBy(2000)+inThePast)
	off := w.Redeem("TEN", ofAnn+oldOrder("old-1", 5000, 500)+inThePast)
	sums := func(refunded int64) {
		t.Helper()
		w.OK(w.Customers.AwaitViews(t.Context()))
		for _, campaign := range []string{cards.ID, ten.ID} {
			c, _ := w.Core.Catalog.View().CampaignByRef(w.Call.Caller.Project, campaign)
			n, _, err := w.Domain.Views.CampaignCounts(c.Project, c.Ordinal)
			if w.OK(err); n.Redemptions+n.RolledBack+n.Order+n.OrderBack+n.Discount+n.DiscountBack+n.Gift+n.GiftBack != 0 {
				t.Errorf("%s: %+v", c.Name, n)
			}
		}
		owed, err := w.Liability()
		if w.OK(err); len(owed.Data) != 1 || owed.Data[0].Closing != 5000+refunded || owed.Data[0].Redeemed != 0 || owed.Data[0].Refunded != refunded {
			t.Errorf("%s", jsonOf(t, owed))
		}
		w.Ledger("CARD", 5000+refunded)
	}
	sums(0)
	for _, red := range []*wire.Redemption{paid, off} {
		_, err := w.Orders.Rollback(t.Context(), w.Call, red.ID, &wire.RollbackRequest{})
		w.OK(err)
	}
	sums(2000) // the card has it now, and the shop owes it

	// Receivers that do not ask for history hear nothing of it.
	seen := 0
	for seq := uint64(1); seq <= w.Core.Shards[0].State.LastSeq(); seq++ {
		var rec journal.Record
		if w.Core.Shards[0].State.Record(seq, &rec) && (rec.Kind == journal.KindRedeem || rec.Kind == journal.KindRollback) {
			if ev, ok := w.EventOf(w.Core.Shards[0], &rec); !ok || !ev.Data.Past {
				t.Errorf("%s", jsonOf(t, ev))
			}
			seen++
		}
	}
	if seen != 4 {
		t.Errorf("%d records", seen)
	}
}

// Without this whoever may redeem makes up a payment of a card, rolls it back, and has the money.
func TestRedemptionImportPermissions(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"redemption":{"quantity":null}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	f := func(l staff.Limits, code, more, field string) {
		t.Helper()
		c := w.Call
		c.Caller.Limits = l
		_, err := w.TryAs(c, code, more+inThePast)
		if e := (*wire.Error)(nil); field == "" && err != nil || field != "" && (!errors.As(err, &e) || e.Key != wire.KeyForbidden || e.Field != field) {
			t.Errorf("%v", err)
		}
	}
	orders := staff.KeyLimits(0, []string{"redeem", "redemptions", "roll_back"})
	f(staff.KeyLimits(staff.Checkout, nil), "TEN", oldOrder("1", 1000, 0), "past")
	f(staff.KeyLimits(staff.Checkout, nil), "CARD", oldOrder("1", 1000, 0)+paidBy(500), "past")
	f(orders, "TEN", oldOrder("2", 1000, 0), "")
	f(orders, "CARD", oldOrder("2", 1000, 0)+paidBy(500), "redeemables[0].gift.credits")
	f(staff.KeyLimits(0, []string{"redeem", "redemptions", "balances"}), "CARD", oldOrder("3", 1000, 0)+paidBy(500), "")
	f(0, "CARD", oldOrder("4", 1000, 0)+paidBy(500), "")
}

// Without this history that cannot have been is written, or refused without a reason that somebody can act on.
func TestInvalidRedemptionImports(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"redemption":{"quantity":null}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.Create("GONE", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":1}}`)
	w.Redeem("GONE", `,"order":{"amount":1000}`)
	w.OK(w.Vouchers.DeleteVoucher(t.Context(), w.Call, "GONE"))
	f := func(code, more, key, field string) {
		t.Helper()
		_, err := w.Try("", code, more)
		if e := (*wire.Error)(nil); key == "" && err != nil || key != "" && (!errors.As(err, &e) || e.Key != key || e.Field != field || e.Details == "") {
			t.Errorf("%s%s: %v", code, more, err)
		}
	}
	f("GONE", oldOrder("1", 1000, 100)+inThePast, "", "")
	f("TEN", inThePast, "", "") // without an order
	f("NEVER", oldOrder("1", 1000, 100)+inThePast, wire.KeyNotFound, "")
	f("TEN", oldOrder("1", 1000, 1001)+inThePast, wire.KeyInvalidPayload, "order.discount_amount")
	f("TEN", oldOrder("1", 1000, 0)+`,"past":true,"created_at":"2099-01-01"`, wire.KeyInvalidPayload, "created_at")
	f("CARD", oldOrder("1", 1000, 0)+inThePast, wire.KeyInvalidPayload, "redeemables[0].gift.credits")
	f("CARD", oldOrder("1", 1000, 0)+paidBy(1001)+inThePast, wire.KeyInvalidPayload, "redeemables[0].gift.credits")
	f("CARD", `,"order":{"amount":1000}`+paidBy(100)+inThePast, wire.KeyInvalidPayload, "order.source_id") // sent again it would be another payment
	f("TEN", oldOrder("1", 1000, 0)+inThePast+`,"session":{"type":"LOCK","key":"cart"}`, wire.KeyInvalidPayload, "session")
	f("TEN", oldOrder("1", 1000, 0)+inThePast+`,"dry":true`, wire.KeyNotSupported, "past")
	w.PutOrder(`{"source_id":"new","amount":1000}`)
	f("TEN", oldOrder("new", 1000, 0)+inThePast, wire.KeyInvalidOrder, "past")
	w.PutOrder(`{"source_id":"old","amount":1000,"past":true}`)
	f("TEN", oldOrder("old", 1000, 0)+inThePast, "", "")
	f("TEN", oldOrder("older", 1000, 100)+inThePast, "", "")
	if o := w.PutOrder(`{"source_id":"older","status":"PAID"}`); !o.Past || o.TotalDiscountAmount != 100 {
		t.Errorf("%s", jsonOf(t, o))
	}
	if err := w.Redemption.Validate(t.Context(), w.Call, bootstraptest.Request(w, "TEN", oldOrder("1", 1000, 0)+inThePast), new(wire.ValidationResponse)); bootstraptest.KeyOf(err) != wire.KeyNotSupported {
		t.Errorf("%v", err)
	}
}

// Without this goods from before the shop moved cannot come back, or the card gets more for them than it has paid.
func TestReturnOnImportedOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"redemption":{"quantity":null}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	const items = `"items":[{"product_id":"pot","quantity":2,"price":1000},{"product_id":"cup","price":500}]`
	off := w.Redeem("TEN", `,"order":{"source_id":"old","discount_amount":500,`+items+`}`+inThePast)
	w.Redeem("CARD", `,"order":{"source_id":"old",`+items+`}`+paidBy(1000)+inThePast)
	back := func(policy, goods string, want, card int64) {
		t.Helper()
		out, err := w.Orders.Return(t.Context(), w.Call, off.ID, bootstraptest.Decode[wire.ReturnRequest](w, `{"policy":"`+policy+`","items":[`+goods+`]}`))
		if w.OK(err); out.Amount != want {
			t.Errorf("%s", jsonOf(t, out))
		}
		w.Ledger("CARD", card)
	}
	back(wire.PolicyKeep, `{"product_id":"pot","quantity":1}`, 400, 5400)
	back(wire.PolicyKeep, `{"product_id":"pot","quantity":1},{"product_id":"cup"}`, 600, 6000)
}

// Without this a node that did not write history itself gives the customer her discount again.
func TestRedemptionImportInCluster(t *testing.T) {
	c := bootstraptest.NewCluster(t, 3)
	w := c.Lead(0)
	w.Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":300},"redemption":{"quantity":null,"per_customer":1}}`)
	w.Redeem("ONCE", ofAnn+oldOrder("old-1", 5000, 300)+inThePast)
	_, err := c.Lead(1).Try("another", "ONCE", ofAnn+`,"order":{"amount":2000}`)
	w.Wants(err, wire.KeyQuantityExceeded)
}

// Without this an order of the past becomes one of now as soon as somebody changes it, and earns points.
func TestChangedOrderStaysImported(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	change := func(number string) error {
		return w.Changes.ChangeOrder(t.Context(), w.Call, number, bootstraptest.Decode[wire.OrderChange](w, `{"order":{"amount":3000}}`), new(wire.RedeemResponse))
	}
	w.PutOrder(`{"source_id":"old","amount":2000,"past":true,"created_at":"2025-01-05T10:00:00Z"}`)
	w.Redeem("TEN", `,"order":{"source_id":"old","amount":2000}`) // a courtesy of support, today
	w.OK(change("old"))
	o, err := w.Orders.Order(t.Context(), w.Call, "old")
	if w.OK(err); !o.Past || o.Amount != 3000 || o.CreatedAt != wire.Time(time.Date(2025, 1, 5, 10, 0, 0, 0, time.UTC).UnixMilli()) {
		t.Errorf("%s", jsonOf(t, o))
	}
	w.Redeem("TEN", oldOrder("older", 2000, 200)+inThePast)
	w.OK(change("older"))
	if o, err = w.Orders.Order(t.Context(), w.Call, "older"); err != nil || !o.Past || o.TotalAmount != 2800 {
		t.Errorf("%v: %s", err, jsonOf(t, o))
	}
}
