package mapping

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// planColumn is a column of a plan.
type planColumn struct {
	header  string
	cells   []string // one for each row
	subject string   // see subjectOf; empty if the column is mapped or has no content

	field    string
	isMapped bool

	isInMinorUnits bool

	// An ambiguous column has a question instead of a field, and possibly a likely answer.
	question, suggestion string
}

func (c *planColumn) ask(format, suggestion string, args ...any) {
	c.question = fmt.Sprintf(format, append([]any{planfile.Quote(c.header)}, args...)...)
	c.field, c.suggestion = "", suggestion
}

func (c *planColumn) isOpen() bool { return c.field == "" && c.question == "" }

func (c *planColumn) holdsValue() bool { return isValueField(c.field) }

func isValueField(field string) bool {
	return field == fraction || slices.Contains(planfile.ValueColumns(), field)
}

func (c *planColumn) hasContent() bool {
	return slices.ContainsFunc(c.cells, func(cell string) bool { return codefile.CellValue(cell) != "" })
}

func (c *planColumn) sharesRowWith(other *planColumn) bool {
	for i := range c.cells {
		if c.hasValueIn(i) && other.hasValueIn(i) {
			return true
		}
	}

	return false
}

// hasValueIn reports whether the cell of a row may reduce a price. A 0 does so only as a price.
func (c *planColumn) hasValueIn(row int) bool {
	cell := c.cells[row]
	isReduction := c.field == fraction || isReductionField(cmp.Or(c.field, typeOfHeader(c.header)))

	return codefile.CellValue(cell) != "" && !isDash(cell) && !(isReduction && isZero(cell))
}

// planLayout assigns fields to the columns that a shop has named in its own words. It leaves alone any
// file whose filled columns all have a stated field, including the ID. The file's columns are followed by
// one for each constant that they lack.
type planLayout []*planColumn

func newPlanLayout(t *Talk, rows []writtenRow) (l planLayout) {
	for i, field := range t.statedFields() {
		c := &planColumn{header: t.names[i], field: field, isMapped: t.resolve(t.names[i], planfile.ColumnOf(t.names[i])) != ""}
		c.isInMinorUnits = t.hasMinorUnits(c.header)
		l = append(l, c)

		subject := subjectOf(c.header)
		if subject == "" && !c.holdsValue() {
			continue
		}

		for _, row := range rows {
			c.cells = append(c.cells, cellAt(row.cells, i))
		}

		if !c.isMapped && c.hasContent() {
			c.subject = subject
		}
	}

	l.assignPlainFields()
	l.assignProducts()

	// The other constants affect how values are read.
	values, others := t.constants()
	l = l.withConstants(others)
	l.assignValues()
	l = l.withConstants(values)

	l.assignRegularPrice()
	l.assignDescriptions()
	l.checkQuantity()

	return l
}

func (l planLayout) withConstants(constants []entry) planLayout {
	for _, e := range constants {
		if l.with(e.setting) == nil {
			l = append(l, &planColumn{header: e.target.String(), field: e.setting, isMapped: true})
		}
	}

	return l
}

// detected returns the argument for Talk.Bind. Mapping a guessed column overrides nothing, so that it is saved.
func (l planLayout) detected(header []string) []string {
	fields := detectPlanColumns(header)

	for i, c := range l[:len(header)] {
		if !c.isMapped {
			fields[i] = c.field
		}
	}

	return fields
}

// with returns the first column that has a field, or nil.
func (l planLayout) with(field string) *planColumn {
	for _, c := range l {
		if c.field == field {
			return c
		}
	}

	return nil
}

// open returns the undecided columns about some subjects, in the order of those.
func (l planLayout) open(subjects ...string) (found []*planColumn) {
	for _, subject := range subjects {
		for _, c := range l {
			if c.isOpen() && c.subject == subject {
				found = append(found, c)
			}
		}
	}

	return found
}

// isPriceList reports whether the rows have no ID.
func (l planLayout) isPriceList() bool { return l.with(planfile.ID) == nil }

const rivalColumns = "The columns %s and %s may mean the same: map one of them to ignore"

// claim gives a field to a column, unless another has it.
func (l planLayout) claim(c *planColumn, field string) {
	if rival := l.with(field); rival != nil {
		c.ask(rivalColumns, "", planfile.Quote(rival.header))
		return
	}

	c.field = field
}

func (l planLayout) assignPlainFields() {
	for _, c := range l.open(append(planfile.Columns(), planfile.Currency)...) {
		if c.subject != planfile.Value {
			l.claim(c, c.subject)
		}
	}
}

// assignProducts selects the most precise column. Beside it, the others describe the same product.
func (l planLayout) assignProducts() {
	stated := l.with(planfile.Products)

	mayHoldNames := stated != nil && !stated.isMapped && spelling.Fold(stated.header) == "product"
	if mayHoldNames && l.open(itemNumber, itemBarcode) != nil {
		stated.field, stated = "", nil
	}

	for _, c := range l.open(itemNumber, itemBarcode, itemList) {
		selected := l.with(planfile.Products)
		if isDescription := stated == nil && selected != nil && selected.subject != c.subject; isDescription {
			c.field = ignore
			continue
		}

		l.claim(c, planfile.Products)
	}
}

func (l planLayout) assignValues() {
	// With an ID, a column called value edits promotions that have a type already.
	if c := l.with(planfile.Value); c != nil && c.subject != "" && l.isPriceList() {
		c.field = ""
	}

	for _, c := range l.open(planfile.SalePrice, planfile.Value) {
		rival := slices.IndexFunc(l, func(other *planColumn) bool { return other.holdsValue() && c.sharesRowWith(other) })

		switch field := l.valueField(c); {
		case rival >= 0:
			c.ask(rivalColumns, ignore, planfile.Quote(l[rival].header))
		case field == "":
			c.ask("The column %s may hold percentages, amounts or prices: map it to percent_off, amount_off or sale_price", "")
		case field == planfile.PercentOff && mayBeFractions(c.cells):
			c.ask("The column %s has no value above 1: map it to percent_fraction if 0.2 means twenty percent, or else to percent_off", fraction)
		default:
			l.claim(c, field)
		}
	}
}

// valueField returns "" if the file does not state the type of a column's values.
func (l planLayout) valueField(c *planColumn) string {
	stated := typeOfHeader(c.header)
	lacksPercentSign := func(cell string) bool { return cell != "" && !isDash(cell) && !strings.Contains(cell, "%") }

	switch {
	case c.subject == planfile.SalePrice:
		return planfile.SalePrice
	case stated != "":
		return stated
	case l.with(planfile.Type) != nil:
		return planfile.Value
	case !slices.ContainsFunc(c.cells, lacksPercentSign):
		return planfile.PercentOff
	}

	return ""
}

// atMostOne matches an empty cell, or a plain number from 0 to 1.
var atMostOne = regexp.MustCompile(`^(0?([.,][0-9]+)?|1([.,]0+)?)$`)

func mayBeFractions(cells []string) bool {
	return !slices.ContainsFunc(cells, func(cell string) bool { return !atMostOne.MatchString(codefile.CellValue(cell)) })
}

// assignRegularPrice selects the column that most likely has the catalog's prices, and ignores the others.
func (l planLayout) assignRegularPrice() {
	for _, c := range l.open(planfile.RegularPrice, anyPrice, formerPrice) {
		switch {
		case c.subject == anyPrice && !slices.ContainsFunc(l, (*planColumn).holdsValue):
			c.ask("The column %s may hold regular or reduced prices: map it to sale_price, or to ignore", "")
		case l.with(planfile.RegularPrice) == nil:
			c.field = planfile.RegularPrice
		default:
			c.field = ignore
		}
	}
}

// assignDescriptions ignores remarks, and the columns that only describe a row's product.
func (l planLayout) assignDescriptions() {
	for _, c := range l.open(remark) {
		c.field = ignore
	}

	// Beside all products or a collection, a brand would be a restriction.
	products := l.with(planfile.Products)
	if products == nil || slices.Contains(products.cells, planfile.AllProducts) || products.subject == "" || l.with(planfile.Collections) != nil {
		return
	}

	for _, c := range l.open(itemTitle, itemClass) {
		c.field = ignore
	}
}

func (l planLayout) checkQuantity() {
	c := l.with(planfile.Quantity)

	if c != nil && c.subject != "" && l.isPriceList() && l.with(planfile.Type) == nil {
		c.ask("The column %s may hold the stock or the size of a set: map it to ignore, or to quantity", "")
	}
}
