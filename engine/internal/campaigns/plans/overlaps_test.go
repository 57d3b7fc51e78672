package plans

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func (s *teaShop) wantOverlaps(plan *wire.PromotionPlan, want ...string) {
	s.Helper()

	var got []string

	for _, overlap := range plan.Overlaps {
		var parts []string
		for _, p := range overlap.Promotions {
			parts = append(parts, fmt.Sprintf("%s at %d", p.ID, p.WinsAt))
		}

		got = append(got, strings.Join(overlap.Products, " ")+": "+strings.Join(parts, ", "))
	}

	for _, p := range plan.NeverWins {
		got = append(got, p.ID+" never wins")
	}

	if !slices.Equal(got, want) {
		s.Errorf("overlaps = %q, want %q; errors %v", got, want, plan.Errors)
	}
}

func TestOverlaps(t *testing.T) {
	s := newTeaShop(t)
	s.promote("Euros", "", `{"type":"AMOUNT","amount_off":300,"currency":"EUR","effect":"APPLY_TO_ITEMS_BY_QUANTITY"}`)
	s.wantOverlaps(s.preview(teaWeek), "TEA: P-101 at 1, P-103 at 3")

	s.apply(columns + "OLD,,percent_off,25,,,Drinks,,2027-01-31\n")
	s.promote("Mondays", `,"source_id":"MON","validity_day_of_week":[1]`, `{"type":"PERCENT","percent_off":90,"applicable_to":[{"source_id":"MUG"}]}`)
	s.SKU("BISCUIT", `{"source_id":"BISCUIT-TIN","price":800}`)

	for row, want := range map[string][]string{
		"percent_off,20,,,Drinks,,2027-01-31":    {"TEA MINT: OLD at 1, NEW at 0", "NEW never wins"},
		"percent_off,25,,TEA,,,2027-01-31":       {"TEA: OLD at 1, NEW at 0", "NEW never wins"},
		"percent_off,20,,TEA,,,2027-02-01":       {"TEA: OLD at 1, NEW at 0"},
		"percent_off,20,,TEA,,2027-02-01,":       nil,
		"amount_off,1.10,,TEA|MINT,,,2027-01-31": {"TEA: OLD at 1, NEW at 0", "MINT: NEW at 1, OLD at 0"},
		"percent_off,5,,MUG,,,":                  {"MUG: MON at 1, NEW at 1"},
		"unit_price,7.00,,BISCUIT,,,":            nil,
		"unit_price,8.00,,BISCUIT,,,":            {"NEW never wins"},
	} {
		s.wantOverlaps(s.preview(columns+"NEW,,"+row+"\n"), want...)
	}

	s.wantTotal("TEA", 375)
}

// The winner of a preview is the promotion that checkout then applies.
func TestWinnersAgreeWithCheckout(t *testing.T) {
	s, rng := newTeaShop(t), suite.Rand(t)

	for range 20 {
		file := fmt.Sprintf("id,type,value,products\nA,percent_off,%d,TEA\nB,amount_off,%d,TEA\nC,unit_price,%d,TEA\n", 20+20*rng.IntN(4), 1+rng.IntN(4), 1+rng.IntN(6))
		want := s.preview(file).Overlaps[0].Promotions[0].ID
		s.apply(file)

		var out wire.ValidationResponse
		s.OK(s.Redemption.Validate(t.Context(), s.Call, s.cart("browsing", "TEA"), &out))

		if offers := out.Order.Offers; len(offers) != 1 || offers[0].Name != want {
			t.Fatalf("%s: checkout applied %+v, want %s", file, offers, want)
		}
	}
}
