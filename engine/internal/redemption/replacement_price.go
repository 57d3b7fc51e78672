package redemption

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// changeCheckout redeems the codes of a changed order in place of its current redemptions.
type changeCheckout struct{ *checkout }

// Repricing is a changed order with its new price.
type Repricing struct{ checkout changeCheckout }

// Price evaluates the order after the change. A decline is an error. The caller must release the result.
func (rep *Replacement) Price(ctx context.Context, order *wire.Order) (*Repricing, error) {
	ch, err := rep.newCheckout(order)
	if err != nil {
		return nil, err
	}

	if err := ch.evaluateOrder(ctx); err != nil {
		ch.Release()

		return nil, err
	}

	return &Repricing{ch}, nil
}

// Release invalidates r.
func (r *Repricing) Release() { r.checkout.Release() }

// Result returns the amounts of the order after all discounts and cards.
func (r *Repricing) Result() *promo.Result { return r.checkout.Evaluation.Stack.Result() }

// Total returns what remains to pay after the order's over-limit amounts too.
func (r *Repricing) Total() int64 {
	return r.Result().TotalAmount - r.checkout.Evaluation.overLimit().Total()
}

// CreditsDue returns how much more the gift cards pay than before.
func (r *Repricing) CreditsDue() int64 {
	due := -r.checkout.replaces.cardsPaid

	for _, p := range r.checkout.Evaluation.chosen {
		if !p.paysWithPoints() {
			due += p.use.Gift
		}
	}

	return due
}

// DropsAllCodes reports whether the order has no redemption left, for example because every code of an
// offline sale is over its limit.
func (r *Repricing) DropsAllCodes() bool { return len(r.checkout.Evaluation.chosen) == 0 }

// newCheckout builds the redemption request for the changed order. The caller must release it.
func (rep *Replacement) newCheckout(order *wire.Order) (changeCheckout, error) {
	e, c := rep.service, rep.call

	req := &wire.RedeemRequest{Order: order, Redeemables: rep.Redeemables(), Session: rep.Request.Session, TrackingID: rep.Request.TrackingID, Metadata: rep.Request.Metadata, Sold: rep.Request.Sold}
	if customerID := rep.customer(e); customerID != (coupon.ID{}) {
		req.Customer = &wire.Customer{ID: e.domain.CustomerID(customerID)}
	}
	for i := range req.Redeemables {
		if req.Redeemables[i].Reward != (wire.RewardUse{}) {
			return changeCheckout{}, core.Field(c, wire.KeyNotSupported, fmt.Sprintf("redeemables[%d].reward", i), "An order change cannot spend more points. To keep a payment with points, name its card without reward")
		}
	}
	ch := changeCheckout{e.newCheckout(c, req)}
	ch.replaces, ch.id, ch.readOnly = rep, rep.id, rep.Request.Dry
	ch.Confirmed, ch.priorOrder.cached = true, true // by ChangeOrder
	if err := ch.begin(); err != nil {
		ch.Release()
		return changeCheckout{}, err
	}
	return ch, nil
}

func (ch changeCheckout) begin() error {
	ch.UseView(ch.Service.core.Catalog.View())
	if err := ch.checkOfflineSale(); err != nil {
		return err
	}
	if err := ch.enableAutomatic(); err != nil {
		return err
	}
	if err := ch.resolveCodes(); err != nil {
		return err
	}
	if ch.Group != nil && ch.Group != ch.replaces.Group {
		return core.Field(ch.Call, wire.KeyNotSupported, "redeemables", "is on a different shard than the order's redemptions; stacking across shards is not supported")
	}
	ch.Group = ch.replaces.Group
	if err := ch.resolveCustomer(); err != nil {
		return err
	}
	ch.encodeOrder()
	ch.prepareQueries()
	return nil
}

// evaluateOrder prices the changed order. A decline is returned as an error.
func (ch changeCheckout) evaluateOrder(ctx context.Context) error {
	if err := errors.Join(ch.checkSchemas(), ch.checkStoredSize()); err != nil {
		return err
	}
	if len(ch.Codes) == 0 && !ch.automatic.enabled {
		ch.Now = max(ch.Service.core.Clock.UnixMilli(), ch.Group.State.Now())
		ch.setEvaluation(NewEvaluation(&ch.Input))
		if outcome := ch.Evaluation.Price(); outcome != coupon.OK {
			return core.Declined(ch.Call, outcome, "")
		}
		return nil
	}
	reply, _, err := ch.decide(ctx, ch)
	return ch.declineError(&reply, err)
}

// Attempt loads and evaluates the codes once, without the order's current usage.
func (ch changeCheckout) Attempt(ctx context.Context) (Action, error) {
	if err := ch.load(ctx); err != nil {
		return 0, err
	}
	if err := ch.checkLoaded(ctx); err != nil {
		return 0, err
	}
	if err := reloadIf(ch.checkPINs(ctx)); err != nil {
		return 0, err
	}
	ch.excludeReplacedUsage()
	if err := ch.evaluateInput(ctx); err != nil {
		return 0, err
	}
	return ch.conclude(ctx)
}
