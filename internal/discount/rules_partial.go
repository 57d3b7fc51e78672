package discount

import (
	"math"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Partial evaluation, which skips conditions to find offers for any cart or any customer.

// skips reports whether conditions on s are skipped.
func (q *RuleRequest) skips(s subject) bool {
	return q.AnyOrder && s.ofOrder() || (q.AnyCustomer || q.OrderAlone) && s.ofCustomer() || (q.OrderAlone || q.AnySale && s != limitUsage) && s.ofRedemption()
}

// assumes reports whether FirstOrder decides c.
func (q *RuleRequest) assumes(c *condition) bool {
	return q.FirstOrder.Set && c.subject == customerHistory && c.property == historyFirstOrder
}

// mayMeet reports whether the rules are met, or could be given the skipped conditions. Other
// unknowns count as unmet.
func (r *Rules) mayMeet(q *RuleRequest) bool {
	switch r.verdict(&r.logic, q) {
	case isMet:
		return true
	case isNotMet:
		return false
	}
	if !q.AnyOrder && !q.AnyCustomer && !q.OrderAlone {
		return false
	}
	for i := range r.conditions {
		if c := &r.conditions[i]; !q.skips(c.subject) && c.verdict(q) == isUnknown {
			return false
		}
	}
	return true
}

// AboutLines reports whether the rules depend on order lines.
func (r *Rules) AboutLines() bool {
	return r.scope != nil || slices.ContainsFunc(r.conditions, func(c condition) bool { return c.subject >= linePresence && c.subject <= productMetadata })
}

// Lacking returns the additional order amount needed to meet the rules, or 0 if they are met. ok is
// false if no increase suffices.
func (r *Rules) Lacking(q *RuleRequest) (more int64, ok bool) {
	if r.verdict(&r.logic, q) == isMet {
		return 0, true
	}
	more = math.MaxInt64
	for i := range r.conditions {
		c := &r.conditions[i]
		if c.subject > orderTotalAmount || c.missingInput(q) != coupon.OK {
			continue
		}
		for _, t := range c.testsIn(q.Currency) {
			for _, n := range t.numbers {
				if t.operator == opMore {
					n++
				}
				if need := n - c.amount(q); need > 0 && need < more && r.metWith(q, need) {
					more = need
				}
			}
		}
	}
	return more, more != math.MaxInt64
}

// metWith reports whether the rules are met when the order costs more.
func (r *Rules) metWith(q *RuleRequest, more int64) bool {
	larger := *q
	larger.Amount += more
	larger.InitialAmount += more
	larger.TotalAmount += more
	return r.verdict(&r.logic, &larger) == isMet
}
