package loyalty

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Reversing value that was already spent leaves a debt on the card (shard/tables/code_debt.go). The shard repays
// it from credits to that card; collectDebts repays it from the holder's other cards.

// debit removes up to amount from a card through q, and returns the shortfall that can be recorded
// as debt.
func (ly *Loyalty) debit(ctx context.Context, c *core.Call, card *tables.CodeView, amount int64, q *shard.Balance) (shortfall int64, err error) {
	free, err := ly.freeUpPoints(ctx, c, card, amount)
	q.Amount = -min(amount, free)
	if err != nil || free >= amount {
		return 0, err
	}
	return amount - free, nil
}

// expiredUnspent returns how much of a shortfall is explained by points that expired rather than
// being spent. Orders whose points expired at the same time share this allowance.
func (ly *Loyalty) expiredUnspent(ctx context.Context, by *ruleEarnings, shortfall int64) (int64, error) {
	state := ly.core.ShardOf(by.card.Slot).State
	if shortfall <= 0 || by.until == 0 || by.until > max(state.Now(), ly.core.Clock.UnixMilli()) {
		return 0, nil
	}
	seen := state.LastSeq()
	card := ly.cardAt(by.card.Project, by.card.Slot, by.card.Ordinal)
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return 0, err
	}

	unrecorded := card.PointsUntil(by.until) // expired, but without a ledger entry yet
	expired := unrecorded

	err := ly.domain.EachRecordOf(card, views.ListQuery{Kind: views.Transactions, From: by.until}, func(rec *journal.Record) bool {
		if entry, ok := rec.Earned(); ok && entry.ExpiredAt == by.until {
			expired -= entry.Expired
		}
		if rec.Kind == journal.KindExpire && (unrecorded == 0 || rec.Seq <= seen) {
			journal.EachLot(rec, func(until, points int64) {
				if until == by.until {
					expired += points
				}
			})
		}
		return true
	})
	return min(max(expired, 0), shortfall), err
}

// settleDebts applies what a journal record means for debts on other codes. An error is temporary.
func (ly *Loyalty) settleDebts(ctx context.Context, rec *journal.Record) error {
	err := ly.settleRefundedReward(ctx, rec)
	if err == nil {
		err = ly.collectDebts(ctx, rec)
	}
	return ly.abandonedEarnings.skip(err, "cannot settle a debt", rec)
}

// collectDebts repays the debts of a merged customer's loyalty cards from their other cards in the
// same program, after a record that merged the customer or credited one of the cards.
func (ly *Loyalty) collectDebts(ctx context.Context, rec *journal.Record) error {
	holder := ly.creditedHolder(rec)
	if len(ly.identities(holder)) < 2 {
		return nil
	}
	cards, err := ly.codesOf(rec.Project, rec.Campaign, holder)
	if err != nil {
		return err
	}
	c := core.SystemCall(rec.Project)
	for _, card := range cards {
		if card.Debt > 0 && card.InPoints() {
			if err := ly.redemption.GatherPoints(ctx, &c, card, 0); err != nil {
				return err
			}
		}
	}
	return nil
}

// creditedHolder returns the customer whom a record merged or credited with points, if any.
func (ly *Loyalty) creditedHolder(rec *journal.Record) (holder coupon.ID) {
	switch {
	case rec.Kind == journal.KindCustomer && journal.HasField(rec.Details, journal.TagMerged):
		holder = journal.MergedInto(nil, rec)[0]
	case (rec.Kind == journal.KindBalance || rec.Kind == journal.KindRollback) && rec.Currency == money.Points.Numeric() && rec.Gift > 0:
		holder = ly.cardAt(rec.Project, rec.ID.Slot, rec.Ordinal).Holder
	}

	return holder
}

// identities returns the IDs of a customer and of all customers merged with them.
func (ly *Loyalty) identities(customer coupon.ID) []coupon.ID {
	if customer == (coupon.ID{}) || customer.Slot >= coupon.Slots {
		return nil
	}
	return ly.core.ShardOf(customer.Slot).State.Persons(ly.domain.CanonicalCustomerID(customer))
}

// codesOf returns a customer's most recent codes in a campaign, or in all campaigns for zero.
func (ly *Loyalty) codesOf(project, campaign uint32, holder coupon.ID) ([]*tables.CodeView, error) {
	codes, err := ly.heldCodes(views.CodeQuery{Project: project, Campaign: campaign, Holder: holder})

	return slices.DeleteFunc(codes, func(code *tables.CodeView) bool { return code.Deleted }), err
}

// heldCodes returns the most recent codes that match q, for each identity of its holder.
func (ly *Loyalty) heldCodes(q views.CodeQuery) (codes []*tables.CodeView, err error) {
	q.Descending, q.Limit = true, domain.LedgerScanMax

	for _, id := range ly.identities(q.Holder) {
		q.Holder = id

		page, err := ly.domain.Views.Codes(q)
		if err != nil {
			return nil, err
		}

		for _, ref := range page.Codes {
			switch code, err := ly.codeAt(q.Project, ref.Slot, ref.Ordinal); {
			case err != nil:
				return nil, err
			case code.Found:
				codes = append(codes, code)
			}
		}
	}

	return codes, nil
}

// codeAt returns the current state of a code.
func (ly *Loyalty) codeAt(project uint32, slot uint16, ordinal uint32) (*tables.CodeView, error) {
	l := new(shard.Look)
	err := ly.domain.LookupAt(project, journal.CodePlace{Slot: slot, Ordinal: ordinal}, l)

	return &l.View, err
}

// cardAt is codeAt for a loyalty card, which is never retired.
func (ly *Loyalty) cardAt(project uint32, slot uint16, ordinal uint32) *tables.CodeView {
	l := new(shard.Look)
	ly.core.ShardOf(slot).State.Look(&shard.Query{Project: project, ByPlace: true, Slot: slot, Ordinal: ordinal, Clock: ly.core.Clock.UnixMilli()}, l)
	return &l.View
}

// record reads a journal record that must exist.
func (ly *Loyalty) record(id coupon.ID) (*journal.Record, error) {
	rec := new(journal.Record)
	if ok, err := domain.Event(ly.core.ShardOf(id.Slot), id, rec); !ok {
		return nil, errors.Join(node.ErrHistory, err)
	}
	return rec, nil
}
