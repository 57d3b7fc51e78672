package mapping

import (
	"cmp"
	"hash/maphash"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// priority determines how a column is asked about.
type priority int

const (
	priorityNone     priority = iota
	priorityCombined          // listed in the combined question
	priorityOwn               // own question, subject to ownQuestionsMax
	priorityAlways
	priorityExtra // own question, not counted toward ownQuestionsMax
)

const (
	// sampleRowsMin is the sample size needed to dismiss a column by its values.
	sampleRowsMin = 20
	// ownQuestionsMax limits individual questions so that users read them. The rest are combined.
	ownQuestionsMax = 3
	// shortCodeMax is the length up to which numbers are probably row numbers.
	shortCodeMax = 5
)

// Codes profiles a file of codes.
type Codes struct {
	Survey
	detected *codefile.HeaderSense
	campaign bool // a campaign supplies the value
	native   bool // see isNativeHeader
	now      wire.Time
	currency string // project currency
	// valueCandidates lists value column candidates with amounts in only some rows.
	valueCandidates []*column
}

// ambiguousFields lists recognized fields whose cells may be ambiguous.
const ambiguousFields = " code reported status spent valid usable uses_left "

const valueFields = " value discount gift_amount gift_balance loyalty_points loyalty_balance "

// exportedLimit is ambiguous when empty: unlimited in exports, single-use in generated files.
const exportedLimit = "redemption_quantity"

// OfCodes returns an empty profile for header and the settings known in advance.
func OfCodes(header []string, how wire.ImportReading, now wire.Time) (*Codes, error) {
	sense, err := codefile.SenseOf(header, how)
	if err != nil {
		return nil, err
	}
	l := &Codes{detected: sense, now: now, currency: how.Currency, campaign: how.Type != "" || slices.Contains(sense.Fields, "campaign")}
	l.Survey = Survey{code: slices.Index(sense.Fields, "code"), codes: map[uint64]struct{}{}, seed: maphash.MakeSeed()}
	l.native = l.isNativeHeader(header)
	if headless := !slices.ContainsFunc(sense.Fields, func(f string) bool { return f != "" }) && strings.ContainsAny(header[0], spelling.Digits); headless || sense.Export {
		return l, nil
	}
	for at, field := range sense.Fields {
		if field == "" || vocabulary.Has(ambiguousFields, field) || strings.Replace(header[at], ".", "_", 1) == exportedLimit && !sense.Unlimited && !sense.Cards && how.Type == "" {
			l.watch(at, header[at], field)
		}
	}
	if len(l.columns) == 1 && l.code >= 0 {
		l.columns = nil
	}
	return l, nil
}

// Needed reports whether any column needs profiling.
func (s *Survey) Needed() bool { return len(s.columns) > 0 }

func (l *Codes) has(fields string) bool {
	return slices.ContainsFunc(l.detected.Fields, func(f string) bool { return vocabulary.Has(fields, f) })
}

// Ask raises the file's questions. Call it after adding all rows.
func (l *Codes) Ask(t *Talk) {
	t.survey = &l.Survey
	rest := slices.DeleteFunc(t.unmapped(l.columns), func(c *column) bool { return c.filled.rows == 0 || c.field == exportedLimit })
	if at := slices.IndexFunc(l.columns, func(c *column) bool { return c.field == exportedLimit && c.empty.rows > 0 }); at >= 0 && t.Setting(wire.QuestionLimit) == "" {
		t.raiseChoice(newLimitQuestion(l.columns[at]))
	}
	for _, c := range rest {
		if c.field == "" && c.headerMatches(vocabulary.Secret) {
			t.secrets = append(t.secrets, c.header)
		}
	}
	for _, c := range l.columns {
		if c.filled.rows > 0 && l.hasRemarks(c) {
			t.remarks = append(t.remarks, c)
		}
	}
	if at := slices.IndexFunc(rest, l.hasForeignCurrencies); at >= 0 && !l.has(" currency ") {
		t.addMeaning(wire.ColumnMeaning{Column: rest[at].header, Means: "currency"})
		rest = slices.Delete(rest, at, at+1)
	}
	rest, open := l.askCode(t, rest)
	rest = slices.DeleteFunc(rest, func(c *column) bool {
		return c.field == "code" || c.field == "reported" || l.detected.Reads(c.index) && !l.rejects(c)
	})
	kind := codeKind{cards: l.detected.Cards, balance: l.has(" gift_balance loyalty_balance ")}
	if !open {
		rest, open = l.askValue(t, rest, &kind)
	}
	if open { // the other questions depend on it
		return
	}
	var all []*question
	for _, c := range rest {
		q := l.columnQuestion(c, kind, t.savedAnswer(c))
		q.priority = l.rank(c, q.kind, kind)
		q.advisory = l.native && l.isLabel(q)
		if l.rejects(c) {
			q.priority = max(q.priority, priorityCombined) // Q1
		}
		if l.hasDiscounts(kind) && c.isRestriction() {
			q.require()
		}
		all = append(all, q)
	}
	t.raiseColumns(all)
}

// hasForeignCurrencies reports whether an unknown column consists of ISO 4217 codes, and not only
// the project's. Codes that are also words, such as ALL, do not count as foreign on their own.
func (l *Codes) hasForeignCurrencies(c *column) bool {
	isCurrency := func(v *value) bool {
		_, err := money.ParseCurrency(strings.ToUpper(v.key))
		return err == nil
	}
	named := slices.Contains(vocabulary.Words(c.header), "currency")
	return c.field == "" && c.all(isCurrency) && c.any(func(v *value) bool {
		return !strings.EqualFold(v.key, l.currency) && (named || !vocabulary.Has(spelling.WordsLikeCurrencies, v.key))
	})
}

type codeKind struct{ cards, balance bool }

func (l *Codes) hasDiscounts(kind codeKind) bool { return !kind.cards || l.detected.Mixed }

func (l *Codes) rejects(c *column) bool {
	return c.any(func(v *value) bool { return l.detected.Refuses(c.index, v.text) })
}

// askCode asks for the code column if it is missing or ambiguous. It returns the other columns and
// whether parsing requires an answer.
func (l *Codes) askCode(t *Talk, all []*column) (rest []*column, open bool) {
	var named, others []*column
	for _, c := range all {
		switch {
		case c.field == "code" && (named == nil || c.values[0].key != named[0].values[0].key):
			named = append(named, c)
		case (c.field == "" || c.field == "reported") && c.isKey() && !c.headerMatches(vocabulary.Secret):
			others = append(others, c)
		}
	}
	if len(named) == 1 {
		short := named[0].all(isDigits) && named[0].longest() <= shortCodeMax
		doubtful := !named[0].isKey() && l.rows >= sampleRowsMin || slices.Contains(vocabulary.Words(named[0].header), "id")
		others = slices.DeleteFunc(others, func(c *column) bool {
			return c.longest() <= shortCodeMax || !(short && !c.isHarmless() || (short || doubtful) && c.headerMatches(vocabulary.Printed))
		})
	} else if named != nil {
		others = nil
	}
	if len(named) == 1 && len(others) == 0 || len(named)+len(others) == 0 || l.code >= 0 && named == nil {
		return all, l.code < 0
	}
	if named == nil && len(others) == 1 && l.isTheCode(others[0]) {
		t.addMeaning(wire.ColumnMeaning{Column: others[0].header, Means: "code"})
		return without(all, others), false
	}
	candidates := append(named, others...)
	chosen := t.raiseChoice(newColumnQuestion("code", candidates, false))
	switch {
	case chosen == nil:
		return without(all, candidates), l.code < 0
	case l.code < 0:
		return without(all, []*column{chosen.column}), false
	}
	for _, c := range candidates { // keep the other questions stable (Q2)
		if c != chosen.column {
			t.addMeaning(wire.ColumnMeaning{Column: c.header, Means: wire.MeansNote})
		}
	}
	return without(all, candidates), false
}

// isTheCode reports whether the only unique column is safely the code: it is long, is not named for
// another entity, and the file has values.
func (l *Codes) isTheCode(c *column) bool {
	return l.rows >= sampleRowsMin && l.has(valueFields) && c.all(func(v *value) bool { return len(v.key) > shortCodeMax }) &&
		!c.isHarmless() && !c.headerMatches(vocabulary.Target) && !l.detected.NamesPeople(c.index) && !slices.Contains(vocabulary.Words(c.header), "id") && !l.rejects(c)
}

func without(all, some []*column) []*column {
	return slices.DeleteFunc(all, func(c *column) bool { return slices.Contains(some, c) })
}

// askValue asks for the value column if none was detected.
func (l *Codes) askValue(t *Talk, all []*column, kind *codeKind) (rest []*column, open bool) {
	if l.campaign || l.has(valueFields) {
		return all, false
	}
	candidates := slices.DeleteFunc(slices.Clone(all), func(c *column) bool {
		return !c.mostly(isNumber) && !c.isMixedDiscounts() && !c.hasStrayWords() || c.mostly(isDate) || c.headerMatches(vocabulary.Secret) || c.isHarmless() && !c.any(isFraction) || c.isBoolean()
	})
	if len(candidates) == 0 {
		return all, false
	}
	if rest := slices.DeleteFunc(slices.Clone(candidates), (*column).looksLikePINs); len(rest) > 0 && l.rows >= sampleRowsMin {
		candidates = rest
	}
	chosen := t.raiseChoice(newValueQuestion(candidates, kind.cards))
	// either unit yields the same remaining questions
	if chosen == nil && kind.cards && len(candidates) == 1 && !candidates[0].any(isPercent) {
		kind.balance = true
		return without(all, candidates), false
	}
	if chosen == nil {
		return all, true
	}
	if chosen.Means == "gift_balance" || chosen.Means == "loyalty_balance" {
		*kind = codeKind{cards: true, balance: true}
	}
	l.valueCandidates = slices.DeleteFunc(candidates, func(c *column) bool {
		return !c.any(isFraction) || c.all(isNeutral) || !c.isSparse() && !c.any(isNeutral)
	})
	return without(all, []*column{chosen.column}), false
}

// rank ranks a column's question. Case order matters.
func (l *Codes) rank(c *column, asks string, kind codeKind) priority {
	switch {
	case c.field == "status", c.headerMatches(vocabulary.Secret):
		return priorityAlways
	case asks == wire.QuestionType, asks == wire.QuestionRemarks:
		return priorityExtra
	case l.hasCodes(c):
		return priorityOwn
	case asks == wire.QuestionDay && (l.hasFutureDate(c) && !c.isHarmless() || c.mostly(l.isFuture)):
		return priorityAlways // if ignored, codes never expire
	case asks == wire.QuestionPerson && l.detected.Mixed && c.isSparse() && c.any(isEmail) && !c.mostly(isEmail):
		return priorityExtra // personal codes mixed with cards
	case c.isHarmless():
		return priorityNone
	case asks == wire.QuestionNumber && l.countsUses(c):
		return priorityExtra // if ignored, used codes become new
	case asks == wire.QuestionState && c.headerMatches(vocabulary.KindWords) && c.any(func(v *value) bool { return v.key == "%" }):
		return priorityExtra // if ignored, values have no unit
	case asks == wire.QuestionNumber && l.detected.Mixed && !kind.balance && c.headerMatches(vocabulary.LeftNames) && c.any(isFraction):
		return priorityExtra // if ignored, cards regain their full balance
	// POS exports have a zero-filled column per type
	case c.mostly(isWeekdays), asks == wire.QuestionNumber && slices.Contains(l.valueCandidates, c) && c.any(isNeutral):
		return priorityExtra
	case l.detected.Reads(c.index), c.isMark():
		return priorityOwn
	case asks == wire.QuestionDay:
		return l.rankDates(c)
	case asks == wire.QuestionPerson:
		return l.rankPeople(c, kind)
	case len(c.values) == 1 && !c.isSparse():
		return l.rankConstant(c, kind)
	case asks == wire.QuestionSecret, c.isBoolean(), c.headerMatches(vocabulary.State), l.hasDiscounts(kind) && c.headerMatches(vocabulary.Target):
		return priorityOwn
	case asks == wire.QuestionNumber:
		return l.rankNumbers(c, kind)
	case c.headerMatches(vocabulary.Limit), c.headerMatches(vocabulary.End), l.rejects(c):
		return priorityOwn
	case asks == wire.QuestionState && c.isStateCodes() && !c.headerMatches(vocabulary.Target):
		return priorityExtra
	case c.isEnum(), len(c.values) <= statesMax && !c.isMostlyUnique(), c.isSparse() && (c.mostly(isIdentifier) || c.mostly(isWords)), c.headerMatches(vocabulary.Target):
		return priorityCombined
	}
	return l.defaultPriority()
}

// defaultPriority ranks a column that only its values suggest is metadata.
func (l *Codes) defaultPriority() priority {
	if l.rows < sampleRowsMin {
		return priorityCombined
	}
	return priorityNone
}

func (l *Codes) rankDates(c *column) priority {
	if c.isSparse() || c.headerMatches(vocabulary.End) || c.headerMatches(vocabulary.State) && l.rejects(c) {
		return priorityOwn
	}
	return l.defaultPriority()
}

func (l *Codes) hasFutureDate(c *column) bool { return c.any(l.isFuture) }

func (l *Codes) isFuture(v *value) bool { return codefile.FormOf(v.text).Day > l.now || isEnd(v) }

// hasDates tolerates text such as "never" and "12 months" among future dates.
func (l *Codes) hasDates(c *column) bool {
	return c.mostly(isDate) || c.any(func(v *value) bool { return l.isFuture(v) && !isNumber(v) }) && 3*(c.count(isDate)+c.count(isEnd)) >= len(c.values) ||
		2*c.count(isEnd) > len(c.values)
}

// countsUses recognizes cells such as 3/100 if there is no usage column.
func (l *Codes) countsUses(c *column) bool {
	return c.any(isUsedOf) && c.mostly(isUsedOf) && !l.has(" redeemed_quantity ")
}

// rankPeople ignores card recipients, since any bearer can spend a card.
func (l *Codes) rankPeople(c *column, kind codeKind) priority {
	switch {
	case c.headerMatches(vocabulary.State), l.rejects(c), !kind.cards && (c.isSparse() || c.mostly(isEmail)):
		return priorityOwn
	case !kind.cards, c.headerMatches(vocabulary.Limit):
		return priorityCombined
	}
	return priorityNone
}

func (l *Codes) rankConstant(c *column, kind codeKind) priority {
	switch {
	case c.headerMatches(vocabulary.State):
		return priorityOwn
	case isNeutral(c.values[0]):
		return priorityNone
	case c.headerMatches(vocabulary.Limit), c.headerMatches(vocabulary.End), !kind.cards && c.headerMatches(vocabulary.Target), l.rejects(c):
		return priorityOwn
	case c.headerMatches(vocabulary.Target), c.hasNonLatinHeader(), isNumber(c.values[0]):
		return priorityCombined
	}
	return l.defaultPriority()
}

func (l *Codes) rankNumbers(c *column, kind codeKind) priority {
	money := c.any(isFraction)
	switch {
	case c.headerMatches(vocabulary.Limit), c.any(isPercent), strings.Contains(c.header, "%"), c.hasLimitsInWords(), money && !kind.cards, kind.cards && !kind.balance && (money || !c.isMostlyUnique()):
		return priorityOwn
	case money && l.detected.Mixed && (c.isSparse() || !l.has(" value ")), slices.Contains(l.valueCandidates, c):
		return priorityCombined // possibly a discount's condition or value
	case money:
		return priorityNone // initial balance or amount spent
	case !c.isMostlyUnique(), c.isSparse():
		return priorityCombined
	}
	return l.defaultPriority()
}

// limitOwn demotes questions beyond the limit, keeping at least one. Validity questions rank first,
// then dates.
func limitOwn(all []*question, limit int) {
	first := []string{wire.QuestionDay, wire.QuestionPerson, wire.QuestionFilled, wire.QuestionState}
	ranked := slices.DeleteFunc(slices.Clone(all), func(q *question) bool { return q.priority == priorityExtra })
	slices.SortStableFunc(ranked, func(a, b *question) int {
		return cmp.Or(cmp.Compare(b.priority, a.priority), cmp.Compare(slices.Index(first, b.kind), slices.Index(first, a.kind)))
	})
	for _, q := range ranked[min(max(limit, 1), len(ranked)):] {
		if q.priority == priorityOwn && q.kind != wire.QuestionSecret {
			q.priority, q.demoted = priorityCombined, true
		}
	}
}

// marksGiftCards reports whether c marks gift cards that could be mistaken for discounts.
func (l *Codes) marksGiftCards(c *column, kind codeKind) bool {
	calls := func(what string) bool {
		return c.any(func(v *value) bool { return codefile.FormOf(v.text).Kind == what })
	}
	return l.detected.Mixed && l.has(" value ") && !l.has(" voucher_type type ") && !l.detected.Reads(c.index) &&
		calls(wire.VoucherGift) && (!kind.balance || calls(wire.VoucherDiscount))
}
