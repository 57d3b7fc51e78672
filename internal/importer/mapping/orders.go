package mapping

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// Orders profiles an order history file.
type Orders struct{ Survey }

// OfOrders returns an empty profile. fields holds each column's detected field, or "".
func OfOrders(header, fields []string) *Orders {
	l := &Orders{Survey{code: -1}}
	for at, field := range fields {
		l.watch(at, header[at], field)
	}
	return l
}

// Ask raises questions for undetected order fields. Call it after adding all rows.
func (l *Orders) Ask(t *Talk) {
	t.survey = &l.Survey
	for _, c := range t.unmapped(l.columns) {
		// a "Customer" column of names or IDs
		if c.field == "customer.email" && c.filled.rows > 0 && !c.any(isEmail) {
			t.addMeaning(wire.ColumnMeaning{Column: c.header, Means: wire.MeansNote})
			c.field = ""
		}
	}
	taken := map[*column]bool{}
	ask := func(field string, needed bool, may func(*column) bool, others ...string) {
		if slices.ContainsFunc(l.columns, func(c *column) bool { return c.field == field || slices.Contains(others, c.field) }) {
			return
		}
		candidates := slices.DeleteFunc(slices.Clone(l.columns), func(c *column) bool { return c.field != "" || c.filled.rows == 0 || !may(c) })
		if len(candidates) > 0 {
			t.raiseColumn(newColumnQuestion(field, candidates, !needed), taken)
		}
	}
	ask("source_id", true, func(c *column) bool { return c.mostly(isIdentifier) })
	ask("created_at", true, func(c *column) bool { return c.mostly(isDate) })
	if slices.ContainsFunc(l.columns, func(c *column) bool { return c.field == "" && c.filled.rows > 0 && c.mostly(isEmail) }) {
		ask("customer.email", true, func(c *column) bool { return c.mostly(isEmail) }, "customer.source_id", "customer.phone")
	} else {
		ask("customer.source_id", true, func(c *column) bool { return c.mostly(isIdentifier) || c.mostly(isWords) }, "customer.email", "customer.phone")
	}
	ask("total_amount", false, func(c *column) bool { return c.mostly(isNumber) && c.any(isFraction) }, "amount", "items.price", "items.amount")
}
