package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// The order already has its one offer of an exclusive category, so a second cannot apply.
func TestOfferOverItsLimitExcludesNoPayment(t *testing.T) {
	s := newStorefront(t)
	s.setStacking(catalog.StackingPatch{ExclusiveCategories: catalog.Set([]string{"sale"})})
	s.promotion("first", amountOffOrder(100), `"category":"sale"`)
	second := s.offer(amountOffOrder(200), `"category":"sale"`)
	s.Create("CARD", `{"gift":{"amount":300}}`)

	order := orderOf("o", "1*hat@1000")
	s.sell(900, automatically, order)

	skipped := s.price(600, withCodes(second, "CARD"), order, `"options":{"application_mode":"PARTIAL"}`).Skipped
	if len(skipped) != 1 || skipped[0].Result.Details.Key != wire.SkipExclusiveLimit {
		t.Errorf("skipped = %+v, want only the second offer, with %s", skipped, wire.SkipExclusiveLimit)
	}
}
