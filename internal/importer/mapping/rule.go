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

// weight determines how a column is asked about.
type weight int

const (
	note   weight = iota
	common        // listed in the combined question
	own           // own question, subject to ownMax
	always
	besides // own question, not counted toward ownMax
)

const (
	// formRowsMin is the sample size needed to dismiss a column by its values.
	formRowsMin = 20
	// ownMax limits individual questions so that users read them. The rest are combined.
	ownMax = 3
	// shortCodeMax is the length up to which numbers are probably row numbers.
	shortCodeMax = 5
)

// Codes profiles a file of codes.
type Codes struct {
	Survey
	sense    *wire.HeaderSense
	campaign bool // a campaign supplies the value
	now      wire.Time
	currency string // project currency
	// passed lists value column candidates with amounts in only some rows.
	passed []*column
}

// doubted lists recognized fields whose cells may be ambiguous.
const doubted = " code reported status spent valid usable uses_left "

const worthFields = " value discount gift_amount gift_balance loyalty_points loyalty_balance "

// exportedLimit is ambiguous when empty: unlimited in exports, single-use in generated files.
const exportedLimit = "redemption_quantity"

// OfCodes returns an empty profile for header and the settings known in advance.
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

// Needed reports whether any column needs profiling.
func (s *Survey) Needed() bool { return len(s.columns) > 0 }

func (l *Codes) has(fields string) bool {
	return slices.ContainsFunc(l.sense.Fields, func(f string) bool { return vocabulary.Has(fields, f) })
}

// Ask raises the file's questions. Call it after adding all rows.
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

type gives struct{ cards, balance bool }

func (l *Codes) hasDiscounts(kind gives) bool { return !kind.cards || l.sense.Mixed }

func (l *Codes) refuses(c *column) bool {
	return c.any(func(v *value) bool { return l.sense.Refuses(c.at, v.text) })
}

// askCode asks for the code column if it is missing or ambiguous. It returns the other columns and
// whether parsing requires an answer.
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
	for _, c := range among { // keep the other questions stable (Q2)
		if c != chosen.of {
			t.mean(wire.ColumnMeaning{Column: c.header, Means: wire.MeansNote})
		}
	}
	return without(all, among), false
}

// isTheCode reports whether the only unique column is safely the code: it is long, is not named for
// another entity, and the file has values.
func (l *Codes) isTheCode(c *column) bool {
	return l.rows >= formRowsMin && l.has(worthFields) && c.all(func(v *value) bool { return len(v.key) > shortCodeMax }) &&
		!c.isHarmless() && !c.says(vocabulary.Target) && !l.sense.NamesPeople(c.at) && !slices.Contains(vocabulary.Words(c.header), "id") && !l.refuses(c)
}

func without(all, some []*column) []*column {
	return slices.DeleteFunc(all, func(c *column) bool { return slices.Contains(some, c) })
}

// askWorth asks for the value column if none was detected.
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
	// either unit yields the same remaining questions
	if chosen == nil && kind.cards && len(among) == 1 && !among[0].any(isPercent) {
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

// weigh ranks a column's question. Case order matters.
func (l *Codes) weigh(c *column, asks string, kind gives) weight {
	switch {
	case c.field == "status", c.says(vocabulary.Secret):
		return always
	case asks == wire.QuestionType, asks == wire.QuestionRemarks:
		return besides
	case l.hasCodes(c):
		return own
	case asks == wire.QuestionDay && (l.comes(c) && !c.isHarmless() || c.most(l.isAhead)):
		return always // if ignored, codes never expire
	case asks == wire.QuestionPerson && l.sense.Mixed && c.partly() && c.any(isEmail) && !c.most(isEmail):
		return besides // personal codes mixed with cards
	case c.isHarmless():
		return note
	case asks == wire.QuestionNumber && l.countsUses(c):
		return besides // if ignored, used codes become new
	case asks == wire.QuestionState && c.says(vocabulary.KindWords) && c.any(func(v *value) bool { return v.key == "%" }):
		return besides // if ignored, values have no unit
	case asks == wire.QuestionNumber && l.sense.Mixed && !kind.balance && c.says(vocabulary.LeftNames) && c.any(isFraction):
		return besides // if ignored, cards regain their full balance
	// POS exports have a zero-filled column per type
	case c.most(isWeekdays), asks == wire.QuestionNumber && slices.Contains(l.passed, c) && c.any(isNeutral):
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

// byForm ranks a column that only its values suggest is metadata.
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

func (l *Codes) comes(c *column) bool { return c.any(l.isAhead) }

func (l *Codes) isAhead(v *value) bool { return wire.FormOf(v.text).Day > l.now || isEnd(v) }

// hasDays tolerates text such as "never" and "12 months" among future dates.
func (l *Codes) hasDays(c *column) bool {
	return c.most(isDay) || c.any(func(v *value) bool { return l.isAhead(v) && !isNumber(v) }) && 3*(c.count(isDay)+c.count(isEnd)) >= len(c.values) ||
		2*c.count(isEnd) > len(c.values)
}

// countsUses recognizes cells such as 3/100 if there is no usage column.
func (l *Codes) countsUses(c *column) bool {
	return c.any(isUsedOf) && c.most(isUsedOf) && !l.has(" redeemed_quantity ")
}

// weighPeople ignores card recipients, since any bearer can spend a card.
func (l *Codes) weighPeople(c *column, kind gives) weight {
	switch {
	case c.says(vocabulary.State), l.refuses(c), !kind.cards && (c.partly() || c.most(isEmail)):
		return own
	case !kind.cards, c.says(vocabulary.Limit):
		return common
	}
	return note
}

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
		return common // possibly a discount's condition or value
	case money:
		return note // initial balance or amount spent
	case !c.differs(), c.partly():
		return common
	}
	return l.byForm()
}

// limitOwn demotes questions beyond the limit, keeping at least one. Validity questions rank first,
// then dates.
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

// tellsKinds reports whether c marks gift cards that could be mistaken for discounts.
func (l *Codes) tellsKinds(c *column, kind gives) bool {
	calls := func(what string) bool { return c.any(func(v *value) bool { return wire.FormOf(v.text).Kind == what }) }
	return l.sense.Mixed && l.has(" value ") && !l.has(" voucher_type type ") && !l.sense.Reads(c.at) &&
		calls(wire.VoucherGift) && (!kind.balance || calls(wire.VoucherDiscount))
}
