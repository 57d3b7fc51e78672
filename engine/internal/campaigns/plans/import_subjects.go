package plans

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
)

// priceSubject is what a row of a price list reduces.
type priceSubject struct{ products, collections string }

func subjectOf(cells planfile.Cells) priceSubject {
	return priceSubject{cells[planfile.Products], cells[planfile.Collections]}
}

// conditionsOf identifies the other terms of a row, such as its type and budget.
func conditionsOf(cells planfile.Cells) string {
	var conditions []string

	for _, column := range planfile.Columns() {
		switch column {
		case planfile.ID, planfile.Name, planfile.Value, planfile.Start, planfile.End, planfile.Priority:
		case planfile.Products, planfile.Collections, planfile.Stores, planfile.InStore:
		default:
			conditions = append(conditions, cells[column])
		}
	}

	return strings.Join(conditions, "\x00")
}

// findSubject resolves a row without a value. An export of a whole catalog has headings and unknown
// products among those, which have no earlier price either.
func (r *rowReader) findSubject(cells planfile.Cells) (subject priceSubject, isKnown bool) {
	if r.hasItemNumbers && r.resolveItemNumbers(cells) != nil {
		return subject, false
	}

	notes := r.notes // the row reduces nothing, so it needs none
	defer func() { r.notes = notes }()

	subject, _, err := r.parseSubject(cells)

	return subject, err == nil
}
