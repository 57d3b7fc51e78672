package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// modelSale is what a version of an order is found by.
type modelSale struct {
	name   string
	before coupon.ID // whose it was
}

func (m *model) sale(h *Header, q *Sale) Reply {
	if r, done := m.note(h, q.Project); done {
		return r
	}
	name := string(journal.DetailOf(q.Details, journal.TagOrderSource))
	if name == "" && q.Order != (coupon.ID{}) {
		name = string(journal.NameOfOrder(q.Order))
	}
	if name != "" && (h.Seen < m.archived || m.changedSince(h.Seen, tables.OrderBucket(q.Project, []byte(name)))) {
		return Reply{Outcome: coupon.Reevaluate}
	}
	e := m.event(h, h.Slot, journal.KindSale)
	if name == "" {
		name = string(journal.NameOfOrder(e.reply.ID))
	}
	e.project, e.customer, e.sale = q.Project, q.Customer, modelSale{name: name}
	if journal.HasField(q.Details, journal.TagBefore) {
		e.sale.before = q.Customer // as the generator has it
	}
	e.reply.Customer, e.reply.Uses = q.Customer, q.Count
	return e.reply
}

func (m *model) happening(h *Header, q *Happening) Reply {
	if r, done := m.note(h, q.Project); done {
		return r
	}
	e := m.event(h, h.Slot, journal.KindHappening)
	e.reply.Customer = q.Customer
	return e.reply
}

// note is what stands before everything that only leaves a record.
func (m *model) note(h *Header, project uint32) (Reply, bool) {
	if r, ok := m.replay(h, func(e *modelEvent) bool { return e.reply.Slot == h.Slot }); ok {
		return r, true
	}
	return m.early(h, m.fences[project])
}

// sale draws an order that begins, with a number or without, or one that changes.
func (g *generator) sale() *command {
	customer := g.anyCustomer()
	q := &Sale{Project: 1, Customer: customer, Currency: 978, Amount: 1000, Count: pick(g, "count", int64(0), 1, 1),
		Details: g.orderNumber()}
	for _, e := range g.m.events {
		if e.kind == journal.KindSale && pick(g, "this order", false, false, true) {
			q.Order = e.reply.ID
		}
	}
	if pick(g, "counted", false, true) {
		q.Details = journal.AppendBefore(q.Details, journal.Counted{Customer: customer, Orders: 1, Amount: 500, Settled: true})
	}
	return &command{Header{Kind: journal.KindSale, Slot: 7, Seen: g.seen()}, q}
}

// saleLine writes an order by its number, or with of= a change of one.
func (sc *script) saleLine(a args) string {
	q := Sale{Project: 1, Order: sc.named[a.opts["of"]].ID, Customer: sc.customers[a.opts["customer"]], Amount: a.num("amount", 0), Count: a.num("count", 1), Over: a.num("over", 0) != 0,
		Details: journal.AppendDetail(nil, journal.TagOrderSource, []byte(a.opts["number"]))}
	if was, ok := sc.customers[a.opts["was"]]; ok {
		q.Details = journal.AppendBefore(q.Details, journal.Counted{Customer: was, Orders: 1, Amount: 0, Settled: true})
	}
	h := Header{}
	cmd := sc.head(journal.KindSale, 7, a)
	if _, err := DecodeHeader(cmd, &h); err != nil {
		sc.t.Fatal(err)
	}
	h.Seen = uint64(a.num("seen", 0))
	return sc.send(AppendSale(AppendHeader(nil, &h), &q), a.opts["as"])
}
