package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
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

	if total == expected && !r.mayOverchargeCard() {
		return nil
	}

	if err := r.confirm(ctx); err != nil {
		return err
	}

	if !r.consistent {
		return errReload
	}

	if total == expected {
		return core.Field(r.Call, wire.KeyOutdatedCopy, "expected_total", "The reservation has ended, and a total of 0 does not show what the cards were quoted to pay. Send the quote with sold, or gift.credits")
	}

	currency := r.result.Cart.Currency

	return core.FieldWith(r.Call, wire.KeyOutdatedCopy, "expected_total", messages.UnexpectedTotal, currency.Decimal(total), currency.Decimal(expected))
}

// mayOverchargeCard reports whether a card could pay more than it was quoted to, although the total is as
// expected. That is so if it covers a paid order whose reservation has ended, since it would absorb any rise
// in price.
func (r *Redemption) mayOverchargeCard() bool {
	hasLostQuote := r.automatic.enabled && r.session.requested != nil && r.session.requested.Paying && !r.session.exists
	if !hasLostQuote || !r.payment.isRequested || r.req.ExpectedTotal.Value > 0 {
		return false
	}

	return slices.ContainsFunc(r.result.Applied, func(p *pricing.Verdict) bool {
		return p.IsGiftCard() && !p.Requested.Gift.Credits.Set || offersAllPoints(p)
	})
}
