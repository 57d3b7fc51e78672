package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// loadPayment determines what the customer has paid for the order as shown. unrecorded is the
// shortfall of an imported order.
func (rep *replacement) loadPayment(svc *Service, shown *wire.OrderCalculated, unrecorded int64) error {
	rep.recordsPayment = svc.orderState.RecordsPayments()
	rep.reserved = svc.orderState.Reserved(rep.project.Ordinal, rep.order.Name)

	payment, err := svc.orderState.PaymentOf(rep.project.Ordinal, rep.order.Name, rep.sales, nil)
	if err != nil {
		return err
	}

	if rep.rolledBackAmount, err = payment.RolledBack(rep.sales, nil); err != nil {
		return err
	}

	if payment.Inferred {
		err = payment.InferCash(rep.sales, shown, unrecorded)
	} else {
		err = payment.FollowOrder(rep.order, rep.sales)
	}
	if err != nil {
		return err
	}

	payment.Reserve(rep.reserved)
	rep.paid, rep.uncaptured = payment.Cash(), payment.Uncaptured

	return nil
}

// activateFormat raises the data format to the one that the change's record needs.
func (rep *replacement) activateFormat(ctx context.Context, svc *Service, c *core.Call) error {
	if !rep.recordsPayment && len(rep.previous) <= shard.ReplacedMaxOfFormat4 {
		return nil
	}

	if err := svc.core.VersionFor(ctx, catalog.Format5); err != nil {
		return core.Replication(c, err)
	}

	return nil
}
