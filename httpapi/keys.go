package httpapi

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// listKeys handles GET /v1/keys.
func listKeys(x *exchange) error {
	q, p := x.query(), queries.Page{}
	q.filters(&p)
	return wholeList(x, q, func() (*wire.List[wire.APIKey], error) {
		return x.server.engine.Access.FilteredKeys(x.ctx, x.call, p.Filters)
	})
}
