package declines

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// SkippedForCurrency returns a notice if an automatic promotion has a discount in the order's currency, but a budget or
// rule in the project's. Such a promotion appears nowhere else in a response.
func (d Describer) SkippedForCurrency() string {
	if !d.cart.IsForeign() || core.AsShopper(d.call) != nil {
		return ""
	}

	for _, p := range d.result.Promotions() {
		discount, exists := d.cart.DiscountOf(p)
		if !exists || p.Tier == nil || p.Check.Outcome != coupon.CurrencyMismatch {
			continue
		}

		if _, fits := discount.In(d.cart.Currency, d.cart.Home); fits {
			return fmt.Sprintf("The promotion %q was left out: its budget or a rule is in %s, and the order is in another currency", p.Tier.Name, d.in.Project.Currency)
		}
	}

	return ""
}
