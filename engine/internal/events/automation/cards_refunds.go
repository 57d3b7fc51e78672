package automation

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A refund goes to the card that paid, even if it was lost, and is then forwarded along its
// replacements. Each step moves the whole balance, so it is idempotent without an action name.

// refundsFollower delivers store credit, and refunds to cards that were replaced or deleted, or have expired.
func (p *project) refundsFollower() *follower.Follower {
	return follower.New(p.core, p.cursor(refundsCursor, journal.KindRollback, journal.KindReturn), follower.Consumer{
		Wants: func(rec *journal.Record) bool {
			return rec.Project == p.ordinal && (isCardRefund(rec) || paysStoreCredit(rec))
		},
		Keys:   p.refundKeys,
		Handle: p.inLane((*project).completeRefund),
	})
}

func (p *project) completeRefund(ctx context.Context, rec *journal.Record) error {
	if isCardRefund(rec) {
		return p.deliverRefund(ctx, rec)
	}

	_, err := p.issueStoreCredit(ctx, rec)

	return err
}

// refundKeys returns the cards that a refund may pass through.
func (p *project) refundKeys(rollback *journal.Record) (keys []follower.Key, err error) {
	if !isCardRefund(rollback) {
		return follower.CustomerKeys(p.core, rollback.Customer), nil
	}

	at, err := p.cardAt(rollback.ID.Slot, rollback.Ordinal)
	if err != nil {
		return nil, err
	}

	for at.Found {
		key := follower.CardKey(at.Slot, at.Ordinal)
		if slices.Contains(keys, key) {
			break
		}
		keys = append(keys, key)

		all, err := p.successorsOf(at)
		if err != nil || len(all) == 0 {
			return keys, err
		}

		at = all[len(all)-1].CodeView
	}

	return keys, nil
}

// consolidateBalance forwards a sold card's refunds, so that a buyer cannot keep one that is in transit at
// cancellation.
func (p *project) consolidateBalance(ctx context.Context, k *card) error {
	code, err := p.codeOf(k)
	if err != nil {
		return err
	}
	return p.forwardBalance(ctx, code)
}

// forwardBalance moves a replaced card's balance to its latest replacement, skipping deleted cards and
// stopping at an enabled one.
func (p *project) forwardBalance(ctx context.Context, from *tables.CodeView) error {
	for at := from; at.Found && p.isOutOfUse(at) && !p.domain.IsDeleted(from); {
		all, err := p.successorsOf(at)
		if err != nil || len(all) == 0 {
			return err
		}
		next := &all[len(all)-1]
		isUnfinished := next.isEmpty() && !p.domain.IsDeleted(at) // completing that replacement moves the balance
		if !next.Found || isUnfinished {
			return nil
		}
		if at = next.CodeView; p.domain.IsDeleted(at) {
			continue
		}
		if from.Balance > 0 {
			if reloaded, err := p.wasReloaded(ctx, from); reloaded || err != nil {
				return err
			}
			if err := p.vouchers.TransferBalance(ctx, &p.call, from, at, ""); err != nil {
				return err
			}
		}
		from, err = p.cardAt(at.Slot, at.Ordinal) // it may have been replaced while the money moved
		if err != nil {
			return err
		}
		at = from
	}
	return nil
}

// isOutOfUse reports whether a card is disabled or deleted, so that its replacement gets its refunds.
func (p *project) isOutOfUse(card *tables.CodeView) bool {
	return card.Disabled || p.domain.IsDeleted(card)
}

// wasReloaded reports whether a card was sold or topped up after its replacement, in which case it
// may have a new owner.
func (p *project) wasReloaded(ctx context.Context, card *tables.CodeView) (bool, error) {
	for page := (queries.Page{Limit: coupon.ListLimitMax}); ; {
		ledger, err := p.vouchers.Transactions(ctx, p.call, p.domain.VoucherID(card.Slot, card.Ordinal), page)
		if err != nil {
			return false, err
		}
		for _, entry := range ledger.Data { // the newest first
			switch d := &entry.Details; {
			case entry.Type == wire.CreditsRemoval && d.Cause == wire.CauseReplacement:
				return false, nil
			case entry.Type == wire.CreditsAddition && d.Cause != wire.CauseGoodwill && d.Cause != wire.CauseReplacement:
				return true, nil
			}
		}
		if page.Cursor = ledger.NextCursor; page.Cursor == "" {
			return false, nil
		}
	}
}

func (p *project) cardAt(slot uint16, ordinal uint32) (*tables.CodeView, error) {
	var l shard.Look
	err := p.core.ShardOf(slot).State.Lookup(&shard.Query{Project: p.ordinal, ByPlace: true, Slot: slot, Ordinal: ordinal}, &l)

	return &l.View, err
}
