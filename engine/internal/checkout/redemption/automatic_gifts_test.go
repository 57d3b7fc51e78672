package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const (
	mugPerPot = `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_MISSING_ITEMS",
		"buy":{"quantity":1,"repeat":9,"of":[{"source_id":"pot"}]}}`

	withoutMugs = `"options":{"automatic_promotions":true,"near_misses":true,"unavailable_gifts":["vase","mug"]}`
)

// newPotShop offers 4.00 off a pot, or a mug worth 8.00.
func newPotShop(t *testing.T) storefront {
	s := newGiftShop(t)
	s.promotion("pots", percentOffItems(20, "pot"))
	s.promotion("gift", mugPerPot)

	return s
}

func TestUnavailableGiftYieldsToTheNextBestOffer(t *testing.T) {
	s := newPotShop(t)

	for name, tc := range map[string]struct {
		options, lines, offers string
		total                  int64
	}{
		"available":          {automatically, "1*pot@2000", "gift:800", 2000},
		"unavailable":        {withoutMugs, "1*pot@2000", "pots:400", 1600},
		"in the cart":        {withoutMugs, "1*pot@2000 1*mug@800", "gift:800", 2000},
		"partly in the cart": {withoutMugs, "2*pot@2000 1*mug@800", "gift:800 pots:400", 3600},
	} {
		t.Log(name)

		s.wantOffers(s.price(tc.total, tc.options, orderOf(name, tc.lines)).Order, tc.offers)
		s.wantOffers(s.sell(tc.total, tc.options, orderOf(name, tc.lines)).Order, tc.offers)
	}
}

func TestUnavailableGiftLeavesThePromotionsOtherGifts(t *testing.T) {
	s := newGiftShop(t)
	s.Product(`{"source_id":"spoon","name":"Spoon","price":100}`)
	s.promotion("set", `{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[
		{"unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"},{"unit_off":1,"unit_type":"spoon","effect":"ADD_NEW_ITEMS"}]}`)

	s.wantOffers(s.sell(2000, withoutMugs, orderOf("o", "1*pot@2000")).Order, "set:100")
	s.change("set:100", withoutMugs, orderOf("o", "2*pot@2000"))
	s.wantOffers(s.price(2000, automatically, orderOf("next", "1*pot@2000")).Order, "set:900")
}

func TestUnavailableGiftIsNoNearMiss(t *testing.T) {
	s := newGiftShop(t)
	s.promotion("gift", freeMug, s.minimum(2500))

	if near := s.price(2000, withoutMugs, orderOf("o", "1*pot@2000")).Near; len(near) != 0 {
		t.Errorf("near misses = %d, want 0", len(near))
	}
}

func TestUnavailableGiftInAQuote(t *testing.T) {
	const session = `"session":{"type":"LOCK","key":"cart","paying":true}`

	cart := orderOf("o", "1*pot@2000")

	for name, options := range map[string]string{"repeated": withoutMugs, "omitted": automatically} {
		t.Run(name, func(t *testing.T) {
			s := newPotShop(t)
			s.price(1600, withoutMugs, session, cart)
			s.promotion("later", percentOffItems(90, "pot"))
			s.sell(1600, options, session, cart)
		})
	}

	t.Run("sold out since", func(t *testing.T) {
		s := newPotShop(t)
		s.price(2000, automatically, session, cart)
		s.wantOffers(s.sell(1600, withoutMugs, session, cart).Order, "pots:400")
	})
}

func TestUnavailableGiftInAChange(t *testing.T) {
	t.Run("does not join", func(t *testing.T) {
		s := newPotShop(t)
		s.sell(450, automatically, orderOf("o", "1*tea@450"))
		s.change("pots:400", withoutMugs, orderOf("o", "1*tea@450 1*pot@2000"))
	})

	t.Run("stays but does not grow", func(t *testing.T) {
		s := newPotShop(t)
		s.sell(2450, automatically, orderOf("o", "1*tea@450 1*pot@2000"))
		s.change("gift:800", withoutMugs, orderOf("o", "1*pot@2000"))
		s.change("gift:800 pots:400", withoutMugs, orderOf("o", "2*pot@2000"))
	})
}

func TestUnavailableGiftIsNotAddedForAUnitThatAnotherPromotionTook(t *testing.T) {
	s := newPotShop(t)
	s.promotion("mugs", percentOffItems(50, "mug"))
	s.promotion("welcome", freeMug)

	order := s.price(1600, withoutMugs, orderOf("o", "1*pot@2000 1*mug@800")).Order
	if order.Amount != 2800 {
		t.Errorf("amount = %d, want 2800 without a second mug", order.Amount)
	}
}

func TestDeletedProductIsNoGift(t *testing.T) {
	s := newStorefront(t)
	mug := s.Product(`{"source_id":"mug","name":"Mug","price":800}`)
	gift := `{"type":"UNIT","unit_off":1,"unit_type":"` + mug.ID + `","effect":"ADD_MISSING_ITEMS"}`

	s.promotion("gift", gift)
	code := s.offer(gift)
	s.wantOffers(s.price(2000, automatically, orderOf("before", "1*pot@2000")).Order, "gift:800")

	s.OK(s.Campaigns.DeleteProduct(s.Context(), s.Call, mug.ID))
	s.promotion("pots", percentOffItems(20, "pot"))

	order := s.sell(1600, automatically, orderOf("after", "1*pot@2000")).Order
	if s.wantOffers(order, "pots:400"); len(order.Items) != 1 {
		t.Errorf("lines = %d, want 1", len(order.Items))
	}

	s.rejects(wire.KeyNoEffect, withCodes(code), orderOf("code", "1*pot@2000"))
}
