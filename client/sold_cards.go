package client

import (
	"context"
	"net/http"
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// SoldCards lists the gift cards that an order has sold.
func (c *Client) SoldCards(ctx context.Context, order string) (*wire.List[wire.SoldCard], error) {
	return get[wire.List[wire.SoldCard]](ctx, c, readCall("orders", order, "gift-cards"))
}

// SendCard sends or resends an order's gift card. Options: Key.
func (c *Client) SendCard(ctx context.Context, order string, number int64, opts ...Option) (*wire.SoldCard, error) {
	return get[wire.SoldCard](ctx, c, writeCall(http.MethodPost, opts, "orders", order, "gift-cards", strconv.FormatInt(number, 10), "send"))
}

// ActivateCard sells a blank gift card and returns once it is funded.
func (c *Client) ActivateCard(ctx context.Context, code string, req *wire.CardActivation) (*wire.SoldCard, error) {
	return send[wire.SoldCard](ctx, c, writeCall(http.MethodPost, nil, "vouchers", code, "activation"), req)
}

// TopUpCard sells credit for a gift card that is in use.
func (c *Client) TopUpCard(ctx context.Context, code string, req *wire.CardTopUp) (*wire.BalanceResponse, error) {
	return send[wire.BalanceResponse](ctx, c, writeCall(http.MethodPost, nil, "vouchers", code, "top-ups"), req)
}

// ReplaceCard blocks a lost gift card and returns a new card with its balance. Repeated calls
// return the same card.
func (c *Client) ReplaceCard(ctx context.Context, code string, req *wire.CardReplacement) (*wire.Voucher, error) {
	return send[wire.Voucher](ctx, c, writeCall(http.MethodPost, nil, "vouchers", code, "replacement"), req)
}
