package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/shard"
)

// A checkout identifies its customer before it waits for the leader, if it waits at all. A follower
// may then have missed their creation, merge or erasure, so it identifies them again after catching up.

func (ld *loader) resolveCustomer() error {
	customer, err := ld.Service.customers.IdentifyCustomer(ld.Call, ld.Project, ld.req.Customer)
	if err != nil {
		return err
	}

	ld.useCustomer(&customer)

	return nil
}

func (ld *loader) useCustomer(customer *customers.CustomerRef) {
	ld.Customer = *customer
	ld.Customer.Spare = &ld.buf.customer

	if ld.Group != nil {
		ld.Customer.Colocate(ld.Service.customers, ld.Group)
	}
}

// refreshCustomer identifies the customer again, and reports whether the result has changed.
func (ld *loader) refreshCustomer() (changed bool, err error) {
	previous := &ld.Customer
	if ld.Service.core.IsStandalone() || previous.Source.IsZero() || previous.Anonymous {
		return false, nil
	}

	current, err := ld.Service.customers.IdentifyCustomer(ld.Call, ld.Project, ld.req.Customer)
	if err != nil {
		return false, err
	}

	sameIDs := current.ID == previous.ID && slices.Equal(current.Guests, previous.Guests)
	if sameIDs && (current.Missing == nil) == (previous.Missing == nil) {
		return false, nil
	}

	ld.useCustomer(&current)

	return true, nil
}

// customerFlag makes the shard verify that a customer who was found on unconfirmed state still exists.
func (ld *loader) customerFlag() uint16 {
	mayBeStale := !ld.Confirmed && !ld.Service.core.IsStandalone()
	wasFound := ld.Customer.ID != (coupon.ID{}) && ld.Customer.Missing == nil

	if mayBeStale && wasFound && ld.Group.Log.ActiveVersion() >= catalog.Format5 {
		return shard.FlagCustomerGuard
	}

	return 0
}
