package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// dryRun simulates a return. A known idempotency key is replayed, as for a real one.
func (r *ItemReturn) dryRun(ctx context.Context, id string, named coupon.ID) (*wire.Return, error) {
	g, c := r.Group, r.Call
	switch stored, err := r.receiptBeforeChange(ctx, named); {
	case err != nil:
		return nil, err
	case stored != nil:
		return r.replay(stored)
	}
	if err := r.loadJoinedSale(ctx); err != nil {
		return nil, err
	}
	var receipt journal.Record
	switch found, err := g.Receipt(shard.KeyRef{Kind: journal.KindReturn, Of: r.Sold.Parent.ID, Key: r.id.Key}, &receipt); {
	case err != nil:
		return nil, domain.HistoryError(c, err)
	case found:
		return r.replay(&receipt)
	}
	for range domain.AttemptsMax {
		q, err := r.Command(ctx)
		if err != nil {
			return nil, err
		}
		if _, err := r.chargeAllowance(ctx); err != nil {
			return nil, err
		}

		header := r.Service.core.Command(c, journal.KindReturn, q.Parent.Slot, r.id, 0)
		if err := r.Service.core.CheckCommand(c, shard.Since(header)); err != nil {
			return nil, err
		}
		out, decline, err := r.simulate(q)
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}
		switch before, _, err := orderstate.ReturnedBefore(g, r.Sold); {
		case err != nil:
			return nil, domain.HistoryError(c, err)
		case before != q.Before: // a concurrent return
		case decline != coupon.OK:
			return nil, rollbackError(c, decline, id, true)
		default:
			r.noteUnrefunded(out)

			return out, nil
		}
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "Other returns for this order were made concurrently; try again")
}

// replay renders the return that is stored under the request's idempotency key.
func (r *ItemReturn) replay(stored *journal.Record) (*wire.Return, error) {
	if err := domain.SameRequest(r.Call, stored, r.id.Fingerprint); err != nil {
		return nil, err
	}
	var rec journal.Record
	if ok, err := domain.Record(r.Group, stored.Seq, &rec); !ok {
		return nil, domain.HistoryError(r.Call, err)
	}
	out, err := r.Service.loadReturn(r.Call, r.Group, &rec)
	if err == nil {
		out.Replayed = true
	}
	return out, err
}

// simulate mirrors shard.applyReversal and renders the record that it would write.
func (r *ItemReturn) simulate(q *shard.Reversal) (*wire.Return, coupon.Outcome, error) {
	parent, now := r.Sold.Parent, max(r.Service.core.Clock.UnixMilli(), r.Group.State.Now())
	until, err := r.Service.orderState.RollbackUntil(r.Call, r.Group, parent.ID)
	if err != nil {
		return nil, 0, err
	}
	whole := journal.Record{Kind: journal.KindReturn, Stamp: now, Project: q.Project, Customer: parent.Customer, Ref: parent.ID, Details: q.Details}
	totals, back, err := ReadReturn(r.Group, &whole)
	if err != nil {
		return nil, 0, err
	}
	out, err := r.Service.renderReturn(r.Sold, &whole, &totals, &back)
	if err != nil {
		return nil, 0, err
	}
	out.ID, out.Dry = "", true
	decline := coupon.AlreadyRolledBack
	if len(q.Children)+len(q.Empty) == 0 { // a change removed all codes
		decline = coupon.OK
	}
	for _, selection := range r.emptySelections() {
		status, err := orderstate.ReadRedemption(r.Group, selection)
		if err != nil {
			return nil, 0, err
		}
		if status.IsActive() {
			decline = coupon.OK
		}
	}
	for i := range q.Children {
		status, err := orderstate.ReadRedemption(r.Group, &r.Sold.Children[i])
		if err != nil {
			return nil, 0, err
		}
		if !status.IsActive() {
			continue
		}
		decline = coupon.OK
		if amount := min(status.Remaining(), q.Children[i].Amount); amount > 0 {
			use, err := r.Service.returnedUse(r.Group, simulatedRollback(&r.Sold.Children[i], amount, status.Remaining()))
			if err != nil {
				return nil, 0, err
			}
			use.Rollback = ""
			out.Redemptions = append(out.Redemptions, use)
		}
	}
	if decline == coupon.OK && now >= until {
		decline = coupon.InvalidRollback
	}
	return out, decline, nil
}

// simulatedRollback returns one code's simulated rollback record, without an ID. left is the
// refundable amount before it.
func simulatedRollback(red *journal.Record, amount, left int64) *journal.Record {
	rec := &journal.Record{Kind: journal.KindRollback, ID: coupon.ID{Slot: red.ID.Slot}, Ref: red.ID, Project: red.Project, Campaign: red.Campaign, Ordinal: red.Ordinal,
		Flags: red.Flags & journal.RecordIsGift, Currency: red.Currency}
	if rec.Flags != 0 {
		refunded := render.DeductionOf(red) - left
		rec.Gift = red.CreditsFor(refunded+amount) - red.CreditsFor(refunded)
	}
	if red.IsDiscount() {
		rec.Discount = amount
	}
	return rec
}
