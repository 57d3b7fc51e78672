package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A referrer who used the reward of a reversed referral repays it from other rewards of the same
// campaign. A card carries the debt itself. A discount code cannot be repaid in part, so one unused
// reward is withheld (disabled) for each one owed. Callers hold lockReferrer.

// settleReferrerDebt records or cancels the debt for the reward of red, after the reward was
// disabled or enabled.
func (ly *Loyalty) settleReferrerDebt(ctx context.Context, c *core.Call, campaign string, red *journal.Record, revoked bool) error {
	reward, err := ly.rewardCode(red.Project, campaign, ly.domain.RedemptionID(red.ID))
	switch {
	case reward == nil:
		return err
	case reward.IsGift:
		err := ly.settleCharge(ctx, c, func() (*charge, error) { return ly.chargeForReferrerCard(ctx, c, reward, red, revoked) })
		if err != nil || revoked {
			return err
		}
		return ly.repayFromReward(ctx, c, campaign, ly.domain.RedemptionID(red.ID))
	case revoked && reward.Used > 0:
		if err := ly.announceOwedReward(ctx, c, reward); err != nil {
			return err
		}
	}
	return ly.withholdRewards(ctx, c, reward, reward.Used > 0)
}

// repayFromReward settles a referrer's debts from the reward that was published under a name.
func (ly *Loyalty) repayFromReward(ctx context.Context, c *core.Call, campaign, name string) error {
	reward, err := ly.rewardCode(c.Caller.Project, campaign, name)
	switch {
	case reward == nil:
		return err
	case !reward.IsGift:
		return ly.withholdRewards(ctx, c, reward, false)
	}
	cards, err := ly.codesOf(reward.Project, reward.Campaign, reward.Holder)
	if err != nil {
		return err
	}
	for _, card := range cards {
		if card.Debt > 0 {
			if err := ly.domain.RepayFrom(ctx, c, card, reward); err != nil {
				return err
			}
		}
	}
	return nil
}

// announceOwedReward emits one event for a discount code that was used before it was revoked.
func (ly *Loyalty) announceOwedReward(ctx context.Context, c *core.Call, reward *tables.CodeView) error {
	m := ly.core.SystemMessage(reward.Project, "reward owed "+ly.domain.VoucherID(reward.Slot, reward.Ordinal))
	if found, err := ly.domain.FindMessage(c, m, new(journal.Record)); found || err != nil {
		return err
	}
	return ly.domain.RecordMessage(ctx, c, m, journal.AppendDeed(nil, &journal.Deed{
		Event: wire.EventRewardOwed, Customer: reward.Holder, Campaign: reward.Campaign,
		Code: []journal.CodePlace{{Slot: reward.Slot, Ordinal: reward.Ordinal}},
	}))
}

// withholdRewards keeps as many unused rewards of a code's holder disabled as they owe. mayOweLess
// is set if the debt may have shrunk.
func (ly *Loyalty) withholdRewards(ctx context.Context, c *core.Call, like *tables.CodeView, mayOweLess bool) error {
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return err
	}
	codes, err := ly.codesOf(like.Project, like.Campaign, like.Holder)
	mayOwe := slices.ContainsFunc(codes, func(code *tables.CodeView) bool { return code.Disabled && code.Used > 0 })
	if err != nil || !mayOwe && !mayOweLess {
		return err
	}
	owed, withheld, unused, err := ly.classifyRewards(ctx, c, codes)
	if err != nil || owed == len(withheld) {
		return err
	}
	toggled := withheld[min(owed, len(withheld)):]
	if owed > len(withheld) {
		toggled = unused[:min(owed-len(withheld), len(unused))]
	}
	for _, code := range toggled {
		if _, err := ly.vouchers.SetVoucherEnabled(ctx, *c, ly.domain.VoucherID(code.Slot, code.Ordinal), code.Disabled); err != nil {
			return err
		}
	}
	return nil
}

// classifyRewards sorts the referral rewards among a customer's discount codes.
func (ly *Loyalty) classifyRewards(ctx context.Context, c *core.Call, codes []*tables.CodeView) (owed int, withheld, unused []*tables.CodeView, err error) {
	for _, code := range codes {
		channel, red, err := ly.originOf(code)
		reversed, byServer := false, false
		if err == nil && channel == referralChannel && code.Disabled {
			byServer, err = ly.disabledBy(code, core.ActorServer)
		}
		if err == nil && byServer && red != nil {
			reversed, err = ly.isReversed(ctx, c, red)
		}
		switch {
		case err != nil:
			return 0, nil, nil, err
		case reversed && code.Used > 0:
			owed++
		case reversed, code.Used > 0, channel != referralChannel:
		case byServer:
			withheld = append(withheld, code)
		case !code.Disabled && code.Until > ly.core.Clock.UnixMilli():
			unused = append(unused, code)
		}
	}
	return owed, withheld, unused, nil
}

// disabledBy reports whether one of the actors last disabled a code.
func (ly *Loyalty) disabledBy(code *tables.CodeView, actors ...uint32) (found bool, err error) {
	err = ly.domain.EachRecordOf(code, views.ListQuery{Kind: views.Timeline, Descending: true}, func(rec *journal.Record) bool {
		found = rec.Kind == journal.KindEnable && rec.Flags&journal.RecordOff != 0 && slices.Contains(actors, rec.Actor)
		return rec.Kind != journal.KindEnable
	})
	return found, err
}

// isReversed reports whether the redemption of a referral code was rolled back, or its order was
// cancelled or returned.
func (ly *Loyalty) isReversed(ctx context.Context, c *core.Call, red *journal.Record) (bool, error) {
	o, err := ly.readEarning(ctx, c, ly.core.ShardOf(red.ID.Slot), red)
	if err != nil {
		return false, err
	}
	if o == nil {
		rollback, err := ly.finalRollback(red)
		return rollback != nil, err
	}
	active, err := ly.referralsOn(o, red.Campaign)
	return !o.isActive() || !slices.ContainsFunc(active, func(item *journal.Record) bool { return item.ID == red.ID }), err
}

// referralsOn returns the redemptions by which a program's codes came to an order, except those
// that were rolled back.
func (ly *Loyalty) referralsOn(o *earningOrder, program uint32) (active []*journal.Record, err error) {
	err = o.EachCode(func(red *journal.Record, _ int64, live bool) error {
		if !live || red.Campaign != program {
			return nil
		}
		first, err := ly.original(red)
		if err == nil {
			active = append(active, first)
		}
		return err
	})
	return active, err
}

// original returns the redemption that red continues after order changes, or red itself.
func (ly *Loyalty) original(red *journal.Record) (*journal.Record, error) {
	id, _, err := orderstate.OriginalRedemption(ly.core.ShardOf(red.ID.Slot), red)
	if err != nil {
		return nil, err
	}
	return ly.record(id)
}
