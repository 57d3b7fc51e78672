package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/owed"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// An order that is repriced as sold is evaluated twice on the terms of its sale: with the goods that the
// customer holds, and with the new ones. owed.Reprice derives each offer's grant from those and the
// books. The grants are then applied in place of the offers, so that cards and new codes follow them.

// account is a retained code, or the tiers that replace each other; see activeRedemption.covers.
type account struct {
	retained *Part // the order's redemption, or nil
	picked   *Part // the one that applies to the new goods, or nil

	owed.Account
}

// hasAccount reports whether the code is a discount with the terms of the sale.
func (p *Part) hasAccount() bool {
	return p.previous != nil && !p.previous.isCard() && !p.previous.imported
}

// grantedStep is what a code gives instead of its own discount.
type grantedStep struct {
	owed.Grant
	model promo.Step // by the code's terms
	units int64      // that a unit limit counts

	isUnfunded bool // the code cannot be redeemed for it
}

// pricedOffer is the result of an offer's terms.
type pricedOffer struct {
	redemptionGrant
	step  promo.Step
	units int64
}

// pricedOffers returns the result of each retained discount and alternative that applies.
func (ev *Evaluation) pricedOffers() map[*Part]pricedOffer {
	priced := map[*Part]pricedOffer{}

	for i, p := range ev.chosen {
		if p.previous == nil {
			continue
		}

		step := ev.ownSteps()[i]
		step.Lines, step.Units = slices.Clone(step.Lines), slices.Clone(step.Units)
		priced[p] = pricedOffer{redemptionGrant{rec: &p.previous.rec, Grant: ev.Stack.GrantOf(&step)}, step, p.use.Units}
	}

	return priced
}

// accounts returns the accounts of all offers of the sale.
func (ev *Evaluation) accounts() (all []*account) {
	for i := range ev.Parts {
		if p := &ev.Parts[i]; p.isRetained() && p.hasAccount() {
			all = append(all, &account{retained: p, Account: owed.Account{Held: p.previous.remaining}})
		}
	}

	for i := range ev.Parts {
		if p := &ev.Parts[i]; p.isAlternative() && accountOf(all, &p.previous.rec) == nil {
			all = append(all, &account{picked: p})
		}
	}

	for _, p := range ev.chosen {
		if p.previous == nil {
			continue
		}

		if a := accountOf(all, &p.previous.rec); a != nil {
			a.picked = p
		}
	}

	return all
}

// accountOf returns the account of a redemption, or nil.
func accountOf(all []*account, rec *shard.Record) (found *account) {
	for _, a := range all {
		switch own := cmp.Or(a.retained, a.picked).previous; {
		case own.isOf(rec.ID.Slot, rec.Ordinal):
			return a
		case found == nil && own.covers(rec):
			found = a
		}
	}

	return found
}

// sumByAccount adds up grants on a number of lines, including the unitemized amount.
func sumByAccount(all []*account, grants []redemptionGrant, lines int) map[*account]owed.Grant {
	sums := map[*account]owed.Grant{}
	for _, a := range all {
		sums[a] = owed.Grant{Lines: make([]int64, lines)}
	}

	for _, grant := range grants {
		if a := accountOf(all, grant.rec); a != nil {
			sums[a] = sums[a].Plus(grant.Grant)
		}
	}

	return sums
}

// settleAsSold replaces the evaluated discounts of the sale's offers with what the customer is owed.
func (ch changeCheckout) settleAsSold(ctx context.Context) (err error) {
	ch.endSpeculation()

	ev := ch.Evaluation
	priced, accounts := ev.pricedOffers(), ev.accounts()
	basis, change := ev.compareWithBooks()

	base := baseline{goods: change.Goods}

	if change.Scope == owed.Unchanged {
		base.booked = ch.replaces.grantsOf(basis)
	} else if base, err = ev.priceBaseline(ctx, change.Moves); err != nil {
		return err
	}

	change.Goods = base.goods
	booked := sumByAccount(accounts, base.booked, len(change.Before))
	byTerms := sumByAccount(accounts, base.byTerms, len(change.Before))

	for _, a := range accounts {
		after := owed.Grant{Lines: make([]int64, len(change.After))}.Plus(priced[a.picked].Grant)
		change.Offers = append(change.Offers, a.offer(booked[a], byTerms[a], after))

		// In a return, the rest of a redemption stays on the gifts that were charged only in part.
		a.CanGrow = !ch.replaces.ignoresLimits
		if !a.CanGrow && basis == ch.replaces.Held {
			a.Held = min(a.Held, booked[a].Total())
		}

		// An order without a real change keeps its redemptions, and a return cannot create any.
		if keepsRedemptions := change.Scope == owed.Unchanged && basis == ch.replaces.Held; keepsRedemptions || !a.CanGrow {
			a.picked = nil
		}
	}

	grants := owed.Reprice(change)

	ev.applyGrants(accounts, grants, priced)

	for narrowUnfunded(accounts, ev.hasTooManyPromotions()) {
		ev.applyGrants(accounts, grants, priced)
	}

	return nil
}

func (a *account) offer(booked, before, after owed.Grant) owed.Offer {
	part := cmp.Or(a.retained, a.picked)
	discount := cmp.Or(part.discount, new(promo.Discount))

	return owed.Offer{
		Booked: booked,
		Before: before,
		After:  after,

		Peak:          part.previous.peak.onLines,
		IsOrderLevel:  part.stage() == promo.StageOrder && !discount.IsNarrowed(),
		ChangesTier:   a.picked != nil && a.picked.isAlternative(),
		CombinesUnits: discount.CombinesUnits(),
	}
}

// applyGrants evaluates the order again, with each account's grant on one of its codes.
func (ev *Evaluation) applyGrants(accounts []*account, grants []owed.Grant, priced map[*Part]pricedOffer) {
	limits := make([]owed.Account, len(accounts))
	for i, a := range accounts {
		limits[i] = a.Account
	}

	for i := range ev.Parts {
		ev.Parts[i].granted = nil
	}

	for i, grant := range owed.Fund(grants, limits, ev.Cart.Order.Coin) {
		if p := accounts[i].carrier(grant); p != nil {
			p.granted = accounts[i].grantTo(p, grant, priced[p])
		}
	}

	ev.arrangeGranted()
	ev.applySorted()

	if ev.automatic.enabled {
		ev.listResults(ev.automaticParts())
	}
}

// carrier returns the code that is redeemed for a grant, or nil if the order needs none.
func (a *account) carrier(grant owed.Grant) *Part {
	if a.picked == nil || grant.Total()+grant.GiftCount() == 0 {
		return a.retained
	}

	// An ended tier does not replace one that still applies and can hold the grant.
	if tier := a.retained; tier != nil && tier.selection != nil && tier.selection.offer.Discount != nil {
		if !a.picked.isRunning() && grant.Total() <= tier.previous.remaining {
			return tier
		}
	}

	return a.picked
}

// grantTo returns the step of the account's carrier. byTerms is zero if selection has not picked it.
func (a *account) grantTo(p *Part, grant owed.Grant, byTerms pricedOffer) *grantedStep {
	granted := &grantedStep{Grant: grant, model: byTerms.step, units: byTerms.units}
	granted.model.Discount = cmp.Or(granted.model.Discount, p.discount)

	held := p.previous
	if held.units == Uncounted {
		return granted
	}

	// A grant has amounts only. Where the terms do not account for it, its units follow its amount.
	growsByTerms := grant.Total() > held.remaining && byTerms.units > held.units
	if grant.Total() != byTerms.Total() && !growsByTerms && held.remaining > 0 {
		granted.units = owed.Prorate(held.units, min(grant.Total(), held.peak.total), held.remaining)
	}

	if !a.CanGrow && a.Held <= held.remaining {
		granted.units = min(granted.units, held.units)
	}

	return granted
}

// arrangeGranted makes ev.sorted list the carriers in place of the tiers that selection picked.
func (ev *Evaluation) arrangeGranted() {
	ev.sorted = slices.DeleteFunc(ev.sorted, func(p *Part) bool {
		return p.automatic && p.hasAccount() && p.granted == nil
	})

	for i := range ev.Parts {
		p := &ev.Parts[i]
		if p.granted != nil || p.paymentRank() != 0 {
			p.check, p.displaced = shard.Check{}, false
		}

		if p.granted != nil && !slices.Contains(ev.sorted, p) {
			ev.sorted = append(ev.sorted, p)
		}
	}

	if ev.automatic.enabled {
		slices.SortStableFunc(ev.sorted, comparePositions)
	}
}

func (ev *Evaluation) applyGranted(p *Part) {
	ev.Stack.Grant(&p.granted.model, p.granted.Grant)

	p.use.Units = p.granted.units
	p.units.counted = p.previous.units != Uncounted || slices.ContainsFunc(p.usages, isUnitLimit)
}

// narrowUnfunded lowers the accounts whose carrier was declined, and reports whether there were any. An
// account falls back to its retained code, then to its peak, and then to what it holds.
func narrowUnfunded(accounts []*account, isFull bool) (narrowed bool) {
	isDeclined := func(p *Part) bool {
		isCarrier := p != nil && p.granted != nil

		return isCarrier && (p.granted.isUnfunded || isFull && p.isAlternative())
	}

	for _, a := range accounts {
		switch {
		case isDeclined(a.picked) && a.picked.isAlternative():
			a.picked, a.CanGrow = nil, a.retained != nil
		case !isDeclined(a.retained):
			continue
		case a.CanGrow && a.retained.granted.Total() > a.retained.previous.peak.total:
			a.Account = owed.Account{Held: a.retained.previous.peak.total}
		case a.CanGrow || a.Held != a.retained.previous.remaining:
			a.Account = owed.Account{Held: a.retained.previous.remaining}
		default:
			continue
		}

		narrowed = true
	}

	return narrowed
}

// hasTooManyPromotions reports whether the order's idle and new promotions exceed the size of a record.
func (ev *Evaluation) hasTooManyPromotions() bool {
	promotions := 0

	for _, p := range ev.chosen {
		if p.automatic {
			promotions++
		}
	}

	return promotions > coupon.PromotionsMax
}
