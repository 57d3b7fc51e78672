package mapping

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// writtenRow is a row before the mapping.
type writtenRow struct {
	line    int
	cells   []string
	numeric []int // see spreadsheet.Table.Numeric
}

func cellAt(cells []string, at int) string {
	if at < 0 || at >= len(cells) {
		return ""
	}

	return strings.TrimSpace(fieldnames.Cell(cells[at]))
}

// readRows returns the well-formed rows, even with an error.
func (p *planReader) readRows(table *spreadsheet.Table) (rows []writtenRow, _ error) {
	textBytes := 0 // as in a text file; a workbook is compressed

	for count := 0; ; count++ {
		cells, err := table.Read()
		malformed, isMalformed := errors.AsType[*spreadsheet.RowError](err)

		switch {
		case errors.Is(err, io.EOF) && count == 0:
			return nil, &spreadsheet.FileError{Message: "The file has no rows"}
		case errors.Is(err, io.EOF):
			return rows, nil
		case count == planfile.RowsMax || textBytes > planfile.BytesMax:
			return rows, &spreadsheet.FileError{Message: fmt.Sprintf("A plan can have at most %d rows and %d MiB", planfile.RowsMax, planfile.BytesMax>>20)}
		case isMalformed:
			p.reject(malformed.Line, malformed.Code, malformed.Message)
			continue
		case err != nil:
			return rows, err
		}

		row := writtenRow{line: table.Line(), cells: make([]string, len(cells)), numeric: table.Numeric()}
		for i, cell := range cells {
			row.cells[i] = strings.Clone(cell)
			textBytes += len(cell) + 1
		}

		rows = append(rows, row)
	}
}

func (p *planReader) reject(line int, id, details string) {
	p.Unreadable = append(p.Unreadable, wire.PlanProblem{Line: int64(line), ID: truncate(id, valueBytesMax), Reason: wire.KeyInvalidPayload, Details: details})
}

// typeOf returns the type of a row, or its cell if that is unknown.
func (p *planReader) typeOf(cells []string) string {
	at := slices.Index(p.talk.fields, planfile.Type)
	if at < 0 {
		return p.talk.Setting(planfile.Type)
	}

	cell := cellAt(cells, at)

	return cmp.Or(p.talk.entry(valueTarget(p.talk.names[at], cell)).means, planfile.GuessType(cell), cell)
}

func (p *planReader) addRow(written writtenRow) {
	t, row := p.talk, planfile.Cells{}

	cells := t.Observe(written.cells)
	if cells == nil {
		return
	}

	p.unused.add(written, t.fields)

	rowType, hasUnnamedCell := p.typeOf(cells), len(cells) > len(t.names)

	var problem string

	for i, field := range t.fields {
		cell := cellAt(cells, i)
		if field == fraction {
			field = planfile.PercentOff // Observe has converted it
		}

		var cellProblem string

		switch {
		case field == planfile.Currency:
			cellProblem = p.currencyProblem(cell)
		case p.layout[i].isInMinorUnits:
			cell, cellProblem = p.inMajorUnits(cell, field, rowType)
		}

		problem = cmp.Or(problem, cellProblem)

		if slices.Contains(written.numeric, i) {
			cell = p.round(written.line, cell, field, rowType)
		}

		switch field {
		case "", ignore:
			hasUnnamedCell = hasUnnamedCell || t.names[i] == "" && cell != ""
		case planfile.Currency:
		case planfile.Type:
			row[field] = rowType
		case planfile.SalePrice, planfile.AmountOff, planfile.RegularPrice:
			row[field] = withUnit(cell, t.names[i])
		default:
			row[field] = cell
		}
	}

	if hasUnnamedCell {
		problem = "A cell is in a column without a name"
	}

	if problem != "" {
		p.reject(written.line, row[planfile.ID], problem)
		return
	}

	p.Rows = append(p.Rows, planfile.Row{Line: int64(written.line), Cells: row})
}

// round reduces the result of a formula to the precision of its field.
func (p *planReader) round(line int, cell, field, rowType string) string {
	places, isDecimal := planfile.Places(field, rowType, p.currency)
	if !isDecimal {
		return cell
	}

	text, changed := spelling.Round(cell, places)
	if changed {
		p.roundedLines = append(p.roundedLines, line)
	}

	return text
}

// skipTotal drops a last row that sums the others. Its empty type shows that it is no promotion.
func (p *planReader) skipTotal(r *wire.ImportReport) {
	if len(p.Rows) < 2 {
		return
	}

	last := p.Rows[len(p.Rows)-1].Cells
	kind, hasType := last[planfile.Type]

	label, lacksType := last[planfile.ID], hasType && kind == ""
	if p.layout.isPriceList() {
		label, lacksType = last[planfile.Products], kind == ""
	}

	if lacksType && vocabulary.Has(vocabulary.SumWords, spelling.Fold(label)) {
		p.Rows = p.Rows[:len(p.Rows)-1]
		r.Notes = append(r.Notes, "the total in the last row was skipped")
	}
}

// separateBlank sets aside the rows of a price list that have no value, as in an export of the whole catalog.
func (p *planReader) separateBlank(r *wire.ImportReport) {
	if !p.layout.isPriceList() || !slices.ContainsFunc(p.layout, (*planColumn).holdsValue) {
		return
	}

	var lines []int

	p.Rows = slices.DeleteFunc(p.Rows, func(row planfile.Row) bool {
		isReduced := row.Cells.HasValue() || row.Cells[planfile.Type] != ""
		if !isReduced {
			lines = append(lines, int(row.Line))
			p.Blank = append(p.Blank, row)
		}

		return !isReduced
	})

	noteLines(r, "rows without a price or discount: %d, the first in line %d", lines)
}

func noteLines(r *wire.ImportReport, format string, lines []int) {
	if len(lines) > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf(format, len(lines), lines[0]))
	}
}
