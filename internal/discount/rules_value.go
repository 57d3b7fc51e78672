package discount

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// test is one operator of a condition with its values.
type test struct {
	operator operator
	numbers  []int64 // of a condition on money or units
	values   []value // of a condition on metadata
}

type operator uint8

const (
	opIs operator = iota + 1
	opIsNot
	opMore
	opAtLeast
	opLess
	opAtMost
	opContains
	opContainsNot
	opStartsWith
	opEndsWith
	opHasValue
	opIsUnknown
	opAfter
	opBefore
)

// operators are all documented spellings.
var operators = map[string]operator{
	"$is": opIs, "$in": opIs, "$is_not": opIsNot, "$not_in": opIsNot,
	"$more_than": opMore, "$greater_than": opMore,
	"$more_than_equal": opAtLeast, "$more_than_or_equal": opAtLeast,
	"$greater_than_equal": opAtLeast, "$greater_than_or_equal": opAtLeast,
	"$less_than":       opLess,
	"$less_than_equal": opAtMost, "$less_than_or_equal": opAtMost,
	"$contains": opContains, "$not_contain": opContainsNot,
	"$starts_with": opStartsWith, "$ends_with": opEndsWith,
	"$has_value": opHasValue, "$is_unknown": opIsUnknown,
	"$after": opAfter, "$before": opBefore,
}

// suggestOperator suggests an operator, including for names from other query languages.
func suggestOperator(spelling string) string {
	other := map[string]string{"$gte": "$more_than_or_equal", "$ge": "$more_than_or_equal", "$gt": "$more_than", "$lt": "$less_than",
		"$lte": "$less_than_or_equal", "$le": "$less_than_or_equal", "$eq": "$is", "$ne": "$is_not", "$nin": "$not_in"}
	if name := other[strings.ToLower(spelling)]; name != "" {
		return "; did you mean " + name + "?"
	}
	return didYouMean(spelling, slices.Sorted(maps.Keys(operators)))
}

var operatorLabels = [...]string{
	opIs: "is", opIsNot: "is not", opMore: "is more than", opAtLeast: "is at least", opLess: "is less than", opAtMost: "is at most",
	opContains: "contains", opContainsNot: "does not contain", opStartsWith: "starts with", opEndsWith: "ends with",
	opHasValue: "has a value", opIsUnknown: "is not set", opAfter: "is after", opBefore: "is before",
}

// compares reports whether o is an ordering comparison with one value.
func (o operator) compares() bool {
	return o >= opMore && o <= opAtMost || o == opAfter || o == opBefore
}

// holds reports whether o accepts a comparison result.
func (o operator) holds(order int) bool {
	switch o {
	case opMore, opAfter:
		return order > 0
	case opAtLeast:
		return order >= 0
	case opLess, opBefore:
		return order < 0
	case opAtMost:
		return order <= 0
	}
	return order == 0
}

func meetsNumber(tests []test, n int64) bool {
	for i := range tests {
		t, any := &tests[i], false
		for _, wanted := range t.numbers {
			any = any || t.operator.holds(cmp.Compare(n, wanted))
		}
		if any == (t.operator == opIsNot) {
			return false
		}
	}
	return true
}

// value is a metadata string, number or boolean.
type value struct {
	text    string
	number  number
	numeric bool      // text is a JSON number, in quotes or not
	quoted  bool      // a JSON string
	time    wire.Time // for opAfter and opBefore; may be date-only
}

// readValue reads canonical JSON; false for a list, an object and null.
func readValue(raw []byte) (v value, ok bool) {
	if len(raw) == 0 || raw[0] == '[' || raw[0] == '{' || raw[0] == 'n' {
		return v, false
	}

	v.quoted = raw[0] == '"'
	if !v.quoted {
		v.text = string(raw)
	} else if v.text, ok = readString(raw); !ok {
		return v, false
	}

	v.number, v.numeric = readNumber(v.text)

	return v, true
}

// readString decodes a JSON value that starts with a quote.
func readString(raw []byte) (string, bool) {
	isSpecial := func(c byte) bool { return c < ' ' || c > '~' || c == '"' || c == '\\' }

	if inner, closed := bytes.CutSuffix(raw[1:], []byte(`"`)); closed && !slices.ContainsFunc(inner, isSpecial) {
		return string(inner), true
	}

	var text string
	err := json.Unmarshal(raw, &text)

	return text, err == nil
}

// equals compares two strings exactly. If either side is a JSON number and both are numeric, it
// compares by value.
func (v *value) equals(w *value) bool {
	if v.numeric && w.numeric && !(v.quoted && w.quoted) {
		return v.number.compare(w.number) == 0
	}
	return v.text == w.text
}

// meets tests a metadata value, which is empty if absent. Dates are in zone.
func (t *test) meets(zone *time.Location, raw []byte) bool {
	there := len(raw) > 0 && string(raw) != "null"
	switch t.operator {
	case opHasValue:
		return there && string(raw) != `""`
	case opIsUnknown:
		return !there
	case opIsNot:
		return !t.anyOf(zone, opIs, raw)
	case opContainsNot:
		return !t.anyOf(zone, opContains, raw)
	}
	return t.anyOf(zone, t.operator, raw)
}

// anyOf reports whether any test value matches raw or, for a list, any element.
func (t *test) anyOf(zone *time.Location, o operator, raw []byte) bool {
	if len(raw) > 0 && raw[0] == '[' {
		if o == opContains {
			o = opIs
		}
		var elements []json.RawMessage
		if json.Unmarshal(raw, &elements) != nil {
			return false
		}
		for _, element := range elements {
			if element = bytes.TrimSpace(element); len(element) > 0 && element[0] != '[' && t.anyOf(zone, o, element) {
				return true
			}
		}
		return false
	}
	v, ok := readValue(raw)
	for i := range t.values {
		if ok && v.accepted(zone, o, &t.values[i]) {
			return true
		}
	}
	return false
}

func (v *value) accepted(zone *time.Location, o operator, wanted *value) bool {
	switch o {
	case opIs:
		return v.equals(wanted)
	case opContains:
		return strings.Contains(v.text, wanted.text)
	case opStartsWith:
		return strings.HasPrefix(v.text, wanted.text)
	case opEndsWith:
		return strings.HasSuffix(v.text, wanted.text)
	case opAfter, opBefore:
		at, err := wire.ParseDay(v.text)
		return err == nil && o.holds(cmp.Compare(at.In(zone, false), wanted.time.In(zone, false)))
	}
	return v.numeric && o.holds(v.number.compare(wanted.number))
}

// number is an arbitrary-precision decimal, 0.digits × 10^point. digits has no leading or trailing
// zeros and is empty for zero.
type number struct {
	negative bool
	point    int64
	digits   string
}

// readNumber reads a JSON number.
func readNumber(text string) (n number, ok bool) {
	isDigit := func(b byte) bool { return b >= '0' && b <= '9' }
	if text == "" || text[0] != '-' && !isDigit(text[0]) || !isDigit(text[len(text)-1]) || !json.Valid([]byte(text)) {
		return n, false
	}
	n.negative = text[0] == '-'
	mantissa := strings.TrimPrefix(text, "-")
	if at := strings.IndexAny(mantissa, "eE"); at >= 0 {
		exponent, err := strconv.ParseInt(mantissa[at+1:], 10, 32)
		if err != nil {
			return number{}, false // exponent out of range
		}
		n.point, mantissa = exponent, mantissa[:at]
	}
	whole, fraction, _ := strings.Cut(mantissa, ".")
	digits := strings.TrimLeft(whole+fraction, "0")
	n.point += int64(len(whole) - (len(whole) + len(fraction) - len(digits)))
	if n.digits = strings.TrimRight(digits, "0"); n.digits == "" {
		return number{}, true
	}
	return n, true
}

func (n number) sign() int {
	switch {
	case n.digits == "":
		return 0
	case n.negative:
		return -1
	}
	return 1
}

func (n number) compare(m number) int {
	if order := cmp.Compare(n.sign(), m.sign()); order != 0 {
		return order
	}
	return n.sign() * cmp.Or(cmp.Compare(n.point, m.point), strings.Compare(n.digits, m.digits))
}
