package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

func (m *model) raise(q *Fence) Reply {
	if q.Scope == FenceProject {
		m.fences[q.Ordinal] = max(m.fences[q.Ordinal], q.Index)
		return Reply{}
	}
	ca := m.campaigns[q.Ordinal]
	if ca == nil {
		return Reply{Outcome: coupon.ResourceNotFound}
	}
	if q.Terms && q.Index >= ca.fence {
		ca.counting = ca.counting || ca.PerCustomer != q.PerCustomer
		ca.Limit, ca.PerCustomer, ca.Gift = q.Limit, q.PerCustomer, q.Gift
	}
	ca.fence = max(ca.fence, q.Index)
	return Reply{}
}

func (m *model) campaign(h *Header, q *tables.Campaign) Reply {
	old := m.campaigns[q.Ordinal]
	if old != nil && (old.Ended || !q.Ended) {
		return Reply{Replayed: true}
	}
	e := m.event(h, h.Slot, journal.KindCampaign)
	if old == nil {
		old = &modelCampaign{Campaign: *q, fence: q.CreatedIndex}
		m.campaigns[q.Ordinal] = old
	}
	if q.Ended {
		old.Ended, old.endedAt = true, m.now
	}
	return e.reply
}

func (m *model) createCustomer(h *Header, q *Customer, project uint32) *modelCustomer {
	e := m.event(h, q.Source.Slot(), journal.KindCustomer)
	if h.Kind != journal.KindCustomer {
		e.h.Key = coupon.Hash{} // a redemption's key belongs to the redemption
	}
	e.reply.Customer = e.reply.ID
	c := &modelCustomer{project: project, id: e.reply.ID, source: q.Source, profile: string(q.Profile), version: 1}
	m.customers = append(m.customers, c)
	return c
}

func (m *model) byID(project uint32, id coupon.ID) *modelCustomer {
	for _, c := range m.customers {
		if c.id == id && c.project == project && !c.forgotten {
			return c
		}
	}
	return nil
}

func (m *model) customer(h *Header, q *Customer) Reply {
	known := m.byID(q.Project, q.ID)
	if !q.Source.IsZero() {
		known = m.bySource(q.Source)
	}
	if r, ok := m.replay(h, func(e *modelEvent) bool { return e.reply.Slot == h.Slot }); ok {
		return r
	}
	switch {
	case m.now > h.NotAfter:
		return Reply{Outcome: coupon.TooLate}
	case known == nil && q.Source.IsZero():
		return Reply{Outcome: coupon.ResourceNotFound}
	case q.Fresh && known != nil, h.BasisMask != 0 && (known == nil || known.version != h.BasisVersion):
		return Reply{Outcome: coupon.Reevaluate}
	}
	if known == nil {
		m.createCustomer(h, q, q.Project)
		r := m.events[len(m.events)-1].reply
		r.Version = 1
		return r
	}
	known.profile = string(q.Profile)
	known.version++
	e := m.event(h, h.Slot, journal.KindCustomer)
	e.reply.ID, e.reply.Customer = known.id, known.id
	r := e.reply
	r.Version = known.version
	return r
}

func (m *model) forget(h *Header, q *Forget) Reply {
	known := m.byID(q.Project, q.ID)
	if r, ok := m.replay(h, func(e *modelEvent) bool { return e.reply.Slot == h.Slot }); ok {
		return r
	}
	switch {
	case m.now > h.NotAfter:
		return Reply{Outcome: coupon.TooLate}
	case known == nil:
		return Reply{Outcome: coupon.NotFound}
	}
	known.forgotten = true
	m.forgettings = append(m.forgettings, tables.Forgotten{ID: known.id, Stamp: m.now})
	e := m.event(h, h.Slot, journal.KindForget)
	e.reply.ID, e.reply.Customer = known.id, known.id
	return e.reply
}

// isArchived: the events of a slot are archived in their order.
func (m *model) isArchived(id coupon.ID) bool {
	n := uint64(0)
	for _, e := range m.events {
		if e.reply.Slot == id.Slot && e.reply.Seq <= m.archived {
			n++
		}
	}
	return id.Seq >= 1 && id.Seq <= n
}

// archivable is how much a day has passed for.
func (m *model) archivable() (seq uint64) {
	for _, e := range m.events {
		if m.now >= e.stamp+24*60*60*1000 {
			seq = e.reply.Seq
		}
	}
	return seq
}

func (m *model) archive(h *Header, q *Archive) Reply {
	switch {
	case m.now > h.NotAfter:
		return Reply{Outcome: coupon.TooLate}
	case q.Seq > m.archived && q.Seq > m.archivable():
		return Reply{Outcome: coupon.Reevaluate}
	}
	m.archived = max(m.archived, q.Seq)
	return Reply{Seq: m.archived, Stamp: m.now}
}

// redemption finds what a rollback is about. missed: its record was archived, and the
// proposer did not look there.
func (m *model) redemption(h *Header, q *Rollback) (red *modelEvent, missed bool) {
	for _, e := range m.events {
		if e.kind == journal.KindRedeem && e.reply.ID == q.Redemption && e.code.project == q.Project {
			red = e
		}
	}
	return red, m.isArchived(q.Redemption) && (len(q.Archived) == 0 || h.Seen < m.archived)
}

func (m *model) rollback(h *Header, q *Rollback) Reply {
	red, missed := m.redemption(h, q)
	if red != nil && !missed {
		if r, ok := m.replay(h, func(e *modelEvent) bool { return e.redemption == red }); ok {
			return r
		}
	}
	switch {
	case m.now > h.NotAfter:
		return Reply{Outcome: coupon.TooLate}
	case missed:
		return Reply{Outcome: coupon.LookAgain}
	case red == nil:
		return Reply{Outcome: coupon.NotFound}
	}
	if o := m.mayGiveBack(h, q, red); o != coupon.OK {
		return Reply{Outcome: o}
	}
	m.noteEnded(h, red.code)
	return m.giveBack(h, q, red)
}

// leftOf is what a redemption took and did not give back yet.
func (m *model) leftOf(red *modelEvent) (left int64, gift bool) {
	if _, _, gift, _ = m.limits(red.code); gift {
		return red.credit - red.back, true
	}
	return red.applied - red.back, false
}

// paidWithPoints is the money that the points of a redemption took off its order.
func (m *model) paidWithPoints(red *modelEvent) int64 {
	if _, _, gift, currency := m.limits(red.code); gift && currency == modelPoints {
		return red.applied
	}
	return 0
}

func (m *model) mayGiveBack(h *Header, q *Rollback, red *modelEvent) coupon.Outcome {
	left, gift := m.leftOf(red)
	switch {
	case red.over:
		return coupon.AlreadyRolledBack
	case h.Kind != journal.KindReturn && q.Amount != RollbackAll && (q.Amount > left || (!gift || m.paidWithPoints(red) > 0) && q.Amount != left), m.now >= h.ValidUntil:
		return coupon.InvalidRollback
	}
	return coupon.OK
}

func (m *model) giveBack(h *Header, q *Rollback, red *modelEvent) Reply {
	left, gift := m.leftOf(red)
	amount := left
	if q.Amount != RollbackAll {
		amount = min(left, q.Amount)
	}
	var discount int64
	paid := m.paidWithPoints(red)
	if paid > 0 { // a return is counted in money, and its points are rounded down
		discount = paid - red.discountBack
		if h.Kind == journal.KindReturn {
			discount = min(discount, q.Amount)
		}
		red.discountBack += discount
		amount = red.credit*red.discountBack/paid - red.back
	}
	c := red.code
	e := m.event(h, c.place.Slot, journal.KindRollback)
	e.code, e.redemption = c, red
	if gift {
		for _, end := range red.spent[red.credit-red.back-amount : red.credit-red.back] {
			c.ends[end]++
		}
		delete(c.ends, 0)
	}
	red.back += amount
	red.over = amount == left && h.Kind != journal.KindReturn // who sends goods back has used the code
	c.version++
	if red.over {
		c.used--
	}
	ca := m.campaigns[c.campaign]
	if ca == nil {
		ca = &modelCampaign{}
	}
	if red.over {
		ca.sums.rolledBack++
	}
	if gift {
		c.balance += amount
		ca.sums.creditsBack += amount
	} else {
		ca.sums.appliedBack += amount
	}
	if gift && red.over && paid == 0 {
		ca.sums.appliedBack += red.applied
	}
	ca.sums.appliedBack += discount
	return m.close(e, red.customer, amount+discount)
}

// sold finds the order that is given back, or of which goods are: that may be one code's
// alone. before is the newest record of its goods.
func (m *model) sold(h *Header, q *Reversal) (sale *modelEvent, children []*modelEvent, before uint64) {
	for _, e := range m.events {
		switch {
		case e.kind == journal.KindOrder && e.reply.ID == q.Parent && e.project == q.Project:
			sale, children = e, e.children
		case e.kind == journal.KindOrder && slices.ContainsFunc(e.children, func(c *modelEvent) bool { return c.reply.ID == q.Parent }):
			return nil, nil, 0
		case e.kind == journal.KindRedeem && h.Kind == journal.KindReturn && e.reply.ID == q.Parent && e.code.project == q.Project:
			sale, children = e, []*modelEvent{e}
		case e.kind == journal.KindReturn && e.redemption.reply.ID == q.Parent:
			before = e.reply.Seq
		}
	}
	return sale, children, before
}

// giveAllBack is a rollback of every redemption of an order that has something left, or
// of the part of it that belongs to goods.
func (m *model) giveAllBack(h *Header, q *Reversal) Reply {
	order, children, before := m.sold(h, q)
	archived := q.Archived
	if h.Kind == journal.KindReturn && len(q.Children) == 1 && q.Children[0].Redemption == q.Parent {
		archived = q.Children[0].Archived // one code alone
	}
	missed := m.isArchived(q.Parent) && (len(archived) == 0 || h.Seen < m.archived)
	if order != nil && !missed {
		if r, ok := m.replay(h, func(e *modelEvent) bool { return e.redemption == order }); ok {
			return r
		}
	}
	switch {
	case m.now > h.NotAfter:
		return Reply{Outcome: coupon.TooLate}
	case missed:
		return Reply{Outcome: coupon.LookAgain}
	case order == nil:
		return Reply{Outcome: coupon.NotFound}
	case h.Kind == journal.KindReturn && q.Before != before:
		return Reply{Outcome: coupon.LookAgain}
	case len(q.Children) != len(children):
		return Reply{Outcome: coupon.NotFound}
	}
	var left []*modelEvent
	for i := range q.Children {
		red, missed := m.redemption(h, &q.Children[i])
		switch {
		case missed:
			return Reply{Outcome: coupon.LookAgain, Part: uint8(i)}
		case !slices.Contains(children, red):
			return Reply{Outcome: coupon.NotFound, Part: uint8(i)}
		}
		switch o := m.mayGiveBack(h, &q.Children[i], red); o {
		case coupon.AlreadyRolledBack:
			red = nil
		case coupon.OK:
		default:
			return Reply{Outcome: o, Part: uint8(i)}
		}
		left = append(left, red)
	}
	if !slices.ContainsFunc(left, func(e *modelEvent) bool { return e != nil }) {
		return Reply{Outcome: coupon.AlreadyRolledBack}
	}
	gives := func(i int) bool {
		if left[i] == nil {
			return false
		}
		some, _ := m.leftOf(left[i])
		if paid := m.paidWithPoints(left[i]); paid > 0 {
			some = paid - left[i].discountBack
		}
		return h.Kind != journal.KindReturn || min(some, q.Children[i].Amount) > 0
	}
	for i, red := range left {
		if gives(i) {
			m.noteEnded(h, red.code)
		}
	}
	e := m.event(h, h.Slot, h.Kind)
	e.redemption = order
	e.reply.Ordinal, e.reply.Customer = order.reply.Ordinal, order.reply.Customer
	for i, red := range left {
		if gives(i) {
			earlier := red.discountBack
			e.reply.Applied += m.money(red.code, m.giveBack(h, &q.Children[i], red).Applied)
			e.reply.Applied += red.discountBack - earlier
			m.events[len(m.events)-1].h.Key = coupon.Hash{}
		}
	}
	return e.reply
}
