package views

import (
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Once paid or canceled, an order counts for its customer according to its latest KindSale record,
// and its redemptions stop counting as orders, whichever came first. Project and campaign sums
// cover redemptions only.
//
// Another customer who redeemed on the order is no longer new; classElsewhere tracks this.
// Customers can merge later, so identity is checked on read.

// sale projects a new state of an order.
func (p *projector) sale(rec *journal.Record) error {
	order, before := p.orders.scope(rec.Project, rec.OrderName()), rec.Before()
	known, err := p.lengthOf(order, classSales)
	if err != nil {
		return err
	}
	if err := p.soldCards(rec, order, known); err != nil {
		return err
	}
	wasForeign := int64(0)
	if before.Orders > 0 && known > 0 {
		var last journal.Record
		if err := p.newestSale(order, &last); err != nil {
			return err
		}
		wasForeign = foreign(&last)
	}
	if _, err := p.append(order, classSales, entryOf(rec)); err != nil {
		return err
	}
	listed := !rec.IsEarlierOrders()
	if listed && known == 0 {
		if _, err := p.append(projectScope(rec.Project), classSales, entryOf(rec)); err != nil {
			return err
		}
	}
	if rec.Customer != (coupon.ID{}) && listed {
		if err := p.saleOfCustomer(rec, before.Customer == (coupon.ID{})); err != nil {
			return err
		}
	}
	if listed && rec.Counted().Settled && !before.Settled {
		if err := p.settleOrder(rec, order); err != nil {
			return err
		}
	}
	if stopsCounting := rec.Counted().Settled && rec.Uses == 0; stopsCounting {
		if err := p.setSpendBack(rec, spendBack{}); err != nil {
			return err
		}
	}
	if err := p.countSale(rec.Project, before, wasForeign, -1); err != nil {
		return err
	}
	return p.countSale(rec.Project, rec.Counted(), foreign(rec), 1)
}

// saleOfCustomer adds a sale to its customer's lists. isNew means that the order had no customer
// before.
func (p *projector) saleOfCustomer(rec *journal.Record, isNew bool) error {
	customer := customerScope(rec.Project, rec.Customer)
	if _, err := p.append(customer, classOther, entryOf(rec)); err != nil || !isNew {
		return err
	}
	_, err := p.append(customer, classSales, entryOf(rec))
	return err
}

// countSale adds or subtracts a sale in its customer's sums. isForeign is 0 or 1.
func (p *projector) countSale(project uint32, c journal.Counted, isForeign, sign int64) error {
	if c.Customer == (coupon.ID{}) || c.Orders == 0 {
		return nil
	}
	return p.count(customerScope(project, c.Customer), func(sums *Counts) {
		sums.Orders += sign * c.Orders
		sums.Foreign += sign * c.Orders * isForeign
		sums.Order += sign * c.Amount
	})
}

// settleOrder stops counting a settled order's redemptions as orders in customer sums.
func (p *projector) settleOrder(sale *journal.Record, order scope) error {
	requests, err := p.requestsOf(sale, order)
	if err == nil && len(requests) > 1 {
		err = p.endRequests(sale.Project, order)
	}
	if err != nil {
		return err
	}

	listed := map[coupon.ID]bool{sale.Customer: true, {}: true}

	for _, id := range requests {
		customer, err := p.uncount(id)
		if err == nil && customer != sale.Customer {
			err = p.moveSpendBack(sale)
		}
		if err == nil && !listed[customer] {
			listed[customer] = true
			_, err = p.append(customerScope(sale.Project, customer), classElsewhere, entryOf(sale))
		}
		if err != nil {
			return err
		}
	}

	return nil
}

// requestsOf returns the parents and single redemptions on a sale's order.
func (p *projector) requestsOf(sale *journal.Record, order scope) ([]coupon.ID, error) {
	refs, err := p.redemptionsOf(order)
	if err != nil {
		return nil, err
	}

	var requests []coupon.ID
	rec, seen := &p.other, map[coupon.ID]bool{}

	// Children directly follow their parent, which is not listed. So the entry just before a child is
	// its sibling.
	for i, ref := range slices.Backward(refs) {
		precedesChild := i+1 < len(refs) && refs[i+1].Seq == ref.Seq+1 && rec.Flags&journal.RecordChild != 0
		if precedesChild {
			continue
		}

		if !p.src.Record(ref.Seq, rec) {
			return nil, unreadable("a redemption of the order")
		}

		if id := rec.OrderID(); !seen[id] {
			requests, seen[id] = append(requests, id), true
		}
	}

	if seen[sale.Ref] {
		return requests, nil
	}

	found, err := readOrigin(p.src, sale, rec)
	if err != nil {
		return nil, fmt.Errorf("%w: the first record of the order: %w", errJournalRead, err)
	}

	if found && rec.Kind != journal.KindSale {
		requests = append(requests, sale.Ref)
	}

	return requests, nil
}

// redemptionsOf returns the sequences in an order's request lists. They are valid until the next call.
func (p *projector) redemptionsOf(order scope) ([]Ref, error) {
	p.refs = p.refs[:0]

	if recent, ok := p.recent.find(order); ok {
		p.refs = recent.appendRefs(p.refs, endOfJournal, requestClasses()...)
		return p.refs, nil
	}

	for _, c := range requestClasses() {
		if p.exists.lacksLists(order, c) {
			continue // opening the list would add it to the filter
		}

		l, err := p.open(order, c)
		if err != nil {
			return nil, err
		}

		for pos := int64(0); pos < l.head.n && err == nil; pos++ {
			var r run
			err = l.at(pos, &r)
			p.refs = append(p.refs, Ref{Seq: r.seq})
		}

		if err := errors.Join(err, l.close()); err != nil {
			return nil, err
		}
	}

	return p.refs, nil
}

// uncount subtracts the order of a redemption or stack from its customer's sums and returns the
// customer.
func (p *projector) uncount(id coupon.ID) (customer coupon.ID, err error) {
	first := &p.other
	if !p.src.Event(id, first) {
		return customer, unreadable("a redemption of the order")
	}
	parts := first.Members()
	if len(parts) == 0 {
		return customer, nil
	}
	if parts[0] != id && !p.src.Event(parts[0], first) {
		return customer, unreadable("a child redemption")
	}
	if first.Customer == (coupon.ID{}) || !hasOrder(first) {
		return customer, nil
	}
	returned, err := p.areRolledBack(first, parts[1:])
	if err != nil {
		return customer, err
	}
	return first.Customer, p.count(customerScope(first.Project, first.Customer), func(c *Counts) {
		c.Orders--
		c.Foreign -= foreign(first)
		c.Order -= first.SummedOrder()
		if returned {
			c.OrdersBack--
			c.ForeignBack -= foreign(first)
			c.OrderBack -= first.SummedOrder()
		}
	})
}

// areRolledBack reports whether a redemption and its siblings are all fully rolled back.
func (p *projector) areRolledBack(red *journal.Record, siblings []coupon.ID) (bool, error) {
	for ; ; siblings = siblings[1:] {
		marked, err := p.isMarked(customerScope(red.Project, red.Customer), spendClass(red), red.Seq)
		if !marked || len(siblings) == 0 {
			return marked, err
		}

		red = new(journal.Record)
		if !p.src.Event(siblings[0], red) {
			return false, unreadable("a child redemption")
		}
	}
}

// isMarked reports whether the entry that a record left in a list is marked.
func (p *projector) isMarked(s scope, c class, seq uint64) (bool, error) {
	if some, err := p.hasMarks(s, c); !some {
		return false, err
	}

	r, ok, err := p.find(s, c, seq)
	if err != nil || !ok {
		return false, err
	}
	p.key = appendAt(appendList(p.key[:0], p.shard, s, c), partBlock, r.start>>blockShift)
	b, err := p.blocks.edit(p.db, p.key)
	return err == nil && b.has(r.start&(blockPositions-1)), err
}

// isSettled reports whether a redemption's order is counted from its sale record, and returns the
// order's customer.
func (p *projector) isSettled(red *journal.Record) (taken bool, by coupon.ID, err error) {
	if red.Customer == (coupon.ID{}) {
		return false, by, nil
	}
	if n, err := p.lengthOf(projectScope(red.Project), classSales); n == 0 || err != nil {
		return false, by, err
	}
	order := p.orders.scope(red.Project, red.OrderName())
	if n, err := p.lengthOf(order, classSales); n == 0 || err != nil {
		return false, by, err
	}
	var sale journal.Record
	if err := p.newestSale(order, &sale); err != nil {
		return false, by, err
	}
	return sale.Counted().Settled, sale.Customer, nil
}

// newestSale reads an order's latest sale record.
func (p *projector) newestSale(order scope, sale *journal.Record) error {
	l, err := p.open(order, classSales)
	if err != nil {
		return err
	}
	var r run
	if err := errors.Join(l.at(l.head.n-1, &r), l.close()); err != nil {
		return err
	}
	if !p.src.Record(r.seq, sale) {
		return unreadable("the latest state of the order")
	}
	return nil
}
