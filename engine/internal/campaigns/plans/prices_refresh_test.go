package plans

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// storeWaiting stores a plan without applying it, and returns its ID.
func (s *teaShop) storeWaiting(file string) string {
	s.Helper()

	d, err := s.plans.buildDraft(s.Context(), s.plans.heap.lease(&s.Call), wire.PlanOfFile, func(d *draft) error { return d.addFile(s.Context(), []byte(file), upload("")) })
	s.OK(err)

	id, err := d.store(s.Context(), request{origin: wire.PlanOfFile, digest: digestOf(file)})
	s.OK(err)

	return id
}

func TestWaitingPlanHasCurrentPrices(t *testing.T) {
	for name, test := range map[string]struct {
		edit   func(*teaShop)
		prices string
		isFree bool
	}{
		"no edit":       {func(*teaShop) {}, "A MUG 900>500", false},
		"another plan":  {func(s *teaShop) { s.apply("SKU,Sale price\nMUG,4.00\n") }, "A MUG 900>0 +price:MUG", true},
		"catalog price": {func(s *teaShop) { s.Product(`{"source_id":"MUG","price":400}`) }, "A MUG 400>0", true},
	} {
		s := newTeaShop(t)
		s.apply("id,type,value,products\nT,percent_off,5,TEA\n")

		id := s.storeWaiting("id,type,value,products\nA,amount_off,4,MUG\n")
		test.edit(s)

		plan := s.stored(id)
		isFree := slices.ContainsFunc(plan.Notes, func(note string) bool { return strings.HasSuffix(note, "free: 1 (A)") })

		if got := pricesOf(plan); got != test.prices || isFree != test.isFree {
			t.Errorf("%s: prices = %q with notes %q, want %q", name, got, plan.Notes, test.prices)
		}
	}
}

func TestPriceAfterARivalRunsOut(t *testing.T) {
	const file = "id,type,value,products\nA,amount_off,8.50,MUG\n"

	s := newTeaShop(t)
	s.apply("id,type,value,products,budget\nGIFT,percent_off,100,MUG,9.00\n")
	s.sell("first", "MUG")

	plan := s.preview(file)
	if got := pricesOf(plan); got != "A MUG 900>50" || len(plan.NeverWins) > 0 {
		t.Errorf("prices = %q and %d rows never win, want A MUG 900>50 and none", got, len(plan.NeverWins))
	}

	s.apply(file)
	s.wantTotal("MUG", 50)
}

func TestCorrectedPriceListAfterAnUndo(t *testing.T) {
	s := newTeaShop(t)

	s.undo(s.apply("SKU,Sale price\nMUG,0.75\n"))
	s.Advance(time.Minute)
	s.wantTotal("MUG", 900)

	s.apply("SKU,Sale price\nMUG,7.50\n")
	s.wantTotal("MUG", 750)
}
