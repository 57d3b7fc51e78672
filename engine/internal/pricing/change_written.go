package pricing

import (
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/wire"
)

// WrittenChange is a change that the shop has settled without asking for a price. No offer is evaluated for it: a
// discount stays on its units, and passes to their replacements like an over-limit amount.
type WrittenChange struct {
	// OverLimit replaces the order's amounts, if it is set.
	OverLimit wire.Opt[ledger.OverLimits]
}

// carriedGrants returns what the offers of a written change give the new goods.
func carriedGrants(cart *Cart, offers []owed.Offer) []owed.Grant {
	held := cart.in.Change.Held
	exchange, grants := exchangeSince(cart, held), make([]owed.Grant, len(offers))

	for i, offer := range offers {
		replacements := exchange.added
		if !offer.IsOrderLevel {
			replacements = exchange.addedVariants(held.items, offer.Booked.Lines, cart.Order.Items)
		}

		grants[i] = owed.Grant{Lines: exchange.carry(offer.Booked.Lines, replacements), Gifts: offer.Booked.Gifts}
	}

	return grants
}
