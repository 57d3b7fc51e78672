package redemption

import (
	"context"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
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
	val.assume.Simulation = true
	if err := val.validate(ctx); err != nil {
		return nil, err
	}
	ev := val.Evaluation
	check, worst := ev.Declined()
	out := &wire.ExplainResponse{Object: "explanation", Valid: check == nil, Now: wire.Time(ev.Now), Checks: []wire.ExplainCheck{}}
	if check != nil {
		out.Key = check.Outcome.Key()
	} else {
		order, err := ev.steps().RenderFinal()
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		out.Order = order
		ev.renderOffers(ev.steps(), order)
	}
	for _, p := range inResponseOrder(ev.sorted, ev.sorted) {
		if !p.automatic {
			out.Redeemables = append(out.Redeemables, ev.explainCode(p))
		}
	}
	out.Promotions = ev.explainPromotions()
	if len(ev.sorted) == 1 && !ev.automatic.enabled {
		one := &out.Redeemables[0]
		out.Code, out.Checks, out.Gift, out.LoyaltyCard, out.Redeemables = one.Code, append(out.Checks, one.Checks...), one.Gift, one.LoyaltyCard, nil
		out.Lacks, out.Terms = one.Lacks, one.Terms
	} else if worst != nil {
		out.Code = worst.requested.ID
	}
	return out, nil
}

func (ev *Evaluation) explainCode(p *Part) wire.ExplainedRedeemable {
	out := wire.ExplainedRedeemable{Code: p.requested.ID, Valid: p.skip == "" && !p.check.Refuses, Key: p.skip, Terms: ev.renderTerms(p)}
	if p.skip != "" && !p.check.Refuses {
		return out
	}
	var checks []shard.Check
	shard.ExaminePart(&p.Look.View, &p.facts, &p.use, p.adjustedCounters, func(c shard.Check) { checks = append(checks, c) })
	own := len(checks) - len(p.usages)
	for i := range checks {
		if i > 0 && checks[i-1].Outcome == coupon.RedemptionRules {
			out.Checks = ev.explainRules(p, out.Checks)
		}
		one := explainCheck(&checks[i])
		if checks[i].Outcome == coupon.CurrencyMismatch && checks[i].Refuses {
			one.Actual = ev.currencyMismatchDetails(p)
		}
		if checks[i].Outcome == coupon.RedemptionRules && p.wrongStore {
			one.Name, one.Wanted = "branch", ev.validStoresMessage(p.Campaign)
		}
		if i >= own {
			l := p.limits[i-own]
			if l.Most == countOnly {
				continue // reported with its rule
			}
			one.Name = checks[i].Outcome.String() + "_" + strings.Trim(l.Scope+"_"+l.Period, "_")
			if domain.IsAmount(l.Measure) {
				one.Actual = strconv.FormatInt(checks[i].Actual, 10) + " taken"
				one.Unit, one.ActualNumber, one.WantedNumber = wire.UnitAmount, wire.Some(checks[i].Actual), wire.Some(l.Most)
				one.Wanted = "at most " + strconv.FormatInt(l.Most, 10) + " with " + strconv.FormatInt(p.usages[i-own].Cost(&p.use), 10) + " more"
			}
		}
		out.Checks = append(out.Checks, one)
	}
	if p.check.Refuses {
		out.Key, out.Lacks = p.check.Outcome.Key(), ev.UnmetRequirements(p, p.check.Outcome)
	} else {
		offer := ev.renderResult(nil, p)
		out.Gift, out.LoyaltyCard, out.Amount = offer.Gift, offer.LoyaltyCard, p.use.Applied
		if offer.Gift != nil {
			out.Amount = offer.Gift.Credits
		}
	}
	return out
}

func explainCheck(c *shard.Check) wire.ExplainCheck {
	out := wire.ExplainCheck{Name: checkName(c), Key: c.Outcome.Key(), Passed: wire.Some(!c.Refuses)}
	count := func(unit string, boundless bool) {
		out.Unit, out.ActualNumber = unit, wire.Some(c.Actual)
		if !boundless {
			out.WantedNumber = wire.Some(c.Wanted)
		}
	}
	switch c.Outcome {
	case coupon.VoucherNotActive, coupon.VoucherExpired:
		out.Actual, out.Wanted = formatInstant(c.Actual), formatInstant(c.Wanted)
		count(wire.UnitTime, c.Wanted == shard.AlwaysFrom || c.Wanted == shard.AlwaysUntil)
	case coupon.QuantityExceeded:
		out.Actual, out.Wanted = strconv.FormatInt(c.Actual, 10)+" used", formatLimit(c)
		// counted only under a limit
		if count(wire.UnitUses, isUnlimited(c)); isUnlimited(c) && c.Scope == shard.ScopeCustomer {
			out.Actual, out.ActualNumber = "not counted", wire.Opt[int64]{}
		}
	case coupon.GiftAmountExceeded, coupon.PointsExceeded:
		out.Actual = "balance " + strconv.FormatInt(c.Actual, 10)
		out.Wanted = strconv.FormatInt(c.Wanted, 10)
		if count(wire.UnitAmount, false); c.Outcome == coupon.PointsExceeded {
			out.Unit = wire.UnitPoints
		}
	case coupon.CurrencyMismatch:
		out.Actual, out.Wanted = coupon.Currency(c.Actual).String(), coupon.Currency(c.Wanted).String()
	case coupon.VoucherDisabled:
		out.Actual = disabledDetails(c.Scope)
	}
	return out
}

func checkName(c *shard.Check) string {
	if c.Outcome == coupon.OK {
		return "evaluation"
	}
	if c.Scope == shard.ScopeCustomer {
		return c.Outcome.String() + "_by_customer"
	}
	return c.Outcome.String()
}

func isUnlimited(c *shard.Check) bool {
	return c.Wanted == shard.Unlimited || c.Scope == shard.ScopeCustomer && c.Wanted == 0
}

func formatLimit(c *shard.Check) string {
	if isUnlimited(c) {
		return "unlimited"
	}
	return "fewer than " + strconv.FormatInt(c.Wanted, 10)
}

func formatInstant(ms int64) string {
	if ms == shard.AlwaysFrom || ms == shard.AlwaysUntil {
		return "any time"
	}
	return coupon.FormatInstant(ms)
}
