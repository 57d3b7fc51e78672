package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// openSaleForReturn gives a paid order the sale that it lacks, once a preview has accepted the return. It
// returns that preview if it is the response.
func (svc *Service) openSaleForReturn(ctx context.Context, c *core.Call, order *orderstate.ShopOrder, req *wire.ReturnRequest) (*wire.Return, error) {
	pending, err := svc.orderState.SaleToOpen(c, domain.ProjectOf(c, svc.core.Catalog.View()), order)
	if pending == nil || err != nil {
		return nil, err
	}

	if err := svc.checkReturn(c, req); err != nil {
		return nil, err
	}

	request := pending.Request()

	sale, err := request.ReadSale()
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	dry := *req
	dry.Dry = true

	r := &ItemReturn{Service: svc, Call: c, Group: request.Group, Sold: sale, named: sale, Req: &dry, pending: pending}
	r.id = svc.core.Identify(c, core.OpReturn, svc.fingerprintOfReturn(req))

	preview, err := r.attempt(ctx, "", request.Rec.ID, 0)
	if err != nil {
		return nil, err
	}

	if !req.Dry && !preview.Replayed {
		return nil, svc.orderState.OpenSale(ctx, c, order.ID)
	}

	if preview.Redemption == svc.domain.RedemptionID(request.Rec.ID) {
		preview.Redemption = ""
	}

	return preview, nil
}

// returnAfterRollback makes a return from a rolled-back redemption whose order has remained a sale. For any
// other, it returns the rejection.
func (svc *Service) returnAfterRollback(ctx context.Context, c *core.Call, named coupon.ID, req *wire.ReturnRequest, rejection error) (*wire.Return, error) {
	g := svc.core.ShardOf(named.Slot)

	request, err := currentRequest(g, named, c.Caller.Project)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	if request == nil {
		return nil, rejection
	}

	order, err := svc.orderOfRequest(ctx, c, g, request)
	if err != nil {
		return nil, err
	}

	switch isContinued, err := svc.isContinuedByPendingSale(c, order, request.ID); {
	case err != nil:
		return nil, err
	case isContinued:
		if preview, err := svc.openSaleForReturn(ctx, c, order, req); preview != nil || err != nil {
			return preview, err
		}

		if order, err = svc.orderOfRequest(ctx, c, g, request); err != nil {
			return nil, err
		}
	}

	sale, err := order.SaleAfterRollback(request.ID)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	if sale == nil {
		return nil, rejection
	}

	return svc.returnFrom(ctx, c, svc.domain.RedemptionID(sale.Rec.ID), sale.Rec.ID, req)
}

// currentRequest returns the request that a redemption belongs to after order changes, or nil without an order.
func currentRequest(g *core.ShardGroup, id coupon.ID, project uint32) (*journal.Record, error) {
	current, err := orderstate.CurrentSale(g, id)
	if err != nil {
		return nil, err
	}

	sale, err := orderstate.SaleOf(g, current, project)
	if err != nil || sale == nil || !sale.HasOrder {
		return nil, err
	}

	return sale.Parent, nil
}

func (svc *Service) isContinuedByPendingSale(c *core.Call, order *orderstate.ShopOrder, request coupon.ID) (bool, error) {
	pending, err := svc.orderState.SaleToOpen(c, domain.ProjectOf(c, svc.core.Catalog.View()), order)
	if pending == nil || err != nil {
		return false, err
	}

	sale, err := pending.Order.SaleAfterRollback(request)

	return sale != nil, domain.WireError(c, err)
}
