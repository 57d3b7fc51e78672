package loyalty

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Workers reverse points and rewards after the response is sent. To report debts in that response,
// Debts runs their calculations without writing: it adds what they have yet to remove from a card
// to the debt that the card already has. The workers thus remain the only writers.

// claim is what a reversal has yet to remove from a card, or a used discount code that it revokes.
type claim struct {
	card    journal.CodePlace
	amount  int64
	expired int64 // of amount, what cannot become debt
}

func claimOn(card *tables.CodeView, amount int64) claim {
	return claim{card: journal.CodePlace{Slot: card.Slot, Ordinal: card.Ordinal}, amount: amount}
}

// Debts lists the spent points and rewards that a journal record reverses.
func (ly *Loyalty) Debts(ctx context.Context, g *core.ShardGroup, seq uint64) ([]wire.Debt, error) {
	if isPlain, err := ly.paysPlainOrder(ctx, g, seq); isPlain || err != nil {
		return nil, err
	}

	var rec journal.Record
	if ok, err := domain.Record(g, seq, &rec); !ok {
		return nil, err
	}
	c := core.SystemCall(rec.Project)
	// A worker's write between reading a claim and its card would count twice, so a result is
	// accepted only if its cards have not changed since the previous attempt.
	var before []uint32
	for range domain.AttemptsMax {
		claims, err := ly.claimsAfter(ctx, &c, g, &rec)
		if err != nil {
			return nil, err
		}
		debts, versions, err := ly.debtsOf(ctx, &c, claims)
		if err != nil || len(debts) == 0 {
			return nil, err
		}
		if slices.Equal(versions, before) {
			return debts, nil
		}
		before = versions
	}
	return nil, errEarningsConflict
}

// debtsOf returns the debts that remain after the claims, and the versions of the cards it read.
func (ly *Loyalty) debtsOf(ctx context.Context, c *core.Call, claims []claim) (debts []wire.Debt, versions []uint32, err error) {
	owed := map[journal.CodePlace]int64{}
	var locations []journal.CodePlace
	for _, item := range claims {
		if _, listed := owed[item.card]; !listed {
			locations = append(locations, item.card)
		}
		owed[item.card] += item.amount - item.expired
	}
	for _, place := range locations {
		card, err := ly.codeAt(c.Caller.Project, place.Slot, place.Ordinal)
		if err != nil {
			return nil, nil, err
		}
		free, err := ly.redemption.PooledPoints(ctx, c, card)
		if err != nil {
			return nil, nil, err
		}
		debt := wire.Debt{VoucherID: ly.domain.VoucherID(card.Slot, card.Ordinal), Type: wire.VoucherDiscount,
			Amount: card.Debt + owed[place] - free - card.ReservedBalance}
		if card.InPoints() {
			debt.Type = wire.VoucherLoyalty
		} else if card.IsGift {
			debt.Type, debt.Currency = wire.VoucherGift, money.Currency(card.Currency).String()
		}
		if debt.Amount > 0 && !card.Deleted {
			debts = append(debts, debt)
		}
		versions = append(versions, card.Version)
	}
	return debts, versions, nil
}

// claimsAfter returns the claims of the order or redemption that a record changed.
func (ly *Loyalty) claimsAfter(ctx context.Context, c *core.Call, g *core.ShardGroup, rec *journal.Record) (claims []claim, err error) {
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return nil, err
	}
	o, err := ly.readEarning(ctx, c, g, rec)
	redeemed := new(orderstate.ShopOrder)
	switch {
	case err != nil, o != nil && o.IsPast():
		return nil, err
	case o != nil:
		redeemed = o.ShopOrder
		if claims, err = ly.claimsOnEarnings(ctx, c, o, rec); err != nil {
			return nil, err
		}
	case rec.Kind == journal.KindRollback, rec.Kind == journal.KindOrderRollback:
		red, err := ly.record(rec.Ref)
		if err != nil {
			return nil, err
		}
		redeemed.Redemptions = []orderstate.RedeemedOn{{Group: g, Rec: *red}}
	}
	err = redeemed.EachCode(func(red *journal.Record, _ int64, live bool) error {
		if live && (o == nil || o.isActive()) {
			return nil
		}
		more, err := ly.claimsOnRewards(ctx, c, red, o != nil)
		claims = append(claims, more...)
		return err
	})
	return claims, err
}

// claimsOnEarnings returns the claims on the points and credits that an order earned.
func (ly *Loyalty) claimsOnEarnings(ctx context.Context, c *core.Call, o *earningOrder, rec *journal.Record) (claims []claim, err error) {
	triggers, err := ly.triggersOf(c, o, rec)
	if err != nil {
		return nil, err
	}
	for _, by := range o.earned {
		reversal, err := ly.pendingReversal(ctx, c, o, by, triggers, rec)
		if err != nil {
			return nil, err
		}
		item := claimOn(&by.card, reversal)
		if item.expired, err = ly.expiredUnspent(ctx, by, reversal); err != nil {
			return nil, err
		}
		if reversal > 0 || by.indebted {
			claims = append(claims, item)
		}
	}
	return claims, nil
}

// pendingReversal returns what the workers have yet to remove from a card's balance for one rule.
func (ly *Loyalty) pendingReversal(ctx context.Context, c *core.Call, o *earningOrder, by *ruleEarnings, triggers []earnTrigger, rec *journal.Record) (int64, error) {
	if rule := by.newest.Rule; isReferral(rule) {
		if active, err := ly.referralsOn(o, rule&^referralBit); len(active) == 0 || err != nil {
			return min(by.newest.Stands, by.sum), err
		}
	}
	if by.hasSettled(rec.ID) || by.pending.Amount > 0 {
		return 0, nil
	}
	cause, err := ly.applyTriggers(ctx, c, o, by, triggers)
	if err != nil {
		return 0, err
	}
	points, _, err := ly.adjustment(ctx, c, o, by, cmp.Or(cause, rec))
	return -points, err
}

// claimsOnRewards returns the claims on what a reversed redemption bought or earned.
func (ly *Loyalty) claimsOnRewards(ctx context.Context, c *core.Call, red *journal.Record, hasOrder bool) (claims []claim, err error) {
	add := func(ch *charge, err error) error {
		if err == nil && ch != nil && ch.due > 0 {
			claims = append(claims, claimOn(ch.card, ch.due-ch.charged))
		}
		return err
	}
	program := domain.ReferralProgramOf(ly.core.Catalog.View().Campaign(red.Campaign))
	if program == nil {
		err = add(ly.chargeForPointsReward(ctx, red))
		return claims, err
	}
	if program.RefereeReward != nil && !hasOrder {
		err = add(ly.chargeForFriendCredit(ctx, program.RefereeReward, red))
	}
	if err != nil || program.ReferrerReward == nil {
		return claims, err
	}
	if red, err = ly.original(red); err != nil {
		return nil, err
	}
	reward, err := ly.rewardCode(red.Project, program.ReferrerReward.Campaign, ly.domain.RedemptionID(red.ID))
	switch {
	case reward == nil:
	case reward.IsGift:
		err = add(ly.chargeForReferrerCard(ctx, c, reward, red, true))
	case reward.Used > 0:
		claims = append(claims, claimOn(reward, 1))
	}
	return claims, err
}
