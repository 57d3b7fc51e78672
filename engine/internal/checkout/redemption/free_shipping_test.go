package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

var shippedOrder = orderOf("o", "1*jacket@6000 1*shirt@2000 1*"+discount.ShippingUnit+"@500")

func (s storefront) wantOneShipment(order *wire.OrderCalculated) {
	s.Helper()

	if len(order.Items) != 3 || order.Items[2].Quantity.Value != 1 || order.Amount != 8500 {
		s.Errorf("the order has %d lines for %d, want the 3 that were sent for 8500", len(order.Items), order.Amount)
	}
}

func TestFreeShippingAddsNoShipment(t *testing.T) {
	t.Parallel()

	const (
		alwaysAdds = `{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_NEW_ITEMS"}`
		twoUnits   = `{"type":"UNIT","unit_off":2,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}`
		allOff     = `{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"prod_5h1pp1ng"}]}`
	)

	for name, offers := range map[string]struct{ promotions, codes []string }{
		"promotion and code":      {[]string{waiveShipping}, []string{waiveShipping}},
		"two promotions":          {[]string{waiveShipping, waiveShipping}, nil},
		"two codes":               {nil, []string{waiveShipping, waiveShipping}},
		"code after a percentage": {nil, []string{allOff, waiveShipping}},
		"code with new items":     {nil, []string{alwaysAdds}},
		"promotion of new items":  {[]string{alwaysAdds}, nil},
		"two units":               {nil, []string{twoUnits}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			s := newStorefront(t)
			request := []string{automatically, shippedOrder}

			for _, discount := range offers.promotions {
				s.promotion(s.newName(), discount, s.minimum(5000))
			}

			var codes []string
			for _, discount := range offers.codes {
				codes = append(codes, s.offer(discount, s.minimum(5000)))
			}
			if codes != nil {
				request = append(request, withCodes(codes...))
			}

			s.wantOneShipment(s.price(8000, request...).Order)

			sale := s.sell(8000, request...)
			s.wantOneShipment(sale.Order)

			if len(sale.Redemptions) != 1 {
				t.Errorf("%d offers were redeemed, want 1", len(sale.Redemptions))
			}

			s.takeBack(5500, sale, "jacket", wire.PolicyRecompute)
		})
	}
}

func TestSecondFreeShippingCodeHasNoEffect(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	first, second := s.offer(waiveShipping), s.offer(waiveShipping)

	s.wantOneShipment(s.sell(8000, withCodes(first, second), shippedOrder).Order)

	s.rejects(wire.KeyNoEffect, withCodes(second), shippedOrder)

	if used := s.Voucher(second).Redemption.RedeemedQuantity; used != 0 {
		t.Errorf("uses of the second code = %d, want 0", used)
	}
}

func TestReturnOfFreeShippingRefundsItsTax(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	s.promotion("shipping", waiveShipping)

	const order = `"order":{"source_id":"o","amount":6600,"items":[{"source_id":"jacket","quantity":1,"price":6000},
		{"source_id":"prod_5h1pp1ng","quantity":1,"price":500,"exclusive_tax_amount":100}]}`

	sale := s.sell(6100, automatically, withCodes(s.offer(waiveShipping)), order)
	s.takeBack(100, sale, discount.ShippingUnit, wire.PolicyKeep)
}
