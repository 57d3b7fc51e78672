package bench

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/wire"
)

type qualify struct{ campaigns uint64 }

const qualifyCampaigns = 200

func (s *qualify) prepare(ctx context.Context, b *bench) error {
	s.campaigns = min(orElse(b.Codes, qualifyCampaigns), qualifyCampaigns)
	var sets []*Set
	for i := range s.campaigns {
		sets = append(sets, b.newSet(fmt.Sprintf("offer-%d", i+1), 0))
	}
	if b.Target.Admin == nil || b.Target.Address == "" {
		return errNeedsAdmin
	}
	b.Say("creating %d promotion campaigns", s.campaigns)
	for i, set := range sets {
		off := &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some(int64(1 + i))}
		req := &wire.CampaignCreate{Name: set.Campaign, CampaignType: wire.CampaignPromotion, Promotion: &wire.PromotionTiers{
			Tiers: []wire.PromotionTierCreate{{Name: set.Campaign, Action: &wire.PromotionAction{Discount: off}}}}}
		req.Limits = []wire.CampaignLimit{{Scope: wire.ScopePerCustomerPerCampaign, Redemptions: wire.Some[int64](3)}}
		if err := b.Target.Admin.CreateCampaign(ctx, req); err != nil {
			return fmt.Errorf("create campaign %s: %w", set.Campaign, err)
		}
	}
	return nil
}

func (s *qualify) run(ctx context.Context, b *bench, run int) error {
	shape := b.shape()
	shape.Customers = true
	_, err := b.runPhase(ctx, &phase{label: "qualify", load: b.Load, shape: shape,
		script: func(int, *Ledger) Script { return &carts{keys: &b.keys} }}, run)
	return err
}

func (s *qualify) conclude(b *bench) {
	b.report.Figures = append(b.report.Figures, Figure{Name: "campaigns that run", Value: float64(s.campaigns)})
}

type carts struct{ keys *Counter }

// Next qualifies a new customer.
func (s *carts) Next(op *Op) bool {
	op.Kind, op.Customer = Qualify, s.keys.take(1)
	return true
}

// Done implements Script.
func (s *carts) Done(*Op, *Verdict) bool { return false }
