package catalog

import (
	"bytes"
	"encoding/json"
	"fmt"
	"unicode/utf8"
)

// InvalidError reports an invalid command field. Encode returns it before proposing; in Apply it
// means that a committed command is unreadable.
type InvalidError struct {
	Field  string // the JSON name
	Reason string
}

// Error returns the field and reason.
func (e *InvalidError) Error() string { return fmt.Sprintf("catalog: %s: %s", e.Field, e.Reason) }

// checker collects the first validation error. Checks must not depend on state.
type checker struct{ err error }

func (c *checker) require(ok bool, field, reason string) {
	if !ok && c.err == nil {
		c.err = &InvalidError{Field: field, Reason: reason}
	}
}

func (c *checker) ordinal(field string, n uint32) { c.require(n != 0, field, "missing") }

func (c *checker) atLeast(field string, n, minimum int64) {
	if n < minimum {
		c.require(false, field, fmt.Sprintf("%d is less than %d", n, minimum))
	}
}

func (c *checker) text(field, s string, minimum, limit int) {
	c.require(len(s) >= minimum, field, "missing")
	if len(s) > limit {
		c.require(false, field, fmt.Sprintf("%d bytes, at most %d", len(s), limit))
	}
	// Invalid UTF-8 would grow in a JSON round trip.
	c.require(utf8.ValidString(s), field, "not valid UTF-8")
}

func (c *checker) word(field, s string) { c.text(field, s, 1, WordBytesMax) }

func (c *checker) wordOrNone(field, s string) { c.text(field, s, 0, WordBytesMax) }

// raw accepts absent, or a JSON object that is neither too long nor too deep.
func (c *checker) raw(field string, raw json.RawMessage, limit int) {
	if len(raw) == 0 || c.err != nil {
		return
	}
	if len(raw) > limit {
		c.require(false, field, fmt.Sprintf("%d bytes, at most %d", len(raw), limit))
		return
	}
	c.require(utf8.Valid(raw), field, "not valid UTF-8")
	c.require(depth(raw) <= RawDepthMax, field, "nested too deep")
	c.require(json.Valid(raw), field, "not valid JSON")
	c.require(bytes.HasPrefix(bytes.TrimLeft(raw, " \t\r\n"), []byte("{")), field, "not a JSON object")
}

// depth returns the maximum bracket nesting. raw need not be valid JSON.
func depth(raw []byte) int {
	deepest, level, inString := 0, 0, false
	for i := 0; i < len(raw); i++ {
		switch b := raw[i]; {
		case inString && b == '\\':
			i++
		case b == '"':
			inString = !inString
		case inString:
		case b == '{' || b == '[':
			level++
			deepest = max(deepest, level)
		case b == '}' || b == ']':
			level--
		}
	}
	return deepest
}
