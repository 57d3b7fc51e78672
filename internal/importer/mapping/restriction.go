package mapping

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// isRestriction reports whether an unknown column limits what, where or whom a discount is for.
// Stored as metadata, it would turn 50% off one brand into 50% off everything.
func (c *column) isRestriction() bool {
	if c.field != "" || c.all(isNeutral) || c.headerMatches(vocabulary.NotRestricting) {
		return false
	}

	name := spelling.Fold(c.header)
	subject := strings.TrimSuffix(strings.TrimSuffix(name, "s"), "id")
	if c.headerMatches(vocabulary.Restricting) || hasStem(vocabulary.Restricting, subject) {
		return true
	}

	// One place labels a code. A list of places, or of unknown things, selects among them.
	listsPlaces := name == subject+"s" && vocabulary.Has(vocabulary.Places, subject)
	listsIDs := slices.Contains(vocabulary.Words(c.header), "ids")

	return listsPlaces || listsIDs && (c.headerMatches(vocabulary.Places) || !c.isHarmless())
}

// require makes a question stop the import. It leaves the ranking of the other questions, and so
// their IDs, unchanged.
func (q *question) require() {
	q.required, q.advisory = true, false
	if q.priority == priorityNone {
		q.priority = priorityExtra
	}
}

// targetField returns the field of a restriction whose header names products or collections, or "". A few
// repeated IDs look like states, but enabling their codes would discount everything.
func (q *question) targetField() string {
	if !q.required || q.column == nil {
		return ""
	}

	switch subjectOf(q.column.header) {
	case itemNumber, itemList:
		return "applicable_to"
	case planfile.Collections:
		return "collections"
	}

	return ""
}
