package offers

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

type ruleCache struct {
	core.Decoded[catalog.ValidationRule, promo.Rules]
}

// rulesDecodedMax bounds the cache. The largest rule takes about 20 KiB.
const rulesDecodedMax = 1_000

// Of returns a compiled rule, or false if it is unreadable.
func (k *ruleCache) Of(rule *catalog.ValidationRule) (*promo.Rules, bool) {
	if rule == nil {
		return nil, false
	}
	return k.Find(rule, func() (promo.Rules, error) {
		d := ReadDefinition(rule)
		rules, err := d.compile()
		if err != nil {
			return promo.Rules{}, err
		}
		return *rules, nil
	})
}

// partRule is one of a code's validation rules, valid for one load.
type partRule struct {
	*catalog.ValidationRule              // nil if deleted
	rules                   *promo.Rules // nil if unreadable
	limitIndexes            []int        // index of each rule limit in the code's limits, or -1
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
func (ld *loader) loadRules(p *redeemable) {
	p.rules = nil
	if !p.exists {
		return
	}
	if p.campaign != nil {
		for i := range p.campaign.Rules {
			ld.addRule(p, ld.View.ValidationRule(p.campaign.Rules[i].Rule))
		}
	}
	if p.terms != nil && p.terms.Rule != "" {
		own, _ := ld.View.ValidationRuleByID(ld.project.Ordinal, p.terms.Rule)
		ld.addRule(p, own)
	}
}

func (ld *loader) addRule(p *redeemable, rule *catalog.ValidationRule) {
	one := partRule{ValidationRule: rule}
	one.rules, _ = ld.E.Rules.Of(rule)
	p.rules = append(p.rules, one)
}

// captureOrder captures the order before the code, so that its own free items cannot satisfy its
// rules.
func (ev *Evaluation) captureOrder(p *part) {
	if len(p.rules) == 0 {
		return
	}
	result := ev.stack.Result()
	p.before = orderAmounts{result.Amount, result.InitialAmount, result.TotalAmount}
	d, ok := ev.discountOf(p)
	if !ok {
		d = &promo.Discount{OfGoods: ev.isPurchasedOnly(p)}
	}
	ev.stack.Purchase(&ev.purchased, ev.freeUnits, d)
	if d.OfGoods {
		p.before = orderAmounts{ev.purchased.Amount, ev.purchased.Amount, ev.purchased.Left}
	}
}

// evaluateRules evaluates the code's validation rules. The shard rechecks the limits that the result
// relies on.
func (ev *Evaluation) evaluateRules(p *part) {
	p.violation = ruleViolation{}
	for i := range p.usages {
		p.usages[i].Limit = p.limits[i].Most
	}
	for i := range p.rules {
		one := &p.rules[i]
		if one.rules == nil { // written by a newer version; fail closed
			p.violation = ruleViolation{outcome: coupon.OrderRules, details: "This version cannot read a validation rule of the voucher", rule: one.ValidationRule}
			ev.E.Metrics.RulesUnanswered.Inc()
			return
		}
		if p.violation = p.checkCardScope(one); p.violation.outcome != coupon.OK {
			return
		}
		q := ev.ruleRequest(p, one)
		decline, details := one.rules.Check(&q)
		same := q.Same()
		p.from, p.until = max(p.from, same.From), min(p.until, same.Until)
		if decline != coupon.OK {
			if p.violation = (ruleViolation{decline, details, one.ValidationRule, q.Broken(), q.Demand()}); q.Unanswered() {
				ev.E.Metrics.RulesUnanswered.Inc()
			}
			return
		}
		one.rules.Rely(&q)
		for k, room := range q.Room {
			if room.Free {
				take := &p.usages[one.limitIndexes[k]]
				take.Limit = min(take.Limit, one.rules.Limits()[k].Most)
			}
		}
	}
}

func (ev *Evaluation) ruleRequest(p *part, rule *partRule) promo.RuleRequest {
	q := promo.RuleRequest{Order: ev.order, Items: ev.cart.order.Items, Metadata: ev.req.Metadata, Unpriced: ev.priced,
		Amount: p.before.amount, InitialAmount: p.before.initial, TotalAmount: p.before.total,
		Languages: Languages(ev.C), Now: ev.Now, Zone: ev.zoneOf(p.campaign), Context: &ruleContext{ev, p}, Room: ev.ruleCapacity(p, rule), AnyOrder: ev.assume.AnyOrder, AnyCustomer: ev.assume.AnyCustomer,
		UTCBounds: ev.E.core.IsLegacy(ev.project), AnySale: ev.assume.AnyChannel, FirstOrder: ev.assume.FirstOrder, HideCustomer: core.AsShopper(ev.C) != nil || !ev.C.Caller.May(staff.Customers, staff.Read)}
	q.OfGoods = ev.isPurchasedOnly(p)
	if q.OfGoods || len(ev.stack.Steps()) > 0 && p.skip == "" { // earlier steps may have made units free
		q.Items = ev.purchased.Items
	}
	if key := ev.View.Key(ev.C.Caller.Key); key != nil {
		q.AccessKey = []string{key.ID, key.AppID, key.Name}
	}
	switch {
	case !ev.cart.hasOrder:
		q.Unpriced = coupon.MissingOrder
	case ev.cart.isForeign() && !p.Look.View.IsGift: // a gift card pays in its own currency
		q.Unpriced = coupon.CurrencyMismatch
	}
	return q
}

// ruleContext supplies rules with data that is not in the request.
type ruleContext struct {
	ev *Evaluation
	p  *part
}

// Customer returns the request's customer. A new one has the current time as its creation time.
func (k *ruleContext) Customer() (c *wire.Customer, created int64) {
	who := k.ev.customerProfile()
	if who == nil {
		return nil, 0
	}
	return &who.customer, cmp.Or(who.created, k.ev.Now)
}

// IsHolder reports whether the customer owns the code.
func (k *ruleContext) IsHolder() bool {
	holder := k.p.Look.View.Holder
	return holder != (coupon.ID{}) && holder == k.ev.customer.EffectiveID()
}

// Past returns the customer's order history. If that is not loaded, the attempt is repeated.
func (k *ruleContext) Past() promo.Past {
	past, _ := k.ev.Past()
	return past
}

// InSegment reports whether the customer is in a segment.
func (k *ruleContext) InSegment(segment string) (in, known bool) { return k.ev.inSegment(segment) }

// InCollection reports whether a line's product is in a collection.
func (k *ruleContext) InCollection(collection string, line int) (in, known bool) {
	return k.ev.inCollection(collection, line)
}

// IsCollection reports whether a text names a collection, and no product or SKU.
func (k *ruleContext) IsCollection(text string) bool { return k.ev.isCollection(text) }

// Product returns the catalog data of a line's product.
func (k *ruleContext) Product(line int) (metadata wire.Raw, price int64, priced bool) {
	return k.ev.productOf(line)
}

// ruleCheckPrefix starts the name of the check for a whole validation rule.
const ruleCheckPrefix = "validation_rule "

// explainRules appends a check for each validation rule, followed by its conditions.
func (ev *Evaluation) explainRules(p *part, checks []wire.ExplainCheck) []wire.ExplainCheck {
	for i := range p.rules {
		one := &p.rules[i]
		if one.rules == nil {
			continue
		}
		q := ev.ruleRequest(p, one)
		decline, _ := one.rules.Check(&q)
		whole := wire.ExplainCheck{Name: ruleCheckPrefix + one.ID, Key: decline.Key(), Passed: wire.Some(decline == coupon.OK), Wanted: one.rules.Logic()}
		if decline == coupon.OK {
			whole.Key = coupon.OrderRules.Key()
		}
		checks = append(checks, whole)
		one.rules.Explain(&q, func(c promo.RuleCheck) {
			shown := renderRuleCheck(c, decline)
			shown.Need = &ev.nameRequirements([]wire.Need{c.Need})[0]
			checks = append(checks, shown)
		})
	}
	return checks
}

// renderRuleCheck renders one condition, given the outcome of the whole rule.
func renderRuleCheck(c promo.RuleCheck, decline coupon.Outcome) wire.ExplainCheck {
	if decline == coupon.OK {
		decline = coupon.OrderRules
	}
	shown := wire.ExplainCheck{Name: "rule " + c.Key + ": " + c.Name, Key: decline.Key(), Actual: c.Found, Wanted: c.Wanted}
	if c.Known {
		shown.Passed = wire.Some(c.Met)
	}
	return shown
}

const languagesMax = 10

// Languages returns the caller's accepted languages in order of preference.
func Languages(c *core.Call) []string {
	if c.Languages == "" {
		return nil
	}
	type delivery struct {
		tag    string
		weight float64
	}
	var prefs []delivery
	for part := range strings.SplitSeq(c.Languages, ",") {
		tag, parameter, weighed := strings.Cut(strings.TrimSpace(part), ";")
		one := delivery{strings.TrimSpace(tag), 1}
		if weighed {
			weight, err := strconv.ParseFloat(strings.TrimPrefix(strings.TrimSpace(parameter), "q="), 64)
			if err != nil || weight <= 0 {
				continue
			}
			one.weight = weight
		}
		if prefs = append(prefs, one); len(prefs) == languagesMax {
			break
		}
	}
	slices.SortStableFunc(prefs, func(a, b delivery) int { return cmp.Compare(b.weight, a.weight) })
	tags := make([]string, 0, len(prefs))
	for _, w := range prefs {
		tags = append(tags, w.tag)
	}
	return tags
}
