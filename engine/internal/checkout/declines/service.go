package declines

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/wire"
)

// Service holds what the descriptions of one engine share.
type Service struct {
	core   *core.Core
	domain *domain.Service
	render *render.Service

	typos            typoDetector
	shopperLanguages map[string]*shopperLanguage
}

// New returns the service of one engine.
func New(c *core.Core, d *domain.Service, r *render.Service) *Service {
	return &Service{core: c, domain: d, render: r, shopperLanguages: mergeLanguages(c.Languages)}
}

// Describer describes the verdicts of one result to its caller.
type Describer struct {
	svc     *Service
	call    *core.Call
	request *wire.RedeemRequest

	result *pricing.Result
	in     *pricing.Input
	cart   *pricing.Cart
}

// Describe returns a Describer that is valid as long as the result.
func (svc *Service) Describe(c *core.Call, req *wire.RedeemRequest, r *pricing.Result) Describer {
	return Describer{svc: svc, call: c, request: req, result: r, in: &r.Input, cart: &r.Cart}
}
