package access

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// These functions keep a public key from learning about codes and customers other than its own.

// publicCustomer returns the customer of a public request. A token overrides the request. Without one,
// only a single identifier is accepted, so that the caller cannot merge customers or overwrite a
// profile.
func publicCustomer(c *core.Call, requested *wire.Customer) *wire.Customer {
	if core.AsShopper(c).Customer != (coupon.ID{}) {
		return &wire.Customer{ID: core.AsShopper(c).ID}
	}
	switch {
	case requested == nil:
		return nil
	case requested.ID != "":
		return &wire.Customer{ID: requested.ID}
	case requested.SourceID != "":
		return &wire.Customer{SourceID: requested.SourceID}
	case requested.Email != "":
		return &wire.Customer{Email: requested.Email}
	case requested.Phone != "":
		return &wire.Customer{Phone: requested.Phone}
	}
	return nil
}

// singleResult is the result of validating one code alone.
type singleResult struct {
	Declined *wire.Error
	Rules    wire.StackingRules
	Order    *wire.OrderCalculated
}

// validateEach validates each code alone and returns those that pass. A single code is passed through.
func validateEach(c *core.Call, ctx context.Context, e *redemption.Service, req *wire.RedeemRequest) ([]singleResult, []wire.Redeemable, error) {
	if len(req.Redeemables) < 2 {
		return nil, req.Redeemables, nil
	}
	var rest []wire.Redeemable
	tried := make([]singleResult, len(req.Redeemables))
	for i := range req.Redeemables {
		single := *req
		single.Redeemables, single.Session = req.Redeemables[i:i+1], nil
		single.Options.AutomaticPromotions = false
		var out wire.ValidationResponse
		if err := e.ValidatePublic(ctx, c, &single, &out); err != nil {
			return nil, nil, err
		}
		tried[i].Rules, tried[i].Order = out.StackingRules, out.Order
		if tried[i].Declined = out.Redeemables[0].Result.Error; out.Valid {
			rest = append(rest, req.Redeemables[i])
		}
	}
	return tried, rest, nil
}

func firstDecline(results []singleResult) error {
	for i := range results {
		if results[i].Declined != nil {
			return results[i].Declined
		}
	}
	return nil
}

// redactCustomer removes customer data that an anonymous caller did not supply, since the ID gives
// access to the customer's codes.
func redactCustomer(c *core.Call, out *wire.RedeemResponse) {
	if !redemption.IsAnonymous(c) {
		return
	}
	for i := range out.Redemptions {
		redactRedemption(c, &out.Redemptions[i])
	}
	if out.Parent != nil {
		redactRedemption(c, out.Parent)
	}
	redactOrder(c, out.Order)
}

func redactRedemption(c *core.Call, r *wire.Redemption) {
	if r.Customer = nil; core.AsShopper(c).Named == (coupon.ID{}) {
		r.CustomerID = ""
	}
	redactOrder(c, r.Order)
}

func redactOrder(c *core.Call, o *wire.OrderCalculated) {
	if o != nil && core.AsShopper(c).Named == (coupon.ID{}) {
		o.CustomerID, o.Customer = "", nil
	}
}

// isPublicationDeclined reports whether err reveals campaign state that public callers must not see.
func isPublicationDeclined(err error) bool {
	var e *wire.Error
	if !errors.As(err, &e) {
		return false
	}
	_, refused := coupon.RefusalOf(e.Key)
	return refused && e.Key != wire.KeyCapacity || e.Key == wire.KeyNotFound || e.Key == wire.KeyNoVoucherSuitableForPublishing
}
