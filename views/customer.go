package views

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// elsewhereMax bounds the orders of others that are looked at for one customer.
const elsewhereMax = 50

// CustomerSums are the counts of a customer, and the newest of the orders in them.
type CustomerSums struct {
	Counts
	LastOrder     int64 // its amount, in minor units
	LastOrderDate int64 // when something was redeemed on it; 0 without an order
	// Gifts is what gift cards paid by their currencies, less what was given back, where Gift and GiftBack do not have it: see
	// paysApart.
	Gifts map[uint16]int64
}

// CustomerPast are the counts alone, which is what a redemption asks for.
// order is the name of an order that is left out: the one that the redemption is for. Orders of
// somebody else that the customer redeemed on are among them, without their amounts.
func (v *Views) CustomerPast(project uint32, order []byte, ids ...coupon.ID) (c Counts, err error) {
	err = v.read(func(sn *snapshot) error {
		for _, id := range ids {
			if err := c.ofCustomer(sn, customerScope(project, id)); err != nil {
				return err
			}
		}
		if err := c.countOnce(sn, project, order, ids); err != nil {
			return err
		}
		elsewhere, err := sn.ordersElsewhere(project, order, ids)
		if err != nil {
			return err
		}
		c.Orders += elsewhere
		if len(order) == 0 {
			return nil
		}
		return c.leaveOut(sn, orderScope(project, order), ids)
	})
	return c, err
}

// ordersElsewhere counts orders of somebody else on which something stands that the customer
// redeemed. Beyond elsewhereMax it is no matter how many there are.
func (sn *snapshot) ordersElsewhere(project uint32, but []byte, ids []coupon.ID) (n int64, err error) {
	plan := listPlan{classes: []class{classElsewhere}}
	var streams []*stream
	for _, id := range ids {
		of, _, err := plan.ofScope(sn, customerScope(project, id))
		if err != nil {
			return 0, err
		}
		streams = append(streams, of...)
	}
	if len(streams) == 0 {
		return 0, nil // as for nearly everybody
	}
	var rec shard.Record
	seen := map[string]bool{string(but): true}
	for m := newMerge(streams, true); len(seen) <= elsewhereMax; m.advance() {
		it, ok, err := m.peek()
		if err != nil || !ok {
			return n, err
		}
		if err := sn.record(it.shard, it.seq, &rec); err != nil {
			return n, err
		}
		name := string(rec.OrderName())
		if seen[name] {
			continue
		}
		seen[name] = true
		stands, err := sn.standsElsewhere(orderScope(project, []byte(name)), ids)
		if err != nil {
			return n, err
		}
		if stands {
			n++
		}
	}
	return n, nil
}

// standsElsewhere reports an order that is another person's, goes on, and has a redemption of one
// of the customers that was not given back.
func (sn *snapshot) standsElsewhere(order scope, ids []coupon.ID) (bool, error) {
	var rec shard.Record
	newest, err := sn.newestSale(order)
	if err != nil || newest.Seq == 0 {
		return false, err
	}
	if err := sn.record(newest.Shard, newest.Seq, &rec); err != nil {
		return false, err
	}
	if rec.IsCancelled() || slices.Contains(ids, rec.Customer) {
		return false, nil
	}
	plan := listPlan{classes: classesOf[Redemptions], sel: selectUnmarked}
	streams, _, err := plan.ofScope(sn, order)
	if err != nil {
		return false, err
	}
	m := newMerge(streams, false)
	for range orderRecordsMax {
		it, ok, err := m.peek()
		if err != nil || !ok {
			return false, err
		}
		if err := sn.record(it.shard, it.seq, &rec); err != nil {
			return false, err
		}
		if slices.Contains(ids, rec.Customer) {
			return true, nil
		}
		m.advance()
	}
	return false, nil
}

// leaveOut takes an order out of the sums of its customers.
func (c *Counts) leaveOut(sn *snapshot, order scope, ids []coupon.ID) error {
	newest, err := sn.newestSale(order)
	if err != nil {
		return err
	}
	var rec shard.Record
	if newest.Seq != 0 {
		if err := sn.record(newest.Shard, newest.Seq, &rec); err != nil {
			return err
		}
		if of := rec.Counted(); of.Settled {
			if slices.Contains(ids, of.Customer) {
				c.Orders, c.Order, c.Foreign = c.Orders-of.Orders, c.Order-of.Amount, c.Foreign-of.Orders*foreign(&rec)
			}
			return nil
		}
	}
	plan := listPlan{classes: classesOf[Redemptions], sel: selectUnmarked}
	streams, _, err := plan.ofScope(sn, order)
	if err != nil {
		return err
	}
	seen := map[coupon.ID]bool{}
	for m := newMerge(streams, false); len(seen) < orderRecordsMax; m.advance() {
		it, ok, err := m.peek()
		if err != nil || !ok {
			return err
		}
		if err := sn.record(it.shard, it.seq, &rec); err != nil {
			return err
		}
		if slices.Contains(ids, rec.Customer) && !seen[rec.OrderID()] {
			seen[rec.OrderID()] = true
			c.Orders, c.Order, c.Foreign = c.Orders-1, c.Order-rec.SummedOrder(), c.Foreign-foreign(&rec)
		}
	}
	return nil
}

// ofCustomer adds what the shards know of one id.
func (c *Counts) ofCustomer(sn *snapshot, s scope) error {
	for i := range sn.v.followers {
		var one Counts
		if err := sn.value(appendCounts(nil, i, s), &one); err != nil {
			return err
		}
		c.add(&one)
	}
	return nil
}

// CustomerCounts sums over the redemptions of a customer of the project, under all ids
// that are given, at one instant.
func (v *Views) CustomerCounts(project uint32, ids ...coupon.ID) (c CustomerSums, asOf int64, err error) {
	err = v.read(func(sn *snapshot) error {
		asOf = sn.asOf
		var streams []*stream
		for _, id := range ids {
			s := customerScope(project, id)
			if err := c.ofCustomer(sn, s); err != nil {
				return err
			}
			if err := c.readGifts(sn, project, id); err != nil {
				return err
			}
			lists := listPlan{classes: classesOf[Orders], sel: selectUnmarked}
			of, _, err := lists.ofScope(sn, s)
			if err != nil {
				return err
			}
			streams = append(streams, of...)
		}
		if c.Orders == c.OrdersBack {
			return nil
		}
		if err := c.countOnce(sn, project, nil, ids); err != nil {
			return err
		}
		return c.findLastOrder(sn, newMerge(streams, true))
	})
	return c, asOf, err
}

// findLastOrder reads redemptions that were not given back, the newest first, until there is
// one on an order. That is nearly always the first. The amount is of the newest one in the project's currency. An order from
// before the shop moved here was written down later than it was placed.
func (c *CustomerSums) findLastOrder(sn *snapshot, m *merge) error {
	var rec shard.Record
	amountOf := int64(0) // when the order was placed that has the amount
	for range scanMax {
		it, ok, err := m.peek()
		if err != nil || !ok || amountOf != 0 && it.stamp <= amountOf {
			return err
		}
		if err := sn.record(it.shard, it.seq, &rec); err != nil {
			return err
		}
		on := rec.Kind == shard.KindRedeem && hasOrder(&rec)
		if err := sn.asItIs(it.shard, &rec); err != nil {
			return err
		}
		if on && !rec.Counted().Settled || rec.Kind == shard.KindSale && rec.Uses > 0 {
			placed := it.stamp
			if at, ok := rec.PastSince(); ok {
				placed = at
			}
			c.LastOrderDate = max(c.LastOrderDate, placed)
			if rec.Flags&shard.RecordForeign == 0 && placed > amountOf {
				c.LastOrder, amountOf = rec.SummedOrder(), placed
			}
		}
		m.advance()
	}
	return nil
}
