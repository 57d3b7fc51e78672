package discount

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
func (r *Rules) blame(l *logic, q *RuleRequest, want verdict) (leaf int, wanted verdict) {
	switch l.join {
	case isCondition:
		return l.leaf, want
	case joinNot:
		return r.blame(&l.parts[0], q, -want)
	}
	for i := range l.parts {
		// With AnySale, unknown means skipped and must not mask a later failure.
		if v := r.verdict(&l.parts[i], q); v != want && (v != isUnknown || !q.AnySale) {
			return r.blame(&l.parts[i], q, want)
		}
	}
	return r.blame(&l.parts[0], q, want)
}

// logicReader parses an expression such as "1 and (2 or not 3)". "not" binds tightest, then "and".
type logicReader struct {
	field  string
	tokens []string
	depth  int
	lookup func(key string) (logic, bool) // the node of a rule
}

// readLogic reads a whole expression. Its error is a *wire.FieldError for field.
func readLogic(field, text string, found func(key string) (logic, bool)) (logic, error) {
	spaced := strings.NewReplacer("(", " ( ", ")", " ) ").Replace(text)
	r := logicReader{field: field, tokens: strings.Fields(spaced), lookup: found}
	l, err := r.parseBinary(joinOr)
	if err == nil && len(r.tokens) > 0 {
		err = r.fail("has " + quoted(r.tokens[0]) + ` where "and", "or" or the end is expected`)
	}
	return l, err
}

func (r *logicReader) fail(message string) error { return badRule(r.field, message) }

func (r *logicReader) accept(word string) bool {
	if len(r.tokens) == 0 || !strings.EqualFold(r.tokens[0], word) {
		return false
	}
	r.tokens = r.tokens[1:]
	return true
}

// parseBinary parses operands joined by one operator.
func (r *logicReader) parseBinary(by join) (logic, error) {
	word, part := "or", func() (logic, error) { return r.parseBinary(joinAnd) }
	if by == joinAnd {
		word, part = "and", r.parseUnary
	}
	l := logic{join: by}
	for {
		operand, err := part()
		if err != nil {
			return l, err
		}
		l.parts = append(l.parts, operand)
		if !r.accept(word) {
			break
		}
	}
	if len(l.parts) == 1 {
		return l.parts[0], nil
	}
	return l, nil
}

// parseUnary parses a key, a parenthesized expression or a negation.
func (r *logicReader) parseUnary() (l logic, err error) {
	if r.depth++; r.depth > logicDepthMax {
		return l, r.fail("is nested too deep")
	}
	defer func() { r.depth-- }()
	switch {
	case r.accept("not"):
		l, err = r.parseUnary()
		return logic{join: joinNot, parts: []logic{l}}, err
	case r.accept("("):
		if l, err = r.parseBinary(joinOr); err == nil && !r.accept(")") {
			err = r.fail("has a bracket that is not closed")
		}
		return l, err
	case len(r.tokens) == 0:
		return l, r.fail("ends where a rule key is expected")
	}
	key := r.tokens[0]
	l, ok := r.lookup(key)
	switch {
	case slices.Contains([]string{")", "and", "or"}, strings.ToLower(key)):
		return l, r.fail("has " + quoted(key) + " where a rule key is expected")
	case !ok:
		return l, r.fail("refers to rule " + quoted(key) + ", which does not exist")
	}
	r.tokens = r.tokens[1:]
	return l, nil
}

func badRule(field, message string) *wire.FieldError {
	return &wire.FieldError{Field: field, Key: wire.KeyInvalidValidationRules, Message: message}
}

func unsupportedRule(field, message string) *wire.FieldError {
	return &wire.FieldError{Field: field, Key: wire.KeyNotSupported, Message: message}
}
