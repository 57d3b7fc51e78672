package engine

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// What programs ask about what is due.

// ActivateCard sells a blank gift card, and returns when the amount is on it. The same source id again sells nothing.
func (e *Engine) ActivateCard(ctx context.Context, c Call, ref string, req *wire.CardActivation) (*wire.SoldCard, error) {
	return e.due.ActivateCard(ctx, c, ref, req)
}

// Automations says what happens by itself in the caller's project.
func (e *Engine) Automations(ctx context.Context, c Call) (*wire.Automations, error) {
	return e.due.Automations(ctx, c)
}

// CardPage is a gift card that was sold as a page to print, by the name in its address. languages are those of the reader,
// for a card whose buyer has named none.
func (e *Engine) CardPage(ctx context.Context, name, languages string) (html string, err error) {
	return e.due.CardPage(ctx, name, languages)
}

// ReplaceCard blocks a gift card, moves its money to a new one with the same terms, and returns that. For a card that is replaced
// it returns the same one again. If it was sold or topped up since, that money goes to a further card.
func (e *Engine) ReplaceCard(ctx context.Context, c Call, ref string, req *wire.CardReplacement) (*wire.Voucher, error) {
	return e.due.ReplaceCard(ctx, c, ref, req)
}

// SendCard delivers a gift card that an order has sold now, or once more: to the address that its line has by now, and by an
// event. number counts the cards of the order from 1.
func (e *Engine) SendCard(ctx context.Context, c Call, order, number string) (*wire.SoldCard, error) {
	return e.due.SendCard(ctx, c, order, number)
}

// SoldCards lists the gift cards that an order has sold, by its id or source id.
func (e *Engine) SoldCards(ctx context.Context, c Call, order string) (*wire.List[wire.SoldCard], error) {
	return e.due.SoldCards(ctx, c, order)
}

// StopPage is the page on which a customer ends the messages of automations, by the name in its address. It only asks, since
// programs open the links in mails; with stops it takes her consent back. languages are those of the reader.
func (e *Engine) StopPage(ctx context.Context, name, languages string, stops bool) (html string, err error) {
	return e.due.StopPage(ctx, name, languages, stops)
}

// UpdateAutomations switches kinds on and off. One that is switched on begins with what is due from then on.
func (e *Engine) UpdateAutomations(ctx context.Context, c Call, req *wire.AutomationsUpdate) (*wire.Automations, error) {
	return e.due.UpdateAutomations(ctx, c, req)
}
