package loyalty

import (
	"context"
	"errors"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const rewardChannel = "REWARD"

// RedeemReward spends a member's points and issues the reward.
func (ly *Loyalty) RedeemReward(ctx context.Context, c core.Call, program, member string, req *wire.RedeemRequest) (*wire.Redemption, error) {
	l, err := ly.vouchers.FindMember(ctx, &c, program, member)
	if err != nil {
		return nil, err
	}
	if req.Customer == nil && l.View.Holder != (coupon.ID{}) {
		req.Customer = &wire.Customer{ID: ly.domain.CustomerID(l.View.Holder)}
	}
	var out wire.RedeemResponse
	if err := ly.redemption.Redeem(ctx, c, req, &out); err != nil {
		return nil, err
	}
	redemption := &out.Redemptions[0]
	id, ok := ly.core.Secret.ParseID(coupon.PrefixRedemption, redemption.ID)
	if !ok || redemption.Reward == nil { // a dry run, or points alone
		return redemption, nil
	}
	g := ly.core.ShardOf(id.Slot)
	var rec journal.Record
	if ok, err := domain.Event(g, id, &rec); !ok {
		return nil, domain.HistoryError(&c, err)
	}
	switch err := ly.issueReward(ctx, g, &rec); {
	case isCodeUnavailable(err):
		var apiErr *wire.Error
		_ = errors.As(err, &apiErr)
		return nil, core.Fail(&c, apiErr.Key, strings.TrimSpace("The reward could not be issued, so the points were refunded. "+apiErr.Details))
	case err != nil:
		return nil, core.Fail(&c, wire.KeyOutcomeUnknown, "The points were deducted and the reward will be issued later: "+err.Error())
	}
	redemption.Reward = ly.render.RewardOf(ly.core.Catalog.View(), &rec)
	return redemption, nil
}

// settleReward issues the reward bought by a redemption, or revokes it after a rollback.
func (ly *Loyalty) settleReward(ctx context.Context, g *core.ShardGroup, rec *journal.Record) error {
	if !movesPoints(rec) {
		return nil
	}
	switch rec.Kind {
	case journal.KindRedeem:
		if issued, err := ly.wasPublished(rec.Project, rewardChannel, ly.domain.RedemptionID(rec.ID)); issued || err != nil {
			return err
		}
		if err := ly.issueReward(ctx, g, rec); !isCodeUnavailable(err) {
			return err
		}
	case journal.KindRollback:
		var red journal.Record
		if rec.Flags&journal.RecordEnd == 0 {
			return nil
		}
		if ok, err := domain.Event(g, rec.Ref, &red); !ok {
			return domain.HistoryError((&core.Call{}), err)
		}
		if campaign := ly.render.RewardCampaign(ly.core.Catalog.View(), &red); campaign != "" {
			c := core.SystemCall(rec.Project)
			if err := ly.setRewardEnabled(ctx, &c, campaign, ly.domain.RedemptionID(red.ID), false); err != nil {
				return err
			}
			return ly.settleCharge(ctx, &c, func() (*charge, error) { return ly.chargeForPointsReward(ctx, &red) })
		}
	}
	return nil
}

// isCodeUnavailable reports whether no code can be issued. That includes a disabled campaign, since
// retrying would block all other orders.
func isCodeUnavailable(err error) bool {
	return domain.IsPermanentError(err) || core.IsKey(err, wire.KeyVoucherDisabled)
}

// issueReward publishes the purchased code, or refunds the points if none is available.
func (ly *Loyalty) issueReward(ctx context.Context, g *core.ShardGroup, red *journal.Record) error {
	campaign := ly.render.RewardCampaign(ly.core.Catalog.View(), red)
	if campaign == "" {
		return nil
	}
	var l shard.Look
	g.State.Look(&shard.Query{Project: red.Project, ByPlace: true, Slot: red.ID.Slot, Ordinal: red.Ordinal}, &l)
	holder, id := l.View.Holder, ly.domain.RedemptionID(red.ID)
	if codes, err := ly.render.RewardCodes(red.Project, campaign, id); err != nil || len(codes) > 0 {
		return err
	}
	var rollback journal.Record
	if ok, err := domain.NewestRollback(g, red, &rollback); err != nil || ok && rollback.Flags&journal.RecordEnd != 0 {
		return err // already refunded
	}
	c := core.SystemCall(red.Project)
	_, err := ly.publications.PublishTo(ctx, &publications.Request{Call: &c, Paid: true, Req: &wire.PublicationCreate{Customer: &wire.Customer{ID: ly.domain.CustomerID(holder)},
		Campaign: &wire.PublishedCampaign{ID: campaign}, SourceID: id, Channel: rewardChannel}})
	if !isCodeUnavailable(err) {
		return err
	}
	ly.core.Log.Warn("failed to issue a reward; refunding its points", "redemption", id, "error", err)
	if _, rollbackErr := ly.orders.Rollback(ctx, c, id, &wire.RollbackRequest{Reason: "the reward could not be given"}); rollbackErr != nil && !core.IsKey(rollbackErr, wire.KeyAlreadyRolledBack) {
		return rollbackErr
	}
	return err
}
