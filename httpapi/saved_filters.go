package httpapi

import (
	"github.com/scrip-engine/scrip/wire"
)

// listSavedFilters handles GET /staff/v1/filters.
func listSavedFilters(x *exchange) error {
	q := x.query()
	project := q.text("project")
	return wholeList(x, q, func() (*wire.List[wire.SavedFilter], error) {
		return x.server.engine.Access.SavedFilters(x.ctx, x.call, project)
	})
}
