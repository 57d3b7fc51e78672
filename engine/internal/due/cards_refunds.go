package due

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A refund goes to the card that has paid, also if that is lost. From there it moves on to the card that has replaced it, and
// from that to the next. Each step moves all that is on a card, so it needs no name: done again, it finds nothing to move.

// followRefunds looks at the cards that rollbacks, returns and changes of orders have given money back to.
func (p *project) followRefunds(ctx context.Context) error {
	return p.follow(ctx, forRefunds, []shard.Kind{shard.KindRollback}, func(rec *shard.Record) error {
		if rec.Money() <= 0 {
			return nil
		}
		return p.passOn(ctx, p.cardAt(rec.ID.Slot, rec.Ordinal))
	})
}

// gather brings the money of a sold card together. Else its buyer would keep a refund that was on its way when her order was cancelled.
func (p *project) gather(ctx context.Context, k *card) error {
	code, err := p.codeOf(k)
	if err != nil {
		return err
	}
	return p.passOn(ctx, code)
}

// passOn moves what has come to a card since it was replaced to the newest card in its place. It passes over those that were
// deleted, and ends at one that is switched on.
func (p *project) passOn(ctx context.Context, from *shard.CodeView) error {
	for at := from; at.Found && at.Disabled && !p.offers.Gone(from); {
		all, err := p.successorsOf(at)
		if err != nil || len(all) == 0 {
			return err
		}
		next := &all[len(all)-1]
		if !next.Found || next.isEmpty() { // who finishes that replacement moves all
			return nil
		}
		if at = next.CodeView; p.offers.Gone(at) {
			continue
		}
		if from.Balance > 0 {
			if anew, err := p.isLoadedAnew(ctx, from); anew || err != nil {
				return err
			}
			if err := p.offers.MoveMoney(ctx, &p.call, from, at, ""); err != nil {
				return err
			}
		}
		from = p.cardAt(at.Slot, at.Ordinal) // it may have been replaced while the money moved
		at = from
	}
	return nil
}

// isLoadedAnew reports a card that was sold or topped up since its money moved away. It was found again, and may be somebody else's by now.
func (p *project) isLoadedAnew(ctx context.Context, card *shard.CodeView) (bool, error) {
	for page := (offers.Page{Limit: coupon.ListLimitMax}); ; {
		ledger, err := p.offers.Transactions(ctx, p.call, p.offers.VoucherID(card.Slot, card.Ordinal), page)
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

func (p *project) cardAt(slot uint16, ordinal uint32) *shard.CodeView {
	var l shard.Look
	p.core.ShardOf(slot).State.Look(&shard.Query{Project: p.ordinal, ByPlace: true, Slot: slot, Ordinal: ordinal}, &l)
	return &l.View
}
