package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/wire"
)

// Explain traces every check of a redemption with its actual and expected values, at the current or
// requested time. It writes nothing.
func (svc *Service) Explain(ctx context.Context, c core.Call, req *wire.ExplainRequest) (*wire.ExplainResponse, error) {
	out, err := svc.explain(ctx, &c, req)
	if err == nil && out.Key == wire.KeyNotFound {
		svc.domain.Hooks.Guesses.UnknownCode(&c)
	}
	return out, err
}

// explain lists the checks per code. Those of a single code are returned at the top level.
func (svc *Service) explain(ctx context.Context, c *core.Call, req *wire.ExplainRequest) (*wire.ExplainResponse, error) {
	val := svc.newValidation(c, req)
	defer val.Release()
	val.assume.Simulation, val.explains = true, true
	if err := val.validate(ctx); err != nil {
		return nil, err
	}
	ev := val.result
	check, worst := ev.Declined()
	out := &wire.ExplainResponse{Object: "explanation", Valid: check == nil, Now: wire.Time(ev.Input.Now), Checks: []wire.ExplainCheck{}}
	if check != nil {
		out.Key = check.Outcome.Key()
	} else {
		order, err := val.steps().RenderFinal()
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		out.Order = order
		val.renderOffers(val.steps(), order)
	}
	for _, p := range pricing.InResponseOrder(ev.Sequence, ev.Sequence) {
		if !p.IsAutomatic() {
			out.Redeemables = append(out.Redeemables, val.Describer().ExplainCode(p))
		}
	}
	out.Promotions = val.Describer().ExplainPromotions()
	if len(ev.Sequence) == 1 && !val.automatic.enabled {
		one := &out.Redeemables[0]
		out.Code, out.Checks, out.Gift, out.LoyaltyCard, out.Redeemables = one.Code, append(out.Checks, one.Checks...), one.Gift, one.LoyaltyCard, nil
		out.Lacks, out.Terms = one.Lacks, one.Terms
	} else if worst != nil {
		out.Code = worst.Requested.ID
	}
	return out, nil
}
