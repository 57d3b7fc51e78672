package orderchange

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// price prices the order after the change. A decline is an error. The caller must release the result.
func (rep *replaced) price(ctx context.Context, order *wire.Order) (*redemption.Repricing, error) {
	return rep.reprice(ctx, rep.Change, rep.Request, order)
}

// priceOnTerms is price with the offers of the sale, whatever their state and limits are now.
func (rep *replaced) priceOnTerms(ctx context.Context, order *wire.Order) (*redemption.Repricing, error) {
	onTerms := rep.Change
	onTerms.ListsCodes, onTerms.IgnoresLimits = false, true

	return rep.reprice(ctx, onTerms, &wire.OrderChange{Dry: true}, order)
}

func (rep *replaced) reprice(ctx context.Context, change pricing.Change, req *wire.OrderChange, order *wire.Order) (*redemption.Repricing, error) {
	checkout, err := rep.checkoutRequest(req, order)
	if err != nil {
		return nil, err
	}

	isStaged, err := rep.Order.IsPricedInStages()
	if err != nil {
		return nil, domain.HistoryError(rep.call, err)
	}

	hasPromotions := slices.ContainsFunc(rep.Offers, func(w pricing.HeldOffer) bool { return w.Automatic })

	return rep.service.redemption.Reprice(ctx, rep.call, checkout, &redemption.Replacement{
		Change:       change,
		Order:        rep.Order,
		Group:        rep.Group,
		Key:          rep.key,
		Status:       rep.status,
		TierIDs:      rep.automaticTiers(),
		WasAutomatic: hasPromotions || isStaged || rep.hasLosingCampaign(),
		KeepsSale:    rep.keepsSale(),
		IsDry:        req.Dry,
		Settle:       rep.settle,
	})
}

// checkoutRequest returns the redemption of the changed order.
func (rep *replaced) checkoutRequest(req *wire.OrderChange, order *wire.Order) (*wire.RedeemRequest, error) {
	out := &wire.RedeemRequest{
		Order:       order,
		Redeemables: rep.redeemables(req),
		Session:     req.Session,
		TrackingID:  req.TrackingID,
		Metadata:    req.Metadata,
		Sold:        req.Sold,
	}

	out.Options.AutomaticPromotions = req.Options.AutomaticPromotions
	if gifts := req.Options.UnavailableGifts; gifts != nil {
		out.Options.UnavailableGifts = *gifts
	}

	if id := rep.customer(rep.service); id != (coupon.ID{}) {
		out.Customer = &wire.Customer{ID: rep.service.domain.CustomerID(id)}
	}

	for i := range out.Redeemables {
		if out.Redeemables[i].Reward != (wire.RewardUse{}) {
			return nil, core.Field(rep.call, wire.KeyNotSupported, fmt.Sprintf("redeemables[%d].reward", i),
				"An order change cannot spend more points. To keep a payment with points, name its card without reward")
		}
	}

	return out, nil
}

// redeemables returns the order's codes after a change.
func (rep *replaced) redeemables(req *wire.OrderChange) (all []wire.Redeemable) {
	e := rep.service

	if req.Redeemables.Set {
		return req.Redeemables.Value
	}
	for i := range rep.Offers {
		rec := &rep.Offers[i].Record
		if slices.ContainsFunc(rep.Offers[:i], func(w pricing.HeldOffer) bool { return w.IsOf(rec.ID.Slot, rec.Ordinal) }) {
			continue // redeemed by several requests
		}
		if rep.Offers[i].Automatic && !req.Sold {
			continue // selection decides on it
		}
		one := wire.Redeemable{Object: wire.ObjectVoucher, ID: e.domain.VoucherID(rec.ID.Slot, rec.Ordinal)}
		if offerterms.IsPromotion(e.core.Catalog.View().Campaign(rec.Campaign)) {
			one = wire.Redeemable{Object: wire.ObjectPromotionTier, ID: e.domain.TierID(rep.Group, rec)}
		}
		all = append(all, one)
	}
	return all
}

// customer returns the order's customer, or zero if they were erased.
func (rep *replaced) customer(e *Service) (who coupon.ID) {
	for i := range rep.Offers {
		if who == (coupon.ID{}) {
			who = rep.Offers[i].Record.Customer
		}
	}
	for _, s := range rep.empty {
		who = cmp.Or(who, s.Parent.Customer)
	}
	return e.orderState.ExistingCustomer(who)
}

// settle gives a changed order what its customer is owed.
func (rep *replaced) settle(ctx context.Context, result *pricing.Result) error {
	var before *redemption.Repricing

	err := result.SettleAsSold(func(order *wire.Order) (_ *pricing.Result, err error) {
		if before, err = rep.priceOnTerms(ctx, order); err != nil {
			return nil, err
		}

		return before.Result(), nil
	})

	if before != nil {
		before.Release()
	}

	return err
}

// priceKept prices the goods after a return as a change to them would, but within the order's current
// redemptions. The lines of each grant are the kept items, the charged gifts and the unitemized amount.
func (rep *replaced) priceKept(ctx context.Context, kept *pricing.HeldOrder) (map[coupon.ID]pricing.KeptDiscount, error) {
	priced, err := rep.priceOnTerms(ctx, kept.Order())
	if err != nil {
		return nil, err
	}
	defer priced.Release()

	if err := rep.settle(ctx, priced.Result()); err != nil {
		return nil, err
	}

	return priced.Result().KeptDiscounts(), nil
}

// totalOf returns what remains to pay after all discounts, cards and over-limit amounts.
func totalOf(r *pricing.Result) int64 {
	return r.Cart.Stack.Result().TotalAmount - r.OverLimit().Total()
}
