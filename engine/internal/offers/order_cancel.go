package offers

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
)

// Where the project wants it, an order that is cancelled gives back what was redeemed on it. The
// record of the cancelled order says so, and is durable before the first rollback. If the process
// ends in between, the next start finds the record and goes on, or the node that leads. A redemption is rolled
// back once at most, so nothing comes back twice, however often this runs.

const (
	giveBackAgainEvery = 5 * time.Second
	// giveBackHolds is how long an order may wait for its rollbacks before the archiver waits,
	// too: the next start reads only the last day of records.
	giveBackHolds = time.Hour
)

// cancelledOrder locates a cancellation record that requires rollbacks.
type cancelledOrder struct {
	shard int
	seq   uint64
}

// giveBacks tracks cancelled orders with unfinished rollbacks.
type giveBacks struct {
	mu   sync.Mutex
	open map[cancelledOrder]time.Time // start times; guarded by mu
}

func (b *giveBacks) begin(o cancelledOrder) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.open == nil {
		b.open = map[cancelledOrder]time.Time{}
	}
	if _, ok := b.open[o]; !ok {
		b.open[o] = time.Now()
	}
}

func (b *giveBacks) end(o cancelledOrder) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.open, o)
}

func (b *giveBacks) List() (all []cancelledOrder) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for o := range b.open {
		all = append(all, o)
	}
	return all
}

// stuck reports whether archiving must pause.
func (b *giveBacks) stuck(now time.Time) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, since := range b.open {
		if now.Sub(since) > giveBackHolds {
			return true
		}
	}
	return false
}

// giveBack rolls back a cancelled order's redemptions. runGiveBacks retries failures.
func (e *Offers) giveBack(ctx context.Context, o cancelledOrder) {
	e.GiveBacks.begin(o)
	if err := e.rollBackOrder(ctx, o); err != nil {
		e.core.Log.Warn("rollback of a canceled order is incomplete", "shard", o.shard, "record", o.seq, "error", err)
		return
	}
	e.GiveBacks.end(o)
}

// runGiveBacks retries failed rollbacks and resumes those of earlier runs and other nodes.
func (e *Offers) runGiveBacks(ctx context.Context) {
	read, last := make([]uint64, len(e.core.Shards)), make([]uint64, len(e.core.Shards))
	for i, g := range e.core.Shards {
		last[i] = g.State.LastSeq()
	}
	t := time.NewTicker(giveBackAgainEvery)
	defer t.Stop()
	for {
		for i, g := range e.core.Shards {
			read[i] = e.FindGiveBacks(ctx, i, read[i], last[i])
			if !e.core.IsAlone() {
				last[i] = g.State.LastSeq() // in-flight cancellations get one interval to finish
			}
		}
		for _, o := range e.GiveBacks.List() {
			if ctx.Err() == nil {
				e.giveBack(ctx, o)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// FindGiveBacks finds the orders that are to give something back among the records after one and
// up to another, and returns how far it has read. With after 0 it starts at the recent records.
func (e *Offers) FindGiveBacks(ctx context.Context, index int, after, upTo uint64) uint64 {
	g := e.core.Shards[index]
	if after == 0 {
		after = g.RecentStart()
	}
	for after < upTo && ctx.Err() == nil {
		found, next, err := g.RecordsOf(after, shard.KindSale)
		for i := 0; i < len(found) && err == nil; i++ {
			var rec shard.Record
			if _, err = storedRecord(g, found[i], &rec); err == nil && rec.GivesBack() {
				e.GiveBacks.begin(cancelledOrder{index, found[i]})
			}
		}
		if err != nil {
			e.core.Log.Warn("failed to search for canceled orders; retrying", "shard", index, "error", err)
			break
		}
		after = next
	}
	return after
}

// rollBackOrder rolls back the active redemptions that precede a cancellation.
func (e *Offers) rollBackOrder(ctx context.Context, at cancelledOrder) error {
	var sale shard.Record
	if ok, err := Record(e.core.Shards[at.shard], at.seq, &sale); !ok {
		return errors.Join(node.ErrHistory, err)
	}
	c := core.OwnCall(sale.Project)
	if err := e.AwaitViews(ctx); err != nil {
		return err
	}
	o := &ShopOrder{Name: sale.OrderName()}
	if err := e.ReadRecords(&c, e.core.Catalog.View().Project(sale.Project), o, &RedeemedOn{}); err != nil {
		return err
	}
	for i := range o.Redemptions {
		r := &o.Redemptions[i]
		if r.G.Index == at.shard && r.Rec.Seq > at.seq || r.Rec.Stamp > sale.Stamp {
			continue // the order was reopened
		}
		if err := e.rollBackFor(ctx, &c, r); err != nil {
			return err
		}
	}
	return nil
}

// staysCharged warns that a cancelled order's card payments were not refunded.
func (o *ShopOrder) staysCharged() (notice string, err error) {
	err = o.EachCode(func(red *shard.Record, _ int64, stands bool) error {
		if stands && red.Gift != 0 {
			notice = "Card payments for this order were not refunded. To refund one, use POST /v1/redemptions/{id}/rollback. " +
				"Set cancel_rolls_back in the project to do this automatically."
		}
		return nil
	})
	return notice, err
}

// rollBackFor rolls back one redemption of a cancelled order.
func (e *Offers) rollBackFor(ctx context.Context, c *core.Call, r *RedeemedOn) error {
	listed, _, err := e.redeemedOnOrder(r)
	if err != nil || listed.RollbackDate != 0 && len(listed.RollbackStacked) == len(listed.Stacked) {
		return err
	}
	q := shard.Rollback{Redemption: r.Rec.ID, Project: r.Rec.Project, Amount: shard.RollbackAll,
		Details: shard.AppendDetail(nil, shard.TagReason, []byte("order cancelled"))}
	id := core.Identity{Key: core.Mint(), Flags: shard.FlagMinted}
	resolve := func() (coupon.ID, error) { return r.Rec.ID, nil } // a cancelled order cannot change
	reply, err := onCurrentRedemption(ctx, c, r.G, resolve, func(_ coupon.ID, seen uint64) (*shard.Reply, error) {
		reply, err := e.proposeRollback(ctx, c, r.G, id, &r.Rec, &q, seen)
		return &reply, err
	})
	switch {
	case err != nil:
		return err
	case reply.Outcome == coupon.OK:
		e.Metrics.rollbacks.Inc()
	case reply.Outcome.Internal() || reply.Outcome == coupon.CapacityExceeded:
		return &core.Refusal{Outcome: reply.Outcome}
	case reply.Outcome != coupon.AlreadyRolledBack: // permanent, such as an expired rollback window
		e.core.Log.Warn("failed to roll back a redemption of a canceled order", "redemption", e.RedemptionID(r.Rec.ID), "reason", reply.Outcome.String())
	}
	return nil
}
