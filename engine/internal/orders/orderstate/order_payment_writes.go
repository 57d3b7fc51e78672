package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
)

// paymentWrites are the writes that began and ended an order's payment. A paid status after a cancellation
// may be a resent write, so only a new redemption shows that the customer has paid again.
type paymentWrites struct {
	firstPaid *journal.Record // or nil
	refunded  *journal.Record // a cancellation that rolled back the paid order after its last request, or nil
}

// paidAt returns when the order was first paid, or zero.
func (w paymentWrites) paidAt() ledger.Moment {
	if w.firstPaid == nil {
		return ledger.Moment{}
	}

	return ledger.MomentOf(w.firstPaid)
}

// LastRequestAt returns when the order was last redeemed on, or zero.
func (o *ShopOrder) LastRequestAt() ledger.Moment {
	if len(o.Redemptions) == 0 {
		return ledger.Moment{}
	}

	return ledger.MomentOf(&o.Redemptions[len(o.Redemptions)-1].Rec)
}

func (svc *Service) paymentWritesOf(c *core.Call, o *ShopOrder) (found paymentWrites, err error) {
	writes, err := svc.Writes(c, o)

	lastRequest := o.LastRequestAt()

	for _, write := range writes {
		if isPaid := write.Uses > 0; isPaid && found.firstPaid == nil {
			found.firstPaid = write
		}

		wasPaid := found.firstPaid != nil || RefundOf(write).Set
		if write.GivesBack() && wasPaid && lastRequest.Compare(ledger.MomentOf(write)) < 0 {
			found.refunded = write
		}
	}

	return found, err
}
