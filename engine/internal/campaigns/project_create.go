package campaigns

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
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
	p.Defaults = domain.StoredDefaults(p.Defaults)
	defaults := domain.DefaultsOf(&catalog.Project{Defaults: p.Defaults})

	p.CodeVersion, p.WholeDays, p.IdempotencySource = coupon.CodeRulesVersion, true, core.SourceOrder
	p.NoEffect, p.Repricing, p.CancelRollsBack = defaults.NoEffect, defaults.Repricing, defaults.CancelRollsBack
	p.Evaluation, p.GiftCards = wire.Evaluation3, wire.CardsLast
	p.SessionsTakeOver, p.QuestionsStop = true, true
	p.Conflict = defaultConflictRule(&catalog.Project{Defaults: p.Defaults, Evaluation: p.Evaluation})
}
