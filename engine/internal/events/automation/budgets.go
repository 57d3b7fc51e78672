package automation

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A budget is a campaign-wide limit. Each threshold is reported once per period and limit value,
// and only the highest reached. The leader polls the counters, so redemptions do no extra work.

// budgetCache avoids campaign scans while idle and history lookups for reported thresholds.
type budgetCache struct {
	at       uint64 // sum of all log positions
	reported map[string]bool
}

// reportedMax bounds the cache, at about 100 bytes per entry.
const reportedMax = 10_000

func (p *project) watchBudgets(ctx context.Context, a *automations) error {
	on, ok := a.Kinds[wire.AutomationBudget]
	at := p.core.Catalog.View().Index()
	for _, g := range p.core.Shards {
		at += g.State.LastSeq()
	}
	if !ok || at == p.budgets.at {
		return nil
	}
	err := p.eachBudget(ctx, func(name string, m *catalog.Campaign, l *wire.LimitUsage) error {
		if err := p.countMessage(ctx, a, name); err != nil {
			return err
		}
		measure, limit := measureOf(l)
		return p.recordAction(ctx, name, &journal.Deed{Event: wire.EventBudget, Channel: on.Channel, Campaign: m.Ordinal, Amount: l.Used, Most: limit, Text: measure})
	})
	if err == nil {
		p.budgets.at = at
	}
	return err
}

func measureOf(l *wire.LimitUsage) (measure string, limit int64) {
	measure = wire.MeasureRedemptions
	switch {
	case l.DiscountAmount.Set:
		measure = wire.MeasureDiscountAmount
	case l.GiftAmount.Set:
		measure = wire.MeasureGiftAmount
	case l.OrderAmount.Set:
		measure = wire.MeasureOrderAmount
	case l.Units.Set:
		measure = wire.MeasureUnits
	case l.Customers.Set:
		measure = wire.MeasureCustomers
	}
	return measure, cmp.Or(l.Redemptions.Value, l.DiscountAmount.Value, l.GiftAmount.Value, l.OrderAmount.Value, l.Units.Value, l.Customers.Value)
}

// eachBudget visits the budgets of live campaigns with an unreported threshold, passing the action name.
func (p *project) eachBudget(ctx context.Context, visit func(name string, m *catalog.Campaign, l *wire.LimitUsage) error) error {
	for m := range p.core.Catalog.View().LiveCampaigns(p.ordinal) {
		if !slices.ContainsFunc(m.Limits, func(l catalog.Limit) bool { return l.Scope == wire.ScopePerCampaign }) {
			continue
		}

		for _, l := range p.redemption.LimitsUsed(ctx, &p.call, p.settings(), m) {
			name, err := p.unreportedThreshold(m, &l)
			if name != "" {
				err = visit(name, m, &l)
			}
			if err != nil {
				return err
			}
		}
	}

	return nil
}

// unreportedThreshold returns the action name for the threshold reached, or "" if there is none or it or a
// higher one was reported.
func (p *project) unreportedThreshold(m *catalog.Campaign, l *wire.LimitUsage) (name string, err error) {
	measure, limit := measureOf(l)
	reached := reports.BudgetStep(l.Used, limit)
	nameOf := func(step int64) string {
		return fmt.Sprintf("%s %d %s %s %d %d %d", wire.AutomationBudget, m.Ordinal, measure, l.Period, int64(l.Until), limit, step)
	}
	if reached == 0 || p.budgets.reported[nameOf(reached)] {
		return "", nil
	}
	for _, step := range reports.BudgetSteps {
		if step < reached {
			break
		}
		d, err := p.findAction(nameOf(step))
		if err != nil {
			return "", err
		}
		if d != nil {
			if p.budgets.reported == nil || len(p.budgets.reported) >= reportedMax {
				p.budgets.reported = map[string]bool{}
			}
			p.budgets.reported[nameOf(reached)] = true
			return "", nil
		}
	}
	return nameOf(reached), nil
}
