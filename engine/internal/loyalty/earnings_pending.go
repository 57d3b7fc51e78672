package loyalty

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// An order's pending points have their own entry on the card. Beyond tables.PendingMax entries, they join
// an existing one. A shared entry belongs to no order, so its activation and manual changes appear only
// in the card's ledger. Each order's ledger has what that order added and removed.

// errPendingFull means that a card has no room for further pending points.
var errPendingFull = errors.New("the card's pending points are full")

// pendingShare is an order's part of a pending entry.
type pendingShare struct {
	entry  coupon.ID
	points int64
	since  int64 // when the order joined the entry
}

func isShared(entry *tables.Pending) bool { return journal.HasField(entry.Details, journal.TagShared) }

// validityOf returns the activation and expiration of the points that a rule gives at a time. 0 means
// immediately and never.
func (ly *Loyalty) validityOf(r *earningRule, at int64) (from, until int64) {
	if r.Wait > 0 {
		zone := ly.domain.ZoneOf(ly.core.Catalog.View().Project(r.program.Project), r.program)
		from = time.UnixMilli(at).In(zone).AddDate(0, 0, int(r.Wait)).UnixMilli()
	}

	return from, ly.domain.EarnedPointsExpiry(r.program, r.EarningContent, max(from, at))
}

// restartValidity dates the points that cause restores. Without a rule, they neither wait nor expire.
func (ly *Loyalty) restartValidity(c *core.Call, o *earningOrder, by *ruleEarnings, cause *journal.Record) error {
	terms, err := ly.termsOf(c, o, by)
	if err != nil {
		return err
	}

	by.from, by.until = 0, 0
	if terms.rule != nil {
		by.from, by.until = ly.validityOf(terms.rule, cause.Stamp)
	}

	return nil
}

// trackPending updates the order's shares from one of its ledger entries.
func (by *ruleEarnings) trackPending(rec *journal.Record) {
	entry := cmp.Or(rec.Ref, rec.ID)
	at := slices.IndexFunc(by.shares, func(s pendingShare) bool { return s.entry == entry })

	if rec.Kind != journal.KindPending {
		if isActivation := at >= 0; isActivation {
			by.shares, by.until = slices.Delete(by.shares, at, at+1), domain.ExpiryOf(rec)
		}

		return
	}

	if at < 0 {
		at, by.shares = len(by.shares), append(by.shares, pendingShare{entry: entry, since: rec.Stamp})
	}
	by.hadPending = true

	if journal.HasField(rec.Details, journal.TagShared) {
		by.shares[at].points += rec.Applied
	} else {
		by.shares[at].points = rec.Order
	}

	if by.shares[at].points <= 0 {
		by.shares = slices.Delete(by.shares, at, at+1)
	}
}

// resolvePending determines which of an order's shares are pending, and adds the activated ones to its
// sum. A manual deduction may have left an entry less than a share.
func (ly *Loyalty) resolvePending(ctx context.Context, by *ruleEarnings) error {
	for _, share := range by.shares {
		card := ly.cardOf(by)

		if entry, isPending := findPending(card, share.entry); isPending {
			entry.Amount = min(entry.Amount, share.points)
			by.pending = entry

			continue
		}

		switch end, err := ly.endOfPending(ctx, card, share); {
		case err != nil:
			return err
		case end == nil: // due, but not recorded yet, so a write conflicts until it is
			by.pending = tables.Pending{ID: share.entry, Amount: share.points}
		case end.Kind == journal.KindBalance:
			by.sum, by.until = by.sum+min(share.points, end.Gift), domain.ExpiryOf(end)
		}
	}

	return nil
}

// endOfPending returns the record that activated or emptied the entry of a share, or nil.
func (ly *Loyalty) endOfPending(ctx context.Context, card *tables.CodeView, share pendingShare) (end *journal.Record, err error) {
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return nil, err
	}

	err = ly.domain.EachRecordOf(card, views.ListQuery{Kind: views.Timeline, From: share.since}, func(rec *journal.Record) bool {
		isEnd := rec.Kind == journal.KindBalance || rec.Kind == journal.KindPending && rec.Order == 0
		if isEnd && rec.Ref == share.entry {
			end = rec
		}

		return end == nil
	})

	return end, err
}

// writePending creates or adjusts an order's pending points. It returns errPendingFull if there is no
// entry for them.
func (ly *Loyalty) writePending(ctx context.Context, c *core.Call, o *earningOrder, by *ruleEarnings, points int64, entry *journal.Earned, id core.Identity) error {
	q := shard.ChangePending{Ordinal: by.card.Ordinal, Project: by.card.Project, ID: by.pending.ID, Amount: points, Details: ly.detailsOfEarned(o, 1, entry)}

	isNew := q.ID == coupon.ID{}
	if isNew {
		q.From, q.Until = by.from, by.until
	} else if isShared(&by.pending) {
		q.Until, q.Details = by.pending.Until, appendShared(q.Details)
	}

	outcome, err := ly.proposeEarnedPending(ctx, c, o, by, id, &q)
	if isFull := isNew && points > 0 && outcome == coupon.InvalidAmount; isFull && err == nil {
		if q.ID, err = ly.entryToShare(by, points); err != nil {
			return err
		}

		q.From, q.Details = 0, appendShared(q.Details)
		outcome, err = ly.proposeEarnedPending(ctx, c, o, by, id, &q)
	}

	switch {
	case err != nil:
		return err
	case outcome == coupon.LookAgain: // also if the points have activated
		return errEarningsConflict
	case outcome == coupon.OK, outcome == coupon.NotFound:
		return nil
	}

	return core.Declined(c, outcome, "")
}

func appendShared(details []byte) []byte {
	return journal.AppendDetail(details, journal.TagShared, []byte{1})
}

func (ly *Loyalty) proposeEarnedPending(ctx context.Context, c *core.Call, o *earningOrder, by *ruleEarnings, id core.Identity, q *shard.ChangePending) (coupon.Outcome, error) {
	g := ly.core.ShardOf(by.card.Slot)

	reply, err := ly.domain.ProposeChange(ctx, c, g, nil, func(index uint64) []byte {
		return shard.AppendChangePending(ly.commandSeen(c, journal.KindPending, by.card.Slot, id, index, o.seenOn(g, &by.card)), q)
	})
	if err == nil && reply.Outcome == coupon.OK {
		o.recordWrite(&by.card, reply.Seq)
	}

	return reply.Outcome, err
}

// entryToShare returns the entry of a full card that activates closest to by.from.
func (ly *Loyalty) entryToShare(by *ruleEarnings, points int64) (coupon.ID, error) {
	distance := func(entry *tables.Pending) int64 { return max(entry.From-by.from, by.from-entry.From) }

	var closest *tables.Pending

	ly.cardOf(by).EachPending(func(entry tables.Pending) {
		hasRoom := entry.Amount+points <= money.AmountMax
		if hasRoom && (closest == nil || distance(&entry) <= distance(closest)) {
			closest = &entry
		}
	})

	if closest == nil {
		return coupon.ID{}, errPendingFull
	}

	return closest.ID, nil
}
