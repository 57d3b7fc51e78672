package discount

import (
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/internal/money"
)

// Contradiction returns the name of a rule whose bounds no order can meet, such as an amount above
// 100 and below 50. It checks order amounts and the item count, so an empty result does not prove
// that the rules can be met.
func (r *Rules) Contradiction() (name string) {
	for i := range r.conditions {
		c := &r.conditions[i]
		if !c.boundsOrder() {
			continue
		}
		for _, currency := range append(slices.Sorted(maps.Keys(c.byCurrency)), money.NoCurrency) {
			possible := func(n int64) bool { return r.assume(&r.logic, c.name, currency, n) != isNotMet }
			if !slices.ContainsFunc(r.boundaries(c.name, currency), possible) {
				return c.name
			}
		}
	}
	return ""
}

// boundsOrder reports whether all conditions of this name test the same number of the order.
func (c *condition) boundsOrder() bool {
	return c.subject <= orderTotalAmount || c.name == "order.items.count"
}

// boundaries returns a value from each range in which the named conditions are constant.
func (r *Rules) boundaries(name string, currency money.Currency) []int64 {
	values := []int64{0}
	for i := range r.conditions {
		if r.conditions[i].name != name {
			continue
		}
		for _, t := range r.conditions[i].testsIn(currency) {
			for _, n := range t.numbers {
				values = append(values, max(n, 0), max(n+1, 0))
			}
		}
	}
	return values
}

// assume evaluates l with the named number set to n and every other condition unknown.
func (r *Rules) assume(l *logic, name string, currency money.Currency, n int64) verdict {
	switch l.join {
	case isCondition:
		if c := &r.conditions[l.leaf]; c.name == name {
			return verdictOf(meetsNumber(c.testsIn(currency), n))
		}
		return isUnknown
	case joinNot:
		return -r.assume(&l.parts[0], name, currency, n)
	case joinOr:
		v := isNotMet
		for i := range l.parts {
			v = max(v, r.assume(&l.parts[i], name, currency, n))
		}
		return v
	}
	v := isMet
	for i := range l.parts {
		v = min(v, r.assume(&l.parts[i], name, currency, n))
	}
	return v
}
