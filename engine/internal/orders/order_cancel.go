package orders

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// Cancelling an order rolls back its redemptions, or with keep_codes only
// its cards. The cancellation record is durable before the first rollback, so a restarted node or the
// leader can resume. A redemption is rolled back at most once, so repeating is safe.

const (
	rollbackRetryInterval = 5 * time.Second
	// rollbackStallThreshold is how long rollbacks may be pending before archiving pauses. A restart
	// reads only the last day of records.
	rollbackStallThreshold = time.Hour
)

// cancelledOrder locates a cancellation record that requires rollbacks.
type cancelledOrder struct {
	shard int
	seq   uint64
}

// pendingRollbacks tracks cancelled orders with unfinished rollbacks.
type pendingRollbacks struct {
	mu   sync.Mutex
	open map[cancelledOrder]time.Time // start times; guarded by mu
}

func (b *pendingRollbacks) begin(o cancelledOrder) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.open == nil {
		b.open = map[cancelledOrder]time.Time{}
	}
	if _, ok := b.open[o]; !ok {
		b.open[o] = time.Now()
	}
}

func (b *pendingRollbacks) end(o cancelledOrder) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.open, o)
}

func (b *pendingRollbacks) List() (all []cancelledOrder) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for o := range b.open {
		all = append(all, o)
	}
	return all
}

// BlocksArchiving reports whether archiving must pause.
func (b *pendingRollbacks) BlocksArchiving(now time.Time) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, since := range b.open {
		if now.Sub(since) > rollbackStallThreshold {
			return true
		}
	}
	return false
}

// rollBackCancelled rolls back a cancelled order's redemptions. RunPendingRollbacks retries failures.
func (svc *Service) rollBackCancelled(ctx context.Context, o cancelledOrder) {
	svc.GiveBacks.begin(o)
	if err := svc.rollBackOrder(ctx, o); err != nil {
		svc.core.Log.Warn("rollback of a canceled order is incomplete", "shard", o.shard, "record", o.seq, "error", err)
		return
	}
	svc.GiveBacks.end(o)
}

// RunPendingRollbacks retries failed rollbacks and resumes those of earlier runs and other nodes.
func (svc *Service) RunPendingRollbacks(ctx context.Context) {
	read, last := make([]uint64, len(svc.core.Shards)), make([]uint64, len(svc.core.Shards))
	for i, g := range svc.core.Shards {
		last[i] = g.State.LastSeq()
	}
	t := time.NewTicker(rollbackRetryInterval)
	defer t.Stop()
	for {
		for i, g := range svc.core.Shards {
			read[i] = svc.FindPendingRollbacks(ctx, i, read[i], last[i])
			if !svc.core.IsStandalone() {
				last[i] = g.State.LastSeq() // in-flight cancellations get one interval to finish
			}
		}
		for _, o := range svc.GiveBacks.List() {
			if ctx.Err() == nil {
				svc.rollBackCancelled(ctx, o)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// FindPendingRollbacks queues the cancellations in (after, upTo] and returns the position reached.
// If after is 0, it starts at the recent records.
func (svc *Service) FindPendingRollbacks(ctx context.Context, index int, after, upTo uint64) uint64 {
	g := svc.core.Shards[index]
	if after == 0 {
		after = g.RecentStart()
	}
	for after < upTo && ctx.Err() == nil {
		found, next, err := g.RecordsOf(after, journal.KindSale)
		for i := 0; i < len(found) && err == nil; i++ {
			var rec journal.Record
			if _, err = domain.StoredRecord(g, found[i], &rec); err == nil && rec.GivesBack() {
				svc.GiveBacks.begin(cancelledOrder{index, found[i]})
			}
		}
		if err != nil {
			svc.core.Log.Warn("failed to search for canceled orders; retrying", "shard", index, "error", err)
			break
		}
		after = next
	}
	return after
}

// FinishCancellation completes the rollbacks that an order record requests, if any. sale may be nil.
func (svc *Service) FinishCancellation(ctx context.Context, sale *journal.Record) error {
	if sale == nil || !sale.GivesBack() {
		return nil
	}

	return svc.rollBackOrder(ctx, cancelledOrder{svc.core.ShardOf(sale.ID.Slot).Index, sale.Seq})
}

// rollBackOrder rolls back the active redemptions that precede a cancellation.
func (svc *Service) rollBackOrder(ctx context.Context, at cancelledOrder) error {
	var sale journal.Record
	if ok, err := domain.Record(svc.core.Shards[at.shard], at.seq, &sale); !ok {
		return errors.Join(node.ErrHistory, err)
	}
	c := core.SystemCall(sale.Project)
	core.CallerState(&c.Caller).Location = sale.Spot()
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return err
	}
	o := &orderstate.ShopOrder{Name: sale.OrderName()}
	if err := svc.orderState.ReadRecords(&c, svc.core.Catalog.View().Project(sale.Project), o, &orderstate.RedeemedOn{}); err != nil {
		return err
	}
	for i := range o.Redemptions {
		r := &o.Redemptions[i]
		if r.Group.Index == at.shard && r.Rec.Seq > at.seq || r.Rec.Stamp > sale.Stamp {
			continue // the order was reopened
		}
		if err := svc.rollBackRequest(ctx, &c, r, sale.KeepsCodes()); err != nil {
			return err
		}
	}
	return nil
}

// rollBackRequest rolls back one request of a cancelled order.
func (svc *Service) rollBackRequest(ctx context.Context, c *core.Call, r *orderstate.RedeemedOn, keepsCodes bool) error {
	hasActive, err := r.HasMember(ledger.Redemption.IsActive)
	if err != nil || !hasActive {
		return err
	}

	keepsAny, err := r.HasMember(func(member ledger.Redemption) bool { return keepsCodes && !member.IsPayment && member.IsActive() })
	if err != nil {
		return err
	}

	if !keepsAny {
		return svc.rollBackFor(ctx, c, r.Group, &r.Rec)
	}

	request := &orderstate.ShopOrder{Redemptions: []orderstate.RedeemedOn{*r}}

	return request.EachCode(func(red *journal.Record, _ int64, isActive bool) error {
		if isPayment := red.Flags&journal.RecordIsGift != 0; !isActive || !isPayment {
			return nil
		}

		return svc.rollBackFor(ctx, c, r.Group, red)
	})
}

// rollBackFor rolls back one redemption or parent of a cancelled order.
func (svc *Service) rollBackFor(ctx context.Context, c *core.Call, g *core.ShardGroup, red *journal.Record) error {
	q := shard.Rollback{Redemption: red.ID, Project: red.Project, Amount: shard.RollbackAll,
		Details: journal.AppendDetail(nil, journal.TagReason, []byte("order cancelled"))}
	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted}
	resolve := func() (coupon.ID, error) { return red.ID, nil } // a cancelled order cannot change
	reply, err := onCurrentRedemption(ctx, c, g, resolve, func(_ coupon.ID, seen uint64) (*shard.Reply, error) {
		reply, err := svc.proposeRollback(ctx, c, g, id, red, &q, seen)
		return &reply, err
	})
	switch {
	case err != nil:
		return err
	case reply.Outcome == coupon.OK:
		svc.redemption.Metrics.Rollbacks.Inc()
	case reply.Outcome.Internal() || reply.Outcome == coupon.CapacityExceeded:
		return &core.OutcomeError{Outcome: reply.Outcome}
	case reply.Outcome != coupon.AlreadyRolledBack: // permanent, such as an expired rollback window
		svc.core.Log.Warn("failed to roll back a redemption of a canceled order", "redemption", svc.domain.RedemptionID(red.ID), "reason", reply.Outcome.String())
	}
	return nil
}
