package promo

import (
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Placeholders for values that cannot be shown.
const (
	hidden   = "hidden"
	notKnown = "not known"
	notThere = "not there"
)

// found describes the request's actual value.
func (c *condition) found(q *RuleRequest) string {
	switch open := c.unknown(q); {
	case open == coupon.OK && q.hides(c.subject):
		return hidden
	case open == coupon.CurrencyMismatch:
		return "in another currency"
	case open != coupon.OK:
		return notKnown
	case c.subject <= orderTotalAmount:
		return strconv.FormatInt(c.amount(q), 10)
	case c.subject == orderMetadata:
		return c.foundMetadata(q.Order.Metadata)
	case c.subject.ofCustomer():
		return c.foundCustomer(q)
	case c.subject.ofRedemption():
		return c.foundRedemption(q)
	case len(q.Items) == 0:
		return "not known, since the order has no items"
	}
	if c.subject == lineCount || c.subject == lineAmount {
		if sum, known := c.sum(q); known {
			return strconv.FormatInt(sum, 10)
		}
		return notKnown
	}
	met, chosen := 0, c.lines.of(q)
	for i := range q.Items {
		if chosen.counts(i) == isMet && (c.subject == linesThere || c.line(q, i) == isMet) {
			met++
		}
	}
	return "true of " + strconv.Itoa(met) + " of " + strconv.Itoa(len(q.Items)) + " items"
}

// plainly returns a generic message for eligibility conditions, whose expected values would reveal
// other customers' data. It returns "" for other conditions.
func (c *condition) plainly(q *RuleRequest) string {
	switch c.subject {
	case customerField, customerMetadata, customerSegment, customerHolds:
		switch found := c.found(q); {
		case found != notThere && found != notKnown:
			return "This customer is not eligible"
		case c.subject == customerMetadata:
			return c.name + "." + shortened(c.property) + " is " + found
		default:
			return c.name + " is " + found
		}
	case redemptionKey:
		return "It is not valid for this sales channel"
	}
	return ""
}

func (q *RuleRequest) hides(s subject) bool {
	return q.HideCustomer && s.ofCustomer() || q.HideMetadata && (s == orderMetadata || s == redemptionMetadata)
}

func (c *condition) foundMetadata(metadata wire.Raw) string {
	raw, ok := metadata.Field(c.property)
	if !ok {
		return notThere
	}
	return shortened(string(raw))
}

// foundCustomer reveals only the tested profile field.
func (c *condition) foundCustomer(q *RuleRequest) string {
	who, created := q.customer()
	value := []byte(nil)
	switch c.subject {
	case customerMetadata:
		return c.foundMetadata(who.Metadata)
	case customerHolds, customerSegment:
		if v := c.aboutCustomer(q); v == isOpen {
			return notKnown
		} else if (v == isMet) != c.except {
			return "true"
		}
		return "false"
	case customerPast:
		if n, known := c.past(q); known {
			return strconv.FormatInt(n, 10)
		}
		return notKnown
	case customerAge:
		value = customerValue(who, created, "birthdate")
		if born, ok := dayIn(value, q.zone()); ok {
			return strconv.FormatInt(yearsBetween(born, civil(q.today())), 10)
		}
	default:
		value = customerValue(who, created, c.property)
	}
	if len(value) == 0 {
		return notThere
	}
	return shortened(string(value))
}

func (c *condition) foundRedemption(q *RuleRequest) string {
	switch c.subject {
	case redemptionMetadata:
		return c.foundMetadata(q.Metadata)
	case eventMetadata:
		return c.foundMetadata(q.Event)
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

// wanted describes the expected value.
func (c *condition) wanted() string {
	var parts []string
	for i := range c.tests {
		parts = append(parts, c.tests[i].words())
	}
	for i := range c.dates {
		parts = append(parts, c.dates[i].words())
	}
	text := strings.Join(parts, " and ")
	switch c.subject {
	case orderMetadata, redemptionMetadata, eventMetadata, customerMetadata:
		return quoted(c.property) + " " + text
	case customerSegment:
		return isOrIsNot(c.except) + "in " + strings.Join(firstOf(c.segments), " or ")
	case customerHolds:
		return isOrIsNot(c.except) + "the code's owner"
	case redemptionTime:
		return "a time specified by the rule"
	case lineMetadata, productMetadata:
		text = quoted(c.property) + " " + text
	case linePrice, lineQuantity:
	case linesThere:
		text = c.lines.words()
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

func (l *lineQuery) words() string {
	text := isOrIsNot(l.except) + l.among.words()
	if !l.from.isEmpty() {
		text += " from " + l.from.words()
	}
	switch l.price {
	case cheapest:
		text += ", the cheapest"
	case mostExpensive:
		text += ", the most expensive"
	}
	return text
}

func (s *lineSet) words() string {
	if len(s.collections) == 0 {
		return targetWords(s.targets)
	}
	names := firstOf(s.collections)
	if len(s.targets) > 0 {
		names = append(names, targetWords(s.targets))
	}
	return strings.Join(names, " or ")
}

// firstOf truncates names for a message and counts the rest.
func firstOf(names []string) []string {
	if more := len(names) - targetsShown; more > 0 {
		return append(names[:targetsShown:targetsShown], strconv.Itoa(more)+" more")
	}
	return names[:len(names):len(names)]
}

func (t *test) words() string {
	text := operatorWords[t.operator]
	if len(t.numbers) > 0 { // 5000, not 5000, at least 5000
		text = strings.TrimSpace(strings.TrimPrefix(text, "is"))
	}
	var values []string
	for _, n := range t.numbers {
		values = append(values, strconv.FormatInt(n, 10))
	}
	for i := range t.values {
		values = append(values, shortened(t.values[i].text))
	}
	if values = firstOf(values); len(values) > 0 {
		text += " " + strings.Join(values, " or ")
	}
	return strings.TrimSpace(text)
}

// dateUnitWords name the periods of a dateTest.
var dateUnitWords = [...]string{dayUnit: "day", weekUnit: "week", monthUnit: "month", yearUnit: "year"}

func (t *dateTest) words() string {
	if t.unit != 0 {
		text := [...]string{"last ", "this ", "next "}[t.shift+1] + dateUnitWords[t.unit]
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
	text := strings.TrimSpace(strings.TrimPrefix(operatorWords[op], "is"))
	if t.days < 0 {
		return strings.TrimSpace(text + " " + strconv.Itoa(-t.days) + " days ahead")
	}
	return strings.TrimSpace(text + " " + strconv.Itoa(t.days) + " days ago")
}

// shownRunesMax limits request text quoted in a message.
const shownRunesMax = 40

func shortened(text string) string {
	if runes := []rune(text); len(runes) > shownRunesMax {
		return string(runes[:shownRunesMax]) + "…"
	}
	return text
}

func quoted(text string) string { return strconv.Quote(shortened(text)) }
