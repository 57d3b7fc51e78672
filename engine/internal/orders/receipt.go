package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/wire"
)

// Receipt returns the money of an order, given its ID or source ID.
func (svc *Service) Receipt(ctx context.Context, c core.Call, ref string) (*wire.Receipt, error) {
	o, err := svc.ReadOrder(ctx, &c, ref)
	if err != nil {
		return nil, err
	}

	return svc.renderReceipt(&c, o)
}

// SaleReceipt is Receipt for a caller who cannot list orders. It takes only the ID, which a printed receipt shows,
// because a source ID can be guessed.
func (svc *Service) SaleReceipt(ctx context.Context, c core.Call, id string) (*wire.Receipt, error) {
	receipt, err := svc.Receipt(ctx, c, id)
	if err == nil && receipt.OrderID != id {
		return nil, core.Missing(&c, "order", id)
	}

	return receipt, err
}

func (svc *Service) renderReceipt(c *core.Call, o *orderstate.ShopOrder) (*wire.Receipt, error) {
	order, err := svc.renderWhole(c, o)
	if err != nil {
		return nil, err
	}

	return svc.orderState.RenderReceipt(c, o, order)
}
