package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// dryRun simulates a return. A known idempotency key is replayed, as for a real one.
func (r *GoodsReturn) dryRun(ctx context.Context, id string, named coupon.ID) (*wire.Return, error) {
	g, c := r.G, r.C
	switch stored, err := r.answeredBefore(ctx, named); {
	case err != nil:
		return nil, err
	case stored != nil:
		return r.replay(stored)
	}
	if err := r.wholeSale(ctx); err != nil {
		return nil, err
	}
	var told shard.Record
	switch found, err := g.Receipt(shard.KeyRef{Kind: shard.KindReturn, Of: r.Sold.parent.ID, Key: r.id.Key}, &told); {
	case err != nil:
		return nil, HistoryError(c, err)
	case found:
		return r.replay(&told)
	}
	for range AttemptsMax {
		q, err := r.Command()
		if err != nil {
			return nil, err
		}
		header := r.E.core.Command(c, shard.KindReturn, q.Parent.Slot, r.id, 0)
		if err := r.E.core.CheckWrite(c, shard.Since(header)); err != nil {
			return nil, err
		}
		out, refusal, err := r.foretell(q)
		if err != nil {
			return nil, HistoryError(c, err)
		}
		switch before, _, err := returnedBefore(g, r.Sold); {
		case err != nil:
			return nil, HistoryError(c, err)
		case before != q.Before: // a concurrent return
		case refusal != coupon.OK:
			return nil, rollbackRefused(c, refusal, id, true)
		default:
			return out, nil
		}
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "Other returns for this order were made concurrently; try again")
}

// replay renders the return that is stored under the request's idempotency key.
func (r *GoodsReturn) replay(stored *shard.Record) (*wire.Return, error) {
	if err := SameRequest(r.C, stored, r.id.Fingerprint); err != nil {
		return nil, err
	}
	var rec shard.Record
	if ok, err := Record(r.G, stored.Seq, &rec); !ok {
		return nil, HistoryError(r.C, err)
	}
	out, err := r.E.returnOf(r.C, r.G, &rec)
	if err == nil {
		out.Replayed = true
	}
	return out, err
}

// foretell mirrors shard.applyReversal and renders the record that it would write.
func (r *GoodsReturn) foretell(q *shard.Reversal) (*wire.Return, coupon.Outcome, error) {
	parent, now := r.Sold.parent, max(r.E.core.Clock.UnixMilli(), r.G.State.Now())
	until, err := r.E.rollbackUntil(r.C, r.G, parent.ID)
	if err != nil {
		return nil, 0, err
	}
	whole := shard.Record{Kind: shard.KindReturn, Stamp: now, Project: q.Project, Customer: parent.Customer, Ref: parent.ID, Details: q.Details}
	said, back, err := readReturn(r.G, &whole)
	if err != nil {
		return nil, 0, err
	}
	out, err := r.E.renderReturn(r.Sold, &whole, &said, &back)
	if err != nil {
		return nil, 0, err
	}
	out.ID, out.Dry = "", true
	refusal := coupon.AlreadyRolledBack
	if len(q.Children) == 0 { // a change removed all codes
		refusal = coupon.OK
	}
	for i := range q.Children {
		amount, over, err := leftOf(r.G, &r.Sold.children[i], q.Children[i].Amount)
		if err != nil {
			return nil, 0, err
		}
		if over {
			continue
		}
		if refusal = coupon.OK; amount > 0 {
			use := r.E.returnedUse(r.G, foretoldRollback(&r.Sold.children[i], amount))
			use.Rollback = ""
			out.Redemptions = append(out.Redemptions, use)
		}
	}
	if refusal == coupon.OK && now >= until {
		refusal = coupon.InvalidRollback
	}
	return out, refusal, nil
}

// leftOf returns how much of amount a redemption can still refund, and whether it is fully rolled
// back.
func leftOf(g *core.ShardGroup, red *shard.Record, amount int64) (left int64, over bool, err error) {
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

// foretoldRollback returns one code's simulated rollback record, without an ID.
func foretoldRollback(red *shard.Record, amount int64) *shard.Record {
	rec := &shard.Record{Kind: shard.KindRollback, ID: coupon.ID{Slot: red.ID.Slot}, Ref: red.ID, Project: red.Project, Campaign: red.Campaign, Ordinal: red.Ordinal,
		Flags: red.Flags & shard.RecordIsGift}
	if rec.Flags != 0 {
		rec.Gift = amount
	} else {
		rec.Discount = amount
	}
	return rec
}
