package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

type ruleCache struct {
	core.Decoded[catalog.ValidationRule, promo.Rules]
}

// rulesBytesMax bounds the cache, with room for 10,000 typical rules.
const rulesBytesMax = 22 << 20

// ruleBytes estimates the size of a compiled rule.
func ruleBytes(rule *catalog.ValidationRule, _ *promo.Rules) int { return 256 + 8*len(rule.Definition) }

// Of returns a compiled rule, or false if it is unreadable.
func (k *ruleCache) Of(rule *catalog.ValidationRule) (*promo.Rules, bool) {
	if rule == nil {
		return nil, false
	}
	return k.Find(rule, func() (promo.Rules, error) {
		d := domain.ReadDefinition(rule)
		rules, err := d.Compile()
		if err != nil {
			return promo.Rules{}, err
		}
		return *rules, nil
	})
}

// PartRule is one of a code's validation rules, valid for one load.
type PartRule struct {
	*catalog.ValidationRule              // nil if deleted
	Rules                   *promo.Rules // nil if unreadable
	LimitIndexes            []int        // index of each rule limit in the code's limits, or -1
}

// ruleViolation is the first validation rule that a request fails.
type ruleViolation struct {
	outcome coupon.Outcome
	details string
	rule    *catalog.ValidationRule // nil if deleted
	key     string                  // of the failed condition
	demand  promo.Demand
}

type orderAmounts struct{ amount, initial, total int64 }

// loadRules loads the validation rules of the code and its campaign.
func (ld *loader) loadRules(p *loadedCode) {
	p.Rules = nil

	switch {
	case !p.exists:
	case p.indexed != nil:
		for _, rule := range p.indexed.Tier.Rules {
			p.Rules = append(p.Rules, PartRule{ValidationRule: rule.Stored, Rules: rule.Compiled})
		}
	default:
		for rule := range offerterms.RulesOfCode(ld.View, ld.Project.Ordinal, p.Campaign, p.terms) {
			ld.addRule(p, rule)
		}
	}
}

func (ld *loader) addRule(p *loadedCode, rule *catalog.ValidationRule) {
	partRule := PartRule{ValidationRule: rule}
	partRule.Rules, _ = ld.Service.Rules.Of(rule)
	p.Rules = append(p.Rules, partRule)
}

func (p *loadedCode) readsOrder() bool {
	return slices.ContainsFunc(p.Rules, func(rule PartRule) bool { return rule.Rules != nil && rule.Rules.ReadsOrder() })
}

// CaptureOrder captures the order before the code, so that its own free items cannot satisfy its
// rules.
func (ev *Evaluation) CaptureOrder(p *Part) {
	isPreliminary := ev.screening || p.quoted != nil // explanations read the last capture of the others

	hasRules := len(p.Rules) > 0 && (!isPreliminary || p.readsOrder())
	hadRules := p.sold() != nil && len(p.sold().Rules) > 0

	if !hasRules && !hadRules {
		return
	}
	result := ev.Stack.Result()
	d, ok := ev.discountOf(p)
	if !ok {
		d = &promo.Discount{OfGoods: ev.isPurchasedOnly(p)}
	}
	ev.Stack.Purchase(&ev.purchased, ev.freeUnits, d)
	if d.OfGoods {
		p.before = orderAmounts{ev.purchased.Amount, ev.purchased.Amount, ev.purchased.Left}
		return
	}
	added := result.Amount - result.InitialAmount
	p.before = orderAmounts{ev.purchased.Amount, ev.purchased.Amount - added, result.TotalAmount}
}

// evaluateRules evaluates the code's validation rules. The shard rechecks the limits that the result
// relies on.
func (ev *Evaluation) evaluateRules(p *Part) {
	p.violation = ruleViolation{}
	for i := range p.usages {
		p.usages[i].Limit = p.limits[i].Ceiling()
	}
	for i := range p.Rules {
		partRule := &p.Rules[i]
		if partRule.Rules == nil { // written by a newer version; fail closed
			p.violation = ruleViolation{outcome: coupon.OrderRules, details: "This version cannot read a validation rule of the voucher", rule: partRule.ValidationRule}
			ev.Service.Metrics.RulesUnanswered.Inc()
			return
		}
		if p.violation = p.checkCardScope(partRule); p.violation.outcome != coupon.OK {
			return
		}
		q := ev.RuleRequest(p, partRule)
		decline, details := partRule.Rules.Check(&q)
		same := q.Same()
		p.from, p.until = max(p.from, same.From), min(p.until, same.Until)
		if decline != coupon.OK {
			if p.violation = (ruleViolation{decline, details, partRule.ValidationRule, q.Broken(), q.Demand()}); q.Unanswered() {
				ev.Service.Metrics.RulesUnanswered.Inc()
			}
			return
		}
		partRule.Rules.Rely(&q)
		for k, room := range q.Room {
			if room.Free {
				take := &p.usages[partRule.LimitIndexes[k]]
				take.Limit = min(take.Limit, partRule.Rules.Limits()[k].Most)
			}
		}
	}
}

func (ev *Evaluation) RuleRequest(p *Part, rule *PartRule) promo.RuleRequest {
	q := ev.orderRequest(p)
	q.Room = ev.ruleCapacity(p, rule)

	return q
}

// orderRequest is RuleRequest without the limits of a rule.
func (ev *Evaluation) orderRequest(p *Part) promo.RuleRequest {
	context := &ruleContext{ev, p}
	q := promo.RuleRequest{Order: ev.Order, Items: ev.Cart.Order.Items, Metadata: ev.req.Metadata, Unpriced: ev.priced,
		Amount: p.before.amount, InitialAmount: p.before.initial, TotalAmount: p.before.total,
		Languages: domain.Languages(ev.Call), Now: ev.Now, Zone: ev.zoneOf(p.Campaign), Context: context, Codes: context, AnyOrder: ev.assume.AnyOrder, AnyCustomer: ev.assume.AnyCustomer,
		UTCBounds: ev.Service.core.IsLegacy(ev.Project), AnySale: ev.assume.AnyChannel, FirstOrder: ev.assume.FirstOrder, HideCustomer: core.AsShopper(ev.Call) != nil || !ev.Call.Caller.May(staff.Customers, staff.Read)}
	if ev.priced == coupon.OK {
		q.Currency = ev.Cart.Currency
	}
	q.OfGoods = ev.isPurchasedOnly(p)
	if q.OfGoods || len(ev.Stack.Steps()) > 0 && p.skip == "" { // earlier steps may have made units free
		q.Items = ev.purchased.Items
	}
	if key := ev.View.Key(ev.Call.Caller.Key); key != nil {
		q.AccessKey = []string{key.ID, key.AppID, key.Name}
	}
	switch {
	case !ev.Cart.HasOrder:
		q.Unpriced = coupon.MissingOrder
	case ev.Cart.IsForeign() && !p.Look.View.IsGift: // a gift card pays in its own currency
		q.Unpriced = coupon.CurrencyMismatch
	}
	return q
}

// ruleContext supplies rules with data that is not in the request.
type ruleContext struct {
	Ev *Evaluation
	P  *Part
}

// Customer returns the request's customer. A new one has the current time as its creation time.
func (k *ruleContext) Customer() (c *wire.Customer, created int64) {
	profile := k.Ev.customerProfile()
	if profile == nil {
		return nil, 0
	}
	return &profile.Customer, cmp.Or(profile.Created, k.Ev.Now)
}

// IsHolder reports whether the customer owns the code.
func (k *ruleContext) IsHolder() bool {
	k.Ev.endSpeculation() // the shard verifies neither a new owner nor a merge for a rule

	holder := k.P.Look.View.Holder
	return holder != (coupon.ID{}) && holder == k.Ev.Customer.EffectiveID()
}

// Past returns the customer's order history.
func (k *ruleContext) Past() promo.Past {
	past, _ := k.Ev.Past()
	return past
}

// RoughPast is Past for a first-order condition.
func (k *ruleContext) RoughPast() promo.Past { return k.Ev.roughPast() }

// InSegment reports whether the customer is in a segment.
func (k *ruleContext) InSegment(segment string) (in, known bool) { return k.Ev.inSegment(segment) }

// InCollection reports whether a line's product is in a collection.
func (k *ruleContext) InCollection(collection string, line int) (in, known bool) {
	return k.Ev.inCollection(collection, line)
}

// IsCollection reports whether a text names a collection, and no product or SKU.
func (k *ruleContext) IsCollection(text string) bool {
	return orderlines.IsCollection(k.Ev.View, k.Ev.Project.Ordinal, text)
}

// Product returns the catalog data of a line's product.
func (k *ruleContext) Product(line int) (metadata wire.Raw, price int64, priced bool) {
	return k.Ev.productOf(line)
}

// ruleCheckPrefix starts the name of the check for a whole validation rule.
const ruleCheckPrefix = "validation_rule "

// explainRules appends a check for each validation rule, followed by its conditions.
func (ev *Evaluation) explainRules(p *Part, checks []wire.ExplainCheck) []wire.ExplainCheck {
	for i := range p.Rules {
		partRule := &p.Rules[i]
		if partRule.Rules == nil {
			continue
		}
		q := ev.RuleRequest(p, partRule)
		decline, _ := partRule.Rules.Check(&q)
		whole := wire.ExplainCheck{Name: ruleCheckPrefix + partRule.ID, Key: decline.Key(), Passed: wire.Some(decline == coupon.OK), Wanted: partRule.Rules.Logic()}
		if decline == coupon.OK {
			whole.Key = coupon.OrderRules.Key()
		}
		checks = append(checks, whole)
		partRule.Rules.Explain(&q, func(c promo.RuleCheck) {
			shown := RenderRuleCheck(c, decline)
			shown.Need = &ev.nameRequirements([]wire.Need{c.Need})[0]
			checks = append(checks, shown)
		})
	}
	return checks
}

// RenderRuleCheck renders one condition, given the outcome of the whole rule.
func RenderRuleCheck(c promo.RuleCheck, decline coupon.Outcome) wire.ExplainCheck {
	if decline == coupon.OK {
		decline = coupon.OrderRules
	}
	shown := wire.ExplainCheck{Name: "rule " + c.Key + ": " + c.Name, Key: decline.Key(), Actual: c.Found, Wanted: c.Wanted}
	if c.Known {
		shown.Passed = wire.Some(c.Met)
	}
	return shown
}
