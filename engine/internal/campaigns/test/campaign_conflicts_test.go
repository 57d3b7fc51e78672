package test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	fiveOff      = `{"type":"AMOUNT","amount_off":500}`
	fiveEurosOff = `{"type":"AMOUNT","amount_off":500,"currency":"EUR"}`
	largeBudget  = `,"limits":[{"scope":"per_campaign","discount_amount":100000}]`
	threeMonths  = `,"limits":[{"scope":"per_customer_per_campaign","duration_in_months":3}]`
	fromFifty    = `"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[5000]}}`
)

// wantConflict checks for one notice that contains want, or for none if want is empty.
func wantConflict(t *testing.T, notices []string, want string) {
	t.Helper()

	if len(notices) != min(len(want), 1) || !strings.Contains(strings.Join(notices, ""), want) {
		t.Errorf("notices = %q, want %q", notices, want)
	}
}

func (w *world) createRule(body string) string {
	w.Helper()

	rule, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, body))
	w.OK(err)

	return rule.ID
}

func TestConflictingTermsGetNotices(t *testing.T) {
	const (
		buyThree = `{"type":"PERCENT","percent_off":10,"buy":{"quantity":3}}`
		offMugs  = `{"type":"PERCENT","percent_off":10,"applicable_to":[{"source_id":"mug"}]}`
		mondays  = `"1":{"name":"redemption.day_of_week","conditions":{"$in":[1]}}`
	)

	w := newWorld(t, 1)

	for name, tc := range map[string]struct{ discount, uses, campaign, rule, want string }{
		"foreign discount":    {discount: fiveEurosOff},
		"foreign with budget": {discount: fiveEurosOff, campaign: largeBudget, want: "budgets count only USD"},
		"foreign with rule budget": {discount: fiveEurosOff, want: "budgets count only USD",
			rule: `"1":{"name":"campaign.orders.amount_discounted","conditions":{"$less_than_or_equal":[9000]}}`},
		"foreign with minimum":     {discount: fiveEurosOff, rule: fromFifty, want: "no amount in that currency"},
		"foreign with alternative": {discount: fiveEurosOff, rule: fromFifty + `,"2":{"name":"order.items.count","conditions":{"$more_than":[2]}},"logic":"1 or 2"`},
		"foreign with own minimum": {discount: fiveEurosOff,
			rule: `"1":{"name":"order.amount","conditions":{"$more_than":[9]},"amounts":[{"currency":"EUR","conditions":{"$more_than":[9]}}]}`},

		"budget of one use":         {campaign: `,"limits":[{"scope":"per_campaign","discount_amount":500}]`},
		"budget below one use":      {campaign: `,"limits":[{"scope":"per_campaign","discount_amount":499}]`, want: "smaller than one discount"},
		"order limit at minimum":    {campaign: `,"limits":[{"scope":"per_campaign","order_amount":5000}]`, rule: fromFifty},
		"order limit below minimum": {campaign: `,"limits":[{"scope":"per_campaign","order_amount":4999}]`, rule: fromFifty, want: "below the minimum order"},

		"buy three of three": {discount: buyThree, rule: `"1":{"name":"order.items.count","conditions":{"$less_than":[4]}}`},
		"buy three of two":   {discount: buyThree, rule: `"1":{"name":"order.items.count","conditions":{"$less_than":[3]}}`, want: "higher amount or quantity"},
		"price above maximum": {discount: `{"type":"FIXED","fixed_amount":5000}`, want: "saves nothing",
			rule: `"1":{"name":"order.amount","conditions":{"$less_than":[5000]}}`},
		"other product excluded": {discount: offMugs, rule: `"1":{"name":"order.items.none","conditions":{"$in":["pot"]}}`},
		"own product excluded":   {discount: offMugs, rule: `"1":{"name":"order.items.none","conditions":{"$in":["mug"]}}`, want: "excludes the products"},

		"shared weekday":    {campaign: `,"validity_day_of_week":[1,2]`, rule: mondays},
		"no shared weekday": {campaign: `,"validity_day_of_week":[2]`, rule: mondays, want: "no future time"},

		"subscription":            {campaign: threeMonths, uses: `{"quantity":3}`},
		"single-use subscription": {campaign: threeMonths, uses: `{}`, want: "usage limit of 1"},
		"two uses per subscriber": {campaign: threeMonths, uses: `{"quantity":null,"per_customer":2}`, want: "usage limit of 2"},
		"end as deadline":         {campaign: threeMonths + `,"expiration_date":"2090-01-01"`, want: "stops the renewals"},
		"end during renewals":     {campaign: threeMonths + `,"join_by":"2090-01-01","expiration_date":"2090-03-01"`, want: "stops the renewals"},
		"end after renewals":      {campaign: threeMonths + `,"join_by":"2090-01-01","expiration_date":"2090-04-01"`},
		"deadline without months": {campaign: `,"join_by":"2090-01-01"`, want: "no duration in months"},
	} {
		t.Run(name, func(t *testing.T) {
			if tc.rule != "" {
				tc.campaign += `,"validation_rules":["` + w.createRule(`{"rules":{`+tc.rule+`}}`) + `"]`
			}

			created := w.Campaign(fmt.Sprintf(`{"name":%q%s,"voucher":{"type":"DISCOUNT_VOUCHER","discount":%s,"redemption":%s}}`,
				name, tc.campaign, cmp.Or(tc.discount, fiveOff), cmp.Or(tc.uses, `{"quantity":null}`)))
			wantConflict(t, created.Notices, tc.want)
			wantConflict(t, w.Add(name, "", `{}`).Notices, tc.want)

			preflight, err := w.Reports.Preflight(t.Context(), w.Call, name, &wire.PreflightRequest{Orders: []wire.Order{{Amount: wire.Some[int64](100)}}})
			w.OK(err)
			wantConflict(t, preflight.Notices, tc.want)
		})
	}
}

func TestEditsThatCauseConflictsGetNotices(t *testing.T) {
	const declined = "Orders in EUR"

	w, ctx := newWorld(t, 1), t.Context()
	w.Campaign(`{"name":"codes","voucher":{"type":"DISCOUNT_VOUCHER","discount":` + fiveEurosOff + `}}`)
	w.Create("ALONE", `{"discount":`+fiveEurosOff+`}`)
	tier := w.Campaign(`{"name":"tiers","campaign_type":"PROMOTION","promotion":{"tiers":[{"name":"five","action":{"discount":` + fiveEurosOff + `}}]}}`).Promotion.Tiers[0]

	campaign, err := w.Campaigns.UpdateCampaign(ctx, w.Call, "tiers", bootstraptest.Decode[wire.CampaignUpdate](t, `{`+largeBudget[1:]+`}`))
	w.OK(err)
	wantConflict(t, campaign.Notices, `Tier "five": `+declined)

	renamed, err := w.Campaigns.UpdatePromotionTier(ctx, w.Call, tier.ID, &wire.PromotionTierUpdate{Name: wire.Some("5")})
	w.OK(err)
	wantConflict(t, renamed.Notices, declined)

	id := w.createRule(`{"rules":{` + fromFifty + `}}`)
	for _, target := range []wire.ValidationRuleAssign{{Campaign: "codes"}, {Voucher: "ALONE"}, {PromotionTier: tier.ID}} {
		assignment, err := w.Campaigns.AssignValidationRule(ctx, w.Call, id, &target)
		w.OK(err)
		wantConflict(t, []string{assignment.Notice}, declined)
	}

	rule, err := w.Campaigns.UpdateValidationRule(ctx, w.Call, id, &wire.ValidationRuleUpdate{Name: wire.Some("minimum")})
	w.OK(err)
	wantConflict(t, rule.Notices, `Campaign "codes": `+declined)

	code, err := w.Vouchers.UpdateVoucher(ctx, w.Call, "ALONE", &wire.VoucherUpdate{AdditionalInfo: wire.Some("flyer")})
	w.OK(err)
	wantConflict(t, code.Notices, declined)
}

func TestCardWithProductRuleGetsANotice(t *testing.T) {
	w := newWorld(t, 1)
	product := w.Product(`{"source_id":"mug","name":"Mug"}`)
	rule := w.createRule(`{"applicable_to":{"excluded":[{"object":"product","id":"` + product.ID + `"}]}}`)

	cards := w.Campaign(`{"name":"cards","validation_rules":["` + rule + `"],"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	wantConflict(t, cards.Notices, "cards do not support")
}
