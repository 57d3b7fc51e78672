package redemption

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
)

// Reservations write no records, and a payment includes only those that were open when it was
// recorded. One that opens on a paid order is therefore noted in an order write. Otherwise its release
// would leave the amount to be refunded as cash (docs/adr/0048).

// recordLateReservation follows a validation. After an error, repeating the validation completes it.
func (val validation) recordLateReservation(ctx context.Context) error {
	opened := val.session.multiCapture && val.session.until != 0
	if !opened {
		return nil
	}

	return val.amendOrder(ctx, val.composeReservation)
}

func (val validation) composeReservation(ctx context.Context) (*shard.Sale, error) {
	order, err := val.readOrder(ctx, writeIndex(), val.orderSourceID(), nil)
	if errors.Is(err, errViewsBehind) {
		return nil, val.checkUnindexedOrder()
	}
	if order == nil || err != nil {
		return nil, domain.WireError(val.Call, err)
	}

	return val.Service.orderState.ComposeReservation(val.Call, val.Project, order)
}
