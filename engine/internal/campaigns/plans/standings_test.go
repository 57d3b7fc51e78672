package plans

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// wantStandings checks the only overlap of a plan.
func (s *teaShop) wantStandings(plan *wire.PromotionPlan, want string) {
	s.Helper()

	if len(plan.Overlaps) != 1 {
		s.Fatalf("overlaps = %d, want 1; errors %v", len(plan.Overlaps), plan.Errors)
	}

	var got []string

	for _, p := range plan.Overlaps[0].Promotions {
		result := strings.TrimSpace(fmt.Sprintf("%s at %d %s", p.ID, p.WinsAt, p.Channel))
		if p.Exhausted {
			result += " exhausted"
		}

		got = append(got, result)
	}

	if got := strings.Join(got, ", "); got != want {
		s.Errorf("standings = %q, want %q", got, want)
	}
}

func TestOverlapsByChannel(t *testing.T) {
	const header = "id,type,value,products,in_store\n"

	s := newTeaShop(t)

	for _, tt := range []struct{ deep, shallow, want string }{
		{"true", "true", "DEEP at 1, SHALLOW at 0"},
		{"true", "false", "DEEP at 1, SHALLOW at 0"},
		{"false", "true", "DEEP at 1 online, SHALLOW at 1 stores"},
		{"false", "false", "DEEP at 1 online, SHALLOW at 0"},
	} {
		plan := s.preview(header + "DEEP,percent_off,50,TEA," + tt.deep + "\nSHALLOW,percent_off,10,TEA," + tt.shallow + "\n")
		s.wantStandings(plan, tt.want)

		winsInStores := strings.HasSuffix(tt.want, "stores")
		if neverWins := len(plan.NeverWins) > 0; neverWins == winsInStores {
			t.Errorf("%s: never wins = %v", tt.want, plan.NeverWins)
		}
	}
}

func TestOverlapsOmitSpentBudgets(t *testing.T) {
	const (
		header = "id,type,value,products,in_store,budget\n"
		rival  = header + "NEW,amount_off,1.00,TEA,true,\n"
	)

	// Two sales leave 0.50 of the first budget, and nothing of the second.
	for _, budget := range []string{"4.50", "4.00"} {
		t.Run(budget, func(t *testing.T) {
			s := newTeaShop(t)
			s.apply(header + "OLD,amount_off,2.00,TEA,true," + budget + "\n")

			s.sell("first", "TEA")
			s.wantStandings(s.preview(rival), "OLD at 1, NEW at 0")

			s.sell("second", "TEA")
			s.wantStandings(s.preview(rival), "NEW at 1, OLD at 0 exhausted")
			s.wantStandings(s.preview(rival+"OLD,amount_off,2.00,TEA,true,6.00\n"), "OLD at 1, NEW at 0")

			s.apply(rival)
			s.wantTotal("TEA", 400)
		})
	}
}

func TestPriceWithoutEffect(t *testing.T) {
	const file = "id,type,value,products\n" +
		"BEST,unit_price,3.00,TEA\n" +
		"OUTBID,unit_price,4.00,TEA\n" +
		"ABOVE,unit_price,6.00,TEA\n" +
		"EQUAL,unit_price,9.00,MUG\n"

	s := newTeaShop(t)
	preview := s.preview(file)

	var got []string
	for _, p := range preview.NoEffect {
		got = append(got, p.ID)
	}

	if want := []string{"ABOVE", "EQUAL"}; !slices.Equal(got, want) || len(preview.NeverWins) != 3 {
		t.Errorf("no effect = %v, want %v; never wins = %v, want 3", got, want, preview.NeverWins)
	}

	job := s.apply(file)

	stored, err := s.plans.PromotionPlan(t.Context(), s.Call, job)
	s.OK(err)

	if !reflect.DeepEqual(stored.NoEffect, preview.NoEffect) || !reflect.DeepEqual(stored.Overlaps, preview.Overlaps) {
		t.Errorf("stored = %v and %v, want %v and %v", stored.NoEffect, stored.Overlaps, preview.NoEffect, preview.Overlaps)
	}

	// v1.6.0 reads only this part, and rejects unknown fields.
	var released wire.PromotionPlan

	v := s.Core.Catalog.View()
	plan, _ := findPlan(v, s.Call.Caller.Project, job)
	s.OK(v.ReadPlan(plan, partPreview, &released))

	if released.NoEffect != nil {
		t.Errorf("the stored preview has no_effect = %v", released.NoEffect)
	}

	s.wantStandings(&released, "BEST at 1, OUTBID at 0, ABOVE at 0")
}
