package discount

import (
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Placeholders for values that cannot be shown.
const (
	hidden   = "hidden"
	notKnown = "not known"
	notThere = "not there"
)

// describeActual describes the request's actual value.
func (c *condition) describeActual(q *RuleRequest) string {
	switch open := c.missingInput(q); {
	case open == coupon.OK && q.redacts(c.subject):
		return hidden
	case open == coupon.CurrencyMismatch:
		return "in another currency"
	case open != coupon.OK:
		return notKnown
	case c.subject <= orderTotalAmount:
		return strconv.FormatInt(c.amount(q), 10)
	case c.subject == orderCodes:
		return c.describeCodes(q)
	case c.subject == orderMetadata:
		return c.describeMetadata(q.Order.Metadata)
	case c.subject.ofCustomer():
		return c.describeCustomer(q)
	case c.subject.ofRedemption():
		return c.describeRedemption(q)
	case len(q.Items) == 0:
		return "not known, since the order has no items"
	}
	if c.subject == lineCount || c.subject == lineAmount {
		if sum, known := c.sum(q); known {
			return strconv.FormatInt(sum, 10)
		}
		return notKnown
	}
	met, chosen := 0, c.lines.selector(q)
	for i := range q.Items {
		if chosen.counts(i) == isMet && (c.subject == linePresence || c.evalLine(q, i) == isMet) {
			met++
		}
	}
	return "true of " + strconv.Itoa(met) + " of " + strconv.Itoa(len(q.Items)) + " items"
}

// genericMessage returns a generic message for eligibility conditions, whose expected values would reveal
// other customers' data. It returns "" for other conditions.
func (c *condition) genericMessage(q *RuleRequest) string {
	switch c.subject {
	case customerField, customerMetadata, customerSegment, customerIsHolder:
		switch found := c.describeActual(q); {
		case found != notThere && found != notKnown:
			return "This customer is not eligible"
		case c.subject == customerMetadata:
			return c.name + "." + truncate(c.property) + " is " + found
		default:
			return c.name + " is " + found
		}
	case redemptionKey:
		return "It is not valid for this sales channel"
	}
	return ""
}

func (q *RuleRequest) redacts(s subject) bool {
	return q.HideCustomer && s.ofCustomer() || q.HideMetadata && (s == orderMetadata || s == redemptionMetadata)
}

func (c *condition) describeMetadata(metadata wire.Raw) string {
	raw, ok := metadata.Field(c.property)
	if !ok {
		return notThere
	}
	return truncate(string(raw))
}

// describeCustomer reveals only the tested profile field.
func (c *condition) describeCustomer(q *RuleRequest) string {
	customer, created := q.customer()
	value := []byte(nil)
	switch c.subject {
	case customerMetadata:
		return c.describeMetadata(customer.Metadata)
	case customerIsHolder, customerSegment:
		if v := c.evalCustomer(q); v == isUnknown {
			return notKnown
		} else if (v == isMet) != c.except {
			return "true"
		}
		return "false"
	case customerHistory:
		if n, known := c.historyValue(q); known {
			return strconv.FormatInt(n, 10)
		}
		return notKnown
	case customerAge:
		value = customerValue(customer, created, "birthdate")
		if born, ok := dayIn(value, q.zone()); ok {
			return strconv.FormatInt(yearsBetween(born, civil(q.today())), 10)
		}
	default:
		value = customerValue(customer, created, c.property)
	}
	if len(value) == 0 {
		return notThere
	}
	return truncate(string(value))
}

func (c *condition) describeRedemption(q *RuleRequest) string {
	switch c.subject {
	case redemptionMetadata:
		return c.describeMetadata(q.Metadata)
	case eventMetadata:
		return c.describeMetadata(q.Event)
	case redemptionKey:
		return quoted(strings.Join(q.AccessKey, " "))
	case redemptionTime:
		return q.today().Format("Monday, 2006-01-02 15:04:05 MST")
	}
	if c.limit >= len(q.Room) {
		return notKnown
	}
	return strconv.FormatInt(q.Room[c.limit].Used, 10) + " so far"
}

// describeExpected describes the expected value.
func (c *condition) describeExpected(q *RuleRequest) string {
	var parts []string
	for _, t := range c.testsIn(q.Currency) {
		parts = append(parts, t.describe())
	}
	for i := range c.dates {
		parts = append(parts, c.dates[i].describe())
	}
	text := strings.Join(parts, " and ")
	switch c.subject {
	case orderMetadata, redemptionMetadata, eventMetadata, customerMetadata:
		return quoted(c.property) + " " + text
	case orderCodes:
		return "a code of " + strings.Join(truncateList(c.campaigns), " or ")
	case customerSegment:
		return isOrIsNot(c.except) + "in " + strings.Join(truncateList(c.segments), " or ")
	case customerIsHolder:
		return isOrIsNot(c.except) + "the code's owner"
	case redemptionTime:
		return "a time specified by the rule"
	case lineMetadata, productMetadata:
		text = quoted(c.property) + " " + text
	case linePrice, lineQuantity:
	case linePresence:
		text = c.lines.describe()
	default:
		return text
	}
	switch {
	case c.none:
		return "no item: " + text
	case c.every:
		return "each item: " + text
	}
	return "an item: " + text
}

func isOrIsNot(not bool) string {
	if not {
		return "not "
	}
	return ""
}

func (l *lineQuery) describe() string {
	text := isOrIsNot(l.except) + l.among.describe()
	if !l.from.isEmpty() {
		text += " from " + l.from.describe()
	}
	switch l.price {
	case cheapest:
		text += ", the cheapest"
	case mostExpensive:
		text += ", the most expensive"
	}
	return text
}

func (s *lineSet) describe() string {
	if len(s.collections) == 0 {
		return describeTargets(s.targets)
	}
	names := truncateList(s.collections)
	if len(s.targets) > 0 {
		names = append(names, describeTargets(s.targets))
	}
	return strings.Join(names, " or ")
}

// truncateList truncates names for a message and counts the rest.
func truncateList(names []string) []string {
	if more := len(names) - targetsShown; more > 0 {
		return append(names[:targetsShown:targetsShown], strconv.Itoa(more)+" more")
	}
	return names[:len(names):len(names)]
}

func (t *test) describe() string {
	text := operatorLabels[t.operator]
	if len(t.numbers) > 0 { // 5000, not 5000, at least 5000
		text = strings.TrimSpace(strings.TrimPrefix(text, "is"))
	}
	var values []string
	for _, n := range t.numbers {
		values = append(values, strconv.FormatInt(n, 10))
	}
	for i := range t.values {
		values = append(values, truncate(t.values[i].text))
	}
	if values = truncateList(values); len(values) > 0 {
		text += " " + strings.Join(values, " or ")
	}
	return strings.TrimSpace(text)
}

// dateUnitLabels name the periods of a dateTest.
var dateUnitLabels = [...]string{dayUnit: "day", weekUnit: "week", monthUnit: "month", yearUnit: "year"}

func (t *dateTest) describe() string {
	if t.unit != 0 {
		text := [...]string{"last ", "this ", "next "}[t.shift+1] + dateUnitLabels[t.unit]
		if t.yearly {
			text += ", in any year"
		}
		return text
	}
	op := t.operator
	switch { // readDateTest reverses the operator for future dates
	case t.days < 0 && op == opMore:
		op = opLess
	case t.days < 0 && op == opLess:
		op = opMore
	}
	text := strings.TrimSpace(strings.TrimPrefix(operatorLabels[op], "is"))
	if t.days < 0 {
		return strings.TrimSpace(text + " " + strconv.Itoa(-t.days) + " days ahead")
	}
	return strings.TrimSpace(text + " " + strconv.Itoa(t.days) + " days ago")
}

// shownRunesMax limits request text quoted in a message.
const shownRunesMax = 40

func truncate(text string) string {
	if runes := []rune(text); len(runes) > shownRunesMax {
		return string(runes[:shownRunesMax]) + "…"
	}
	return text
}

func quoted(text string) string { return strconv.Quote(truncate(text)) }
