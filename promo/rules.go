package promo

import (
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Rules are a validation rule of the API as it is evaluated: conditions on the order and
// on the redemption, joined by logic. They never change, and any number of goroutines may
// ask them.
type Rules struct {
	conditions []condition
	limits     []RuleLimit
	logic      logic
	words      string // of the logic, for a person
	scope      *Scope // nil: all lines
}

// RuleRequest is what rules read of a request.
type RuleRequest struct {
	Order *wire.Order // nil: there is none
	Items []Item      // its lines
	// Amount, InitialAmount and TotalAmount are those of Result. Unpriced says why they are
	// not known: MissingOrder, MissingAmount or CurrencyMismatch. It is OK when they are.
	Amount, InitialAmount, TotalAmount int64
	Unpriced                           coupon.Outcome
	Metadata                           wire.Raw // of the redemption
	Event                              wire.Raw // metadata of the custom event; nil: it is about none
	AccessKey                          []string // the names of the caller's key
	// Languages are those in which the caller wants to be told, the best first.
	Languages []string
	// Now is the instant for which the rules are asked, in unix milliseconds, and Zone whose
	// clocks they mean.
	Now  int64
	Zone *time.Location
	// UTCBounds makes $after and $before read dates without a time as UTC days.
	UTCBounds bool
	// Context knows what the request does not say. Without one nothing of that is known.
	Context RuleContext
	// Room has an entry for each of Rules.Limits.
	Room []RuleRoom
	// OfGoods has conditions mean goods that were bought: the amounts and Items are those of Goods.
	OfGoods bool
	// AnyOrder and AnyCustomer leave out what rules ask of the order, or of the customer.
	AnyOrder, AnyCustomer bool
	// AnySale goes with AnyOrder. It leaves out when, by whom and with which metadata the code is redeemed.
	AnySale bool
	// FirstOrder is what is supposed of any customer; absent leaves that out, too.
	FirstOrder wire.Opt[bool]
	// OrderAlone leaves out all but what rules ask of the order: the rest was answered when it was redeemed.
	OrderAlone bool
	// HideCustomer and HideMetadata have words about the rules leave out what the customer is like, and what the shop has
	// written beside the order.
	HideCustomer, HideMetadata bool

	same       Interval // see Same; zero is always
	unanswered bool
	broken     string // see Broken
	demand     Demand // see Demand
}

// RuleContext knows of a request what stands elsewhere. It is asked by the rules that need it,
// so that the others cost nothing.
type RuleContext interface {
	// Customer is the customer of the request with what is stored, and when this one came
	// into being, in unix milliseconds. Nil: the request names nobody.
	Customer() (c *wire.Customer, created int64)
	// Past is what the customer ordered before.
	Past() Past
	// InSegment reports whether the customer is in a segment, which is named by id or name.
	InSegment(segment string) (in, known bool)
	// IsHolder reports whether the code was given to the customer.
	IsHolder() bool
	// InCollection reports whether the product or SKU of a line of the order is in a
	// collection, which is named by id or name.
	InCollection(collection string, line int) (in, known bool)
	// IsCollection reports whether a text is the name of a collection, and of no product or SKU.
	IsCollection(text string) bool
	// Product is what is known of the product or SKU of a line.
	Product(line int) (metadata wire.Raw, price int64, priced bool)
}

// Same is the time around Now in which the rules that were asked give the same answers.
func (q *RuleRequest) Same() Interval {
	if q.same == (Interval{}) {
		return Always()
	}
	return q.same
}

// Unanswered reports that the refusal is for want of an answer: the request names all that is
// asked for, and still nobody can say whether the rule is met.
func (q *RuleRequest) Unanswered() bool { return q.unanswered }

// Broken is the key of the rule that refused.
func (q *RuleRequest) Broken() string { return q.broken }

// Demand is what a shopper may hear of the rule that refused.
type Demand struct {
	Message string // the rule's own; "" for none
	Least   int64  // the smallest amount of an order that meets it; 0 where it wants something else
}

// Demand is that of the rule that refused.
func (q *RuleRequest) Demand() Demand { return q.demand }

// least is the smallest amount that meets a condition on the amount, if the order costs less; else 0.
func (c *condition) least(q *RuleRequest) (least int64) {
	if c.subject > orderTotalAmount || c.unknown(q) != coupon.OK {
		return 0
	}
	for i := range c.tests {
		switch t := &c.tests[i]; t.operator {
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

func (q *RuleRequest) narrow(same Interval) { q.same = q.Same().Intersect(same) }

// today is the day of Now, and the answer holds for that day.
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

// verdict is what is known of a condition. With these numbers min is "and", max is "or"
// and the minus sign is "not" in the logic of three values by Kleene: what is not known
// can neither be met nor be denied.
type verdict int8

const (
	isNotMet verdict = -1
	isOpen   verdict = 0
	isMet    verdict = 1
)

func verdictOf(met bool) verdict {
	if met {
		return isMet
	}
	return isNotMet
}

// condition is one rule of Rules.
type condition struct {
	key      string // by which the logic names it; 2.1 is rule 1 within rule 2
	name     string // of the rule in the API
	subject  subject
	property string     // a key of metadata, or a field of the customer
	lines    lineQuery  // that it is about
	every    bool       // of the lines that count, not just one of them
	none     bool       // not one of them
	tests    []test     // of the number or of the metadata; all must be met
	dates    []dateTest // the same, of dates by the calendar
	clock    []clockTest
	segments []string
	except   bool    // the customer is in none of the segments
	limit    int     // the place among Rules.limits
	message  Message // for who is refused by it
}

// subject is what a condition is about.
type subject uint8

const (
	orderAmount subject = iota + 1
	orderInitialAmount
	orderTotalAmount
	orderMetadata
	linesThere   // which lines the order has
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
	customerPast  // what the customer ordered before
	customerHolds // whether the code was given to the customer
	redemptionMetadata
	eventMetadata // of the custom event that earns points
	redemptionKey
	redemptionTime // when it happens
	takenLimit     // what was taken of a limit
)

func (s subject) isMetadata() bool {
	return s == orderMetadata || s == lineMetadata || s == productMetadata || s == customerMetadata ||
		s == redemptionMetadata || s == eventMetadata
}

func (s subject) ofOrder() bool      { return s <= productMetadata }
func (s subject) ofCustomer() bool   { return s >= customerField && s <= customerHolds }
func (s subject) ofRedemption() bool { return s >= redemptionMetadata }

// Check returns OK when the request meets the rules. Otherwise it returns the refusal, and
// what the rules have to say about it.
func (r *Rules) Check(q *RuleRequest) (refusal coupon.Outcome, details string) {
	if r.mayMeet(q) {
		return coupon.OK, ""
	}
	leaf, should := r.blame(&r.logic, q, isMet)
	c := &r.conditions[leaf]
	q.unanswered = c.unknown(q) == coupon.OK && c.verdict(q) == isOpen
	switch open := c.unknown(q); {
	case open != coupon.OK:
		refusal = open
	case c.subject.ofRedemption():
		refusal = coupon.RedemptionRules
	case c.subject.ofCustomer():
		refusal = coupon.CustomerRules
	default:
		refusal = coupon.OrderRules
	}
	if q.broken, q.demand = c.key, (Demand{c.message.For(q.Languages), c.least(q)}); q.demand.Message != "" {
		return refusal, q.demand.Message
	}
	if said := c.plainly(q); said != "" {
		return refusal, said
	}
	wanted := c.wanted()
	if should == isNotMet {
		wanted = "not " + wanted
	}
	return refusal, c.name + " is " + c.found(q) + "; expected: " + wanted
}

// RuleCheck is what became of one condition, in words.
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
		wanted := c.wanted()
		if q.hides(c.subject) {
			wanted = hidden
		}
		visit(RuleCheck{c.key, c.name, v == isMet, v != isOpen, c.found(q), wanted, c.need(q, isMet)})
	}
}

// Logic is how the conditions are joined, by their keys.
func (r *Rules) Logic() string { return r.words }

// unknown says why the condition cannot be answered: OK when it can.
func (c *condition) unknown(q *RuleRequest) coupon.Outcome {
	switch {
	case c.subject.ofCustomer():
		if who, _ := q.customer(); who == nil && !q.supposes(c) {
			return coupon.MissingCustomer
		}
		return coupon.OK
	case c.subject == takenLimit:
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
	case c.subject <= orderTotalAmount:
		return q.Unpriced
	case q.Order == nil:
		return coupon.MissingOrder
	case (c.subject == linePrice || c.subject == lineAmount) && q.Unpriced == coupon.CurrencyMismatch:
		return coupon.CurrencyMismatch
	}
	return coupon.OK
}

// verdict answers the condition.
func (c *condition) verdict(q *RuleRequest) verdict {
	switch {
	case q.supposes(c):
		return c.aboutCustomer(q)
	case q.leaves(c.subject) || c.unknown(q) != coupon.OK:
		return isOpen
	case c.subject.ofCustomer():
		return c.aboutCustomer(q)
	case c.subject.ofRedemption():
		return c.aboutRedemption(q)
	case c.subject == orderMetadata:
		return verdictOf(c.meetsMember(q, q.Order.Metadata))
	case c.subject <= orderTotalAmount:
		return verdictOf(meetsNumber(c.tests, c.amount(q)))
	}
	return c.aboutLines(q)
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

// meetsMember asks the member of metadata that the condition is about.
func (c *condition) meetsMember(q *RuleRequest, metadata wire.Raw) bool {
	value, _ := metadata.Field(c.property)
	return c.meetsValue(q, value)
}

// meetsValue asks a value as canonical JSON; empty where there is none.
func (c *condition) meetsValue(q *RuleRequest, value []byte) bool {
	for i := range c.tests {
		if !c.tests[i].meets(boundsZone(q.zone(), q.UTCBounds), value) {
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
