//go:build e2e

package test

import (
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellSold: a shop has given one code to two orders while it could not ask.
func tellSold(s *surface) {
	s.voucher("SOLD-ONCE", func(v *wire.VoucherCreate) { v.Redemption = wire.RedemptionLimit{Quantity: wire.Some[int64](1)} })
	sell := func(number string) *wire.RedeemResponse {
		s.Helper()
		req := client.ForCode("SOLD-ONCE", "", &wire.Order{SourceID: number, Items: []wire.OrderItem{{ProductID: "pot", Amount: wire.Some[int64](7482)}}})
		req.Sold, req.Redeemables[0].Given = true, &wire.Given{Amount: 600, Items: []int64{600}}
		out, err := s.c.Redeem(s.ctx, req)
		s.ok(err)
		return out
	}
	if first := sell("sold-1"); first.Order.TotalDiscountAmount != 600 || first.BeyondLimit != nil {
		s.Errorf("%+v", first)
	}
	second := sell("sold-2")
	if len(second.Redemptions) != 0 || len(second.BeyondLimit) != 1 {
		s.Fatalf("%+v", second)
	}
	open := func(want int) {
		s.Helper()
		list, err := s.c.BeyondLimit(s.ctx, client.BeyondLimitQuery{Status: wire.BeyondOpen, Order: "sold-2"})
		if s.ok(err); len(list.Data) != want {
			s.Errorf("%+v", list)
		}
	}
	open(1)
	_, err := s.c.UpdateBeyondLimit(s.ctx, second.BeyondLimit[0].ID, &wire.BeyondLimitUpdate{Status: wire.BeyondDone})
	s.ok(err)
	open(0)
}
