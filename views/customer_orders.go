package views

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Several requests may redeem on one order, say a discount code and then a gift card. Each counts as an order in what the
// follower sums up, until the shop says that the order is paid. Whoever reads a customer's sums has it once.

// orderAt is an order in one shard. Its follower knows no other's redemptions.
type orderAt struct {
	shard int
	name  string
}

// requestOn is what one request says of an order.
type requestOn struct {
	id      coupon.ID
	amount  int64
	foreign int64 // 1 if that is in another currency than the project's
}

// countOnce takes out of a customer's sums what several requests for one order have in them too often. but is the name of
// an order that is left out anyway. The newest orderExactMax redemptions are looked at.
func (c *Counts) countOnce(sn *snapshot, project uint32, but []byte, ids []coupon.ID) error {
	if c.Orders-c.OrdersBack < 2 {
		return nil // as of most customers
	}
	plan := listPlan{classes: classesOf[Redemptions], sel: selectUnmarked}
	var streams []*stream
	for _, id := range ids {
		of, _, err := plan.ofScope(sn, customerScope(project, id))
		if err != nil {
			return err
		}
		streams = append(streams, of...)
	}
	var rec shard.Record
	orders, m := map[orderAt][]requestOn{}, newMerge(streams, true)
	for range orderExactMax {
		it, ok, err := m.peek()
		if err != nil {
			return err
		}
		if !ok {
			break
		}
		if err := sn.record(it.shard, it.seq, &rec); err != nil {
			return err
		}
		m.advance()
		on, id := orderAt{it.shard, string(shard.DetailOf(rec.Details, shard.TagOrderSource))}, rec.OrderID()
		if on.name == "" || on.name == string(but) || slices.ContainsFunc(orders[on], func(r requestOn) bool { return r.id == id }) {
			continue
		}
		orders[on] = append(orders[on], requestOn{id, rec.SummedOrder(), foreign(&rec)})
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
		c.Foreign -= min(others, int64(len(requests)-1)) // one counts on, in the project's currency if any is
		c.Order += slices.MaxFunc(requests, func(a, b requestOn) int { return int(min(max(a.amount-b.amount, -1), 1)) }).amount
	}
	return nil
}

// isSettled reports an order that counts as the shop says, and not as it was redeemed on.
func (sn *snapshot) isSettled(shardAt int, order scope) (bool, error) {
	sales, err := sn.list(shardAt, order, classSales)
	if err != nil || sales.head.n == 0 {
		return false, err
	}
	it, _, err := newMerge([]*stream{newStream(shardAt, sales, selectAll, false)}, true).peek()
	if err != nil {
		return false, err
	}
	var rec shard.Record
	err = sn.record(shardAt, it.seq, &rec)
	return rec.Counted().Settled, err
}
