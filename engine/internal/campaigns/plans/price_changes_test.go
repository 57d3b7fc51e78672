package plans

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

func priceChangesOf(plan *wire.PromotionPlan) (lines []string) {
	day := func(at wire.Time) string {
		if at == 0 {
			return "*"
		}

		return time.UnixMilli(int64(at)).UTC().Format(time.DateOnly)
	}

	for _, c := range plan.PriceChanges {
		lines = append(lines, fmt.Sprintf("%d %s %d to %d, %s to %s", c.Quantity, c.ID, c.BeforeAmount, c.AfterAmount, day(c.StartDate), day(c.ExpirationDate)))
	}

	return lines
}

func TestPriceChanges(t *testing.T) {
	const list = "SKU,Sale price\n"

	for _, c := range []struct {
		name, running, file string
		want                []string
		noEffect            int
	}{
		{name: "largest fall first", running: list + "MUG,6.00\n", file: list + "MUG,7.00\nTEA,4.50\nMINT,2.00\n",
			want: []string{"1 MINT 400 to 200, * to *", "1 TEA 500 to 450, * to *", "1 MUG 600 to 700, * to *"}},
		{name: "regular price ends a reduction", running: list + "MUG,6.00\n", file: list + "MUG,9.00\nTEA,5.00\n",
			want: []string{"1 MUG 600 to 900, * to *"}, noEffect: 1},
		{name: "same price", running: list + "MUG,6.00\n", file: list + "MUG,6.00\n"},
		{name: "later period", running: list + "MUG,6.00\n", file: "SKU,Sale price,From,Until\nMUG,5.00,2030-01-01,2030-01-31\n",
			want: []string{"1 MUG 600 to 500, 2030-01-01 to 2030-02-01"}},
		{name: "promotion on a sale price", running: list + "MUG,6.00\n", file: "id,type,value,products\nP,percent_off,10,MUG\n",
			want: []string{"1 MUG 600 to 540, * to *"}},
		{name: "bundle", running: list + "MUG,6.00\n", file: "id,type,value,quantity,products\nP,bundle_price,10.00,3,TEA\n",
			want: []string{"3 TEA 1500 to 1000, * to *"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newTeaShop(t)
			s.apply(c.running)

			preview := s.preview(c.file)

			if got := priceChangesOf(preview); !slices.Equal(got, c.want) {
				t.Errorf("price changes = %q, want %q", got, c.want)
			}

			if len(preview.NoEffect) != c.noEffect {
				t.Errorf("no effect = %v, want %d rows", preview.NoEffect, c.noEffect)
			}
		})
	}
}

func TestAppliedPlanStoresNoPriceChanges(t *testing.T) {
	s := newTeaShop(t)

	stored, err := s.plans.PromotionPlan(t.Context(), s.Call, s.apply("SKU,Sale price\nMUG,6.00\n"))
	s.OK(err)

	if len(stored.PriceChanges) > 0 {
		t.Errorf("price changes = %q, want none", priceChangesOf(stored))
	}
}
