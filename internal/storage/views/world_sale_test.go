package views

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// sale writes down an order of the shop, or a change of one. Some were redeemed on before, some
// are later, and some began with a redemption and have no number.
func (w *world) sale() {
	project := uint32(1 + w.c.Intn(testProjects))
	n := w.c.Intn(5)
	key, i := fmt.Sprint(project, " ", n), n%len(w.shards)
	number := fmt.Appendf(nil, "order-%d", n)
	var began journal.Record
	if id, ok := pick(w, w.reds); ok && w.c.Intn(3) == 0 {
		i = w.shardOf(id.Slot)
		w.shards[i].Event(id, &began)
		if journal.HasField(began.Details, journal.TagOrderSource) || began.Flags&journal.RecordChild != 0 {
			return
		}
		project, number, key = began.Project, nil, fmt.Sprint(id)
	}
	was, known := w.sales[key]
	q := &shard.Sale{Project: project, Amount: int64(w.c.Intn(900)), Count: int64(w.c.Intn(2)), Customer: was.Customer,
		Details: journal.AppendDetail(nil, journal.TagOrderSource, number)}
	if q.Customer == (coupon.ID{}) {
		q.Customer = w.customerOf(project)
	}
	q.Over = q.Count == 0 && w.c.Intn(3) == 0
	q.Details = journal.AppendDetail(q.Details, journal.TagOrderStatus, []byte([...]string{"CREATED", "PAID"}[q.Count]))
	if q.Order = began.ID; known {
		q.Order = was.OrderID()
		q.Details = journal.AppendBefore(q.Details, was.Counted())
	}
	h := shard.Header{Kind: journal.KindSale, Slot: w.slotIn(i), Epoch: 1, NotAfter: w.now + 100_000, CatalogIndex: 100,
		ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil, Seen: w.shards[i].LastSeq()}
	r := w.apply(i, shard.AppendSale(shard.AppendHeader(nil, &h), q))
	var rec journal.Record
	if r.Outcome != coupon.OK || !w.shards[i].Record(r.Seq, &rec) {
		w.t.Fatalf("sale: %+v", r)
	}
	rec.Details = append([]byte(nil), rec.Details...)
	w.sales[key] = rec
}

// sameOrder: two records of one shard are of one order.
func sameOrder(a, b *naiveEntry) bool {
	return a.shard == b.shard && a.of.Project == b.of.Project && string(a.of.OrderName()) == string(b.of.OrderName())
}

// isWritten: the order of a redemption counts as the shop says.
func (n *naive) isWritten(e *naiveEntry) bool {
	for i := range n.entries {
		if s := &n.entries[i]; s.rec.Kind == journal.KindSale && s.rec.Customer != (coupon.ID{}) && (s.rec.Uses > 0 || s.rec.Balance > 0) && sameOrder(s, e) {
			return true
		}
	}
	return false
}

// addSales adds what a customer's orders count for as they are.
func (n *naive) addSales(c *Counts, project uint32, customer coupon.ID) {
	for i := range n.entries {
		e := &n.entries[i]
		newest := e.rec.Kind == journal.KindSale && e.rec.Project == project && e.rec.Customer == customer
		for k := i + 1; newest && k < len(n.entries); k++ {
			newest = n.entries[k].rec.Kind != journal.KindSale || !sameOrder(&n.entries[k], e)
		}
		if newest && e.rec.Uses > 0 {
			c.Orders += e.rec.Uses
			c.Order += e.rec.Order
		}
	}
}

// begins: the entry is the first of its order, of those that the list is about.
func (n *naive) begins(e *naiveEntry, q ListQuery) bool {
	isOrder := func(x *naiveEntry) bool {
		return x.rec.Kind == journal.KindSale || x.rec.Kind == journal.KindRedeem && (x.rec.Order != 0 || x.source != "" || journal.HasField(x.rec.Details, journal.TagOrderStatus))
	}
	if !isOrder(e) {
		return false
	}
	errno := e.rec
	if errno.Flags&journal.RecordChild != 0 {
		n.w.shards[e.shard].Event(errno.Ref, &errno)
	}
	status := string(journal.DetailOf(errno.Details, journal.TagOrderStatus))
	for i := range n.entries {
		o := &n.entries[i]
		same := isOrder(o) && o.of.Project == e.of.Project && string(o.of.OrderName()) == string(e.of.OrderName())
		if same && o.rec.Kind == journal.KindSale {
			status = string(journal.DetailOf(o.rec.Details, journal.TagOrderStatus))
		}
		if same && o != e && (q.Customer == (coupon.ID{}) || o.rec.Customer == q.Customer) && before(o, e) {
			return false
		}
	}
	return q.OrderStatus == "" || q.OrderStatus == status
}

// before is the order of a list.
func before(a, b *naiveEntry) bool {
	x := item{stamp: a.rec.Stamp, shard: a.shard, tie: a.rec.Seq}
	return x.compare(&item{stamp: b.rec.Stamp, shard: b.shard, tie: b.rec.Seq}) < 0
}
