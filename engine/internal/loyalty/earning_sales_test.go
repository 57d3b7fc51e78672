package loyalty

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestBonusMinimumCountsSalePrices(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"shoes","campaign_type":"PROMOTION","automatic":true,"sale":true}`)

	_, err := w.Campaigns.CreatePromotionTier(t.Context(), w.Call, "shoes", bootstraptest.Decode[wire.PromotionTierCreate](t,
		`{"name":"shoes","action":{"discount":{"type":"PERCENT","percent_off":30,"effect":"APPLY_TO_ITEMS"}}}`))
	w.OK(err)

	minimum, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t,
		`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[10000]}}}}`))
	w.OK(err)

	w.club(`[{"loyalty":{"type":"FIXED","points":500},"validation_rule_id":"` + minimum.ID + `"}]`)

	var sale wire.RedeemResponse

	for i, want := range []int64{0, 500} {
		cart := fmt.Sprintf(`"customer":{"source_id":"ann"},"order":{"source_id":"o%d","items":[{"product_id":"shoe","price":10000,"quantity":%[1]d}]}`, i+1)

		estimate, err := w.loyalty.EstimatePoints(t.Context(), w.Call, "club", bootstraptest.Decode[wire.PointsEstimateRequest](t, "{"+cart+"}"))
		w.OK(err)

		if estimate.Points != want {
			t.Errorf("estimate for %d shoes = %d, want %d", i+1, estimate.Points, want)
		}

		var req wire.RedeemRequest
		w.OK(req.Decode([]byte(`{"options":{"automatic_promotions":true},` + cart + "}")))
		w.OK(w.Redemption.Redeem(t.Context(), w.Call, &req, &sale))
		w.points(want)
	}

	w.returnOne(sale.Parent.ID, "shoe")
	w.points(0)
}
