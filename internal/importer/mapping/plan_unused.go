package mapping

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
)

// examplesMax bounds the distinct cells that a note quotes.
const examplesMax = 3

// unusedCells records, by column, the filled cells that no field receives. Any of them may be a condition
// that the plan then lacks, such as "Members only".
type unusedCells []unusedColumn

type unusedColumn struct {
	lines    []int
	examples []string // quoted
}

func (u unusedCells) add(row writtenRow, fields []string) {
	for i, field := range fields {
		cell := cellAt(row.cells, i)
		if isUsed := field != "" && field != ignore; isUsed || codefile.CellValue(cell) == "" {
			continue
		}

		c := &u[i]
		c.lines = append(c.lines, row.line)

		if len(c.examples) < examplesMax && !slices.Contains(c.examples, planfile.Quote(cell)) {
			c.examples = append(c.examples, planfile.Quote(cell))
		}
	}
}

// notes names each column with unused cells, unless it is open and so stops the import.
func (u unusedCells) notes(t *Talk, open map[string]string) (notes []string) {
	var results []string

	isExport := isExportHeader(t.names)

	for i, c := range u {
		header := t.names[i]

		switch _, isOpen := open[header]; {
		case len(c.lines) == 0, isOpen, header == "": // a cell without a header rejects its row
		case isExport && slices.Contains(planfile.ResultColumns(), planfile.ColumnOf(header)):
			results = append(results, planfile.Quote(header))
		case IsSecret(header):
			notes = append(notes, fmt.Sprintf("cells ignored in the column %s: %d, the first in line %d", planfile.Quote(header), len(c.lines), c.lines[0]))
		default:
			const format = "cells ignored in the column %s: %d, the first in line %d, such as %s"
			notes = append(notes, fmt.Sprintf(format, planfile.Quote(header), len(c.lines), c.lines[0], strings.Join(c.examples, ", ")))
		}
	}

	if results != nil {
		notes = append(notes, fmt.Sprintf("columns ignored because they hold the results of an export: %s", strings.Join(results, ", ")))
	}

	return notes
}

// isExportHeader reports whether a header has the ID and all result columns. In any other file, a column
// such as Uses is more likely meant as a limit.
func isExportHeader(header []string) bool {
	missing := append(planfile.ResultColumns(), planfile.ID)

	for _, name := range header {
		column := planfile.ColumnOf(name)
		missing = slices.DeleteFunc(missing, func(wanted string) bool { return wanted == column })
	}

	return len(missing) == 0
}
