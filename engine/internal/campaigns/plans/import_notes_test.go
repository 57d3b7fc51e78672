package plans

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func notesOf(plan *wire.PromotionPlan) string {
	return strings.Join(slices.Concat(plan.Notes, plan.FileNotes), "\n")
}

// Each file gets a note that its harmless twin does not get.
func TestDroppedAndContradictedCellsAreNamed(t *testing.T) {
	const (
		dated    = "SKU,Sale price,Start date,End date\nTEA,4.00,2027-01-22,2027-01-28\n"
		numbered = "ID,SKU,Sale price,Start date,End date\n"
		thisWeek = numbered + "1,TEA,4.00,2027-01-12,2027-01-18\n"
		compared = "SKU,Regular price,Sale price\n"
		stops    = "product or store: 1 (1)"
	)

	for name, test := range map[string]struct{ earlier, file, harmless, note string }{
		"units":       {"", "SKU,Units,Amount off\nTEA,3,1.00", "SKU,Units,Amount off\nTEA,,1.00", `"Units": 1, the first in line 2, such as "3"`},
		"uses":        {"", "SKU,Discount %,Uses\nTEA,50,100", "SKU,Discount %\nTEA,50", `"Uses": 1, the first in line 2, such as "100"`},
		"description": {"", "SKU,Description,Discount %\nTEA,Members only,50", "SKU,Discount %\nTEA,50", `"Members only"`},
		"no end":      {"", dated + "MUG,6.00,,", dated + "MUG,6.00,2027-01-22,2027-01-28", "an end date: 1 (price:MUG)"},
		"no start":    {"", dated + "MUG,6.00,,2027-01-28", dated + "MUG,6.00,2027-01-14,2027-01-28", "start later: 1 (price:MUG)"},
		"dated twin":  {dated, dated + "MUG,6.00,,", "SKU,Sale price\nMUG,6.00", "an end date: 1 (price:MUG)"},

		"row numbers":   {thisWeek, numbered + "1,MUG,7.00,2027-01-19,2027-01-25", numbered + "2,MUG,7.00,2027-01-19,2027-01-25", stops},
		"other product": {thisWeek, "id,products\n1,MUG", "id,products\n1,MUG|TEA", stops},
		"earlier end":   {thisWeek, "id,end\n1,2027-01-16", "id,end\n1,2027-01-20", stops},
		"paused":        {thisWeek, "id,active\n1,no", "id,value\n1,4.50", stops},
		"fewer places":  {"id,SKU,Sale price,in_store\n1,TEA,4,yes", "id,in_store\n1,no", "id,value\n1,4.50", stops},
		"replaced":      {"SKU,Sale price\nTEA,4", "SKU,Sale price,From\nTEA,3,2027-01-22", "SKU,Sale price\nMUG,3", "shortens: 1 (price:TEA)"},
		"other terms":   {thisWeek, "id,other_terms\n1,members", "id,other_terms,value\n1,,3", "differ from the promotion: 1 (1)"},

		"other regular price": {"", compared + "MUG,3.00,2.40", compared + "MUG,9.00,2.40", "MUG: 3.00 ≠ 9.00"},
		"one of two products": {"", compared + "MINT|TEA,4,3", compared + "MINT|BISCUIT,4,3", "1 (TEA: 4.00 ≠ 5.00)"},
		"unreadable":          {"", compared + "MUG,ask,2.40", compared + "MUG,$9,2.40", "compared with the catalog: 1 (price:MUG)"},
		"beside an RRP":       {"", "SKU,RRP,Price,Now\nMUG,9,8,7", "SKU,RRP,Price,Now\nMUG,12,9,7", "MUG: 8.00 ≠ 9.00"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTeaShop(t)
			if test.earlier != "" {
				s.apply(test.earlier)
			}

			plan, twin := s.preview(test.file), s.preview(test.harmless)
			if plan.Selection == "" || twin.Selection == "" {
				t.Fatalf("errors = %v and %v, refused = %q and %q", plan.Errors, twin.Errors, plan.File.Refused, twin.File.Refused)
			}

			if notes := notesOf(plan); !strings.Contains(notes, test.note) {
				t.Errorf("notes = %q, want %s", notes, test.note)
			}

			if len(twin.Notes) > 0 || strings.Contains(notesOf(twin), test.note) {
				t.Errorf("the harmless file has the notes %q", notesOf(twin))
			}
		})
	}
}

func TestExportHasOneNoteForItsResults(t *testing.T) {
	s := newTeaShop(t)
	s.apply(teaWeek + "OPEN,,percent_off,5,,MINT,,,\n")

	const want = `columns ignored because they hold the results of an export: "uses", "units", "item_sales", "cost"`
	if notes := notesOf(s.preview(s.export())); notes != want {
		t.Errorf("notes = %q, want %q", notes, want)
	}
}

func TestApproverSeesTheNotesOfAFile(t *testing.T) {
	const file = "SKU,Description,Discount %\nTEA,Members only,20\n"

	s := newTeaShop(t)

	for _, plan := range []*wire.PromotionPlan{s.stored(s.storeWaiting(file)), s.stored(s.apply(file))} {
		if notes := notesOf(plan); !strings.Contains(notes, `"Members only"`) {
			t.Errorf("notes = %q, want the description", notes)
		}
	}

	s.wantTotal("TEA", 400)
}
