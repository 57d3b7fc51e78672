package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/offerindex"
)

// matchingTiers returns the tiers of automatic campaigns that may apply to the order, including those
// that only miss a minimum amount.
func (ld *loader) matchingTiers() ([]*offerindex.Entry, error) {
	items := ld.effectiveItems()

	// The request may yet turn out to refer to the redeemed lines; see resolveIntendedOrder.
	if ld.isRedeemedOrder() && ld.replaces == nil {
		bought, err := ld.priorOrder.order.Purchase()
		if err != nil {
			return nil, domain.WireError(ld.Call, err)
		}

		items = slices.Concat(items, bought.Order.Items)
	}

	indexed := ld.matchingEntries(items, offerindex.Query{Kinds: []offerindex.Kind{offerindex.AutomaticTier}})

	return ld.withAssumedTiers(indexed), nil
}
