package loyalty

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A charge is what a card has to pay for a reward that was revoked after it was used. The ledger
// shows what was charged so far and only the difference is written, so replaying the journal is
// safe, and a charge is refunded when its reason goes away.
type charge struct {
	card    *tables.CodeView
	cause   coupon.ID
	source  string // the source_id of its ledger entries
	reason  string
	due     int64
	charged int64
	seen    uint64 // journal position up to which charged was read
}

// readCharge reads what a card was charged under a source ID since the record that caused it.
func (ly *Loyalty) readCharge(ctx context.Context, card *tables.CodeView, cause *journal.Record, source, reason string) (*charge, error) {
	ch := &charge{card: card, cause: cause.ID, source: source, reason: reason, seen: ly.core.ShardOf(card.Slot).State.LastSeq()}
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return nil, err
	}
	return ch, ly.domain.EachRecordOf(card, views.ListQuery{Kind: views.Transactions, From: cause.Stamp}, func(rec *journal.Record) bool {
		if rec.Kind == journal.KindBalance && string(journal.DetailOf(rec.Details, journal.TagSource)) == source {
			ch.charged -= domain.NetCredit(rec)
		}
		return true
	})
}

// settleCharge writes the outstanding part of the charge that plan returns, if any. It plans again
// if the card changes in between.
func (ly *Loyalty) settleCharge(ctx context.Context, c *core.Call, plan func() (*charge, error)) error {
	return ly.retryOnConflict(ctx, c, func() error {
		ch, err := plan()
		if err != nil || ch == nil || ch.due == ch.charged {
			return err
		}
		return ly.writeCharge(ctx, c, ch)
	})
}

func (ly *Loyalty) writeCharge(ctx context.Context, c *core.Call, ch *charge) (err error) {
	card, reason := ch.card, ch.reason
	q := shard.Balance{Ordinal: card.Ordinal, Project: card.Project, Amount: ch.charged - ch.due}
	if q.Amount < 0 {
		q.Debt, err = ly.debit(ctx, c, card, -q.Amount, &q)
	} else {
		reason = "the charge for a revoked reward was refunded"
		q.Until = ly.domain.EarnedPointsExpiry(ly.core.Catalog.View().Campaign(card.Campaign), nil, ly.core.Clock.UnixMilli())
	}
	if err != nil || q.Amount == 0 && q.Debt == 0 {
		return err
	}
	q.Details = journal.AppendDetail(q.Details, journal.TagReason, []byte(reason))
	q.Details = journal.AppendDetail(q.Details, journal.TagSource, []byte(ch.source))
	// With this tag the shard rejects the entry if another was written since ch.seen.
	q.Details = journal.AppendEarned(q.Details, &journal.Earned{Cause: ch.cause})
	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted}
	reply, err := ly.domain.ProposeChange(ctx, c, ly.core.ShardOf(card.Slot), nil, func(index uint64) []byte {
		return shard.AppendBalance(ly.commandSeen(c, journal.KindBalance, card.Slot, id, index, ch.seen), &q)
	})
	switch outcome := reply.Outcome; {
	case err != nil, outcome == coupon.OK, outcome == coupon.NotFound:
		return err
	case outcome == coupon.LookAgain, outcome == coupon.LockedBySession, outcome == coupon.InvalidAmount && q.Amount <= 0:
		return errEarningsConflict
	}
	return core.Declined(c, reply.Outcome, "")
}

// rewardCode returns the code that was published under a name, or nil.
func (ly *Loyalty) rewardCode(project uint32, campaign, name string) (*tables.CodeView, error) {
	codes, err := ly.render.RewardCodes(project, campaign, name)
	if err != nil || len(codes) == 0 {
		return nil, err
	}
	code, err := ly.codeAt(project, codes[0].Slot, codes[0].Ordinal)
	if err != nil {
		return nil, err
	}
	return code, nil
}

// spentOf returns the initial value of a reward, and how much of it was redeemed or transferred and
// is missing from the card. A discount code has the value 1.
func (ly *Loyalty) spentOf(reward *tables.CodeView) (spent, value int64, err error) {
	if !reward.IsGift {
		return min(reward.Used, 1), 1, nil
	}
	var moved, balance int64
	err = ly.domain.EachRecordOf(reward, views.ListQuery{Kind: views.Transactions}, func(rec *journal.Record) bool {
		credit := rec.Gift
		switch {
		case rec.Kind == journal.KindCreate, rec.Kind == journal.KindImport, rec.IsPast():
			return true
		case rec.Kind == journal.KindRedeem:
			credit = -rec.Gift
			fallthrough
		case rec.Kind == journal.KindRollback, rec.IsTransfer():
			spent -= credit
		}
		moved, balance = moved+credit, rec.Balance
		return true
	})
	return max(min(spent, -moved), 0), balance - moved, err
}

// chargeForPointsReward charges the used share of a reward to the loyalty card that bought it, once
// that redemption is rolled back.
func (ly *Loyalty) chargeForPointsReward(ctx context.Context, red *journal.Record) (*charge, error) {
	campaign := ly.render.RewardCampaign(ly.core.Catalog.View(), red)
	if campaign == "" {
		return nil, nil
	}
	rollback, err := ly.finalRollback(red)
	if rollback == nil {
		return nil, err
	}
	reward, err := ly.rewardCode(red.Project, campaign, ly.domain.RedemptionID(red.ID))
	if reward == nil {
		return nil, err
	}
	card := ly.cardAt(red.Project, red.ID.Slot, red.Ordinal)
	ch, err := ly.readCharge(ctx, card, rollback, ly.rollbackID(rollback), "the reward was used before its points were refunded")
	if err != nil {
		return nil, err
	}
	spent, value, err := ly.spentOf(reward)
	if spent > 0 {
		price := red.Gift - shareOf(red.Gift, value-spent, value)
		ch.due = max(price-rollback.EndedAtOnce(), 0)
	}
	return ch, err
}

// chargeForReferrerCard charges a revoked reward card its whole value if any of it was spent. That
// empties the card and leaves the spent part as debt.
func (ly *Loyalty) chargeForReferrerCard(ctx context.Context, c *core.Call, reward *tables.CodeView, red *journal.Record, revoked bool) (*charge, error) {
	ch, err := ly.readCharge(ctx, reward, red, ly.domain.VoucherID(reward.Slot, reward.Ordinal), "the referral was reversed")
	if err != nil || !revoked {
		return ch, err
	}
	if ch.charged > 0 {
		ch.due = ch.charged
		return ch, nil
	}
	spent, _, err := ly.spentOf(reward)
	if err != nil || spent == 0 {
		return nil, err
	}
	current, err := ly.codeAt(reward.Project, reward.Slot, reward.Ordinal)
	if err != nil {
		return nil, err
	}
	ch.due = current.Balance + spent
	return ch, nil
}

// chargeForFriendCredit reverses the credit that a friend received for a redemption without an
// order, once it is rolled back.
func (ly *Loyalty) chargeForFriendCredit(ctx context.Context, reward *wire.RefereeReward, red *journal.Record) (*charge, error) {
	campaign, exists := ly.core.Catalog.View().CampaignByRef(red.Project, reward.Parent.ID)
	rollback, err := ly.finalRollback(red)
	if rollback == nil || !exists {
		return nil, err
	}
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return nil, err
	}
	cards, err := ly.codesOf(red.Project, campaign.Ordinal, red.Customer)
	if err != nil {
		return nil, err
	}
	for _, card := range cards {
		credit, err := ly.readCharge(ctx, card, red, ly.domain.RedemptionID(red.ID), "")
		if err != nil {
			return nil, err
		}
		if credit.charged >= 0 {
			continue
		}
		ch, err := ly.readCharge(ctx, card, rollback, ly.rollbackID(rollback), "the referral was rolled back")
		if err == nil {
			ch.due = -credit.charged
		}
		return ch, err
	}
	return nil, nil
}

// finalRollback returns the rollback that left nothing of a redemption, or nil.
func (ly *Loyalty) finalRollback(red *journal.Record) (*journal.Record, error) {
	rollback := new(journal.Record)
	if ok, err := domain.NewestRollback(ly.core.ShardOf(red.ID.Slot), red, rollback); !ok || rollback.Flags&journal.RecordEnd == 0 {
		return nil, err
	}
	return rollback, nil
}

func (ly *Loyalty) rollbackID(rollback *journal.Record) string {
	return ly.core.Secret.FormatID(coupon.PrefixRollback, rollback.ID)
}

// originOf returns the channel in which a code was published, and the redemption that earned or
// bought it, if any.
func (ly *Loyalty) originOf(code *tables.CodeView) (channel string, red *journal.Record, err error) {
	var name string
	err = ly.domain.EachRecordOf(code, views.ListQuery{Kind: views.Publications}, func(rec *journal.Record) bool {
		channel = string(journal.DetailOf(rec.Details, journal.TagChannel))
		name = string(journal.DetailOf(rec.Details, journal.TagTracking))
		return false
	})
	id, ok := ly.core.Secret.ParseID(coupon.PrefixRedemption, name)
	if err != nil || !ok {
		return channel, nil, err
	}
	red = new(journal.Record)
	// Clients can publish under any name, so it may not be a redemption of this project.
	if ok, err := domain.Event(ly.core.ShardOf(id.Slot), id, red); !ok || red.Kind != journal.KindRedeem || red.Project != code.Project {
		return channel, nil, err
	}
	return channel, red, nil
}

// settleRefundedReward lowers the debt for a revoked reward after a use of it was rolled back.
func (ly *Loyalty) settleRefundedReward(ctx context.Context, rec *journal.Record) error {
	if rec.Kind != journal.KindRollback {
		return nil
	}
	code, err := ly.codeAt(rec.Project, rec.ID.Slot, rec.Ordinal)
	if err != nil || !code.Disabled || code.Holder == (coupon.ID{}) {
		return err
	}
	c := core.SystemCall(rec.Project)
	switch channel, red, err := ly.originOf(code); {
	case red == nil:
		return err
	case channel == rewardChannel:
		return ly.settleCharge(ctx, &c, func() (*charge, error) { return ly.chargeForPointsReward(ctx, red) })
	case channel == referralChannel && !code.IsGift:
		unlock := ly.lockReferrer(code)
		defer unlock()

		return ly.withholdRewards(ctx, &c, code, true)
	}
	return nil
}
