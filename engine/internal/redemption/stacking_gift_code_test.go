package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// codesForAGift returns a code that adds a cap and one for caps, in a shop that applies two discounts.
func (s termsShop) codesForAGift(noEffectRule string) string {
	rules := catalog.StackingPatch{Applicable: catalog.Set[int64](2), NoEffect: catalog.Set(noEffectRule)}
	s.patchPricing(&catalog.UpdateProject{Stacking: rules})
	s.Product(`{"source_id":"cap","price":1000}`)

	return withCodes(s.offer(giftOf("cap")), s.offer(percentOffItems(50, "cap")))
}

func TestCodeForAGiftLiftsNoStackingRule(t *testing.T) {
	t.Parallel()

	for _, rule := range []string{wire.NoEffectRedeem, wire.NoEffectSkip} {
		t.Run(rule, func(t *testing.T) {
			s := newTermsShop(t, wire.RepricingAsSold)
			codes := s.codesForAGift(rule)
			s.promotion("larger", amountOffOrder(2000))
			s.promotion("smaller", amountOffOrder(500))

			s.sell(8000, automatically, codes, orderOf("o", "1*coat@10000"))
		})
	}
}

func TestEchoedGiftDisplacesNoPromotion(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t, wire.RepricingAsSold)
	codes := s.codesForAGift(wire.NoEffectRedeem)
	s.promotion("coats", percentOffItems(20, "coat"))
	s.sellPaid("1*coat@10000 1*sock@500", codes)

	s.wantDue(-500, `"order":{"items":[{"source_id":"coat","quantity":1,"price":10000},
		{"source_id":"cap","quantity":1,"initial_quantity":0,"price":1000}]}`)
}
