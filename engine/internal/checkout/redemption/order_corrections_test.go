package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestDisabledCodeKeepsItsMinimum(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	code := s.offer(percentOffOrder(50), s.minimum(5000), campaignLimit("order_amount", 100000))
	s.sell(3000, withCodes(code), orderOf("o", "3*a@2000"))

	s.disable(code)
	s.wantDue(-1000, orderOf("o", "1*a@2000"))
}

func TestGiftAfterAReturnIsNotTakenForTheReturnedUnit(t *testing.T) {
	t.Parallel()

	s := newGiftShop(t)
	sale := s.sell(2160, withCodes(s.offer(percentOffOrder(10))), orderOf("o", "3*mug@800"))
	s.takeBack(720, sale, "mug", wire.PolicyKeep)

	gift := s.offer(`{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`)
	s.sell(1440, withCodes(gift), `"order":{"source_id":"o"}`)
	s.wantNothingDue()
}

func TestReturnAfterADiscountWasReplaced(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	sale := s.sell(14900, withCodes(s.offer(percentOffItems(50, "a")), s.offer(percentOffItems(10, "c"))), orderOf("o", "2*a@6000 2*b@4000 1*c@1000"))
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)
	s.takeBack(3000, sale, "a", wire.PolicyRecompute)

	s.must(s.Orders.Rollback(s.Context(), s.Keyed("first"), sale.Redemptions[0].ID, new(wire.RollbackRequest)))
	s.sell(10900, withCodes(s.offer(percentOffItems(50, "b"))), `"order":{"source_id":"o"}`)

	s.takeBack(2000, sale, "b", wire.PolicyKeep)
	s.takeBack(6000, sale, "a", wire.PolicyKeep)
}

func TestGiftStaysOnItsLineAfterAFurtherRequest(t *testing.T) {
	t.Parallel()

	s, cart := newGiftShop(t), orderOf("o", "3*mug@800 2*mug@800")
	sale := s.sell(4000, withCodes(s.offer(`{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`)), cart)
	s.sell(3900, withCodes(s.offer(amountOffOrder(100))), cart)

	for line, item := range s.order("o").Items {
		if got, want := item.Quantity.Value, sale.Order.Items[line].Quantity.Value; got != want {
			t.Errorf("line %d: quantity = %d, want %d", line, got, want)
		}
	}
}

func TestFurtherCodeSeesItemDiscountsThatFollowAGift(t *testing.T) {
	t.Parallel()

	s, cart := newGiftShop(t), orderOf("o", "1*a@4000 1*b@4000")
	s.sell(6000, withCodes(s.offer(oneFree("mug")), s.offer(percentOffItems(50, "a"))), cart)
	s.sell(4000, withCodes(s.offer(percentOffItems(50, "b"))), cart)
}
