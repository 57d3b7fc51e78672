package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Rule is one of a code's validation rules, valid for one load.
type Rule struct {
	*catalog.ValidationRule                 // nil if deleted
	Rules                   *discount.Rules // nil if unreadable
	LimitIndexes            []int           // index of each rule limit in the code's limits, or -1
}

// RuleViolation is the first validation rule that a request fails.
type RuleViolation struct {
	Outcome coupon.Outcome
	Details string
	Rule    *catalog.ValidationRule // nil if deleted
	Key     string                  // of the failed condition
	Demand  discount.Demand
}

type OrderAmounts struct{ Amount, Initial, Total int64 }

func (p *Offer) readsOrder() bool {
	return slices.ContainsFunc(p.Rules, func(rule Rule) bool { return rule.Rules != nil && rule.Rules.ReadsOrder() })
}

// Scoped restricts d to the scopes of the code's rules. Unit discounts name their own product.
func (p *Offer) Scoped(d *discount.Discount) *discount.Discount {
	var scopes []discount.Scope
	for i := range p.Rules {
		if scope := p.Rules[i].scope(); scope != nil && d.Kind != discount.Unit {
			scopes = append(scopes, *scope)
		}
	}
	if scopes == nil {
		return d
	}
	within := *d
	within.Scopes = scopes
	return &within
}

func (r *Rule) scope() *discount.Scope {
	if r.Rules == nil {
		return nil
	}
	return r.Rules.Scope()
}

// CheckCardScope declines a card whose rule has a scope, since a card pays for all items.
func (p *Verdict) CheckCardScope(rule *Rule) (broken RuleViolation) {
	if !p.Look.View.IsGift || rule.scope() == nil {
		return broken
	}
	return RuleViolation{Outcome: coupon.OrderRules, Rule: rule.ValidationRule,
		Details: "The validation rule has applicable_to, which cards do not support: they pay for the whole order"}
}

// CaptureOrder captures the order before the code, so that its own free items cannot satisfy its
// rules.
func (c *Cart) CaptureOrder(p *Verdict) {
	isPreliminary := p.Quoted != nil // explanations read the last capture of the others

	hasRules := len(p.Rules) > 0 && (!isPreliminary || p.readsOrder())
	hadRules := p.sold() != nil && len(p.sold().Rules) > 0

	if !hasRules && !hadRules {
		return
	}
	c.Stack.Purchase(&c.purchased, c.freeUnits)
	c.hasCapture = true
	p.Before = OrderAmounts{c.purchased.Amount, c.purchased.Amount, c.purchased.Left}
}

// RuleChecker evaluates validation rules against a cart as it is now.
type RuleChecker struct {
	cart       *Cart
	unanswered *int // see Workspace.UnansweredRules

	// Conditions on other codes see those that are applied, unless assumesCode is set.
	applied     []*Verdict
	assumesCode func(*Offer) bool
}

// Rules returns a RuleChecker for the cart after the applied offers.
func (r *Result) Rules() RuleChecker {
	return RuleChecker{cart: &r.Cart, unanswered: &r.ws.UnansweredRules, applied: r.Applied}
}

func (k RuleChecker) assuming(applies func(*Offer) bool) RuleChecker {
	k.assumesCode = applies

	return k
}

// evaluateRules evaluates the code's validation rules. The shard rechecks the limits that the result
// relies on.
func (k RuleChecker) evaluateRules(p *Verdict) {
	p.Violation = RuleViolation{}
	for i := range p.Usages {
		p.Usages[i].Limit = p.Limits[i].Ceiling()
	}
	for i := range p.Rules {
		partRule := &p.Rules[i]
		if partRule.Rules == nil { // written by a newer version; fail closed
			p.Violation = RuleViolation{Outcome: coupon.OrderRules, Details: "This version cannot read a validation rule of the voucher", Rule: partRule.ValidationRule}
			*k.unanswered++
			return
		}
		if p.Violation = p.CheckCardScope(partRule); p.Violation.Outcome != coupon.OK {
			return
		}
		q := k.RuleRequest(p, partRule)
		decline, details := partRule.Rules.Check(&q)
		same := q.Same()
		p.From, p.Until = max(p.From, same.From), min(p.Until, same.Until)
		if decline != coupon.OK {
			if p.Violation = (RuleViolation{decline, details, partRule.ValidationRule, q.Broken(), q.Demand()}); q.Unanswered() {
				*k.unanswered++
			}
			return
		}
		partRule.Rules.Rely(&q)
		for n, room := range q.Room {
			if room.Free {
				take := &p.Usages[partRule.LimitIndexes[n]]
				take.Limit = min(take.Limit, partRule.Rules.Limits()[n].Most)
			}
		}
	}
}

func (k RuleChecker) RuleRequest(p *Verdict, rule *Rule) discount.RuleRequest {
	q := k.orderRequest(p)
	q.Room = ruleCapacity(k.cart, p, rule)

	return q
}

// orderRequest is RuleRequest without the limits of a rule.
func (k RuleChecker) orderRequest(p *Verdict) discount.RuleRequest {
	in := k.cart.in
	p.ruleContext = ruleContext{checker: k, offer: &p.Offer}

	q := discount.RuleRequest{
		Order: k.cart.Completed, Items: k.cart.Order.Items, Metadata: in.Metadata, Unpriced: k.cart.Outcome,
		Amount: p.Before.Amount, InitialAmount: p.Before.Initial, TotalAmount: p.Before.Total,
		Now: in.Now, Zone: in.ZoneOf(p.Campaign),
		Context: &p.ruleContext, Codes: &p.ruleContext, Languages: in.Facts.Languages(), HideCustomer: in.HidesCustomer,
		AnyOrder: in.Assume.AnyOrder, AnyCustomer: in.Assume.AnyCustomer, AnySale: in.Assume.AnyChannel, FirstOrder: in.Assume.FirstOrder,
	}

	if k.cart.Outcome == coupon.OK {
		q.Currency = k.cart.Currency
	}
	if k.cart.hasCapture {
		q.Items = k.cart.purchased.Items
	}
	if key := in.View.Key(in.AccessKey); key != nil {
		q.AccessKey = []string{key.ID, key.AppID, key.Name}
	}
	switch {
	case !k.cart.HasOrder:
		q.Unpriced = coupon.MissingOrder
	case k.cart.IsForeign() && !p.Look.View.IsGift: // a gift card pays in its own currency
		q.Unpriced = coupon.CurrencyMismatch
	}
	return q
}

// meetsOriginalRules checks the order against the rules that a retained offer, or an alternative, had
// at the sale.
func (k RuleChecker) meetsOriginalRules(p *Verdict) bool {
	offer := p.sold()

	switch {
	case offer != nil:
	case len(p.Rules) == 0:
		return true
	default:
		offer = k.cart.in.Change.Terms.Infer(p.Campaign, p.Terms, p.Held.Since)
	}

	return len(offer.Rules) == 0 || k.cart.soldCart.MeetsRequest(offer, k.orderRequest(p))
}

// meetsRules checks a tier's rules against the cart as it is now, and records nothing.
func (k RuleChecker) meetsRules(p *Verdict) bool {
	k.cart.CaptureOrder(p)

	if p.Held != nil {
		return k.meetsOriginalRules(p)
	}

	for i := range p.Rules {
		q := k.RuleRequest(p, &p.Rules[i])
		if outcome, _ := p.Rules[i].Rules.Check(&q); outcome != coupon.OK {
			return false
		}
	}

	return true
}

// Shortfall returns the additional order amount that a declined code needs, or 0 if anything else
// prevents it.
func (k RuleChecker) Shortfall(p *Verdict) (more int64) {
	failedOrderRule := p.Check.Outcome == coupon.OrderRules && p.Violation.Outcome == coupon.OrderRules
	unavailable := p.Closed || p.MissingIdentifier != "" || p.WrongStore

	if !failedOrderRule || unavailable {
		return 0
	}

	facts := p.Facts
	facts.Evaluated = coupon.OK

	if check, _ := shard.ExaminePart(&p.Look.View, &facts, &p.Use, p.AdjustedCounters, nil); check.Refuses {
		return 0
	}

	for i := range p.Rules {
		if p.Rules[i].Rules == nil {
			return 0
		}

		q := k.RuleRequest(p, &p.Rules[i])

		unmet, ok := p.Rules[i].Rules.Lacking(&q)
		if !ok {
			return 0
		}
		more = max(more, unmet)
	}

	return more
}

// ruleCapacity reports whether each of a rule's limits has capacity for this redemption.
func ruleCapacity(cart *Cart, p *Verdict, rule *Rule) (room []discount.RuleRoom) {
	for i, l := range rule.Rules.Limits() {
		at := rule.LimitIndexes[i]
		if l.Measure == wire.MeasureGiftAmount && p.IsForeignCard(cart.in.Project) {
			room = append(room, discount.RuleRoom{Unpriced: coupon.CurrencyMismatch})
			continue
		}
		if at < 0 {
			room = append(room, discount.RuleRoom{Nobody: cart.in.Customer == (coupon.ID{})})
			continue
		}
		if p.Use.Foreign && p.Usages[at].Measure == journal.MeasureDiscount {
			room = append(room, discount.RuleRoom{Unpriced: coupon.CurrencyMismatch})
			continue
		}
		if p.Usages[at].Measure == journal.MeasureOrder && cart.checkPriced() != coupon.OK {
			room = append(room, discount.RuleRoom{Unpriced: cart.checkPriced()})
			continue
		}
		used := p.AdjustedCounters[at].Used
		cost := p.Usages[at].Cost(&p.Use)
		room = append(room, discount.RuleRoom{Free: cost == 0 || used <= l.Most-cost, Used: used})
	}
	return room
}
