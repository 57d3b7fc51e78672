package loyalty

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Coin rewards let members pay with points. Package redemption redeems them.

// ratioMax bounds both terms of the exchange rate to prevent overflow.
const ratioMax = 1_000_000_000

// paysWithPoints treats {} as unset, as SDKs send it.
func paysWithPoints(q *wire.RewardParameters) bool {
	return q != nil && q.Coin != nil && *q.Coin != wire.RewardCoin{}
}

func setCoin(c *core.Call, r *domain.RewardContent, q *wire.RewardParameters) error {
	exchangeRatio, points := int64(q.Coin.ExchangeRatio.Value), q.Coin.PointsRatio.Or(1)
	switch {
	case q.Campaign != nil || q.Product != nil:
		return core.Field(c, wire.KeyInvalidPayload, "parameters.coin", "cannot be combined with campaign or product")
	case exchangeRatio < 1 || exchangeRatio > ratioMax*100:
		return core.Field(c, wire.KeyInvalidPayload, "parameters.coin.exchange_ratio", "must be from 0.01 to 1,000,000,000: the value of the points")
	case points < 1 || points > ratioMax:
		return core.Field(c, wire.KeyInvalidPayload, "parameters.coin.points_ratio", "must be from 1 to 1,000,000,000")
	}
	r.Coin = &wire.RewardCoin{ExchangeRatio: q.Coin.ExchangeRatio, PointsRatio: wire.Some(points)}
	return nil
}

func (ly *Loyalty) isCoin(reward *catalog.Document) bool {
	r, ok := ly.domain.Rewards.Of(reward)
	return ok && r.Coin != nil
}
