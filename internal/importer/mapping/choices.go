package mapping

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

type question struct {
	id        string
	kind      string
	column    *column // nil if it covers several columns
	field     string  // the field sought by wire.QuestionColumn
	priority  priority
	demoted   bool // demoted by ownQuestionsMax, or a combined question with such a column
	advisory  bool // the column may become metadata without an answer
	required  bool // the column stops the import even from within a combined question
	choices   []*choice
	values    []*value // distinguished by the choices
	ambiguity *codefile.Doubt

	chosen     []*choice
	remembered bool
	newValues  []*value // not covered by the saved answer
}

type choice struct {
	wire.ImportChoice
	column  *column
	enables *value // rows that it enables
	hidden  bool   // already settled; combined question only
	more    bool   // not suggested by the heuristics
}

// choicesMax allows one letter per choice.
const choicesMax = 26

func (q *question) add(means string) *choice {
	opt := &choice{ImportChoice: wire.ImportChoice{ID: string(rune('a' + len(q.choices))), Means: means}, column: q.column}
	if len(q.choices) < choicesMax {
		q.choices = append(q.choices, opt)
	}
	return opt
}

func (q *question) offers(means string) bool {
	return slices.ContainsFunc(q.choices, func(opt *choice) bool { return opt.Means == means && !opt.more })
}

// checksum determines the question ID (Q2).
func (q *question) checksum() uint32 {
	text := q.kind
	if q.column != nil {
		text += "\x00" + nameOf(q.column.header)
	}
	for _, opt := range q.choices {
		if opt.more { // derived from the earlier choices
			break
		}
		text += fmt.Sprintf("\x00%s\x00%s", opt.Means, nameOf(opt.Column))
		if opt.enables != nil {
			text += "\x00" + opt.enables.key
		}
	}
	return crc32.ChecksumIEEE([]byte(text))
}

// nameOf normalizes a header for saved answers.
func nameOf(header string) string { return cmp.Or(spelling.Fold(header), header) }

func newColumnQuestion(field string, candidates []*column, orNone bool) *question {
	q := &question{kind: wire.QuestionColumn, field: field}
	for _, c := range candidates[:min(len(candidates), choicesMax-1)] {
		opt := q.add(field)
		opt.column, opt.Column = c, c.header
	}
	if orNone {
		q.add(wire.MeansNothing)
	}
	return q
}

// newValueQuestion asks for the value column and its unit.
func newValueQuestion(candidates []*column, cards bool) *question {
	q := &question{kind: wire.QuestionWorth, field: "value"}
	for _, c := range candidates[:min(len(candidates), choicesMax/4)] {
		meanings := []string{"gift_balance", wire.MeansAmount, wire.MeansPercent, "loyalty_balance"}
		switch {
		case c.isMixedDiscounts():
			meanings = []string{"value"}
		case c.any(isPercent):
			meanings = []string{wire.MeansPercent}
		case cards:
			meanings = []string{"gift_balance", "loyalty_balance"}
		}
		for _, means := range meanings {
			opt := q.add(means)
			opt.column, opt.Column = c, c.header
		}
	}
	q.add(wire.MeansNothing)
	return q
}

// newLimitQuestion asks what an empty usage limit means.
func newLimitQuestion(c *column) *question {
	q := &question{kind: wire.QuestionLimit, column: c, field: c.field}
	q.add(wire.MeansOnce).Column = c.header
	q.add(wire.MeansUnlimited).Column = c.header
	return q
}

// columnQuestion builds a column's candidate question from its values. before is the saved answer, if any.
func (l *Codes) columnQuestion(c *column, kind codeKind, before *wire.ImportAnswer) *question {
	q := &question{column: c}
	named := c.headerMatches(vocabulary.Secret)
	switch {
	case c.field == "status":
		q.kind = wire.QuestionState
		q.add(wire.MeansNote)
		q.addValues(slices.DeleteFunc(slices.Clone(c.values), func(v *value) bool { return !l.detected.Refuses(c.index, v.text) }))
	case named || l.rows >= sampleRowsMin && c.looksLikePINs() && !c.headerMatches(vocabulary.Target):
		q.kind = wire.QuestionSecret
		if !named {
			q.add(wire.MeansNote)
		}
		q.add(wire.MeansNothing)
		q.add(wire.MeansPIN)
	case c.isRemarks() && !l.rejects(c):
		q.kind = wire.QuestionRemarks
		q.add(wire.MeansNote)
		q.add(wire.MeansEmpty)
		q.add(wire.MeansSkip)
	case l.marksGiftCards(c, kind):
		q.kind = wire.QuestionType
		q.add(wire.MeansNote)
		q.add("voucher_type")
	case l.hasDates(c):
		q.kind = wire.QuestionDay
		q.add(wire.MeansNote)
		l.addFields(q, "expiration_date", "start_date")
		q.addFilled()
	case l.countsUses(c):
		q.kind = wire.QuestionNumber
		q.add(wire.MeansNote)
		q.add("redeemed_quantity").Samples = []string{c.values[slices.IndexFunc(c.values, isUsedOf)].text}
	case c.headerMatches(vocabulary.Limit) && c.all(isDigits) && !c.headerMatches(vocabulary.State) && !c.isMark() && c.isBoolean() && l.detected.Mixed:
		l.addNumberChoices(q, kind) // POS exports use 1 and 0 as per-customer limits
	case c.isMark() || c.isBoolean() || c.isEnum() && before != nil && before.Kind == wire.QuestionState:
		l.addStateChoices(q, kind)
	case c.hasLimitsInWords():
		l.addNumberChoices(q, codeKind{})
	case c.mostly(isEmail) || c.mostly(isPhone) || l.hasDiscounts(kind) && c.any(isEmail) || l.detected.NamesPeople(c.index) || !c.mostly(isNumber) && slices.Contains(vocabulary.Words(c.header), "by") && !l.hasCodes(c):
		l.addPersonChoices(q)
	case (c.mostly(isNumber) || c.isMixedDiscounts()) && !l.hasCodes(c):
		l.addNumberChoices(q, kind)
	case c.isEnum() && !l.hasCodes(c) && (len(c.values) > 1 && !c.isMostlyUnique() || !c.headerMatches(vocabulary.Target) && !c.headerMatches(vocabulary.Limit)):
		l.addStateChoices(q, kind)
	case c.hasStrayWords() && !l.hasCodes(c):
		l.addNumberChoices(q, kind)
	default:
		q.kind = wire.QuestionFilled
		q.add(wire.MeansNote)
		q.add(wire.MeansEmpty).enables = &c.empty
		if c.isSparse() {
			q.add(wire.MeansFilled).enables = &c.filled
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
	c := q.column
	if l.detected.Mixed && c.headerMatches(vocabulary.UsedWords) && q.kind != wire.QuestionDay && c.any(isNumber) && !l.detected.NamesPeople(c.index) {
		q.add("spent")
	}
	if q.kind != wire.QuestionPerson && c.headerMatches(vocabulary.CustomerWords) && !c.headerMatches(vocabulary.Limit) && !c.isBoolean() {
		l.addFields(q, "holder_source_id")
	}
	if c.mostly(isWeekdays) {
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
	if c := q.column; 2*c.count(isNumber) >= len(c.values) && !c.isBoolean() || q.kind == wire.QuestionNumber {
		meanings = slices.Concat(usualMeanings, numberMeanings, wordMeanings)
	}
	for _, means := range meanings {
		if !q.offers(means) && (means != "status" || q.kind != wire.QuestionState) && (means != "holder_source_id" || q.kind != wire.QuestionPerson) {
			q.add(means).more = true
		}
	}
}

func (l *Codes) addStateChoices(q *question, kind codeKind) {
	c := q.column
	q.kind = wire.QuestionState
	q.add(wire.MeansNote)
	q.addValues(c.withEmpty())
	switch {
	case !l.hasDiscounts(kind):
	case c.isMark() || c.isBoolean():
		if c.headerMatches(vocabulary.CombineWords) {
			l.addFields(q, "combinable", "exclusive")
		} else if !c.headerMatches(vocabulary.State) {
			l.addFields(q, "single_use", "once_per_customer", "first_order")
		}
	case c.any(isYesOrNoInWords) && c.any(isDigits): // mixed flags and counts, such as yes and 84
		l.addFields(q, "redeemed_quantity")
	default:
		l.addFields(q, "applicable_to", "collections")
	}
	if (c.headerMatches(vocabulary.KindWords) || c.any(isKind)) && len(c.values) > 1 && !l.campaign {
		q.add("voucher_type")
	}
}

func (l *Codes) addPersonChoices(q *question) {
	c := q.column
	q.kind = wire.QuestionPerson
	q.add(wire.MeansNote)
	q.add(wire.MeansEmpty).enables = &c.empty
	if c.isSparse() {
		q.add(wire.MeansFilled).enables = &c.filled
	}
	switch {
	case c.mostly(isEmail):
		l.addFields(q, "holder_email")
	case c.mostly(isPhone):
		l.addFields(q, "holder_phone")
	default:
		l.addFields(q, "holder_source_id")
	}
	if c.any(isEmail) && (l.detected.Mixed || !c.all(isEmail)) {
		q.add(wire.MeansAddressed)
	}
}

func (l *Codes) addNumberChoices(q *question, kind codeKind) {
	const numberedStatesMax = 4 // database enums such as 0, 1, 2
	c := q.column
	q.kind = wire.QuestionNumber
	q.add(wire.MeansNote)
	if c.isMixedDiscounts() {
		q.add("value")
	} else if c.any(isPercent) || strings.Contains(c.header, "%") {
		q.add(wire.MeansPercent)
	}
	if slices.Contains(l.valueCandidates, c) && !q.offers(wire.MeansPercent) && !q.offers("value") {
		l.addFields(q, wire.MeansPercent, wire.MeansAmount, "value")
	}
	whole := c.mostly(func(v *value) bool { return !isFraction(v) }) // 1.000 may be a thousand
	ofCards := []string{"gift_balance", "gift_amount", "redeemed_amount", "minimum_order_amount"}
	ofDiscounts := []string{"minimum_order_amount", "maximum_order_amount", "discount_amount_limit"}
	if whole {
		ofCards = append(ofCards, "loyalty_balance", "redemption_quantity")
		ofDiscounts = []string{"redemption_quantity", "redemption_per_customer", "redeemed_quantity", "uses_left", "minimum_order_amount", "discount_amount_limit", "applicable_to"}
	}
	if kind.cards {
		l.addFields(q, ofCards...)
	} else if (l.detected.Mixed || !whole && c.isSparse()) && !c.any(isPercent) {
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
	} else if c.isSparse() {
		q.addFilled()
	} else {
		q.add(wire.MeansEmpty).enables = &c.empty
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
			opt := q.add(wire.MeansValues)
			opt.enables, opt.Value, opt.Several = v, v.text, true
		}
	}
	if len(values) == 1 || q.column.field == "status" {
		q.add(wire.MeansValues) // none of them
	}
}

func (q *question) addFilled() {
	if c := q.column; c.isSparse() {
		q.add(wire.MeansFilled).enables = &c.filled
		q.add(wire.MeansEmpty).enables = &c.empty
	}
}

// addFields offers the fields that no column has yet.
func (l *Codes) addFields(q *question, fields ...string) {
	for _, field := range fields {
		if !slices.Contains(l.detected.Fields, field) && !q.offers(field) {
			q.add(field)
		}
	}
}
