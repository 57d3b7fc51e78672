package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this who changes the percentage of a code, a campaign or a tier takes away its cap or
// its condition, and nobody says so.
func TestDiscountUpdatePreservesOmittedFields(t *testing.T) {
	w := newWorld(t, 1)
	f := func(now, change, want string) {
		t.Helper()
		w.shop().Create("CODE", `{"discount":`+now+`}`)
		got, err := w.update("CODE", `{"discount":`+change+`}`)
		wanted := bootstraptest.Decode[wire.Discount](t, want)
		wanted.Evaluation = wire.Some[int64](wire.Evaluation3)
		if w.ok(err); jsonOf(t, got.Discount) != jsonOf(t, wanted) {
			t.Errorf("%s and %s: %s", now, change, jsonOf(t, got.Discount))
		}
		w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "CODE"))
	}
	const order, items = `"effect":"APPLY_TO_ORDER"`, `"effect":"APPLY_TO_ITEMS"`
	const cap = `{"type":"PERCENT","percent_off":12,"amount_limit":700}`
	f(cap, `{"percent_off":20}`, `{"type":"PERCENT",`+order+`,"percent_off":20,"amount_limit":700}`)
	f(cap, `{"type":"PERCENT","percent_off":12}`, `{"type":"PERCENT",`+order+`,"percent_off":12,"amount_limit":700}`)
	f(cap, `{"amount_limit":null}`, `{"type":"PERCENT",`+order+`,"percent_off":12}`)
	f(cap, `{"type":"AMOUNT","amount_off":100}`, `{"type":"AMOUNT",`+order+`,"amount_off":100}`)
	f(`{"type":"PERCENT","percent_off":12,"amount_limit":700,"currency":"EUR"}`, `{"amount_limit":null}`, `{"type":"PERCENT",`+order+`,"percent_off":12}`)

	const bound = `{"type":"AMOUNT","amount_off":100,"applicable_to":[{"source_id":"tea"}],"buy":{"quantity":2,"of":[{"source_id":"tea"}]}}`
	const tea = `[{"object":"product","source_id":"tea"}]`
	f(bound, `{"amount_off":200}`, `{"type":"AMOUNT",`+items+`,"amount_off":200,"applicable_to":`+tea+`,"buy":{"quantity":2,"repeat":1,"of":`+tea+`}}`)
	f(bound, `{"buy":{"quantity":3}}`, `{"type":"AMOUNT",`+items+`,"amount_off":100,"applicable_to":`+tea+`,"buy":{"quantity":3,"repeat":1,"of":`+tea+`}}`)
	f(bound, `{"buy":null}`, `{"type":"AMOUNT",`+items+`,"amount_off":100,"applicable_to":`+tea+`}`)
	f(bound, `{"buy":null,"applicable_to":null}`, `{"type":"AMOUNT",`+items+`,"amount_off":100}`)
	f(`{"type":"AMOUNT","amount_off":100}`, `{"applicable_to":[{"source_id":"tea"}]}`, `{"type":"AMOUNT",`+items+`,"amount_off":100,"applicable_to":`+tea+`}`)

	const mug = `{"type":"UNIT","unit_off":1,"unit_type":"mug","product":{"id":"mug","price":100}}`
	f(mug, `{"unit_off":2}`, `{"type":"UNIT","effect":"ADD_MISSING_ITEMS","unit_off":2,"unit_type":"mug","product":{"id":"mug","price":100}}`)
	f(mug, `{"unit_type":"cap"}`, `{"type":"UNIT","effect":"ADD_MISSING_ITEMS","unit_off":1,"unit_type":"cap"}`)

	w.shop().Create("EUR", `{"discount":{"type":"PERCENT","percent_off":12,"amount_limit":700,"currency":"EUR"}}`)
	_, err := w.update("EUR", `{"discount":{"currency":"JPY"}}`)
	if w.wants(err, wire.KeyInvalidVoucher); err.(*wire.Error).Field != "discount.amount_limit" {
		t.Error(err)
	}

	w.shop().Create("PLAIN", `{"discount":{"type":"PERCENT","percent_off":12,"amount_limit":null,"buy":null,"applicable_to":null,"amounts":null}}`)
	w.shop().Campaign(`{"name":"Xmas","voucher":{"type":"DISCOUNT_VOUCHER","discount":` + cap + `}}`)
	campaign, err := w.campaigns.UpdateCampaign(t.Context(), w.c, "Xmas", bootstraptest.Decode[wire.CampaignUpdate](t, `{"voucher":{"discount":{"type":"PERCENT","percent_off":40}}}`))
	if w.ok(err); campaign.Voucher.Discount.AmountLimit != wire.Some[int64](700) || campaign.Voucher.Discount.PercentOff.Value != 4000 {
		t.Error(jsonOf(t, campaign.Voucher))
	}
	id := w.promotion("Dec", "", `{"name":"a","action":{"discount":`+cap+`}}`)[0].ID
	tier, err := w.campaigns.UpdatePromotionTier(t.Context(), w.c, id, bootstraptest.Decode[wire.PromotionTierUpdate](t, `{"action":{"discount":{"percent_off":40}}}`))
	if w.ok(err); tier.Action.Discount.AmountLimit != wire.Some[int64](700) || tier.Action.Discount.PercentOff.Value != 4000 {
		t.Error(jsonOf(t, tier))
	}
}
