package views

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// elsewhereMax bounds the other customers' orders examined for one customer.
const elsewhereMax = 50

// CustomerSums holds a customer's counts and latest order.
type CustomerSums struct {
	Counts
	LastOrder     int64 // its amount, in minor units
	LastOrderDate int64 // 0 without an order
	// Gifts holds, by currency, the net gift card payments not included in Gift and GiftBack. See
	// isPerCurrencyPayment.
	Gifts map[uint16]int64
}

// CustomerPast returns a customer's counts for evaluating a redemption, excluding the named order.
// Other customers' orders that they redeemed on are counted without amounts.
func (v *Views) CustomerPast(project uint32, order []byte, ids ...coupon.ID) (c Counts, err error) {
	err = v.readHistory(func(sn *snapshot) error {
		for _, id := range ids {
			if err := sn.addCustomer(&c, customerScope(project, id)); err != nil {
				return err
			}
		}
		if err := sn.removeDuplicates(&c, project, order, ids); err != nil {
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
		return sn.excludeOrder(&c, orderScope(project, order), ids)
	})
	return c, err
}

// RoughPast is CustomerPast for a caller that asks only whether the customer has an order. It reads none
// of a regular customer's records, so it can count an order twice, or miss one beyond the first.
func (v *Views) RoughPast(project uint32, order []byte, ids ...coupon.ID) (c Counts, err error) {
	err = v.readHistory(func(sn *snapshot) error {
		for _, id := range ids {
			if err := sn.addCustomer(&c, customerScope(project, id)); err != nil {
				return err
			}
		}

		if len(order) > 0 {
			if err := sn.excludeOrder(&c, orderScope(project, order), ids); err != nil {
				return err
			}
		}

		if c.Orders > c.OrdersBack {
			return nil
		}

		elsewhere, err := sn.ordersElsewhere(project, order, ids)
		c.Orders += elsewhere

		return err
	})

	return c, err
}

// ordersElsewhere counts, up to elsewhereMax, other customers' orders with an active redemption by
// this customer.
func (sn *snapshot) ordersElsewhere(project uint32, except []byte, ids []coupon.ID) (n int64, err error) {
	plan := listPlan{classes: []class{classElsewhere}}
	var streams []*stream
	for _, id := range ids {
		of, _, err := plan.openScope(sn, customerScope(project, id))
		if err != nil {
			return 0, err
		}
		streams = append(streams, of...)
	}
	if len(streams) == 0 {
		return 0, nil
	}
	var rec journal.Record
	seen := map[string]bool{string(except): true}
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
		active, err := sn.redeemedOnOthersOrder(orderScope(project, []byte(name)), ids)
		if err != nil {
			return n, err
		}
		if active {
			n++
		}
	}
	return n, nil
}

// redeemedOnOthersOrder reports whether an uncanceled order of another customer has an active redemption
// by one of ids.
func (sn *snapshot) redeemedOnOthersOrder(order scope, ids []coupon.ID) (bool, error) {
	var rec journal.Record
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
	plan := listPlan{classes: requestClasses(), sel: selectUnmarked}
	streams, _, err := plan.openScope(sn, order)
	if err != nil {
		return false, err
	}
	m := newMerge(streams, false)
	for range orderEntriesMax {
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

// excludeOrder subtracts an order from its customer's sums.
func (sn *snapshot) excludeOrder(c *Counts, order scope, ids []coupon.ID) error {
	if err := sn.restoreSpendBack(c, order, ids); err != nil {
		return err
	}

	newest, err := sn.newestSale(order)
	if err != nil {
		return err
	}
	var rec journal.Record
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
	plan := listPlan{classes: requestClasses(), sel: selectUnmarked}
	streams, _, err := plan.openScope(sn, order)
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

func (sn *snapshot) addCustomer(c *Counts, s scope) error {
	for i := range sn.v.followers {
		var delta Counts
		if err := sn.value(appendCounts(nil, i, s), &delta); err != nil {
			return err
		}
		c.add(&delta)
	}
	return nil
}

// CustomerCounts sums over all the given IDs of a customer, in one snapshot.
func (v *Views) CustomerCounts(project uint32, ids ...coupon.ID) (c CustomerSums, asOf int64, err error) {
	err = v.read(func(sn *snapshot) error {
		asOf = sn.asOf
		var streams []*stream
		for _, id := range ids {
			s := customerScope(project, id)
			if err := sn.addCustomer(&c.Counts, s); err != nil {
				return err
			}
			if err := sn.readGifts(&c, project, id); err != nil {
				return err
			}
			lists := listPlan{classes: classesOf[Orders], sel: selectUnmarked}
			of, _, err := lists.openScope(sn, s)
			if err != nil {
				return err
			}
			streams = append(streams, of...)
		}
		if c.Orders == c.OrdersBack {
			return nil
		}
		if err := sn.removeDuplicates(&c.Counts, project, nil, ids); err != nil {
			return err
		}
		return sn.findLastOrder(&c, newMerge(streams, true))
	})
	return c, asOf, err
}

// addLastOrder considers an order that was recorded at stamp. amountOf is the date of the order that
// supplied LastOrder, and the result is its new value.
func (c *CustomerSums) addLastOrder(rec *journal.Record, stamp, amountOf int64) int64 {
	placed := stamp
	if at, ok := rec.PastSince(); ok {
		placed = at
	}

	c.LastOrderDate = max(c.LastOrderDate, placed)

	if rec.Flags&journal.RecordForeign != 0 || placed <= amountOf {
		return amountOf
	}

	c.LastOrder = rec.SummedOrder()

	return placed
}

// findLastOrder scans active entries, newest first, for the latest order; the amount comes from the
// latest in the project's currency. Historical orders are recorded later than they were placed.
func (sn *snapshot) findLastOrder(c *CustomerSums, m *merge) error {
	var rec journal.Record
	amountOf := int64(0) // date of the order that supplied the amount
	for range scanMax {
		it, ok, err := m.peek()
		if err != nil || !ok || amountOf != 0 && it.stamp <= amountOf {
			return err
		}
		if err := sn.record(it.shard, it.seq, &rec); err != nil {
			return err
		}
		on := rec.Kind != journal.KindSale && hasOrder(&rec)
		if err := sn.loadCurrentOrder(it.shard, &rec); err != nil {
			return err
		}
		if on && !rec.Counted().Settled || rec.Kind == journal.KindSale && rec.Uses > 0 {
			amountOf = c.addLastOrder(&rec, it.stamp, amountOf)
		}
		m.advance()
	}
	return nil
}
