package plans

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const priceListHeader = "SKU,Sale price,From,To,Budget\n"

func TestNewerPriceListReplacesEarlierPrices(t *testing.T) {
	const (
		open   = "MUG,1.00,2027-01-14,,"
		second = "2027-01-22,2027-01-28,"
	)

	for name, test := range map[string]struct {
		earlier, newer string
		want           [3]int64 // the mug on January 15, 22 and 29
		keepsRunning   bool
	}{
		"corrected start":   {open, "MUG,7.00,2027-01-13,,", [3]int64{700, 700, 700}, false},
		"earlier start":     {"MUG,1.00,2027-01-22,,", "MUG,7.00,2027-01-20,,", [3]int64{900, 700, 700}, false},
		"from next week":    {open, "MUG,7.00,2027-01-22,,", [3]int64{100, 700, 700}, false},
		"only this week":    {open, "MUG,7.00,,2027-01-21,", [3]int64{700, 100, 100}, true},
		"two later rows":    {open, "MUG,7.00," + second + "\nMUG,8.00,2027-01-29,,", [3]int64{100, 700, 800}, false},
		"separate weeks":    {"MUG,1.00,,2027-01-21,", "MUG,7.00," + second, [3]int64{100, 700, 900}, false},
		"past row":          {open, "MUG,7.00,2027-01-01,2027-01-02,", [3]int64{100, 100, 100}, false},
		"omitted":           {open, "TEA,4.00,,,", [3]int64{100, 100, 100}, false},
		"blank":             {open, "TEA,4.00,,,\nMUG,,,,\nUNKNOWN,,,,", [3]int64{900, 900, 900}, false},
		"blank next week":   {open, "TEA,4.00,2027-01-22,,\nMUG,,,,", [3]int64{100, 900, 900}, false},
		"blank with a date": {open, "TEA,4.00,,,\nMUG,,29.01.2027,,", [3]int64{100, 100, 900}, false},
		"in the middle":     {open, "MUG,0.50," + second, [3]int64{100, 50, 100}, true},
		"other conditions":  {open, "MUG,7.00,,,50.00", [3]int64{700, 700, 700}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTeaShop(t)
			s.apply(priceListHeader + test.earlier)

			notes := s.preview(priceListHeader + test.newer).Notes
			if warnsOfEarlierPrice(notes) != test.keepsRunning {
				t.Errorf("notes = %q, want a warning: %t", notes, test.keepsRunning)
			}

			s.apply(priceListHeader + test.newer)
			s.Advance(time.Minute)

			if changes := s.preview(priceListHeader + test.newer).Changes; len(changes) > 0 {
				t.Errorf("a repeated upload changes %v, want nothing", changes)
			}

			for _, want := range test.want {
				s.wantTotal("MUG", want)
				s.Advance(7 * 24 * time.Hour)
			}
		})
	}
}

func TestUndoRestoresAReplacedPrice(t *testing.T) {
	s := newTeaShop(t)
	s.apply(priceListHeader + "MUG,1.00,2027-01-14,,")

	s.undo(s.apply(priceListHeader + "MUG,7.00,,,"))
	s.Advance(time.Minute)
	s.wantTotal("MUG", 100)
}

func TestPlansWithIDsReplaceNothing(t *testing.T) {
	s := newTeaShop(t)
	s.apply("id,type,value,products,sale\nA,unit_price,1.00,MUG,yes\n")
	s.wantCounts(s.preview(priceListHeader+"MUG,7.00,,,"), wire.PlanCounts{New: 1})

	s.apply(priceListHeader + "TEA,1.00,,,")
	s.wantCounts(s.preview("id,type,value,products,sale\nB,unit_price,4.00,TEA,yes\n"), wire.PlanCounts{New: 1})
}

func TestPriceListEndsOnlyRowsOfTheSameStores(t *testing.T) {
	const header, tea = "SKU,From,Sale price,stores,in_store\n", "\nTEA,,4.00,,yes"

	for name, test := range map[string]struct {
		earlier, newer string
		isReplaced     bool
	}{
		"same store":         {"north,", "7.00,north,", true},
		"more stores":        {"north,", "7.00,north|south,", false},
		"fewer stores":       {"north|south,", "7.00,north,", false},
		"another store":      {"north,", "7.00,south,", false},
		"store, then all":    {"north,", "7.00,,yes", false},
		"store, then online": {"north,", "7.00,,no", false},
		"online, then all":   {",no", "7.00,,yes", true},
		"online, then store": {",no", "7.00,north,", false},
		"all, then online":   {",yes", "7.00,,no", false},
		"blank in one store": {",yes", ",south," + tea, false},
		"blank everywhere":   {"north|south,", ",," + tea, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTeaShop(t)

			for _, store := range []string{"north", "south"} {
				body := fmt.Sprintf(`{"name":%[1]q,"source_id":%[1]q}`, store)
				_, err := s.Campaigns.PutBranch(t.Context(), s.Call, "", bootstraptest.Decode[wire.BranchPut](t, body))
				s.OK(err)
			}

			s.apply(header + "MUG,2027-01-14,1.00," + test.earlier)

			notes := notesOf(s.preview(header + "MUG,," + test.newer))
			if strings.Contains(notes, "this list ends or shortens") != test.isReplaced {
				t.Errorf("notes = %q, want the earlier price replaced: %t", notes, test.isReplaced)
			}
		})
	}
}

func warnsOfEarlierPrice(notes []string) bool {
	return slices.ContainsFunc(notes, func(note string) bool { return strings.Contains(note, "Earlier prices that apply") })
}

func TestResultsOfAPriceListOmitReplacedPrices(t *testing.T) {
	s := newTeaShop(t)
	s.apply(priceListHeader + "MUG,1.00,2027-01-14,,")
	s.sell("first", "MUG")

	results, err := s.plans.PromotionPlanResults(t.Context(), s.Call, s.apply(priceListHeader+"MUG,7.00,2027-01-22,,"))
	s.OK(err)

	if len(results.Data) != 1 || results.Data[0].Currencies[0].Uses != 0 {
		t.Errorf("results = %v, want only the new price, without uses", results.Data)
	}
}
