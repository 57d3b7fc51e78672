package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this ten per cent are refused because the shop sells abroad, five euros are taken for five
// yen, or a budget adds up both.
func TestDiscountsInSeveralCurrencies(t *testing.T) {
	w := newWorld(t, 1) // its project is in USD
	const usd, eur, jpy = `,"order":{"amount":10000}`, `,"order":{"amount":10000,"currency":"EUR"}`, `,"order":{"amount":10000,"currency":"JPY"}`
	f := func(code, order string, off int64) *wire.Redemption {
		t.Helper()
		r := w.shop().Redeem(code, order)
		if r.Order.TotalAppliedDiscountAmount != off {
			t.Errorf("%s took off %d, want %d", code, r.Order.TotalAppliedDiscountAmount, off)
		}
		read, err := w.orders.Redemption(t.Context(), w.c, r.ID)
		if w.ok(err); read.Redemption.Order.TotalAppliedDiscountAmount != off || read.Redemption.Order.Currency != r.Order.Currency {
			t.Errorf("%s is read as %+v", code, read.Redemption.Order)
		}
		return r
	}
	mismatch := func(code, order string, named ...string) {
		t.Helper()
		e := w.shop().Declined(code, order, wire.KeyCurrencyMismatch)
		for _, currency := range named {
			if !strings.Contains(e.Details, currency) {
				t.Errorf("%s: %q does not name %s", code, e.Details, currency)
			}
		}
	}
	many := func(code, discount string) {
		t.Helper()
		w.shop().Create(code, `{"discount":`+discount+`,"redemption":{"quantity":null}}`)
	}
	many("TEN", `{"type":"PERCENT","percent_off":10}`)
	f("TEN", usd, 1000)
	f("TEN", eur, 1000)
	f("TEN", jpy, 1000)
	mismatch("TEN", `,"order":{"amount":5,"currency":"XQQ"}`, "XQQ")
	many("CAPPED", `{"type":"PERCENT","percent_off":10,"amount_limit":500}`)
	f("CAPPED", usd, 500)
	mismatch("CAPPED", eur, "EUR", "USD")
	many("OLD", `{"type":"AMOUNT","amount_off":500}`)
	mismatch("OLD", jpy, "JPY", "USD")
	many("FIVE", `{"type":"AMOUNT","amount_off":500,"currency":"EUR","amounts":[{"currency":"JPY","amount_off":800}]}`)
	f("FIVE", eur, 500)
	f("FIVE", jpy, 800)
	mismatch("FIVE", usd, "USD", "EUR", "JPY")
	if d := w.shop().Voucher("FIVE").Discount; d.Currency != "EUR" || len(d.Amounts) != 1 || d.Amounts[0].AmountOff.Value != 800 {
		t.Errorf("shown as %+v", d)
	}
	many("PRICE", `{"type":"FIXED","fixed_amount":900,"currency":"USD","amounts":[{"currency":"JPY","fixed_amount":1000}]}`)
	both, err := w.tryStack("both", "FIVE PRICE", jpy)
	if w.ok(err); both.Order.TotalAmount != 1000 || both.Redemptions[0].Order.TotalAppliedDiscountAmount != 800 {
		t.Errorf("together: %s", both.AppendJSON(nil))
	}
	for field, discount := range map[string]string{
		"discount.currency":                `{"type":"PERCENT","percent_off":10,"currency":"EUR"}`,
		"discount.amounts[0]":              `{"type":"AMOUNT","amount_off":5,"currency":"EUR","amounts":[{"currency":"USD","amount_limit":5}]}`,
		"discount.amounts[0].currency":     `{"type":"AMOUNT","amount_off":5,"currency":"EUR","amounts":[{"currency":"EUR","amount_off":5}]}`,
		"discount.amounts[0].fixed_amount": `{"type":"FIXED","fixed_amount":5,"currency":"EUR","amounts":[{"currency":"USD"}]}`,
	} {
		_, err := w.vouchers.CreateVoucher(t.Context(), w.c, "BAD", bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":`+discount+`}`))
		if e, ok := err.(*wire.Error); !ok || e.Field != field {
			t.Errorf("%s: %v, want %s", discount, err, field)
		}
	}
}

// Without this dollars and yen stand in one sum, and a budget lets pass what nobody can compare.
func TestSumsHaveOneCurrency(t *testing.T) {
	w := newWorld(t, 1)
	const ann, foreign = `,"customer":{"source_id":"ann"},"order":{"amount":1000}`, `,"customer":{"source_id":"ann"},"order":{"amount":70000,"currency":"JPY"}`
	w.shop().TenPercent("Free", "", `,"redemption":{"quantity":null}`)
	w.shop().Add("Free", "FREE", `{}`)
	w.shop().Redeem("FREE", ann)
	abroad := w.shop().Redeem("FREE", foreign)
	sums := func() {
		t.Helper()
		w.ok(w.customers.AwaitViews(t.Context()))
		s, err := w.reports.CampaignSummary(t.Context(), w.c, "Free")
		if w.ok(err); s.Redemptions.DiscountAmount != 100 {
			t.Errorf("the campaign gave %+v", s.Redemptions)
		}
		if n, amount := w.ordersOf("ann"); amount != 1000 || n == 0 {
			t.Errorf("%d orders of %d", n, amount)
		}
	}
	sums()
	w.limitTo("Free", 250) // a budget that knows what was before it
	w.shop().Redeem("FREE", ann)
	if e := w.shop().Declined("FREE", foreign, wire.KeyCurrencyMismatch); !strings.Contains(e.Details, "JPY") || !strings.Contains(e.Details, "USD") {
		t.Errorf("%+v", e)
	}
	w.shop().Declined("FREE", ann, wire.KeyBudgetExceeded)
	_, err := w.orders.Rollback(t.Context(), w.c, abroad.ID, &wire.RollbackRequest{})
	w.ok(err)
	w.shop().Declined("FREE", ann, wire.KeyBudgetExceeded) // yen make no room for dollars

	w.ruled("Rule", "RULE", w.rule(`{"1":{"name":"campaign.orders.amount_discounted","conditions":{"$less_than_equal":[250]}}}`).ID)
	w.shop().Redeem("RULE", ann)
	w.shop().Declined("RULE", foreign, wire.KeyCurrencyMismatch)
}

// limitTo gives a campaign a budget.
func (w *world) limitTo(campaign string, amount int64) {
	w.t.Helper()
	_, err := w.campaigns.UpdateCampaign(w.t.Context(), w.c, campaign, &wire.CampaignUpdate{Limits: wire.Some([]wire.CampaignLimit{
		{Scope: wire.ScopePerCampaign, DiscountAmount: wire.Some(amount)}})})
	w.ok(err)
}

// Without this a shop reads that its order is in forints and the voucher too, and never learns which of them is refused.
func TestCurrencyMismatchIdentifiesBudget(t *testing.T) {
	w := newWorld(t, 1) // its project is in USD
	w.shop().Campaign(`{"name":"Winter","limits":[{"scope":"per_campaign","discount_amount":200000}],"voucher":{"type":"DISCOUNT_VOUCHER",
		"redemption":{"quantity":null},"discount":{"type":"AMOUNT","amount_off":1000,"currency":"USD","amounts":[{"currency":"HUF","amount_off":400000}]}}}`)
	w.shop().Add("Winter", "W10", `{}`)
	rule := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than":[100]}}}`).ID
	w.ruled("Ruled", "RULED", rule)
	for code, want := range map[string]string{
		"W10":   "The order is in HUF, but a budget of the voucher is in USD",
		"RULED": "The order is in HUF, but a rule of the voucher is in USD",
	} {
		if e := w.shop().Declined(code, `,"order":{"currency":"HUF","amount":2000000}`, wire.KeyCurrencyMismatch); e.Details != want {
			t.Errorf("%s: %q, want %q", code, e.Details, want)
		}
	}
}
