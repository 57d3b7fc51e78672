package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Orders, reservations and limits once more, from the promises: what was taken under a
// limit is the sum over all that ever happened and was not given back; what is reserved is
// the sum over the sessions that are not over. Nothing is kept that could drift.

// modelMeter is what a take counts on, by what makes it one.
type modelMeter struct {
	name     coupon.Hash // zero: the campaign's own
	customer coupon.ID
	campaign uint32
	measure  journal.Measure
}

type modelReservation struct {
	name     coupon.Hash
	until    int64
	customer coupon.ID
	parts    []modelPart
}

type modelPart struct {
	code          *modelCode
	applied, gift int64
	order         int64
	byCustomer    bool // the code had a limit by customer
	meters        []modelMeter
}

func meterOfModel(p *Part, t *Take, customer coupon.ID) modelMeter {
	m := modelMeter{name: t.Meter, measure: t.Measure}
	if t.Meter.IsZero() {
		m.campaign = p.Campaign
	}
	if t.ByCustomer {
		m.customer = customer
	}
	return m
}

func costOf(m journal.Measure, applied, gift, order int64) int64 {
	return map[journal.Measure]int64{journal.MeasureUses: 1, journal.MeasureDiscount: applied, journal.MeasureCredits: gift, journal.MeasureOrder: order}[m]
}

// countedBefore: an order costs once what it costs, however many of its codes count it. Which of them, it says where
// it is shared: the order counts until the last of them is given back.
func countedBefore(q *Order, part, take int) bool {
	t := &q.Parts[part].Takes[take]
	for i := range part + 1 {
		for k := range q.Parts[i].Takes {
			other := &q.Parts[i].Takes[k]
			if i == part && k == take {
				return false
			}
			if t.Measure == journal.MeasureOrder && other.Measure == journal.MeasureOrder && other.Meter == t.Meter {
				return true
			}
		}
	}
	return false
}

// usedUnder sums what happened under a meter.
func (m *model) usedUnder(of modelMeter) (n int64) {
	for i, e := range m.events {
		if e.kind != journal.KindRedeem || of.measure == journal.MeasureOrder && of.hasOrderOf(e, m.events[:i]) {
			continue
		}
		_, _, gift, _ := m.limits(e.code)
		times, back := of.times(e.code, e.meters), int64(0)
		if gift == (of.measure == journal.MeasureCredits) && of.measure != journal.MeasureUses && of.measure != journal.MeasureOrder {
			back = e.back
		} else if of.measure == journal.MeasureDiscount {
			back = e.discountBack
		}
		if !e.over || of.measure == journal.MeasureCredits {
			n += times * (costOf(of.measure, e.applied, e.credit, e.order) - back)
		}
	}
	return n
}

// hasOrderOf: a code before it that stands has the same order counted.
func (of modelMeter) hasOrderOf(e *modelEvent, before []*modelEvent) bool {
	return e.parent != nil && slices.ContainsFunc(before, func(other *modelEvent) bool {
		return other.kind == journal.KindRedeem && other.parent == e.parent && !other.over && slices.Contains(other.meters, of)
	})
}

// times is how often a use of the code, which took of the meters, counts under this one.
func (of modelMeter) times(c *modelCode, meters []modelMeter) (n int64) {
	if of.campaign != 0 && c.campaign == of.campaign {
		return 1
	}
	for _, m := range meters {
		if m == of {
			n++
		}
	}
	return n
}

// reservedUnder sums what sessions have reserved under a meter, less one of them.
func (m *model) reservedUnder(of modelMeter, own coupon.Hash) (n int64) {
	m.eachHeld(own, func(h *modelReservation, p *modelPart) {
		first := slices.IndexFunc(h.parts, func(one modelPart) bool { return slices.Contains(one.meters, of) })
		if of.measure == journal.MeasureOrder && first >= 0 && &h.parts[first] != p {
			return // the order is reserved once
		}
		n += of.times(p.code, p.meters) * costOf(of.measure, p.applied, p.gift, p.order)
	})
	return n
}

func (m *model) eachHeld(own coupon.Hash, f func(*modelReservation, *modelPart)) {
	for _, h := range m.reservations {
		if h.name == own {
			continue
		}
		for i := range h.parts {
			f(h, &h.parts[i])
		}
	}
}

// reservedOf is what other sessions have reserved of one code.
func (m *model) reservedOf(c *modelCode, customer coupon.ID, own coupon.Hash) (uses, byCustomer, credits int64) {
	m.eachHeld(own, func(h *modelReservation, p *modelPart) {
		if p.code != c {
			return
		}
		uses++
		credits += p.gift
		if p.byCustomer && customer != (coupon.ID{}) && h.customer == customer {
			byCustomer++
		}
	})
	return uses, byCustomer, credits
}

// neededOf is what a card has to pay of the credits that were asked for.
func neededOf(needs bool, q *Redeem) int64 {
	if needs {
		return min(q.GiftAsked, q.GiftMax)
	}
	return q.GiftAsked
}

// reserved reports whether a session has reserved what its order needs of a card.
func (m *model) reserved(c *modelCode, own coupon.Hash, needs bool, q *Redeem) bool {
	at := m.session(own)
	return needs && at >= 0 && slices.ContainsFunc(m.reservations[at].parts, func(p modelPart) bool {
		return p.code == c && p.gift >= neededOf(needs, q)
	})
}

func (m *model) session(name coupon.Hash) int {
	return slices.IndexFunc(m.reservations, func(h *modelReservation) bool { return h.name == name })
}

func (m *model) expire() {
	m.reservations = slices.DeleteFunc(m.reservations, func(h *modelReservation) bool { return h.until <= m.now })
}

func (m *model) order(h *Header, q *Order) Reply {
	anchor := m.code(h.Slot, q.Anchor)
	if q.Name != 0 && q.ReserveUntil == 0 {
		if r, ok := m.replay(h, func(e *modelEvent) bool { return e.name == q.Name && e.reply.ID.Slot == h.Slot }); ok {
			return r
		}
	}
	if anchor != nil && q.ReserveUntil == 0 {
		if r, ok := m.replay(h, func(e *modelEvent) bool { return e.code == anchor }); ok {
			return r
		}
	}
	for i := range q.Parts {
		p := &q.Parts[i]
		if r, ok := m.once(h, m.code(p.Slot, p.Ordinal), p.Details); ok && q.ReserveUntil == 0 {
			return r
		}
	}
	fence := m.fences[q.Project]
	codes := make([]*modelCode, len(q.Parts))
	stale := q.ReserveUntil != 0 && q.ReserveUntil <= m.now
	for i := range q.Parts {
		p := &q.Parts[i]
		c := m.code(p.Slot, p.Ordinal)
		codes[i] = c
		if c != nil {
			fence = max(fence, m.fence(c.project, c.campaign))
			stale = stale || c.outdated(p.BasisMask, p.BasisVersion) || p.Campaign != c.campaign && !m.gone(c)
		}
	}
	if r, done := m.early(h, fence); done {
		return r
	}
	customer, creates := q.Customer, false
	if q.NewCustomer != nil {
		known := m.bySource(q.NewCustomer.Source)
		if creates = known == nil; creates {
			customer = coupon.ID{Slot: q.NewCustomer.Source.Slot(), Seq: m.perSlot[q.NewCustomer.Source.Slot()] + 1}
		} else {
			customer, stale = known.id, stale || q.NewCustomer.Fresh
		}
	}
	switch {
	case stale || m.overdue(q, codes, customer) || !creates && !m.pastStands(h, customer) || !m.paidStands(h, q.Project, q.Parts[0].Details):
		return Reply{Outcome: coupon.Reevaluate}
	case anchor == nil && q.ReserveUntil == 0 && q.Name == 0:
		return Reply{Outcome: coupon.NotFound}
	}
	if r := m.refusesOrder(h, q, codes, customer, creates); r.Outcome != coupon.OK {
		return r
	}
	if creates {
		m.createCustomer(h, q.NewCustomer, q.Project)
	}
	if q.ReserveUntil != 0 {
		return m.reserve(q, codes, customer)
	}
	return m.use(h, q, codes, customer)
}

// overdue reports a take in a period that is over, unless it was reserved there.
func (m *model) overdue(q *Order, codes []*modelCode, customer coupon.ID) bool {
	var reserved []modelPart
	if own := m.session(q.Session); own >= 0 && q.Kept && q.ReserveUntil == 0 {
		reserved = m.reservations[own].parts
	}
	for i := range q.Parts {
		p := &q.Parts[i]
		for k := range p.Takes {
			t := &p.Takes[k]
			if t.Until <= m.now && !countedBefore(q, i, k) && !slices.ContainsFunc(reserved, func(h modelPart) bool {
				return h.code == codes[i] && slices.Contains(h.meters, meterOfModel(p, t, customer)) &&
					costOf(t.Measure, p.Applied, p.Gift, q.Amount) <= costOf(t.Measure, h.applied, h.gift, h.order)
			}) {
				return true
			}
		}
	}
	return false
}

// refusesOrder: the first code that another reason than sessions speaks against, else
// the first that they do.
func (m *model) refusesOrder(h *Header, q *Order, codes []*modelCode, customer coupon.ID, creates bool) Reply {
	var locked Reply
	asked := map[modelMeter]int64{}
	for i := range q.Parts {
		p := &q.Parts[i]
		r := Reply{Outcome: coupon.NotFound}
		if codes[i] != nil {
			one := &Redeem{Project: q.Project, Currency: q.Currency, GiftMax: p.GiftMax, GiftAsked: p.GiftAsked}
			r.Outcome, r.Scope = m.refuses(codes[i], one, customer, creates, q.Session, h.Flags&FlagNeeds != 0)
		}
		for k := range p.Takes {
			t := &p.Takes[k]
			of := meterOfModel(p, t, customer)
			cost := costOf(t.Measure, p.Applied, p.Gift, q.Amount)
			if countedBefore(q, i, k) {
				cost = 0
			}
			used, reserved := m.usedUnder(of)+asked[of], m.reservedUnder(of, q.Session)
			asked[of] += cost
			o := coupon.OK
			switch {
			case t.ByCustomer && customer == (coupon.ID{}):
				o = coupon.MissingCustomer
			case cost > 0 && used+cost > t.Limit && t.Measure == journal.MeasureUses:
				o = coupon.QuantityExceeded
			case cost > 0 && used+cost > t.Limit:
				o = coupon.BudgetExceeded
			case cost > 0 && used+reserved+cost > t.Limit:
				o = coupon.LockedBySession
			}
			if o != coupon.OK && (r.Outcome == coupon.OK || o.Before(r.Outcome)) {
				r = Reply{Outcome: o, Scope: t.Scope, Take: uint8(k + 1)}
			}
		}
		r.Part = uint8(i)
		switch {
		case r.Outcome == coupon.LockedBySession && locked.Outcome == coupon.OK:
			locked = r
		case r.Outcome == coupon.OK && !m.pays(codes[i], p, q.Session):
			return Reply{Outcome: coupon.Reevaluate}
		case r.Outcome != coupon.OK && r.Outcome != coupon.LockedBySession:
			return r
		}
	}
	if locked.Outcome == coupon.OK && q.ReserveUntil != 0 && q.SessionsMax != 0 && customer != (coupon.ID{}) &&
		m.openSessions(customer, q.Session) >= int64(q.SessionsMax) {
		return Reply{Outcome: coupon.LockedBySession, Scope: ScopeSessions}
	}
	return locked
}

// openSessions counts a customer's sessions besides one.
func (m *model) openSessions(customer coupon.ID, own coupon.Hash) (n int64) {
	for _, h := range m.reservations {
		if h.customer == customer && customer != (coupon.ID{}) && h.name != own {
			n++
		}
	}
	return n
}

// pays reports whether a card pays what the order was evaluated with.
func (m *model) pays(c *modelCode, p *Part, own coupon.Hash) bool {
	_, _, gift, _ := m.limits(c)
	_, _, reserved := m.reservedOf(c, coupon.ID{}, own)
	return !gift && p.Gift == 0 || gift && (p.GiftAsked > 0 || p.Gift == min(p.GiftMax, max(c.balance-reserved, 0)))
}

func (m *model) reserve(q *Order, codes []*modelCode, customer coupon.ID) Reply {
	if i := m.session(q.Session); i >= 0 {
		m.reservations = slices.Delete(m.reservations, i, i+1)
	}
	h := &modelReservation{name: q.Session, until: min(q.ReserveUntil, m.now+24*60*60*1000), customer: customer}
	for i := range q.Parts {
		h.parts = append(h.parts, partOfModel(q, i, codes[i], customer))
		_, perCustomer, _, _ := m.limits(codes[i])
		h.parts[i].byCustomer = perCustomer > 0
	}
	m.reservations = append(m.reservations, h)
	return Reply{ReservedUntil: h.until, Customer: customer, Stamp: m.now}
}

func partOfModel(q *Order, i int, c *modelCode, customer coupon.ID) modelPart {
	p := &q.Parts[i]
	part := modelPart{code: c, applied: p.Applied, gift: p.Gift, order: q.Amount}
	for k := range p.Takes {
		if t := &p.Takes[k]; !t.Meter.IsZero() && (!countedBefore(q, i, k) || q.Shared && !countedBefore(&Order{Parts: q.Parts[i : i+1]}, 0, k)) {
			part.meters = append(part.meters, meterOfModel(p, t, customer))
		}
	}
	return part
}

// use redeems: an order of several codes is an event of its own, before theirs.
func (m *model) use(h *Header, q *Order, codes []*modelCode, customer coupon.ID) Reply {
	anchor := m.code(h.Slot, q.Anchor)
	if i := m.session(q.Session); i >= 0 {
		m.reservations = slices.Delete(m.reservations, i, i+1)
	}
	for _, c := range codes {
		m.noteEnded(h, c)
	}
	var parent *modelEvent
	if len(codes) > 1 || codes[0] != anchor || q.Name != 0 {
		parent = m.event(h, h.Slot, journal.KindOrder)
		parent.code, parent.project, parent.name = anchor, q.Project, q.Name
		parent.reply.Ordinal, parent.reply.Customer = q.Anchor, customer
		if anchor == nil {
			parent.reply.Ordinal = journal.NoCode
		}
	}
	for i, c := range codes {
		part := partOfModel(q, i, c, customer)
		e := m.event(h, c.place.Slot, journal.KindRedeem)
		e.code, e.customer, e.applied, e.credit, e.order, e.meters = c, customer, part.applied, part.gift, part.order, part.meters
		e.counts, e.terms = m.counts(c), c.own
		e.number, e.parent = string(journal.DetailOf(q.Parts[i].Details, journal.TagOrderSource)), parent
		e.spent = c.ends.spend(part.gift, 0)
		c.used++
		c.balance -= part.gift
		c.version++
		if ca := m.campaigns[c.campaign]; ca != nil {
			ca.sums.redeemed++
			ca.sums.applied += e.applied
			ca.sums.credits += e.credit
		}
		if parent == nil {
			return m.close(e, customer, e.applied+e.credit)
		}
		m.close(e, customer, e.applied+e.credit)
		e.h.Key = coupon.Hash{}
		parent.children = append(parent.children, e)
		parent.reply.Applied += e.applied + m.money(c, e.credit)
	}
	return parent.reply
}

func (m *model) release(h *Header, q *Release) Reply {
	i := m.session(q.Session)
	if m.now > h.NotAfter {
		return Reply{Outcome: coupon.TooLate}
	}
	if i < 0 {
		return Reply{Outcome: coupon.NotFound}
	}
	reserved := m.reservations[i]
	if !q.OneCode {
		reserved.parts = nil
	} else {
		code, n := m.code(h.Slot, q.Ordinal), len(reserved.parts)
		reserved.parts = slices.DeleteFunc(reserved.parts, func(p modelPart) bool { return p.code == code })
		if len(reserved.parts) == n {
			return Reply{Outcome: coupon.NotFound}
		}
	}
	if len(reserved.parts) == 0 {
		m.reservations = slices.Delete(m.reservations, i, i+1)
	}
	return Reply{Stamp: m.now}
}

// pastStands: nothing was redeemed or given back by the customer since the proposer looked, nor
// by anybody whose place is the same.
func (m *model) pastStands(h *Header, customer coupon.ID) bool {
	if h.Flags&FlagPast == 0 {
		return true
	}
	return h.Seen >= m.archived && !m.changedSince(h.Seen, tables.CustomerBucket(customer))
}

// paidStands: nothing was redeemed on the order or said of it since the proposer looked, nor on one whose place is the same.
func (m *model) paidStands(h *Header, project uint32, details []byte) bool {
	number := string(journal.DetailOf(details, journal.TagOrderSource))
	if h.Flags&FlagPaid == 0 || number == "" {
		return true
	}
	return h.Seen >= m.archived && !m.changedSince(h.Seen, tables.OrderBucket(project, []byte(number))) && !slices.ContainsFunc(m.events, func(e *modelEvent) bool {
		return e.kind == journal.KindRedeem && e.reply.Seq > h.Seen && e.number != "" &&
			samePaid(e.code.project, e.number, project, number)
	})
}

func samePaid(project uint32, number string, other uint32, another string) bool {
	a, m := tables.PaidPlace(project, []byte(number))
	b, n := tables.PaidPlace(other, []byte(another))
	return a == b && m == n
}

// changedSince: something was written about who or what has the place.
func (m *model) changedSince(seen, place uint64) bool {
	return slices.ContainsFunc(m.events, func(e *modelEvent) bool {
		return e.reply.Seq > seen && slices.Contains(e.places(), place)
	})
}

// places of those whose past an event changes, and of the order that it is about.
func (e *modelEvent) places() (places []uint64) {
	by := []coupon.ID{e.customer}
	switch e.kind {
	case journal.KindRollback:
		by[0] = e.redemption.customer
	case journal.KindSale:
		by = append(by, e.sale.before)
		places = append(places, tables.OrderBucket(e.project, []byte(e.sale.name)))
	case journal.KindRedeem:
	default:
		return nil
	}
	for _, id := range by {
		if id != (coupon.ID{}) {
			places = append(places, tables.CustomerBucket(id))
		}
	}
	return places
}
