package loyalty

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// tierOf returns a card's tier now, or just before cause, reflecting all acknowledged writes. A nil
// card has none.
func (ly *Loyalty) tierOf(ctx context.Context, c *core.Call, card *tables.CodeView, cause *journal.Record) (*domain.LoyaltyTier, error) {
	ladder, err := ly.ladderOf(ctx, c, card, cause)
	return ladder.After(0), err
}

func (ly *Loyalty) ladderOf(ctx context.Context, c *core.Call, card *tables.CodeView, cause *journal.Record) (*domain.Ladder, error) {
	if card == nil {
		return nil, nil
	}
	v := ly.core.Catalog.View()
	if tiers, err := ly.domain.LoyaltyTiersAt(v, card, cause); len(tiers) == 0 || err != nil {
		return nil, err
	}
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}
	return ly.domain.LadderOf(c, v, card, cause)
}

// applyTier applies the card's tier to a rule's points.
func (ly *Loyalty) applyTier(ctx context.Context, c *core.Call, card *tables.CodeView, rule *catalog.Document, cause *journal.Record, points int64) (int64, error) {
	if points == 0 {
		return 0, nil
	}
	tier, err := ly.tierOf(ctx, c, card, cause)
	return tier.Earns(rule, points), err
}

// MemberTiers lists the tier that a member is in, or none.
func (ly *Loyalty) MemberTiers(ctx context.Context, c core.Call, member string) (*wire.List[wire.LoyaltyTier], error) {
	l, err := ly.vouchers.FindMember(ctx, &c, "", member)
	if err != nil {
		return nil, err
	}
	tier, err := ly.tierOf(ctx, &c, &l.View, nil)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.LoyaltyTier](wire.ListData)
	if tier != nil {
		out.Data, out.Total = append(out.Data, ly.renderTier(ly.core.Catalog.View(), tier.Document)), 1
	}
	return out, nil
}

// TierEarningRules lists a program's earning rules as they apply in a tier. Proportional rules keep
// their rate, since the multiplier applies to the result.
func (ly *Loyalty) TierEarningRules(ctx context.Context, c core.Call, program, id string, p queries.Page) (*wire.List[wire.EarningRule], error) {
	t, err := ly.findTier(ctx, &c, program, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return lists.ListDocuments(ctx, ly.lists, &c, earningRuleKind, p, wire.ListData, func(d *catalog.Document) bool { return d.Campaign == t.Campaign },
		func(v catalog.View, d *catalog.Document) wire.EarningRule {
			out := *ly.domain.RenderEarningRule(v, d)
			if m, ok := t.EarningRules[d.ID]; ok {
				out.TierMapping = &m
				if m.Type == wire.MappingCustom || out.Loyalty.Type == wire.EarnFixed {
					out.Loyalty = wire.EarnedPoints{Type: wire.EarnFixed, Points: wire.Some(t.Earns(d, out.Loyalty.Points.Or(1)))}
				}
			}
			return out
		})
}

// TierRewards lists a program's rewards at a tier's prices.
func (ly *Loyalty) TierRewards(ctx context.Context, c core.Call, program, id string, p queries.Page) (*wire.List[wire.MemberReward], error) {
	t, err := ly.findTier(ctx, &c, program, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return lists.ListDocuments(ctx, ly.lists, &c, assignKind, p, wire.ListData, func(d *catalog.Document) bool { return d.Campaign == t.Campaign },
		func(v catalog.View, d *catalog.Document) wire.MemberReward {
			return ly.renderTierReward(v, t, d, "loyalty_tier_reward")
		})
}

// renderTierReward shows a reward with its price in a tier.
func (ly *Loyalty) renderTierReward(v catalog.View, t *domain.LoyaltyTier, assignment *catalog.Document, object string) wire.MemberReward {
	out := wire.MemberReward{Reward: *ly.domain.RenderReward(v, v.Document(assignment.Parent)), Assignment: *ly.renderAssignment(v, assignment), Object: object}
	price := &out.Assignment.Parameters.Loyalty.Points
	price.Value = t.Costs(v, assignment, price.Value)
	return out
}
