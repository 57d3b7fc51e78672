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

func (c *checker) that(ok bool, field, reason string) {
	if !ok && c.err == nil {
		c.err = &InvalidError{Field: field, Reason: reason}
	}
}

func (c *checker) ordinal(field string, n uint32) { c.that(n != 0, field, "missing") }

func (c *checker) atLeast(field string, n, least int64) {
	if n < least {
		c.that(false, field, fmt.Sprintf("%d is less than %d", n, least))
	}
}

func (c *checker) text(field, s string, least, most int) {
	c.that(len(s) >= least, field, "missing")
	if len(s) > most {
		c.that(false, field, fmt.Sprintf("%d bytes, at most %d", len(s), most))
	}
	// Invalid UTF-8 would grow in a JSON round trip.
	c.that(utf8.ValidString(s), field, "not valid UTF-8")
}

func (c *checker) word(field, s string) { c.text(field, s, 1, WordBytesMax) }

func (c *checker) wordOrNone(field, s string) { c.text(field, s, 0, WordBytesMax) }

// raw accepts absent, or a JSON object that is neither too long nor too deep.
func (c *checker) raw(field string, raw json.RawMessage, most int) {
	if len(raw) == 0 || c.err != nil {
		return
	}
	if len(raw) > most {
		c.that(false, field, fmt.Sprintf("%d bytes, at most %d", len(raw), most))
		return
	}
	c.that(utf8.Valid(raw), field, "not valid UTF-8")
	c.that(depth(raw) <= RawDepthMax, field, "nested too deep")
	c.that(json.Valid(raw), field, "not valid JSON")
	c.that(bytes.HasPrefix(bytes.TrimLeft(raw, " \t\r\n"), []byte("{")), field, "not a JSON object")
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
