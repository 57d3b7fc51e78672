package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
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

// priceHeld returns what the terms of the sale give the goods before the change, and those goods.
func (rep *Replacement) priceHeld(ctx context.Context) (grants []redemptionGrant, goods []owed.Line, err error) {
	ch, err := rep.evaluateOnTerms(ctx, rep.Held.order())
	if err != nil {
		return nil, nil, err
	}
	defer ch.Release()

	ev := ch.Evaluation
	priced := ev.pricedOffers()

	for _, p := range ev.chosen {
		if offer, found := priced[p]; found {
			grants = append(grants, offer.redemptionGrant)
		}
	}

	goods = articleLines(rep.Held.items, rep.Held.order().Items)

	for line, evaluated := range linesOf(ev.Cart.Order.Items) {
		goods[line].Value = evaluated.Value // only an evaluation identifies shipping and fees
	}

	return grants, withUnitemized(goods, ev.Cart.Order.Amount), nil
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
