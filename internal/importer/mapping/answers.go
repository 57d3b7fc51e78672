package mapping

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// Talk holds one file's mapping, questions and answers. It is not safe for concurrent use.
type Talk struct {
	list       string
	header     string                       // checksum of the column names
	answers    map[string]string            // choice letters by question ID
	badAnswers []string                     // invalid answers
	saved      map[string]wire.ImportAnswer // saved answers by key

	columnOptions []string // the fields that a column can be mapped to
	settings      []setting

	names      []string // the trimmed header
	entries    []entry  // the mapping
	edited     bool     // the request has mapping entries
	invalid    []string // errors in those entries
	unsaved    []entry  // those entries that apply only to this upload
	detected   []string // by column: the field without a mapping
	fields     []string // by column: the mapped or detected field
	overridden []string // columns whose field comes from the mapping
	locked     []string // columns that belong to a known export format
	profile    *Survey  // all columns, before rewriting
	rewrite    func(cells []string) []string
	skipped    int64 // rows

	survey       *Survey
	ids          map[string]bool
	ambiguityIDs map[string]string // question IDs for ambiguityKinds
	raised       []*question
	suppressed   []*question // unasked, for presumed metadata columns
	secrets      []string    // columns named like secrets
	remarks      []*column
	meanings     []wire.ColumnMeaning
	learned      map[string]wire.ImportAnswer
	currency     string // of the gift cards, unless mixed
	mixed        bool
}

var oneAnswer = regexp.MustCompile(`^([0-9]{4})([a-z]+)$`)

// NewTalk returns a Talk for a file type, such as "codes". answers come from the request; saved
// answers are keyed as in Learned.
func NewTalk(list string, header []string, answers string, memory map[string]wire.ImportAnswer) *Talk {
	t := &Talk{list: list, answers: map[string]string{}, saved: memory, ids: map[string]bool{}, learned: map[string]wire.ImportAnswer{}, survey: new(Survey)}
	t.names = trimmed(header)
	t.columnOptions, t.settings = strings.Fields(columnFields[list]), slices.Clone(settings[:])
	var names []string
	for _, name := range header {
		names = append(names, nameOf(name))
	}
	slices.Sort(names)
	t.header = fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(strings.Join(names, "\x00"))))
	t.ambiguityIDs = map[string]string{}
	for _, kind := range ambiguityKinds {
		t.ambiguityIDs[kind] = t.newID(crc32.ChecksumIEEE([]byte(kind + t.header)))
	}
	for _, part := range strings.FieldsFunc(strings.ToLower(answers), func(c rune) bool { return c == '-' }) {
		if found := oneAnswer.FindStringSubmatch(part); found != nil && t.answers[found[1]] == "" {
			t.answers[found[1]] = found[2]
		} else {
			t.badAnswers = append(t.badAnswers, truncate(part, stateLettersMax))
		}
	}
	return t
}

// key returns a saved answer's key. about is empty for a column's own question.
func (t *Talk) key(about, column string) string {
	const nameBytesMax = 120 // fits a catalog key
	return t.list + "/" + about + "/" + truncate(nameOf(column), nameBytesMax)
}

func (t *Talk) savedAnswer(c *column) *wire.ImportAnswer {
	if before, ok := t.saved[t.key("", c.header)]; ok {
		return &before
	}
	return nil
}

func (t *Talk) newID(checksum uint32) (id string) {
	const ids = 10_000
	for n := checksum % ids; id == "" || t.ids[id]; n++ {
		id = fmt.Sprintf("%04d", n%ids)
	}
	t.ids[id] = true
	return id
}

// takeAnswer assigns q's ID and consumes the request's answer to it.
func (t *Talk) takeAnswer(q *question) (answered bool) {
	if q.id == "" {
		q.id = t.newID(q.checksum())
	}
	letters := t.answers[q.id]
	delete(t.answers, q.id)
	for _, opt := range q.choices {
		if strings.Contains(letters, opt.ID) {
			q.chosen = append(q.chosen, opt)
		}
	}
	if len(q.chosen) != len(letters) || len(q.chosen) > 1 && slices.ContainsFunc(q.chosen, func(opt *choice) bool { return !opt.Several }) {
		t.badAnswers, q.chosen = append(t.badAnswers, q.id+letters), nil
	}
	return q.chosen != nil
}

func (t *Talk) addMeaning(m wire.ColumnMeaning) { t.meanings = append(t.meanings, m) }

func (t *Talk) saveAnswer(key, kind string, m wire.ColumnMeaning) {
	t.learned[key] = wire.ImportAnswer{List: t.list, Kind: kind, ColumnMeaning: m}
}

// raiseChoice raises a question that selects a column and returns the answer, or nil.
func (t *Talk) raiseChoice(q *question) *choice {
	t.raised = append(t.raised, q)
	keyOf := func(opt *choice) string {
		if opt.column == nil { // "none" applies only to this set of columns
			return t.key(q.field, q.id)
		}
		return t.key(q.field, opt.Column)
	}
	if t.takeAnswer(q) {
		t.saveAnswer(keyOf(q.chosen[0]), q.kind, wire.ColumnMeaning{Column: q.chosen[0].Column, Means: q.chosen[0].Means})
	} else {
		newest := wire.Time(-1)
		for _, opt := range q.choices {
			if before, ok := t.saved[keyOf(opt)]; ok && before.Means == opt.Means && before.UpdatedAt > newest {
				q.chosen, q.remembered, newest = []*choice{opt}, true, before.UpdatedAt
			}
		}
	}
	if q.chosen == nil {
		return nil
	}
	if opt := q.chosen[0]; opt.column != nil {
		t.addMeaning(wire.ColumnMeaning{Column: opt.Column, Means: opt.Means})
	}
	return q.chosen[0]
}

// raiseColumns raises per-column questions by priority.
func (t *Talk) raiseColumns(all []*question) {
	limitOwn(all, ownQuestionsMax-len(t.raised))
	var rest []*question
	settled := map[*question]bool{}
	for _, q := range all {
		if q.priority == priorityCombined {
			rest = append(rest, q)
		}
		asks, has := t.resolveAnswer(q)
		if settled[q] = has || asks; asks || q.priority >= priorityOwn || q.chosen != nil && (q.priority > priorityNone || !q.remembered || q.chosen[0].Means != wire.MeansNote) {
			t.raised = append(t.raised, q)
		} else if q.priority == priorityNone && !has {
			t.suppressed = append(t.suppressed, q)
		}
	}
	for some := range slices.Chunk(rest, choicesMax-1) {
		t.raiseCombined(some, settled)
	}
}

// Insist raises questions for presumed metadata columns that the reader rejected (Q1), such as a
// customer name on a discount in a file of cards.
func (t *Talk) Insist(headers []string) {
	for _, q := range t.suppressed {
		if slices.Contains(headers, q.column.header) {
			t.raised = append(t.raised, q)
		}
	}
}

// resolveAnswer applies the request's or the saved answer (Q3). again reports that the saved one no longer
// fits.
func (t *Talk) resolveAnswer(q *question) (again, has bool) {
	if t.takeAnswer(q) {
		t.applyAnswer(q)
		return false, true
	}
	before := t.savedAnswer(q.column)
	if before == nil {
		return false, false
	}
	m := before.ColumnMeaning
	m.Column = q.column.header
	if before.Kind == wire.QuestionState || m.Means == wire.MeansValues {
		q.newValues = slices.DeleteFunc(slices.Clone(q.values), func(v *value) bool { return slices.Contains(m.Works, v.key) || slices.Contains(m.Off, v.key) })
	}
	if m.Means == wire.MeansNote && before.Kind != q.kind && q.priority > priorityNone {
		return true, false // the column's type changed
	}
	for _, opt := range q.choices {
		if opt.Means == m.Means && (m.Means != wire.MeansValues || opt.enables != nil && slices.Contains(m.Works, opt.enables.key)) {
			q.chosen = append(q.chosen, opt)
		}
	}
	if q.chosen == nil && m.Means == wire.MeansValues { // this file has only one value
		if slices.ContainsFunc(q.values, func(v *value) bool { return slices.Contains(m.Works, v.key) }) {
			q.chosen = q.choices[:1]
		} else if none := slices.IndexFunc(q.choices, func(opt *choice) bool { return opt.Means == m.Means && opt.enables == nil }); none >= 0 {
			q.chosen = q.choices[none : none+1]
		}
	}
	byRows := slices.Contains([]string{wire.MeansNote, wire.MeansNothing, wire.MeansValues, wire.MeansFilled, wire.MeansEmpty, wire.MeansSkip}, m.Means)
	if !byRows && q.chosen == nil { // the field is taken, or the cells changed type
		return true, false
	}
	t.addMeaning(m)
	if m.Means == wire.MeansValues && q.values == nil {
		q.newValues = q.column.values
	}
	if again = len(q.newValues) > 0 && (byRows && q.priority > priorityNone || m.Means == wire.MeansValues); again {
		q.chosen = nil
	} else if q.chosen == nil {
		q.priority = min(q.priority, priorityCombined) // settled, but no choice represents the answer
	}
	q.remembered = !again
	return again, true
}

// applyAnswer applies the chosen answer and saves it, merged with earlier values.
func (t *Talk) applyAnswer(q *question) {
	m := wire.ColumnMeaning{Column: q.column.header, Means: q.chosen[0].Means}
	for _, v := range q.values {
		if m.Means != wire.MeansValues || slices.ContainsFunc(q.chosen, func(opt *choice) bool { return opt.enables == v }) {
			m.Works = append(m.Works, v.key)
		} else {
			m.Off = append(m.Off, v.key)
		}
	}
	before := t.savedAnswer(q.column)
	if m.Means == wire.MeansNote && q.values != nil && (q.column.field == "status" || before != nil && before.Means == wire.MeansValues && len(q.values) == 1) {
		m.Means = wire.MeansValues // enable these values and preserve the others
	}
	if before != nil && before.Means == m.Means {
		known := slices.Concat(m.Works, m.Off)
		earlier := func(values []string) []string {
			values = slices.DeleteFunc(slices.Clone(values), func(v string) bool { return slices.Contains(known, v) })
			return values[:min(len(values), statesMax)]
		}
		m.Works, m.Off = append(m.Works, earlier(before.Works)...), append(m.Off, earlier(before.Off)...)
	}
	t.addMeaning(m)
	t.saveAnswer(t.key("", m.Column), q.kind, m)
}

// raiseCombined raises the combined question. Selected columns get their own question; the rest become
// metadata.
func (t *Talk) raiseCombined(some []*question, settled map[*question]bool) {
	q := &question{kind: wire.QuestionCommon}
	q.add(wire.MeansNote)
	for _, of := range some {
		opt := q.add(wire.MeansAsk)
		opt.column, opt.Column, opt.Several, opt.hidden = of.column, of.column.header, true, settled[of]
	}
	answered := t.takeAnswer(q)
	if answered || slices.ContainsFunc(some, func(of *question) bool { return !settled[of] }) {
		t.raised = append(t.raised, q)
	}
	for i, of := range some {
		stops := of.required || of.demoted && !of.advisory
		q.demoted = q.demoted || stops && !settled[of]
		switch {
		case !answered || settled[of]:
		case slices.Contains(q.chosen, q.choices[i+1]):
			t.raised = append(t.raised, of)
		default:
			of.chosen = of.choices[:1] // metadata
			t.applyAnswer(of)
			t.raised = append(t.raised, of)
		}
	}
}

// Read applies the answers to how and returns the secret columns dropped for lack of one (Q4).
func (t *Talk) Read(how *wire.ImportReading) (leftOut []string) {
	how.Answers, how.Drop = "", slices.Clone(how.Drop)
	for _, m := range t.meanings {
		if m.Means == wire.MeansNothing {
			how.Drop = append(how.Drop, m.Column)
		} else {
			how.Meanings = append(how.Meanings, m)
		}
	}
	for _, name := range t.secrets {
		if !slices.ContainsFunc(t.meanings, func(m wire.ColumnMeaning) bool { return m.Column == name }) {
			how.Drop, leftOut = append(how.Drop, name), append(leftOut, name)
		}
	}
	return leftOut
}

// Wrong returns invalid and unmatched answers (Q2). Call it after raising all questions.
func (t *Talk) Wrong() []string {
	invalid := slices.Clone(t.badAnswers)
	for id, letters := range t.answers {
		// the rows may have settled these
		if !slices.ContainsFunc(ambiguityKinds[:], func(kind string) bool { return id == t.ambiguityIDs[kind] }) {
			invalid = append(invalid, id+letters)
		}
	}
	slices.Sort(invalid)
	return invalid
}

// Learned returns the answers to save, keyed for NewTalk.
func (t *Talk) Learned() map[string]wire.ImportAnswer { return t.learned }

// BeginMoney resets gift card totals. Call it before each pass.
func (t *Talk) BeginMoney() {
	t.survey.resetBalances()
	t.currency, t.mixed = "", false
}

// AddMoney adds a card's balance to the choices that affect its row.
func (t *Talk) AddMoney(cells []string, left int64, currency string) {
	if len(t.raised) > 0 {
		t.mixed, t.currency = t.mixed || t.currency != "" && t.currency != currency, currency
		t.survey.credit(cells, left)
	}
}
