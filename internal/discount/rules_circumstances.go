package discount

import "slices"

// The circumstances of a sale are the results of a rule's conditions on anything but the order: the
// customer, time, caller and limits. OrderAlone assumes the best for those, and so "member or from
// 200.00" is met by any order. Given the circumstances of a guest, it is met only from 200.00.

// Circumstances evaluates the conditions that are not on the order, in a form that can be stored.
// possible is false if they rule out every order.
func (r *Rules) Circumstances(q *RuleRequest) (results []Answer, possible bool) {
	for i := range r.conditions {
		if c := &r.conditions[i]; !c.subject.ofOrder() {
			results = append(results, Answer(c.verdict(q)))
		}
	}

	if len(results) == 0 {
		return nil, true
	}

	given := r.Given(results)

	return results, given.verdict(&given.logic, &RuleRequest{AnyOrder: true}) != isNotMet
}

// Given returns the rules with the results of Circumstances in place of their conditions. An unknown
// result counts against the customer, even under a negation. Without results it returns r.
func (r *Rules) Given(results []Answer) *Rules {
	if len(results) == 0 {
		return r
	}

	given := *r
	given.conditions = slices.Clone(r.conditions)

	var unknown []string

	for i := range given.conditions {
		c := &given.conditions[i]
		if c.subject.ofOrder() || len(results) == 0 {
			continue
		}

		c.waived, results = verdict(results[0]), results[1:]
		if c.waived == isUnknown {
			unknown = append(unknown, c.key)
		}
	}

	if len(unknown) > 0 {
		given.logic = given.waive(r.logic, isNotMet, func(c condition) bool { return slices.Contains(unknown, c.key) })
	}

	return &given
}
