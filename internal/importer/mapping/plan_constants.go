package mapping

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// A constant is a mapping entry such as @stores=north. It gives a column of a plan that value in every row
// that has none, whether or not the file has the column.

func isConstantField(name string) bool {
	return name != planfile.OtherTerms && slices.Contains(slices.Concat(planfile.Columns(), planfile.TypedColumns()), name)
}

// constantOptions returns nil if a constant can have any text, which is then parsed like a cell.
func constantOptions(field string) []string {
	switch field {
	case planfile.Active, planfile.InStore, planfile.Sale, planfile.ExcludeSaleItems:
		return []string{planfile.FormatFlag(true), planfile.FormatFlag(false)}
	case planfile.Type:
		return slices.DeleteFunc(planfile.Types(), func(name string) bool { return name == planfile.Custom })
	}

	return nil
}

// describesLayout reports whether a constant is saved for later files with the same headers. Those of
// dates, products or amounts would be wrong in the next list.
func describesLayout(field string) bool {
	return slices.Contains([]string{planfile.Type, planfile.InStore, planfile.Sale, planfile.ExcludeSaleItems, planfile.Same}, field)
}

func parseConstant(text string) (e entry, ok bool) {
	key, value, _ := strings.Cut(text, "=")

	e.setting, ok = strings.CutPrefix(strings.TrimSpace(key), "@")
	e.means = strings.TrimSpace(value)

	if constantOptions(e.setting) != nil {
		e.means = strings.ToLower(e.means)
	}

	return e, ok && isConstantField(e.setting)
}

func (t *Talk) isConstant(e entry) bool { return t.list == planFile && isConstantField(e.setting) }

// setConstant adds a constant, or records why it is invalid.
func (t *Talk) setConstant(e entry) {
	switch options := constantOptions(e.setting); {
	case options == nil && (e.means == "" || e.means == "?"):
		t.invalid = append(t.invalid, fmt.Sprintf("the mapping entry %q needs a value, written as in a cell", e))
	case options == nil, e.means == auto, t.allows(e, options):
		t.set(e)
	}
}

// constants returns those for a price or discount, and the others.
func (t *Talk) constants() (values, others []entry) {
	for _, e := range t.entries {
		switch {
		case !t.isConstant(e):
		case isValueField(e.setting):
			values = append(values, e)
		default:
			others = append(others, e)
		}
	}

	return values, others
}

// fillConstants applies the constants to the rows.
func (p *planReader) fillConstants() {
	values, others := p.talk.constants()

	for _, row := range p.Rows {
		cells := row.Cells

		if !cells.HasValue() {
			for _, e := range values {
				cells[e.setting] = e.means
			}
		}

		isBlank := p.IsPriceList && !cells.HasValue() // a type would make it invalid

		for _, e := range others {
			if e.setting != planfile.Type || !isBlank {
				cells[e.setting] = cmp.Or(cells[e.setting], e.means)
			}
		}
	}
}

// omitsProducts reports whether a price list has values, but nothing that they apply to.
func (l planLayout) omitsProducts() bool {
	hasTargets := l.with(planfile.Products) != nil || l.with(planfile.Collections) != nil

	return l.isPriceList() && !hasTargets && slices.ContainsFunc(l, (*planColumn).holdsValue)
}

// omitsInStore reports whether a price list leaves open where it applies.
func (l planLayout) omitsInStore() bool {
	return l.isPriceList() && l.with(planfile.InStore) == nil && l.with(planfile.Stores) == nil
}

// omitsSale reports whether a price list has nothing that shows its prices on product pages.
func (l planLayout) omitsSale() bool {
	return l.isPriceList() && l.with(planfile.Sale) == nil && l.with(planfile.SalePrice) == nil
}

// constantRows returns the rows of the mapping table for the constants, and for those that a price list
// is likely to need.
func (p *planReader) constantRows() (rows []wire.ImportMapping) {
	t, l := p.talk, p.layout

	isOffered := map[string]bool{planfile.Products: l.omitsProducts(), planfile.InStore: l.omitsInStore(), planfile.Sale: l.omitsSale()}
	defaults := map[string]string{planfile.InStore: planfile.FormatFlag(false), planfile.Sale: planfile.FormatFlag(false)}

	for _, field := range slices.Concat(planfile.Columns(), planfile.TypedColumns()) {
		value := t.Setting(field)
		if value == "" && !isOffered[field] {
			continue
		}

		row := t.newRow(target{setting: field}, defaults[field], nil, constantOptions(field))
		row.Kind = "setting"

		if row.Options == nil {
			row.Options = []string{cmp.Or(value, planfile.AllProducts)} // only products are offered without a value
		}

		if field == planfile.InStore && !p.statesPlaces() {
			row.Last = t.lastInStore()
		}

		rows = append(rows, row)
	}

	return rows
}

// statesPlaces reports whether the rows, or the promotions that they edit, have places of their own.
func (p *planReader) statesPlaces() bool {
	return !p.IsPriceList || p.layout.with(planfile.Stores) != nil || slices.Contains(p.talk.fields, planfile.InStore)
}

// inStoreKey is the key of the project's last choice for @in_store, in a file with any headers. It is only
// reported: applying it would change the meaning of files.
func (t *Talk) inStoreKey() string { return t.key("last "+planfile.InStore, "") }

func (t *Talk) lastInStore() string {
	for _, text := range t.saved[t.inStoreKey()].Works {
		if e, ok := parseConstant(text); ok {
			return e.means
		}
	}

	return ""
}

func (t *Talk) learnInStore() {
	if e := t.entry(target{setting: planfile.InStore}); e.means != "" && !e.saved {
		t.saveAnswer(t.inStoreKey(), savedKind, wire.ColumnMeaning{Column: planfile.InStore, Means: savedKind, Works: []string{e.String()}})
	}
}
