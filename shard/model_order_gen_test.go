package shard

import (
	"slices"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// dayMillis is the period of the limits by day. It is short: a run has many of them.
const dayMillis = 100_000

func (g *generator) meter(name string) coupon.Hash {
	return g.secret.Hash("meters", coupon.DomainName, []byte(name))
}

// takes are limits as an engine would ask for them at a time: some of everything, small
// enough to be reached.
func (g *generator) takes(c *modelCode, now int64) []Take {
	day := now / dayMillis
	until := (day + 1) * dayMillis
	name := string(rune('a'+day%7)) + string(rune('a'+day/7%26))
	of := string(rune('0' + c.campaign)) // a meter is one campaign's, and goes with it
	all := []Take{
		{g.meter("people" + of), journal.MeasureUses, ScopeCustomerCampaign, true, 2, tables.AlwaysUntil, false, false},
		{g.meter("device" + of), journal.MeasureUses, ScopeIdentifier, false, 2, tables.AlwaysUntil, false, false},
		{g.meter("money" + of), journal.MeasureDiscount, ScopeCampaign, false, 120, tables.AlwaysUntil, false, false},
		{g.meter("orders" + of), journal.MeasureOrder, ScopeCampaign, false, 2500, tables.AlwaysUntil, false, false},
		{g.meter("bought" + name), journal.MeasureOrder, ScopeCustomerCampaign, true, 1500, until, false, false},
		{g.meter("cards" + of), journal.MeasureCredits, ScopeCampaign, false, 110, tables.AlwaysUntil, false, false},
		{g.meter("uses" + name), journal.MeasureUses, ScopeCampaign, false, 2, until, false, false},
		{g.meter("spent" + name), journal.MeasureDiscount, ScopeCustomerCampaign, true, 60, until, false, false},
		{g.meter("code" + name).In(c.place.Slot), journal.MeasureUses, ScopeCustomer, true, 1, until, false, false},
	}
	if c.campaign != 0 {
		all = append(all, Take{Measure: journal.MeasureUses, Scope: ScopeCampaign, Limit: 4, Until: tables.AlwaysUntil},
			Take{Measure: journal.MeasureDiscount, Scope: ScopeCampaign, Limit: 100, Until: tables.AlwaysUntil},
			Take{Measure: journal.MeasureCredits, Scope: ScopeCampaign, Limit: 150, Until: tables.AlwaysUntil})
	}
	return all
}

func (g *generator) sessionName() coupon.Hash {
	return g.key(pick(g, "session", "", "s1", "s1", "s2", "s3"))
}

// part is one code as it would be evaluated now: what a card pays follows from what is
// free on it.
func (g *generator) part(c *modelCode, own coupon.Hash, now int64) Part {
	p := Part{Slot: c.place.Slot, Ordinal: uint32(c.place.Seq), Campaign: c.campaign}
	if _, _, gift, _ := g.m.limits(c); gift {
		_, _, reserved := g.m.reservedOf(c, coupon.ID{}, own)
		p.GiftMax = pick(g, "gift", int64(0), 30, 30, 70)
		if p.Gift = min(p.GiftMax, max(c.balance-reserved, 0)); pick(g, "asked", false, false, true) {
			p.GiftAsked = max(p.Gift, pick(g, "credits", int64(1), 30))
		}
	} else {
		p.Discount = pick(g, "applied", int64(0), 25, 50)
		p.Applied = p.Discount
	}
	if pick(g, "basis", false, false, false, false, true) {
		p.BasisMask, p.BasisVersion = 1, c.version
	}
	all := g.takes(c, now)
	for range rapid.IntRange(0, 3).Draw(g.t, "takes") {
		// What is over may be forgotten: twice there is more than was ever asked for.
		if t := rapid.SampledFrom(all).Draw(g.t, "take"); t.Until > g.m.now || !slices.Contains(p.Takes, t) {
			p.Takes = append(p.Takes, t)
		}
	}
	p.Details = journal.AppendDetail(g.orderNumber(), journal.TagTracking, []byte("t"))
	return p
}

func (g *generator) order() *command {
	q := &Order{Project: 1, Currency: 978, Amount: 1000, Customer: g.anyCustomer(), Session: g.sessionName(), Shared: pick(g, "shared", false, true, true)}
	now := max(g.now, g.m.now)
	if q.Kept = !q.Session.IsZero() && pick(g, "kept", false, true); q.Kept {
		now -= dayMillis
	}
	codes := []*modelCode{g.place()}
	for range rapid.IntRange(0, 3).Draw(g.t, "codes") {
		c := g.place()
		if !slices.ContainsFunc(codes, func(other *modelCode) bool { return other.place == c.place }) {
			codes = append(codes, c)
		}
	}
	for _, c := range codes {
		q.Parts = append(q.Parts, g.part(c, q.Session, now))
	}
	if pick(g, "create", false, false, false, true) {
		q.Customer, q.NewCustomer = coupon.ID{}, g.newCustomer()
	}
	if !q.Session.IsZero() && !q.Kept && pick(g, "reserve", false, true) {
		q.ReserveUntil = max(g.now, g.m.now) + pick(g, "ttl", int64(1000), 60_000, 60_000, coupon.KeyMemoryMillis+1, 0)
		q.SessionsMax = pick(g, "sessions", uint32(0), 1, 2)
	}
	first := g.place()
	if pick(g, "first", true, true, false) || first.text == "" {
		first = codes[0]
	}
	q.Anchor = uint32(first.place.Seq)
	if pick(g, "several", false, true, true) {
		if first = g.place(); pick(g, "absent", false, false, true) { // at one time it was not there yet
			q.Anchor = journal.NoCode
		} else {
			q.Anchor = uint32(first.place.Seq)
		}
		q.Name = NameOf(coupon.Hash{Lo: codec.PackID(first.place)})
	}
	q.Details = journal.AppendDetail(nil, journal.TagOrderSource, []byte("o"))
	return &command{Header{Kind: journal.KindOrder, Slot: first.place.Slot, Seen: g.seen()}, q}
}

func (g *generator) release() *command {
	c := g.place()
	return &command{Header{Kind: journal.KindRelease, Slot: c.place.Slot}, &Release{g.key(pick(g, "session", "s1", "s2", "s3")),
		pick(g, "one code", false, true), uint32(c.place.Seq)}}
}

// goods returns some of what an order sold, or one code's alone; what each code took for
// it is anything.
func (g *generator) goods() *command {
	c := g.giveBack()
	q := c.body.(*Reversal)
	var alone []*modelEvent
	for _, e := range g.m.events {
		if e.kind == journal.KindRedeem {
			alone = append(alone, e)
		}
	}
	if len(alone) > 0 && pick(g, "alone", false, true) {
		e := rapid.SampledFrom(alone[max(0, len(alone)-4):]).Draw(g.t, "redemption")
		one := Rollback{Redemption: e.reply.ID, Project: 1}
		if g.record != nil && pick(g, "looked", true, true, true, false) {
			g.look(&one)
		}
		*q = Reversal{Parent: e.reply.ID, Project: q.Project, Children: []Rollback{one}}
	}
	for i := range q.Children {
		q.Children[i].Amount = pick(g, "goods", int64(0), 5, 10, 25, 40, 1000)
	}
	q.Goods = true
	_, _, q.Before = g.m.sold(&Header{Kind: journal.KindReturn}, q)
	if pick(g, "outdated", false, false, false, false, true) {
		q.Before = g.m.seq + 1
	}
	return &command{Header{Kind: journal.KindReturn, Slot: q.Parent.Slot, Seen: g.m.seq}, q}
}

// giveBack returns an order, or something that is none.
func (g *generator) giveBack() *command {
	q := &Reversal{Parent: coupon.ID{Slot: 5, Seq: 77}, Project: pick(g, "project", uint32(1), 1, 1, 2),
		Children: []Rollback{{Redemption: coupon.ID{Slot: 5, Seq: 78}, Project: 1, Amount: RollbackAll}}}
	var orders []*modelEvent
	for _, e := range g.m.events {
		if e.kind == journal.KindOrder {
			orders = append(orders, e)
		}
	}
	if len(orders) > 0 {
		e := rapid.SampledFrom(orders[max(0, len(orders)-4):]).Draw(g.t, "order")
		q.Parent, q.Children = e.reply.ID, nil
		looked := g.record != nil && pick(g, "looked", true, true, true, false)
		if looked {
			q.Archived = journal.AppendArchived(nil, g.record(e.reply.Seq))
		}
		for _, child := range e.children {
			c := Rollback{Redemption: child.reply.ID, Project: 1, Amount: pick(g, "amount", RollbackAll, RollbackAll, RollbackAll, 10)}
			if looked {
				g.look(&c)
			}
			q.Children = append(q.Children, c)
		}
	}
	return &command{Header{Kind: journal.KindOrderRollback, Slot: q.Parent.Slot, Seen: g.m.seq}, q}
}

// limits compares what readers see of meters and sessions with the sums over what
// happened: of every limit that is in force, for everybody.
func (p *pair) limits(s *Shard) {
	if s.Reservations() != len(p.m.reservations) {
		p.t.Fatalf("%d sessions are open at %d, want %d", s.Reservations(), p.m.now, len(p.m.reservations))
	}
	next := tables.AlwaysUntil
	for _, h := range p.m.reservations {
		var v ReservationView
		if !s.Reservation(h.name, &v) || v.Until != h.until || v.Customer != h.customer || len(v.Codes) != len(h.parts) {
			p.t.Fatalf("session %+v, want %+v", v, h)
		}
		next = min(next, h.until)
	}
	if s.NextExpiry() != next {
		p.t.Fatalf("the next reservation ends at %d, want %d", s.NextExpiry(), next)
	}
	own, customer := p.gen.sessionName(), p.gen.anyCustomer()
	if got, want := s.OpenReservations(customer, own), p.m.openSessions(customer, own); got != want {
		p.t.Fatalf("customer %v has %d sessions open, want %d", customer, got, want)
	}
	for _, c := range p.m.codes[max(0, len(p.m.codes)-3):] {
		if p.m.gone(c) {
			continue // nobody asks its limits any more
		}
		part := Part{Campaign: c.campaign, Takes: p.gen.takes(c, p.m.now)}
		for i, v := range s.LookTakes(nil, c.campaign, part.Takes, customer, own) {
			of := meterOfModel(&part, &part.Takes[i], customer)
			if want := (MeterView{p.m.usedUnder(of), p.m.reservedUnder(of, own)}); v != want {
				p.t.Fatalf("take %+v of %s: %+v, want %+v", part.Takes[i], c.text, v, want)
			}
		}
	}
}
