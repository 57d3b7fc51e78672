package discount

import (
	"encoding/json"
	"math"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// customer returns the request's customer, or nil.
func (q *RuleRequest) customer() (c *wire.Customer, created int64) {
	if q.Context == nil {
		return nil, 0
	}
	return q.Context.Customer()
}

// evalCustomer evaluates a condition on an identified customer.
func (c *condition) evalCustomer(q *RuleRequest) verdict {
	customer, created := q.customer()
	switch c.subject {
	case customerMetadata:
		return verdictOf(c.meetsMember(q, customer.Metadata))
	case customerHistory:
		n, known := c.historyValue(q)
		if !known {
			return isUnknown
		}
		return verdictOf(meetsNumber(c.tests, n))
	case customerIsHolder:
		return verdictOf(q.Context.IsHolder() != c.except)
	case customerSegment:
		v := isNotMet
		q.today() // segment membership can change daily
		for _, segment := range c.segments {
			in, known := q.Context.InSegment(segment)
			if !known {
				v = max(v, isUnknown)
			} else if in {
				v = isMet
			}
		}
		if c.except {
			v = -v
		}
		return v
	case customerAge:
		born, ok := dayIn(customerValue(customer, created, "birthdate"), q.zone())
		if !ok {
			return isUnknown
		}
		return verdictOf(meetsNumber(c.tests, yearsBetween(born, civil(q.today()))))
	}
	return verdictOf(c.meetsValue(q, customerValue(customer, created, c.property)))
}

// Properties of order history conditions.
const (
	historyFirstOrder  = "first order"
	historyOrders      = "orders"
	historySpent       = "spent"
	historyRedemptions = "redemptions"
)

// roughHistory is a context with a faster Past, which is exact only in whether there are any orders.
type roughHistory interface {
	RoughPast() Past
}

// boundedHistory is a context that tracks which changes to the history can affect a result.
type boundedHistory interface {
	// PastUpTo is Past for a caller that treats all totals from bound upward alike.
	PastUpTo(bound Past) Past
}

func (c *condition) past(q *RuleRequest) Past {
	if rough, ok := q.Context.(roughHistory); ok && c.property == historyFirstOrder {
		return rough.RoughPast()
	}

	if bounded, ok := q.Context.(boundedHistory); ok {
		return bounded.PastUpTo(c.historyBound())
	}

	return q.Context.Past()
}

// historyBound returns the smallest history that exceeds every operand of the condition.
func (c *condition) historyBound() Past {
	var bound int64

	for i := range c.tests {
		for _, operand := range c.tests[i].numbers {
			bound = max(bound, min(operand, math.MaxInt64-1)+1)
		}
	}

	switch c.property {
	case historySpent:
		return Past{Spent: bound}
	case historyRedemptions:
		return Past{Redemptions: bound}
	}

	return Past{Orders: bound}
}

// historyValue returns the tested history value. An unidentifiable customer is unknown, not new.
func (c *condition) historyValue(q *RuleRequest) (n int64, known bool) {
	if q.assumes(c) {
		if !q.FirstOrder.Value {
			n = 1
		}
		return n, true
	}
	past := c.past(q)
	switch n = past.Orders; c.property {
	case historySpent:
		n = past.Spent
	case historyRedemptions:
		n = past.Redemptions
	}
	return n, !past.Nobody
}

// yearsBetween returns an age. As in filter_date.go, 29 February falls on 1 March in common years.
func yearsBetween(born, today time.Time) int64 {
	years := int64(today.Year() - born.Year())
	if today.Before(time.Date(today.Year(), born.Month(), born.Day(), 0, 0, 0, 0, time.UTC)) {
		years--
	}
	return years
}

// customerRuleFields maps the names after "customer." to profile fields.
var customerRuleFields = map[string]func(*wire.Customer) string{
	"name": func(c *wire.Customer) string { return c.Name }, "description": func(c *wire.Customer) string { return c.Description },
	"email": func(c *wire.Customer) string { return strings.ToLower(c.Email) }, "phone": func(c *wire.Customer) string { return c.Phone },
	"source_id":    func(c *wire.Customer) string { return c.SourceID },
	"birthdate":    (*wire.Customer).Born,
	"address.city": func(c *wire.Customer) string { return c.Address.City }, "address.country": func(c *wire.Customer) string { return c.Address.Country },
	"address.state": func(c *wire.Customer) string { return c.Address.State }, "address.postal_code": func(c *wire.Customer) string { return c.Address.PostalCode },
	"address.line_1": func(c *wire.Customer) string { return c.Address.Line1 }, "address.line_2": func(c *wire.Customer) string { return c.Address.Line2 },
}

// customerValue returns a profile field as JSON, or nil if unset.
func customerValue(c *wire.Customer, created int64, field string) []byte {
	text := ""
	if field == "created_at" {
		text = coupon.FormatInstant(created)
	} else {
		text = customerRuleFields[field](c)
	}
	if text == "" {
		return nil
	}
	value, err := json.Marshal(text)
	if err != nil {
		panic("encode string: " + err.Error())
	}
	return value
}
