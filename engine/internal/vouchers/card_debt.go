package vouchers

import (
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Debt is stored on a card, so separating the card from its owner would forgive the debt without a
// ledger entry, and let the owner join again.

// checkNoDebt rejects deleting or reassigning a card that has a debt.
func checkNoDebt(c *core.Call, card *tables.CodeView) error {
	if card.Debt == 0 {
		return nil
	}

	return core.FailWith(c, wire.KeyVoucherInUse, messages.CardHasDebt, strconv.FormatInt(card.Debt, 10))
}

// checkDebtKeepsOwner rejects an update that takes a card with a debt from its owner.
func (svc *Service) checkDebtKeepsOwner(c *core.Call, card *tables.CodeView, q *shard.Update) error {
	if card.Debt == 0 || card.Holder == (coupon.ID{}) {
		return nil
	}

	unassigns := q.Clear&tables.SpecHolder != 0
	reassigns := q.Set.Mask&tables.SpecHolder != 0 && q.Set.Holder != svc.domain.CanonicalCustomerID(card.Holder)
	if !unassigns && !reassigns {
		return nil
	}

	if !svc.hasOwner(card) {
		return nil // an erasure unassigns the customer's cards
	}

	return checkNoDebt(c, card)
}
