package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	saleFlags = `"automatic":true,"sale":true`
	perUnit   = `"action":{"discount":{"type":"PERCENT","percent_off":30,"effect":"APPLY_TO_ITEMS"}}`
)

func (w *world) tryPromotion(name, fields, tier string) (*wire.Campaign, error) {
	body := fmt.Sprintf(`{"name":%q,"campaign_type":"PROMOTION",%s,"promotion":{"tiers":[{"name":"t",%s}]}}`, name, fields, tier)

	return w.Campaigns.CreateCampaign(w.Context(), w.Call, bootstraptest.Decode[wire.CampaignCreate](w, body))
}

func (w *world) newSale(name, tier string) (tierID string) {
	w.Helper()

	sale, err := w.tryPromotion(name, saleFlags, tier)
	w.OK(err)

	return sale.Promotion.Tiers[0].ID
}

// rejectsSaleTier tries every way to give a sale a tier with some fields.
func (w *world) rejectsSaleTier(name, fields, key string) (tierID string) {
	w.Helper()

	_, err := w.tryPromotion(name, saleFlags, fields)
	w.Wants(err, key)

	tierID = w.newSale(name, perUnit)

	_, err = w.Campaigns.CreatePromotionTier(w.Context(), w.Call, name, bootstraptest.Decode[wire.PromotionTierCreate](w, `{"name":"u",`+fields+`}`))
	w.Wants(err, key)

	_, err = w.Campaigns.UpdatePromotionTier(w.Context(), w.Call, tierID, bootstraptest.Decode[wire.PromotionTierUpdate](w, `{`+fields+`}`))
	w.Wants(err, key)

	_, err = w.tryPromotion("plain "+name, `"automatic":true`, fields)
	w.OK(err)
	w.Wants(w.updateCampaignJSON("plain "+name, `{"sale":true}`), key)

	return tierID
}

func TestSaleMustBeAutomatic(t *testing.T) {
	w := newWorld(t, 1)

	_, err := w.tryPromotion("sale", `"sale":true`, perUnit)
	w.Wants(err, wire.KeyInvalidCampaignParams)

	w.newSale("sale", perUnit)
	w.Wants(w.updateCampaignJSON("sale", `{"automatic":false}`), wire.KeyInvalidCampaignParams)
	w.OK(w.updateCampaignJSON("sale", `{"automatic":false,"sale":null}`))
	w.Wants(w.updateCampaignJSON("sale", `{"sale":true}`), wire.KeyInvalidCampaignParams)
}

func TestSaleTiersPriceEachUnit(t *testing.T) {
	w := newWorld(t, 1)

	for name, discount := range map[string]string{
		"order":    `"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ORDER"`,
		"cheapest": `"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_CHEAPEST"`,
		"cap":      `"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","amount_limit":500,"aggregated_amount_limit":null`,
		"buy":      `"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","buy":{"quantity":2}`,
		"per line": `"type":"AMOUNT","amount_off":100,"effect":"APPLY_TO_ITEMS"`,
		"bundle":   `"type":"FIXED","fixed_amount":100,"bundle":[{"quantity":2}]`,
		"gift":     `"type":"UNIT","unit_off":1,"unit_type":"mug"`,
	} {
		w.rejectsSaleTier(name, `"action":{"discount":{`+discount+`}}`, wire.KeyInvalidPayload)
	}
}

func TestSaleRulesIgnoreTheCart(t *testing.T) {
	const (
		key       = wire.KeyInvalidValidationRules
		onChannel = `{"rules":{"1":{"name":"order.metadata","property":"channel","conditions":{"$is":["app"]}}}}`
	)

	w := newWorld(t, 1)

	create := func(definition string) string {
		rule, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, definition))
		w.OK(err)

		return rule.ID
	}

	for name, definition := range map[string]string{
		"amount":   `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[100]}}}}`,
		"count":    `{"rules":{"1":{"name":"order.items.count","conditions":{"$more_than":[1]}}}}`,
		"cheapest": `{"applicable_to":{"included":[{"object":"product","source_id":"tea","effect":"APPLY_TO_CHEAPEST"}]}}`,
	} {
		rule := create(definition)
		assigned := `"validation_rules":["` + rule + `"]`
		tier := w.rejectsSaleTier(name, perUnit+","+assigned, key)

		_, err := w.tryPromotion("other", saleFlags+","+assigned, perUnit)
		w.Wants(err, key)
		w.Wants(w.updateCampaignJSON(name, "{"+assigned+"}"), key)

		for _, target := range []*wire.ValidationRuleAssign{{Campaign: name}, {PromotionTier: tier}} {
			_, err = w.Campaigns.AssignValidationRule(w.Context(), w.Call, rule, target)
			w.Wants(err, key)

			allowed := create(onChannel)
			_, err = w.Campaigns.AssignValidationRule(w.Context(), w.Call, allowed, target)
			w.OK(err)

			_, err = w.Campaigns.UpdateValidationRule(w.Context(), w.Call, allowed, bootstraptest.Decode[wire.ValidationRuleUpdate](w, definition))
			w.Wants(err, key)
		}
	}
}
