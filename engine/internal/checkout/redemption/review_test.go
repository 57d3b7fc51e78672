package redemption_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

type jsonEndpoint func(body string) (any, error)

func createEndpoint[In, Out any](w *world, call func(context.Context, core.Call, *In) (Out, error)) jsonEndpoint {
	return func(body string) (any, error) {
		return call(w.Context(), w.Call, bootstraptest.Decode[In](w, "{"+body+"}"))
	}
}

func objectEndpoint[In, Out any](w *world, call func(context.Context, core.Call, string, *In) (Out, error), id string) jsonEndpoint {
	return createEndpoint(w, func(ctx context.Context, c core.Call, req *In) (Out, error) { return call(ctx, c, id, req) })
}

func TestDefectiveOffersAreRejected(t *testing.T) {
	t.Parallel()
	const (
		half      = `"discount":{"type":"PERCENT","percent_off":50}`
		template  = `"voucher":{"type":"DISCOUNT_VOUCHER",` + half + `}`
		action    = `"name":"tier","action":{` + half + `}`
		limits    = `"limits":[{"scope":"per_code","redemptions":9,"customers":2}]`
		workweek  = `"start_date":"2091-01-01T00:00:00Z","expiration_date":"2091-01-05T00:00:00Z"`
		sundays   = workweek + `,"validity_day_of_week":[0]`
		between   = `"1":{"name":"order.amount","conditions":{"$more_than":[100]}},"2":{"name":"order.amount","conditions":{"$less_than":[50]}}`
		returnOne = `"items":[{"product_id":"pot"}]`
	)
	w := newWorld(t, 1)
	w.Create("HALF", `{`+half+`}`)
	w.Campaign(`{"name":"week",` + template + `,` + workweek + `}`)
	w.Campaign(`{"name":"sale","campaign_type":"PROMOTION"}`)
	sale := w.mustRedeem(naming("HALF"), basket("1", "pot 9 1000"))
	voucher, campaign := objectEndpoint(w, w.Vouchers.CreateVoucher, ""), createEndpoint(w, w.Campaigns.CreateCampaign)
	tier, rule := objectEndpoint(w, w.Campaigns.CreatePromotionTier, "sale"), createEndpoint(w, w.Campaigns.CreateValidationRule)
	refund := objectEndpoint(w, w.Orders.Return, sale.Redemptions[0].ID)
	someTier, err := tier(action)
	w.OK(err)
	someRule, err := rule(`"rules":{` + between + `,"logic":"1 or 2"}`)
	w.OK(err)

	for _, tc := range []struct {
		send  jsonEndpoint
		body  string
		field string // empty if the request is sound
	}{
		{voucher, half + `,"duration":"repeating","duration_in_months":3`, "duration"},
		{voucher, half + `,"duration":"forever","duration_in_months":null,"colour":"red"`, ""},
		{voucher, `"discount":{"type":"PERCENT","percent_off":5,"buy":{"quantity":2,"amount":900}}`, "discount.buy.amount"},
		{voucher, `"discount":{"type":"PERCENT","percent_off":5},"bundle":[{"quantity":2}]`, "bundle"},
		{voucher, `"discount":{"type":"PERCENT","percent_off":5,"applicable_to":[{"id":"a","quantity_limit":1}]}`, "discount.applicable_to[0].quantity_limit"},
		{voucher, half + `,` + sundays, "validity_day_of_week"},
		{voucher, half + `,` + workweek + `,"validity_day_of_week":[2]`, ""},
		{voucher, `"campaign":"week","start_date":"2092-01-01T00:00:00Z"`, "start_date"},
		{objectEndpoint(w, w.Vouchers.UpdateVoucher, "HALF"), `"billing_cycles":3`, "billing_cycles"},
		{campaign, `"name":"homes",` + template + `,"limits":[{"scope":"per_code","redemptions":9,"households":2}]`, "limits[0].households"},
		{campaign, `"name":"a",` + template + `,` + limits, "limits[0].customers"},
		{campaign, `"name":"b",` + template + `,` + sundays, "validity_day_of_week"},
		{campaign, `"name":"c","campaign_type":"PROMOTION","promotion":{"tiers":[{` + action + `,` + sundays + `}]}`, "promotion.tiers[0].validity_day_of_week"},
		{objectEndpoint(w, w.Campaigns.UpdateCampaign, "week"), limits, "limits[0].customers"},
		{objectEndpoint(w, w.Campaigns.UpdateCampaign, "week"), `"validity_day_of_week":[0]`, "validity_day_of_week"},
		{tier, action + `,` + limits, "limits[0].customers"},
		{tier, action + `,` + sundays, "validity_day_of_week"},
		{objectEndpoint(w, w.Campaigns.UpdatePromotionTier, someTier.(*wire.PromotionTier).ID), limits, "limits[0].customers"},
		{rule, `"rules":{` + between + `}`, "rules"},
		{objectEndpoint(w, w.Campaigns.UpdateValidationRule, someRule.(*wire.ValidationRule).ID), `"rules":{` + between + `}`, "rules"},
		{refund, returnOne + `,"amount":100`, "amount"},
		{refund, returnOne + `,"handling_fee":100,"dry":true`, "handling_fee"},
		{refund, returnOne + `,"restocking_fee":100`, "restocking_fee"},
		{refund, returnOne + `,"restocking_fee":0`, ""},
	} {
		out, err := tc.send(tc.body)
		if tc.field != "" {
			if rejection := new(wire.Error); !errors.As(err, &rejection) || rejection.Field != tc.field {
				w.Errorf("%s: got %v, want an error for %s", tc.body, err, tc.field)
			}
			continue
		}
		if err != nil || strings.Contains(jsonOf(w, out), `"notices":`) {
			w.Errorf("%s: got %s, %v, want no notice", tc.body, jsonOf(w, out), err)
		}
	}
}
