package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// writeOverLimit records the amounts of an offline sale that redeemed nothing, where it cannot have a record
// of its own. It repeats the stored order with them, or creates it. After an error,
// a retry of the sale completes it.
func (r *Redemption) writeOverLimit(ctx context.Context) error {
	if len(r.result.OverLimit()) == 0 {
		return nil
	}

	return r.amendOrder(ctx, r.composeOverLimit)
}

func (r *Redemption) composeOverLimit(ctx context.Context) (*shard.Sale, error) {
	orders, sourceID := r.Service.orderState, r.req.Order.SourceID

	order, err := orders.FindOrderBy(ctx, r.Call, r.Project, orderstate.ByNumber, sourceID)
	if err != nil {
		return nil, err
	}

	if _, err := r.readPriorOverLimit(order); err != nil {
		return nil, domain.HistoryError(r.Call, err)
	}

	write := &orderstate.OrderWrite{
		Ref: sourceID, Req: new(wire.OrderPut), OverLimit: r.result.OverLimit(), ReportedItems: r.result.Cart.Completed.Items,
	}
	if len(write.OverLimit) == 0 {
		return nil, nil
	}

	return r.composeAmendment(ctx, write, order)
}

// composeAmendment creates the order if a reported sale has redeemed nothing on it.
func (r *Redemption) composeAmendment(ctx context.Context, write *orderstate.OrderWrite, order *orderstate.ShopOrder) (*shard.Sale, error) {
	if isNew := order.ID == (coupon.ID{}); isNew {
		if err := r.describeNewOrder(ctx, write); err != nil {
			return nil, err
		}
	}

	return r.Service.orderState.ComposeAmendment(r.Call, r.Project, write, order)
}

// describeNewOrder adds the reported order and its customer to a write. It keeps the write's status,
// because a paid order earns points and issues cards.
func (r *Redemption) describeNewOrder(ctx context.Context, write *orderstate.OrderWrite) (err error) {
	reported := r.req.Order

	write.Req.Order = wire.Order{
		Status:   write.Req.Status,
		Currency: reported.Currency,
		Amount:   reported.Amount,
		Items:    r.Service.domain.WithIDs(r.Project, reported.Items),
		Metadata: reported.Metadata,
	}

	write.Customer, err = r.identifyCustomer()
	if err != nil || write.Customer.Anonymous { // no later request could name that customer
		return err
	}

	return r.Service.customers.EnsureCustomer(ctx, r.Call, &write.Customer, nil)
}
