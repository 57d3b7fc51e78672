package loyalty

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// WalletProgram lists the rewards that have a price, as the member with a card sees them on her page.
func (e *Loyalty) WalletProgram(ctx context.Context, c *core.Call, card *shard.CodeView) (*wire.WalletProgram, error) {
	has, err := e.offers.PointsTogether(ctx, c, card)
	if err != nil {
		return nil, err
	}
	tier, err := e.tierOf(ctx, c, card, nil)
	if err != nil {
		return nil, err
	}
	v, all := e.core.Catalog.View(), []wire.WalletReward{}
	for _, d := range v.DocumentsOfCampaign(card.Campaign) {
		if d.Kind != catalog.DocumentAssignment {
			continue
		}
		if price, ok := e.offers.Rewards.Of(d); ok && price.Points > 0 {
			costs := tier.Costs(v, d, price.Points)
			all = append(all, wire.WalletReward{Name: e.offers.RenderReward(v, v.Document(d.Parent)).Name, Points: costs, Missing: max(costs-has, 0)})
		}
	}
	slices.SortStableFunc(all, func(a, b wire.WalletReward) int { return cmp.Compare(a.Points, b.Points) })
	return &wire.WalletProgram{Rewards: all}, nil
}
