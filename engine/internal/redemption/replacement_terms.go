package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/internal/owed"
	"github.com/scrip-engine/scrip/wire"
)

// evaluateOnTerms evaluates an order with the offers of the sale, whatever their state and limits are
// now. The caller must release the result.
func (rep *Replacement) evaluateOnTerms(ctx context.Context, order *wire.Order) (changeCheckout, error) {
	onTerms := *rep
	onTerms.Request, onTerms.ignoresLimits = &wire.OrderChange{Dry: true}, true

	ch, err := onTerms.newCheckout(order)
	if err != nil {
		return ch, err
	}

	reply, _, err := ch.decide(ctx, termsCheckout{ch})
	if err = ch.declineError(&reply, err); err != nil {
		ch.Release()
	}

	return ch, err
}

// termsCheckout is a change that is only evaluated. Its result depends on no current state.
type termsCheckout struct{ changeCheckout }

// Attempt loads and evaluates the codes once.
func (ch termsCheckout) Attempt(ctx context.Context) (Action, error) {
	if err := ch.load(ctx); err != nil {
		return 0, err
	}

	ch.excludeReplacedUsage()
	ch.setEvaluation(evaluate(&ch.Input))

	if outcome := ch.Evaluation.priced; outcome != coupon.OK {
		return 0, core.Declined(ch.Call, outcome, "")
	}

	return actionReport, nil
}

// baseline is the held order in the sizes that a change exchanges. If the terms treat a new size
// differently, that counts as settled: the exchanged units keep their price, and no others get it.
type baseline struct {
	goods           owed.Goods // from its lines to those of the change
	booked, byTerms []redemptionGrant
}

// priceBaseline evaluates the baseline of a change with the given moves.
func (ev *Evaluation) priceBaseline(ctx context.Context, moves []owed.Move) (baseline, error) {
	rep := ev.replaces

	ch, err := rep.evaluateOnTerms(ctx, ev.inNewSizes(moves))
	if err != nil {
		return baseline{}, err
	}
	defer ch.Release()

	resized := ch.Evaluation
	base := baseline{goods: ev.goodsFrom(resized.Cart.Order.Items, resized.Order), booked: rep.grantsOf(rep.Held)}

	resizing := resized.goodsSince(rep.Held)
	for i := range base.booked {
		base.booked[i].Lines = resizing.Carry(base.booked[i].Lines)
	}

	priced := resized.pricedOffers()

	for _, p := range resized.chosen {
		if offer, found := priced[p]; found {
			base.byTerms = append(base.byTerms, offer.redemptionGrant)
		}
	}

	return base, nil
}

func (ev *Evaluation) inNewSizes(moves []owed.Move) *wire.Order {
	held := ev.replaces.Held
	order := held.order()

	for _, move := range moves {
		if move.From == len(held.items) || held.items[move.From].IsSame(&ev.Cart.Order.Items[move.To]) {
			continue
		}

		resized := ev.effectiveItems()[move.To]
		resized, _ = ledger.LessUnits(resized, resized.Quantity.Or(1)-move.Count)
		resized.InitialQuantity, resized.InitialAmount = wire.Opt[int64]{}, wire.Opt[int64]{}

		switch rest, hasRest := ledger.LessUnits(order.Items[move.From], move.Count); {
		case !hasRest:
			order.Items[move.From] = resized
		case len(order.Items) < coupon.OrderItemsMax:
			order.Items[move.From] = rest
			order.Items = append(order.Items, resized)
		}
	}

	return order
}

// KeptDiscount is what a redemption gives the goods that remain after a return.
type KeptDiscount struct {
	owed.Grant
	Units     int64 // that a unit limit counts
	Remaining int64 // of the redemption, before the return
}

// PriceKept prices the goods after a return as a change to them would, but within the order's current
// redemptions. The lines of each grant are the kept items, the charged gifts and the unitemized amount.
func (rep *Replacement) PriceKept(ctx context.Context, kept *Held) (map[coupon.ID]KeptDiscount, error) {
	ch, err := rep.evaluateOnTerms(ctx, kept.order())
	if err != nil {
		return nil, err
	}
	defer ch.Release()

	if err := ch.settleAsSold(ctx); err != nil {
		return nil, err
	}

	discounts := map[coupon.ID]KeptDiscount{}

	for _, offer := range ch.Evaluation.pricedOffers() {
		rep.divideAmongRedemptions(offer, discounts)
	}

	return discounts, nil
}

// divideAmongRedemptions books the result of a code, which several requests may have redeemed.
func (rep *Replacement) divideAmongRedemptions(offer pricedOffer, discounts map[coupon.ID]KeptDiscount) {
	var (
		ids      []coupon.ID
		grants   []owed.Grant
		accounts []owed.Account
	)

	for i := range rep.previous {
		if w := &rep.previous[i]; w.isOf(offer.rec.ID.Slot, offer.rec.Ordinal) {
			ids, accounts = append(ids, w.rec.ID), append(accounts, owed.Account{Held: w.remaining})
			grants = append(grants, owed.Grant{Lines: make([]int64, len(offer.Lines))})
		}
	}

	grants[0].Lines = offer.Lines

	for i, grant := range owed.Fund(grants, accounts, 1) {
		grant.Gifts = offer.Gifts
		discounts[ids[i]] = KeptDiscount{Grant: grant, Units: offer.units, Remaining: accounts[i].Held}
	}
}
