package redemption_test

import (
	"testing"
)

func TestTiersOfAnEndedSaleShareItsPeak(t *testing.T) {
	t.Parallel()

	for name, step := range map[string]string{
		"both products": "select 2*coat@6000 3*cap@1000 = 3000",
		"within it":     "select 1*coat@6000 3*cap@1000 = -1500",
		"undone":        "select 4*cap@1000 = -4000",
	} {
		t.Run(name, func(t *testing.T) {
			s := newTermsShop(t)
			s.promotion("sale", percentOffItems(50, "cap"), onSale)
			s.addTier("sale", "coats", percentOffItems(50, "coat"))

			s.wantSteps(s.sellPaid("4*cap@1000"), "select 2*coat@6000 = 4000", "end sale", step)
		})
	}
}
