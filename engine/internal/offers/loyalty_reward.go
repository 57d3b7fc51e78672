package offers

import (
	"encoding/binary"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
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
func (ld *loader) loadReward(p *redeemable) *pricedReward {
	d, ok := ld.View.DocumentByRef(ld.project.Ordinal, catalog.DocumentAssignment, AssignmentKey(p.requested.Reward.ID, p.campaign.ID))
	if !ok {
		return nil
	}
	price, ok := ld.E.Rewards.Of(d)
	reward, known := ld.E.Rewards.Of(ld.View.Document(d.Parent))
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
		given, ok := ld.View.CampaignByRef(ld.project.Ordinal, reward.Campaign)
		if !ok || !CanIssueRewards(given, ld.Now) || p.Look.View.Holder == (coupon.ID{}) {
			return nil
		}
		out.campaign = given.Ordinal
	}
	return out
}

// withReward appends the reward's assignment and campaign to details.
func (p *part) withReward(details []byte) []byte {
	if p.reward == nil {
		return details
	}
	b := binary.LittleEndian.AppendUint32(nil, p.reward.assignment)
	return shard.AppendDetail(details, shard.TagReward, binary.LittleEndian.AppendUint32(b, p.reward.campaign))
}

// RewardCampaign returns the ID of the reward's campaign at the time of the redemption, or "".
func (svc *Offers) RewardCampaign(v catalog.View, red *shard.Record) string {
	if b := shard.DetailOf(red.Details, shard.TagReward); len(b) == 8 {
		if c := v.Campaign(binary.LittleEndian.Uint32(b[4:])); c != nil {
			return c.ID
		}
		return ""
	}
	_, reward := rewardFor(v, red) // early records do not store it
	if content, ok := svc.Rewards.Of(reward); ok {
		return content.Campaign
	}
	return ""
}

// rewardFor returns a redemption's reward, or nil if it was deleted.
func rewardFor(v catalog.View, red *shard.Record) (assignment, reward *catalog.Document) {
	b := shard.DetailOf(red.Details, shard.TagReward)
	if len(b) < 4 {
		return nil, nil
	}
	if assignment = v.Document(binary.LittleEndian.Uint32(b)); assignment == nil {
		return nil, nil
	}
	return assignment, v.Document(assignment.Parent)
}

// RewardOf renders a redemption's reward, with its code if issued.
func (svc *Offers) RewardOf(v catalog.View, red *shard.Record) *wire.Raw {
	assignment, reward := rewardFor(v, red)
	if reward == nil {
		return nil
	}
	out := wire.RedeemedReward{Reward: *svc.RenderReward(v, reward), AssignmentID: assignment.ID}
	if campaign := svc.RewardCampaign(v, red); campaign != "" && red.ID != (coupon.ID{}) {
		for _, code := range svc.RewardCodes(red.Project, campaign, svc.RedemptionID(red.ID)) {
			var l shard.Look
			svc.core.ShardOf(code.Slot).State.Look(&shard.Query{Project: red.Project, ByPlace: true, Slot: code.Slot, Ordinal: code.Ordinal}, &l)
			out.Voucher = svc.RenderVoucher(v, &l.View)
		}
	}
	text, err := json.Marshal(&out)
	if err != nil {
		return nil
	}
	raw := wire.Raw(text)
	return &raw
}

// PublicationSource returns the shard key of a named publication.
func (svc *Offers) PublicationSource(g *core.ShardGroup, p *catalog.Project, campaign, name string) coupon.Hash {
	h := svc.core.Secret.Hash(p.ID, coupon.DomainName, []byte("publication\x00"+campaign+"\x00"+name))
	return inSlot(h, svc.core.FormerSlot(h.Lo, func(slot uint16) bool {
		_, exists := g.State.PublicationNamed(inSlot(h, slot))
		return exists
	}, svc.core.SlotIn(g, h.Lo)))
}

// RewardCodes returns the codes issued for a redemption.
func (svc *Offers) RewardCodes(project uint32, campaign, redemption string) []shard.CodePlace {
	p := svc.core.Catalog.View().Project(project)
	for _, g := range svc.core.Shards { // names are per shard
		var rec shard.Record
		if id, ok := g.State.PublicationNamed(svc.PublicationSource(g, p, campaign, redemption)); ok {
			if ok, err := Event(g, id, &rec); ok && err == nil {
				return shard.Published(nil, &rec)
			}
		}
	}
	return nil
}

// CanIssueRewards reports whether a campaign can issue reward codes at a time.
func CanIssueRewards(m *catalog.Campaign, now int64) bool {
	return m.Active && (m.End == 0 || now < m.End)
}
