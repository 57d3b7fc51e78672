package views

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
)

// Every checkout ends with an order write, which must read the order and be visible afterwards. A
// commit for either would reduce the follower's batches to a few records. So the write reads projected
// records from memory (RecentOrder), and leaves the commit to the next query that needs it (Expose).

// exposeWaitMax bounds a query's wait for exposed records.
const exposeWaitMax = time.Second

// RecentOrder is Order for a single shard, as of the record seq, for which it waits. It returns
// false if the result is not in memory; call WaitFor and Order then. Other queries may not include
// these records yet.
func (v *Views) RecentOrder(ctx context.Context, project uint32, name []byte, seq uint64) (OrderRecords, bool) {
	f := v.followers[0]
	if len(v.followers) > 1 || v.cfg.Scarce() || !f.awaitProjection(ctx, seq) {
		return OrderRecords{}, false
	}

	o, ok := f.orderInMemory(orderScope(project, name), seq)

	return o.records(seq), ok
}

// Expose makes later queries include a shard's record, without waiting for it now. If the views do not
// reach the record within a second, queries lag as usual. Use WaitFor where that is not acceptable.
func (v *Views) Expose(shard int, seq uint64) {
	raise(&v.followers[shard].exposed, seq)
	raise(&v.followers[shard].exposedToAll, seq)
}

// ExposeOwnOrder is Expose for the write of an order on which only its customer has redeemed. CustomerPast,
// RoughPast and a holder's Codes do not wait for it, or each checkout would wait for the commit of the one
// before. The write changes no code, and a reader of a history waits for its customer's newest record.
func (v *Views) ExposeOwnOrder(shard int, seq uint64) { raise(&v.followers[shard].exposed, seq) }

// An exposure selects the newest record that a query must include.
type exposure func(*follower) *atomic.Uint64

func withOwnOrders(f *follower) *atomic.Uint64    { return &f.exposed }
func withoutOwnOrders(f *follower) *atomic.Uint64 { return &f.exposedToAll }

func raise(n *atomic.Uint64, to uint64) {
	for was := n.Load(); was < to && !n.CompareAndSwap(was, to); {
		was = n.Load()
	}
}

// commitExposed waits until the store has the exposed records.
func (v *Views) commitExposed(exposed exposure) {
	for i, f := range v.followers {
		seq := exposed(f).Load()
		if committed, _ := v.Watermark(i); committed >= seq || !f.isReady() {
			continue
		}

		ctx, cancel := context.WithTimeout(v.running, exposeWaitMax)
		if v.WaitFor(ctx, i, seq) != nil {
			exposed(f).CompareAndSwap(seq, 0) // a stalled follower must not delay every query
		}
		cancel()
	}
}

// visibleOrder returns an order from memory, and the sequence up to which a query of the store would
// show it.
func (v *Views) visibleOrder(order scope) (o recentOrder, upTo uint64, ok bool) {
	if len(v.followers) > 1 {
		return o, 0, false
	}

	f := v.followers[0]
	upTo = max(f.committing.Load(), f.exposed.Load())

	if upTo > f.projected.Load() {
		ctx, cancel := context.WithTimeout(v.running, exposeWaitMax)
		defer cancel()

		if !f.awaitProjection(ctx, upTo) {
			return o, 0, false
		}
	}

	o, ok = f.orderInMemory(order, upTo)

	return o, upTo, ok
}

// orderInMemory returns a recent or absent order, complete at least up to seq.
func (f *follower) orderInMemory(order scope, seq uint64) (recentOrder, bool) {
	f.mu.Lock()
	covered := f.verified && f.caughtUp && f.projected.Load() >= seq
	recent, filter := f.recent.Load(), f.exists.Load()
	f.mu.Unlock()

	if !covered || f.v.running.Err() != nil {
		return recentOrder{}, false
	}

	if o, ok := recent.find(order); ok {
		return o, true
	}

	return recentOrder{}, filter.lacksLists(order, recentClasses[:]...)
}

// awaitProjection suspends throttling until a record is projected, and reports whether it is.
func (f *follower) awaitProjection(ctx context.Context, seq uint64) bool {
	if f.projected.Load() >= seq {
		return true
	}

	defer cpugate.Suspend(ctx).Resume()

	for {
		f.mu.Lock()
		ready, changed := f.verified && f.caughtUp, f.changed
		f.hurried = max(f.hurried, seq)
		f.mu.Unlock()

		if f.projected.Load() >= seq {
			return true
		}
		if !ready || f.v.cfg.Scarce() {
			return false
		}

		f.interruptPause()

		select {
		case <-changed:
		case <-f.v.running.Done():
			return false
		case <-ctx.Done():
			return false
		}
	}
}

// isHurried reports whether a caller waits for a record of the journal to be projected.
func (f *follower) isHurried() bool {
	last := f.src.LastSeq()

	f.mu.Lock()
	defer f.mu.Unlock()

	return min(f.hurried, last) > f.projected.Load()
}

// publishProjection wakes the callers of awaitProjection.
func (f *follower) publishProjection() {
	f.mu.Lock()
	defer f.mu.Unlock()

	before := f.projected.Swap(f.p.mark.seq)
	if f.hurried > before && f.p.mark.seq > before {
		f.wakeLocked()
	}
}
