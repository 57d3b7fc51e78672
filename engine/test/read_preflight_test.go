package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) preflight(campaign, body string) *wire.Preflight {
	w.t.Helper()
	w.ok(w.customers.AwaitViews(w.t.Context()))
	out, err := w.reports.Preflight(w.t.Context(), w.c, campaign, bootstraptest.Decode[wire.PreflightRequest](w.t, body))
	w.ok(err)
	return out
}

// Without this a budget is gone before anybody saw it: the pre-flight names less than a campaign can cost.
func TestPreflightReportsMaximumCost(t *testing.T) {
	w := newWorld(t, 1)
	n := 0
	f := func(campaign, voucher, body, want string) {
		t.Helper()
		n++
		name := fmt.Sprint("Sale ", n)
		w.shop().Campaign(fmt.Sprintf(`{"name":%q,"draft":true%s,"voucher":{"type":"DISCOUNT_VOUCHER",%s}}`, name, campaign, voucher))
		cost := w.preflight(name, body).Cost
		got := "no bound"
		if highest, ok := cost.Most.Get(); ok {
			got = fmt.Sprint(highest, " by ", cost.Bound)
		}
		if got != want {
			t.Errorf("%s %s: %s, want %s", campaign, voucher, got, want)
		}
	}
	const five, capped, percent = `"discount":{"type":"AMOUNT","amount_off":500}`, `"discount":{"type":"PERCENT","percent_off":10,"amount_limit":2500}`, `"discount":{"type":"PERCENT","percent_off":10}`
	const ever = `,"redemption":{"quantity":null}`
	budget := func(period string, highest int) string {
		return fmt.Sprintf(`,"limits":[{"scope":"per_campaign"%s,"discount_amount":%d}]`, period, highest)
	}
	const day, tenDays = `,"period":"day"`, `,"start_date":"2027-02-01T00:00:00Z","expiration_date":"2027-02-11T00:00:00Z"`
	f("", five, `{"vouchers_count":300}`, "150000 by uses")
	f("", five+`,"redemption":{"quantity":3}`, `{"vouchers_count":300}`, "450000 by uses")
	f("", capped, `{"vouchers_count":300}`, "750000 by uses")
	f("", percent, `{"vouchers_count":300}`, "no bound")
	f("", five+ever, `{"vouchers_count":300}`, "no bound")
	f(budget("", 90000), percent+ever, `{"vouchers_count":300}`, "90000 by budget")
	f(budget("", 900000), five, `{"vouchers_count":300}`, "150000 by uses")
	f(budget(day, 1000), five+ever, `{"vouchers_count":300}`, "no bound")
	f(budget(day, 1000)+tenDays, five+ever, `{"vouchers_count":300}`, "10000 by budget")
	f(`,"limits":[{"scope":"per_campaign","redemptions":7}]`, five+ever, `{}`, "3500 by uses")
	f(budget("", 90000), percent+ever, `{"changes":{"limits":null}}`, "no bound")
	f("", five+ever, `{"vouchers_count":2,"changes":{"voucher":{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":1}}}}`, "1000 by uses")
}

// Without this a marketer learns from customers that two of her offers add up. The carts are decided on
// at the start of the campaign, by the rules of a redemption.
func TestPreflightFindsOverlaps(t *testing.T) {
	w := newWorld(t, 1)
	w.promotion("Always", "", off(300, ""))
	w.promotion("January", `,"expiration_date":"2027-02-01T00:00:00Z"`, off(600, ""))
	w.shop().TenPercent("Paused", `,"active":false`, "")
	w.shop().TenPercent("Letter", `,"category":"letter"`, "")
	w.shop().TenPercent("Sale", `,"draft":true,"start_date":"2027-02-01T00:00:00Z","category":"letter"`, `,"code_config":{"length":5}`)
	meets := func(p *wire.Preflight) string {
		var carts []string
		for _, cart := range p.Carts {
			line := fmt.Sprint(cart.Amount, " ", cart.DiscountAmount, cart.Key)
			for _, m := range cart.Meets {
				line += fmt.Sprint(", ", m.Name, " ", m.DiscountAmount, " ", m.Together.Or(-1))
			}
			carts = append(carts, line)
		}
		return strings.Join(carts, "; ")
	}
	f := func(body, want string) {
		t.Helper()
		if got := meets(w.preflight("Sale", body)); got != want {
			t.Errorf("%s\n got %s\nwant %s", body, got, want)
		}
	}
	const one = `"orders":[{"amount":10000}]`
	f(`{`+one+`}`, "10000 1000, Letter 1000 1900, Always 300 1300")
	f(`{"changes":{"start_date":null},`+one+`}`, "10000 1000, Letter 1000 1900, January 600 1600, Always 300 1300")
	f(`{"changes":{"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":50}}},"orders":[{"amount":100}]}`, "100 50, Always 100 100, Letter 10 55")
	_, err := w.access.UpdateProject(t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"stacking_rules":{"exclusive_categories":["letter"]}}`))
	w.ok(err)
	f(`{`+one+`}`, "10000 1000, Letter 1000 -1, Always 300 -1")
	f(`{}`, "2000 200, Always 300 -1, Letter 200 -1; 5000 500, Letter 500 -1, Always 300 -1; 10000 1000, Letter 1000 -1, Always 300 -1; "+
		"20000 2000, Letter 2000 -1, Always 300 -1; 50000 5000, Letter 5000 -1, Always 300 -1")

	w.shop().Add("Letter", "L1", `{"redemption":{"quantity":null}}`)
	for _, amount := range []string{"700", "800", "700", "900", "1000", "1100", "1200"} {
		w.shop().Redeem("L1", `,"order":{"amount":`+amount+`}`)
	}
	sampled := w.preflight("Sale", `{"vouchers_count":100}`)
	if got := sampled.Carts; len(got) != 5 || got[0].Amount != 700 || got[4].Amount != 1200 {
		t.Errorf("carts %+v", got)
	}
	if got := sampled.Codes; got.GuessesPerHit.Value != 31*31*31*31*31/100 || got.Warning == "" {
		t.Errorf("codes %+v", got)
	}
	got, err := w.campaigns.Campaign(t.Context(), w.c, "Sale")
	w.ok(err)
	if got.CreationStatus != wire.GenerationDraft || got.VouchersCount != 0 {
		t.Errorf("the pre-flight has changed something: %+v", got)
	}
}

// Without this "first orders only" cannot be checked before the start.
func TestPreflightTriesNewAndReturningCustomers(t *testing.T) {
	w := newWorld(t, 1)
	rule, err := w.campaigns.CreateValidationRule(t.Context(), w.c, bootstraptest.Decode[wire.ValidationRuleCreate](t,
		`{"name":"New","rules":{"1":{"name":"customer.first_order","conditions":{"$is":[true]}}}}`))
	w.ok(err)
	w.shop().TenPercent("Welcome", `,"draft":true,"validation_rules":["`+rule.ID+`"]`, "")
	f := func(identity string, want int64, key string) {
		t.Helper()
		if got := w.preflight("Welcome", `{"orders":[{"amount":1000}]`+identity+`}`).Carts[0]; got.DiscountAmount != want || got.Key != key {
			t.Errorf("%s: %+v", identity, got)
		}
	}
	f("", 100, "")
	f(`,"first_order":true`, 100, "")
	f(`,"first_order":false`, 0, wire.KeyCustomerRulesViolated)
}

// Without this a typing error in the name of a draft stays for ever, or the name changes under
// whoever redeems.
func TestADraftWithoutCodesChangesWhole(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Sumer", `,"draft":true`, "")
	w.shop().TenPercent("Winter", "", "")
	f := func(name, body, want string) {
		t.Helper()
		_, err := w.campaigns.UpdateCampaign(t.Context(), w.c, name, bootstraptest.Decode[wire.CampaignUpdate](t, body))
		if bootstraptest.KeyOf(err) != want {
			t.Errorf("%s %s: %v, want %q", name, body, err, want)
		}
	}
	f("Sumer", `{"name":"Winter"}`, wire.KeyDuplicateFound)
	f("Sumer", "{\"name\":\"a\\u0007\"}", wire.KeyInvalidCampaignParams)
	f("Winter", `{"name":"Winter 2"}`, "")
	f("Sumer", `{"name":"Summer","voucher":{"type":"DISCOUNT_VOUCHER","holder_only":true,"code_config":{"pattern":"SUN-########"}}}`, "")
	f("Summer", `{"voucher":{"type":"DISCOUNT_VOUCHER","code_config":{"pattern":"SUN"}}}`, wire.KeyInvalidCodeConfig)
	if code := w.shop().Add("Summer", "", `{}`).Code; !strings.HasPrefix(code, "SUN-") {
		t.Errorf("the code is %s", code)
	}
	f("Summer", `{"voucher":{"type":"DISCOUNT_VOUCHER","code_config":{"pattern":"MOON-########"}}}`, wire.KeyNotSupported)
}

// Without this a marketer checks a new least order on carts that follow the old one.
func TestPreflightFollowsThePlannedRules(t *testing.T) {
	w := newWorld(t, 1)
	from := func(least int) string {
		return `"validation_rules":["` + w.rule(fmt.Sprintf(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}}`, least)).ID + `"]`
	}
	w.shop().TenPercent("Sale", ","+from(10000), "")
	f := func(changes string, want int64) {
		t.Helper()
		if got := w.preflight("Sale", `{"orders":[{"amount":9000}],"changes":{`+changes+`}}`).Carts[0].DiscountAmount; got != want {
			t.Errorf("%s: %d off, want %d", changes, got, want)
		}
	}
	f("", 0)
	f(from(8000), 900)
	f(from(15000), 0)
	f(`"validation_rules":null`, 900)
}

// Without this an owner gives away a file "for 15.00 at most" that has a code of 10,000 uses in it.
func TestMaximumCostCoversPerCodeTerms(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Campaign(`{"name":"Sale","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":1}}}`)
	w.shop().Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":700}}}`)
	f := func(campaign, code, terms, want string) {
		t.Helper()
		w.shop().Add(campaign, code, terms)
		file, err := w.vouchers.KeptCodes(t.Context(), w.c, campaign)
		w.ok(err)
		got := fmt.Sprint(w.preflight(campaign, `{}`).Cost.Most.Or(-1), " ", file.FreeMost.Or(-1), " ", file.FreeOfManyUses)
		for _, one := range file.OfManyUses {
			got += fmt.Sprint(" ", one.CodeLastFour, "×", one.Uses.Or(-1))
		}
		if got != want {
			t.Errorf("with %s: %s, want %s", code, got, want)
		}
	}
	f("Sale", "SALE-0001", `{}`, "500 500 0")
	f("Sale", "SALE-MORE", `{"discount":{"type":"AMOUNT","amount_off":2000}}`, "2500 2500 0")
	f("Sale", "SALE-SHUT", `{"active":false,"redemption":{"quantity":10}}`, "7500 2500 0")
	f("Sale", "SALE-TEAM", `{"redemption":{"quantity":50}}`, "32500 27500 1 TEAM×50")
	w.shop().Campaign(`{"name":"Open","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":1}}}`)
	f("Open", "OPEN-EVER", `{"redemption":{"quantity":null}}`, "-1 -1 1 EVER×-1")
	f("Cards", "CARD-0001", `{}`, "700 700 0")
	f("Cards", "CARD-RICH", `{"gift":{"amount":90000}}`, "90700 90700 0")
}
