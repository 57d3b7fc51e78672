package httpapi

import (
	"github.com/scrip-engine/scrip/engine"
)

// putCustomer handles POST /v1/customers, upserting by ID or source ID.
func putCustomer(x *exchange) error { return handleBody(x, x.server.engine.PutCustomer) }

// getCustomer handles GET /v1/customers/{customerId}.
func getCustomer(x *exchange) error { return readOne(x, x.server.engine.Customer) }

// updateCustomer handles PUT /v1/customers/{customerId}.
func updateCustomer(x *exchange) error { return putOne(x, x.server.engine.UpdateCustomer) }

// deleteCustomer handles DELETE /v1/customers/{customerId}.
func deleteCustomer(x *exchange) error { return deleteOne(x, x.server.engine.DeleteCustomer) }

// deleteCustomerPermanently handles POST /v1/customers/{customerId}/permanent-deletion.
func deleteCustomerPermanently(x *exchange) error {
	return readOne(x, x.server.engine.DeleteCustomerPermanently)
}

// mergeCustomers handles POST /v1/customers/{customerId}/merge.
func mergeCustomers(x *exchange) error { return putOne(x, x.server.engine.MergeCustomers) }

// listCustomers handles GET /v1/customers. The SDK paginates with starting_after, the last
// customer's created_at.
func listCustomers(x *exchange) error {
	q := x.query()
	q.unsupported("ids")
	filter := engine.CustomerQuery{
		Page:    q.page("email", "id", "name", "updated_at", "source_id"),
		Email:   q.text("email"),
		Name:    q.text("name"),
		City:    q.text("city"),
		Segment: q.text("segment_id"),
	}
	filter.StartingAfter = q.instant("starting_after")
	filter.After, filter.Before = q.created()
	return handleQuery(x, q, filter, x.server.engine.Customers)
}
