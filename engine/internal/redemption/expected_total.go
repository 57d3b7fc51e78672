package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/messages"
	"github.com/scrip-engine/scrip/wire"
)

// checkExpectedTotal rejects a redemption whose total is not the one that the shop has authorized.
// Like a decline, the rejection must come from current state (P1).
func (r *Redemption) checkExpectedTotal(ctx context.Context) error {
	expected, ok := r.req.ExpectedTotal.Get()
	if !ok {
		return nil
	}

	if r.req.Sold || r.req.Order == nil {
		return core.Field(r.Call, wire.KeyInvalidPayload, "expected_total", "needs an order, and is not allowed with sold")
	}

	own, outcome := r.result.Cart.OwnResult()
	if outcome != coupon.OK {
		return core.Declined(r.Call, outcome, "")
	}

	total := max(own.TotalAmount-r.result.Cart.PriorDeduction(), 0)

	if total == expected {
		return nil
	}

	if err := r.confirm(ctx); err != nil {
		return err
	}

	if !r.consistent {
		return errReload
	}

	currency := r.result.Cart.Currency

	return core.FieldWith(r.Call, wire.KeyOutdatedCopy, "expected_total", messages.UnexpectedTotal, currency.Decimal(total), currency.Decimal(expected))
}
