package discount

import (
	"maps"
	"slices"
)

// LineNeeds returns what an order of any amount must contain to meet the rules' conditions. Tests of
// line and product metadata use the fields of collection filters, such as "metadata.brand".
func (r *Rules) LineNeeds() []LineNeed { return r.lineNeeds(&r.logic, isMet) }

// lineNeeds returns what is needed for l to have the wanted value.
func (r *Rules) lineNeeds(l *logic, want verdict) []LineNeed {
	switch l.join {
	case always:
		return nil
	case isCondition:
		return r.conditions[l.leaf].lineNeeds(want)
	case joinNot:
		return r.lineNeeds(&l.parts[0], -want)
	}

	parts := make([][]LineNeed, len(l.parts))
	for i := range l.parts {
		parts[i] = r.lineNeeds(&l.parts[i], want)
	}

	if needsAll := (l.join == joinAnd) == (want == isMet); needsAll {
		return slices.Concat(parts...)
	}

	return needsOfAny(parts)
}

func (c *condition) lineNeeds(want verdict) []LineNeed {
	if !c.needsLine(want) {
		return nil
	}

	needs := c.lines.from.lineNeeds()
	if !c.lines.except {
		needs = append(needs, c.lines.among.lineNeeds()...)
	}

	if c.subject == lineMetadata || c.subject == productMetadata {
		needs = append(needs, equalityNeeds("metadata."+c.property, c.tests)...)
	}

	return needs
}

// needsLine reports whether c can have the wanted value only if it selects a line, and that line
// passes its tests. It mirrors evalLines.
func (c *condition) needsLine(want verdict) bool {
	switch {
	case c.subject < linePresence || c.subject > productMetadata:
		return false
	case c.subject == lineCount || c.subject == lineAmount:
		zeroSuffices := func(tests []test) bool { return verdictOf(meetsNumber(tests, 0)) == want }

		return !slices.ContainsFunc(c.testsOfAllCurrencies(), zeroSuffices)
	case c.none:
		return want == isNotMet
	case c.every && c.subject != linePresence:
		return false // met if it selects no line
	}

	return want == isMet
}

func (c *condition) testsOfAllCurrencies() [][]test {
	all := [][]test{c.tests}
	for _, currency := range slices.Sorted(maps.Keys(c.byCurrency)) {
		all = append(all, c.byCurrency[currency])
	}

	return all
}

func (s *lineSet) lineNeeds() []LineNeed {
	targets := slices.Clone(s.targets)
	for _, collection := range s.collections {
		targets = append(targets, Target{Collection: true, ID: collection})
	}

	return targetNeeds(targets)
}

// Threshold is an order amount that can make rules pass.
type Threshold struct {
	Basis  AmountBasis
	Amount int64
}

// AmountBasis identifies one of the order amounts of a RuleRequest.
type AmountBasis struct{ subject subject }

// Of returns that amount.
func (b AmountBasis) Of(q *RuleRequest) int64 { return (&condition{subject: b.subject}).amount(q) }

// Thresholds returns the amounts, in all currencies, up to which Lacking may count.
func (r *Rules) Thresholds() (out []Threshold) {
	for i := range r.conditions {
		c := &r.conditions[i]
		if c.subject > orderTotalAmount {
			continue
		}

		for _, t := range slices.Concat(c.testsOfAllCurrencies()...) {
			for _, amount := range t.numbers {
				if t.operator == opMore {
					amount++
				}

				out = append(out, Threshold{AmountBasis{c.subject}, amount})
			}
		}
	}

	return out
}
