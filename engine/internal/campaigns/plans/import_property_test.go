package plans

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// listColumn is a column of a generated list. It has two valid cells for each row, with different meanings.
type listColumn struct {
	header string
	cells  func(row int) [2]string
}

func either(a, b string) func(int) [2]string { return func(int) [2]string { return [2]string{a, b} } }

func numbered(a, b string) func(int) [2]string {
	return func(row int) [2]string { return [2]string{fmt.Sprint(a, row), fmt.Sprint(b, row)} }
}

// optionalColumns holds the alternatives for each further column.
func optionalColumns() (all [][]listColumn) {
	add := func(headers string, cells func(int) [2]string) {
		var alternatives []listColumn
		for header := range strings.SplitSeq(headers, ",") {
			alternatives = append(alternatives, listColumn{header, cells})
		}

		all = append(all, alternatives)
	}

	add("Name,Offer name", numbered("Deal ", "Offer "))
	add("From,Start date", either("2027-01-20", "2027-01-21"))
	add("To,End date", either("2027-01-27", "2027-01-28"))
	add("Budget", either("100", "200"))
	add("Priority", either("2", "3"))
	add("in_store", either("yes", "no"))
	add("Active", either("yes", "no"))
	add("Regular price,Was", either("10.00", "12.00"))
	add("Price,RRP", either("10.00", "13.00"))
	add("Description,Product name,Brand,Category", either("Members only", "Acme"))
	add("Notes,Comment", either("Flyer", "One per customer"))
	add("EAN,Item", either("96385074", "12345670"))
	add("Uses,Cost", either("7", "8"))
	add("Units,item_sales", either("3", "4"))
	add("Buyer", either("Ann", "Bob"))

	return all
}

// randomList is a list whose cells can be replaced.
type randomList struct {
	columns []listColumn
	rows    [][]string
	entries []string
}

func newRandomList(rng *rand.Rand) *randomList {
	pick := func(texts ...string) string { return texts[rng.IntN(len(texts))] }

	columns := []listColumn{
		{pick("SKU", "codigo"), numbered("A", "B")},
		{pick("Sale price", "Now", "Discount %", "Amount off"), either("4", "5")},
	}

	if rng.IntN(3) == 0 {
		columns = append(columns, listColumn{pick("ID", "Promo ID"), numbered("P", "Q")})
	}

	required, l := len(columns), new(randomList)

	for _, alternatives := range optionalColumns() {
		if rng.IntN(3) != 0 {
			continue
		}

		c := alternatives[rng.IntN(len(alternatives))]
		columns = append(columns, c)

		if c.header == "Buyer" || rng.IntN(8) == 0 {
			l.entries = append(l.entries, c.header+"=ignore")
		}
	}

	order := rng.Perm(len(columns))
	for _, at := range order {
		l.columns = append(l.columns, columns[at])
	}

	for row := range 1 + rng.IntN(3) {
		cells := make([]string, len(order))

		for i, at := range order {
			if at < required || rng.IntN(4) != 0 {
				cells[i] = columns[at].cells(row)[0]
			}
		}

		l.rows = append(l.rows, cells)
	}

	return l
}

// with returns the file with the other valid cell in one place, or as it is for a row of -1.
func (l *randomList) with(row, column int) string {
	var headers []string
	for _, c := range l.columns {
		headers = append(headers, c.header)
	}

	lines := []string{strings.Join(headers, ",")}

	for i, cells := range l.rows {
		if cells = slices.Clone(cells); i == row {
			cells[column] = l.columns[column].cells(row)[1]
		}

		lines = append(lines, strings.Join(cells, ","))
	}

	return strings.Join(lines, "\n") + "\n"
}

// accountOf returns what became of a cell, given the plans with its first and its other content.
func accountOf(plan, edited *wire.PromotionPlan, header, other string) string {
	isNamed := func(note string) bool {
		return strings.Contains(note, fmt.Sprintf("column %q", header)) && strings.Contains(note, fmt.Sprintf("%q", other))
	}

	switch {
	case edited.Selection != plan.Selection:
		return "used"
	case strings.Contains(notesOf(edited), other+" ≠ 10.00"):
		return "checked"
	case slices.ContainsFunc(edited.FileNotes, isNamed):
		return "named"
	}

	return ""
}

var mappingSyntax = regexp.MustCompile(`@[a-z]|[a-z\]]=[a-z]`)

// Replacing any filled cell changes the plan, fails a check against the catalog, or shows in a note.
func TestEveryFilledCellIsAccountedFor(t *testing.T) {
	rng, s := suite.Rand(t), newTeaShop(t)

	for row := range 3 {
		s.Product(fmt.Sprintf(`{"source_id":"A%d","price":1000}`, row))
		s.Product(fmt.Sprintf(`{"source_id":"B%d","price":1000}`, row))
	}

	accounts := map[string]bool{}

	for range suite.Size(40, 600) {
		l := newRandomList(rng)

		plan := s.preview(l.with(-1, 0), l.entries...)
		if notes := notesOf(plan); plan.Selection == "" || mappingSyntax.MatchString(notes) {
			t.Fatalf("%s%q: refused %q, errors %v, notes %q", l.with(-1, 0), l.entries, plan.File.Refused, plan.Errors, notes)
		}

		for row, cells := range l.rows {
			for i, c := range l.columns {
				if cells[i] == "" {
					continue
				}

				edited := s.preview(l.with(row, i), l.entries...)

				account := accountOf(plan, edited, c.header, c.cells(row)[1])
				if account == "" || edited.Selection == "" {
					t.Fatalf("%s%q: %s in line %d is lost; errors %v, notes %q", l.with(row, i), l.entries, c.header, row+2, edited.Errors, notesOf(edited))
				}

				accounts[account] = true
			}
		}
	}

	if got := slices.Sorted(maps.Keys(accounts)); len(got) != 3 {
		t.Errorf("cells were %q, want checked, named and used ones", got)
	}
}
