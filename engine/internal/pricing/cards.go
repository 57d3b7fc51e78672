package pricing

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// applyGiftCard pays from a gift card's unreserved balance. The shard decides whether that suffices.
func applyGiftCard(cart *Cart, p *Verdict, applied []*Verdict) coupon.Outcome {
	v, f := &p.Look.View, &p.Facts

	currency := p.Requested.Gift.Currency
	asksOtherCurrency := currency != "" && currency != money.Currency(v.Currency).String()

	if asksOtherCurrency || mismatchesBudgetCurrency(cart.in, p) {
		return coupon.CurrencyMismatch
	}
	if cart.ForbidsCardPayment() {
		return coupon.OrderRules
	}
	g, requested := requestedPayment(cart, p)

	if cart.HasOrder {
		f.Currency = cart.Currency.Numeric()
	}
	maximum := capAtReserved(cart.in, p, &g)

	p.maxPayment = balanceDueFrom(cart, p, applied)
	if p.maxPayment < cart.Stack.GiftMaximum(g) {
		if g.HasCredits || p.maxPayment == 0 {
			g.Credits, g.HasCredits = p.maxPayment, true
		} else {
			g.Balance = min(g.Balance, p.maxPayment)
		}
	}
	maximum = min(maximum, p.maxPayment)
	decline := cart.Stack.Gift(g)
	switch decline {
	case coupon.OK:
		p.Use.Gift = cart.LastStep().Taken()
	case coupon.GiftAmountExceeded:
	default:
		return decline
	}
	p.Use.GiftMax, p.Use.GiftAsked = cart.Stack.GiftMaximum(g), requested
	if decline == coupon.OK {
		p.Use.GiftMax = min(cart.LastStep().GiftMaximum, maximum)
	}
	return coupon.OK
}

// requestedPayment returns the payment that the cart can take, and the credits that the request asks for.
func requestedPayment(cart *Cart, p *Verdict) (g discount.Gift, requested int64) {
	g.Balance = p.Look.View.Balance - p.Look.View.ReservedBalance

	g.Credits, g.HasCredits = p.Requested.Gift.Credits.Get()
	if p.IsReported() {
		g.Credits, g.HasCredits = offlineCredits(cart, p), true
	}

	requested = g.Credits
	if money.CheckAmount(requested) == nil { // the excess need not be available; see shard.Facts.Needs
		g.Credits = min(requested, cart.Stack.GiftMaximum(g))
	}

	return g, requested
}

// offlineCredits returns the reported payment, capped at the balance. An empty card is declined.
//
// A change does not charge an earlier excess, which the merchant may have collected. If a card paid 10.00
// of 40.00, it pays 10.00 of any amount between the two, and 15.00 of 45.00.
func offlineCredits(cart *Cart, p *Verdict) int64 {
	given := p.Report.Amount
	if p.Held != nil && given > p.Held.Remaining {
		given = max(given-heldOverLimit(cart, p), p.Held.Remaining)
	}

	return min(given, cmp.Or(p.Look.View.Balance, given))
}

// capAtReserved caps a card's payment at the amount that the session reserved, and returns the cap. The
// customer has already been charged the rest by other means. Order changes use difference_due
// instead.
func capAtReserved(in *Input, p *Verdict, g *discount.Gift) int64 {
	v := &p.Look.View
	if in.isQuote() || in.Change != nil || g.HasCredits || v.OwnReservedBalance == 0 {
		return money.AmountMax
	}
	g.Balance = min(g.Balance, v.OwnReservedBalance)
	return v.OwnReservedBalance
}

// balanceDue returns the most that the next card may pay.
func balanceDue(cart *Cart) int64 {
	if !cart.in.Earlier.affectsResult() || cart.in.IsReconciled { // reconciled payments have already happened
		return money.AmountMax
	}
	now := cart.Stack.Result()
	own := now.Amount - now.TotalAmount - cart.priorStepsTotal()
	whole := now.Amount + max(cart.omittedAmount()-cart.in.Earlier.Repriced, 0)
	return max(whole-cart.in.Earlier.Discount-cart.in.Earlier.OtherCards-own, 0)
}

// balanceDueFrom is balanceDue less what the request's other cards have paid earlier.
func balanceDueFrom(cart *Cart, card *Verdict, applied []*Verdict) int64 {
	due := min(balanceDue(cart), dueBesideOverLimit(cart, applied))
	if len(cart.in.Earlier.Cards) == 0 || cart.in.IsReconciled {
		return due
	}

	for i := range cart.in.Earlier.Cards {
		if other := &cart.in.Earlier.Cards[i]; other.Index != card.Index {
			due -= other.Sum
		}
	}

	return max(due, 0)
}

// DuplicatePayment returns the earlier payment that the request would duplicate, or nil.
func (r *Result) DuplicatePayment() *journal.Record {
	if len(r.Input.Earlier.Cards) == 0 {
		return nil
	}
	if r.Input.IsReconciled {
		return nil // reconciliation entries are distinct payments
	}
	for i := range r.Input.Earlier.Cards {
		c := &r.Input.Earlier.Cards[i]
		p := &r.Verdicts[c.Index]
		wants, left := p.Use.Gift, p.maxPayment
		if p.Check.Refuses && p.Check.Outcome != coupon.NoEffect || p.Skip != "" {
			wants, left = p.Requested.Gift.Credits.Or(r.Cart.ComparableAmount(&c.First)), balanceDueFrom(&r.Cart, p, r.Applied)
		}
		empty := wants == 0 || p.Look.View.Balance == p.Look.View.ReservedBalance
		if empty && r.Cart.ComparableAmount(&c.First) == c.First.Order || !empty && c.Sum+wants > left {
			return &c.First
		}
	}
	return nil
}

// ComparableAmount returns the order amount as a record of the given kind would store it.
func (c *Cart) ComparableAmount(as *journal.Record) int64 {
	if as.Flags&journal.RecordChild != 0 {
		return c.Stack.Result().InitialAmount
	}
	return c.Stack.Result().Amount
}

// Gift card payments are counted in the campaign's currency. Budgets and rules cannot count a card
// in another currency, so they decline it.

func CardCurrency(p *catalog.Project, campaign *catalog.Campaign) string {
	return cmp.Or(campaign.Voucher.Currency, p.Currency)
}

// IsForeignCard reports whether p is a gift card in a different currency than its campaign.
func (p *Offer) IsForeignCard(project *catalog.Project) bool {
	v := &p.Look.View
	return v.IsGift && !v.InPoints() && p.Campaign != nil && money.Currency(v.Currency).String() != CardCurrency(project, p.Campaign)
}

// mismatchesBudgetCurrency reports whether such a card is subject to a budget.
func mismatchesBudgetCurrency(in *Input, p *Verdict) bool {
	for i := range p.Usages {
		if p.Usages[i].Measure == journal.MeasureCredits && p.Limits[i].Most != CountOnly {
			return p.IsForeignCard(in.Project)
		}
	}
	return false
}
