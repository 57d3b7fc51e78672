package httpapi

// listProducts handles GET /v1/products.
func listProducts(x *exchange) error {
	q, page := x.catalogPage("relevance")

	if identifiers := q.texts("identifier"); len(identifiers) > 0 {
		q.addFilter(&page, map[string]any{"$identifier": identifiers})
	}

	return handleQuery(x, q, page, x.server.engine.Campaigns.Products)
}
