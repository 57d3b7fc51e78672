package engine

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// OwedCardsQuery asks for the gift cards that had money at an instant.
type OwedCardsQuery = offers.OwedCardsQuery

// OwedCards lists the gift cards that had money at an instant, the newest first. All pages together sum up to the closing
// of Liability.
func (e *Engine) OwedCards(ctx context.Context, c Call, q OwedCardsQuery) (*wire.OwedCards, error) {
	return e.offers.OwedCards(ctx, c, q)
}

// OwedCardsCSV streams all of these cards.
func (e *Engine) OwedCardsCSV(ctx context.Context, c Call, q OwedCardsQuery, w io.Writer) error {
	return e.offers.OwedCardsCSV(ctx, c, q, w)
}
