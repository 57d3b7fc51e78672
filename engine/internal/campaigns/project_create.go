package campaigns

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Default returns a Call with full access to the default project, for embedding programs.
func (svc *Service) Default() core.Call {
	p, _ := svc.core.Catalog.View().ProjectByRef(domain.DefaultProject)
	return core.Call{Caller: core.Caller{Project: p.Ordinal, Role: core.RoleAdmin}}
}

func (svc *Service) RequireAdmin(ctx context.Context, c *core.Call) error {
	if err := svc.core.Admit(ctx, c, core.RoleAdmin); err != nil {
		return err
	}
	return core.StillAllowed(c, svc.core.Catalog.View())
}

// ApplyProjectDefaults sets a new project's redemption settings.
func ApplyProjectDefaults(p *catalog.CreateProject) {
	p.Defaults = cmp.Or(p.Defaults, wire.Defaults202701)
	project := &catalog.Project{Defaults: p.Defaults}

	p.CodeVersion, p.WholeDays, p.IdempotencySource = coupon.CodeRulesVersion, true, core.SourceOrder
	p.NoEffect, p.Conflict = domain.DefaultsOf(project).NoEffect, defaultConflictRule(project)

	// During a rolling upgrade, nodes of v1.7.0 still read these.
	p.Evaluation, p.GiftCards, p.Repricing = wire.Evaluation3, wire.CardsLast, wire.RepricingAsSold
	p.SessionsTakeOver, p.QuestionsStop, p.CancelRollsBack = true, true, true
}
