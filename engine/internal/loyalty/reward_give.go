package loyalty

import (
	"context"
	"errors"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/handout"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const rewardChannel = "REWARD"

// RedeemReward spends a member's points and issues the reward.
func (e *Loyalty) RedeemReward(ctx context.Context, c core.Call, program, member string, req *wire.RedeemRequest) (*wire.Redemption, error) {
	l, err := e.offers.FindMember(ctx, &c, program, member)
	if err != nil {
		return nil, err
	}
	if req.Customer == nil && l.View.Holder != (coupon.ID{}) {
		req.Customer = &wire.Customer{ID: e.offers.CustomerID(l.View.Holder)}
	}
	var out wire.RedeemResponse
	if err := e.offers.Redeem(ctx, c, req, &out); err != nil {
		return nil, err
	}
	one := &out.Redemptions[0]
	id, ok := e.core.Secret.ParseID(coupon.PrefixRedemption, one.ID)
	if !ok || one.Reward == nil { // a dry run, or points alone
		return one, nil
	}
	g := e.core.ShardOf(id.Slot)
	var rec shard.Record
	if ok, err := offers.Event(g, id, &rec); !ok {
		return nil, offers.HistoryError(&c, err)
	}
	switch err := e.giveReward(ctx, g, &rec); {
	case givesNone(err):
		var why *wire.Error
		_ = errors.As(err, &why)
		return nil, core.Fail(&c, why.Key, strings.TrimSpace("The reward could not be issued, so the points were refunded. "+why.Details))
	case err != nil:
		return nil, core.Fail(&c, wire.KeyOutcomeUnknown, "The points were deducted and the reward will be issued later: "+err.Error())
	}
	one.Reward = e.offers.RewardOf(e.core.Catalog.View(), &rec)
	return one, nil
}

// settleReward issues the reward bought by a redemption, or revokes it after a rollback.
func (e *Loyalty) settleReward(ctx context.Context, g *core.ShardGroup, rec *shard.Record) error {
	if rec.Flags&shard.RecordIsGift == 0 || rec.Currency != coupon.Points.Numeric() {
		return nil
	}
	switch rec.Kind {
	case shard.KindRedeem:
		if err := e.giveReward(ctx, g, rec); !givesNone(err) {
			return err
		}
	case shard.KindRollback:
		var red shard.Record
		if rec.Flags&shard.RecordEnd == 0 {
			return nil
		}
		if ok, err := offers.Event(g, rec.Ref, &red); !ok {
			return offers.HistoryError((&core.Call{}), err)
		}
		if campaign := e.offers.RewardCampaign(e.core.Catalog.View(), &red); campaign != "" {
			c := core.OwnCall(rec.Project)
			if err := e.switchReward(ctx, &c, campaign, e.offers.RedemptionID(red.ID), false); err != nil {
				return err
			}
			return e.settleCharge(ctx, &c, func() (*charge, error) { return e.chargeForPointsReward(ctx, &red) })
		}
	}
	return nil
}

// givesNone reports whether no code can be issued. That includes a disabled campaign, since
// retrying would block all other orders.
func givesNone(err error) bool {
	return offers.IsForGood(err) || core.IsKey(err, wire.KeyVoucherDisabled)
}

// giveReward publishes the purchased code, or refunds the points if none is available.
func (e *Loyalty) giveReward(ctx context.Context, g *core.ShardGroup, red *shard.Record) error {
	campaign := e.offers.RewardCampaign(e.core.Catalog.View(), red)
	if campaign == "" {
		return nil
	}
	var l shard.Look
	g.State.Look(&shard.Query{Project: red.Project, ByPlace: true, Slot: red.ID.Slot, Ordinal: red.Ordinal}, &l)
	holder, id := l.View.Holder, e.offers.RedemptionID(red.ID)
	if len(e.offers.Rewarded(red.Project, campaign, id)) > 0 {
		return nil
	}
	var back shard.Record
	if ok, err := offers.NewestRollback(g, red, &back); err != nil || ok && back.Flags&shard.RecordEnd != 0 {
		return err // already refunded
	}
	c := core.OwnCall(red.Project)
	_, err := e.handout.PublishTo(ctx, &handout.Publishing{C: &c, Paid: true, Req: &wire.PublicationCreate{Customer: &wire.Customer{ID: e.offers.CustomerID(holder)},
		Campaign: &wire.PublishedCampaign{ID: campaign}, SourceID: id, Channel: rewardChannel}})
	if !givesNone(err) {
		return err
	}
	e.core.Log.Warn("failed to issue a reward; refunding its points", "redemption", id, "error", err)
	if _, back := e.offers.Rollback(ctx, c, id, &wire.RollbackRequest{Reason: "the reward could not be given"}); back != nil && !core.IsKey(back, wire.KeyAlreadyRolledBack) {
		return back
	}
	return err
}
