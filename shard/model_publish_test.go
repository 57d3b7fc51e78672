package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// modelPublication is one that happened. A customer has its codes for as long as they are
// there and nobody else's.
type modelPublication struct {
	e        *modelEvent
	q        Publish
	customer coupon.ID
	codes    []*modelCode
	source   coupon.Hash // zero when another publication has the name since
	had      []int       // of each code: its number among those of the customer
}

func (m *model) knows(id coupon.ID, project uint32) bool {
	return slices.ContainsFunc(m.customers, func(c *modelCustomer) bool { return c.id == id && !c.forgotten && c.project == project })
}

// has reports whether a code is there and the customer's, or everybody's where the request
// is for such codes.
func (m *model) has(c *modelCode, customer coupon.ID, shared bool) bool {
	return !m.gone(c) && (c.own.Holder == customer || shared && c.own.Holder == coupon.ID{})
}

// held lists what publications have given the customer of the same kind as q, by number.
func (m *model) held(q *Publish) map[int]func() (*modelPublication, *modelCode) {
	all := map[int]func() (*modelPublication, *modelCode){}
	for _, p := range m.publications {
		for i, c := range p.codes {
			if p.customer == q.Customer && p.had[i] >= 0 && c.campaign == q.Campaign && (q.Campaign != 0 || c == m.code(q.Codes[0].Slot, q.Codes[0].Ordinal)) {
				all[p.had[i]] = func() (*modelPublication, *modelCode) { return p, c } // the newest with a number has it
			}
		}
	}
	return all
}

func (m *model) publish(h *Header, q *Publish) Reply {
	if r, ok := m.replay(h, func(e *modelEvent) bool { return e.reply.ID.Slot == h.Slot }); ok {
		return r
	}
	if r, done := m.early(h, m.fence(q.Project, q.Campaign)); done {
		return r
	}
	if !m.knows(q.Customer, q.Project) {
		return Reply{Outcome: coupon.ResourceNotFound}
	}
	if r, done := m.published(q); done {
		return r
	}
	if len(q.Codes)+len(q.New) == 0 {
		return Reply{Outcome: coupon.NotFound}
	}
	var codes []*modelCode
	for i, at := range q.Codes {
		c := m.code(at.Slot, at.Ordinal)
		if o := m.mayPublish(q, c); o != coupon.OK && q.Named {
			return Reply{Outcome: o, Part: uint8(i)}
		} else if o != coupon.OK {
			return Reply{Outcome: coupon.Reevaluate, Part: uint8(i)}
		}
		codes = append(codes, c)
	}
	for i := range q.New {
		folded, err := testRules.AppendFolded(nil, q.New[i].Issued)
		if err != nil {
			panic(err)
		}
		o := m.mayIssue(&Header{}, q.Project, string(folded))
		if o == coupon.OK && !m.open(q.Project, q.Campaign) {
			o = coupon.ResourceNotFound
		}
		if o != coupon.OK {
			return Reply{Outcome: o, Part: uint8(len(q.Codes) + i)}
		}
	}
	for i := range q.New {
		m.event(&Header{}, q.New[i].Hash.Slot(), journal.KindCreate)
		codes = append(codes, m.issue(q.Project, q.Campaign, &q.New[i]))
	}
	p := &modelPublication{q: *q, customer: q.Customer, codes: codes, source: q.Source}
	m.give(p)
	for _, old := range m.publications {
		if old.source == q.Source {
			old.source = coupon.Hash{}
		}
	}
	held := m.held(q)
	for range codes {
		n := 0
		for ; held[n] != nil; n++ {
			if _, c := held[n](); !m.has(c, q.Customer, q.Shared) {
				break
			}
		}
		p.had = append(p.had, n)
		held[n] = func() (*modelPublication, *modelCode) { return p, codes[0] } // which he has
	}
	m.publications = append(m.publications, p)
	p.e = m.event(h, h.Slot, journal.KindPublish)
	p.e.customer, p.e.reply.Customer, p.e.reply.Uses = q.Customer, q.Customer, int64(len(codes))
	return p.e.reply
}

// give makes the customer the holder of all codes.
func (m *model) give(p *modelPublication) {
	for _, c := range p.codes {
		if p.q.Shared {
			continue
		}
		if end := m.now + p.q.Lasts; p.q.Lasts != 0 && (c.own.Mask&tables.SpecUntil == 0 || end < c.own.Until) {
			c.own.Mask |= tables.SpecUntil
			c.own.Until = end
		}
		c.own.Mask |= tables.SpecHolder
		c.own.Holder = p.customer
		c.updated = m.now
		c.version++
	}
}

// published finds what the customer, or the name, has already.
func (m *model) published(q *Publish) (Reply, bool) {
	for _, p := range m.publications {
		c := p.codes[0]
		if q.Source.IsZero() || p.source != q.Source || m.gone(c) {
			continue
		}
		switch {
		case q.Named && c != m.code(q.Codes[0].Slot, q.Codes[0].Ordinal):
			return Reply{Outcome: coupon.DuplicateFound, Scope: ScopeCustomer}, true
		case m.has(c, q.Customer, q.Shared):
			return m.again(p, q.Customer), true
		case m.knows(c.own.Holder, q.Project):
			return Reply{Outcome: coupon.DuplicateFound, Scope: ScopeCustomer}, true
		}
	}
	if !q.Once && !q.Named {
		return Reply{}, false
	}
	held := m.held(q)
	for n := 0; held[n] != nil; n++ {
		p, c := held[n]()
		if m.has(c, q.Customer, q.Shared) && (q.Once || c == m.code(q.Codes[0].Slot, q.Codes[0].Ordinal)) {
			return m.again(p, q.Customer), true
		}
	}
	return Reply{}, false
}

func (m *model) again(p *modelPublication, customer coupon.ID) Reply {
	return Reply{Replayed: true, ID: p.e.reply.ID, Slot: p.e.reply.Slot, Customer: customer, Stamp: m.now}
}

func (m *model) mayPublish(q *Publish, c *modelCode) coupon.Outcome {
	if c == nil {
		return coupon.NotFound
	}
	chosen := !q.Named && !q.Shared
	limit, _, _, _ := m.limits(c)
	reserved, _, _ := m.reservedOf(c, coupon.ID{}, coupon.Hash{})
	switch {
	case m.gone(c) || c.project != q.Project:
		return coupon.NotFound
	case c.campaign != q.Campaign:
		return coupon.Reevaluate
	case c.off || c.withdrawn:
		return coupon.VoucherDisabled
	case c.own.Mask&tables.SpecUntil != 0 && m.now >= c.own.Until:
		return coupon.VoucherExpired
	case c.own.Holder != coupon.ID{} && (chosen || c.own.Holder != q.Customer):
		return coupon.NotTheHolder
	case limit != tables.Unlimited && c.used >= limit, chosen && c.used > 0:
		return coupon.QuantityExceeded
	case chosen && reserved > 0:
		return coupon.LockedBySession
	}
	return coupon.OK
}

// publish draws a publication of codes that exist, or of new ones.
func (g *generator) publish() *command {
	c := g.place()
	q := &Publish{Project: 1, Campaign: c.campaign, Customer: g.anyCustomer(), Lasts: pick(g, "lasts", int64(0), 0, 500, 100_000)}
	if q.Customer == (coupon.ID{}) {
		q.Customer = coupon.ID{Slot: 9, Seq: 999}
	}
	code, none := journal.CodePlace{Slot: c.place.Slot, Ordinal: uint32(c.place.Seq)}, false
	switch pick(g, "how", "pool", "pool", "once", "once", "named", "several", "new", "new once", "none") {
	case "named":
		q.Named, q.Shared = true, pick(g, "shared", false, false, true)
	case "once":
		q.Once = true
	case "several":
		if other := g.place(); other.place != c.place {
			q.Codes = []journal.CodePlace{{Slot: other.place.Slot, Ordinal: uint32(other.place.Seq)}}
		}
	case "none":
		none, q.Once = true, pick(g, "once", false, true)
	case "new once":
		q.Once = true
		fallthrough
	case "new":
		if q.Campaign != 0 {
			n := g.newCode()
			q.New, q.Rules = []tables.NewCode{{Hash: n.Hash, Issued: n.Issued}}, testRules
		}
	}
	if len(q.New) == 0 && !none {
		q.Codes = append(q.Codes, code)
	}
	if q.Source = g.key(pick(g, "source", "", "s1", "s2")); q.Campaign == 0 {
		q.Named, q.Once, q.Codes = true, false, []journal.CodePlace{code}
	}
	return &command{Header{Kind: journal.KindPublish, Slot: 7}, q}
}
