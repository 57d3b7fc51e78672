package lists

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/viewcache"
	"github.com/scrip-engine/scrip/engine/internal/render"
)

// Service filters and paginates lists.
type Service struct {
	core   *core.Core
	domain *domain.Service
	render *render.Service

	indexes  listindex.Store
	outlines viewcache.Cache[Outlines, *Outlines]
}

// New returns the service of one engine.
func New(c *core.Core, d *domain.Service, r *render.Service) *Service {
	svc := &Service{core: c, domain: d, render: r}
	svc.outlines.Empty = func(project uint32) *Outlines { return &Outlines{project: project} }

	return svc
}
