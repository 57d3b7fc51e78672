package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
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
			s := newTermsShop(t)
			codes := s.codesForAGift(rule)
			s.promotion("larger", amountOffOrder(2000))
			s.promotion("smaller", amountOffOrder(500))

			s.sell(8000, automatically, codes, orderOf("o", "1*coat@10000"))
		})
	}
}

func TestEchoedGiftDisplacesNoPromotion(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	codes := s.codesForAGift(wire.NoEffectRedeem)
	s.promotion("coats", percentOffItems(20, "coat"))
	s.sellPaid("1*coat@10000 1*sock@500", codes)

	s.wantDue(-500, `"order":{"items":[{"source_id":"coat","quantity":1,"price":10000},
		{"source_id":"cap","quantity":1,"initial_quantity":0,"price":1000}]}`)
}

func TestChangeKeepsTheSequenceOfReportedCodes(t *testing.T) {
	t.Parallel()

	const (
		freeCap        = `{"type":"UNIT","unit_off":1,"unit_type":"cap","effect":"ADD_MISSING_ITEMS"}`
		halfOfCheapest = `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1}`
	)

	s := newTermsShop(t)
	s.patchPricing(&catalog.UpdateProject{Stacking: catalog.StackingPatch{Sorting: catalog.Set(wire.SortItemsFirst)}})
	s.Product(`{"source_id":"cap","price":1000}`)

	// With promotions, the gift comes first, and the other cap costs half.
	cart := orderOf("o", "2*coat@6000 2*cap@1000")
	quote := s.price(12500, automatically, withCodes(s.offer(halfOfCheapest), s.offer(freeCap)), cart, payingSession)

	s.sell(12500, reportOf(quote.Order), cart, payingSession)
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)

	s.wantDue(-1000, orderOf("o", "2*coat@6000 1*cap@1000"), `"dry":true`)
	s.wantDue(-6000, orderOf("o", "1*coat@6000 2*cap@1000"))
}
