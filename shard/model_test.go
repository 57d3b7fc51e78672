package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// The decisions of a shard once more, over plain maps and lists, written from the promises and
// not from the code: receipts are found by walking all that ever happened,
// customers' uses by counting, time by comparing. What the two disagree on is a
// mistake in one of them.

type modelCode struct {
	text                 string // folded
	place                coupon.ID
	project, campaign    uint32
	own                  tables.Spec
	off, dead, withdrawn bool
	used, balance, added int64
	version              uint32
	created, updated     int64
	lastHolder           coupon.ID // that the newest update named
	terms                uint64    // the newest record that changed them
	after                int64     // no earlier may the change that is made be
	quiet                bool      // the change that is made is not noted as one
	counting             bool      // uses by customer, since one of its terms had a limit of them
	before               []tables.CustomerUses
	ends                 modelEnds        // points that end
	ended                int64            // whose record is to come
	pending, come        []tables.Pending // that are to come, and whose records are
}

type modelCampaign struct {
	tables.Campaign
	fence    uint64
	endedAt  int64
	sums     modelCounters
	counting bool
}

type modelCustomer struct {
	project   uint32
	id        coupon.ID
	source    coupon.Hash
	profile   string
	version   uint32
	forgotten bool
}

type modelEvent struct {
	kind            journal.Kind
	h               Header
	code            *modelCode
	redemption      *modelEvent // of a rollback
	stamp           int64
	customer        coupon.ID
	applied, credit int64 // of a redemption
	order           int64 // that it was for
	back            int64 // of credits or discount, whichever it took: given back so far
	over            bool  // wholly given back
	reply           Reply

	meters   []modelMeter  // of a redemption: what it took of, beside the campaign's own
	children []*modelEvent // of an order: its redemptions
	project  uint32        // of an order
	name     uint64        // of an order of several: what its key belongs to
	number   string        // of a redemption: the shop's, of its order
	parent   *modelEvent   // of one redemption of several
	sale     modelSale     // of an order of the shop
	counts   bool          // of a redemption: for its customer
	terms    tables.Spec   // of a redemption: what the code itself said then
	spent    []int64       // of a redemption: when each point ended, in the order in which they were taken; 0: never

	discountBack int64 // money refunded of a payment with points
}

// nothingLeft reports whether a redemption, or every one of an order, was given back.
func (e *modelEvent) nothingLeft() bool {
	if e.kind != journal.KindOrder {
		return e.over
	}
	return !slices.ContainsFunc(e.children, func(c *modelEvent) bool { return !c.over })
}

type modelJob struct {
	chunk           uint32
	created, failed uint64
	newest          Reply
}

type model struct {
	now          int64
	seq          uint64
	archived     uint64
	perSlot      map[uint16]uint64
	codes        []*modelCode
	campaigns    map[uint32]*modelCampaign
	fences       map[uint32]uint64
	customers    []*modelCustomer
	forgettings  []tables.Forgotten
	jobs         map[uint64]*modelJob
	events       []*modelEvent
	reservations []*modelReservation
	publications []*modelPublication
}

func newModel() *model {
	return &model{perSlot: map[uint16]uint64{}, campaigns: map[uint32]*modelCampaign{},
		fences: map[uint32]uint64{}, jobs: map[uint64]*modelJob{}}
}

// event gives out the next id, as every change does.
func (m *model) event(h *Header, slot uint16, kind journal.Kind) *modelEvent {
	m.seq++
	m.perSlot[slot]++
	e := &modelEvent{kind: kind, h: *h, stamp: m.now}
	e.reply = Reply{ID: coupon.ID{Slot: slot, Seq: m.perSlot[slot]}, Seq: m.seq, Stamp: m.now, Slot: slot}
	m.events = append(m.events, e)
	return e
}

func (m *model) answers(e *modelEvent, key coupon.Hash) bool {
	memory := int64(24 * 60 * 60 * 1000)
	if e.h.Flags&FlagMinted != 0 {
		memory = 10 * 60 * 1000
	}
	return !key.IsZero() && e.h.Key == key && m.now < e.stamp+memory && !(e.h.Flags&FlagDerived != 0 && e.nothingLeft())
}

// replay looks for an earlier answer to the key.
func (m *model) replay(h *Header, same func(*modelEvent) bool) (Reply, bool) {
	redeems := func(k journal.Kind) bool { return k == journal.KindRedeem || k == journal.KindOrder }
	for _, e := range m.events {
		if (e.kind == h.Kind || redeems(e.kind) && redeems(h.Kind)) && m.answers(e, h.Key) && same(e) {
			if e.h.Fingerprint != h.Fingerprint {
				return Reply{Outcome: coupon.KeyConflict}, true
			}
			r := e.reply
			r.Replayed, r.Version = true, 0
			return r, true
		}
	}
	return Reply{}, false
}

// once is what a code answers that stands redeemed for an order of the shop: of all that
// ever happened and is still in memory, the first.
func (m *model) once(h *Header, c *modelCode, details []byte) (Reply, bool) {
	number := string(journal.DetailOf(details, journal.TagOrderSource))
	if h.Flags&FlagOrder == 0 || h.Flags&(FlagDerived|FlagOnce) == 0 || c == nil {
		return Reply{}, false
	}
	if _, _, card, _ := m.limits(c); card && h.Flags&FlagDerived == 0 {
		return Reply{}, false
	}
	for _, e := range m.events {
		known := e.h.Flags&FlagOrder != 0 || e.h.Flags&FlagDerived != 0 && e.parent == nil
		if e.kind != journal.KindRedeem || e.code != c || e.over || !known || number == "" || e.number != number || e.reply.Seq <= m.archived {
			continue
		}
		first := e
		if e.parent != nil {
			first = e.parent
		}
		switch {
		case e.h.Fingerprint != h.Fingerprint:
			return Reply{Outcome: coupon.KeyConflict}, true
		case first.reply.Seq <= m.archived:
			return Reply{Outcome: coupon.LookAgain}, true
		}
		r := first.reply
		r.Replayed, r.Version = true, 0
		return r, true
	}
	return Reply{Outcome: coupon.LookAgain}, h.Seen < m.archived
}

func (m *model) code(slot uint16, ordinal uint32) *modelCode {
	for _, c := range m.codes {
		if c.place == (coupon.ID{Slot: slot, Seq: uint64(ordinal)}) {
			return c
		}
	}
	return nil
}

func (m *model) newest(project uint32, text string) *modelCode {
	for _, c := range slices.Backward(m.codes) {
		if c.project == project && c.text == text {
			return c
		}
	}
	return nil
}

func (m *model) gone(c *modelCode) bool {
	ca := m.campaigns[c.campaign]
	return c.dead || ca != nil && ca.Ended
}

func (m *model) fence(project, campaign uint32) uint64 {
	f := m.fences[project]
	if c := m.campaigns[campaign]; c != nil {
		f = max(f, c.fence)
	}
	return f
}

// early is what stands before every refusal: time, fence, interval.
func (m *model) early(h *Header, fence uint64) (Reply, bool) {
	switch {
	case m.now > h.NotAfter:
		return Reply{Outcome: coupon.TooLate}, true
	case h.CatalogIndex < fence:
		return Reply{Outcome: coupon.Stale, CatalogIndex: fence}, true
	case m.now < h.ValidFrom || m.now >= h.ValidUntil:
		return Reply{Outcome: coupon.Reevaluate}, true
	}
	return Reply{}, false
}

// limits of a code: its own, else its campaign's, else one use.
func (m *model) limits(c *modelCode) (limit, perCustomer int64, gift bool, currency uint16) {
	limit = 1
	if ca := m.campaigns[c.campaign]; ca != nil {
		limit, perCustomer, gift, currency = ca.Limit, ca.PerCustomer, ca.IsGift, ca.Currency
	}
	if c.own.Mask&tables.SpecLimit != 0 {
		limit = c.own.Limit
	}
	if c.own.Mask&tables.SpecPerCustomer != 0 {
		perCustomer = c.own.PerCustomer
	}
	if c.own.Mask&tables.SpecGift != 0 {
		gift, currency = true, c.own.Currency
	}
	return limit, perCustomer, gift, currency
}

// modelPoints is the currency of a loyalty card.
const modelPoints = 1000

// money is what of the credits of a code counts where money is summed up.
func (m *model) money(c *modelCode, credits int64) int64 {
	if _, _, _, currency := m.limits(c); currency == modelPoints {
		return 0
	}
	return credits
}

// usesBy counts a customer's uses of a code from what happened.
func (m *model) usesBy(c *modelCode, customer coupon.ID) (n int64) {
	for _, u := range c.before {
		if u.Customer == customer && customer != (coupon.ID{}) {
			n += u.Uses
		}
	}
	for _, e := range m.events {
		if e.kind == journal.KindRedeem && e.code == c && e.counts && e.customer == customer && customer != (coupon.ID{}) && !e.over {
			n++
		}
	}
	return n
}

func (m *model) bySource(source coupon.Hash) *modelCustomer {
	for _, c := range m.customers {
		if c.source == source && !c.forgotten {
			return c
		}
	}
	return nil
}

func (m *model) redeem(h *Header, q *Redeem) Reply {
	c := m.code(h.Slot, q.Ordinal)
	if c == nil {
		if r, done := m.early(h, m.fences[q.Project]); done {
			return r
		}
		return Reply{Outcome: coupon.NotFound}
	}
	if r, ok := m.replay(h, func(e *modelEvent) bool { return e.code == c }); ok {
		return r
	}
	if r, ok := m.once(h, c, q.Details); ok {
		return r
	}
	if r, done := m.early(h, m.fence(c.project, c.campaign)); done {
		return r
	}
	if c.outdated(h.BasisMask, h.BasisVersion) || q.Campaign != c.campaign && !m.gone(c) {
		return Reply{Outcome: coupon.Reevaluate}
	}
	customer, creates := q.Customer, false
	if q.NewCustomer != nil {
		known := m.bySource(q.NewCustomer.Source)
		creates = known == nil
		customer = coupon.ID{}
		if known != nil {
			customer = known.id
			if q.NewCustomer.Fresh {
				return Reply{Outcome: coupon.Reevaluate}
			}
		}
	}
	if !creates && !m.pastStands(h, customer) || !m.paidStands(h, q.Project, q.Details) {
		return Reply{Outcome: coupon.Reevaluate}
	}
	if o, scope := m.refuses(c, q, customer, creates, coupon.Hash{}, h.Flags&FlagNeeds != 0); o != coupon.OK {
		return Reply{Outcome: o, Scope: scope}
	}
	if creates {
		customer = m.createCustomer(h, q.NewCustomer, q.Project).id
	}
	m.noteEnded(h, c)
	e := m.event(h, h.Slot, journal.KindRedeem)
	_, _, gift, _ := m.limits(c)
	if gift {
		_, _, reserved := m.reservedOf(c, customer, coupon.Hash{})
		e.credit = min(q.GiftMax, max(c.balance-reserved, 0))
		e.spent = c.ends.spend(e.credit, 0)
	}
	e.counts, e.terms = m.counts(c), c.own
	e.code, e.customer, e.applied, e.number = c, customer, q.Applied, string(journal.DetailOf(q.Details, journal.TagOrderSource))
	c.used++
	c.balance -= e.credit
	c.version++
	if ca := m.campaigns[c.campaign]; ca != nil {
		ca.sums.redeemed++
		ca.sums.applied += e.applied
		ca.sums.credits += e.credit
	}
	return m.close(e, customer, e.applied+e.credit)
}

// close completes the reply of an event about a code.
func (m *model) close(e *modelEvent, customer coupon.ID, applied int64) Reply {
	c := e.code
	e.reply.Ordinal, e.reply.Version = uint32(c.place.Seq), c.version
	e.reply.Customer, e.reply.Uses, e.reply.Balance, e.reply.Applied = customer, c.used, c.balance, applied
	return e.reply
}

func (m *model) refuses(c *modelCode, q *Redeem, customer coupon.ID, creates bool, own coupon.Hash, needs bool) (coupon.Outcome, Scope) {
	reserved, reservedBy, credits := m.reservedOf(c, customer, own)
	limit, perCustomer, gift, currency := m.limits(c)
	nobody := customer == (coupon.ID{}) && !creates
	holder, refers := c.own.Holder, m.campaigns[c.campaign] != nil && m.campaigns[c.campaign].Referral
	switch {
	case m.gone(c) || c.project != q.Project:
		return coupon.NotFound, ScopeNone
	case c.off || c.withdrawn:
		return coupon.VoucherDisabled, ScopeCode
	case c.own.Mask&tables.SpecFrom != 0 && m.now < c.own.From:
		return coupon.VoucherNotActive, ScopeCode
	case c.own.Mask&tables.SpecUntil != 0 && m.now >= c.own.Until:
		return coupon.VoucherExpired, ScopeCode
	case nobody && (holder != (coupon.ID{}) || refers || perCustomer > 0):
		return coupon.MissingCustomer, ScopeCode
	case refers && holder != (coupon.ID{}) && !creates && holder == customer:
		return coupon.ReferrerRedeems, ScopeCode
	case refers && holder == (coupon.ID{}), !refers && holder != (coupon.ID{}) && (creates || holder != customer):
		return coupon.NotTheHolder, ScopeCode
	case gift && currency != modelPoints && q.Currency != 0 && q.Currency != currency:
		return coupon.CurrencyMismatch, ScopeCode
	case limit != tables.Unlimited && c.used >= limit:
		return coupon.QuantityExceeded, ScopeCode
	case perCustomer > 0 && m.usesBy(c, customer) >= perCustomer:
		return coupon.QuantityExceeded, ScopeCustomer
	case gift && (q.GiftAsked > c.balance && (currency == modelPoints || !m.reserved(c, own, needs, q)) || q.GiftMax > 0 && c.balance == 0):
		if currency == modelPoints {
			return coupon.PointsExceeded, ScopeCode
		}
		return coupon.GiftAmountExceeded, ScopeCode
	case limit != tables.Unlimited && c.used+reserved >= limit:
		return coupon.LockedBySession, ScopeCode
	case perCustomer > 0 && m.usesBy(c, customer)+reservedBy >= perCustomer:
		return coupon.LockedBySession, ScopeCustomer
	case gift && (neededOf(needs, q) > max(c.balance-credits, 0) || q.GiftMax > 0 && c.balance <= credits) && credits > 0:
		return coupon.LockedBySession, ScopeCode
	}
	return coupon.OK, ScopeNone
}

type modelCounters struct {
	codes, redeemed, rolledBack, applied, appliedBack int64
	credits, creditsBack, creditsIn, creditsOut       int64
}
