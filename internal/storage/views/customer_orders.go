package views

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// An index from v1.5.0 or earlier has no duplicates. Until it is replaced, reads find them by a scan.

// shardOrder identifies an order within one shard.
type shardOrder struct {
	shard int
	name  string
}

// orderRequest is an order as reported by one request.
type orderRequest struct {
	id      coupon.ID
	amount  int64
	foreign int64 // 1 for a foreign currency
}

// dedupeOrders deduplicates orders among the newest orderExactMax requests, skipping the named
// order, which the caller excludes.
func (sn *snapshot) dedupeOrders(c *Counts, project uint32, except []byte, ids []coupon.ID) error {
	plan := listPlan{classes: requestClasses(), sel: selectUnmarked}
	var streams []*stream
	for _, id := range ids {
		of, _, err := plan.openScope(sn, customerScope(project, id))
		if err != nil {
			return err
		}
		streams = append(streams, of...)
	}
	var rec journal.Record
	orders, m := map[shardOrder][]orderRequest{}, newMerge(streams, true)
	for range orderExactMax {
		it, ok, err := sn.previousRequest(m, &rec)
		if err != nil {
			return err
		}
		if !ok {
			break
		}
		on, id := shardOrder{it.shard, string(journal.DetailOf(rec.Details, journal.TagOrderSource))}, rec.OrderID()
		if on.name == "" || on.name == string(except) || slices.ContainsFunc(orders[on], func(r orderRequest) bool { return r.id == id }) {
			continue
		}
		orders[on] = append(orders[on], orderRequest{id, rec.SummedOrder(), foreign(&rec)})
	}
	for on, requests := range orders { // order: they are summed up
		if len(requests) < 2 {
			continue
		}
		if settled, err := sn.isSettled(on.shard, orderScope(project, []byte(on.name))); err != nil {
			return err
		} else if settled {
			continue // none of them counts
		}
		c.Orders -= int64(len(requests) - 1)
		others := int64(0)
		for _, r := range requests {
			c.Order -= r.amount
			others += r.foreign
		}
		c.Foreign -= min(others, int64(len(requests)-1)) // keep one, preferring the project's currency
		c.Order += slices.MaxFunc(requests, func(a, b orderRequest) int { return int(min(max(a.amount-b.amount, -1), 1)) }).amount
	}
	return nil
}

// isSettled reports whether an order is counted from its sale record instead of its redemptions.
func (sn *snapshot) isSettled(shardAt int, order scope) (bool, error) {
	sales, err := sn.list(shardAt, order, classSales)
	if err != nil || sales.head.n == 0 {
		return false, err
	}
	it, _, err := newMerge([]*stream{newStream(shardAt, sales, selectAll, false)}, true).peek()
	if err != nil {
		return false, err
	}
	var rec journal.Record
	err = sn.record(shardAt, it.seq, &rec)
	return rec.Counted().Settled, err
}
