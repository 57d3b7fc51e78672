package redemption

import (
	"context"
	"encoding/binary"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A reward redemption stores the assignment that it paid for. The reward's code is a publication
// named after the redemption, so it is issued once, by the request or the loyalty worker. It is
// disabled when the points are refunded.

type pricedReward struct {
	assignment uint32
	campaign   uint32 // issues the reward; 0 for a product
	points     int64
	coin       *wire.RewardCoin // exchange rate; nil for a fixed price
	// byBalance is set if points depends on the balance and must be recomputed when that changes.
	byBalance bool
}

// loadReward returns the requested reward in the card's program, or nil if it is unavailable.
func (ld *loader) loadReward(p *loadedCode) *pricedReward {
	d, ok := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentAssignment, domain.AssignmentKey(p.requested.Reward.ID, p.Campaign.ID))
	if !ok {
		return nil
	}
	price, ok := ld.Service.domain.Rewards.Of(d)
	reward, known := ld.Service.domain.Rewards.Of(ld.View.Document(d.Parent))
	if !ok || !known {
		return nil
	}
	out := &pricedReward{assignment: d.Ordinal, points: price.Points}
	if reward.Coin != nil {
		if ld.replaces != nil {
			return nil
		}
		out.points, out.coin, out.byBalance = 0, reward.Coin, true
	}
	if reward.Campaign != "" {
		given, ok := ld.View.CampaignByRef(ld.Project.Ordinal, reward.Campaign)
		if !ok || !CanIssueRewards(given, ld.Now) || p.Look.View.Holder == (coupon.ID{}) {
			return nil
		}
		out.campaign = given.Ordinal
	}
	return out
}

// withReward appends the reward's assignment and campaign to details.
func (p *Part) withReward(details []byte) []byte {
	if p.previous != nil {
		return shard.AppendDetail(details, shard.TagReward, shard.DetailOf(p.previous.rec.Details, shard.TagReward))
	}
	if p.reward == nil {
		return details
	}
	b := binary.LittleEndian.AppendUint32(nil, p.reward.assignment)
	return shard.AppendDetail(details, shard.TagReward, binary.LittleEndian.AppendUint32(b, p.reward.campaign))
}

// CanIssueRewards reports whether a campaign can issue reward codes at a time.
func CanIssueRewards(m *catalog.Campaign, now int64) bool {
	return m.Active && (m.End == 0 || now < m.End)
}

func (ld *loader) priceByTier(ctx context.Context, p *loadedCode) error {
	if p.reward == nil || p.paysWithPoints() {
		return nil
	}
	tier, err := ld.Service.domain.CurrentTier(ctx, ld.Call, ld.View, &p.Look.View)
	if tier != nil {
		p.reward.points, p.reward.byBalance = tier.Costs(ld.View, ld.View.Document(p.reward.assignment), p.reward.points), true
	}
	return err
}
