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
	takes                   []int        // index of each rule limit in the code's limits, or -1
}

// brokenRule is the first validation rule that a request fails.
type brokenRule struct {
	refusal coupon.Outcome
	details string
	rule    *catalog.ValidationRule // nil if deleted
	key     string                  // of the failed condition
	demand  promo.Demand
}

type orderAmounts struct{ amount, initial, total int64 }

// findRules loads the validation rules of the code and its campaign.
func (ld *loader) findRules(p *redeemable) {
	p.rules = nil
	if !p.there {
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

// beforeCode captures the order before the code, so that its own free items cannot satisfy its
// rules.
func (ev *Evaluation) beforeCode(p *part) {
	if len(p.rules) == 0 {
		return
	}
	result := ev.stack.Result()
	p.before = orderAmounts{result.Amount, result.InitialAmount, result.TotalAmount}
	d, ok := ev.discountOf(p)
	if !ok {
		d = &promo.Discount{OfGoods: ev.isOfGoods(p)}
	}
	ev.stack.Purchase(&ev.goods, ev.given, d)
	if d.OfGoods {
		p.before = orderAmounts{ev.goods.Amount, ev.goods.Amount, ev.goods.Left}
	}
}

// followRules evaluates the code's validation rules. The shard rechecks the limits that the result
// relies on.
func (ev *Evaluation) followRules(p *part) {
	p.broken = brokenRule{}
	for i := range p.takes {
		p.takes[i].Limit = p.limits[i].Most
	}
	for i := range p.rules {
		one := &p.rules[i]
		if one.rules == nil { // written by a newer version; fail closed
			p.broken = brokenRule{refusal: coupon.OrderRules, details: "This version cannot read a validation rule of the voucher", rule: one.ValidationRule}
			ev.E.Metrics.RulesUnanswered.Inc()
			return
		}
		if p.broken = p.scopeOfCard(one); p.broken.refusal != coupon.OK {
			return
		}
		q := ev.ruleRequest(p, one)
		refusal, details := one.rules.Check(&q)
		same := q.Same()
		p.from, p.until = max(p.from, same.From), min(p.until, same.Until)
		if refusal != coupon.OK {
			if p.broken = (brokenRule{refusal, details, one.ValidationRule, q.Broken(), q.Demand()}); q.Unanswered() {
				ev.E.Metrics.RulesUnanswered.Inc()
			}
			return
		}
		one.rules.Rely(&q)
		for k, room := range q.Room {
			if room.Free {
				take := &p.takes[one.takes[k]]
				take.Limit = min(take.Limit, one.rules.Limits()[k].Most)
			}
		}
	}
}

func (ev *Evaluation) ruleRequest(p *part, rule *partRule) promo.RuleRequest {
	q := promo.RuleRequest{Order: ev.order, Items: ev.cart.order.Items, Metadata: ev.req.Metadata, Unpriced: ev.priced,
		Amount: p.before.amount, InitialAmount: p.before.initial, TotalAmount: p.before.total,
		Languages: Languages(ev.C), Now: ev.Now, Zone: ev.zoneOf(p.campaign), Context: &ruleContext{ev, p}, Room: ev.roomOf(p, rule), AnyOrder: ev.assume.AnyOrder, AnyCustomer: ev.assume.AnyCustomer,
		UTCBounds: ev.E.core.IsLegacy(ev.project), AnySale: ev.assume.AnyChannel, FirstOrder: ev.assume.FirstOrder, HideCustomer: core.AsShopper(ev.C) != nil || !ev.C.Caller.May(staff.Customers, staff.Read)}
	q.OfGoods = ev.isOfGoods(p)
	if q.OfGoods || len(ev.stack.Steps()) > 0 && p.skip == "" { // earlier steps may have made units free
		q.Items = ev.goods.Items
	}
	if key := ev.View.Key(ev.C.Caller.Key); key != nil {
		q.AccessKey = []string{key.ID, key.AppID, key.Name}
	}
	switch {
	case !ev.cart.has:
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
	who := k.ev.who()
	if who == nil {
		return nil, 0
	}
	return &who.said, cmp.Or(who.created, k.ev.Now)
}

// IsHolder reports whether the customer owns the code.
func (k *ruleContext) IsHolder() bool {
	holder := k.p.Look.View.Holder
	return holder != (coupon.ID{}) && holder == k.ev.customer.Who()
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
		refusal, _ := one.rules.Check(&q)
		whole := wire.ExplainCheck{Name: ruleCheckPrefix + one.ID, Key: refusal.Key(), Passed: wire.Some(refusal == coupon.OK), Wanted: one.rules.Logic()}
		if refusal == coupon.OK {
			whole.Key = coupon.OrderRules.Key()
		}
		checks = append(checks, whole)
		one.rules.Explain(&q, func(c promo.RuleCheck) {
			shown := shownCheck(c, refusal)
			shown.Need = &ev.namedNeeds([]wire.Need{c.Need})[0]
			checks = append(checks, shown)
		})
	}
	return checks
}

// shownCheck renders one condition, given the outcome of the whole rule.
func shownCheck(c promo.RuleCheck, refusal coupon.Outcome) wire.ExplainCheck {
	if refusal == coupon.OK {
		refusal = coupon.OrderRules
	}
	shown := wire.ExplainCheck{Name: "rule " + c.Key + ": " + c.Name, Key: refusal.Key(), Actual: c.Found, Wanted: c.Wanted}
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
	type wish struct {
		tag    string
		weight float64
	}
	var wishes []wish
	for part := range strings.SplitSeq(c.Languages, ",") {
		tag, parameter, weighed := strings.Cut(strings.TrimSpace(part), ";")
		one := wish{strings.TrimSpace(tag), 1}
		if weighed {
			weight, err := strconv.ParseFloat(strings.TrimPrefix(strings.TrimSpace(parameter), "q="), 64)
			if err != nil || weight <= 0 {
				continue
			}
			one.weight = weight
		}
		if wishes = append(wishes, one); len(wishes) == languagesMax {
			break
		}
	}
	slices.SortStableFunc(wishes, func(a, b wish) int { return cmp.Compare(b.weight, a.weight) })
	tags := make([]string, 0, len(wishes))
	for _, w := range wishes {
		tags = append(tags, w.tag)
	}
	return tags
}
