package orders

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A return or rollback that names an order is resolved to the order's redemption requests. Idempotency
// keys are scoped to a request, so a retry must resolve to the same ones, even if the order has been
// redeemed again since.

// namedRequest is a redemption request on the order that a return or rollback names.
type namedRequest struct {
	*orderstate.OrderRequest
	receipt *journal.Record // its return or rollback under the call's key, or nil
}

func (r namedRequest) hasReceipt() bool { return r.receipt != nil }

// ReturnFromOrder is Return for an order's ID or source ID.
func (svc *Service) ReturnFromOrder(ctx context.Context, c core.Call, ref string, req *wire.ReturnRequest) (*wire.Return, error) {
	order, requests, err := svc.findRequests(ctx, &c, ref, core.OpReturn, journal.KindReturn)
	if err != nil {
		return nil, err
	}

	if i := slices.IndexFunc(requests, namedRequest.hasReceipt); i >= 0 {
		return svc.Return(ctx, c, svc.domain.RedemptionID(requests[i].Parent.ID), req)
	}

	if preview, err := svc.openSaleForReturn(ctx, &c, order, req); preview != nil || err != nil {
		return preview, err
	}

	if !slices.ContainsFunc(requests, namedRequest.IsActive) {
		if _, requests, err = svc.findRequests(ctx, &c, ref, core.OpReturn, journal.KindReturn); err != nil {
			return nil, err
		}
	}

	if len(requests) == 0 {
		return nil, errNoSale(&c)
	}

	if svc.hasParcels(&c, requests) {
		return nil, core.Fail(&c, wire.KeyInvalidRollbackParams,
			"The order was paid in separate parts. Name the part with POST /v1/redemptions/{id}/returns")
	}

	// A return covers all active requests. Without one, the newest determines the error.
	named := requests[len(requests)-1]
	for _, request := range requests {
		if request.IsActive() {
			named = request
		}
	}

	return svc.Return(ctx, c, svc.domain.RedemptionID(named.Parent.ID), req)
}

func (svc *Service) hasParcels(c *core.Call, requests []namedRequest) bool {
	all := make([]*orderstate.OrderRequest, len(requests))
	for i := range requests {
		all[i] = requests[i].OrderRequest
	}

	return svc.areParcels(c, all)
}

// RollBackOrder is Rollbacks for all active redemptions of an order, given its ID or source ID. Each
// redemption request is rolled back atomically, the newest first. A retry continues with the rest.
func (svc *Service) RollBackOrder(ctx context.Context, c core.Call, ref string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error) {
	if req.Amount.Set {
		return nil, core.Field(&c, wire.KeyInvalidRollbackParams, "amount", "is only allowed for a single voucher: use POST /v1/redemptions/{id}/rollbacks")
	}

	order, requests, err := svc.requestsToRollBack(ctx, &c, ref)
	if err != nil {
		return nil, err
	}

	all := &wire.RollbacksResponse{Rollbacks: []wire.Rollback{}}
	hasResult := false

	for _, request := range slices.Backward(requests) {
		id := request.Parent.ID

		switch result, err := svc.rollback(ctx, &c, svc.domain.RedemptionID(id), id, req, ofRequest); {
		case core.IsKey(err, wire.KeyAlreadyRolledBack): // by a concurrent request
		case err != nil && hasResult:
			return nil, core.AfterCommit(&c, err)
		case err != nil:
			return nil, err
		default:
			all.Rollbacks = append(all.Rollbacks, result.Rollbacks...)
			all.Parent, all.Order, hasResult = result.Parent, result.Order, true
			addRefund(all, result)
		}
	}

	cancellation, err := svc.orderState.CancellationAfter(&c, order, order.LastRequestAt())

	switch {
	case err != nil && hasResult:
		return nil, core.AfterCommit(&c, err)
	case err != nil:
		return nil, err
	case cancellation != nil:
		nameCancellation(all, cancellation)
	case len(order.Redemptions) == 0:
		return nil, errNoSale(&c)
	case !hasResult:
		return nil, core.Fail(&c, wire.KeyAlreadyRolledBack, "The order has no active redemption")
	}

	return all, nil
}

// requestsToRollBack returns an order and the requests that its rollback covers. A paid order without an
// active one gets its sale first.
func (svc *Service) requestsToRollBack(ctx context.Context, c *core.Call, ref string) (*orderstate.ShopOrder, []namedRequest, error) {
	order, requests, err := svc.findRequests(ctx, c, ref, core.OpRollback, journal.KindRollback, journal.KindOrderRollback)
	if err != nil {
		return nil, nil, err
	}

	if selected := toRollBack(requests); len(selected) > 0 {
		return order, selected, nil
	}

	if c.Caller.Staff == staff.Till { // a cashier undoes only their own redemptions
		return order, nil, nil
	}

	pending, err := svc.orderState.SaleToOpen(c, domain.ProjectOf(c, svc.core.Catalog.View()), order)
	if pending == nil || err != nil {
		return order, nil, err
	}

	if err := svc.orderState.OpenSale(ctx, c, order.ID); err != nil {
		return nil, nil, err
	}

	order, requests, err = svc.findRequests(ctx, c, ref, core.OpRollback, journal.KindRollback, journal.KindOrderRollback)

	return order, toRollBack(requests), err
}

func errNoSale(c *core.Call) error {
	return core.Fail(c, wire.KeyInvalidRollbackParams, "The order has no redemption. To record a refund, update its items or status with PUT /v1/orders/{id}")
}

// toRollBack returns the requests that were active when the call's key was first used.
func toRollBack(requests []namedRequest) []namedRequest {
	var selected []namedRequest

	for _, request := range requests {
		isEarlierUse := func(other namedRequest) bool {
			return other.hasReceipt() && ledger.MomentOf(other.receipt).IsBefore(request.Parent)
		}

		if request.hasReceipt() || request.IsActive() && !slices.ContainsFunc(requests, isEarlierUse) {
			selected = append(selected, request)
		}
	}

	return selected
}

// findRequests returns an order and its redemption requests, oldest first, with their receipts of the given kinds.
func (svc *Service) findRequests(ctx context.Context, c *core.Call, ref string, op core.Operation, kinds ...journal.Kind) (*orderstate.ShopOrder, []namedRequest, error) {
	if err := svc.core.AdmitOrderWrite(ctx, c); err != nil {
		return nil, nil, err
	}

	order, err := svc.ReadOrder(ctx, c, ref)
	if err != nil {
		return nil, nil, err
	}

	// The status is read before the receipts, so that a concurrent retry is seen in at least one of them.
	stored, err := order.ReadRequests()
	if err != nil {
		return nil, nil, domain.HistoryError(c, err)
	}

	key := svc.core.Identify(c, op, 0).Key
	requests := make([]namedRequest, len(stored))

	for i, request := range stored {
		requests[i].OrderRequest = request

		for _, kind := range kinds {
			receipt, err := reversalReceipt(order.Redemptions[i].Group, kind, request.Parent.ID, key)
			if err != nil {
				return nil, nil, domain.HistoryError(c, err)
			}

			if receipt != nil {
				requests[i].receipt = receipt
			}
		}
	}

	return order, requests, nil
}
