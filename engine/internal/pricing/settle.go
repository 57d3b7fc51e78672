package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/wire"
)

// An order that is repriced as sold is evaluated twice on the terms of its sale: with the goods that the
// customer holds, and with the new ones. owed.Reprice derives each offer's grant from those and the
// books. The grants are then applied in place of the offers, so that cards and new codes follow them.

// SettleAsSold replaces the evaluated discounts of the sale's offers with what the customer is owed.
//
// onTerms must price another order with the offers of the sale, ignoring their limits. Its result must stay
// valid until SettleAsSold returns, which fails only if onTerms does.
func (r *Result) SettleAsSold(onTerms func(*wire.Order) (*Result, error)) (err error) {
	priced, accounts := pricedOffers(r), accountsOf(r)
	basis, change := basisWithinLimits(&r.Cart, accounts, priced)

	base := baseline{goods: change.Goods}

	if change.Scope == owed.Unchanged {
		base.booked = r.Input.Change.grantsOf(basis)
	} else if base, err = priceBaseline(&r.Cart, onTerms, change.Moves); err != nil {
		return err
	}

	if basis.IsRewritten {
		base.booked = base.byTerms
	}

	change.Goods = base.goods
	booked := sumByAccount(accounts, base.booked, len(change.Before))
	byTerms := sumByAccount(accounts, base.byTerms, len(change.Before))

	if basis != r.Input.Change.Held {
		countUnitsAsBooked(&change.Goods, booked, priced)
	}

	for _, a := range accounts {
		after := owed.Grant{Lines: make([]int64, len(change.After))}.Plus(priced[a.picked].Grant)

		offer := a.offer(booked[a], byTerms[a], after)
		base.deductLapsed(&offer, a.retained)
		offer.OnAdded = onAddedUnits(&r.Cart, priced[a.picked].step)
		offer.ListsGifts = r.Input.Change.Terms.IsReported && !r.Input.Change.IgnoresLimits
		change.Offers = append(change.Offers, offer)

		// In a return, the rest of a redemption stays on the gifts that were charged only in part.
		a.CanGrow = !r.Input.Change.IgnoresLimits
		if !a.CanGrow && basis == r.Input.Change.Held {
			a.Held = min(a.Held, booked[a].Total())
		}

		// An order without a real change keeps its redemptions, and a return cannot create any.
		if keepsRedemptions := change.Scope == owed.Unchanged && basis == r.Input.Change.Held; keepsRedemptions || !a.CanGrow {
			a.picked = nil
		}
	}

	grants := owed.Reprice(change)
	if r.Input.Change.Written != nil {
		grants = carriedGrants(&r.Cart, change.Offers)
	}

	fundGrants(r, accounts, grants, priced)

	if narrowEndedSales(accounts) {
		fundGrants(r, accounts, grants, priced)
	}

	return nil
}

// basisWithinLimits is compareWithBooks without the earlier states that the unit limits no longer allow.
func basisWithinLimits(cart *Cart, accounts []*account, priced map[*Verdict]pricedOffer) (*HeldOrder, owed.Change) {
	basis, change := compareWithBooks(cart)

	if held := cart.in.Change.Held; basis != held && lacksUnitsFor(cart.in.Change.grantsOf(basis), accounts, priced) {
		return held, changeSince(cart, held)
	}

	return basis, change
}

// lacksUnitsFor reports whether a unit limit keeps an offer below what an earlier state of the order had. Other
// orders have then taken the units that it freed.
func lacksUnitsFor(earlier []redemptionGrant, accounts []*account, priced map[*Verdict]pricedOffer) bool {
	had := map[*account]int64{}
	for _, grant := range earlier {
		had[accountOf(accounts, grant.rec)] += grant.Total()
	}

	return slices.ContainsFunc(accounts, func(a *account) bool {
		now := priced[a.picked]

		return now.step.WithholdsUnits() && now.Total() < had[a]
	})
}

// countUnitsAsBooked lowers the units of each offer whose earlier state was limited more than it would be now.
func countUnitsAsBooked(goods *owed.Goods, booked map[*account]owed.Grant, priced map[*Verdict]pricedOffer) {
	for a, had := range booked {
		if now := priced[a.picked]; had.Total() < now.Total() {
			now.units = now.unitsOf(had, goods)
			priced[a.picked] = now
		}
	}
}

// unitsOf returns how many of the offer's units a smaller grant on the same goods discounts. It goes by line,
// because their prices differ: 5.00 off one unit at 10.00 is one unit, although two more at 1.00 would add only 1.00.
func (o pricedOffer) unitsOf(smaller owed.Grant, goods *owed.Goods) int64 {
	covered, all := min(smaller.GiftCount(), o.GiftCount()), o.GiftCount()

	for line, amount := range goods.Carry(smaller.Lines) {
		if own := o.Lines[line]; own > 0 {
			units := cmp.Or(o.step.DiscountedUnits(line), goods.After[line].Count) // an order discount lists none

			covered += owed.Prorate(units, min(amount, own), own)
			all += units
		}
	}

	return owed.Prorate(o.units, covered, all)
}

// fundGrants applies as much of the grants as their accounts can be redeemed for.
func fundGrants(r *Result, accounts []*account, grants []owed.Grant, priced map[*Verdict]pricedOffer) {
	applyGrants(r, accounts, grants, priced)

	for narrowUnfunded(accounts, hasTooManyPromotions(r)) {
		applyGrants(r, accounts, grants, priced)
	}
}

// onAddedUnits returns owed.Offer.OnAdded. Per-unit promotions divide the units of a line among them.
func onAddedUnits(cart *Cart, step discount.Step) []int64 {
	if !step.Discount.Use().Competes || !step.Discount.IsPerUnit() {
		return nil
	}

	change := cart.cartChange()
	amounts := make([]int64, len(change.items)+1)

	for _, run := range step.Savings().In(change.lastUnits(change.added)) {
		amounts[run.Line] += run.Count * run.Off
	}

	return amounts
}

// baseline is the held order in the sizes that a change exchanges. If the terms treat a new size
// differently, that counts as settled: the exchanged units keep their price, and no others get it.
type baseline struct {
	goods           owed.Goods // from its lines to those of the change
	booked, byTerms []redemptionGrant

	lapsed []int64 // by line: the item discounts of a late payment that have no redemption; nil without any
}

// deductLapsed takes a percentage off the prices that the lapsed discounts left, as the quote did. Those have no terms, so
// the offer was evaluated on the list prices. With 50.00 of a lapsed sale on 100.00, 10% is 5.00 instead of 10.00.
func (b *baseline) deductLapsed(offer *owed.Offer, retained *Verdict) {
	if b.lapsed == nil || retained == nil || retained.Held.Discount == nil {
		return
	}

	excess := make([]int64, len(b.lapsed))
	for line, amount := range b.lapsed {
		excess[line] = min(retained.Held.Discount.PercentOff.Of(amount), max(offer.Before.Lines[line]-offer.Booked.Lines[line], 0))
	}

	less := func(lines, amounts []int64) []int64 {
		lines = slices.Clone(lines)
		for line, amount := range amounts {
			lines[line] = max(lines[line]-amount, 0)
		}

		return lines
	}

	offer.Before.Lines, offer.After.Lines = less(offer.Before.Lines, excess), less(offer.After.Lines, b.goods.Carry(excess))
}

// lapsedShares returns baseline.lapsed for the held lines.
func (c *Change) lapsedShares() (shares []int64) {
	for _, one := range c.Held.OverLimit {
		if !slices.Contains(c.ItemOffers, one.Code) {
			continue
		}

		if shares == nil {
			shares = make([]int64, len(c.Held.Items))
		}

		for line := range shares {
			shares[line] += one.Shares[line]
		}
	}

	return shares
}

// priceBaseline evaluates the baseline of a change with the given moves.
func priceBaseline(cart *Cart, onTerms func(*wire.Order) (*Result, error), moves []owed.Move) (baseline, error) {
	rep := cart.in.Change

	resized, err := onTerms(inNewSizes(cart, moves))
	if err != nil {
		return baseline{}, err
	}

	base := baseline{goods: goodsFrom(cart, resized.Cart.Order.Items, resized.Cart.Completed), booked: rep.grantsOf(rep.Held)}

	resizing := goodsSince(&resized.Cart, rep.Held)
	for i := range base.booked {
		base.booked[i].Lines = resizing.Carry(base.booked[i].Lines)
	}

	if lapsed := rep.lapsedShares(); lapsed != nil {
		base.lapsed = resizing.Carry(lapsed)
	}

	priced := pricedOffers(resized)

	for _, p := range resized.Applied {
		if offer, found := priced[p]; found {
			base.byTerms = append(base.byTerms, offer.redemptionGrant)
		}
	}

	return base, nil
}

func inNewSizes(cart *Cart, moves []owed.Move) *wire.Order {
	held := cart.in.Change.Held
	order := held.Order()

	for _, move := range moves {
		if move.From == len(held.items) || held.items[move.From].IsSame(&cart.Order.Items[move.To]) {
			continue
		}

		resized := cart.in.Order.Items[move.To]
		if resized.IsMeasured() {
			order.Items[move.From] = resized
			continue
		}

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

// KeptDiscounts returns what each redemption gives a settled order. The lines of each grant are its items,
// followed by the unitemized amount.
func (r *Result) KeptDiscounts() map[coupon.ID]KeptDiscount {
	discounts := map[coupon.ID]KeptDiscount{}
	for p, offer := range pricedOffers(r) {
		if len(offer.Gifts) > 0 && p.Discount != nil {
			offer.Gifts = namedAsHeld(p.Discount, offer.Gifts, r.Input.Change.heldGifts(p.Held))
		}

		r.Input.Change.divideAmongRedemptions(offer, discounts)
	}

	return discounts
}

// divideAmongRedemptions books the result of a code, which several requests may have redeemed.
func (c *Change) divideAmongRedemptions(offer pricedOffer, discounts map[coupon.ID]KeptDiscount) {
	var (
		ids      []coupon.ID
		grants   []owed.Grant
		accounts []owed.Account
	)

	for i := range c.Offers {
		if w := &c.Offers[i]; w.IsOf(offer.rec.ID.Slot, offer.rec.Ordinal) {
			ids, accounts = append(ids, w.Record.ID), append(accounts, owed.Account{Held: w.Remaining})
			grants = append(grants, owed.Grant{Lines: make([]int64, len(offer.Lines))})
		}
	}

	grants[0].Lines = offer.Lines

	for i, grant := range owed.Fund(grants, accounts, 1) {
		grant.Gifts = offer.Gifts
		discounts[ids[i]] = KeptDiscount{Grant: grant, Units: offer.units, Remaining: accounts[i].Held}
	}
}
