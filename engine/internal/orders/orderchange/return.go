package orderchange

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/wire"
)

// Return is a RECOMPUTE return.
type Return struct {
	Order *orderstate.ShopOrder
	Sale  *render.StoredOrder // to which the positions refer

	Units    []int64 // by position
	Rest     bool
	Refunded *discount.Refund // by the earlier returns
}

// PriceReturn returns what each step of the sale gives the goods that remain. They cost what they would
// after a change that removes the returned ones. If no change is equivalent, they keep their discounts.
func (svc *Service) PriceReturn(ctx context.Context, c *core.Call, r Return) ([]owed.Kept, error) {
	stored, err := r.Order.Ledger()
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	if !r.coversOrder(stored) {
		return slices.Repeat([]owed.Kept{{AsPaid: true}}, len(r.Sale.Children)), nil
	}

	replaced, err := svc.loadReplaced(c, domain.ProjectOf(c, svc.core.Catalog.View()), r.Order, &wire.OrderChange{Dry: true})
	if err != nil {
		return nil, err
	}

	// A return refunds the order as it was redeemed, whatever the shop has written since.
	sold := stored
	if !stored.HasSoldGoods() {
		sold = stored.WithLines(r.Sale.PurchasedLines(), r.Sale.Order.Amount)
	}

	ch := &change{Service: svc, replaced: replaced}
	ch.Held = pricing.NewHeldOrder(ch.head(r.Order, stored), sold.WithoutCredit())

	if err := ch.loadEarlier(stored); err != nil {
		return nil, err
	}

	remaining := pricing.NewHeldOrder(ch.Held.Head, sold.AfterReturn(r.forLedger()).WithoutCredit())

	discounts, err := ch.priceKept(ctx, remaining)
	if err != nil {
		return nil, err
	}

	kept := make([]owed.Kept, len(r.Sale.Children))

	for step := range kept {
		id := r.Sale.Children[step].ID

		discount, isActive := discounts[id]
		if !isActive {
			kept[step].AsPaid = true // only an order change charges for a rollback

			continue
		}

		kept[step] = byPosition(remaining, discount, len(r.Units))
		kept[step].Unitemized += max(r.booked(step)-discount.Remaining, 0) // points that were rolled back
		keepGifts(&kept[step], remaining.Ledger, id, discount.Gifts)
	}

	return kept, nil
}

// coversOrder reports whether the sale has priced lines, an active discount, and all that is deducted
// from the order. Parcels are returned separately.
func (r Return) coversOrder(stored *ledger.Ledger) bool {
	hasDiscount := false

	for _, request := range stored.Requests {
		for _, one := range request.Redemptions {
			if one.Remaining() > 0 && r.Sale.IndexOf(one.ID) < 0 {
				return false
			}

			hasDiscount = hasDiscount || one.IsDiscount && one.IsActive()
		}
	}

	return hasDiscount && len(r.Sale.Items) > 0 && !orderstate.LacksPrice(r.Sale.Items)
}

func (r Return) forLedger() *ledger.Return {
	further := &ledger.Return{Sale: ledger.Sale{Steps: r.Sale.Steps}, Refunded: discount.Refund{Units: r.Units, Rest: r.Rest}}
	for i := range r.Sale.Children {
		further.Redemptions = append(further.Redemptions, r.Sale.Children[i].ID)
	}

	return further
}

// booked returns the amount of a step, less the earlier returns.
func (r Return) booked(step int) int64 {
	if step >= len(r.Refunded.Steps) {
		return r.Sale.Steps[step].Taken()
	}

	return r.Sale.Steps[step].Taken() - r.Refunded.Steps[step]
}

// byPosition moves a discount from the remaining lines to those of the sale.
func byPosition(remaining *pricing.HeldOrder, discount pricing.KeptDiscount, positions int) owed.Kept {
	kept := owed.Kept{Lines: make([]int64, positions), Units: discount.Units}

	for line, amount := range discount.Lines {
		switch gift := line - len(remaining.Lines); {
		case line == len(discount.Lines)-1:
			kept.Unitemized += amount
		case gift < 0:
			addByOrigin(&kept, &remaining.Ledger.Lines[remaining.Lines[line]], amount)
		default:
			kept.Add(remaining.ChargedGifts[gift].Position, amount)
		}
	}

	return kept
}

func addByOrigin(kept *owed.Kept, line *ledger.Line, amount int64) {
	share := owed.Portion{Amount: amount, Of: line.Kept()}

	for _, origin := range line.Origins {
		kept.Add(origin.Position, share.Take(origin.Units-origin.Returned))
	}

	kept.Unitemized += share.Amount
}

// keepGifts adds the cost of a redemption's gifts that the customer keeps and still earns. The return
// charges for the others.
func keepGifts(kept *owed.Kept, remaining *ledger.Ledger, id coupon.ID, earned []owed.Gift) {
	for i := range remaining.Gifts {
		gift := &remaining.Gifts[i]
		if gift.Redemption != id || gift.Placement == ledger.Listed || gift.Position == ledger.None {
			continue
		}

		var units int64

		item := orderlines.ToItem(gift.Item)
		for _, one := range earned {
			if item.IsSame(&discount.Item{ProductID: one.ProductID, SKUID: one.SKUID, SourceID: one.SourceID}) {
				units += one.Count
			}
		}

		// Without free units, this keeps what an earlier return could not collect for them.
		kept.Add(gift.Position, owed.Prorate(gift.FreeCost(), min(units, gift.Free()), gift.Free()))
	}
}
