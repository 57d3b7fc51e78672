package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// markCancellation sets what a write rolls back. Only the transition to the cancelled status decides that.
// Later writes repeat the decision, so they complete an interrupted cancellation, and leave alone one that
// the shop has refunded by other means.
func markCancellation(c *core.Call, req *wire.OrderPut, was *ShopOrder, sale *shard.Sale) error {
	keepsCodes := req.KeepCodes.Value

	switch {
	case !sale.Over && keepsCodes:
		return core.Field(c, wire.KeyInvalidOrder, "keep_codes", "is only allowed with the status CANCELED")
	case !sale.Over:
	case was.Sale != nil && was.Sale.IsCancelled():
		sale.GivesBack, keepsCodes = was.Sale.GivesBack(), was.Sale.KeepsCodes()
	default:
		sale.GivesBack = !req.Past.Value // the previous system has refunded a past order
	}

	if sale.GivesBack && keepsCodes {
		sale.Details = journal.AppendDetail(sale.Details, journal.TagKeepsCodes, []byte{1})
	}

	return nil
}

// CancellationAfter returns the first cancellation that rolled back an order after a moment, or nil.
func (svc *Service) CancellationAfter(c *core.Call, o *ShopOrder, at ledger.Moment) (*journal.Record, error) {
	writes, err := svc.Writes(c, o)

	for _, write := range writes {
		if write.GivesBack() && at.Compare(ledger.MomentOf(write)) < 0 {
			return write, nil
		}
	}

	return nil, err
}

// IsRefundedByCancellation reports whether a cancellation has refunded a paid order. If it kept the codes,
// the order still has active redemptions.
func (svc *Service) IsRefundedByCancellation(c *core.Call, o *ShopOrder) (bool, error) {
	writes, err := svc.paymentWritesOf(c, o)

	return writes.refunded != nil, err
}
