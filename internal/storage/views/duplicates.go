package views

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// A customer's Counts include each request on an unsettled order, but the order counts once, with its
// largest amount. The index stores the difference. For requests of 100.00 and 40.00 on one order, Counts
// has two orders and 140.00, and the duplicates are one order and 40.00.

// duplicates is the excess of a customer's Counts over their distinct orders.
type duplicates struct{ orders, amount, foreign int64 }

func (d *duplicates) add(other duplicates, sign int64) {
	d.orders += sign * other.orders
	d.amount += sign * other.amount
	d.foreign += sign * other.foreign
}

func (d *duplicates) appendTo(dst []byte) []byte {
	if *d == (duplicates{}) {
		return dst
	}

	for _, n := range [...]int64{d.orders, d.amount, d.foreign} {
		dst = binary.AppendVarint(dst, n)
	}

	return dst
}

func (d *duplicates) decode(b []byte) error {
	in := binread.New(b)
	*d = duplicates{orders: in.Varint(), amount: in.Varint(), foreign: in.Varint()}

	return finishDecode(&in)
}

// customerRequest is an active request of a customer.
type customerRequest struct {
	orderRequest
	customer coupon.ID
}

// repeatedOrder holds up to orderExactMax active requests of an order. It is stored from a customer's
// request on an order that already has one, until the order is settled. Most orders never have it.
type repeatedOrder struct {
	stored   bool // even without requests, so that the order's lists are scanned only once
	requests []customerRequest
}

func (o *repeatedOrder) appendTo(dst []byte) []byte {
	if !o.stored {
		return dst
	}

	dst = binary.AppendUvarint(dst, uint64(len(o.requests)))
	for _, r := range o.requests {
		dst = binary.AppendUvarint(dst, packID(r.id))
		dst = binary.AppendVarint(dst, r.amount)
		dst = binary.AppendVarint(dst, r.foreign)
		dst = binary.AppendUvarint(dst, packID(r.customer))
	}

	return dst
}

func (o *repeatedOrder) decode(b []byte) error {
	in := binread.New(b)

	n := in.Uvarint()
	if n > orderExactMax {
		return errFormat
	}

	*o = repeatedOrder{stored: true, requests: make([]customerRequest, n)}
	for i := range o.requests {
		o.requests[i].orderRequest = orderRequest{id: unpackID(in.Uvarint()), amount: in.Varint(), foreign: in.Varint()}
		o.requests[i].customer = unpackID(in.Uvarint())
	}

	return finishDecode(&in)
}

// indexOf returns the position of a request, or -1.
func (o *repeatedOrder) indexOf(id coupon.ID) int {
	return slices.IndexFunc(o.requests, func(r customerRequest) bool { return r.id == id })
}

// countOf returns the number of a customer's requests.
func (o *repeatedOrder) countOf(customer coupon.ID) (n int) {
	for _, r := range o.requests {
		if r.customer == customer {
			n++
		}
	}

	return n
}

// duplicatesOf returns the duplicates among the requests of one person.
func (o *repeatedOrder) duplicatesOf(ids ...coupon.ID) duplicates {
	var requests, sum, largest, foreign int64

	for _, r := range o.requests {
		if slices.Contains(ids, r.customer) {
			requests++
			sum += r.amount
			largest = max(largest, r.amount)
			foreign += r.foreign
		}
	}

	if requests < 2 {
		return duplicates{}
	}

	// The order is foreign only if all of its requests are.
	return duplicates{orders: requests - 1, amount: sum - largest, foreign: min(foreign, requests-1)}
}

// removeDuplicates makes a customer's sums count each order once. It skips the named order, which the
// caller excludes.
func (sn *snapshot) removeDuplicates(c *Counts, project uint32, except []byte, ids []coupon.ID) error {
	if c.Orders-c.OrdersBack < 2 {
		return nil
	}
	if sn.v.layout.index < indexOfDuplicates {
		return sn.dedupeOrders(c, project, except, ids)
	}

	for shard := range sn.v.followers {
		found, err := sn.duplicatesOf(shard, project, ids)
		if err != nil {
			return err
		}

		if len(except) > 0 && found.orders > 0 {
			var skipped repeatedOrder
			if err := sn.value(appendRepeated(nil, shard, orderScope(project, except)), &skipped); err != nil {
				return err
			}

			found.add(skipped.duplicatesOf(ids...), -1)
		}

		c.Orders -= found.orders
		c.Order -= found.amount
		c.Foreign -= found.foreign
	}

	return nil
}

// duplicatesOf returns a person's duplicates in one shard.
func (sn *snapshot) duplicatesOf(shard int, project uint32, ids []coupon.ID) (sum duplicates, err error) {
	for _, id := range ids {
		var own duplicates
		if err := sn.value(appendDuplicates(nil, shard, customerScope(project, id)), &own); err != nil {
			return sum, err
		}

		sum.add(own, 1)
	}

	if len(ids) < 2 {
		return sum, nil
	}

	// Merged customers can have used the same order, as a guest does who signs in before paying.
	shared, err := sn.sharedOrders(shard, project, ids)
	if err != nil {
		return sum, err
	}

	for key := range shared { // order: they are summed up
		var order repeatedOrder
		if err := sn.value(appendRepeated(nil, shard, key), &order); err != nil {
			return sum, err
		}

		sum.add(order.duplicatesOf(ids...), 1)
		for _, id := range ids {
			sum.add(order.duplicatesOf(id), -1)
		}
	}

	return sum, nil
}

// sharedOrders returns the unsettled orders on which one of ids followed another customer ID.
func (sn *snapshot) sharedOrders(shard int, project uint32, ids []coupon.ID) (map[scope]bool, error) {
	orders := map[scope]bool{}

	for _, id := range ids {
		prefix := appendShared(nil, shard, customerScope(project, id))

		it, err := sn.iter(prefix, prefixEnd(prefix))
		if err != nil {
			return nil, err
		}

		for ok := it.First(); ok; ok = it.Next() {
			orders[newScope(scopeOfOrder, it.Key()[len(prefix):]...)] = true
		}

		if err := it.Error(); err != nil {
			return nil, err
		}
	}

	return orders, nil
}

// IndexesDuplicates reports whether CustomerPast costs about as little as RoughPast. It does not while
// the views of an earlier release are being replaced.
func (v *Views) IndexesDuplicates() bool {
	v.mu.RLock()
	defer v.mu.RUnlock()

	return v.layout.index >= indexOfDuplicates
}
