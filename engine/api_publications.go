package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/publications"
	"github.com/scrip-engine/scrip/wire"
)

type (
	// ActivityQuery filters a customer's activity.
	ActivityQuery = publications.ActivityQuery
	// PublicationQuery filters code assignments. Empty fields match everything.
	PublicationQuery = publications.PublicationQuery
	// WalletQuery filters the codes of a customer.
	WalletQuery = publications.WalletQuery
)

// Activities lists a customer's actions and their effects.
func (e *Engine) Activities(ctx context.Context, c Call, ref string, q ActivityQuery) (*wire.List[wire.Event], error) {
	return e.publications.Activities(ctx, c, ref, q)
}

// Publications lists code assignments. Declined ones are not recorded.
func (e *Engine) Publications(ctx context.Context, c Call, q PublicationQuery) (*wire.List[wire.Publication], error) {
	return e.publications.Publications(ctx, c, q)
}

// Publish assigns one or more codes to a customer.
func (e *Engine) Publish(ctx context.Context, c Call, req *wire.PublicationCreate) (*wire.Publication, error) {
	return e.publications.Publish(ctx, c, req)
}

// Redeemables lists the codes that a customer has, the newest first.
func (e *Engine) Redeemables(ctx context.Context, c Call, ref string, q WalletQuery) (*wire.List[wire.HeldRedeemable], error) {
	return e.publications.Redeemables(ctx, c, ref, q)
}
