package domain

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// debtReportTimeout bounds how long a response waits for the views in order to list debts.
const debtReportTimeout = 2 * time.Second

// DebtsAfter lists the debts that a committed record causes. A failure must not fail the request,
// which has taken effect: the worker still records the debt and emits its event.
func (svc *Service) DebtsAfter(ctx context.Context, g *core.ShardGroup, project uint32, seq uint64) []wire.Debt {
	if !svc.Hooks.Loyalty.HasEarnings(project) {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, debtReportTimeout)
	defer cancel()
	debts, err := svc.Hooks.Loyalty.Debts(ctx, g, seq)
	if err != nil {
		svc.core.WarnThrottled("debts", "cannot list debts in a response", "record", seq, "error", err)
	}
	return debts
}

// NetBalance returns the balance and debt of a record's card once its command is complete.
func NetBalance(rec *journal.Record) (balance, debt int64) {
	_, debt = rec.Debt()
	repaid := min(rec.Balance, debt)
	return rec.Balance - repaid - rec.EndedAtOnce(), debt - repaid
}

// RenderDebt returns the debt fields of a ledger entry or event. Both are absent without debt.
func RenderDebt(rec *journal.Record) (debt, change wire.Opt[int64]) {
	if by, total := rec.Debt(); by != 0 || total != 0 {
		return wire.Some(total), wire.Some(by)
	}
	return debt, change
}

// IsRepayment reports whether a ledger entry settled debt from a credit.
func IsRepayment(rec *journal.Record) bool {
	change, _ := rec.Debt()
	return change < 0
}

// NetCredit returns how a balance change affected the card's balance minus its debt.
func NetCredit(rec *journal.Record) int64 {
	change, _ := rec.Debt()
	return rec.Gift - change
}

// RepayFrom settles a card's debt from another card of the same holder and campaign. It is
// idempotent.
func (svc *Service) RepayFrom(ctx context.Context, c *core.Call, debtor, from *tables.CodeView) error {
	return svc.Transfer(ctx, c, debtor, &PooledPoints{From: []journal.CodePlace{{Slot: from.Slot, Ordinal: from.Ordinal}}})
}

// EachRecordOf calls yield with the records of a code that match q, until it returns false.
func (svc *Service) EachRecordOf(code *tables.CodeView, q views.ListQuery, yield func(*journal.Record) bool) error {
	q.Project, q.Limit = code.Project, coupon.ListLimitMax
	q.Code = &views.Place{Slot: code.Slot, Ordinal: code.Ordinal}
	for {
		page, err := svc.Views.List(q)
		if err != nil {
			return err
		}
		for _, ref := range page.Refs {
			rec := new(journal.Record)
			if ok, err := Record(svc.core.Shards[ref.Shard], ref.Seq, rec); !ok {
				return errors.Join(node.ErrHistory, err)
			}
			if !yield(rec) {
				return nil
			}
		}
		if len(page.Refs) < q.Limit {
			return nil
		}
		q.After = page.At[len(page.At)-1]
	}
}

// A merged customer may own several cards of one program, whose points are pooled. A card draws on
// the others just before it needs them. The merge itself moves nothing, so each card keeps working
// and receives its own refunds and pending points.

// PooledPoints lists the cards that a code draws points from.
type PooledPoints struct {
	From []journal.CodePlace
	Free int64 // required available balance; see shard.Transfer
}

func (svc *Service) Transfer(ctx context.Context, c *core.Call, card *tables.CodeView, lent *PooledPoints) error {
	q := shard.Transfer{Project: card.Project, Ordinal: card.Ordinal, Free: lent.Free}
	for _, from := range lent.From {
		q.FromSlot, q.FromOrdinal = from.Slot, from.Ordinal
		reply, err := svc.ProposeChange(ctx, c, svc.core.ShardOf(card.Slot), nil, func(index uint64) []byte {
			return shard.AppendTransfer(svc.core.Command(c, journal.KindTransfer, card.Slot, core.Identity{}, index), &q)
		})
		switch {
		case err != nil:
			return err
		case reply.Outcome == coupon.NotFound, reply.Outcome == coupon.NotTheHolder: // a card changed concurrently
		case reply.Outcome != coupon.OK:
			return core.Declined(c, reply.Outcome, "")
		}
	}
	return nil
}
