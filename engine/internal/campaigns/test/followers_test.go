package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	onShipping   = `"action":{"discount":{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng"}}`
	isAutomatic  = `"automatic":true`
	anyOrderRule = `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1]}}}}`
)

func codeRule(operator, campaign, logic string) string {
	return `{"rules":{"logic":"` + logic + `","1":{"name":"order.applied_campaigns","conditions":{"` + operator + `":["` + campaign + `"]}}}}`
}

func (w *world) tryRuleJSON(body string) (*wire.ValidationRule, error) {
	return w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, body))
}

func TestCodeConditionNamesCampaignsOfCodes(t *testing.T) {
	w := &world{bootstraptest.New(t, 1)}
	codes := w.TenPercent("codes", "", "").ID
	promotion := w.Campaign(`{"name":"promotion","campaign_type":"PROMOTION"}`).ID

	for _, body := range []string{
		codeRule("$in", "codes", "1"), codeRule("$in", promotion, "1"), codeRule("$not_in", codes, "1"), codeRule("$in", codes, "not 1"),
	} {
		_, err := w.tryRuleJSON(body)
		w.Wants(err, wire.KeyInvalidValidationRules)
	}

	_, err := w.tryRuleJSON(codeRule("$in", codes, "1"))
	w.OK(err)
}

func TestOnlyShippingPromotionsFollowCodes(t *testing.T) {
	const key = wire.KeyInvalidValidationRules

	w := newWorld(t, 1)
	definition := codeRule("$in", w.TenPercent("codes", "", "").ID, "1")
	w.Add("codes", "TEN", "{}")

	rule, err := w.tryRuleJSON(definition)
	w.OK(err)
	assigned := `"validation_rules":["` + rule.ID + `"]`

	for _, fields := range [][2]string{
		{assigned, onShipping}, {`"automatic":false`, onShipping + "," + assigned},
		{isAutomatic + "," + assigned, perUnit}, {isAutomatic, perUnit + "," + assigned},
	} {
		_, err = w.tryPromotion("items", fields[0], fields[1])
		w.Wants(err, key)
	}

	items, err := w.tryPromotion("items", isAutomatic, perUnit)
	w.OK(err)
	tier := items.Promotion.Tiers[0].ID

	w.Wants(w.updateCampaignJSON("items", "{"+assigned+"}"), key)
	w.Wants(w.updateCampaignJSON("codes", "{"+assigned+"}"), key)

	for _, target := range []*wire.ValidationRuleAssign{{Campaign: "items"}, {Campaign: "codes"}, {PromotionTier: tier}, {Voucher: "TEN"}} {
		_, err = w.Campaigns.AssignValidationRule(w.Context(), w.Call, rule.ID, target)
		w.Wants(err, key)

		other, err := w.tryRuleJSON(anyOrderRule)
		w.OK(err)
		_, err = w.Campaigns.AssignValidationRule(w.Context(), w.Call, other.ID, target)
		w.OK(err)

		_, err = w.Campaigns.UpdateValidationRule(w.Context(), w.Call, other.ID, bootstraptest.Decode[wire.ValidationRuleUpdate](w, definition))
		w.Wants(err, key)
	}

	updateTier := func(fields string) error {
		_, err := w.Campaigns.UpdatePromotionTier(w.Context(), w.Call, tier, bootstraptest.Decode[wire.PromotionTierUpdate](w, "{"+fields+"}"))
		return err
	}

	w.Wants(updateTier(assigned), key)
	w.OK(updateTier(onShipping + "," + assigned))
	w.Wants(updateTier(perUnit), key)
	w.Wants(w.updateCampaignJSON("items", `{"automatic":false}`), key)
	w.OK(updateTier(perUnit + `,"validation_rules":[]`))

	_, err = w.tryPromotion("shipping", isAutomatic+","+assigned, onShipping)
	w.OK(err)
	_, err = w.Campaigns.CreatePromotionTier(w.Context(), w.Call, "shipping", bootstraptest.Decode[wire.PromotionTierCreate](w, `{"name":"u",`+perUnit+`}`))
	w.Wants(err, key)
}
