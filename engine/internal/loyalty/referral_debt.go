package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// A referrer who used the reward of a reversed referral repays it from other rewards of the same
// campaign. A card carries the debt itself. A discount code cannot be repaid in part, so one unused
// reward is withheld (disabled) for each one owed.

// settleReferrerDebt records or cancels the debt for the reward of red, after the reward was
// disabled or enabled.
func (e *Loyalty) settleReferrerDebt(ctx context.Context, c *core.Call, campaign string, red *shard.Record, revoked bool) error {
	reward := e.rewardCode(red.Project, campaign, e.offers.RedemptionID(red.ID))
	switch {
	case reward == nil:
		return nil
	case reward.IsGift:
		err := e.settleCharge(ctx, c, func() (*charge, error) { return e.chargeForReferrerCard(ctx, c, reward, red, revoked) })
		if err != nil || revoked {
			return err
		}
		return e.repayFromReward(ctx, c, campaign, e.offers.RedemptionID(red.ID))
	case revoked && reward.Used > 0:
		if err := e.announceOwedReward(ctx, c, reward); err != nil {
			return err
		}
	}
	return e.withholdRewards(ctx, c, reward, reward.Used > 0)
}

// repayFromReward settles a referrer's debts from the reward that was published under a name.
func (e *Loyalty) repayFromReward(ctx context.Context, c *core.Call, campaign, name string) error {
	reward := e.rewardCode(c.Caller.Project, campaign, name)
	switch {
	case reward == nil:
		return nil
	case !reward.IsGift:
		return e.withholdRewards(ctx, c, reward, false)
	}
	cards, err := e.codesOf(reward.Project, reward.Campaign, reward.Holder)
	if err != nil {
		return err
	}
	for _, card := range cards {
		if card.Debt > 0 {
			if err := e.offers.RepayFrom(ctx, c, card, reward); err != nil {
				return err
			}
		}
	}
	return nil
}

// announceOwedReward emits one event for a discount code that was used before it was revoked.
func (e *Loyalty) announceOwedReward(ctx context.Context, c *core.Call, reward *shard.CodeView) error {
	if recorded, err := e.offers.RecordsDebt(ctx, c); !recorded {
		return err
	}
	m := e.core.OwnMessage(reward.Project, "reward owed "+e.offers.VoucherID(reward.Slot, reward.Ordinal))
	if found, err := e.offers.FindMessage(c, m, new(shard.Record)); found || err != nil {
		return err
	}
	return e.offers.RememberMessage(ctx, c, m, shard.AppendDeed(nil, &shard.Deed{
		Event: wire.EventRewardOwed, Customer: reward.Holder, Campaign: reward.Campaign,
		Code: []shard.CodePlace{{Slot: reward.Slot, Ordinal: reward.Ordinal}},
	}))
}

// withholdRewards keeps as many unused rewards of a code's holder disabled as they owe. mayOweLess
// is set if the debt may have shrunk.
func (e *Loyalty) withholdRewards(ctx context.Context, c *core.Call, like *shard.CodeView, mayOweLess bool) error {
	e.withholding.Lock()
	defer e.withholding.Unlock()
	if err := e.offers.AwaitViews(ctx); err != nil {
		return err
	}
	codes, err := e.codesOf(like.Project, like.Campaign, like.Holder)
	mayOwe := slices.ContainsFunc(codes, func(code *shard.CodeView) bool { return code.Disabled && code.Used > 0 })
	if err != nil || !mayOwe && !mayOweLess {
		return err
	}
	owed, withheld, unused, err := e.classifyRewards(ctx, c, codes)
	if err != nil || owed == len(withheld) {
		return err
	}
	if recorded, err := e.offers.RecordsDebt(ctx, c); !recorded {
		return err
	}
	toggled := withheld[min(owed, len(withheld)):]
	if owed > len(withheld) {
		toggled = unused[:min(owed-len(withheld), len(unused))]
	}
	for _, code := range toggled {
		if _, err := e.offers.SetVoucherEnabled(ctx, *c, e.offers.VoucherID(code.Slot, code.Ordinal), code.Disabled); err != nil {
			return err
		}
	}
	return nil
}

// classifyRewards sorts the referral rewards among a customer's discount codes.
func (e *Loyalty) classifyRewards(ctx context.Context, c *core.Call, codes []*shard.CodeView) (owed int, withheld, unused []*shard.CodeView, err error) {
	for _, code := range codes {
		channel, red, err := e.originOf(code)
		reversed, byServer := false, false
		if err == nil && channel == referralChannel && code.Disabled {
			byServer, err = e.disabledByServer(c, code)
		}
		if err == nil && byServer && red != nil {
			reversed, err = e.isReversed(ctx, c, red)
		}
		switch {
		case err != nil:
			return 0, nil, nil, err
		case reversed && code.Used > 0:
			owed++
		case reversed, code.Used > 0, channel != referralChannel:
		case byServer:
			withheld = append(withheld, code)
		case !code.Disabled && code.Until > e.core.Clock.UnixMilli():
			unused = append(unused, code)
		}
	}
	return owed, withheld, unused, nil
}

// disabledByServer reports whether a worker, not a user or client, last disabled a code.
func (e *Loyalty) disabledByServer(c *core.Call, code *shard.CodeView) (byServer bool, err error) {
	err = e.offers.EachRecordOf(code, views.ListQuery{Kind: views.Timeline, Descending: true}, func(rec *shard.Record) bool {
		byServer = rec.Kind == shard.KindEnable && rec.Flags&shard.RecordOff != 0 && rec.Actor == e.core.Doer(c)
		return rec.Kind != shard.KindEnable
	})
	return byServer, err
}

// isReversed reports whether the redemption of a referral code was rolled back, or its order was
// cancelled or returned.
func (e *Loyalty) isReversed(ctx context.Context, c *core.Call, red *shard.Record) (bool, error) {
	o, err := e.readEarning(ctx, c, e.core.ShardOf(red.ID.Slot), red)
	if err != nil {
		return false, err
	}
	if o == nil {
		back, err := e.finalRollback(red)
		return back != nil, err
	}
	active, err := e.referralsOn(o, red.Campaign)
	return !o.stands() || !slices.ContainsFunc(active, func(one *shard.Record) bool { return one.ID == red.ID }), err
}

// referralsOn returns the redemptions by which a program's codes came to an order, except those
// that were rolled back.
func (e *Loyalty) referralsOn(o *earningOrder, program uint32) (active []*shard.Record, err error) {
	err = o.EachCode(func(red *shard.Record, _ int64, stands bool) error {
		if !stands || red.Campaign != program {
			return nil
		}
		first, err := e.original(red)
		if err == nil {
			active = append(active, first)
		}
		return err
	})
	return active, err
}

// original returns the redemption that red continues after order changes, or red itself.
func (e *Loyalty) original(red *shard.Record) (*shard.Record, error) {
	id, _, err := offers.FirstOf(e.core.ShardOf(red.ID.Slot), red)
	if err != nil {
		return nil, err
	}
	return e.record(id)
}
