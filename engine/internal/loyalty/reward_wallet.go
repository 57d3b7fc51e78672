package loyalty

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// WalletProgram returns a member's tier and currently available rewards for the customer portal.
func (ly *Loyalty) WalletProgram(ctx context.Context, c *core.Call, card *tables.CodeView) (*wire.WalletProgram, error) {
	has, err := ly.redemption.PooledPoints(ctx, c, card)
	if err != nil {
		return nil, err
	}
	ladder, err := ly.ladderOf(ctx, c, card, nil)
	if err != nil {
		return nil, err
	}
	v, out := ly.core.Catalog.View(), &wire.WalletProgram{Rewards: []wire.WalletReward{}}
	tier := ladder.After(0)
	if tier != nil {
		out.Tier = tier.Name
	}
	for _, d := range v.DocumentsOfCampaign(card.Campaign) {
		if d.Kind != catalog.DocumentAssignment {
			continue
		}
		price, ok := ly.domain.Rewards.Of(d)
		reward, known := ly.domain.Rewards.Of(v.Document(d.Parent))
		if !ok || !known {
			continue
		}
		if home, err := money.ParseCurrency(v.Project(card.Project).Currency); err == nil && reward.Coin != nil {
			out.Pays = wire.Some(max(out.Pays.Value, pricing.PointsValue(reward.Coin, home, has)))
		}
		given, exists := v.CampaignByRef(card.Project, reward.Campaign)
		if price.Points == 0 || reward.Campaign != "" && (!exists || !redemption.CanIssueRewards(given, ly.core.Clock.UnixMilli())) {
			continue
		}
		costs := tier.Costs(v, d, price.Points)
		shown := ly.domain.RenderReward(v, v.Document(d.Parent))
		out.Rewards = append(out.Rewards, wire.WalletReward{ID: shown.ID, Name: shown.Name, Points: costs,
			Missing: max(costs-has, 0), CampaignID: reward.Campaign, InTier: ladder.PriceAhead(v, d, price.Points, has)})
	}
	slices.SortStableFunc(out.Rewards, func(a, b wire.WalletReward) int { return cmp.Compare(a.Points, b.Points) })
	return out, nil
}
