package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Structured descriptions of a code's requirements. The evaluation functions decide whether they
// are met. Items use the offer's references; the catalog supplies names.

// Lacks returns the unmet requirements. Among alternatives it picks the first that a cart could
// meet. The bool reports whether changing the cart or identifying the customer would suffice.
func (r *Rules) Lacks(q *RuleRequest) (needs []wire.Need, fixable bool) {
	if r.mayMeet(q) {
		return nil, true
	}
	return r.unmetNeeds(&r.logic, q, isMet)
}

func (r *Rules) unmetNeeds(l *logic, q *RuleRequest, want verdict) (needs []wire.Need, fixable bool) {
	switch {
	case r.verdict(l, q) == want:
		return nil, true
	case l.join == isCondition:
		return r.conditions[l.leaf].lacks(q, want)
	case l.join == joinNot:
		return r.unmetNeeds(&l.parts[0], q, -want)
	}
	all := (l.join == joinAnd) == (want == isMet)
	fixable = all
	for i := range l.parts {
		more, can := r.unmetNeeds(&l.parts[i], q, want)
		switch {
		case all:
			needs, fixable = append(needs, more...), fixable && can
		case can:
			return more, true
		case i == 0:
			needs = more
		}
	}
	return needs, fixable
}

func (c *condition) lacks(q *RuleRequest, want verdict) (needs []wire.Need, fixable bool) {
	open, n := c.missingInput(q), c.need(q, want)
	switch {
	case q.skips(c.subject):
		return nil, true
	case open == coupon.MissingCustomer:
		return []wire.Need{{Kind: wire.NeedCustomer, Message: n.Message}}, true
	case open == coupon.CurrencyMismatch:
		return nil, false
	case open != coupon.OK && n.Kind == wire.NeedOther:
		return []wire.Need{{Kind: wire.NeedOrder}}, true
	}
	unanswered := open == coupon.OK && len(q.Items) > 0 && c.verdict(q) == isUnknown // for example, a deleted collection
	return []wire.Need{n}, c.subject.ofOrder() && n.Kind != wire.NeedOther && !unanswered
}

// Needs returns all requirements, met or not. Alternatives collapse to one NeedOther.
func (r *Rules) Needs(q *RuleRequest) []wire.Need { return r.needs(&r.logic, q, isMet) }

func (r *Rules) needs(l *logic, q *RuleRequest, want verdict) (needs []wire.Need) {
	switch {
	case l.join == isCondition && r.conditions[l.leaf].subject == limitUsage:
		return nil
	case l.join == isCondition && r.conditions[l.leaf].waived != isUnknown:
		return nil
	case l.join == isCondition:
		return []wire.Need{r.conditions[l.leaf].need(q, want)}
	case l.join == joinNot:
		return r.needs(&l.parts[0], q, -want)
	case len(l.parts) > 1 && (l.join == joinAnd) != (want == isMet):
		return []wire.Need{{Kind: wire.NeedOther}}
	}
	for i := range l.parts {
		needs = append(needs, r.needs(&l.parts[i], q, want)...)
	}
	return needs
}

// need describes a condition that must be met, or must not be.
func (c *condition) need(q *RuleRequest, want verdict) wire.Need {
	n, shaped := wire.Need{}, false
	switch {
	case c.subject == customerHistory && c.property == historyFirstOrder:
		// Without a customer, this reveals only the code's terms.
		visible := !q.redacts(c.subject) || c.missingInput(q) == coupon.MissingCustomer
		n.Kind, shaped = wire.NeedFirstOrder, visible && c.wantsFirst() == (want == isMet)
	case c.subject <= orderTotalAmount:
		n.Kind = wire.NeedAmount
		shaped = want == isMet && setBounds(&n, c.testsIn(q.Currency), c.amount(q), c.missingInput(q) == coupon.OK)
	case c.subject == lineAmount || c.subject == lineCount:
		if n.Kind = wire.NeedAmount; c.subject == lineCount {
			n.Kind = wire.NeedQuantity
		}
		sum, known := c.sum(q)
		shaped = want == isMet && c.lines.name(q, &n) && setBounds(&n, c.testsIn(q.Currency), sum, known && len(q.Items) > 0 && c.missingInput(q) == coupon.OK)
	case c.subject == linePresence && c.every:
		n.Kind, shaped = wire.NeedOnlyItems, want == isMet && c.lines.name(q, &n)
	case c.subject == linePresence:
		if n.Kind = wire.NeedItem; c.none == (want == isMet) {
			n.Kind = wire.NeedNoItem
		}
		shaped = c.lines.name(q, &n)
	}
	if !shaped {
		n = wire.Need{Kind: wire.NeedOther}
	}
	n.Message = c.message.For(q.Languages)
	return n
}

// setBounds sets n's range from tests. It returns false if they do not form a single range.
func setBounds(n *wire.Need, tests []test, actual int64, known bool) bool {
	for i := range tests {
		t := &tests[i]
		if len(t.numbers) != 1 || t.operator == opIsNot {
			return false
		}
		at := t.numbers[0]
		switch t.operator {
		case opMore:
			at++
		case opLess:
			at--
		}
		if !t.operator.holds(-1) {
			n.Least = wire.Some(max(at, n.Least.Or(at)))
		}
		if !t.operator.holds(1) {
			n.Most = wire.Some(min(at, n.Most.Or(at)))
		}
	}
	if known {
		if n.Actual = wire.Some(actual); actual < n.Least.Value {
			n.Missing = wire.Some(n.Least.Value - actual)
		}
	}
	return len(tests) > 0
}

// name sets n's item lists. It returns false if lines are also selected by other criteria.
func (l *lineQuery) name(q *RuleRequest, n *wire.Need) bool {
	among, from := l.among.named(q), l.from.named(q)
	switch {
	case l.except:
		n.Of, n.Except = from, among
	case len(among) == 0:
		n.Of = from
	default:
		n.Of = among
	}
	return l.price == anyPrice && l.meet == nil
}

func (s lineSet) named(q *RuleRequest) []wire.NamedGoods {
	s = s.in(q)
	out := slices.DeleteFunc(namedTargets(s.targets), func(g wire.NamedGoods) bool { return slices.Contains(s.collections, g.ID) })
	for _, collection := range s.collections {
		out = append(out, wire.NamedGoods{Object: objectCollection, ID: collection})
	}
	return out
}

func namedTargets(targets []Target) (out []wire.NamedGoods) {
	for i := range targets {
		g := wire.NamedGoods{Object: targets[i].Object(), ID: targets[i].ID}
		if g.ID == "" {
			g.ID = targets[i].SourceID
		}
		out = append(out, g)
	}
	return out
}

// For returns the included and excluded items. An empty first list means all.
func (d *Discount) For() (of, except []wire.NamedGoods) {
	var included []wire.NamedGoods
	for i := range d.Scopes {
		s := &d.Scopes[i]
		except = append(except, namedTargets(s.Excluded)...)
		for k := 0; k < len(s.Included) && !s.Others; k++ {
			included = append(included, namedTargets(s.Included[k].Of)...)
		}
	}
	if targets := d.discountedTargets(); len(targets) > 0 {
		return namedTargets(targets), except
	}
	return included, except
}

// Needs returns the discount's own unmet requirements. With all, a met purchase requirement is
// included.
func (d *Discount) Needs(items []Item, all bool) (needs []wire.Need) {
	if d.Same != 0 {
		return d.sameNeeds(items, all)
	}
	if len(d.bundle) > 0 {
		return d.bundleNeeds(items, all)
	}
	var bought, spent int64
	within := false
	for i := range items {
		it := &items[i]
		within = within || d.inScope(it)
		if d.countsTowardBuy(it) && !it.isFree() && !it.IsNegative() {
			if it.Measure == 0 {
				bought = sumUnits(bought, d.payable(it, &Line{Quantity: it.Quantity, InitialQuantity: it.Quantity}))
			}
			amount, _, _ := it.amount()
			spent = sumUnits(spent, amount)
		}
	}
	if d.Buy.Amount > 0 && (all || len(items) > 0 && spent < d.Buy.Amount) {
		n := wire.Need{Kind: wire.NeedAmount, Of: namedTargets(d.Buy.Of)}
		setBounds(&n, []test{{operator: opAtLeast, numbers: []int64{d.Buy.Amount}}}, spent, len(items) > 0)
		needs = append(needs, n)
	}
	if d.Buy.Quantity > 0 && (all || bought < d.leastBought()) {
		n := wire.Need{Kind: wire.NeedQuantity, Of: namedTargets(d.Buy.Of)}
		setBounds(&n, []test{{operator: opAtLeast, numbers: []int64{d.leastBought()}}}, bought, len(items) > 0)
		needs = append(needs, n)
	}
	if !all && !within && d.Kind != Unit && (d.Effect.onItems() || len(d.Scopes) > 0) {
		n := wire.Need{Kind: wire.NeedItem}
		n.Of, n.Except = d.For()
		needs = append(needs, n)
	}
	return needs
}

// wantsFirst reports whether a customer without orders meets c.
func (c *condition) wantsFirst() bool { return meetsNumber(c.tests, 0) }
