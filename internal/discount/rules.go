package discount

import (
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Rules is a compiled validation rule: conditions joined by a logic expression. It is immutable and
// safe for concurrent use.
type Rules struct {
	conditions []condition
	limits     []RuleLimit
	logic      logic
	logicText  string // source of the logic expression
	scope      *Scope // nil: all lines

	codeCampaigns []string // see CodeCampaigns
}

// RuleRequest is the input to rule evaluation.
type RuleRequest struct {
	Order *wire.Order // may be nil
	Items []Item      // its lines
	// Amount, InitialAmount and TotalAmount are as in Result. Unpriced is OK if they are known, and
	// otherwise MissingOrder, MissingAmount or CurrencyMismatch.
	Amount, InitialAmount, TotalAmount int64
	Unpriced                           coupon.Outcome
	Metadata                           wire.Raw // of the redemption
	Event                              wire.Raw // custom event metadata; nil without an event
	AccessKey                          []string // names of the caller's API key
	// Currency is the currency of a priced order. Conditions that list it apply despite a
	// CurrencyMismatch.
	Currency money.Currency
	// Languages lists the message languages, preferred first.
	Languages []string
	// Now is the evaluation time in Unix milliseconds, interpreted in Zone.
	Now  int64
	Zone *time.Location
	// Context supplies stored data. If nil, that data is unknown.
	Context RuleContext
	// Codes supplies the order's discount codes. If nil, it has none.
	Codes AppliedCodes
	// Room has an entry for each of Rules.Limits.
	Room []RuleRoom
	// AnyOrder and AnyCustomer skip order and customer conditions.
	AnyOrder, AnyCustomer bool
	// AnySale, with AnyOrder, also skips conditions on the redemption's time, caller and metadata.
	AnySale bool
	// FirstOrder, if set, is the assumed result of first-order checks.
	FirstOrder wire.Opt[bool]
	// OrderAlone evaluates only order conditions. The rest were checked at redemption.
	OrderAlone bool
	// HideCustomer and HideMetadata redact customer data and shop metadata from messages.
	HideCustomer, HideMetadata bool

	validity      Interval // see Same; zero is always
	indeterminate bool
	failedKey     string // see Broken
	demand        Demand // see Demand
}

// RuleContext provides stored data lazily, so rules that do not need it pay nothing.
type RuleContext interface {
	// Customer returns the request's customer merged with stored data, or nil, and their creation
	// time in Unix milliseconds.
	Customer() (c *wire.Customer, created int64)
	// Past returns the customer's order history.
	Past() Past
	// InSegment reports whether the customer is in a segment, which is named by id or name.
	InSegment(segment string) (in, known bool)
	// IsHolder reports whether the customer owns the code.
	IsHolder() bool
	// InCollection reports whether the product or SKU of a line of the order is in a
	// collection, which is named by id or name.
	InCollection(collection string, line int) (in, known bool)
	// IsCollection reports whether text names a collection and no product or SKU.
	IsCollection(text string) bool
	// Product returns catalog data for a line's product or SKU.
	Product(line int) (metadata wire.Raw, price int64, priced bool)
}

// Same returns the interval around Now in which the evaluated rules give the same results.
func (q *RuleRequest) Same() Interval {
	if q.validity == (Interval{}) {
		return Always()
	}
	return q.validity
}

// Unanswered reports whether the decline came from a condition that was indeterminate despite a
// complete request.
func (q *RuleRequest) Unanswered() bool { return q.indeterminate }

// Broken returns the key of the failed condition.
func (q *RuleRequest) Broken() string { return q.failedKey }

// Demand holds the shopper-visible details of a failed condition.
type Demand struct {
	Message string // custom message, if any
	Least   int64  // minimum order amount, or 0 for other conditions
}

// Demand returns the details of the failed condition.
func (q *RuleRequest) Demand() Demand { return q.demand }

// minAmount returns the required minimum amount if the order is below it, or 0.
func (c *condition) minAmount(q *RuleRequest) (least int64) {
	if c.subject > orderTotalAmount || c.missingInput(q) != coupon.OK {
		return 0
	}
	for _, t := range c.testsIn(q.Currency) {
		switch t.operator {
		case opAtLeast:
			least = max(least, t.numbers[0])
		case opMore:
			least = max(least, t.numbers[0]+1)
		}
	}
	if c.amount(q) >= least {
		return 0
	}
	return least
}

func (q *RuleRequest) narrow(same Interval) { q.validity = q.Same().Intersect(same) }

// today returns the local time and limits the result's validity to that day.
func (q *RuleRequest) today() time.Time {
	day, _ := Day.At(q.Now, q.zone())
	q.narrow(day)
	return time.UnixMilli(q.Now).In(q.zone())
}

func (q *RuleRequest) zone() *time.Location {
	if q.Zone == nil {
		return time.UTC
	}
	return q.Zone
}

// verdict is a Kleene truth value: min is "and", max is "or", and negation is "not".
type verdict int8

const (
	isNotMet  verdict = -1
	isUnknown verdict = 0
	isMet     verdict = 1
)

func verdictOf(met bool) verdict {
	if met {
		return isMet
	}
	return isNotMet
}

// condition is one rule of Rules.
type condition struct {
	key      string // name in the logic; 2.1 is rule 1 within rule 2
	name     string // of the rule in the API
	subject  subject
	property string // a key of metadata, or a field of the customer
	lines    lineQuery
	every    bool       // all selected lines must match
	none     bool       // no selected line may match
	tests    []test     // all must pass
	dates    []dateTest // all must pass
	clock    []clockTest
	segments []string
	except   bool    // the customer is in none of the segments
	limit    int     // index into Rules.limits
	message  Message // decline message

	campaigns []string // IDs, one of which must have a code on the order

	byCurrency map[money.Currency][]test // replaces tests; see testsIn

	// waived replaces the result of the tests, unless it is isUnknown; see ForRenewal.
	waived verdict
}

// subject is the value that a condition tests.
type subject uint8

const (
	orderAmount subject = iota + 1
	orderInitialAmount
	orderTotalAmount
	orderMetadata
	orderCodes   // the campaigns of the applied discount codes
	linePresence // which lines the order has
	lineCount    // the units of the lines
	lineAmount   // their sum
	linePrice    // of one unit
	lineQuantity // of one line
	lineMetadata
	productMetadata // of a line's product
	customerField
	customerMetadata
	customerAge
	customerSegment
	customerHistory  // order history
	customerIsHolder // whether the customer owns the code
	redemptionMetadata
	eventMetadata // of the custom event that earns points
	redemptionKey
	redemptionTime
	limitUsage // usage of a limit
)

func (s subject) isMetadata() bool {
	return s == orderMetadata || s == lineMetadata || s == productMetadata || s == customerMetadata ||
		s == redemptionMetadata || s == eventMetadata
}

func (s subject) ofOrder() bool      { return s <= productMetadata }
func (s subject) ofCustomer() bool   { return s >= customerField && s <= customerIsHolder }
func (s subject) ofRedemption() bool { return s >= redemptionMetadata }

// Check returns OK if the request meets the rules, and otherwise the decline reason and details.
func (r *Rules) Check(q *RuleRequest) (outcome coupon.Outcome, details string) {
	if r.mayMeet(q) {
		return coupon.OK, ""
	}
	leaf, want := r.blame(&r.logic, q, isMet)
	c := &r.conditions[leaf]
	q.indeterminate = c.missingInput(q) == coupon.OK && c.verdict(q) == isUnknown
	switch open := c.missingInput(q); {
	case open != coupon.OK:
		outcome = open
	case c.subject.ofRedemption():
		outcome = coupon.RedemptionRules
	case c.subject.ofCustomer():
		outcome = coupon.CustomerRules
	default:
		outcome = coupon.OrderRules
	}
	if q.failedKey, q.demand = c.key, (Demand{c.message.For(q.Languages), c.minAmount(q)}); q.demand.Message != "" {
		return outcome, q.demand.Message
	}
	if message := c.genericMessage(q); message != "" {
		return outcome, message
	}
	wanted := c.describeExpected(q)
	if want == isNotMet {
		wanted = "not " + wanted
	}
	return outcome, c.name + " is " + c.describeActual(q) + "; expected: " + wanted
}

// RuleCheck describes the result of one condition.
type RuleCheck struct {
	Key, Name     string
	Met, Known    bool
	Found, Wanted string
	Need          wire.Need
}

// Explain calls visit for each condition.
func (r *Rules) Explain(q *RuleRequest, visit func(RuleCheck)) {
	for i := range r.conditions {
		c := &r.conditions[i]
		v := c.verdict(q)
		wanted := c.describeExpected(q)
		if q.redacts(c.subject) {
			wanted = hidden
		}
		visit(RuleCheck{c.key, c.name, v == isMet, v != isUnknown, c.describeActual(q), wanted, c.need(q, isMet)})
	}
}

// Logic returns the expression that joins the condition keys.
func (r *Rules) Logic() string { return r.logicText }

// missingInput returns why c cannot be evaluated, or OK.
func (c *condition) missingInput(q *RuleRequest) coupon.Outcome {
	switch {
	case c.subject.ofCustomer():
		if customer, _ := q.customer(); customer == nil && !q.assumes(c) {
			return coupon.MissingCustomer
		}
		return coupon.OK
	case c.subject == limitUsage:
		switch {
		case c.limit >= len(q.Room):
		case q.Room[c.limit].Nobody:
			return coupon.MissingCustomer
		default:
			return q.Room[c.limit].Unpriced
		}
		return coupon.OK
	case c.subject.ofRedemption():
		return coupon.OK
	case q.Unpriced == coupon.CurrencyMismatch && c.byCurrency[q.Currency] != nil:
		return coupon.OK
	case c.subject <= orderTotalAmount:
		return q.Unpriced
	case q.Order == nil:
		return coupon.MissingOrder
	case (c.subject == linePrice || c.subject == lineAmount) && q.Unpriced == coupon.CurrencyMismatch:
		return coupon.CurrencyMismatch
	}
	return coupon.OK
}

func (c *condition) verdict(q *RuleRequest) verdict {
	switch {
	case c.waived != isUnknown:
		return c.waived
	case q.assumes(c):
		return c.evalCustomer(q)
	case q.skips(c.subject) || c.missingInput(q) != coupon.OK:
		return isUnknown
	case c.subject.ofCustomer():
		return c.evalCustomer(q)
	case c.subject.ofRedemption():
		return c.evalRedemption(q)
	case c.subject == orderCodes:
		return verdictOf(c.hasCode(q))
	case c.subject == orderMetadata:
		return verdictOf(c.meetsMember(q, q.Order.Metadata))
	case c.subject <= orderTotalAmount:
		return verdictOf(meetsNumber(c.testsIn(q.Currency), c.amount(q)))
	}
	return c.evalLines(q)
}

func (c *condition) amount(q *RuleRequest) int64 {
	switch c.subject {
	case orderInitialAmount:
		return q.InitialAmount
	case orderTotalAmount:
		return q.TotalAmount
	}
	return q.Amount
}

// meetsMember tests the metadata member c.property.
func (c *condition) meetsMember(q *RuleRequest, metadata wire.Raw) bool {
	value, _ := metadata.Field(c.property)
	return c.meetsValue(q, value)
}

// meetsValue tests a canonical JSON value, which is empty if absent.
func (c *condition) meetsValue(q *RuleRequest, value []byte) bool {
	for i := range c.tests {
		if !c.tests[i].meets(q.zone(), value) {
			return false
		}
	}
	for i := range c.dates {
		if !c.dates[i].meets(q.today(), value) {
			return false
		}
	}
	return true
}
