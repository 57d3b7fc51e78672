package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// chargeGift leaves order "o" with a shirt, and with a mug of 40.00 that a return has charged for and a
// change has added to the lines.
func (s termsShop) chargeGift() *wire.RedeemResponse {
	s.Helper()

	s.Product(`{"source_id":"mug","price":4000}`)
	code := s.offer(`{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`, s.minimum(20000))

	sale := s.sell(22000, withCodes(code), orderOf("o", "1*small@2000 1*coat@20000"))
	s.takeBack(16000, sale, "coat", wire.PolicyRecompute)
	s.wantDue(0, orderOf("o", "1*medium@2000"))

	return sale
}

func TestChargedGiftOutlastsChanges(t *testing.T) {
	t.Parallel()

	shirt := orderOf("o", "1*large@2000")

	for name, run := range map[string]func(termsShop, *wire.RedeemResponse){
		"omitted, then returned": func(s termsShop, sale *wire.RedeemResponse) {
			s.wantDue(0, shirt)
			s.wantDue(0)
			s.wantDue(0, `"order":{"amount":2000,"items":[{"source_id":"small","price":2000}]}`)
			s.takeBack(4000, sale, "mug", wire.PolicyKeep)
			s.wantDue(0, shirt)
		},
		"listed, then omitted": func(s termsShop, _ *wire.RedeemResponse) {
			s.wantDue(0, orderOf("o", "1*large@2000 1*mug@4000"))
			s.wantDue(-4000, shirt)
		},
		"no units": func(s termsShop, _ *wire.RedeemResponse) {
			s.wantDue(-4000, orderOf("o", "1*large@2000 0*mug@4000"))
		},
		"marked as returned": func(s termsShop, _ *wire.RedeemResponse) {
			s.wantDue(-4000, `"order":{"items":[{"source_id":"large","price":2000},{"source_id":"mug","price":4000,"returned_quantity":1}]}`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTermsShop(t)
			run(s, s.chargeGift())
		})
	}
}

func giftOf(product string) string {
	return `{"type":"UNIT","unit_off":1,"unit_type":"` + product + `","effect":"ADD_NEW_ITEMS"}`
}

func TestCappedOfferKeepsItsGiftFree(t *testing.T) {
	t.Parallel()

	const dearer = "select 1*coat@20000 1*cap@1000 1*mug@9000 = 9000"

	for name, steps := range map[string][]string{
		"over its budget": {dearer, "change 1*coat@20000 1*mug@9000 = -1000", "change 1*coat@20000 = -9000"},
		"ended":           {"end gift", "change 1*coat@20000 1*mug@4500 = 3500"},
		"then a return":   {dearer, "RECOMPUTE cap = -1000", "RECOMPUTE coat = -20000"},
	} {
		inTermsShop(t, name, func(s termsShop) {
			s.Product(`{"source_id":"mug","price":4000}`)
			s.promotion("gift", giftOf("mug"), campaignLimit("discount_amount", 5000))

			s.wantSteps(s.sellPaid("1*coat@20000 1*cap@1000"), steps...)
			s.wantUsed("gift", 4000)
		})
	}
}

func TestEndedOfferChargesForNoFurtherGift(t *testing.T) {
	t.Parallel()

	const bagPerShoe = `{"type":"UNIT","unit_off":1,"unit_type":"bag","effect":"ADD_NEW_ITEMS","buy":{"quantity":1,"repeat":5}}`

	for name, steps := range map[string][]string{
		"earned again": {"change 2*shoe@9000 = 9000"},
		"returned":     {"KEEP bag = 0", "change 1*shoe@9000 = 0"},
	} {
		inTermsShop(t, name, func(s termsShop) {
			s.Product(`{"source_id":"bag","price":4000}`)
			code := s.offer(bagPerShoe)
			sale := s.sellPaid("1*shoe@9000", withCodes(code))

			s.disable(code)
			s.wantSteps(sale, steps...)
		})
	}
}

// A gift has the shop's IDs while it shares a line, and otherwise those of the catalog.
func TestReturnToAnEarlierStateKeepsItsGift(t *testing.T) {
	t.Parallel()

	const coat = `{"source_id":"coat","quantity":1,"price":6000}`

	s := newTermsShop(t)
	s.Product(`{"source_id":"mug","price":2000}`)

	sale := s.sell(8000, withCodes(s.offer(giftOf("mug"))),
		`"order":{"source_id":"o","items":[`+coat+`,{"product_id":"mug","quantity":1,"price":2000}]}`)

	s.wantDue(-2000, orderOf("o", "1*coat@6000"))
	s.wantDue(1000, orderOf("o", "1*coat@6000 1*cap@1000"))
	s.takeBack(1000, sale, "cap", wire.PolicyRecompute)
}
