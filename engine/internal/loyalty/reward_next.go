package loyalty

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// NextReward is the cheapest reward for which a member has too few points; if she has enough for all, the dearest. nil: the
// program has none with a price.
func (e *Loyalty) NextReward(ctx context.Context, c *core.Call, card *shard.CodeView) (next *wire.WalletReward, err error) {
	has, err := e.offers.PointsTogether(ctx, c, card)
	if err != nil {
		return nil, err
	}
	tier, err := e.tierOf(ctx, c, card, nil)
	if err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	for _, d := range v.DocumentsOfCampaign(card.Campaign) {
		if d.Kind != catalog.DocumentAssignment {
			continue
		}
		price, ok := e.offers.Rewards.Of(d)
		if !ok || price.Points == 0 {
			continue
		}
		costs := tier.Costs(v, d, price.Points)
		if next == nil || costs > next.Points && next.Missing == 0 || costs > has && costs < next.Points {
			next = &wire.WalletReward{Name: e.offers.RenderReward(v, v.Document(d.Parent)).Name, Points: costs, Missing: max(costs-has, 0)}
		}
	}
	return next, nil
}
