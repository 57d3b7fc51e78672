package mapping

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

// ambiguityKinds are the questions raised by parsing. Their IDs derive from the header.
var ambiguityKinds = [...]string{wire.QuestionAmounts, wire.QuestionDates, wire.QuestionBalance, wire.QuestionLimit, wire.QuestionTwice, wire.QuestionGives, wire.QuestionZero, wire.QuestionLimited, wire.QuestionMinus}

// ambiguityLetters keeps choice letters independent of the cells (Q2).
var ambiguityLetters = map[string]string{
	wire.AmountsMajor: "a", wire.AmountsMinor: "b", wire.DatesDMY: "a", wire.DatesMDY: "b", wire.DatesYMD: "c",
	wire.MeansFull: "a", wire.MeansSpent: "b", wire.MeansSkip: "c", wire.MeansAmount: "d",
	wire.MeansOnce: "a", wire.MeansUnlimited: "b", wire.MeansOnceEach: "c", wire.MeansFirst: "a", wire.MeansLast: "b",
	wire.MeansCard: "a", wire.MeansDiscount: "b", wire.MeansPercent: "c", wire.MeansUsedUp: "a", wire.MeansOwed: "a",
}

// Doubts raises questions for parsing ambiguities and reports whether answers changed how, which
// requires another pass. Answers are saved per header, since one system's 50 may be another's 5000.
func (t *Talk) Doubts(ambiguities []codefile.Doubt, how *wire.ImportReading) (reparse bool) {
	for _, d := range ambiguities {
		if d.Kind == wire.QuestionKind {
			reparse = t.raiseKind(&d, how) || reparse
			continue
		}
		if d.Rows > 0 && reparse {
			break // that answer may change the affected rows
		}
		mapped := t.Setting(d.Kind)
		if mapped != "" && d.Kind != wire.QuestionTwice { // only duplicates depend on the rows
			continue
		}
		if slices.ContainsFunc(t.raised, func(q *question) bool { return q.kind == d.Kind }) || d.Rows > 0 && mapped == "" && !d.Costly && t.waitsFor(d.Kind) {
			continue
		}
		q := &question{id: t.ambiguityIDs[d.Kind], kind: d.Kind, ambiguity: &d}
		for _, option := range d.Ways {
			opt := q.add(option.Means)
			opt.ID, opt.Value = ambiguityLetters[option.Means], option.Value
		}
		t.raised = append(t.raised, q)
		key := t.key(fmt.Sprintf("%s %s %t", d.Kind, t.header, codefile.FormOf(d.Cell).Fraction), "")
		if t.takeAnswer(q) {
			t.saveAnswer(key, q.kind, wire.ColumnMeaning{Column: d.Column, Means: q.chosen[0].Means})
		} else if at := slices.IndexFunc(q.choices, func(opt *choice) bool { return opt.Means == cmp.Or(mapped, t.saved[key].Means) }); at >= 0 {
			q.chosen, q.remembered = q.choices[at:at+1], mapped == ""
		}
		if q.chosen == nil {
			continue
		}
		applySetting(how, d.Kind, q.means())
		if d.Kind == wire.QuestionTwice {
			how.Outdated = d.Lines[q.means()]
		}
		reparse = true
	}
	return reparse
}

// waitsFor reports whether to defer a row question that an open column question may settle.
func (t *Talk) waitsFor(kind string) bool {
	return t.answers[t.ambiguityIDs[kind]] == "" && slices.ContainsFunc(t.raised, func(q *question) bool {
		switch {
		case q.chosen != nil || q.ambiguity != nil:
			return q.chosen == nil && q.kind == wire.QuestionKind
		case q.kind == wire.QuestionCommon:
			return (kind == wire.QuestionLimit || kind == wire.QuestionGives) && slices.ContainsFunc(q.choices[1:], func(opt *choice) bool { return !opt.hidden && opt.column.mostly(isNumber) })
		case kind == wire.QuestionZero, kind == wire.QuestionMinus:
			return false
		case kind == wire.QuestionLimited:
			return q.kind == wire.QuestionType || q.offers("gift_balance")
		case kind == wire.QuestionGives:
			return q.kind == wire.QuestionType || q.offers("gift_balance") || q.offers("redemption_quantity")
		case kind == wire.QuestionLimit:
			return q.kind == wire.QuestionType || q.offers("redemption_quantity") || q.offers("single_use") || q.offers("gift_balance")
		}
		return q.kind == wire.QuestionType || q.offers("redeemed_amount")
	})
}

func rowQuestionText(d *codefile.Doubt) string {
	switch {
	case d.Kind == wire.QuestionKind:
		return fmt.Sprintf("%s: %s in %s. What are these codes?", d.Column, d.Cell, pluralize(d.Rows, "row"))
	case d.Kind == wire.QuestionBalance:
		return fmt.Sprintf("%s: empty in %s. What is the balance of these cards?", d.Column, pluralize(d.Rows, "row"))
	case d.Kind == wire.QuestionGives:
		return fmt.Sprintf("%s: no type or unit in %s. What kind of value is it?", d.Column, pluralize(d.Rows, "row"))
	case d.Kind == wire.QuestionLimited:
		return fmt.Sprintf("%s: an amount with a usage limit in %s. What kind of value is it?", d.Column, pluralize(d.Rows, "row"))
	case d.Kind == wire.QuestionMinus:
		return fmt.Sprintf("%s: negative in %s. What is the balance of these cards?", d.Column, pluralize(d.Rows, "row"))
	case d.Kind == wire.QuestionZero:
		return fmt.Sprintf("%s: 0 in %s. How often can these codes be used?", d.Column, pluralize(d.Rows, "row"))
	case d.Kind == wire.QuestionTwice:
		return fmt.Sprintf("Codes with conflicting rows: %d. Which row should be imported?", d.Rows)
	case d.Column != "" && d.Cell != "":
		return fmt.Sprintf("%s: no limit is given for %s (%s). How often can these codes be used?", d.Column, pluralize(d.Rows, "discount"), d.Cell)
	case d.Column != "":
		return fmt.Sprintf("%s: no limit is given for %s. How often can these codes be used?", d.Column, pluralize(d.Rows, "discount"))
	}
	return fmt.Sprintf("The file gives no limit for %s. How often can these codes be used?", pluralize(d.Rows, "discount"))
}

var rowChoiceTexts = map[string]string{
	wire.MeansFull:      "the initial balance minus the amount spent",
	wire.MeansSpent:     "nothing",
	wire.MeansOwed:      "this amount: the minus sign or parentheses mark a liability",
	wire.MeansSkip:      "skip these codes",
	wire.MeansAmount:    "they are amount-off discounts, unless the row marks them as cards",
	wire.MeansOnce:      "once: each code is single-use",
	wire.MeansUnlimited: "unlimited, by anyone, until they expire. Codes marked as used remain used",
	wire.MeansOnceEach:  "once per customer. Uses before the import are not counted",
	wire.MeansUsedUp:    "no uses remain for discounts. Cards keep their balance",
	wire.MeansCard:      "a gift card balance: any unused amount stays on the card",
	wire.MeansDiscount:  "an amount off the order: any unused amount is lost",
	wire.MeansPercent:   "a percentage off the order, unless the cell has a currency",
	wire.MeansFirst:     "the first",
	wire.MeansLast:      "the last, for files that add a row per visit",
}

// Remark returns a row's free-text remarks, if any.
func (t *Talk) Remark(cells []string) string {
	const bytesMax = 200
	var remarks []string
	for _, c := range t.remarks {
		if c.keyOf(cells) != "" && !t.isMappedField(c) {
			remarks = append(remarks, strings.TrimSpace(codefile.FromSheet(cells[c.index])))
		}
	}
	return strings.Clone(truncate(strings.Join(remarks, "; "), bytesMax))
}

// isMappedField reports whether an answer maps c to a field.
func (t *Talk) isMappedField(c *column) bool {
	return slices.ContainsFunc(t.meanings, func(m wire.ColumnMeaning) bool { return m.Column == c.header && fields[m.Means] != "" })
}

// Remembered reports whether a saved answer settled this kind of question.
func (t *Talk) Remembered(kind string) bool {
	return t.entry(target{setting: kind}).saved || slices.ContainsFunc(t.raised, func(q *question) bool { return q.ambiguity != nil && q.kind == kind && q.remembered })
}

// hasRemarks reports whether c may contain remarks about codes, as opposed to greetings or names.
func (l *Codes) hasRemarks(c *column) bool {
	if c.field != "" || c.headerMatches(vocabulary.Secret) || l.detected.NamesPeople(c.index) || slices.Contains(vocabulary.Words(c.header), "gift") {
		return false
	}
	wordsMin := 3
	switch {
	case c.isRemarks():
		return true
	case c.headerMatches(vocabulary.Remarks), c.headerMatches(vocabulary.Details), c.headerMatches(vocabulary.Limit):
		wordsMin = 2
	case c.isHarmless():
		return false
	}
	return len(c.values) > 1 && c.any(func(v *value) bool {
		return len(strings.Fields(v.key)) >= wordsMin && !isIdentifier(v) && !isNumber(v) && !isDate(v)
	})
}
