package mapping

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/headers"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

// Plan is a promotion plan with its mapping applied. Unlike other files, it is held in memory.
type Plan struct {
	Rows       []planfile.Row
	Unreadable []wire.PlanProblem
	DateOrder  string

	// Learned holds the mapping to save once the plan is applied.
	Learned map[string]wire.ImportAnswer
}

type planReader struct {
	Plan
	talk      *Talk
	textBytes int // of all cells; a workbook is compressed
}

// ReadPlan reads a text file or workbook, and describes it in r. The plan is valid only if r.Refused is
// empty.
func ReadPlan(file []byte, entries []string, saved map[string]wire.ImportAnswer, r *wire.ImportReport) *Plan {
	table, err := spreadsheet.Open(bytes.NewReader(file), int64(len(file)), spreadsheet.Options{IsHeader: isPlanHeader})
	if err != nil {
		r.Refused = append(r.Refused, err.Error())
		return new(Plan)
	}

	var reading wire.ImportReading

	t := NewTalk(planFile, table.Header(), "", saved)
	t.columnOptions = append(planfile.Columns(), ignore)
	t.Map(entries)
	t.Bind(detectPlanColumns(table.Header()), nil, &reading)

	if key := slices.Index(t.fields, planfile.ID); key >= 0 {
		table.Key(key)
	}

	p := &planReader{talk: t}
	if err := p.readRows(table); err != nil {
		r.Refused = append(r.Refused, err.Error())
	}

	p.skipTotal(r)
	r.Rows, r.Notes = int64(len(p.Rows)+len(p.Unreadable)), append(r.Notes, table.Notes()...)

	p.settleDates(&reading, r)
	p.describe(r)
	p.Learned = t.Learned()

	return &p.Plan
}

func isPlanHeader(cells []string) bool {
	known := slices.DeleteFunc(detectPlanColumns(cells), func(field string) bool { return field == "" })

	return len(known) > 1 && slices.Contains(known, planfile.ID)
}

func detectPlanColumns(header []string) []string {
	fields := make([]string, len(header))

	for i, name := range header {
		fields[i] = planfile.ColumnOf(name)
		if slices.Contains(planfile.ResultColumns(), fields[i]) {
			fields[i] = ignore
		}
	}

	return fields
}

func (p *planReader) readRows(table *spreadsheet.Table) error {
	for count := 0; ; count++ {
		cells, err := table.Read()
		malformed, isMalformed := errors.AsType[*spreadsheet.RowError](err)

		switch {
		case errors.Is(err, io.EOF) && count == 0:
			return &spreadsheet.FileError{Message: "The file has no rows"}
		case errors.Is(err, io.EOF):
			return nil
		case count == planfile.RowsMax || p.textBytes > planfile.BytesMax:
			return &spreadsheet.FileError{Message: fmt.Sprintf("A plan can have at most %d rows and %d MiB", planfile.RowsMax, planfile.BytesMax>>20)}
		case isMalformed:
			p.reject(malformed.Line, malformed.Code, malformed.Message)
		case err != nil:
			return err
		default:
			p.addRow(table.Line(), p.talk.Observe(cells))
		}
	}
}

func (p *planReader) reject(line int, id, details string) {
	p.Unreadable = append(p.Unreadable, wire.PlanProblem{Line: int64(line), ID: truncate(id, valueBytesMax), Reason: wire.KeyInvalidPayload, Details: details})
}

// addRow takes nil for a row that the mapping skips.
func (p *planReader) addRow(line int, cells []string) {
	if cells == nil {
		return
	}

	t, row := p.talk, planfile.Cells{}
	hasUnnamedCell := len(cells) > len(t.names)

	for i, field := range t.fields {
		var cell string
		if i < len(cells) {
			cell = strings.Clone(strings.TrimSpace(headers.Cell(cells[i])))
		}

		switch field {
		case "", ignore:
			hasUnnamedCell = hasUnnamedCell || t.names[i] == "" && cell != ""
		case planfile.Type:
			row[field] = cmp.Or(t.entry(valueTarget(t.names[i], cell)).means, planfile.TypeOf(cell), cell)
		default:
			row[field] = cell
		}

		p.textBytes += len(cell)
	}

	if hasUnnamedCell {
		p.reject(line, row[planfile.ID], "A cell is in a column without a name")
		return
	}

	p.Rows = append(p.Rows, planfile.Row{Line: int64(line), Cells: row})
}

// skipTotal drops a last row that sums the others. Its empty type shows that it is no promotion.
func (p *planReader) skipTotal(r *wire.ImportReport) {
	if len(p.Rows) < 2 {
		return
	}

	last := p.Rows[len(p.Rows)-1].Cells
	kind, hasType := last[planfile.Type]

	if hasType && kind == "" && vocabulary.Has(vocabulary.SumWords, spelling.Fold(last[planfile.ID])) {
		p.Rows = p.Rows[:len(p.Rows)-1]
		r.Notes = append(r.Notes, "the total in the last row was skipped")
	}
}

// settleDates determines the order of day and month from both date columns, unless it is mapped.
func (p *planReader) settleDates(reading *wire.ImportReading, r *wire.ImportReport) {
	var dates []string

	for _, row := range p.Rows {
		dates = append(dates, row.Cells[planfile.Start], row.Cells[planfile.End])
	}

	detected, doubt := wire.OrderOfDays(planfile.End, slices.DeleteFunc(dates, func(cell string) bool { return cell == "" }))
	p.DateOrder = cmp.Or(reading.Dates, detected)

	if p.DateOrder == "" && doubt != nil {
		p.talk.Doubts([]wire.Doubt{*doubt}, reading)
		r.Refused = append(r.Refused, "The order of day and month is unclear: set @dates in the mapping")
	}
}

// describe adds the mapping table. An unknown column stops the import, since it may restrict a discount.
func (p *planReader) describe(r *wire.ImportReport) {
	t := p.talk
	open := map[string]string{}

	for i, c := range t.profile.columns {
		field := t.fields[i]
		first := slices.Index(t.fields, field)

		switch {
		case field == "" && c.header != "" && c.filled.rows > 0:
			open[c.header] = ""
			r.Refused = append(r.Refused, "The column "+planfile.Quote(c.header)+" is unknown: map it to a field, or to ignore")
		case field == "" || field == ignore:
		case first != i:
			r.Refused = append(r.Refused, "Duplicate column: "+planfile.Quote(t.names[first])+" and "+planfile.Quote(c.header))
		case field == planfile.Type:
			p.openUnknownTypes(c, open)
		}
	}

	if !slices.Contains(t.fields, planfile.ID) {
		r.Refused = append(r.Refused, "The file has no column id, which identifies each promotion")
	}

	d := Detection{Settings: map[string]string{}, Unconfirmed: open, Value: func(_, cell string) string { return planfile.TypeOf(cell) }}
	if p.DateOrder != "" {
		d.Settings[wire.QuestionDates] = p.DateOrder
	}

	// Open rows have been reported above, or will be with their lines.
	var table wire.ImportReport
	t.Report(&table, d)

	r.Mapping, r.MappingErrors = table.Mapping, table.MappingErrors
	r.Notes, r.Refused = append(r.Notes, table.Notes...), slices.Insert(r.Refused, 0, table.MappingErrors...)
}

func (p *planReader) openUnknownTypes(c *column, open map[string]string) {
	for _, v := range c.values {
		if key := valueTarget(c.header, v.text); planfile.TypeOf(v.text) == "" && p.talk.entry(key).means == "" {
			open[key.String()] = ""
		}
	}
}
