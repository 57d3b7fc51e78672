package offers

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Default is the embedding program's own call on the project default, with all
// rights.
func (e *Offers) Default() core.Call {
	p, _ := e.core.Catalog.View().ProjectByRef(DefaultProject)
	return core.Call{Caller: core.Caller{Project: p.Ordinal, Role: core.RoleAdmin}}
}

func (e *Offers) MayAdminister(ctx context.Context, c *core.Call) error {
	if err := e.core.Admit(ctx, c, core.RoleAdmin); err != nil {
		return err
	}
	return core.StillAllowed(c, e.core.Catalog.View())
}

const DefaultProject = "default"

// NewProject fills in how a project redeems that is made now: as far as every node knows it.
func (e *Offers) NewProject(ctx context.Context, p *catalog.CreateProject) error {
	p.CodeVersion, p.WholeDays, p.IdempotencySource = coupon.CodeRulesVersion, true, core.SourceOrderSource
	p.Defaults = DefaultsKept(p.Defaults)
	p.NoEffect = DefaultsOf(&catalog.Project{Defaults: p.Defaults}).NoEffect
	known, err := e.sparesOrders(ctx)
	if known {
		p.IdempotencySource, p.Evaluation, p.GiftCards = core.SourceOrder, wire.EvaluationOfGoods, wire.CardsLast
		p.SessionsTakeOver = true
	}
	if err != nil {
		return err
	}
	active, err := e.core.HasVersion(ctx, &core.Call{}, catalog.Format4)
	if active {
		p.Evaluation = wire.Evaluation3
		p.QuestionsStop = true
	}
	return err
}
