package campaigns

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/feature"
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

// ApplyProjectDefaults sets a new project's redemption settings to the latest that every node supports.
func (svc *Service) ApplyProjectDefaults(ctx context.Context, p *catalog.CreateProject) error {
	p.CodeVersion, p.WholeDays, p.IdempotencySource = coupon.CodeRulesVersion, true, core.SourceOrderSource
	p.Defaults = domain.StoredDefaults(p.Defaults)
	defaults := domain.DefaultsOf(&catalog.Project{Defaults: p.Defaults})
	p.NoEffect, p.Repricing, p.CancelRollsBack = defaults.NoEffect, defaults.Repricing, defaults.CancelRollsBack
	ordersEnabled, err := svc.redemption.OrdersEnabled(ctx)
	if ordersEnabled {
		p.IdempotencySource, p.Evaluation, p.GiftCards = core.SourceOrder, wire.EvaluationOfGoods, wire.CardsLast
		p.SessionsTakeOver = true
	}
	if err != nil {
		return err
	}
	active, err := svc.core.TryActivate(ctx, &core.Call{}, feature.Evaluation3)
	if active {
		p.Evaluation = wire.Evaluation3
		p.QuestionsStop = true
		p.Conflict = defaultConflictRule(&catalog.Project{Defaults: p.Defaults, Evaluation: p.Evaluation})
	}
	return err
}
