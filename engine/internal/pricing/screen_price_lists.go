package pricing

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// rankPriceLists records the units on which a row of a price list gives way to another list. Screening applies that.
func (r *Result) rankPriceLists(tiers []*Verdict) {
	rows := contestedRows(&r.Cart, &r.memory.bids, len(tiers), func(i int) *Offer { return &tiers[i].Offer })
	if len(rows) == 0 {
		return
	}

	r.hasContestedRows = true

	s := newScreener(r)
	s.limiter.pendingUsage.Reset()

	trial := new(Verdict)

	for i := range rows {
		s.screenRow(&rows[i], tiers[rows[i].position], trial)
	}

	overrule(&r.Cart, rows)

	for i := range rows {
		row, p := &rows[i], tiers[rows[i].position]
		p.Selection.ruling = row.ruling

		// A changed order keeps the prices of its sale.
		if change := r.Cart.cartChange(); p.Held != nil {
			p.Selection.overruled = r.Cart.Stack.Runs().In(p.Selection.overruled).NotIn(change.allButLast(change.added)).Set()
		}
	}
}

// screenRow sets the discount and budget of a row that can apply at list prices. It checks a copy in trial, because p is
// screened again in its turn.
func (s screener) screenRow(row *listedRow, p, trial *Verdict) {
	switch {
	case p.Held != nil && (p.IsRunning() || !p.Discount.IsPerUnit()):
		row.discount, row.budget, row.closed = p.Discount, money.AmountMax, s.cart.closedTo(p)
	case p.Held == nil && p.IsAutomaticTier():
		trial.reset()
		trial.copyFrom(&p.Offer)
		trial.Selection = new(TierSelection)

		s.checkAlone(trial)

		if !trial.Check.Refuses {
			row.discount, row.budget = trial.Selection.offer.Discount, trial.budgetLeft()
			row.isNew = s.cart.in.Change.isAsSold()
		}
	}
}

// applyPrecedence restricts the offer of a screened tier to the units that no other price list has.
func applyPrecedence(in *Input, p *Verdict) {
	state := p.Selection
	if state.offer.Discount == nil || !isListed(&p.Offer) {
		return
	}

	isOutOfScope := in.Promotions == OnlySales && !p.isSale() || in.Promotions == EarlierPromotions && in.Change != nil
	onlyOverrules := isOutOfScope || offerterms.IsRegularPrice(p.Campaign, p.Discount)

	switch isNew := p.Held == nil; {
	case isNew && onlyOverrules:
		state.offer.Discount, state.Lost = nil, wire.LostNoEffect
	case isNew && state.isOverruled:
		state.offer.Discount, state.Lost = nil, wire.LostOutbid
	case !state.isEmpty():
		state.offer.Discount = state.restrict(state.offer.Discount)
	}
}
