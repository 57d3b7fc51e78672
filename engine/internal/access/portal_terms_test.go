package access

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a card looks as if it paid all of its money anywhere and for ever, or she learns the budget of the shop.
func TestPortalShowsCardRestrictions(t *testing.T) {
	w := newPortal(t)
	w.Create("PLAIN", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.Redeem("PLAIN", annBuys)
	apiErr := func(code, want string) {
		t.Helper()
		if seen := w.enters("ann").sees(code); w.asJSON(seen.Terms) != want || seen.Refusal != nil {
			t.Errorf("she is told %s, want %s; refused: %v", w.asJSON(seen.Terms), want, seen.Refusal)
		}
	}
	n := 0
	f := func(rules, want string) string {
		t.Helper()
		n++
		code := w.ruled(fmt.Sprint("CARD-", n), rules)
		apiErr(code, want)
		return code
	}
	const general, atMost = `{"needs":[{"kind":"other"}]}`, "$less_than_or_equal"
	daily := f(condition("1", "redemption.gift.amount.daily", atMost, "3000"), `{"limits":[{"scope":"per_campaign","measure":"gift_amount","period":"day","most":3000}]}`)
	w.Redeem(daily, annBuys)
	apiErr(daily, `{"limits":[{"scope":"per_campaign","measure":"gift_amount","period":"day","most":3000,"left":2000}]}`)
	f(condition("1", "redemption.gift.amount", atMost, "900000"), `{"limits":[{"scope":"per_campaign","measure":"gift_amount"}]}`)
	f(condition("1", "campaign.orders.amount.monthly", atMost, "100"), `{"limits":[{"scope":"per_campaign","measure":"order_amount","period":"month"}]}`)
	f(condition("1", "redemption.count.per_customer.weekly", atMost, "2"), `{"limits":[{"scope":"per_customer_per_code","measure":"redemptions","period":"week","most":2}]}`)
	f(condition("1", "redemption.count.per_api_key", atMost, "2"), general)
	f(condition("1", "redemption.count", atMost, "2")+","+condition("2", "order.amount", "$more_than", "9")+`,"logic":"1 or 2"`, general)
	f(condition("1", "redemption.channel", "$is_not", `"web"`), general)
	f(condition("1", "customer.orders.count", "$less_than", "3"), general)
	f(condition("1", "customer.source_id", "$is", `"ann"`), general)
	f(condition("1", "redemption.date", "$is_not", `"2099-01-01"`), general)
	f(condition("1", "redemption.date", "$before", `"2099-01-01"`), `null`)
	f(condition("1", "customer.orders.count", "$more_than", "0"), `null`)

	_, err := w.Campaigns.PutBranch(w.Context(), w.Call, "", bootstraptest.Decode[wire.BranchPut](w, `{"name":"Harbour"}`))
	w.OK(err)
	w.Campaign(`{"name":"Own","limits":[{"scope":"per_code","period":"month","gift_amount":9000},{"scope":"per_branch","redemptions":9}],
		"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.Add("Own", "OWN", `{"holder_id":"ann"}`)
	apiErr("OWN", `{"limits":[{"scope":"per_code","measure":"gift_amount","period":"month","most":9000},{"scope":"per_branch","measure":"redemptions"}]}`)
}

// Without it she spends points on a code that she cannot use, or not for two months.
func TestRewardShowsCodeTerms(t *testing.T) {
	w := newPortal(t)
	w.Campaign(`{"name":"Club","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":50}}}`)
	w.Add("Club", "POINTS", `{"holder_id":"ann"}`)
	f := func(campaign, key, unmet string) wire.WalletReward {
		t.Helper()
		w.access.loyalty = fixedProgram{program: &wire.WalletProgram{Rewards: []wire.WalletReward{{Name: "A mug"}, {CampaignID: campaign}}}}
		seen, refused := w.enters("ann").sees("POINTS").Program.Rewards[1], ""
		if seen.Refusal != nil {
			refused = seen.Refusal.Key
		}
		if refused != key || w.asJSON(seen.Unmet) != unmet {
			t.Errorf("she is told %s", w.asJSON(seen))
		}
		return seen
	}
	budget := w.TenPercent("Budget", `,"limits":[{"scope":"per_campaign","discount_amount":100}]`, "").ID
	f(budget, "", `null`)
	w.Add("Budget", "SPENT", `{}`)
	w.Redeem("SPENT", annBuys)
	f(budget, wire.KeyBudgetExceeded, `null`)

	rule, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w,
		`{"name":"First","rules":{`+condition("1", "customer.first_order", "$is", "true")+`}}`))
	w.OK(err)
	start := w.Clock.Now().Truncate(time.Second).AddDate(0, 0, 60)
	first := `,"validation_rules":["` + rule.ID + `"]`
	later := fmt.Sprintf(`,"start_date":%q,"expiration_date":%q`, start.Format(time.RFC3339), start.Add(time.Hour).Format(time.RFC3339))
	f(w.TenPercent("First", first, "").ID, "customer_rules_violated", `[{"kind":"first_order"}]`)
	f(w.TenPercent("Both", first+later, "").ID, "voucher_not_active", `[{"kind":"first_order"}]`)
	_, err = w.Campaigns.UpdateCampaign(w.Context(), w.Call, budget, bootstraptest.Decode[wire.CampaignUpdate](w, "{"+later[1:]+"}"))
	w.OK(err)
	f(budget, "voucher_not_active", `[{"kind":"limit","limit_scope":"per_campaign"}]`)
	card := f(w.Campaign(`{"name":"Card"`+later+`,"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`).ID, "voucher_not_active", `null`)
	if int64(card.StartDate) != start.UnixMilli() || int64(card.ExpirationDate) != start.Add(time.Hour).UnixMilli() {
		t.Errorf("its dates are %s", w.asJSON(card))
	}
}

// Without it she buys four where two are discounted, cannot tell what is free, or counts on a card that no till takes.
func TestPortalCountsCodeProducts(t *testing.T) {
	w := newPortal(t)
	n := 0
	sees := func(voucher, scope string) wire.WalletCode {
		t.Helper()
		n++
		code := fmt.Sprint("CODE-", n)
		if scope != "" {
			rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t, `{"name":"`+code+`","applicable_to":{`+scope+`}}`))
			w.OK(err)
			voucher += `,"validation_rules":["` + rule.ID + `"]`
		}
		w.Create(code, `{"holder_id":"ann",`+voucher+`}`)
		return w.enters("ann").sees(code)
	}
	f := func(discount, scope, want string) {
		t.Helper()
		if got := fmt.Sprint(sees(`"discount":{`+discount+`}`, scope).Terms.Units); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	const each = `"type":"AMOUNT","amount_off":300,"effect":"APPLY_TO_ITEMS_BY_QUANTITY"`
	f(each, `"included":[{"source_id":"bag","quantity_limit":2,"aggregated_quantity_limit":3}]`, "[{most_of_each 2 [{product bag bag}]} {most 3 [{product bag bag}]}]")
	f(`"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,"buy":{"quantity":3,"repeat":5}`, "", "[{cheapest 0 []} {most 1 []} {repeat 5 []}]")
	f(`"type":"UNIT","unit_off":2,"unit_type":"gloves","effect":"ADD_MISSING_ITEMS","product":{"name":"Wool gloves"}`, "", "[{free 2 [{product gloves Wool gloves}]}]")
	if got := w.asJSON(sees(`"gift":{"amount":1500}`, `"excluded":[{"source_id":"jacket"}]`).Unmet); got != `[{"kind":"no_order"}]` {
		t.Errorf("a card whose rule names goods: %s", got)
	}
}
