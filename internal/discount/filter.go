package discount

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Filter is a conjunction or disjunction of field conditions, used by lists, exports, segments and
// collections. It is immutable and safe for concurrent use.
type Filter struct {
	any        bool // "or" junction
	conditions []filterCondition
}

type filterCondition struct {
	field string
	fold  bool // case-insensitive
	tests []test
	dates []dateTest
	state []stateTest
}

// stateTest tests a field that lists an object's states.
type stateTest struct {
	state string
	not   bool
}

// filterStates are operators without a value: "$active".
var filterStates = []string{"$active", "$disabled", "$enabled", "$expired", "$failed", "$in_progress", "before_start"}

// FilterConditionsMax limits the cost of evaluating a filter.
const FilterConditionsMax = 50

// filterValuesMax bounds the values of all conditions together.
const filterValuesMax = 1_000

// ReadFilter parses a filter: an object with a junction and per-field conditions. The caller
// validates the names from Fields. An error is a *wire.FieldError under path.
func ReadFilter(path string, text wire.Raw) (*Filter, error) {
	var members map[string]json.RawMessage
	if len(text) > 0 && json.Unmarshal(text, &members) != nil {
		return nil, badFilter(path, "must be an object")
	}
	f, junction := new(Filter), ""
	if input := members["junction"]; len(input) > 0 && json.Unmarshal(input, &junction) != nil {
		return nil, badFilter(path+".junction", `must be "and" or "or"`)
	}
	switch strings.ToLower(junction) {
	case "", "and":
	case "or":
		f.any = true
	default:
		return nil, badFilter(path+".junction", `must be "and" or "or"`)
	}
	delete(members, "junction")
	if len(members) == 0 {
		return nil, badFilter(path, "must have a condition: an empty filter would match everything")
	}
	values := 0
	for _, field := range slices.Sorted(maps.Keys(members)) {
		at := path + "." + field
		c, err := readFilterCondition(at, field, members[field], &values)
		if err != nil {
			return nil, err
		}
		f.conditions = append(f.conditions, c)
	}
	if len(f.conditions) > FilterConditionsMax || values > filterValuesMax {
		return nil, badFilter(path, "has too many conditions or values")
	}
	return f, nil
}

func readFilterCondition(path, field string, text []byte, count *int) (c filterCondition, err error) {
	c.field = field
	var input struct {
		Conditions map[string]json.RawMessage `json:"conditions"`
	}
	if decodeStrictly(text, &input) != nil || len(input.Conditions) == 0 {
		return c, badFilter(path, `must be an object with conditions, such as {"$is": ["a"]}`)
	}
	var metadata condition
	for _, spelling := range slices.Sorted(maps.Keys(input.Conditions)) {
		at := path + ".conditions." + spelling
		values, err := filterValues(at, input.Conditions[spelling])
		if err != nil {
			return c, err
		}
		*count += len(values)
		if slices.Contains(filterStates, spelling) {
			not := len(values) == 1 && strings.EqualFold(unquoted(values[0]), "false")
			c.state = append(c.state, stateTest{strings.TrimPrefix(spelling, "$"), not})
			continue
		}
		if d, ok, err := readDateTest(at, field, spelling, values); ok || err != nil {
			if err != nil {
				return c, err
			}
			c.dates = append(c.dates, d)
			continue
		}
		o, ok := operators[spelling]
		if !ok {
			return c, &wire.FieldError{Key: wire.KeyNotSupported, Field: at,
				Message: "is not a supported operator" + suggestOperator(spelling)}
		}
		if err := metadata.parseMetadataTest(at, dateOperator(o, values), values); err != nil {
			return c, badFilter(at, errorMessage(err))
		}
		last := &metadata.tests[len(metadata.tests)-1]
		last.values = append(last.values, booleanAliases(last.values)...)
	}
	c.tests = metadata.tests
	return c, nil
}

// filterValues reads a value or list. Clients send {} for operators without a value.
func filterValues(at string, raw json.RawMessage) (values []json.RawMessage, err error) {
	raw = bytes.TrimSpace(raw)
	switch {
	case len(raw) > 0 && raw[0] == '[':
		if json.Unmarshal(raw, &values) != nil {
			return nil, badFilter(at, "must be a list of values")
		}
		return values, nil
	case len(raw) > 1 && raw[0] == '{' && len(bytes.TrimSpace(raw[1:len(raw)-1])) == 0:
		return []json.RawMessage{[]byte(`""`)}, nil
	}
	return []json.RawMessage{raw}, nil
}

// unquoted strips quotes, since all query string values are strings.
func unquoted(value json.RawMessage) string { return strings.Trim(string(value), `"`) }

// dateOperator maps "more than" and "less than" a date to "after" and "before".
func dateOperator(o operator, values []json.RawMessage) operator {
	if len(values) != 1 || o != opMore && o != opLess {
		return o
	}
	if _, err := wire.ParseTime(unquoted(values[0])); err != nil {
		return o
	}
	if o == opMore {
		return opAfter
	}
	return opBefore
}

// booleanAliases returns lowercase aliases for values such as TRUE and FALSE.
func booleanAliases(values []value) (more []value) {
	for i := range values {
		if lower := strings.ToLower(values[i].text); lower != values[i].text && (lower == "true" || lower == "false") {
			more = append(more, value{text: lower, quoted: true})
		}
	}
	return more
}

func badFilter(field, message string) *wire.FieldError {
	return &wire.FieldError{Field: field, Key: wire.KeyInvalidPayload, Message: message}
}

// errorMessage returns err's message without its field path.
func errorMessage(err error) string {
	var bad *wire.FieldError
	if errors.As(err, &bad) {
		return bad.Message
	}
	return err.Error()
}

// Fold makes a field case-insensitive. Call it before using the filter.
func (f *Filter) Fold(field string) {
	for i := range f.conditions {
		c := &f.conditions[i]
		if c.field != field {
			continue
		}
		c.fold = true
		for j := range c.tests {
			for k := range c.tests[j].values {
				c.tests[j].values[k].text = strings.ToLower(c.tests[j].values[k].text)
			}
		}
	}
}

// Fields returns the sorted names of the filtered fields.
func (f *Filter) Fields() []string {
	var names []string
	for i := range f.conditions {
		names = append(names, f.conditions[i].field)
	}
	return names
}

// Meets reports whether an object matches. of returns a field's JSON, or nothing if absent.
// Relative dates use now and zone.
func (f *Filter) Meets(now int64, zone *time.Location, of func(field string) []byte) bool {
	at := time.UnixMilli(now).In(zone)
	for i := range f.conditions {
		c := &f.conditions[i]
		if c.meets(at, zone, of(c.field)) == f.any {
			return f.any
		}
	}
	return !f.any
}

// Dated reports whether the result for an unchanged object can vary by day.
func (f *Filter) Dated() bool {
	return slices.ContainsFunc(f.conditions, func(c filterCondition) bool {
		return len(c.dates) > 0 || slices.ContainsFunc(c.tests, func(t test) bool { return t.operator.compares() })
	})
}

func (c *filterCondition) meets(now time.Time, bounds *time.Location, member []byte) bool {
	if c.fold {
		member = bytes.ToLower(member)
	}
	for i := range c.tests {
		if t := &c.tests[i]; t.operator == opIsNot && t.namesDay(now, member) || !t.meets(bounds, member) && !t.meetsAge(now, member) {
			return false
		}
	}
	for i := range c.state {
		is := test{operator: opIs, values: []value{{text: c.state[i].state, quoted: true}}}
		if is.meets(bounds, member) == c.state[i].not {
			return false
		}
	}
	for i := range c.dates {
		if !c.dates[i].meets(now, member) {
			return false
		}
	}
	return true
}

// Only returns the single value that field must equal, if any, so callers can use an index.
func (f *Filter) Only(field string) (value string, ok bool) {
	f.eachRequiredTest(field, func(t *test) {
		if t.operator == opIs && len(t.values) == 1 {
			value, ok = t.values[0].text, true
		}
	})
	return value, ok
}

// Ending returns the suffix that field must have, if any.
func (f *Filter) Ending(field string) (end string, ok bool) {
	f.eachRequiredTest(field, func(t *test) {
		if t.operator == opEndsWith && len(t.values) == 1 {
			end, ok = t.values[0].text, true
		}
	})
	return end, ok
}

// Between returns the range [from, until) required of field; 0 is unbounded. Dates are in zone.
func (f *Filter) Between(field string, zone *time.Location) (from, until int64) {
	f.eachRequiredTest(field, func(t *test) {
		if t.operator != opAfter && t.operator != opBefore {
			return
		}
		switch at := int64(t.values[0].time.In(zone, false)); {
		case t.operator == opAfter:
			from = max(from, at+1)
		case until == 0 || at < until:
			until = at
		}
	})
	return from, until
}

// eachRequiredTest visits the tests on field that every match must pass.
func (f *Filter) eachRequiredTest(field string, see func(*test)) {
	for i := range f.conditions {
		c := &f.conditions[i]
		for j := range c.tests {
			if c.field == field && (!f.any || len(f.conditions) == 1) {
				see(&c.tests[j])
			}
		}
	}
}
