package loyalty

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A referral on an order is rewarded while the order is active and has the code, even if a change has
// replaced its redemption. The referral worker issues the rewards and the earnings worker adjusts
// them. Either may lag, so both decide by the order's current state.

// isActive reports whether the order is neither canceled nor fully returned.
func (o *earningOrder) isActive() bool { return o.counts && !o.emptied }

// rewardRedemption issues the missing rewards of a referral code's original redemption.
func (ly *Loyalty) rewardRedemption(ctx context.Context, c *core.Call, campaign *catalog.Campaign, referral *journal.Record) error {
	o, err := ly.readEarning(ctx, c, ly.core.ShardOf(referral.ID.Slot), referral)
	if err != nil {
		return err
	}

	if o != nil {
		current, err := ly.currentReferral(o, campaign.Ordinal)
		if current == nil || current.ID != referral.ID {
			return err
		}
	}

	program, name := domain.ReferralProgramOf(campaign), ly.domain.RedemptionID(referral.ID)

	if o == nil || o.isActive() {
		code := journal.CodePlace{Slot: referral.ID.Slot, Ordinal: referral.Ordinal}
		if err := ly.rewardReferrer(ctx, c, program, code, name); err != nil {
			return err
		}
	}

	if o == nil {
		return ly.creditReferee(ctx, c, program, referral, name)
	}

	return ly.creditRefereeForOrder(ctx, c, campaign, o, referral)
}

// currentReferral returns the original redemption of the program's code on an order, or nil. An older
// node accepts several codes, of which the first counts.
func (ly *Loyalty) currentReferral(o *earningOrder, program uint32) (*journal.Record, error) {
	active, err := ly.referralsOn(o, program)
	if len(active) == 0 || err != nil {
		return nil, err
	}

	return active[0], nil
}

func (ly *Loyalty) creditRefereeForOrder(ctx context.Context, c *core.Call, campaign *catalog.Campaign, o *earningOrder, referral *journal.Record) error {
	reward, rule := domain.ReferralProgramOf(campaign).RefereeReward, referralRule(campaign)
	if reward == nil || o.earnedBy(rule).coversReferral(referral) {
		return nil
	}

	amount, err := ly.referredAmount(c, o, referral)
	if err != nil {
		return err
	}

	entry := &journal.Earned{Rule: rule, Cause: referral.ID, First: reward.Amount.Value, Of: amount}
	entry.Stands = o.due(entry)
	if entry.Stands == 0 {
		return nil
	}

	card, err := ly.cardOfReferee(ctx, c, reward, referral.Customer)
	if err != nil {
		return err
	}

	program, err := domain.ProgramAt(ly.core.Catalog.View(), card.Campaign, referral.CatalogIndex)
	if err != nil {
		return err
	}

	expiry := ly.domain.EarnedPointsExpiry(program, nil, referral.Stamp)

	return ly.changeEarned(ctx, c, o, &ruleEarnings{card: *card, until: expiry}, entry.Stands, entry)
}

// coversReferral reports whether the friend's credit was issued for a referral, or remains from an
// earlier one on the order. by may be nil.
func (by *ruleEarnings) coversReferral(referral *journal.Record) bool {
	return by != nil && (by.newest.Stands > 0 || slices.Contains(by.causes, referral.ID))
}

// referredAmount returns the amount for which the friend gets the whole credit: that of the order at
// its last change, or at the referral if the changed order does not qualify for the code.
func (ly *Loyalty) referredAmount(c *core.Call, o *earningOrder, referral *journal.Record) (int64, error) {
	basis := referral

	qualifies, err := o.stillQualifies(referral)
	if err == nil && qualifies {
		basis, err = ly.lastChangeSince(c, o, referral)
	}
	if err != nil {
		return 0, err
	}

	then, err := ly.orderAsOf(c, o, basis)
	if err != nil {
		return 0, err
	}

	return then.amount, nil
}

// stillQualifies reports whether the order's changes have left the referral code its discount, if it had one.
func (o *earningOrder) stillQualifies(referral *journal.Record) (qualifies bool, err error) {
	qualifies = referral.Applied == 0

	err = o.EachCode(func(redemption *journal.Record, _ int64, active bool) error {
		qualifies = qualifies || active && redemption.Campaign == referral.Campaign && redemption.Applied > 0
		return nil
	})

	return qualifies, err
}

// lastChangeSince returns the last record of the order's changes after since, or since if there are none.
func (ly *Loyalty) lastChangeSince(c *core.Call, o *earningOrder, since *journal.Record) (*journal.Record, error) {
	basis := since

	for i := range o.Redemptions {
		if rec := &o.Redemptions[i].Rec; orderstate.IsChange(rec) && ledger.MomentOf(basis).IsBefore(rec) {
			basis = rec
		}
	}

	sales, err := ly.orderState.Writes(c, o.ShopOrder)
	if err != nil {
		return nil, err
	}
	for _, rec := range sales {
		if rec.IsChanged() && ledger.MomentOf(basis).IsBefore(rec) {
			basis = rec
		}
	}

	return basis, nil
}

// refereeCreditDue returns how much of an issued credit the friend retains. Of 4.00 for an order of
// 40.00, that is 3.00 after a return of 10.00, and nothing once the code is rolled back.
func (ly *Loyalty) refereeCreditDue(c *core.Call, o *earningOrder, by *ruleEarnings) (int64, error) {
	referral, err := ly.currentReferral(o, by.newest.Rule&^referralBit)
	if referral == nil || !by.coversReferral(referral) {
		return 0, err
	}

	amount, err := ly.referredAmount(c, o, referral)
	if err != nil {
		return 0, err
	}

	return o.due(&journal.Earned{First: by.newest.First, Of: amount}), nil
}

// restoreReferrals restores the rewards of an active order if a trigger may have reopened it.
func (ly *Loyalty) restoreReferrals(ctx context.Context, c *core.Call, o *earningOrder, trigger *journal.Record) error {
	writes, err := ly.orderState.Writes(c, o.ShopOrder)
	if err != nil {
		return err
	}

	reopened, err := o.mayBeReopenedBy(trigger, writes)
	if err != nil {
		return err
	}

	// Any payment counts here, because writes omits some records of an order with very many.
	if reopened || trigger.Kind == journal.KindSale {
		err = ly.settleReferrers(ctx, c, o)
	}
	if err != nil || !reopened {
		return err
	}

	return ly.issueSkippedRewards(ctx, c, o)
}

// mayBeReopenedBy reports whether a trigger is a write or change that follows a cancellation, a return
// or an amount of zero.
func (o *earningOrder) mayBeReopenedBy(trigger *journal.Record, writes []*journal.Record) (bool, error) {
	if trigger.Kind != journal.KindSale && !orderstate.IsChange(trigger) {
		return false, nil
	}

	reversals, err := o.returns()
	if err != nil {
		return false, err
	}

	for _, sale := range writes {
		if isCanceled := sale.Counted().Settled && sale.Uses == 0; isCanceled || sale.Order == 0 {
			reversals = append(reversals, sale)
		}
	}

	return slices.ContainsFunc(reversals, func(rec *journal.Record) bool { return ledger.MomentOf(rec).IsBefore(trigger) }), nil
}

// issueSkippedRewards issues the rewards that the referral worker skipped because the order was not
// active at the time.
func (ly *Loyalty) issueSkippedRewards(ctx context.Context, c *core.Call, o *earningOrder) error {
	return o.EachCode(func(redemption *journal.Record, _ int64, active bool) error {
		campaign := ly.core.Catalog.View().Campaign(redemption.Campaign)
		program := domain.ReferralProgramOf(campaign)
		if !active || program == nil || program.ConversionEventType == wire.EventOfCustomEvent {
			return nil
		}

		referral, err := ly.original(redemption)
		if err != nil || referral.IsPast() {
			return err
		}

		err = ly.rewardRedemption(ctx, c, campaign, referral)
		if core.IsKey(err, wire.KeyVoucherDisabled) {
			err = ly.deferReferral(ctx, c, campaign, referral)
		}
		err = ly.abandonedReferrals.skip(err, "failed to issue a referral reward", referral)

		return cmp.Or(err, ly.customers.AwaitViews(ctx))
	})
}
