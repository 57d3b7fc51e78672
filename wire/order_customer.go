package wire

import (
	"cmp"
	"slices"

	"github.com/go-faster/jx"
)

// An order write and an order of a response have their customer inside the order, so callers send it there
// in a checkout too. The reader keeps it for the request, which has its own place for a customer.

var orderCustomerFields = fieldNames{"customer", "customer_id"}

// isOrderCustomer reports whether the current field names a customer inside the order of a request.
func (f *fields) isOrderCustomer() bool {
	if f.object != "Order" || orderCustomerFields.index(f.it.key) < 0 {
		return false
	}

	return f.r.d.Next() != jx.Null
}

// decodeOrderCustomer reads such a field. It counts as ignored until the request adopts it.
func (f *fields) decodeOrderCustomer() *FieldError {
	r, name := f.r, string(f.it.key)

	r.addSkipped(skippedField{offset: r.d.pos, name: name, valid: f.names, isKnown: true})
	r.orderCustomer = cmp.Or(r.orderCustomer, new(orderCustomer))

	if name == "customer" {
		return PrefixField(name, r.orderCustomer.decode(r, new([]byte)))
	}

	return PrefixField(name, r.anyID(&r.orderCustomer.id))
}

type orderCustomer struct {
	Customer
	id string
}

// adoptOrderCustomer uses the order's customer unless the request has its own.
func (r *RedeemRequest) adoptOrderCustomer(in *reader) {
	if in.orderCustomer == nil || r.Customer != nil || r.TrackingID != "" {
		return
	}

	r.customer, r.Customer = in.orderCustomer.Customer, &r.customer
	r.customer.adoptID(in.orderCustomer.id)

	in.skipped = slices.DeleteFunc(in.skipped, func(s skippedField) bool {
		return s.isKnown && slices.Contains(orderCustomerFields, s.name)
	})
}
