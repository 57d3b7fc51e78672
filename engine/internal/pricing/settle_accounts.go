package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// account is a retained code, or the tiers that replace each other; see HeldOffer.Covers.
type account struct {
	retained *Verdict // the order's redemption, or nil
	picked   *Verdict // the one that applies to the new goods, or nil

	owed.Account
}

// hasAccount reports whether the code is a discount with the terms of the sale.
func (p *Verdict) hasAccount() bool {
	return p.Held != nil && !p.Held.IsCard() && !p.Held.Imported
}

// grantedStep is what a code gives instead of its own discount.
type grantedStep struct {
	owed.Grant
	model discount.Step // by the code's terms
	units int64         // that a unit limit counts

	isUnfunded bool // the code cannot be redeemed for it
}

// pricedOffer is the result of an offer's terms.
type pricedOffer struct {
	redemptionGrant
	step  discount.Step
	units int64
}

// pricedOffers returns the result of each retained discount and alternative that applies.
func pricedOffers(r *Result) map[*Verdict]pricedOffer {
	priced := map[*Verdict]pricedOffer{}

	for i, p := range r.Applied {
		if p.Held == nil {
			continue
		}

		step := r.Cart.OwnSteps()[i]
		step.Lines, step.Units = slices.Clone(step.Lines), slices.Clone(step.Units)
		priced[p] = pricedOffer{redemptionGrant{rec: &p.Held.Record, Grant: r.Cart.Stack.GrantOf(&step)}, step, p.Use.Units}
	}

	return priced
}

// accountsOf returns the accounts of all offers of the sale.
func accountsOf(r *Result) (all []*account) {
	for i := range r.Verdicts {
		if p := &r.Verdicts[i]; p.isRetained() && p.hasAccount() {
			all = append(all, &account{retained: p, Account: owed.Account{Held: p.Held.Remaining}})
		}
	}

	for i := range r.Verdicts {
		if p := &r.Verdicts[i]; p.isAlternative() && accountOf(all, &p.Held.Record) == nil {
			all = append(all, &account{picked: p})
		}
	}

	for _, p := range r.Applied {
		if p.Held == nil {
			continue
		}

		if a := accountOf(all, &p.Held.Record); a != nil {
			a.picked = p
		}
	}

	return all
}

// accountOf returns the account of a redemption, or nil.
func accountOf(all []*account, rec *journal.Record) (found *account) {
	for _, a := range all {
		switch own := cmp.Or(a.retained, a.picked).Held; {
		case own.IsOf(rec.ID.Slot, rec.Ordinal):
			return a
		case found == nil && own.Covers(rec):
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

func (a *account) offer(booked, before, after owed.Grant) owed.Offer {
	part := cmp.Or(a.retained, a.picked)
	benefit := cmp.Or(part.Discount, new(discount.Discount))

	return owed.Offer{
		Booked: booked,
		Before: before,
		After:  after,

		Peak:          part.Held.Peak.OnLines,
		IsOrderLevel:  part.stage() == discount.StageOrder && !benefit.IsNarrowed(),
		ChangesTier:   a.picked != nil && a.picked.isAlternative(),
		CombinesUnits: benefit.CombinesUnits(),
	}
}

// applyGrants evaluates the order again, with each account's grant on one of its codes.
func applyGrants(r *Result, accounts []*account, grants []owed.Grant, priced map[*Verdict]pricedOffer) {
	limits := make([]owed.Account, len(accounts))
	for i, a := range accounts {
		limits[i] = a.Account
	}

	for i := range r.Verdicts {
		r.Verdicts[i].granted = nil
	}

	for i, grant := range owed.Fund(grants, limits, r.Cart.Order.Coin) {
		if p := accounts[i].carrier(grant); p != nil {
			p.granted = accounts[i].grantTo(p, grant, priced[p])
		}
	}

	arrangeGranted(r)
	r.apply()

	if r.Input.hasPromotions() {
		r.listResults(r.Promotions())
	}
}

// carrier returns the code that is redeemed for a grant, or nil if the order needs none.
func (a *account) carrier(grant owed.Grant) *Verdict {
	if a.picked == nil || grant.Total()+grant.GiftCount() == 0 {
		return a.retained
	}

	// An ended tier does not replace one that still applies and can hold the grant.
	if tier := a.retained; tier != nil && tier.Selection != nil && tier.Selection.offer.Discount != nil {
		if !a.picked.IsRunning() && grant.Total() <= tier.Held.Remaining {
			return tier
		}
	}

	return a.picked
}

// grantTo returns the step of the account's carrier. byTerms is zero if selection has not picked it.
func (a *account) grantTo(p *Verdict, grant owed.Grant, byTerms pricedOffer) *grantedStep {
	granted := &grantedStep{Grant: grant, model: byTerms.step, units: byTerms.units}
	granted.model.Discount = cmp.Or(granted.model.Discount, p.Discount)

	held := p.Held
	if held.Units == Uncounted {
		return granted
	}

	// A grant has amounts only. Where the terms do not account for it, its units follow its amount.
	growsByTerms := grant.Total() > held.Remaining && byTerms.units > held.Units
	if grant.Total() != byTerms.Total() && !growsByTerms && held.Remaining > 0 {
		granted.units = owed.Prorate(held.Units, min(grant.Total(), held.Peak.Total), held.Remaining)
	}

	if !a.CanGrow && a.Held <= held.Remaining {
		granted.units = min(granted.units, held.Units)
	}

	return granted
}

// arrangeGranted makes r.Sequence list the carriers in place of the tiers that selection picked.
func arrangeGranted(r *Result) {
	r.Sequence = slices.DeleteFunc(r.Sequence, func(p *Verdict) bool {
		return p.IsAutomatic() && p.hasAccount() && p.granted == nil
	})

	for i := range r.Verdicts {
		p := &r.Verdicts[i]
		if p.granted != nil || p.PaymentRank() != 0 {
			p.Check, p.displaced = shard.Check{}, false
		}

		if p.granted != nil && !slices.Contains(r.Sequence, p) {
			r.Sequence = append(r.Sequence, p)
		}
	}

	if r.Input.hasPromotions() {
		r.dropIdleSales(func(p *Verdict) bool { return p.granted != nil && p.granted.Total() == 0 })
		slices.SortStableFunc(r.Sequence, comparePositions)
	}
}

func applyGranted(cart *Cart, p *Verdict) {
	cart.Stack.Grant(&p.granted.model, p.granted.Grant)

	p.Use.Units = p.granted.units
	p.Units.Counted = p.Held.Units != Uncounted || slices.ContainsFunc(p.Usages, IsUnitLimit)
}

// narrowUnfunded lowers the accounts whose carrier was declined, and reports whether there were any. An
// account falls back to its retained code, then to its peak, and then to what it holds.
func narrowUnfunded(accounts []*account, isFull bool) (narrowed bool) {
	isDeclined := func(p *Verdict) bool {
		isCarrier := p != nil && p.granted != nil

		return isCarrier && (p.granted.isUnfunded || isFull && p.isAlternative())
	}

	for _, a := range accounts {
		switch {
		case isDeclined(a.picked) && a.picked.isAlternative():
			a.picked, a.CanGrow = nil, a.retained != nil
		case !isDeclined(a.retained):
			continue
		case a.CanGrow && a.retained.granted.Total() > a.retained.Held.Peak.Total:
			a.Account = owed.Account{Held: a.retained.Held.Peak.Total}
		case a.CanGrow || a.Held != a.retained.Held.Remaining:
			a.Account = owed.Account{Held: a.retained.Held.Remaining}
		default:
			continue
		}

		narrowed = true
	}

	return narrowed
}

// hasTooManyPromotions reports whether the order's idle and new promotions exceed the size of a record.
func hasTooManyPromotions(r *Result) bool {
	return !sizeOf(r.Applied).Fits()
}
