package mapping

import (
	"cmp"
	"hash/maphash"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

// weight is how much a column is asked about.
type weight int

const (
	note   weight = iota
	common        // it is named in the one question at the end
	own           // it has a question, unless there are too many
	always
	besides // it has one, and takes the place of no other
)

const (
	// formRowsMin is how many rows show the form of a column. Of fewer nothing is taken for a note by its form.
	formRowsMin = 20
	// ownMax is how many questions people answer with care. More go into the common one.
	ownMax = 3
	// shortCodeMax is the length of numbers that are rather those of rows than codes.
	shortCodeMax = 5
)

// Codes is the survey of a list of codes.
type Codes struct {
	Survey
	sense    *wire.HeaderSense
	campaign bool // one says what the codes give
	now      wire.Time
	currency string // of the project
	// passed could have said what codes are worth, and another column was chosen. They have money in some rows, and none in others.
	passed []*column
}

// doubted are the fields of columns that the reader knows, and whose cells may leave something open.
const doubted = " code reported status spent valid usable uses_left "

// worthFields say what a code is worth.
const worthFields = " value discount gift_amount gift_balance loyalty_points loyalty_balance "

// exportedLimit is a column in which an export leaves a cell empty for no limit, and a program for one use.
const exportedLimit = "redemption_quantity"

// OfCodes begins the survey of a list with this header. how is what is known before it is read.
func OfCodes(header []string, how wire.ImportReading, now wire.Time) (*Codes, error) {
	sense, err := wire.SenseOf(header, how)
	if err != nil {
		return nil, err
	}
	l := &Codes{sense: sense, now: now, currency: how.Currency, campaign: how.Type != "" || slices.Contains(sense.Fields, "campaign")}
	l.Survey = Survey{code: slices.Index(sense.Fields, "code"), codes: map[uint64]struct{}{}, seed: maphash.MakeSeed()}
	if headless := !slices.ContainsFunc(sense.Fields, func(f string) bool { return f != "" }) && strings.ContainsAny(header[0], spelling.Digits); headless || sense.Export {
		return l, nil
	}
	for at, field := range sense.Fields {
		if field == "" || vocabulary.Has(doubted, field) || strings.Replace(header[at], ".", "_", 1) == exportedLimit && !sense.Unlimited && !sense.Cards && how.Type == "" {
			l.watch(at, header[at], field)
		}
	}
	if len(l.columns) == 1 && l.code >= 0 {
		l.columns = nil
	}
	return l, nil
}

// Needed reports that the rows have to be added. Most lists of programs leave nothing open.
func (s *Survey) Needed() bool { return len(s.columns) > 0 }

func (l *Codes) has(fields string) bool {
	return slices.ContainsFunc(l.sense.Fields, func(f string) bool { return vocabulary.Has(fields, f) })
}

// Ask puts the questions about the list, once all rows are added.
func (l *Codes) Ask(t *Talk) {
	t.survey = &l.Survey
	rest := slices.DeleteFunc(t.unmapped(l.columns), func(c *column) bool { return c.filled.rows == 0 || c.field == exportedLimit })
	if at := slices.IndexFunc(l.columns, func(c *column) bool { return c.field == exportedLimit && c.empty.rows > 0 }); at >= 0 && t.Setting(wire.QuestionLimit) == "" {
		t.putChoice(whichLimit(l.columns[at]))
	}
	for _, c := range rest {
		if c.field == "" && c.says(vocabulary.Secret) {
			t.secrets = append(t.secrets, c.header)
		}
	}
	for _, c := range l.columns {
		if c.filled.rows > 0 && l.hasRemarks(c) {
			t.remarks = append(t.remarks, c)
		}
	}
	if at := slices.IndexFunc(rest, l.hasForeignCurrencies); at >= 0 && !l.has(" currency ") {
		t.mean(wire.ColumnMeaning{Column: rest[at].header, Means: "currency"})
		rest = slices.Delete(rest, at, at+1)
	}
	rest, open := l.askCode(t, rest)
	rest = slices.DeleteFunc(rest, func(c *column) bool {
		return c.field == "code" || c.field == "reported" || l.sense.Reads(c.at) && !l.refuses(c)
	})
	kind := gives{cards: l.sense.Cards, balance: l.has(" gift_balance loyalty_balance ")}
	if !open {
		rest, open = l.askWorth(t, rest, &kind)
	}
	if open { // the other questions depend on it
		return
	}
	var all []*question
	for _, c := range rest {
		q := l.about(c, kind, t.remembers(c))
		q.weight = l.weigh(c, q.kind, kind)
		if l.refuses(c) {
			q.weight = max(q.weight, common) // Q1
		}
		all = append(all, q)
	}
	t.putColumns(all)
}

// hasForeignCurrencies reports whether an unknown column consists of ISO 4217 codes, and not only
// the project's. Codes that are also words, such as ALL, do not count as foreign on their own.
func (l *Codes) hasForeignCurrencies(c *column) bool {
	isCurrency := func(v *value) bool {
		_, err := coupon.ParseCurrency(strings.ToUpper(v.key))
		return err == nil
	}
	named := slices.Contains(vocabulary.Words(c.header), "currency")
	return c.field == "" && c.all(isCurrency) && c.any(func(v *value) bool {
		return !strings.EqualFold(v.key, l.currency) && (named || !vocabulary.Has(spelling.WordsLikeCurrencies, v.key))
	})
}

// gives is what the codes of a list are.
type gives struct{ cards, balance bool }

// hasDiscounts reports a list that may have some, alone or beside cards.
func (l *Codes) hasDiscounts(kind gives) bool { return !kind.cards || l.sense.Mixed }

func (l *Codes) refuses(c *column) bool {
	return c.any(func(v *value) bool { return l.sense.Refuses(c.at, v.text) })
}

// askCode asks which column has the codes: where none is called so, where two are, or where short numbers are beside longer ones.
// It returns the other columns, and whether no code can be read without an answer.
func (l *Codes) askCode(t *Talk, all []*column) (rest []*column, open bool) {
	var named, others []*column
	for _, c := range all {
		switch {
		case c.field == "code" && (named == nil || c.values[0].key != named[0].values[0].key):
			named = append(named, c)
		case (c.field == "" || c.field == "reported") && c.tellsApart() && !c.says(vocabulary.Secret):
			others = append(others, c)
		}
	}
	if len(named) == 1 {
		short := named[0].all(isDigits) && named[0].longest() <= shortCodeMax
		doubtful := !named[0].tellsApart() && l.rows >= formRowsMin || slices.Contains(vocabulary.Words(named[0].header), "id")
		others = slices.DeleteFunc(others, func(c *column) bool {
			return c.longest() <= shortCodeMax || !(short && !c.isHarmless() || (short || doubtful) && c.says(vocabulary.Printed))
		})
	} else if named != nil {
		others = nil
	}
	if len(named) == 1 && len(others) == 0 || len(named)+len(others) == 0 || l.code >= 0 && named == nil {
		return all, l.code < 0
	}
	if named == nil && len(others) == 1 && l.isTheCode(others[0]) {
		t.mean(wire.ColumnMeaning{Column: others[0].header, Means: "code"})
		return without(all, others), false
	}
	among := append(named, others...)
	chosen := t.putChoice(whichColumn("code", among, false))
	switch {
	case chosen == nil:
		return without(all, among), l.code < 0
	case l.code < 0:
		return without(all, []*column{chosen.of}), false
	}
	for _, c := range among { // the other questions were put beside this one, and stay the same (Q2)
		if c != chosen.of {
			t.mean(wire.ColumnMeaning{Column: c.header, Means: wire.MeansNote})
		}
	}
	return without(all, among), false
}

// isTheCode reports that the only column which tells the rows apart needs no question: its cells are long, and its name is not that
// of an order, a person or a product. The list says what its codes are worth, so it is one of codes.
func (l *Codes) isTheCode(c *column) bool {
	return l.rows >= formRowsMin && l.has(worthFields) && c.all(func(v *value) bool { return len(v.key) > shortCodeMax }) &&
		!c.isHarmless() && !c.says(vocabulary.Target) && !l.sense.NamesPeople(c.at) && !slices.Contains(vocabulary.Words(c.header), "id") && !l.refuses(c)
}

func without(all, some []*column) []*column {
	return slices.DeleteFunc(all, func(c *column) bool { return slices.Contains(some, c) })
}

// askWorth asks which column says what a code is worth, where nothing does.
func (l *Codes) askWorth(t *Talk, all []*column, kind *gives) (rest []*column, open bool) {
	if l.campaign || l.has(worthFields) {
		return all, false
	}
	among := slices.DeleteFunc(slices.Clone(all), func(c *column) bool {
		return !c.most(isNumber) && !c.isOffers() && !c.hasSlips() || c.most(isDay) || c.says(vocabulary.Secret) || c.isHarmless() && !c.any(isFraction) || c.isYesAndNo()
	})
	if len(among) == 0 {
		return all, false
	}
	if rest := slices.DeleteFunc(slices.Clone(among), (*column).looksLikePINs); len(rest) > 0 && l.rows >= formRowsMin {
		among = rest
	}
	chosen := t.putChoice(whichWorth(among, kind.cards))
	if chosen == nil && kind.cards && len(among) == 1 && !among[0].any(isPercent) { // money or points: the other questions are the same
		kind.balance = true
		return without(all, among), false
	}
	if chosen == nil {
		return all, true
	}
	if chosen.Means == "gift_balance" || chosen.Means == "loyalty_balance" {
		*kind = gives{cards: true, balance: true}
	}
	l.passed = slices.DeleteFunc(among, func(c *column) bool {
		return !c.any(isFraction) || c.all(isNeutral) || !c.partly() && !c.any(isNeutral)
	})
	return without(all, []*column{chosen.of}), false
}

// weigh is the rule. The first case that fits decides.
func (l *Codes) weigh(c *column, asks string, kind gives) weight {
	switch {
	case c.field == "status", c.says(vocabulary.Secret):
		return always
	case asks == wire.QuestionType, asks == wire.QuestionRemarks:
		return besides
	case l.hasCodes(c):
		return own
	case asks == wire.QuestionDay && (l.comes(c) && !c.isHarmless() || c.most(l.isAhead)):
		return always // as a note it lets codes work for ever
	case asks == wire.QuestionPerson && l.sense.Mixed && c.partly() && c.any(isEmail) && !c.most(isEmail):
		return besides // a list that is kept by hand, with personal codes among its cards
	case c.isHarmless():
		return note
	case asks == wire.QuestionNumber && l.countsUses(c):
		return besides // as a note it makes used codes new again
	case asks == wire.QuestionState && c.says(vocabulary.KindWords) && c.any(func(v *value) bool { return v.key == "%" }):
		return besides // as a note it leaves open what each number is
	case asks == wire.QuestionNumber && l.sense.Mixed && !kind.balance && c.says(vocabulary.LeftNames) && c.any(isFraction):
		return besides // as a note it makes cards full again
	case c.most(isWeekdays), asks == wire.QuestionNumber && slices.Contains(l.passed, c) && c.any(isNeutral): // a till has a column for each kind of code, and 0 in the others
		return besides
	case l.sense.Reads(c.at), c.isMark():
		return own
	case asks == wire.QuestionDay:
		return l.weighDays(c)
	case asks == wire.QuestionPerson:
		return l.weighPeople(c, kind)
	case len(c.values) == 1 && !c.partly():
		return l.weighOne(c, kind)
	case asks == wire.QuestionSecret, c.isYesAndNo(), c.says(vocabulary.State), l.hasDiscounts(kind) && c.says(vocabulary.Target):
		return own
	case asks == wire.QuestionNumber:
		return l.weighNumbers(c, kind)
	case c.says(vocabulary.Limit), c.says(vocabulary.End), l.refuses(c):
		return own
	case asks == wire.QuestionState && c.isStateCodes() && !c.says(vocabulary.Target):
		return besides
	case c.few(), len(c.values) <= statesMax && !c.differs(), c.partly() && (c.most(isName) || c.most(isWords)), c.says(vocabulary.Target):
		return common
	}
	return l.byForm()
}

// byForm is for a column that is a note by its form alone.
func (l *Codes) byForm() weight {
	if l.rows < formRowsMin {
		return common
	}
	return note
}

func (l *Codes) weighDays(c *column) weight {
	if c.partly() || c.says(vocabulary.End) || c.says(vocabulary.State) && l.refuses(c) {
		return own
	}
	return l.byForm()
}

// comes reports a column with a day in the future.
func (l *Codes) comes(c *column) bool { return c.any(l.isAhead) }

func (l *Codes) isAhead(v *value) bool { return wire.FormOf(v.text).Day > l.now || isEnd(v) }

// hasDays reports a column of days. Among those of the future people write much else: never, 12 months.
func (l *Codes) hasDays(c *column) bool {
	return c.most(isDay) || c.any(func(v *value) bool { return l.isAhead(v) && !isNumber(v) }) && 3*(c.count(isDay)+c.count(isEnd)) >= len(c.values) ||
		2*c.count(isEnd) > len(c.values)
}

// countsUses reports cells like 3/100, where no other column says how often codes were used.
func (l *Codes) countsUses(c *column) bool {
	return c.any(isUsedOf) && c.most(isUsedOf) && !l.has(" redeemed_quantity ")
}

// weighPeople lets those be whom a card was sent to: whoever has a card can spend it.
func (l *Codes) weighPeople(c *column, kind gives) weight {
	switch {
	case c.says(vocabulary.State), l.refuses(c), !kind.cards && (c.partly() || c.most(isEmail)):
		return own
	case !kind.cards, c.says(vocabulary.Limit):
		return common
	}
	return note
}

// weighOne is for one value in all rows.
func (l *Codes) weighOne(c *column, kind gives) weight {
	switch {
	case c.says(vocabulary.State):
		return own
	case isNeutral(c.values[0]):
		return note
	case c.says(vocabulary.Limit), c.says(vocabulary.End), !kind.cards && c.says(vocabulary.Target), l.refuses(c):
		return own
	case c.says(vocabulary.Target), c.isForeign(), isNumber(c.values[0]):
		return common
	}
	return l.byForm()
}

func (l *Codes) weighNumbers(c *column, kind gives) weight {
	money := c.any(isFraction)
	switch {
	case c.says(vocabulary.Limit), c.any(isPercent), strings.Contains(c.header, "%"), c.hasLimitsInWords(), money && !kind.cards, kind.cards && !kind.balance && (money || !c.differs()):
		return own
	case money && l.sense.Mixed && (c.partly() || !l.has(" value ")), slices.Contains(l.passed, c):
		return common // it may be a condition of the discounts, or what they take off
	case money:
		return note // what a card had at first, or what was spent
	case !c.differs(), c.partly():
		return common
	}
	return l.byForm()
}

// limitOwn leaves so many questions of their own, and one at least. Those come first that say whether a code works, then those of days.
func limitOwn(all []*question, most int) {
	first := []string{wire.QuestionDay, wire.QuestionPerson, wire.QuestionFilled, wire.QuestionState}
	ranked := slices.DeleteFunc(slices.Clone(all), func(q *question) bool { return q.weight == besides })
	slices.SortStableFunc(ranked, func(a, b *question) int {
		return cmp.Or(cmp.Compare(b.weight, a.weight), cmp.Compare(slices.Index(first, b.kind), slices.Index(first, a.kind)))
	})
	for _, q := range ranked[min(max(most, 1), len(ranked)):] {
		if q.weight == own && q.kind != wire.QuestionSecret {
			q.weight, q.crowded = common, true
		}
	}
}

// tellsKinds reports a column that calls some codes gift cards, where their money could be taken for a discount.
func (l *Codes) tellsKinds(c *column, kind gives) bool {
	calls := func(what string) bool { return c.any(func(v *value) bool { return wire.FormOf(v.text).Kind == what }) }
	return l.sense.Mixed && l.has(" value ") && !l.has(" voucher_type type ") && !l.sense.Reads(c.at) &&
		calls(wire.VoucherGift) && (!kind.balance || calls(wire.VoucherDiscount))
}
