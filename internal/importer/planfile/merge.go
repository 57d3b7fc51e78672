package planfile

import (
	"fmt"
	"maps"
	"slices"
)

// Merge combines the rows that share an ID and differ only in their products and collections. It calls
// reject for each row that contradicts the first with its ID.
func Merge(rows []Row, reject func(Row, error)) (merged []Row) {
	var groups [][]Row

	positions := map[string]int{}

	for _, row := range rows {
		at, isRepeated := positions[row.Cells[ID]]
		if !isRepeated || row.Cells[ID] == "" {
			positions[row.Cells[ID]] = len(groups)
			groups = append(groups, []Row{row})

			continue
		}

		first := groups[at][0]
		if column := conflictOf(first.Cells, row.Cells); column != "" {
			reject(row, Invalid(ID, fmt.Sprintf("is already in line %d, where the column %s differs", first.Line, column)))
			continue
		}

		groups[at] = append(groups[at], row)
	}

	for _, group := range groups {
		merged = append(merged, join(group))
	}

	return merged
}

// conflictOf returns the first column that keeps two rows apart, or "".
func conflictOf(a, b Cells) string {
	for _, column := range Columns() {
		if column != Products && column != Collections && a[column] != b[column] {
			return column
		}
	}

	if a.hasTargets() != b.hasTargets() {
		return Products
	}

	return ""
}

func (c Cells) hasTargets() bool { return c[Products] != "" || c[Collections] != "" }

func join(group []Row) Row {
	if len(group) == 1 {
		return group[0]
	}

	joined := Row{Line: group[0].Line, Cells: maps.Clone(group[0].Cells), Parts: group}

	for _, column := range [...]string{Products, Collections} {
		var names []string
		for _, row := range group {
			names = append(names, row.Cells.List(column)...)
		}

		if names != nil {
			joined.Cells[column] = FormatList(slices.Compact(names))
		}
	}

	return joined
}
