package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A token names its customer by ID, so a payment follows a merge, and does not undo a later change to the profile.
// The profile in the token serves only to create a customer whom a restore has lost. An erased one gets a stand-in.

// hasCustomer reports whether q, which may be nil, is a token for a stored customer.
func (q *paidQuote) hasCustomer() bool { return q.hasToken() && q.token.Customer != (coupon.ID{}) }

// currentCustomer returns the ID that a customer has now, unless they do not exist.
func (svc *Service) currentCustomer(id coupon.ID) (coupon.ID, bool) {
	state := svc.core.ShardOf(id.Slot).State

	lead := state.Lead(id)
	_, exists := state.CustomerProject(lead)

	return lead, exists
}

// checkQuotedCustomer sets c.BuyerIsErased.
func (svc *Service) checkQuotedCustomer(ctx context.Context, c *core.Call, token *openedToken) error {
	if token.Customer == (coupon.ID{}) {
		return nil
	}

	if _, exists := svc.currentCustomer(token.Customer); exists {
		return nil
	}

	if err := svc.core.Barrier(ctx, c); err != nil { // this node may lack the quote's reservation
		return err
	}

	if _, exists := svc.currentCustomer(token.Customer); exists {
		return nil
	}

	mayBeErased, err := svc.node.MayBeErased(token.Customer, token.IssuedAt)
	if err != nil {
		return core.AsWire(c, err)
	}

	isRestored := token.Generation != svc.core.ShardOf(token.Customer.Slot).State.Generation()
	isNamedByID := svc.customers.NormalizeCustomerIDs(token.request.Customer).ID != "" // which cannot be created again

	c.BuyerIsErased = mayBeErased || !isRestored || isNamedByID
	token.createsCustomer = !c.BuyerIsErased

	return nil
}

// identifyQuotedCustomer is identifyCustomer for a payment with a token.
func (ld *loader) identifyQuotedCustomer() (customers.CustomerRef, error) {
	token, number := &ld.paidQuote.token, orderNumber(ld.req)

	customer, err := ld.Service.customers.IdentifyBuyer(ld.Call, ld.Project, ld.req.Customer, number)
	if err != nil || token.createsCustomer || ld.Service.customers.NeedsStandIn(ld.Call, number) {
		return customer, err
	}

	id, exists := ld.Service.currentCustomer(token.Customer)
	if !exists {
		return customer, core.Fail(ld.Call, wire.KeyUnavailable, "The customer was modified concurrently; try again")
	}

	customer.ID, customer.Requested, customer.Guests, customer.Missing = id, nil, nil, nil

	return customer, nil
}
