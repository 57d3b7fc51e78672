package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

func (ld *loader) resolveCustomer() error {
	customer, err := ld.identifyCustomer()
	if err != nil {
		return err
	}

	ld.Customer = customer
	ld.Customer.Spare = &ld.buf.customer

	if ld.Group != nil {
		ld.Customer.Colocate(ld.Service.customers, ld.Group)
	}

	if ld.isSpeculating() && customer.Requested != nil {
		// saveCustomer will compare the profiles, so an evaluation before the barrier would be wasted.
		exists := customer.ID != (coupon.ID{})
		// The shard would not recognize the ID of a new customer in a source ID.
		_, isID := ld.Service.core.Secret.ParseID(coupon.PrefixCustomer, customer.Requested.SourceID)

		if exists || isID {
			ld.endSpeculation()
		}
	}

	return nil
}

// saveCustomer creates the request's customer or updates their profile.
func (co *checkout) saveCustomer(ctx context.Context) error {
	inline := co.Group
	if co.payment.isRequested {
		inline = nil // the order's write needs the customer's ID and key
	}

	var match domain.IdentityMatch
	if done, err := co.Service.customers.AttachNewCustomer(co.Call, &co.Customer, inline, &match); done {
		return err
	}

	if err := co.requireBarrier(); err != nil {
		return err
	}

	return co.Service.customers.SaveCustomer(ctx, co.Call, &co.Customer, &match)
}

// customerFlag makes the shard verify that a customer whom a speculation found still exists.
func (ld *loader) customerFlag() uint16 {
	wasFound := ld.Customer.ID != (coupon.ID{}) && ld.Customer.Missing == nil

	if ld.isSpeculating() && wasFound {
		return shard.FlagCustomerGuard
	}

	return 0
}
