package offers

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// debtReportTimeout bounds how long a response waits for the views in order to list debts.
const debtReportTimeout = 2 * time.Second

// debtsAfter lists the debts that a committed record causes. A failure must not fail the request,
// which has taken effect: the worker still records the debt and emits its event.
func (svc *Offers) debtsAfter(ctx context.Context, g *core.ShardGroup, seq uint64) []wire.Debt {
	ctx, cancel := context.WithTimeout(ctx, debtReportTimeout)
	defer cancel()
	debts, err := svc.Above.Debts(ctx, g, seq)
	if err != nil {
		svc.core.WarnThrottled("debts", "cannot list debts in a response", "record", seq, "error", err)
	}
	return debts
}

// netBalance returns the balance and debt of a record's card once its command is complete.
func netBalance(rec *shard.Record) (balance, debt int64) {
	_, debt = rec.Debt()
	repaid := min(rec.Balance, debt)
	return rec.Balance - repaid - rec.EndedAtOnce(), debt - repaid
}

// renderDebt returns the debt fields of a ledger entry or event. Both are absent without debt.
func renderDebt(rec *shard.Record) (debt, change wire.Opt[int64]) {
	if by, total := rec.Debt(); by != 0 || total != 0 {
		return wire.Some(total), wire.Some(by)
	}
	return debt, change
}

// IsRepayment reports whether a ledger entry settled debt from a credit.
func IsRepayment(rec *shard.Record) bool {
	change, _ := rec.Debt()
	return change < 0
}

// NetCredit returns how a balance change affected the card's balance minus its debt.
func NetCredit(rec *shard.Record) int64 {
	change, _ := rec.Debt()
	return rec.Gift - change
}

// RecordsDebt reports whether every node can store debt.
func (svc *Offers) RecordsDebt(ctx context.Context, c *core.Call) (bool, error) {
	return svc.core.HasVersion(ctx, c, catalog.Format4)
}

// RepayFrom settles a card's debt from another card of the same holder and campaign. It is
// idempotent.
func (svc *Offers) RepayFrom(ctx context.Context, c *core.Call, debtor, from *shard.CodeView) error {
	if svc.core.ShardOf(debtor.Slot) != svc.core.ShardOf(from.Slot) {
		return nil
	}
	return svc.transfer(ctx, c, debtor, &pooledPoints{from: []shard.CodePlace{{Slot: from.Slot, Ordinal: from.Ordinal}}})
}

// EachRecordOf calls yield with the records of a code that match q, until it returns false.
func (svc *Offers) EachRecordOf(code *shard.CodeView, q views.ListQuery, yield func(*shard.Record) bool) error {
	q.Project, q.Limit = code.Project, coupon.ListLimitMax
	q.Code = &views.Place{Slot: code.Slot, Ordinal: code.Ordinal}
	for {
		page, err := svc.Views.List(q)
		if err != nil {
			return err
		}
		for _, ref := range page.Refs {
			rec := new(shard.Record)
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
