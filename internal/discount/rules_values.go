package discount

import (
	"bytes"
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Parsing of operator values, by subject.

func (c *condition) parseNumberTest(field string, o operator, values []json.RawMessage) error {
	t := test{operator: o}
	if o > opAtMost {
		return badRule(field, "is not supported for numbers")
	}
	for _, raw := range values {
		n, err := money.ParseInt(raw)
		if err != nil || n < 0 {
			problem := "must have whole numbers from 0"
			if c.subject != lineCount && c.subject != lineQuantity && c.subject != customerAge {
				problem += ", in minor units: 5000 for 50.00"
			}
			return badRule(field, problem)
		}
		t.numbers = append(t.numbers, n)
	}
	c.tests = append(c.tests, t)
	return checkCount(field, o, len(values))
}

// checkCount validates the number of values for o.
func checkCount(field string, o operator, values int) error {
	switch {
	case o == opHasValue || o == opIsUnknown:
		return nil
	case values == 0:
		return badRule(field, "must have a value")
	case values > 1 && o.compares():
		return badRule(field, "must have one value")
	}
	return nil
}

func (c *condition) parseMetadataTest(field string, o operator, values []json.RawMessage) error {
	t := test{operator: o}
	if o == opHasValue || o == opIsUnknown {
		for _, raw := range values {
			if string(raw) == "false" {
				return badRule(field, "cannot be false: use the opposite operator")
			}
		}
		values = nil
	}
	for _, raw := range values {
		v, ok := readValue(bytes.TrimSpace(raw))
		if !ok {
			return badRule(field, "must contain strings, numbers or booleans")
		}
		if c.subject == customerField && c.property == "email" {
			v.text = strings.ToLower(v.text)
		}
		switch {
		case o == opAfter || o == opBefore:
			at, err := wire.ParseDay(v.text)
			if err != nil {
				return badRule(field, err.Error())
			}
			v.time = at
		case o.compares() && !v.numeric:
			return badRule(field, "must have a number")
		}
		t.values = append(t.values, v)
	}
	c.tests = append(c.tests, t)
	return checkCount(field, o, len(values))
}

// ruleTarget is a product, SKU or collection in a rule's values. It may be given as a bare ID.
type ruleTarget struct {
	ID       string `json:"id"`
	SourceID string `json:"source_id"`
	Object   string `json:"object"`
	Type     string `json:"type"` // the same as object
	// The remaining fields are redundant.
	Name            string `json:"name"`
	ProductID       string `json:"product_id"`
	ProductSourceID string `json:"product_source_id"`
	Effect          string `json:"effect"`
}

// objectEither names a product or a SKU, whichever has the id.
const objectEither = "product_or_sku"

// parseLines reads the products, SKUs and collections that a rule on items names.
func (c *condition) parseLines(field string, o operator, values []json.RawMessage, name ruleName) error {
	switch o {
	case opIs:
	case opIsNot:
		c.lines.except = !c.lines.except
		c.every = c.every || name.only != "" // "is not" means no line has the product
	default:
		return badRule(field, "is not supported for items: use an equality operator")
	}
	return c.lines.among.read(field, values, name.only)
}

// read adds the targets in values. only is the type of a bare ID.
func (s *lineSet) read(field string, values []json.RawMessage, only string) error {
	if len(values) == 0 {
		return badRule(field, "must have a value")
	}
	for _, raw := range values {
		w, err := readRuleTarget(field, bytes.TrimSpace(raw))
		if err != nil {
			return err
		}
		if w.Type == "product_or_sku" { // written by Voucherify's dashboard; Object decides
			w.Type = ""
		}
		switch {
		case w.Object == "":
			w.Object = w.Type
		case w.Type != "" && w.Type != w.Object:
			return badRule(field, "has an item whose type does not match its object")
		}
		if w.Object == "" {
			if w.Object = only; strings.HasPrefix(w.ID, coupon.PrefixCollection) {
				w.Object = objectCollection
			}
		}
		switch w.Object {
		case "", objectEither:
			if w.Object == "" && w.ID != "" {
				s.texts = append(s.texts, w.ID)
			}
			s.targets = append(s.targets, Target{ID: w.ID, SourceID: w.SourceID}, Target{SKU: true, ID: w.ID, SourceID: w.SourceID})
		case objectProduct, objectSKU:
			s.targets = append(s.targets, Target{SKU: w.Object == objectSKU, ID: w.ID, SourceID: w.SourceID})
		case objectCollection:
			if w.ID == "" {
				return badRule(field, "must name a collection by its id")
			}
			s.collections = append(s.collections, w.ID)
		default:
			return badRule(field, "names "+quoted(w.Object)+", which is neither a product, a SKU nor a products_collection")
		}
	}
	return nil
}

func readRuleTarget(field string, raw []byte) (w ruleTarget, err error) {
	if len(raw) > 0 && raw[0] == '"' {
		err = json.Unmarshal(raw, &w.ID)
	} else {
		err = decodeStrictly(raw, &w)
	}
	switch {
	case err != nil:
		return w, badRule(field, "must have ids, or objects with an id, a source_id and an object: "+describeJSONError(err))
	case w.ID == "" && w.SourceID == "":
		return w, badRule(field, "must name each item by its id or source_id")
	case len(w.ID) > refBytesMax || len(w.SourceID) > refBytesMax:
		return w, badRule(field, "has an ID that is too long")
	case w.Effect != "" && w.Effect != wire.EffectApplyToEvery:
		return w, unsupportedRule(field, "has the unsupported effect "+quoted(w.Effect))
	}
	return w, nil
}

// parseSegments parses segment IDs or names.
func (c *condition) parseSegments(field string, o operator, values []json.RawMessage) error {
	if o != opIs && o != opIsNot || len(values) == 0 {
		return badRule(field, "is not supported for segments: use an equality operator")
	}
	c.except = o == opIsNot
	for _, raw := range values {
		w, err := readRuleTarget(field, bytes.TrimSpace(raw))
		if err != nil || w.ID == "" {
			return badRule(field, "must have the ids of segments")
		}
		c.segments = append(c.segments, w.ID)
	}
	return nil
}

// parseFirstOrderTest parses a first-order condition.
func (c *condition) parseFirstOrderTest(field string, o operator, values []json.RawMessage) error {
	if err := c.parseHolderTest(field, o, values); err != nil {
		return err
	}
	t := test{operator: opIs, numbers: []int64{0}}
	if c.except {
		t.operator = opIsNot
	}
	c.tests, c.except = append(c.tests, t), false
	return nil
}

// parseHolderTest parses an owner-only condition.
func (c *condition) parseHolderTest(field string, o operator, values []json.RawMessage) error {
	if o != opIs && o != opIsNot || len(values) != 1 || string(values[0]) != "true" && string(values[0]) != "false" {
		return badRule(field, "must be [true] or [false]")
	}
	c.except = (o == opIsNot) != (string(values[0]) == "false")
	return nil
}

// Properties of time conditions.
const (
	clockDate    = "date"
	clockHours   = "time"
	clockWeekday = "day of week"
)

func (c *condition) parseClockTest(field string, o operator, values []json.RawMessage) error {
	if len(values) == 0 {
		return badRule(field, "must have a value")
	}
	t := clockTest{not: o == opIsNot}
	if c.property == clockDate {
		for _, raw := range values {
			s, err := readSpanOf(field, o, raw)
			if err != nil {
				return err
			}
			t.during = append(t.during, s)
		}
		c.clock = append(c.clock, t)
		return checkCount(field, o, len(values))
	}
	if o != opIs && o != opIsNot {
		return badRule(field, "is not supported for hours and days: use an equality operator")
	}
	var days []int64
	for _, raw := range values {
		if c.property == clockWeekday {
			day, err := money.ParseInt(raw)
			if err != nil {
				return badRule(field, "must have days from 0, Sunday, to 6, Saturday")
			}
			days = append(days, day)
			continue
		}
		var w wire.DailyHours
		if err := decodeStrictly(raw, &w); err != nil {
			return badRule(field, `must contain hours, such as {"start_time": "17:00", "expiration_time": "18:30"}`)
		}
		hours, err := readHours(field, &w, nil)
		if err != nil {
			return asBadRule(err)
		}
		t.schedule = append(t.schedule, Schedule{Hours: []DayHours{hours}})
	}
	if c.property == clockWeekday {
		set, err := readDays(field, days)
		if err != nil {
			return asBadRule(err)
		}
		t.schedule = append(t.schedule, Schedule{Days: set})
	}
	c.clock = append(c.clock, t)
	return nil
}

// readSpanOf converts an operator and a date or timestamp to a range.
func readSpanOf(field string, o operator, raw json.RawMessage) (s span, err error) {
	var text string
	if json.Unmarshal(raw, &text) != nil {
		return s, badRule(field, "must contain timestamps or dates, such as 2030-12-24")
	}
	var at, after edge
	if day, bad := time.Parse(time.DateOnly, text); bad == nil {
		at = edge{at: day.Unix() / daySeconds, isDay: true}
		after = edge{at: at.at + 1, isDay: true}
	} else if instant, bad := wire.ParseTime(text); bad == nil {
		at, after = edge{at: int64(instant)}, edge{at: int64(instant) + 1}
	} else {
		return s, badRule(field, bad.Error())
	}
	ever, never := edge{at: coupon.SinceEver}, edge{at: coupon.ForEver}
	switch o {
	case opIs, opIsNot:
		return span{at, after}, nil
	case opAfter, opMore:
		return span{after, never}, nil
	case opAtLeast:
		return span{at, never}, nil
	case opBefore, opLess:
		return span{ever, at}, nil
	case opAtMost:
		return span{ever, after}, nil
	}
	return s, badRule(field, "is not supported for dates")
}

// parseLimitTest parses a usage or budget condition.
func (r *rulesReader) parseLimitTest(field string, c *condition, o operator, values []json.RawMessage, name ruleName) error {
	if o != opLess && o != opAtMost {
		return badRule(field, "is not supported for counters: use $less_than_or_equal with the limit")
	}
	var numbers condition
	numbers.subject = lineCount
	if name.limit.Measure != wire.MeasureRedemptions {
		numbers.subject = orderAmount
	}
	if err := numbers.parseNumberTest(field, o, values); err != nil {
		return err
	}
	l := name.limit
	if l.Most = numbers.tests[0].numbers[0]; o == opLess {
		l.Most--
	}
	if l.Most < 1 {
		return badRule(field, "can never be met")
	}
	if len(r.rules.limits) >= RuleLimitsMax {
		return badRule(field, "exceeds the limit: a validation rule can have at most "+strconv.Itoa(RuleLimitsMax)+" usage and budget rules")
	}
	c.limit, c.tests = len(r.rules.limits), numbers.tests
	r.rules.limits = append(r.rules.limits, l)
	return nil
}

// asBadRule converts a shared parser's error to a rule error.
func asBadRule(err error) error {
	var bad *wire.FieldError
	if errors.As(err, &bad) {
		return badRule(bad.Field, bad.Message)
	}
	return err
}

// negates reports whether a condition on a subject is negated.
func (r *Rules) negates(s subject, l *logic, denied bool) bool {
	if l.join == isCondition {
		return denied && r.conditions[l.leaf].subject == s
	}
	for i := range l.parts {
		if r.negates(s, &l.parts[i], denied || l.join == joinNot) {
			return true
		}
	}
	return false
}
