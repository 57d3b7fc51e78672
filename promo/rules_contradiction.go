package promo

import "slices"

// Contradiction returns the name of a rule whose bounds no order can meet, such as an amount above
// 100 and below 50. It checks order amounts and the item count, so an empty result does not prove
// that the rules can be met.
func (r *Rules) Contradiction() (name string) {
	for i := range r.conditions {
		c := &r.conditions[i]
		if c.boundsOrder() && !slices.ContainsFunc(r.boundaries(c.name), func(n int64) bool { return r.assume(&r.logic, c.name, n) != isNotMet }) {
			return c.name
		}
	}
	return ""
}

// boundsOrder reports whether all conditions of this name test the same number of the order.
func (c *condition) boundsOrder() bool {
	return c.subject <= orderTotalAmount || c.name == "order.items.count"
}

// boundaries returns a value from each range in which the named conditions are constant.
func (r *Rules) boundaries(name string) []int64 {
	values := []int64{0}
	for i := range r.conditions {
		if r.conditions[i].name != name {
			continue
		}
		for _, t := range r.conditions[i].tests {
			for _, n := range t.numbers {
				values = append(values, max(n, 0), max(n+1, 0))
			}
		}
	}
	return values
}

// assume evaluates l with the named number set to n and every other condition unknown.
func (r *Rules) assume(l *logic, name string, n int64) verdict {
	switch l.join {
	case isCondition:
		if c := &r.conditions[l.leaf]; c.name == name {
			return verdictOf(meetsNumber(c.tests, n))
		}
		return isUnknown
	case joinNot:
		return -r.assume(&l.parts[0], name, n)
	case joinOr:
		v := isNotMet
		for i := range l.parts {
			v = max(v, r.assume(&l.parts[i], name, n))
		}
		return v
	}
	v := isMet
	for i := range l.parts {
		v = min(v, r.assume(&l.parts[i], name, n))
	}
	return v
}
