package queries

import (
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Page selects a page of a list.
type Page struct {
	Limit  int    // 1–100; 0 is coupon.ListLimitDefault
	Number int    // from 1; 0 when Cursor is used
	Cursor string // NextCursor of the previous page
	// StartingAfter pages through customers by created_at, exclusive, as the SDKs do.
	StartingAfter wire.Time
	// Order is the field to sort by, with a leading "-" for descending; empty for
	// the list's default (newest first).
	Order string
	// Filters holds JSON conditions for discount.ReadFilter: an object, or an array of objects that
	// must all match.
	Filters string
}

// AddFilter adds a JSON object of conditions.
func (p *Page) AddFilter(object string) {
	switch {
	case p.Filters == "":
		p.Filters = object
	case p.Filters[0] == '[':
		p.Filters = strings.TrimSuffix(p.Filters, "]") + "," + object + "]"
	default:
		p.Filters = "[" + p.Filters + "," + object + "]"
	}
}

// Match returns p with an equality filter, unless value is empty.
func (p Page) Match(field, value string) Page {
	if value != "" {
		// cannot fail
		text, _ := json.Marshal(map[string]any{field: map[string]any{"conditions": map[string]any{"$is": []string{value}}}})
		p.AddFilter(string(text))
	}
	return p
}

// Between returns p restricted to creation times in [from, until); 0 is unbounded.
func (p Page) Between(from, until wire.Time) Page {
	if from != 0 {
		p.AddFilter(`{"created_at":{"conditions":{"$after":["` + coupon.FormatInstant(int64(from)-1) + `"]}}}`)
	}
	if until != 0 {
		p.AddFilter(`{"created_at":{"conditions":{"$before":["` + coupon.FormatInstant(int64(until)) + `"]}}}`)
	}
	return p
}
