package promo

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// logic is a node of the expression that joins conditions.
type logic struct {
	join  join
	leaf  int // condition index, for isCondition
	parts []logic
}

type join uint8

const (
	isCondition join = iota
	joinAnd
	joinOr
	joinNot
	always // for rules with a scope and no conditions
)

// verdict evaluates an expression.
func (r *Rules) verdict(l *logic, q *RuleRequest) verdict {
	switch l.join {
	case isCondition:
		return r.conditions[l.leaf].verdict(q)
	case joinNot:
		return -r.verdict(&l.parts[0], q)
	case always:
		return isMet
	}
	v := r.verdict(&l.parts[0], q)
	for i := 1; i < len(l.parts); i++ {
		if l.join == joinAnd && v == isNotMet || l.join == joinOr && v == isMet {
			break
		}
		if next := r.verdict(&l.parts[i], q); l.join == joinAnd {
			v = min(v, next)
		} else {
			v = max(v, next)
		}
	}
	return v
}

// blame returns the first condition that prevents l from having the wanted value.
func (r *Rules) blame(l *logic, q *RuleRequest, should verdict) (leaf int, wanted verdict) {
	switch l.join {
	case isCondition:
		return l.leaf, should
	case joinNot:
		return r.blame(&l.parts[0], q, -should)
	}
	for i := range l.parts {
		// With AnySale, unknown means skipped and must not mask a later failure.
		if v := r.verdict(&l.parts[i], q); v != should && (v != isOpen || !q.AnySale) {
			return r.blame(&l.parts[i], q, should)
		}
	}
	return r.blame(&l.parts[0], q, should)
}

// logicReader parses an expression such as "1 and (2 or not 3)". "not" binds tightest, then "and".
type logicReader struct {
	field string
	words []string
	depth int
	found func(key string) (logic, bool) // the node of a rule
}

// readLogic reads a whole expression. Its error is a *wire.FieldError for field.
func readLogic(field, text string, found func(key string) (logic, bool)) (logic, error) {
	spaced := strings.NewReplacer("(", " ( ", ")", " ) ").Replace(text)
	r := logicReader{field: field, words: strings.Fields(spaced), found: found}
	l, err := r.joined(joinOr)
	if err == nil && len(r.words) > 0 {
		err = r.wrong("has " + quoted(r.words[0]) + ` where "and", "or" or the end is expected`)
	}
	return l, err
}

func (r *logicReader) wrong(message string) error { return badRule(r.field, message) }

func (r *logicReader) takes(word string) bool {
	if len(r.words) == 0 || !strings.EqualFold(r.words[0], word) {
		return false
	}
	r.words = r.words[1:]
	return true
}

// joined parses operands joined by one operator.
func (r *logicReader) joined(by join) (logic, error) {
	word, part := "or", func() (logic, error) { return r.joined(joinAnd) }
	if by == joinAnd {
		word, part = "and", r.single
	}
	l := logic{join: by}
	for {
		one, err := part()
		if err != nil {
			return l, err
		}
		l.parts = append(l.parts, one)
		if !r.takes(word) {
			break
		}
	}
	if len(l.parts) == 1 {
		return l.parts[0], nil
	}
	return l, nil
}

// single parses a key, a parenthesized expression or a negation.
func (r *logicReader) single() (l logic, err error) {
	if r.depth++; r.depth > logicDepthMax {
		return l, r.wrong("is nested too deep")
	}
	defer func() { r.depth-- }()
	switch {
	case r.takes("not"):
		l, err = r.single()
		return logic{join: joinNot, parts: []logic{l}}, err
	case r.takes("("):
		if l, err = r.joined(joinOr); err == nil && !r.takes(")") {
			err = r.wrong("has a bracket that is not closed")
		}
		return l, err
	case len(r.words) == 0:
		return l, r.wrong("ends where a rule key is expected")
	}
	key := r.words[0]
	l, ok := r.found(key)
	switch {
	case slices.Contains([]string{")", "and", "or"}, strings.ToLower(key)):
		return l, r.wrong("has " + quoted(key) + " where a rule key is expected")
	case !ok:
		return l, r.wrong("refers to rule " + quoted(key) + ", which does not exist")
	}
	r.words = r.words[1:]
	return l, nil
}

func badRule(field, message string) *wire.FieldError {
	return &wire.FieldError{Field: field, Key: wire.KeyInvalidValidationRules, Message: message}
}

func unbuiltRule(field, message string) *wire.FieldError {
	return &wire.FieldError{Field: field, Key: wire.KeyNotSupported, Message: message}
}
