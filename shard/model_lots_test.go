package shard

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Points that end once more, point by point.

// modelEnds is how many points of a card end when.
type modelEnds map[int64]int64

// spend takes points: those with one end first, then what ends first, then what stays. It returns
// the end of each, 0 for none.
func (e modelEnds) spend(n, first int64) (spent []int64) {
	ends := slices.Sorted(maps.Keys(e))
	if _, ok := e[first]; ok {
		ends = append([]int64{first}, ends...)
	}
	left := n
	for _, end := range ends {
		some := min(left, e[end])
		if e[end] -= some; e[end] == 0 {
			delete(e, end)
		}
		left -= some
		for range min(some, 1000) { // a redemption spends fewer
			spent = append(spent, end)
		}
	}
	slices.Sort(spent)
	for range min(left, 1000) {
		spent = append(spent, 0)
	}
	return spent
}

// endPoints takes what has ended off every card.
func (m *model) endPoints() {
	for _, c := range m.codes {
		for len(c.pending) > 0 && c.pending[0].From <= m.now {
			e := c.pending[0]
			c.pending, c.come = c.pending[1:], append(c.come, e)
			c.balance, c.added, c.updated = c.balance+e.Amount, c.added+e.Amount, max(c.updated, e.From)
			if e.Until != 0 {
				c.ends[e.Until] += e.Amount
			}
		}
		for end, n := range c.ends {
			if end <= m.now {
				c.balance, c.added, c.ended, c.updated = c.balance-n, c.added-n, c.ended+n, max(c.updated, end)
				delete(c.ends, end)
			}
		}
	}
}

// noteEnded writes down what has come to a card and what has ended, as every change of its balance
// does first.
func (m *model) noteEnded(h *Header, c *modelCode) (r Reply, any bool) {
	note := func(kind journal.Kind, by int64) {
		e := m.event(h, c.place.Slot, kind)
		e.h.Key = coupon.Hash{}
		e.code = c
		if ca := m.campaigns[c.campaign]; ca != nil {
			ca.sums.creditsIn += max(by, 0)
			ca.sums.creditsOut += max(-by, 0)
		}
		r, any = m.close(e, coupon.ID{}, by), true
		r.Version = 0
	}
	for _, e := range c.come {
		note(journal.KindBalance, e.Amount)
	}
	if c.ended > 0 {
		note(journal.KindExpire, -c.ended)
	}
	c.come, c.ended = nil, 0
	return r, any
}

// changePending does what a ChangePending asks for.
func (m *model) changePending(h *Header, q *ChangePending) Reply {
	at := -1
	r := m.change(h, q.Project, q.Ordinal, func(c *modelCode) (int64, coupon.Outcome) {
		_, _, _, currency := m.limits(c)
		at = slices.IndexFunc(c.pending, func(e tables.Pending) bool { return e.ID == q.ID })
		switch {
		case currency != modelPoints, at >= 0 && c.pending[at].Amount+q.Amount < 0:
			return 0, coupon.InvalidAmount
		case at < 0 && q.ID != (coupon.ID{}):
			return 0, coupon.LookAgain
		}
		m.noteEnded(h, c)
		if q.Now {
			return -c.pending[at].Amount, coupon.OK
		}
		return q.Amount, coupon.OK
	})
	if r.Outcome != coupon.OK || r.Replayed {
		return r
	}
	c := m.code(h.Slot, q.Ordinal)
	if at < 0 {
		c.pending = append(c.pending, tables.Pending{ID: r.ID, From: q.From, Until: q.Until, Amount: q.Amount})
	} else if c.pending[at].Amount += q.Amount; q.Now {
		c.pending[at].From = m.now
	}
	c.pending = slices.DeleteFunc(c.pending, func(e tables.Pending) bool { return e.Amount == 0 })
	slices.SortStableFunc(c.pending, func(a, b tables.Pending) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.ID.Seq, b.ID.Seq))
	})
	if m.endPoints(); q.Now {
		m.noteEnded(h, c)
	}
	return r
}

// later draws a change of pending points.
func (g *generator) laterPoints(c *modelCode) *ChangePending {
	q := &ChangePending{Ordinal: uint32(c.place.Seq), Project: 1}
	if len(c.pending) > 0 && pick(g, "known", true, true, false) {
		e := pick(g, "pending", c.pending...)
		q.ID = e.ID
		if q.Now = pick(g, "now", true, false, false); !q.Now {
			q.Amount = pick(g, "by", 3, -3, -e.Amount, -e.Amount, -e.Amount-1)
		}
		return q
	}
	if pick(g, "unknown", false, false, false, false, true) {
		q.ID, q.Now = coupon.ID{Slot: 5, Seq: 77}, true
		return q
	}
	now := max(g.now, g.m.now)
	q.Amount, q.From = pick(g, "points", int64(4), 25), now+pick(g, "from", int64(-1), 1, 600, 1000, dayMillis)
	q.Until = pick(g, "until", 0, now+1, q.From+500, q.From+dayMillis)
	q.Details = journal.AppendDetail(nil, journal.TagReason, []byte(pick(g, "why", "an order", "another order")))
	return q
}

func (m *model) expirePoints(h *Header, q *Expire) Reply {
	c := m.code(h.Slot, q.Ordinal)
	switch {
	case m.now > h.NotAfter:
		return Reply{Outcome: coupon.TooLate}
	case c == nil:
		return Reply{Outcome: coupon.NotFound}
	}
	if r, ok := m.noteEnded(h, c); ok {
		return r
	}
	return Reply{}
}

// end draws when points end that a card gets, or 0.
func (g *generator) end(c *modelCode) int64 {
	if _, _, _, currency := g.m.limits(c); currency != modelPoints {
		return pick(g, "ends", int64(0), 0, 0, 0, modelStart)
	}
	now := max(g.now, g.m.now)
	return pick(g, "ends", 0, now-1, now+1, now+600, now+1000, now/dayMillis*dayMillis+dayMillis, now/dayMillis*dayMillis+2*dayMillis)
}

// lots compares when the points of a card end, and what the engine is told to write down.
func (p *pair) lots(c *modelCode, v *tables.CodeView) {
	n, ended := tables.CardLots(v).Expired(p.m.now)
	got := modelEnds{}
	for i := n; i < tables.CardLots(v).Len(); i++ {
		got[tables.CardLots(v).Until(i)] = tables.CardLots(v).Amount(i)
	}
	var coming []tables.Pending
	v.EachPending(func(e tables.Pending) { e.Details = nil; coming = append(coming, e) })
	if !reflect.DeepEqual(coming, c.pending) && len(coming)+len(c.pending) > 0 {
		p.t.Fatalf("code %s: pending are %+v, want %+v", c.text, coming, c.pending)
	}
	if ended != c.ended || !maps.Equal(got, c.ends) {
		p.t.Fatalf("code %s: %d points have ended and others end %v, want %d and %v", c.text, ended, got, c.ended, c.ends)
	}
}

// endings compares the cards whose records the engine is to ask for.
func (p *pair) endings(s *Shard) {
	got := s.EndedCards(nil, p.m.now, 1000)
	slices.SortFunc(got, func(a, b journal.CodePlace) int { return int(journal.Pack(a)) - int(journal.Pack(b)) })
	var want []journal.CodePlace
	next := tables.AlwaysUntil
	for _, c := range p.m.codes {
		if c.ended > 0 || len(c.come) > 0 {
			want = append(want, journal.CodePlace{Slot: c.place.Slot, Ordinal: uint32(c.place.Seq)})
		}
		for _, e := range c.pending {
			next = min(next, e.From)
		}
		for end := range c.ends {
			next = min(next, end)
		}
	}
	slices.SortFunc(want, func(a, b journal.CodePlace) int { return int(journal.Pack(a)) - int(journal.Pack(b)) })
	if !slices.Equal(got, want) || s.NextEnd() > next {
		p.t.Fatalf("the points of %v have ended, and the next end at %d; want %v and at most %d", got, s.NextEnd(), want, next)
	}
}
