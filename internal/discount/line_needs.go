package discount

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"
)

// LineKey is a property of an order line that an index can look up. Without a Field, Value is any ID
// of the line, of its product or SKU, or the ID or name of a collection that contains it.
type LineKey struct{ Field, Value string }

// LineNeed is a necessary condition: some line of the order has one of the keys. It is never empty.
// The LineNeeds methods omit what keys cannot express, so meeting all needs is not sufficient.
type LineNeed []LineKey

// AppendLineKeys appends the keys of a field's JSON value, or of its elements if it is a list.
func AppendLineKeys(dst []LineKey, field string, raw []byte) []LineKey {
	if v, ok := readValue(raw); ok {
		return append(dst, valueKey(field, v.text))
	}

	var elements []json.RawMessage
	if len(raw) == 0 || json.Unmarshal(raw, &elements) != nil {
		return dst // null and objects equal nothing
	}

	for _, element := range elements {
		dst = AppendLineKeys(dst, field, element)
	}

	return dst
}

// valueKey gives values that can be equal, such as 1.50 and "1.5", the same key.
func valueKey(field, text string) LineKey {
	if n, ok := readNumber(text); ok {
		text = n.digits + "e" + strconv.FormatInt(n.point, 10)
	}

	return LineKey{field, text}
}

// LineNeeds returns what an order must contain for the discount not to be declined. A free product
// is no need, because the discount can add it.
func (d *Discount) LineNeeds() (needs []LineNeed) {
	if d.Effect.onItems() {
		needs = targetNeeds(d.ApplicableTo)
	}

	for _, item := range d.bundle {
		needs = append(needs, targetNeeds(item.targets)...)
	}

	return append(needs, targetNeeds(d.Buy.Of)...)
}

// LineNeeds returns what an order must contain for any line to be in scope. s may be nil.
func (s *Scope) LineNeeds() []LineNeed {
	if s == nil || s.Others {
		return nil
	}

	var alternatives [][]LineNeed
	for i := range s.Included {
		alternatives = append(alternatives, targetNeeds(s.Included[i].Of))
	}

	return needsOfAny(alternatives)
}

// LineNeeds returns what a line must have to meet the filter.
func (f *Filter) LineNeeds() []LineNeed {
	parts := make([][]LineNeed, len(f.conditions))
	for i := range f.conditions {
		if c := &f.conditions[i]; !c.fold {
			parts[i] = equalityNeeds(c.field, c.tests)
		}
	}

	if f.any {
		return needsOfAny(parts)
	}

	return slices.Concat(parts...)
}

// targetNeeds returns the need for a line that matches one of the targets, if their IDs express it.
func targetNeeds(targets []Target) []LineNeed {
	var need LineNeed

	for _, t := range targets {
		for _, id := range [...]string{t.ID, t.SourceID} {
			matchesOtherIDs := isShipping(id) || id == unnamedLines || strings.HasPrefix(id, linePositionPrefix)
			if matchesOtherIDs {
				return nil
			}

			if id != "" {
				need = append(need, LineKey{Value: id})
			}
		}
	}

	if len(need) == 0 {
		return nil
	}

	return []LineNeed{need}
}

// equalityNeeds returns a need for each test that lists the values of a field.
func equalityNeeds(field string, tests []test) (needs []LineNeed) {
	for _, t := range tests {
		if t.operator != opIs || len(t.values) == 0 || slices.ContainsFunc(t.values, isDayValue) {
			continue
		}

		var need LineNeed
		for _, v := range t.values {
			need = append(need, valueKey(field, v.text))
		}

		needs = append(needs, need)
	}

	return needs
}

// isDayValue reports whether v is a date, which in a filter equals every instant of that day.
func isDayValue(v value) bool {
	_, err := time.Parse(time.DateOnly, v.text)

	return err == nil
}

// needsOfAny returns what is needed for at least one alternative: the shortest needs of all, joined.
func needsOfAny(alternatives [][]LineNeed) []LineNeed {
	if len(alternatives) == 0 {
		return nil
	}

	var joined LineNeed

	for _, needs := range alternatives {
		if len(needs) == 0 {
			return nil
		}

		joined = append(joined, slices.MinFunc(needs, func(a, b LineNeed) int { return cmp.Compare(len(a), len(b)) })...)
	}

	return []LineNeed{joined}
}
