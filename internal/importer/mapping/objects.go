package mapping

import (
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Objects profiles a file of customers, products or SKUs.
type Objects struct {
	Survey

	missing []string // fields to ask about
	needs   []string // required fields
}

// OfObjects returns an empty profile for header.
func OfObjects(table *fieldnames.Table, needs, header []string) *Objects {
	l := &Objects{Survey: Survey{code: -1}, needs: needs}
	columns := table.Of(header)
	has := func(member string) bool {
		return slices.ContainsFunc(columns, func(c fieldnames.Column) bool {
			return strings.HasPrefix(c.Member, member) || member == "source_id" && c.Member == "id"
		})
	}
	l.missing = slices.DeleteFunc(slices.Clone(table.Asked), has)
	for at, c := range columns {
		name := strings.ToLower(strings.TrimSpace(header[at]))
		switch {
		case c.As == fieldnames.Date:
			l.watch(at, header[at], c.Member)
		case c == fieldnames.Column{} && len(l.missing) > 0 && name != "" && !strings.HasPrefix(name, "metadata."):
			l.watch(at, header[at], "")
		}
	}
	return l
}

// Ask raises questions and applies their answers to how. Call it after adding all rows.
func (l *Objects) Ask(t *Talk, how *wire.ImportReading) {
	t.survey = &l.Survey
	rest := slices.DeleteFunc(t.unmapped(l.columns), func(c *column) bool { return c.filled.rows == 0 || c.field != "" })
	taken := map[*column]bool{}
	for _, member := range l.missing {
		// Choices must not depend on other answers (Q2), so two answers may select one column.
		candidates := slices.DeleteFunc(slices.Clone(rest), func(c *column) bool { return !l.mayBe(c, member) })
		if len(candidates) == 0 {
			continue
		}
		t.raiseColumn(newColumnQuestion(member, candidates, !slices.Contains(l.needs, member)), taken)
	}
	t.detectProductColumns(l.missing, rest, taken)
	t.Read(how)
	for _, c := range l.columns {
		if c.field == "" {
			continue
		}
		var cells []string
		for _, v := range c.values {
			cells = append(cells, v.text)
		}
		order, ambiguity := codefile.OrderOfDays(c.header, cells)
		if how.Dates == "" {
			how.Dates = order
		}
		if how.Dates == "" && ambiguity != nil {
			t.Doubts([]codefile.Doubt{*ambiguity}, how)
		}
	}
}

// SkipTotal maps a total in the last row to skip, by the rule that applies to files of codes.
func (t *Talk) SkipTotal(last []string, how *wire.ImportReading) {
	s := *t.profile
	s.code = slices.Index(t.fields, "source_id")
	// Without a name column, a product called "sum" would look the same.
	if !slices.Contains(t.fields, "name") || !s.isTotalsRow(last) {
		return
	}
	if e := (entry{target: valueTarget(t.names[s.code], last[s.code]), means: wire.MeansSkip}); t.entry(e.target).means == "" {
		t.set(e)
		t.skipped++
		how.Map = append(how.Map, e.String())
	}
}

// raiseColumn raises a column question, rejecting an answer that selects a taken column.
func (t *Talk) raiseColumn(q *question, taken map[*column]bool) {
	if opt := t.raiseChoice(q); opt != nil && opt.column != nil {
		if taken[opt.column] {
			t.badAnswers = append(t.badAnswers, q.id+opt.ID)
		}
		taken[opt.column] = true
	}
}

func (l *Objects) mayBe(c *column, member string) bool {
	switch member {
	case "email":
		return c.mostly(isEmail)
	case "phone":
		return c.mostly(isPhone)
	case "price":
		return c.mostly(isNumber) && !c.mostly(isDate) && !c.isBoolean() && (c.any(isFraction) || !c.isHarmless() && c.longest() <= shortCodeMax+1)
	case "name":
		return c.isMostlyUnique() && !c.isHarmless() && c.mostly(func(v *value) bool { return isWords(v) && (l.rows >= sampleRowsMin || strings.Contains(v.key, " ")) })
	case "product_id":
		return !c.isSparse() && c.mostly(isIdentifier)
	}
	return c.isKey() && (slices.Contains(l.needs, member) || !c.isHarmless() && c.mostly(func(v *value) bool { return strings.ContainsAny(v.key, spelling.Digits) }))
}

func isWords(v *value) bool {
	const wordsMax = 5
	return strings.ContainsFunc(v.key, unicode.IsLetter) && !strings.ContainsAny(v.key, "@/"+spelling.Digits) && len(strings.Fields(v.key)) <= wordsMax
}
