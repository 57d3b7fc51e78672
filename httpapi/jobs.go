package httpapi

// listAsyncActions handles GET /v1/async-actions.
func listAsyncActions(x *exchange) error {
	q := x.query()
	page := q.page().Between(0, q.instant("end_date"))
	return handleQuery(x, q, page, x.server.engine.Bulk.AsyncActions)
}
