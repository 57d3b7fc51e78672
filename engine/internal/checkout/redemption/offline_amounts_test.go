package redemption_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestOfflineSaleTakesSparseAmounts(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", tenPercent+"}")

	cart := cartOf("o", 1000, 2000, 3000)
	given := func(lines string) string { return naming(`TEN,"given":{"amount":500,"lines":` + lines + `}`) }

	for name, lines := range map[string]string{
		"beyond the last line": `[{"line":3,"amount":500}]`,
		"a line twice":         `[{"line":0,"amount":250},{"line":0,"amount":250}]`,
		"more than the amount": `[{"line":0,"amount":250},{"line":1,"amount":251}]`,
		"both forms":           `[{"line":0,"amount":500}],"items":[500,0,0]`,
	} {
		_, err := w.redeemAll(isSold, cart, given(lines))
		if got := bootstraptest.KeyOf(err); got != wire.KeyInvalidPayload {
			t.Errorf("%s: error = %q, want %s", name, got, wire.KeyInvalidPayload)
		}
	}

	sale := w.sells("", cart, given(`[{"line":2,"amount":400},{"line":0,"amount":100}]`))
	w.shares(sale.Order, "100+0 0+0 400+0")

	changed, err := w.changeOrder("o", isSold, cartOf("o", 1000, 2000), given(`[{"line":1,"amount":500}]`))
	w.OK(err)
	w.shares(changed.Order, "0+0 500+0")
}

func TestOfflineSaleSizeLimits(t *testing.T) {
	t.Parallel()

	list := func(object string, n int) string {
		entry := fmt.Sprintf(`{"object":%q,"id":"X","given":{"amount":1}}`, object)
		return `"redeemables":[` + strings.Join(slices.Repeat([]string{entry}, n), ",") + `]`
	}

	w := newWorld(t, 1)

	for _, redeemables := range []string{list(wire.ObjectPromotionTier, 629), list(wire.ObjectVoucher, 31)} {
		_, err := w.redeemAll(isSold, cartOf("o", 1000), redeemables)
		w.Wants(err, wire.KeyInvalidPayload)
	}
}

// A card pays for the whole order, so its share of a line does not limit a discount that is reported later.
func TestOfflineSaleReportsADiscountAfterItsCard(t *testing.T) {
	t.Parallel()

	s := newOverLimitShop(newTermsShop(t))

	sale := s.report("CARD" + paidBy(3000))

	s.report(gave("FIVE", 6000, 0))
	s.wantCash(1000)

	s.takeBack(0, sale, "a", wire.PolicyKeep)
	s.takeBack(500, sale, "b", wire.PolicyKeep)
	s.takeBack(500, sale, "b", wire.PolicyKeep)
	s.Ledger("CARD", 3000)
}
