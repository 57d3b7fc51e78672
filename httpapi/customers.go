package httpapi

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
)

// listCustomers handles GET /v1/customers. The SDK paginates with starting_after, the last
// customer's created_at.
func listCustomers(x *exchange) error {
	q := x.query()
	q.unsupported("ids")
	filter := queries.CustomerQuery{
		Page:    q.page("email", "id", "name", "updated_at", "source_id"),
		Email:   q.text("email"),
		Name:    q.text("name"),
		City:    q.text("city"),
		Segment: q.text("segment_id"),
	}
	filter.StartingAfter = q.instant("starting_after")
	filter.After, filter.Before = q.created()
	return handleQuery(x, q, filter, x.server.engine.Customers.Customers)
}
