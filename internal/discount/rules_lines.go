package discount

import (
	"cmp"
	"math/bits"

	"github.com/scrip-engine/scrip/wire"
)

// lineSet names products, SKUs and collections of them.
type lineSet struct {
	targets     []Target
	collections []string
	// texts are also in targets. Only the catalog can determine whether they are collections.
	texts []string
}

func (s *lineSet) isEmpty() bool { return len(s.targets)+len(s.collections) == 0 }

// in resolves the set against the request's catalog.
func (s lineSet) in(q *RuleRequest) lineSet {
	if q.Context == nil {
		return s
	}
	for _, text := range s.texts {
		if q.Context.IsCollection(text) {
			s.collections = append(s.collections[:len(s.collections):len(s.collections)], text)
		}
	}
	return s
}

// has reports whether the set matches a line. An empty set matches all.
func (s *lineSet) has(q *RuleRequest, i int) verdict {
	if anyMatches(s.targets, &q.Items[i]) && (len(s.targets) > 0 || len(s.collections) == 0) {
		return isMet
	}
	v := isNotMet
	for _, collection := range s.collections {
		v = max(v, q.inCollection(collection, i))
	}
	return v
}

func (q *RuleRequest) inCollection(collection string, line int) verdict {
	if q.Context == nil {
		return isUnknown
	}
	q.today() // collection membership can change daily
	in, known := q.Context.InCollection(collection, line)
	if !known {
		return isUnknown
	}
	return verdictOf(in)
}

// lineQuery selects the order lines for a condition.
type lineQuery struct {
	among  lineSet
	except bool       // negates among
	from   lineSet    // further restriction, never negated
	price  extreme    // price extreme within from
	meet   *condition // enclosing condition that lines must meet

	paidOnly bool // a purchase condition, which ignores free items
}

// units returns the number of units of a line that the condition sees.
func (l *lineQuery) units(it *Item) int64 {
	if l.paidOnly && it.IsGoods() {
		return it.paidUnits()
	}
	return it.Quantity
}

// extreme selects lines by unit price, including all ties.
type extreme int8

const (
	anyPrice      extreme = 0
	cheapest      extreme = -1
	mostExpensive extreme = 1
)

// lineSelector is a lineQuery for one request.
type lineSelector struct {
	lineQuery
	q     *RuleRequest
	best  int  // a line with the extreme price
	known bool // all candidate lines are priced
}

func (l *lineQuery) selector(q *RuleRequest) lineSelector {
	c := lineSelector{lineQuery: *l, q: q, best: -1, known: true}
	c.among, c.from = l.among.in(q), l.from.in(q)
	if l.price == anyPrice {
		return c
	}
	for i := range q.Items {
		from := c.from.has(q, i)
		if from == isNotMet || !c.isCandidate(i) {
			continue
		}
		if _, _, ok := q.unitPrice(i); !ok || from == isUnknown {
			c.known = false
			return c
		}
		if c.best < 0 || q.comparePrices(i, c.best) == int(l.price) {
			c.best = i
		}
	}
	return c
}

// isCandidate reports whether a line is purchased merchandise, or
// explicitly named shipping and fees.
func (c *lineSelector) isCandidate(i int) bool {
	it := &c.q.Items[i]
	switch {
	case it.Quantity > 0 && c.units(it) == 0:
		return false
	case it.Quantity == 0:
		return false
	}
	return it.role() == RoleGoods || !c.except && !c.among.isEmpty() && c.among.has(c.q, i) == isMet || !c.from.isEmpty() && c.from.has(c.q, i) == isMet
}

// counts reports whether the query selects a line.
func (c *lineSelector) counts(i int) verdict {
	v := c.among.has(c.q, i)
	if c.except {
		v = -v
	}
	v = min(v, c.from.has(c.q, i))
	switch {
	case c.price == anyPrice:
	case !c.known:
		v = min(v, isUnknown)
	case c.best < 0 || c.q.comparePrices(i, c.best) != 0:
		v = isNotMet
	}
	if c.meet != nil && v != isNotMet {
		v = min(v, c.meet.evalLine(c.q, i))
	}
	return v
}

// unitPrice is the price of a unit as a fraction.
func (q *RuleRequest) unitPrice(i int) (amount, units int64, ok bool) {
	it := &q.Items[i]
	if it.HasAmount && it.Quantity > 0 {
		return it.Amount, it.Quantity, it.Amount >= 0
	}
	price, ok := q.price(i)
	return price, 1, ok && price >= 0
}

func (q *RuleRequest) comparePrices(i, k int) int {
	a, m, _ := q.unitPrice(i)
	b, n, _ := q.unitPrice(k)
	high, low := bits.Mul64(uint64(a), uint64(n))
	otherHigh, otherLow := bits.Mul64(uint64(b), uint64(m))
	return cmp.Or(cmp.Compare(high, otherHigh), cmp.Compare(low, otherLow))
}

// price returns the request's price, or else the catalog's.
func (q *RuleRequest) price(i int) (int64, bool) {
	if it := &q.Items[i]; it.HasPrice || q.Context == nil {
		return it.Price, it.HasPrice
	}
	_, price, priced := q.Context.Product(i)
	return price, priced
}

// evalLines evaluates a line condition. Without lines the result is unknown, which declines.
func (c *condition) evalLines(q *RuleRequest) verdict {
	if len(q.Items) == 0 {
		return isUnknown
	}
	if c.subject == lineCount || c.subject == lineAmount {
		sum, known := c.sum(q)
		if !known {
			return isUnknown
		}
		return verdictOf(meetsNumber(c.testsIn(q.Currency), sum))
	}
	all, anyMet, some := isMet, isNotMet, false
	chosen := c.lines.selector(q)
	for i := range q.Items {
		if !chosen.isCandidate(i) {
			continue
		}
		some = true
		counts := chosen.counts(i)
		if c.subject == linePresence {
			all, anyMet = min(all, counts), max(anyMet, counts)
			continue
		}
		if counts == isNotMet {
			continue
		}
		v := c.evalLine(q, i)
		all, anyMet = min(all, max(-counts, v)), max(anyMet, min(counts, v))
	}
	switch {
	case !some:
		return verdictOf(c.none)
	case c.none:
		return -anyMet
	case c.every:
		return all
	}
	return anyMet
}

func (c *condition) evalLine(q *RuleRequest, i int) verdict {
	switch c.subject {
	case linePrice:
		price, ok := q.price(i)
		if !ok {
			return isUnknown
		}
		return verdictOf(meetsNumber(c.testsIn(q.Currency), price))
	case lineQuantity:
		return verdictOf(meetsNumber(c.tests, c.lines.units(&q.Items[i])))
	case productMetadata:
		return verdictOf(c.meetsValue(q, q.productMember(i, c.property)))
	}
	return verdictOf(c.meetsMember(q, q.Order.Items[i].Metadata))
}

// productMember returns a metadata value of a line's product or SKU. Request values override stored
// ones.
func (q *RuleRequest) productMember(i int, name string) []byte {
	it := &q.Order.Items[i]
	if value, ok := it.Metadata.Field(name); ok {
		return value
	}
	for _, input := range [...]wire.Raw{it.SKU.Metadata, it.Product.Metadata} {
		if value, ok := input.Field(name); ok {
			return value
		}
	}
	if q.Context == nil {
		return nil
	}
	stored, _, _ := q.Context.Product(i)
	value, _ := stored.Field(name)
	return value
}

// sum adds up the units or the amounts of the lines that count.
func (c *condition) sum(q *RuleRequest) (sum int64, known bool) {
	chosen := c.lines.selector(q)
	for i := range q.Items {
		if !chosen.isCandidate(i) {
			continue
		}
		switch chosen.counts(i) {
		case isNotMet:
			continue
		case isUnknown:
			return 0, false
		}
		it := &q.Items[i]
		n := c.lines.units(it)
		if c.subject == lineAmount {
			var priced, ok bool
			if n, priced, ok = it.amount(); !priced || !ok {
				return 0, false
			}
		}
		if sum += n; !amountInRange(sum) || !amountInRange(n) {
			return 0, false
		}
	}
	return sum, true
}
