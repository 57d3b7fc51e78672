package discount

import "slices"

// ForRenewal returns the rules for a customer who has already joined a subscription, or r itself if
// they are the same.
//
// Sign-up conditions are those that the first payment or the next billing date would break: order
// history, account age and birthday. They can no longer decline the customer, even under a negation.
// isSignUpSegment reports whether a segment is defined by such facts.
func (r *Rules) ForRenewal(isSignUpSegment func(segment string) bool) *Rules {
	isSignUp := func(c condition) bool {
		switch c.subject {
		case customerHistory:
			return true
		case customerField:
			return c.property == "created_at" || c.property == "birthdate"
		case customerSegment:
			return !slices.ContainsFunc(c.segments, func(segment string) bool { return !isSignUpSegment(segment) })
		}

		return false
	}

	if !slices.ContainsFunc(r.conditions, isSignUp) {
		return r
	}

	renewal := *r
	renewal.conditions = slices.Clone(r.conditions)
	renewal.logic = renewal.waive(r.logic, isMet, isSignUp)

	return &renewal
}

// waive returns a copy of l in which the selected conditions have the result that favors want.
func (r *Rules) waive(l logic, want verdict, selected func(condition) bool) logic {
	if l.join == isCondition && selected(r.conditions[l.leaf]) {
		if r.conditions[l.leaf].waived == -want { // the logic uses it both plain and negated
			r.conditions = append(r.conditions, r.conditions[l.leaf])
			l.leaf = len(r.conditions) - 1
		}

		r.conditions[l.leaf].waived = want
	}

	if l.join == joinNot {
		want = -want
	}

	l.parts = slices.Clone(l.parts)
	for i := range l.parts {
		l.parts[i] = r.waive(l.parts[i], want, selected)
	}

	return l
}
