package mapping

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Values of wire.ImportMapping.State.
const (
	stateDetected = "detected"
	stateMapped   = "mapped"
	stateSaved    = "saved"
	stateOpen     = "open"
)

const exampleBytesMax = 40

// Observe records a row for the mapping table and returns it rewritten, or nil if it is skipped.
func (t *Talk) Observe(cells []string) []string {
	t.profile.Add(cells, 0)
	cells = t.rewrite(cells)
	if cells == nil {
		t.skipped++
	}
	return cells
}

// Skipped returns the number of observed rows that the mapping skips.
func (t *Talk) Skipped() int64 { return t.skipped }

// Detection describes how a reader interpreted a file.
type Detection struct {
	// Settings holds the values in effect of the settings that matter for this file.
	Settings map[string]string
	// Unconfirmed holds suggestions, by mapping key, that need confirmation but have no question.
	Unconfirmed map[string]string
	// Value returns the meaning of a type or status value, or "" if it is unknown.
	Value func(field, cell string) string
}

// Report adds the mapping table and its errors to a report that already has its columns.
func (t *Talk) Report(r *wire.ImportReport, d Detection) {
	r.MappingErrors = t.invalid
	r.Refused = slices.Insert(r.Refused, 0, t.invalid...)
	if t.profile == nil {
		return
	}
	var unmapped []string
	for _, c := range t.profile.columns {
		if c.header == "" {
			continue
		}
		row := t.columnRow(c, r)
		values := t.valueRows(c, row.Means, d)
		r.Mapping = append(append(r.Mapping, row), values...)
		for _, v := range values {
			if v.State == stateOpen && slices.Contains(t.overridden, c.header) {
				unmapped = append(unmapped, v.Key)
			}
		}
		if isIDField(row.Means) && spelling.Whole(row.Example) != row.Example {
			d.Settings["ids"] = "text"
		}
	}
	r.Mapping = append(r.Mapping, t.settingRows(d)...)
	for i := range r.Mapping {
		row := &r.Mapping[i]
		if means, ok := d.Unconfirmed[row.Key]; ok && row.State != stateOpen && row.Options != nil {
			row.Means, row.State = means, stateOpen
			if t.edited { // requests without a mapping keep the released defaults
				unmapped = append(unmapped, row.Key)
			}
		}
	}
	if unmapped != nil {
		r.Refused = append(r.Refused, fmt.Sprintf("these values are not mapped: %s", strings.Join(unmapped, ", ")))
	}
	if t.skipped > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("rows skipped by the mapping: %d", t.skipped))
	}
	r.Notes = append(r.Notes, t.savedNotes()...)
}

// newRow builds a row from its mapping entry, or else from its question, if any, and detection.
func (t *Talk) newRow(k target, detected string, q *question, options []string) wire.ImportMapping {
	row := wire.ImportMapping{Key: k.String(), Kind: "column", Column: k.column, Means: detected, State: stateDetected, Options: options}
	e := t.entry(k)
	switch {
	case e.saved, e.means == "" && q != nil && q.remembered:
		row.State = stateSaved
	case e.means != "", q != nil && q.chosen != nil:
		row.State = stateMapped
	case q != nil || detected == "":
		row.State = stateOpen
	}
	if row.Means = cmp.Or(e.means, detected); row.Means == wire.MeansNote {
		row.Means = t.unused()
	}
	return row
}

func (t *Talk) findQuestion(is func(*question) bool) *question {
	if at := slices.IndexFunc(t.raised, is); at >= 0 {
		return t.raised[at]
	}
	return nil
}

// columnQuestion returns the question that decides the meaning of a column, or nil.
func (t *Talk) columnQuestion(name string) *question {
	return t.findQuestion(func(q *question) bool {
		choices := q.choices
		if q.chosen != nil {
			choices = q.chosen
		}
		return q.kind != wire.QuestionLimit && slices.ContainsFunc(choices, func(c *choice) bool {
			return c.column != nil && c.column.header == name && !c.hidden && (c.Means != wire.MeansAsk || q.chosen == nil)
		})
	})
}

// answered returns the meaning that an answer, current or saved, gives a column.
func (t *Talk) answered(name string) (m wire.ColumnMeaning) {
	for _, opt := range t.meanings {
		if opt.Column == name && !slices.Contains([]string{wire.MeansOnce, wire.MeansUnlimited, wire.MeansNothing}, opt.Means) {
			m = opt
		}
	}
	return m
}

func (t *Talk) columnRow(c *column, r *wire.ImportReport) wire.ImportMapping {
	means, read := cmp.Or(t.fields[c.index], t.unused()), new(wire.ImportColumn)
	if at := slices.IndexFunc(r.Columns, func(o wire.ImportColumn) bool { return strings.TrimSpace(o.Name) == c.header }); at >= 0 {
		read = &r.Columns[at]
		means = cmp.Or(read.Field, ignore)
	}
	q := t.columnQuestion(c.header)
	secret := IsSecret(c.header) && t.list == codeFile || means == wire.MeansPIN || q != nil && q.kind == wire.QuestionSecret
	switch {
	case slices.Contains(t.overridden, c.header):
		means = t.fields[c.index]
	case means == "status":
		q = nil // its values are open instead
	case q != nil && q.chosen == nil:
		means = t.suggest(q)
	case strings.HasPrefix(means, "metadata."):
		means = cmp.Or(t.answered(c.header).Means, metadata)
	default:
		means = cmp.Or(t.answered(c.header).Means, means)
	}
	if means == wire.MeansValues && q != nil && q.chosen == nil {
		q = nil
	}
	row := t.newRow(target{column: c.header}, means, q, t.columnOptions)
	if slices.Contains(t.locked, c.header) {
		row.Options = nil
	}
	// Ignored columns may contain passwords or personal data. In orders and plans, they are merely unknown.
	if len(c.values) > 0 && !secret && (row.Means != ignore || t.unused() == ignore && !IsSecret(c.header)) {
		row.Example = truncate(c.values[0].text, exampleBytesMax)
	}
	if read.Field != "" && t.list == codeFile {
		read.Example = row.Example
	}
	return row
}

// suggest returns the likely meaning of a column with an open question, or "" if a guess is unsafe.
func (t *Talk) suggest(q *question) string {
	switch {
	case q.targetField() != "":
		return q.targetField()
	case q.kind == wire.QuestionState:
		return wire.MeansValues
	case q.kind == wire.QuestionType:
		return "voucher_type"
	case q.kind == wire.QuestionRemarks, q.kind == wire.QuestionCommon && !q.demoted:
		return metadata
	case q.kind == wire.QuestionColumn && (len(q.choices) == 1 || q.choices[1].column == nil):
		return q.field
	case q.kind == wire.QuestionColumn && q.offers(wire.MeansNothing):
		return t.unused()
	}
	return ""
}

// listedValues returns all values of a type or status column, and any that is mapped or in question.
func (t *Talk) listedValues(c *column, field string) (values []*value) {
	switch {
	case slices.Contains(t.locked, c.header), IsSecret(c.header):
	case field == wire.MeansValues:
		values = c.withEmpty()
	case field == "status", isTypeField(field):
		values = slices.Clone(c.values)
	}
	add := func(text string) {
		if key := codefile.CellValue(text); !slices.ContainsFunc(values, func(v *value) bool { return v.key == key }) {
			values = append(values, cmp.Or(c.byKey[key], &value{key: key, text: text}))
		}
	}
	for _, q := range t.raised {
		if q.kind == wire.QuestionKind && q.ambiguity.Column == c.header {
			add(q.ambiguity.Cell)
		}
	}
	for _, e := range t.entries {
		if e.isValue && e.column == c.header {
			add(e.value)
		}
	}
	return values
}

func (t *Talk) valueRows(c *column, field string, d Detection) (rows []wire.ImportMapping) {
	answered := t.answered(c.header)
	for _, v := range t.listedValues(c, field) {
		q := t.findQuestion(func(q *question) bool {
			return q.kind == wire.QuestionKind && q.ambiguity.Column == c.header && codefile.CellValue(q.ambiguity.Cell) == v.key
		})
		means := ""
		switch {
		case q != nil:
			means = q.means()
		case slices.Contains(answered.Works, v.key) && !isTypeField(field):
			means = active
		case slices.Contains(answered.Off, v.key):
			means = disabled
		case field == "status":
			means = d.Value(field, v.text)
		case isTypeField(field):
			means = cmp.Or(d.Value(field, v.text), auto)
		}
		row := t.newRow(valueTarget(c.header, v.key), means, q, valueOptions(t.list, field, v.key))
		row.Kind, row.Example, row.Rows = "value", v.text, v.rows
		rows = append(rows, row)
	}
	return rows
}

// means returns the meaning of the answer, or "" while the question is open.
func (q *question) means() string {
	if q.chosen == nil {
		return ""
	}
	return q.chosen[0].Means
}

func (t *Talk) settingRows(d Detection) (rows []wire.ImportMapping) {
	for _, s := range t.settings {
		means, matters := d.Settings[s.name]
		q := t.findQuestion(func(q *question) bool { return q.kind == s.name })
		if !strings.Contains(s.files, t.list) || !matters && q == nil && t.Setting(s.name) == "" {
			continue
		}
		means = cmp.Or(means, auto)
		if q != nil {
			means = q.means()
		}
		row := t.newRow(target{setting: s.name}, means, q, strings.Fields(s.options))
		row.Kind = "setting"
		if q != nil && q.ambiguity != nil {
			row.Column, row.Example, row.Rows = q.ambiguity.Column, q.ambiguity.Cell, q.ambiguity.Rows
			if row.Example == "" && len(q.ambiguity.Values) > 0 {
				row.Example = q.ambiguity.Values[0].Code
			}
			if s.name == wire.QuestionAmounts && codefile.FormOf(q.ambiguity.Cell).Fraction {
				row.Means = cmp.Or(row.Means, wire.AmountsMajor)
			}
		}
		rows = append(rows, row)
	}
	return rows
}
