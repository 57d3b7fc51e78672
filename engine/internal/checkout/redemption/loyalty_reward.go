package redemption

import (
	"context"
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A reward redemption stores the assignment that it paid for. The reward's code is a publication
// named after the redemption, so it is issued once, by the request or the loyalty worker. It is
// disabled when the points are refunded.

// loadReward returns the requested reward in the card's program, or nil if it is unavailable.
func (ld *loader) loadReward(p *loadedCode) *pricing.Reward {
	d, ok := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentAssignment, domain.AssignmentKey(p.Requested.Reward.ID, p.Campaign.ID))
	if !ok {
		return nil
	}

	return ld.assignedReward(p, d)
}

// assignedReward returns the reward of an assignment, or nil if it is unavailable.
func (ld *loader) assignedReward(p *loadedCode, d *catalog.Document) *pricing.Reward {
	price, ok := ld.Service.domain.Rewards.Of(d)
	reward, known := ld.Service.domain.Rewards.Of(ld.View.Document(d.Parent))
	if !ok || !known {
		return nil
	}
	out := &pricing.Reward{Assignment: d.Ordinal, Points: price.Points}
	if reward.Coin != nil {
		if ld.replaces != nil {
			return nil
		}
		out.Points, out.Coin, out.ByBalance = 0, reward.Coin, true
	}
	if reward.Campaign != "" {
		given, ok := ld.View.CampaignByRef(ld.Project.Ordinal, reward.Campaign)
		if !ok || !CanIssueRewards(given, ld.Now) || p.Look.View.Holder == (coupon.ID{}) {
			return nil
		}
		out.Campaign = given.Ordinal
	}
	return out
}

// buysInPortal reports whether the signed-in owner of a card requests a reward.
func (ld *loader) buysInPortal(p *loadedCode) bool {
	shopper := core.AsShopper(ld.Call)

	return shopper != nil && shopper.InPortal && p.Requested.Reward.ID != ""
}

// isSoldInPortal reports whether a priced reward costs what the customer saw, and issues a code. Any other reward
// is handed over at a register.
func isSoldInPortal(p *loadedCode) bool {
	return p.Reward != nil && p.Reward.Campaign != 0 && p.Reward.Points == p.Requested.Reward.Points.Value
}

// checkPointsHaveUse rejects points that could pay for the order, but would only be spent for lack of the
// reward's ID. Those beside a discount code are its price.
func (ld *loader) checkPointsHaveUse() error {
	for i := range ld.named() {
		code := &ld.Codes[i]
		if reward := code.Requested.Reward; reward.Points.Value == 0 || reward.ID != "" || code.Campaign == nil {
			continue
		}

		order := ld.effectiveOrder()
		hasPrice := order != nil && (order.Amount.Set || len(order.Items) > 0)
		isRecorded := ld.req.Sold || ld.paidQuote != nil || ld.replaces != nil

		if hasPrice && !isRecorded && !ld.namesDiscountCode() && len(ld.paymentRewards(code)) > 0 {
			return core.Field(ld.Call, wire.KeyInvalidPayload, "reward.id", "is required to pay an order with points. To only spend them, omit the order")
		}
	}

	return nil
}

// withReward appends the reward's assignment and campaign to details.
func withReward(p *pricing.Verdict, details []byte) []byte {
	if p.Held != nil {
		return journal.AppendDetail(details, journal.TagReward, journal.DetailOf(p.Held.Record.Details, journal.TagReward))
	}
	if p.Reward == nil {
		return details
	}
	b := binary.LittleEndian.AppendUint32(nil, p.Reward.Assignment)
	return journal.AppendDetail(details, journal.TagReward, binary.LittleEndian.AppendUint32(b, p.Reward.Campaign))
}

// CanIssueRewards reports whether a campaign can issue reward codes at a time.
func CanIssueRewards(m *catalog.Campaign, now int64) bool {
	return m.Active && (m.End == 0 || now < m.End)
}

func (ld *loader) priceByTier(ctx context.Context, p *loadedCode) error {
	if p.Reward == nil || p.PaysWithPoints() {
		return nil
	}
	tier, err := ld.Service.domain.CurrentTier(ctx, ld.Call, ld.View, &p.Look.View)
	if tier != nil {
		p.Reward.Points, p.Reward.ByBalance = tier.Costs(ld.View, ld.View.Document(p.Reward.Assignment), p.Reward.Points), true
	}
	return err
}
