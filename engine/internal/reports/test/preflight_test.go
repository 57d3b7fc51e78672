package test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	bootsFor49   = `{"type":"FIXED","fixed_amount":4900,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"boots"}]}`
	freeShipping = `{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}`
)

// sharedOffer creates a campaign with an unlimited code of the same name.
func (w *world) sharedOffer(name, discount, terms string) {
	w.Helper()

	w.Campaign(fmt.Sprintf(`{"name":%q%s,"voucher":{"type":"DISCOUNT_VOUCHER","discount":%s,"redemption":{"quantity":null}}}`, name, terms, discount))
	w.Add(name, name, `{}`)
}

func (w *world) preview(campaign, body string) *wire.Preflight {
	w.Helper()
	w.OK(w.Customers.AwaitViews(w.Context()))

	out, err := w.Reports.Preflight(w.Context(), w.Call, campaign, bootstraptest.Decode[wire.PreflightRequest](w, body))
	w.OK(err)

	return out
}

func TestPreflightAppliesTheLimitsOfCheckout(t *testing.T) {
	const fiveBoots = `{"items":[{"source_id":"boots","price":7900,"quantity":5}]}`

	w := newWorld(t, 1)
	once, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t,
		`{"rules":{"1":{"name":"redemption.count.per_customer","conditions":{"$less_than_or_equal":[1]}}}}`))
	w.OK(err)

	for name, tc := range map[string]struct {
		terms string
		want  int64
	}{
		"CUSTOMER": {`,"limits":[{"scope":"per_customer_per_campaign","units":2}]`, 6000},
		"CODE":     {`,"limits":[{"scope":"per_customer_per_code","units":3}]`, 9000},
		"DEVICE":   {`,"limits":[{"scope":"per_identifier","identifier":"device","units":1}]`, 3000},
		"BUDGET":   {`,"limits":[{"scope":"per_customer_per_campaign","discount_amount":14999}]`, 0},
		"MONTHS":   {`,"limits":[{"scope":"per_customer_per_campaign","duration_in_months":3}]`, 15000},
		"RULE":     {`,"validation_rules":["` + once.ID + `"]`, 15000},
	} {
		t.Run(name, func(t *testing.T) {
			w.sharedOffer(name, bootsFor49, tc.terms)

			cart := w.preview(name, `{"orders":[`+fiveBoots+`]}`).Carts[0]
			if cart.DiscountAmount != tc.want || cart.Amount != 39500 {
				t.Errorf("preview = %d off %d, want %d off 39500", cart.DiscountAmount, cart.Amount, tc.want)
			}

			sale, err := w.Try("", name, `,"customer":{"source_id":"ann"},"identifiers":{"device":"a"},"order":`+fiveBoots)
			if key := bootstraptest.KeyOf(err); key != cart.Key {
				t.Fatalf("checkout key = %q, want %q", key, cart.Key)
			}

			if err == nil && sale.Order.TotalDiscountAmount != tc.want {
				t.Errorf("checkout discount = %d, want %d", sale.Order.TotalDiscountAmount, tc.want)
			}
		})
	}
}

func TestMaximumCostOfUnitsOnSale(t *testing.T) {
	const (
		hundredUnits = `,"limits":[{"scope":"per_campaign","units":100}]`
		unbounded    = -1
	)

	w := newWorld(t, 1)
	w.Product(`{"source_id":"boots","name":"Boots","price":7900}`)
	w.Product(`{"source_id":"socks","name":"Socks","price":900}`)
	w.Product(`{"source_id":"unpriced","name":"Unpriced"}`)

	for name, tc := range map[string]struct {
		discount string
		want     int64
	}{
		"PRICE":    {bootsFor49, 300000},
		"PERCENT":  {`{"type":"PERCENT","percent_off":10,"applicable_to":[{"source_id":"socks"},{"source_id":"boots"}]}`, 79000},
		"AMOUNT":   {`{"type":"AMOUNT","amount_off":500,"effect":"APPLY_TO_ITEMS_BY_QUANTITY"}`, 50000},
		"BUNDLE":   {`{"type":"FIXED","fixed_amount":10000,"bundle":[{"quantity":2,"of":[{"source_id":"boots"}]}]}`, 290000},
		"ANYTHING": {`{"type":"PERCENT","percent_off":10}`, unbounded},
		"UNPRICED": {`{"type":"PERCENT","percent_off":10,"applicable_to":[{"source_id":"boots"},{"source_id":"unpriced"}]}`, unbounded},
		"UNKNOWN":  {`{"type":"PERCENT","percent_off":10,"applicable_to":[{"source_id":"boots"},{"source_id":"hat"}]}`, unbounded},
	} {
		t.Run(name, func(t *testing.T) {
			w.sharedOffer(name, tc.discount, hundredUnits)

			if got := w.preview(name, `{}`).Cost.Most.Or(unbounded); got != tc.want {
				t.Errorf("maximum cost = %d, want %d", got, tc.want)
			}

			sellOut := w.Redeem(name, `,"order":{"items":[{"source_id":"boots","quantity":150}]}`).Order
			if tc.want != unbounded && sellOut.TotalDiscountAmount != tc.want {
				t.Errorf("cost of selling out = %d, want %d", sellOut.TotalDiscountAmount, tc.want)
			}
		})
	}

	w.Add("PRICE", "STAFF", `{"discount":`+strings.Replace(bootsFor49, "4900", "900", 1)+`}`)
	if got := w.preview("PRICE", `{}`).Cost.Most.Value; got != 700000 {
		t.Errorf("maximum cost with a better code = %d, want 700000", got)
	}
}

func TestPreflightOfFreeShipping(t *testing.T) {
	w := newWorld(t, 1)
	minimum, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t,
		`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[5000]}}}}`))
	w.OK(err)
	w.sharedOffer("SHIP", freeShipping, `,"validation_rules":["`+minimum.ID+`"]`)

	var discounts []int64
	for _, cart := range w.preview("SHIP", `{}`).Carts {
		discounts = append(discounts, cart.DiscountAmount)
	}

	if want := []int64{0, 500, 500, 500, 500}; !slices.Equal(discounts, want) {
		t.Errorf("sample discounts = %v, want %v", discounts, want)
	}

	own := w.preview("SHIP", `{"orders":[{"items":[{"source_id":"boots","price":7900}]}]}`).Carts[0]
	if own.Key != wire.KeyNoEffect || own.Lacks == nil || own.Lacks.Needs[0].Kind != wire.NeedShipping {
		t.Errorf("cart without shipping = %s, want it to lack shipping", jsonOf(t, own))
	}
}

func TestPreflightTotalFollowsTheBestDeal(t *testing.T) {
	w := newWorld(t, 1)
	w.sharedOffer("BETTER", `{"type":"PERCENT","percent_off":25}`, "")
	w.sharedOffer("ALONE", `{"type":"PERCENT","percent_off":15}`, `,"exclusive":true`)

	other := w.preview("ALONE", `{"orders":[{"amount":10000}]}`).Carts[0].Meets[0]
	if other.Together.Set || other.TotalAmount.Value != 7500 {
		t.Errorf("overlap = %s, want a total of 7500 without a combination", jsonOf(t, other))
	}
}

func TestPreflightListsEveryDiscountOfItsTotal(t *testing.T) {
	const (
		automatic = `{"name":%[1]q,"campaign_type":"PROMOTION","automatic":true,"promotion":{"tiers":[{"name":%[1]q,"action":{"discount":` +
			`{"type":"PERCENT","percent_off":%d,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"product","source_id":%[1]q}]}}}]}}`
		order = `{"orders":[{"items":[{"source_id":"TEA","quantity":1},{"source_id":"MUG","quantity":1}]}]}`
	)

	w := newWorld(t, 1)
	w.Product(`{"source_id":"TEA","price":5000}`)
	w.Product(`{"source_id":"MUG","price":4000}`)
	w.Campaign(fmt.Sprintf(automatic, "TEA", 20))
	w.Campaign(fmt.Sprintf(automatic, "MUG", 10))
	w.sharedOffer("NINE", `{"type":"AMOUNT","amount_off":900}`, "")

	check := func(breakdown *wire.PreflightBreakdown, total int64) {
		t.Helper()

		got := map[string]int64{}
		for _, d := range breakdown.Discounts {
			got[d.Name] = d.Amount
		}

		if len(got) != 3 || got["NINE"] != 900 || got["TEA"] != 1000 || got["MUG"] != 400 {
			t.Errorf("discounts = %v, want NINE 900, TEA 1000 and MUG 400", got)
		}

		if breakdown.Amount != 9000 || total != 6700 {
			t.Errorf("amount = %d, total = %d; want 9000 and 6700", breakdown.Amount, total)
		}
	}

	cart := w.preview("NINE", order).Carts[0]
	check(cart.Breakdown, cart.TotalAmount.Value)
	check(cart.Meets[0].Breakdown, cart.Meets[0].TotalAmount.Value)
}
