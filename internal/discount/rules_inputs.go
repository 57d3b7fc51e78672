package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// Inputs yields the values of a request that the rules read, other than its amounts and lines. Each
// is an object, which is one of the Input constants, and a key within it.
func (r *Rules) Inputs(yield func(object, key string) bool) {
	for i := range r.conditions {
		c := &r.conditions[i]

		object, key := "", c.property

		switch c.subject {
		case orderMetadata:
			object = InputOrderMetadata
		case redemptionMetadata:
			object = InputMetadata
		case customerMetadata:
			object = InputCustomerMetadata
		case customerField:
			object = InputCustomer
		case customerAge:
			object, key = InputCustomer, "birthdate"
		case redemptionKey:
			object = InputAccessKey
		}

		if object != "" && !yield(object, key) {
			return
		}
	}
}

// The objects of Rules.Inputs. Quotes store these names.
const (
	InputOrderMetadata    = "order.metadata"
	InputMetadata         = "metadata"
	InputCustomerMetadata = "customer.metadata"
	InputCustomer         = "customer"
	InputAccessKey        = "key"
)

// CustomerInput returns the value of an InputCustomer key as JSON, or nil.
func CustomerInput(c *wire.Customer, key string) []byte { return customerValue(c, 0, key) }

// ReadsHistory reports whether the rules depend on the customer's earlier orders.
func (r *Rules) ReadsHistory() bool {
	return slices.ContainsFunc(r.conditions, func(c condition) bool { return c.subject == customerHistory })
}

// ReadsOrder reports whether any condition tests the order or its lines.
func (r *Rules) ReadsOrder() bool {
	for i := range r.conditions {
		if r.conditions[i].subject.ofOrder() {
			return true
		}
	}

	return false
}
