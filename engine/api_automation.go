package engine

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// ActivateCard sells a blank gift card and returns once it is funded. It is idempotent by source
// ID.
func (e *Engine) ActivateCard(ctx context.Context, c Call, ref string, req *wire.CardActivation) (*wire.SoldCard, error) {
	return e.automation.ActivateCard(ctx, c, ref, req)
}

// Automations returns the project's automation settings.
func (e *Engine) Automations(ctx context.Context, c Call) (*wire.Automations, error) {
	return e.automation.Automations(ctx, c)
}

// CardPage renders a printable page for the sold gift card identified by name, from its URL. The
// reader's languages apply if the buyer chose none.
func (e *Engine) CardPage(ctx context.Context, name, languages string) (html string, err error) {
	return e.automation.CardPage(ctx, name, languages)
}

// ReplaceCard blocks a gift card, moves its balance to a new card with the same terms, and returns
// that card. Repeated calls return the same card, unless funds were added since, which go to
// another new card.
func (e *Engine) ReplaceCard(ctx context.Context, c Call, ref string, req *wire.CardReplacement) (*wire.Voucher, error) {
	return e.automation.ReplaceCard(ctx, c, ref, req)
}

// SendCard sends or resends an order's gift card to the line item's current address, and emits an
// event. number starts at 1.
func (e *Engine) SendCard(ctx context.Context, c Call, order, number string) (*wire.SoldCard, error) {
	return e.automation.SendCard(ctx, c, order, number)
}

// SoldCards lists the gift cards that an order has sold, by its id or source id.
func (e *Engine) SoldCards(ctx context.Context, c Call, order string) (*wire.List[wire.SoldCard], error) {
	return e.automation.SoldCards(ctx, c, order)
}

// StopPage renders the unsubscribe page for the signed name in its URL. It withdraws consent only
// if stops is set, since scanners open links in emails. languages is the reader's Accept-Language.
func (e *Engine) StopPage(ctx context.Context, name, languages string, stops bool) (html string, err error) {
	return e.automation.StopPage(ctx, name, languages, stops)
}

// UpdateAutomations updates the settings. Newly enabled automations are not retroactive.
func (e *Engine) UpdateAutomations(ctx context.Context, c Call, req *wire.AutomationsUpdate) (*wire.Automations, error) {
	return e.automation.UpdateAutomations(ctx, c, req)
}
