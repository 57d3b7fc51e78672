package loyalty

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The referrer's reward is a publication whose source ID is the redemption or event, which
// deduplicates it. The referee gets card credits. With an order these are earnings (journal.Earned)
// and are reversed proportionally, like points.

// referralRule returns the pseudo rule ordinal for referral credits. It matches no catalog
// document.
func referralRule(program *catalog.Campaign) uint32 { return referralBit | program.Ordinal }

func isReferral(rule uint32) bool { return rule&referralBit != 0 }

const referralBit = 1 << 31

// settleReferral issues or revokes the rewards of one referral.
func (ly *Loyalty) settleReferral(ctx context.Context, c *core.Call, campaign *catalog.Campaign, g *core.ShardGroup, rec *journal.Record) error {
	program := domain.ReferralProgramOf(campaign)
	byEvent := program.ConversionEventType == wire.EventOfCustomEvent
	if by, ok := rec.Replaced(); ok && by.Next != (coupon.ID{}) || rec.GoesOnFrom() != (coupon.ID{}) {
		return nil // the code carries over to the updated order
	}
	switch {
	case rec.Kind == journal.KindHappening:
		by, _ := rec.Referred()
		if first, err := ly.isFirstReferral(campaign, rec); !first || err != nil {
			return err
		}
		name := ly.core.Secret.FormatID(coupon.PrefixEvent, rec.ID)
		if err := ly.rewardReferrer(ctx, c, program, by.Code, name); err != nil {
			return err
		}
		return ly.creditReferee(ctx, c, program, rec, name)
	case byEvent:
		return nil
	case rec.Kind == journal.KindRedeem:
		unlock, err := ly.lockOrder(rec)
		if err != nil {
			return err
		}
		defer unlock()

		return ly.rewardAndIndex(ctx, c, campaign, rec)
	case rec.Kind == journal.KindRollback && rec.Flags&journal.RecordEnd != 0:
		return ly.retryOnConflict(ctx, c, func() error { return ly.revokeRewards(ctx, c, campaign, program, g, rec) })
	}
	return nil
}

// rewardAndIndex issues a redemption's rewards, and waits until the next holder of the order's lock
// can read them.
func (ly *Loyalty) rewardAndIndex(ctx context.Context, c *core.Call, campaign *catalog.Campaign, referral *journal.Record) error {
	err := ly.retryOnConflict(ctx, c, func() error { return ly.rewardRedemption(ctx, c, campaign, referral) })

	return cmp.Or(err, ly.customers.AwaitViews(ctx))
}

// isFirstReferral reports whether rec is the customer's first referral in the program, across
// merged IDs.
func (ly *Loyalty) isFirstReferral(campaign *catalog.Campaign, rec *journal.Record) (bool, error) {
	for _, person := range ly.core.ShardOf(rec.Customer.Slot).State.Persons(rec.Customer) {
		page, err := ly.domain.Views.List(views.ListQuery{Kind: views.Referred, Project: campaign.Project, Campaign: campaign.Ordinal, Customer: person, Limit: 1})
		if err != nil {
			return false, err
		}
		for _, ref := range page.Refs {
			var first journal.Record
			if ok, err := domain.Record(ly.core.Shards[ref.Shard], ref.Seq, &first); !ok {
				return false, domain.HistoryError((&core.Call{}), err)
			}
			if first.Stamp < rec.Stamp || first.Stamp == rec.Stamp && first.Seq < rec.Seq {
				return false, nil
			}
		}
	}
	return true, nil
}

// rewardReferrer assigns a reward code to the referral code's holder.
func (ly *Loyalty) rewardReferrer(ctx context.Context, c *core.Call, program *wire.ReferralProgram, code journal.CodePlace, name string) error {
	if program.ReferrerReward == nil {
		return nil
	}
	var l shard.Look
	if err := ly.core.ShardOf(code.Slot).State.Lookup(&shard.Query{Project: c.Caller.Project, ByPlace: true, Slot: code.Slot, Ordinal: code.Ordinal}, &l); err != nil {
		return err
	}
	if ly.orderState.ExistingCustomer(l.View.Holder) == (coupon.ID{}) {
		return nil // an erased referrer must not cost the friend their credit
	}
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return err
	}

	issued, err := ly.wasPublished(c.Caller.Project, referralChannel, name)
	if err == nil && !issued {
		_, err = ly.publications.Publish(ctx, *c, &wire.PublicationCreate{Customer: &wire.Customer{ID: ly.domain.CustomerID(l.View.Holder)},
			Campaign: &wire.PublishedCampaign{ID: program.ReferrerReward.Campaign}, SourceID: name, Channel: referralChannel})
	}
	if err != nil {
		return err
	}

	reward, err := ly.rewardCode(c.Caller.Project, program.ReferrerReward.Campaign, name)
	if err != nil {
		return err
	}

	unlock := ly.lockReferrer(reward)
	defer unlock()

	return ly.repayFromReward(ctx, c, program.ReferrerReward.Campaign, name)
}

// reasonReferral is stored in ledger entries and compared by hasRefereeCredit. Do not reword it.
const reasonReferral = "referral"

// creditReferee credits the referee once for a referral without an order.
func (ly *Loyalty) creditReferee(ctx context.Context, c *core.Call, program *wire.ReferralProgram, referral *journal.Record, name string) error {
	reward := program.RefereeReward
	if reward == nil {
		return nil
	}

	if credited, err := ly.hasRefereeCredit(ctx, referral, name); credited || err != nil {
		return err
	}

	card, err := ly.cardOfReferee(ctx, c, reward, referral.Customer)
	if err != nil {
		return err
	}

	credit := &wire.BalanceChange{Amount: reward.Amount, SourceID: name, Reason: reasonReferral}
	_, err = ly.vouchers.ChangeBalance(ctx, *c, ly.domain.VoucherID(card.Slot, card.Ordinal), credit)

	return err
}

// cardOfReferee returns the customer's card in the reward campaign, assigning one if needed.
func (ly *Loyalty) cardOfReferee(ctx context.Context, c *core.Call, reward *wire.RefereeReward, customer coupon.ID) (*tables.CodeView, error) {
	v := ly.core.Catalog.View()
	p := domain.ProjectOf(c, v)
	campaign, ok := v.CampaignByRef(p.Ordinal, reward.Parent.ID)
	if !ok {
		return nil, core.Missing(c, "campaign", reward.Parent.ID)
	}
	for _, person := range ly.core.ShardOf(customer.Slot).State.Persons(customer) {
		page, err := ly.domain.Views.Codes(views.CodeQuery{Project: p.Ordinal, Campaign: campaign.Ordinal, Holder: person, Limit: domain.LedgerScanMax})
		if err != nil {
			return nil, err
		}
		for _, ref := range page.Codes {
			l := new(shard.Look)
			if err := ly.domain.LookupRef(p, ref, l); err != nil {
				return nil, err
			}
			if l.View.Found && !l.View.Deleted && !l.View.Disabled && l.Now < l.View.Until {
				return &l.View, nil
			}
		}
	}
	given, err := ly.publications.Publish(ctx, *c, &wire.PublicationCreate{Customer: &wire.Customer{ID: ly.domain.CustomerID(customer)}, Campaign: &wire.PublishedCampaign{ID: campaign.ID},
		JoinOnce: true, Channel: referralChannel})
	if err != nil {
		return nil, err
	}
	_, l, err := ly.domain.FindCode(ctx, c, given.VouchersID[0])
	if err != nil {
		return nil, err
	}
	return &l.View, nil
}

// revokeRewards revokes the rewards of a rolled back redemption.
func (ly *Loyalty) revokeRewards(ctx context.Context, c *core.Call, campaign *catalog.Campaign, program *wire.ReferralProgram, g *core.ShardGroup, rec *journal.Record) error {
	if program.ReferrerReward != nil {
		if err := ly.setReferrerRewardEnabled(ctx, c, program, rec.Ref, false); err != nil {
			return err
		}
	}
	if program.RefereeReward == nil {
		return nil
	}
	o, err := ly.readEarning(ctx, c, g, rec)
	if err != nil {
		return err
	}
	if o == nil {
		return ly.debitReferee(ctx, c, program.RefereeReward, rec)
	}
	by, refers := o.earnedBy(referralRule(campaign)), false
	if by == nil || by.newest.Stands == 0 {
		return nil
	}
	err = o.EachCode(func(red *journal.Record, _ int64, live bool) error {
		refers = refers || live && red.Campaign == campaign.Ordinal
		return nil
	})
	if refers || err != nil {
		return err // the order was placed again with a code of the program
	}
	ended := journal.Earned{Rule: by.newest.Rule, Cause: rec.ID, Of: by.newest.Of}
	return ly.changeEarned(ctx, c, o, by, -min(by.newest.Stands, by.sum), &ended)
}

// debitReferee reverses creditReferee.
func (ly *Loyalty) debitReferee(ctx context.Context, c *core.Call, reward *wire.RefereeReward, rec *journal.Record) error {
	red, err := ly.record(rec.Ref)
	if err != nil {
		return err
	}
	return ly.settleCharge(ctx, c, func() (*charge, error) { return ly.chargeForFriendCredit(ctx, reward, red) })
}

// settleReferrers disables referrer rewards when an order is fully reversed, and enables them
// otherwise.
func (ly *Loyalty) settleReferrers(ctx context.Context, c *core.Call, o *earningOrder) error {
	live := o.isActive()
	v := ly.core.Catalog.View()
	return o.EachCode(func(red *journal.Record, _ int64, used bool) error {
		program := domain.ReferralProgramOf(v.Campaign(red.Campaign))
		if program == nil || program.ReferrerReward == nil {
			return nil
		}
		return ly.setReferrerRewardEnabled(ctx, c, program, red.ID, live && used)
	})
}

// setReferrerRewardEnabled enables or disables a referrer's reward, which is keyed by the order's original
// redemption of the code.
func (ly *Loyalty) setReferrerRewardEnabled(ctx context.Context, c *core.Call, program *wire.ReferralProgram, id coupon.ID, on bool) error {
	red, err := ly.record(id)
	if err == nil {
		red, err = ly.original(red)
	}
	if err != nil {
		return domain.HistoryError(c, err)
	}
	campaign := program.ReferrerReward.Campaign

	reward, err := ly.rewardCode(red.Project, campaign, ly.domain.RedemptionID(red.ID))
	if err != nil {
		return err
	}

	unlock := ly.lockReferrer(reward)
	defer unlock()

	if err := ly.setRewardEnabled(ctx, c, campaign, ly.domain.RedemptionID(red.ID), on); err != nil {
		return err
	}
	return ly.settleReferrerDebt(ctx, c, campaign, red, !on)
}

// setRewardEnabled enables or disables the reward published for a redemption, if any.
func (ly *Loyalty) setRewardEnabled(ctx context.Context, c *core.Call, campaign, redemption string, on bool) error {
	for _, g := range ly.core.Shards { // source IDs are per shard
		id, ok, err := ly.render.PublicationNamed(g, domain.ProjectOf(c, ly.core.Catalog.View()), campaign, redemption)
		if err != nil {
			return core.AsWire(c, err)
		}
		if !ok {
			continue
		}
		var rec journal.Record
		if ok, err := domain.Event(g, id, &rec); !ok {
			return domain.HistoryError(c, err)
		}
		for _, place := range journal.Published(nil, &rec) {
			code, err := ly.codeAt(rec.Project, place.Slot, place.Ordinal)
			if err != nil {
				return err
			}
			if err := ly.setRewardCodeEnabled(ctx, c, code, on); err != nil {
				return err
			}
		}
	}
	return nil
}

// setRewardCodeEnabled enables or disables a code. One that the shop disabled stays disabled.
func (ly *Loyalty) setRewardCodeEnabled(ctx context.Context, c *core.Call, code *tables.CodeView, on bool) error {
	if !code.Found || code.Disabled != on {
		return nil
	}

	if on {
		if err := ly.customers.AwaitViews(ctx); err != nil {
			return err
		}

		const unnamedActor = 0 // the workers of v1.1.0
		if byServer, err := ly.disabledBy(code, core.ActorServer, unnamedActor); !byServer {
			return err
		}
	}

	_, err := ly.vouchers.SetVoucherEnabled(ctx, *c, ly.domain.VoucherID(code.Slot, code.Ordinal), on)

	return err
}
