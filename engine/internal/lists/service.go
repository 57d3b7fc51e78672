package lists

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/listindex"
	"github.com/scrip-engine/scrip/engine/internal/render"
)

// Service filters and paginates lists.
type Service struct {
	core   *core.Core
	domain *domain.Service
	render *render.Service

	indexes listindex.Store
}

// New returns the service of one engine.
func New(c *core.Core, d *domain.Service, r *render.Service) *Service {
	return &Service{core: c, domain: d, render: r}
}
