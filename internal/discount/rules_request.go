package discount

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// ruleText is the JSON form of a rule.
type ruleText struct {
	Name       string                     `json:"name"`
	Property   string                     `json:"property"`
	Conditions map[string]json.RawMessage `json:"conditions"`
	Amounts    json.RawMessage            `json:"amounts"`
	Rules      json.RawMessage            `json:"rules"`
	Error      Message                    `json:"error"`
}

// rulesReader compiles the rules of one request.
type rulesReader struct {
	rules  *Rules
	values int
}

// ReadRules compiles a JSON object of rules and their logic. message is the default decline
// message. An error is a *wire.FieldError.
func ReadRules(text wire.Raw, message Message) (*Rules, error) {
	if err := message.check("error"); err != nil {
		return nil, err
	}
	r := rulesReader{rules: new(Rules)}
	l, words, err := r.group("rules", "", []byte(text), message, nil)
	if err != nil {
		return nil, err
	}
	if r.rules.negates(limitUsage, &l, false) { // a minimum usage cannot be guaranteed to persist
		return nil, badRule("rules.logic", "cannot negate a usage or budget rule")
	}
	if r.rules.negates(orderCodes, &l, false) { // entering a code must not take an offer away
		return nil, badRule("rules.logic", "cannot negate order.applied_campaigns")
	}
	r.rules.markPurchaseConditions(&l, false)
	r.rules.logic, r.rules.logicText = l, words
	return r.rules, nil
}

// group parses rules and their logic, which defaults to "and".
func (r *rulesReader) group(field, prefix string, text []byte, message Message, outer *condition) (l logic, words string, err error) {
	var members map[string]json.RawMessage
	if len(text) > 0 && json.Unmarshal(text, &members) != nil {
		return l, "", badRule(field, "must be an object of rules")
	}
	input := members["logic"]
	delete(members, "logic")
	if scope, ok := members[ScopeKey]; ok && outer == nil {
		if r.rules.scope, err = readScope(scope); err != nil {
			return l, "", err
		}
		delete(members, ScopeKey)
	}
	switch {
	case len(members) == 0 && outer == nil && r.rules.scope != nil:
		return logic{join: always}, "", nil
	case len(members) == 0:
		return l, "", badRule(field, "must have a rule")
	}
	keys := slices.SortedFunc(maps.Keys(members), byNumber)
	nodes := map[string]logic{}
	for _, key := range keys {
		if nodes[key], err = r.rule(field+"."+key, prefix+key, members[key], message, outer); err != nil {
			return l, "", err
		}
	}
	if len(input) > 0 && json.Unmarshal(input, &words) != nil || len(words) > logicBytesMax {
		return l, "", badRule(field+".logic", "must be a string of at most "+strconv.Itoa(logicBytesMax)+" bytes")
	}
	if strings.TrimSpace(words) == "" {
		words = strings.Join(keys, " and ")
	}
	used := map[string]bool{}
	l, err = readLogic(field+".logic", words, func(key string) (logic, bool) {
		node, ok := nodes[key]
		used[key] = true
		return node, ok
	})
	for _, key := range keys {
		if err == nil && !used[key] {
			err = badRule(field+".logic", "does not refer to rule "+quoted(key)+", which would be ignored")
		}
	}
	return l, words, err
}

// byNumber sorts 2 before 10.
func byNumber(a, b string) int {
	if len(a) != len(b) {
		return len(a) - len(b)
	}
	return strings.Compare(a, b)
}

// rule parses a rule and its nested rules.
func (r *rulesReader) rule(field, key string, text []byte, message Message, outer *condition) (l logic, err error) {
	var w ruleText
	if err := decodeStrictly(text, &w); err != nil {
		return l, badRule(field, "is not a valid rule: "+describeJSONError(err)+". A rule has name, property, conditions, amounts, rules and error")
	}
	name, err := r.nameOf(field, &w, outer != nil)
	if err != nil {
		return l, err
	}
	c := condition{key: key, name: w.Name, subject: name.subject, property: w.Property, every: name.every, none: name.none, message: w.Error}
	if c.lines.price = name.price; name.field != "" {
		c.property = name.field
	}
	if c.message.isEmpty() {
		c.message = message
	}
	if outer != nil {
		c.lines, c.every = outer.lines, outer.every || outer.lines.price != anyPrice
		if outer.subject != linePresence {
			c.lines.meet = outer
		}
	}
	if err := r.conditions(field, &c, &w, name); err != nil {
		return l, err
	}
	if err := r.amounts(field+".amounts", &c, w.Amounts); err != nil {
		return l, err
	}
	at := len(r.rules.conditions)
	r.rules.conditions = append(r.rules.conditions, c)
	l = logic{join: isCondition, leaf: at}
	if inside := bytes.TrimSpace(w.Rules); len(inside) == 0 || string(inside) == "{}" || string(inside) == "null" {
		return l, nil
	}
	if c.subject != linePresence && c.subject != productMetadata && c.subject != lineMetadata || name.none || outer != nil {
		return l, badRule(field+".rules", "cannot be nested in "+quoted(w.Name))
	}
	within, _, err := r.group(field+".rules", key+".", w.Rules, c.message, &c)
	return logic{join: joinAnd, parts: []logic{l, within}}, err
}

func (r *rulesReader) nameOf(field string, w *ruleText, within bool) (ruleName, error) {
	name, known := findRuleName(w.Name)
	switch {
	case w.Name == "":
		return name, badRule(field+".name", "is required")
	case !known || within && name.nesting == topLevel || !within && name.nesting == nested:
		return name, unsupportedRule(field+".name", "uses the rule "+quoted(w.Name)+", which is not supported here"+
			didYouMean(w.Name, knownRuleNames()))
	case len(r.rules.conditions) >= RuleConditionsMax:
		return name, badRule(field, "exceeds the limit: a validation rule can have at most "+strconv.Itoa(RuleConditionsMax))
	}
	return name, w.Error.check(field + ".error")
}

// didYouMean returns a suggestion to append to an error, or "".
func didYouMean(name string, known []string) string {
	if near := wire.Nearest(name, known); near != "" {
		return "; did you mean " + near + "?"
	}
	return ""
}

// describeJSONError describes a decodeStrictly error without Go terminology.
func describeJSONError(err error) string {
	var typeErr *json.UnmarshalTypeError
	if errors.As(err, &typeErr) {
		if typeErr.Field == "" {
			return "it is of the type " + typeErr.Value
		}
		return typeErr.Field + " cannot be of the type " + typeErr.Value
	}
	return strings.TrimPrefix(err.Error(), "json: ")
}

func decodeStrictly(text []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return err
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return errors.New("unexpected trailing data")
	}
	return nil
}

// conditions reads the operators of a rule and their values.
func (r *rulesReader) conditions(field string, c *condition, w *ruleText, name ruleName) error {
	if c.subject.isMetadata() && w.Property == "" {
		return badRule(field+".property", "is required: the metadata key to check")
	}
	if !c.subject.isMetadata() && w.Property != "" {
		return badRule(field+".property", "is for rules on metadata only")
	}
	field += ".conditions"
	if len(w.Conditions) == 0 && (c.subject != linePresence || name.none || name.only != "") {
		return badRule(field, "must have an operator")
	}
	single := c.subject == linePresence || c.subject == customerSegment || c.subject == customerIsHolder || c.subject == limitUsage
	if _, from := w.Conditions["$from"]; single && len(w.Conditions) > 1 && !(from && len(w.Conditions) == 2) {
		return badRule(field, "must have one operator")
	}
	for _, spelling := range slices.Sorted(maps.Keys(w.Conditions)) {
		at := field + "." + spelling
		values, err := r.list(at, w.Conditions[spelling])
		if err != nil {
			return err
		}
		if err := r.test(at, c, spelling, values, name); err != nil {
			return err
		}
	}
	return nil
}

// test reads one operator with its values.
func (r *rulesReader) test(field string, c *condition, spelling string, values []json.RawMessage, name ruleName) error {
	if spelling == "$from" && c.subject == linePresence {
		return c.lines.from.read(field, values, objectCollection)
	}
	if c.subject.isMetadata() || c.subject == customerField {
		if d, ok, err := readDateTest(field, c.property, spelling, values); ok {
			c.dates = append(c.dates, d)
			return asBadRule(err)
		}
	}
	o, known := operators[spelling]
	if !known {
		return unsupportedRule(field, "is not a supported operator"+suggestOperator(spelling))
	}
	switch c.subject {
	case linePresence:
		return c.parseLines(field, o, values, name)
	case orderCodes:
		return r.parseCampaigns(field, c, o, values)
	case customerSegment:
		return c.parseSegments(field, o, values)
	case customerIsHolder:
		return c.parseHolderTest(field, o, values)
	case customerHistory:
		if c.property == historyFirstOrder {
			return c.parseFirstOrderTest(field, o, values)
		}
	case redemptionKey:
		if o != opIs && o != opIsNot {
			return badRule(field, "is not supported for names: use an equality operator")
		}
		return c.parseMetadataTest(field, o, values)
	case redemptionTime:
		return c.parseClockTest(field, o, values)
	case limitUsage:
		return r.parseLimitTest(field, c, o, values, name)
	}
	if c.subject.isMetadata() || c.subject == customerField {
		return c.parseMetadataTest(field, o, values)
	}
	return c.parseNumberTest(field, o, values)
}

// list reads an operator's values. Even a single value must be a list, since clients index it.
func (r *rulesReader) list(field string, text json.RawMessage) (values []json.RawMessage, err error) {
	if json.Unmarshal(text, &values) != nil {
		return nil, badRule(field, "must be a list of values, such as [5000]")
	}
	if r.values += len(values); r.values > RuleValuesMax {
		return nil, badRule(field, "has too many values: a validation rule has at most "+strconv.Itoa(RuleValuesMax))
	}
	return values, nil
}
