package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// dryRun simulates a return. A known idempotency key is replayed, as for a real one.
func (r *ItemReturn) dryRun(ctx context.Context, id string, named coupon.ID) (*wire.Return, error) {
	g, c := r.Group, r.C
	switch stored, err := r.receiptBeforeChange(ctx, named); {
	case err != nil:
		return nil, err
	case stored != nil:
		return r.replay(stored)
	}
	if err := r.loadJoinedSale(ctx); err != nil {
		return nil, err
	}
	var receipt shard.Record
	switch found, err := g.Receipt(shard.KeyRef{Kind: shard.KindReturn, Of: r.Sold.parent.ID, Key: r.id.Key}, &receipt); {
	case err != nil:
		return nil, HistoryError(c, err)
	case found:
		return r.replay(&receipt)
	}
	for range AttemptsMax {
		q, err := r.Command()
		if err != nil {
			return nil, err
		}
		header := r.Offers.core.Command(c, shard.KindReturn, q.Parent.Slot, r.id, 0)
		if err := r.Offers.core.CheckWrite(c, shard.Since(header)); err != nil {
			return nil, err
		}
		out, decline, err := r.simulate(q)
		if err != nil {
			return nil, HistoryError(c, err)
		}
		switch before, _, err := returnedBefore(g, r.Sold); {
		case err != nil:
			return nil, HistoryError(c, err)
		case before != q.Before: // a concurrent return
		case decline != coupon.OK:
			return nil, rollbackError(c, decline, id, true)
		default:
			return out, nil
		}
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "Other returns for this order were made concurrently; try again")
}

// replay renders the return that is stored under the request's idempotency key.
func (r *ItemReturn) replay(stored *shard.Record) (*wire.Return, error) {
	if err := SameRequest(r.C, stored, r.id.Fingerprint); err != nil {
		return nil, err
	}
	var rec shard.Record
	if ok, err := Record(r.Group, stored.Seq, &rec); !ok {
		return nil, HistoryError(r.C, err)
	}
	out, err := r.Offers.loadReturn(r.C, r.Group, &rec)
	if err == nil {
		out.Replayed = true
	}
	return out, err
}

// simulate mirrors shard.applyReversal and renders the record that it would write.
func (r *ItemReturn) simulate(q *shard.Reversal) (*wire.Return, coupon.Outcome, error) {
	parent, now := r.Sold.parent, max(r.Offers.core.Clock.UnixMilli(), r.Group.State.Now())
	until, err := r.Offers.rollbackUntil(r.C, r.Group, parent.ID)
	if err != nil {
		return nil, 0, err
	}
	whole := shard.Record{Kind: shard.KindReturn, Stamp: now, Project: q.Project, Customer: parent.Customer, Ref: parent.ID, Details: q.Details}
	totals, back, err := readReturn(r.Group, &whole)
	if err != nil {
		return nil, 0, err
	}
	out, err := r.Offers.renderReturn(r.Sold, &whole, &totals, &back)
	if err != nil {
		return nil, 0, err
	}
	out.ID, out.Dry = "", true
	decline := coupon.AlreadyRolledBack
	if len(q.Children) == 0 { // a change removed all codes
		decline = coupon.OK
	}
	for i := range q.Children {
		amount, over, err := refundable(r.Group, &r.Sold.children[i], q.Children[i].Amount)
		if err != nil {
			return nil, 0, err
		}
		if over {
			continue
		}
		if decline = coupon.OK; amount > 0 {
			use := r.Offers.returnedUse(r.Group, simulatedRollback(&r.Sold.children[i], amount))
			use.Rollback = ""
			out.Redemptions = append(out.Redemptions, use)
		}
	}
	if decline == coupon.OK && now >= until {
		decline = coupon.InvalidRollback
	}
	return out, decline, nil
}

// refundable returns how much of amount a redemption can still refund, and whether it is fully rolled
// back.
func refundable(g *core.ShardGroup, red *shard.Record, amount int64) (left int64, over bool, err error) {
	var last shard.Record
	found, err := NewestRollback(g, red, &last)
	if err != nil || found && last.Flags&shard.RecordEnd != 0 {
		return 0, true, err
	}
	taken := red.Applied
	if red.Flags&shard.RecordIsGift != 0 {
		taken = red.Gift
	}
	if found {
		taken -= last.Applied
	}
	return min(amount, taken), false, nil
}

// simulatedRollback returns one code's simulated rollback record, without an ID.
func simulatedRollback(red *shard.Record, amount int64) *shard.Record {
	rec := &shard.Record{Kind: shard.KindRollback, ID: coupon.ID{Slot: red.ID.Slot}, Ref: red.ID, Project: red.Project, Campaign: red.Campaign, Ordinal: red.Ordinal,
		Flags: red.Flags & shard.RecordIsGift}
	if rec.Flags != 0 {
		rec.Gift = amount
	} else {
		rec.Discount = amount
	}
	return rec
}
