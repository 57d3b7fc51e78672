package mapping

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// furtherProductHeaders holds the words for the fields of a product that headers.Products lacks.
var furtherProductHeaders = map[string]string{
	"source_id": vocabulary.ItemNumberNames,
	"name":      vocabulary.ItemTitleNames,
	"price":     vocabulary.ItemPriceNames + vocabulary.RegularPriceNames,
}

// detectProductColumns answers the open question about a field if exactly one header names it. Answers take
// precedence, and the job stores the result as it does theirs, so any release reads the file alike.
func (t *Talk) detectProductColumns(missing []string, unknown []*column, taken map[*column]bool) {
	if t.list != "products" {
		return
	}

	for _, field := range missing {
		named := slices.DeleteFunc(slices.Clone(unknown), func(c *column) bool {
			return taken[c] || !vocabulary.IsName(furtherProductHeaders[field], spelling.Fold(c.header))
		})

		q := t.findQuestion(func(q *question) bool { return q.field == field })
		if isAnswered := q != nil && q.chosen != nil; isAnswered || len(named) != 1 {
			continue
		}

		// Without a question, the cells do not look like IDs or prices.
		if q == nil && field != "name" {
			continue
		}

		t.raised = slices.DeleteFunc(t.raised, func(other *question) bool { return other == q })
		t.addMeaning(wire.ColumnMeaning{Column: named[0].header, Means: field})
	}
}
