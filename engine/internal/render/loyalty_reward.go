package render

import (
	"encoding/binary"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// RewardCampaign returns the ID of the reward's campaign at the time of the redemption, or "".
func (svc *Service) RewardCampaign(v catalog.View, red *journal.Record) string {
	if b := journal.DetailOf(red.Details, journal.TagReward); len(b) == 8 {
		if c := v.Campaign(binary.LittleEndian.Uint32(b[4:])); c != nil {
			return c.ID
		}
		return ""
	}
	_, reward := RewardFor(v, red) // early records do not store it
	if content, ok := svc.domain.Rewards.Of(reward); ok {
		return content.Campaign
	}
	return ""
}

// RewardFor returns a redemption's reward, or nil if it was deleted.
func RewardFor(v catalog.View, red *journal.Record) (assignment, reward *catalog.Document) {
	b := journal.DetailOf(red.Details, journal.TagReward)
	if len(b) < 4 {
		return nil, nil
	}
	if assignment = v.Document(binary.LittleEndian.Uint32(b)); assignment == nil {
		return nil, nil
	}
	return assignment, v.Document(assignment.Parent)
}

// RewardOf renders a redemption's reward, with its code if issued.
func (svc *Service) RewardOf(v catalog.View, red *journal.Record) *wire.Raw {
	assignment, reward := RewardFor(v, red)
	if reward == nil {
		return nil
	}
	out := wire.RedeemedReward{Reward: *svc.domain.RenderReward(v, reward), AssignmentID: assignment.ID}
	if campaign := svc.RewardCampaign(v, red); campaign != "" && red.ID != (coupon.ID{}) {
		codes, err := svc.RewardCodes(red.Project, campaign, svc.domain.RedemptionID(red.ID))
		if err != nil {
			svc.domain.LogOmitted(err)
		}

		for _, code := range codes {
			var l shard.Look
			if err := svc.core.ShardOf(code.Slot).State.Lookup(&shard.Query{Project: red.Project, ByPlace: true, Slot: code.Slot, Ordinal: code.Ordinal}, &l); err != nil {
				svc.domain.LogOmitted(err)
				continue
			}
			out.Voucher = svc.Voucher(v, &l.View)
		}
	}
	text, err := json.Marshal(&out)
	if err != nil {
		return nil
	}
	raw := wire.Raw(text)
	return &raw
}

// RewardCodes returns the codes issued for a redemption.
func (svc *Service) RewardCodes(project uint32, campaign, redemption string) ([]journal.CodePlace, error) {
	p := svc.core.Catalog.View().Project(project)

	for _, g := range svc.core.Shards { // names are per shard
		id, exists, err := svc.PublicationNamed(g, p, campaign, redemption)
		if err != nil {
			return nil, err
		}

		if !exists {
			continue
		}

		var rec journal.Record

		found, err := domain.Event(g, id, &rec)
		if err != nil {
			return nil, err
		}

		if found {
			return journal.Published(nil, &rec), nil
		}
	}

	return nil, nil
}
