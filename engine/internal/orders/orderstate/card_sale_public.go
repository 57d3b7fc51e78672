package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
)

// A page can start an order with gift cards that the shop never charges for, and any later request
// without items copies them. They are therefore withheld until another caller's request lists the order's
// items. The lines and amounts stay as they are, so that confirming them later costs the customer nothing.
// Each write carries the state in journal.TagWithheldCards (docs/adr/0078).

// hasWithheldCards reports whether an order's gift cards await confirmation.
func (svc *Service) hasWithheldCards(p *catalog.Project, o *ShopOrder) (bool, error) {
	if o.Sale != nil {
		return journal.HasField(o.Sale.Details, journal.TagWithheldCards), nil
	}

	// Only an order's first request can have the lines of a public key.
	if len(o.Redemptions) == 0 || !svc.isFromPublicKey(&o.Redemptions[0].Rec) {
		return false, nil
	}

	sold, err := o.Redemptions[0].sale()
	if err != nil {
		return false, err
	}

	return svc.CostOfCards(p, sold.Items) > 0, nil
}

// addConfirmed adds the new cards of a write, unless they remain withheld.
func (s *cardSale) addConfirmed(write *OrderWrite, was *ShopOrder) error {
	wasWithheld, err := s.e.hasWithheldCards(s.p, was)
	if err != nil {
		return core.AsWire(s.c, err)
	}

	if wasWithheld && !write.ListsItems {
		write.withholdsCards = true

		return nil
	}

	if was.IsPaid() && !wasWithheld {
		s.excludeUnsold()
	}

	// Validate unpaid orders too, so that they fail before the customer pays.
	if s.sale.Count > 0 || !s.sale.Over && write.Req.HasItems() {
		return s.add()
	}

	return nil
}

// WithheldCardsNotice returns the warning for a write with the given details, or "".
func WithheldCardsNotice(details []byte) string {
	if !journal.HasField(details, journal.TagWithheldCards) {
		return ""
	}

	return "A web page added gift cards to this order. They are issued only after you send the items that you charged for " +
		"with PUT /v1/orders/{id}."
}
