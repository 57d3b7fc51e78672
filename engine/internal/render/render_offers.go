package render

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// An order can have 658 offers and 500 lines, so a response with automatic promotions shows the lines
// once. Each offer gets only the order's amounts.

// RenderAmountsAfter is RenderAfter without the lines and metadata. n must be at least 1. Only
// RenderFinal checks that the steps fit the order.
func (s *OrderSteps) RenderAmountsAfter(n int) (*wire.OrderCalculated, error) {
	if !s.HasOrder {
		return nil, nil
	}

	if s.amount == 0 {
		s.amount = discount.Totals(&s.Order, nil).InitialAmount
	}

	withoutLines := discount.Order{Amount: s.amount, HasAmount: true, AlreadyDiscounted: s.Order.AlreadyDiscounted}
	totals := discount.Totals(&withoutLines, s.Steps[:n])

	out := s.buffer.newOrder()
	*out = s.Head
	out.Metadata = s.buffer.metadata(nil)
	fillOrder(out, &totals)
	applyPriorDeduction(out, s.Before)

	last := &s.Steps[n-1]
	out.AppliedDiscountAmount = wire.Some(last.Order)
	out.ItemsAppliedDiscountAmount = wire.Opt[int64]{Value: last.Items, Set: last.Items != 0}
	out.TotalAppliedDiscountAmount = last.Taken()
	s.renderPayments(out, n-1, n)

	return out, nil
}

// WithoutLines returns a copy of an order that has only its identity and amounts.
func WithoutLines(order *wire.OrderCalculated) *wire.OrderCalculated {
	short := *order
	short.Items, short.Offers, short.Metadata = nil, nil, domain.MetadataOr(nil)

	return &short
}

// RenderOffers adds the offers and their adjustments to out, the final order. offers identifies each
// step, with the level of a payment already set. omitted counts the promotions that did not fit.
func (s *OrderSteps) RenderOffers(out *wire.OrderCalculated, offers []wire.AppliedOffer, omitted int) {
	out.Offers = offers

	room := s.buffer.newAdjustments(len(out.Items)) // most lines have at most one
	for i := range out.Items {
		out.Items[i].Adjustments = room[i : i : i+1]
	}

	if omitted > 0 {
		out.Notice = fmt.Sprintf("An order can have at most %d promotions, so the %d smallest were left out", coupon.PromotionsMax, omitted)
	}

	for i := range offers {
		offer, step := &offers[i], &s.Steps[i]
		offer.Amount, offer.Automatic = step.Taken(), step.Discount.Use().Automatic
		offer.Sale = step.Discount.IsSale()

		if step.Items == 0 && len(step.Units) == 0 {
			offer.Level = cmp.Or(offer.Level, wire.LevelOrder)
			continue
		}

		offer.Level = wire.LevelItem

		for line, quantity := range step.DiscountedLines() {
			item := &out.Items[line]
			item.Adjustments = append(item.Adjustments, wire.Adjustment{Offer: offer.ID, Quantity: quantity, Amount: step.Lines[line]})
		}
	}
}
