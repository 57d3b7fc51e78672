package mapping

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

type question struct {
	id      string
	kind    string
	of      *column // nil if it covers several columns
	field   string  // the field sought by wire.QuestionColumn
	weight  weight
	crowded bool // demoted by ownMax, or a combined question with such a column
	choices []*choice
	values  []*value // distinguished by the choices
	doubt   *wire.Doubt

	chosen     []*choice
	remembered bool
	fresh      []*value // not covered by the saved answer
}

type choice struct {
	wire.ImportChoice
	of     *column
	works  *value // rows that it enables
	hidden bool   // already settled; combined question only
	more   bool   // not suggested by the heuristics
}

// choicesMax allows one letter per choice.
const choicesMax = 26

func (q *question) add(means string) *choice {
	one := &choice{ImportChoice: wire.ImportChoice{ID: string(rune('a' + len(q.choices))), Means: means}, of: q.of}
	if len(q.choices) < choicesMax {
		q.choices = append(q.choices, one)
	}
	return one
}

func (q *question) offers(means string) bool {
	return slices.ContainsFunc(q.choices, func(one *choice) bool { return one.Means == means && !one.more })
}

// checksum determines the question ID (Q2).
func (q *question) checksum() uint32 {
	text := q.kind
	if q.of != nil {
		text += "\x00" + nameOf(q.of.header)
	}
	for _, one := range q.choices {
		if one.more { // derived from the earlier choices
			break
		}
		text += fmt.Sprintf("\x00%s\x00%s", one.Means, nameOf(one.Column))
		if one.works != nil {
			text += "\x00" + one.works.key
		}
	}
	return crc32.ChecksumIEEE([]byte(text))
}

// nameOf normalizes a header for saved answers.
func nameOf(header string) string { return cmp.Or(spelling.Fold(header), header) }

func whichColumn(field string, among []*column, orNone bool) *question {
	q := &question{kind: wire.QuestionColumn, field: field}
	for _, c := range among[:min(len(among), choicesMax-1)] {
		one := q.add(field)
		one.of, one.Column = c, c.header
	}
	if orNone {
		q.add(wire.MeansNothing)
	}
	return q
}

// whichWorth asks for the value column and its unit.
func whichWorth(among []*column, cards bool) *question {
	q := &question{kind: wire.QuestionWorth, field: "value"}
	for _, c := range among[:min(len(among), choicesMax/4)] {
		ways := []string{"gift_balance", wire.MeansAmount, wire.MeansPercent, "loyalty_balance"}
		switch {
		case c.isOffers():
			ways = []string{"value"}
		case c.any(isPercent):
			ways = []string{wire.MeansPercent}
		case cards:
			ways = []string{"gift_balance", "loyalty_balance"}
		}
		for _, means := range ways {
			one := q.add(means)
			one.of, one.Column = c, c.header
		}
	}
	q.add(wire.MeansNothing)
	return q
}

// whichLimit asks what an empty usage limit means.
func whichLimit(c *column) *question {
	q := &question{kind: wire.QuestionLimit, of: c, field: c.field}
	q.add(wire.MeansOnce).Column = c.header
	q.add(wire.MeansUnlimited).Column = c.header
	return q
}

// about builds a column's candidate question from its values. before is the saved answer, if any.
func (l *Codes) about(c *column, kind gives, before *wire.ImportAnswer) *question {
	q := &question{of: c}
	named := c.says(vocabulary.Secret)
	switch {
	case c.field == "status":
		q.kind = wire.QuestionState
		q.add(wire.MeansNote)
		q.addValues(slices.DeleteFunc(slices.Clone(c.values), func(v *value) bool { return !l.sense.Refuses(c.at, v.text) }))
	case named || l.rows >= formRowsMin && c.looksLikePINs() && !c.says(vocabulary.Target):
		q.kind = wire.QuestionSecret
		if !named {
			q.add(wire.MeansNote)
		}
		q.add(wire.MeansNothing)
		q.add(wire.MeansPIN)
	case c.isRemarks() && !l.refuses(c):
		q.kind = wire.QuestionRemarks
		q.add(wire.MeansNote)
		q.add(wire.MeansEmpty)
		q.add(wire.MeansSkip)
	case l.tellsKinds(c, kind):
		q.kind = wire.QuestionType
		q.add(wire.MeansNote)
		q.add("voucher_type")
	case l.hasDays(c):
		q.kind = wire.QuestionDay
		q.add(wire.MeansNote)
		l.addFields(q, "expiration_date", "start_date")
		q.addFilled()
	case l.countsUses(c):
		q.kind = wire.QuestionNumber
		q.add(wire.MeansNote)
		q.add("redeemed_quantity").Samples = []string{c.values[slices.IndexFunc(c.values, isUsedOf)].text}
	case c.says(vocabulary.Limit) && c.all(isDigits) && !c.says(vocabulary.State) && !c.isMark() && c.isYesAndNo() && l.sense.Mixed:
		l.aboutNumbers(q, kind) // POS exports use 1 and 0 as per-customer limits
	case c.isMark() || c.isYesAndNo() || c.few() && before != nil && before.Kind == wire.QuestionState:
		l.aboutState(q, kind)
	case c.hasLimitsInWords():
		l.aboutNumbers(q, gives{})
	case c.most(isEmail) || c.most(isPhone) || l.hasDiscounts(kind) && c.any(isEmail) || l.sense.NamesPeople(c.at) || !c.most(isNumber) && slices.Contains(vocabulary.Words(c.header), "by") && !l.hasCodes(c):
		l.aboutPeople(q)
	case (c.most(isNumber) || c.isOffers()) && !l.hasCodes(c):
		l.aboutNumbers(q, kind)
	case c.few() && !l.hasCodes(c) && (len(c.values) > 1 && !c.differs() || !c.says(vocabulary.Target) && !c.says(vocabulary.Limit)):
		l.aboutState(q, kind)
	case c.hasSlips() && !l.hasCodes(c):
		l.aboutNumbers(q, kind)
	default:
		q.kind = wire.QuestionFilled
		q.add(wire.MeansNote)
		q.add(wire.MeansEmpty).works = &c.empty
		if c.partly() {
			q.add(wire.MeansFilled).works = &c.filled
		}
		if l.hasDiscounts(kind) && !l.hasCodes(c) {
			l.addFields(q, "applicable_to", "collections")
		}
		if c.any(isKind) && !l.campaign {
			q.add("voucher_type")
		}
	}
	if !named {
		l.addByName(q)
	}
	return q
}

// addByName adds choices suggested by the header or cells, then the generic ones.
func (l *Codes) addByName(q *question) {
	c := q.of
	if l.sense.Mixed && c.says(vocabulary.UsedWords) && q.kind != wire.QuestionDay && c.any(isNumber) && !l.sense.NamesPeople(c.at) {
		q.add("spent")
	}
	if q.kind != wire.QuestionPerson && c.says(vocabulary.CustomerWords) && !c.says(vocabulary.Limit) && !c.isYesAndNo() {
		l.addFields(q, "holder_source_id")
	}
	if c.most(isWeekdays) {
		q.add("validity_day_of_week")
	}
	q.addMore()
}

// Generic choices. They exceed choicesMax, so common ones come first, then those that match the
// cells.
var (
	usualMeanings = []string{"redemption_quantity", "redeemed_quantity", wire.MeansPercent, wire.MeansAmount, "value", "gift_balance", "gift_amount", "minimum_order_amount",
		"once_per_customer", "start_date", "expiration_date", "voucher_type", "holder_source_id"}
	numberMeanings = []string{"uses_left", "redemption_per_customer", "redeemed_amount", "spent", "discount_amount_limit", "loyalty_balance", "maximum_order_amount"}
	wordMeanings   = []string{"collections", "applicable_to", "status", "single_use", "first_order", "combinable", "validity_day_of_week", "validity_hours"}
)

func (q *question) addMore() {
	meanings := slices.Concat(usualMeanings, wordMeanings, numberMeanings)
	if c := q.of; 2*c.count(isNumber) >= len(c.values) && !c.isYesAndNo() || q.kind == wire.QuestionNumber {
		meanings = slices.Concat(usualMeanings, numberMeanings, wordMeanings)
	}
	for _, means := range meanings {
		if !q.offers(means) && (means != "status" || q.kind != wire.QuestionState) && (means != "holder_source_id" || q.kind != wire.QuestionPerson) {
			q.add(means).more = true
		}
	}
}

func (l *Codes) aboutState(q *question, kind gives) {
	c := q.of
	q.kind = wire.QuestionState
	q.add(wire.MeansNote)
	q.addValues(c.withEmpty())
	switch {
	case !l.hasDiscounts(kind):
	case c.isMark() || c.isYesAndNo():
		if c.says(vocabulary.CombineWords) {
			l.addFields(q, "combinable", "exclusive")
		} else if !c.says(vocabulary.State) {
			l.addFields(q, "single_use", "once_per_customer", "first_order")
		}
	case c.any(isYesOrNoInWords) && c.any(isDigits): // mixed flags and counts, such as yes and 84
		l.addFields(q, "redeemed_quantity")
	default:
		l.addFields(q, "applicable_to", "collections")
	}
	if (c.says(vocabulary.KindWords) || c.any(isKind)) && len(c.values) > 1 && !l.campaign {
		q.add("voucher_type")
	}
}

func (l *Codes) aboutPeople(q *question) {
	c := q.of
	q.kind = wire.QuestionPerson
	q.add(wire.MeansNote)
	q.add(wire.MeansEmpty).works = &c.empty
	if c.partly() {
		q.add(wire.MeansFilled).works = &c.filled
	}
	switch {
	case c.most(isEmail):
		l.addFields(q, "holder_email")
	case c.most(isPhone):
		l.addFields(q, "holder_phone")
	default:
		l.addFields(q, "holder_source_id")
	}
	if c.any(isEmail) && (l.sense.Mixed || !c.all(isEmail)) {
		q.add(wire.MeansAddressed)
	}
}

func (l *Codes) aboutNumbers(q *question, kind gives) {
	const numberedStatesMax = 4 // database enums such as 0, 1, 2
	c := q.of
	q.kind = wire.QuestionNumber
	q.add(wire.MeansNote)
	if c.isOffers() {
		q.add("value")
	} else if c.any(isPercent) || strings.Contains(c.header, "%") {
		q.add(wire.MeansPercent)
	}
	if slices.Contains(l.passed, c) && !q.offers(wire.MeansPercent) && !q.offers("value") {
		l.addFields(q, wire.MeansPercent, wire.MeansAmount, "value")
	}
	whole := c.most(func(v *value) bool { return !isFraction(v) }) // 1.000 may be a thousand
	ofCards := []string{"gift_balance", "gift_amount", "redeemed_amount", "minimum_order_amount"}
	ofDiscounts := []string{"minimum_order_amount", "maximum_order_amount", "discount_amount_limit"}
	if whole {
		ofCards = append(ofCards, "loyalty_balance", "redemption_quantity")
		ofDiscounts = []string{"redemption_quantity", "redemption_per_customer", "redeemed_quantity", "uses_left", "minimum_order_amount", "discount_amount_limit", "applicable_to"}
	}
	if kind.cards {
		l.addFields(q, ofCards...)
	} else if (l.sense.Mixed || !whole && c.partly()) && !c.any(isPercent) {
		l.addFields(q, "gift_balance", "redeemed_amount")
	}
	if l.hasDiscounts(kind) {
		l.addFields(q, ofDiscounts...)
	}
	if !kind.cards && l.has(" discount_type ") {
		l.addFields(q, "value")
	}
	if len(c.values) > 1 && len(c.values) <= numberedStatesMax && c.longest() == 1 {
		q.addValues(c.withEmpty())
	} else if c.partly() {
		q.addFilled()
	} else {
		q.add(wire.MeansEmpty).works = &c.empty
	}
}

func (c *column) withEmpty() []*value {
	if c.empty.rows == 0 {
		return slices.Clone(c.values)
	}
	return append(slices.Clone(c.values), &c.empty)
}

// addValues adds a choice per value, sorted to be independent of row order (Q2).
func (q *question) addValues(values []*value) {
	slices.SortFunc(values, func(a, b *value) int { return strings.Compare(b.key, a.key) }) // yes, no, empty
	q.values = values[:min(len(values), statesMax+1)]
	if len(values) > 1 {
		for _, v := range q.values {
			one := q.add(wire.MeansValues)
			one.works, one.Value, one.Several = v, v.text, true
		}
	}
	if len(values) == 1 || q.of.field == "status" {
		q.add(wire.MeansValues) // none of them
	}
}

func (q *question) addFilled() {
	if c := q.of; c.partly() {
		q.add(wire.MeansFilled).works = &c.filled
		q.add(wire.MeansEmpty).works = &c.empty
	}
}

// addFields offers the fields that no column has yet.
func (l *Codes) addFields(q *question, fields ...string) {
	for _, field := range fields {
		if !slices.Contains(l.sense.Fields, field) && !q.offers(field) {
			q.add(field)
		}
	}
}
