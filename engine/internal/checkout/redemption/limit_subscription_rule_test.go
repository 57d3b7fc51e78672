package redemption_test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestSubscriptionWithRuleLastsItsMonths(t *testing.T) {
	const month = 31 * 24 * time.Hour

	s := newLimitedSale(t, halfOffOrder, threeMonths)
	minimum := `{"name":"minimum","rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1000]}}}}`
	rule, err := s.Campaigns.CreateValidationRule(t.Context(), s.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t, minimum))
	s.OK(err)
	s.Add("sale", "RULED", `{"validation_rules":["`+rule.ID+`"]}`)

	_, err = s.Try("", "RULED", saleCart("subscriber", 1, 500))
	s.Wants(err, wire.KeyOrderRulesViolated)

	for payment := 1; payment <= 3; payment++ {
		order := s.Redeem("RULED", saleCart("subscriber", 1, 2000)).Order
		if order.TotalAmount != 1000 {
			t.Errorf("payment %d: total = %d, want 1000", payment, order.TotalAmount)
		}

		s.Advance(month)
	}

	_, err = s.Try("", "RULED", saleCart("subscriber", 1, 2000))
	s.Wants(err, wire.KeyVoucherExpired)
}
