package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// command is one command as it was before it was encoded.
type command struct {
	h    Header
	body any
}

func (c *command) encode() []byte {
	b := AppendHeader(nil, &c.h)
	switch q := c.body.(type) {
	case *Redeem:
		return AppendRedeem(b, q)
	case *Rollback:
		return AppendRollback(b, q)
	case *Create:
		return AppendCreate(b, q)
	case *Import:
		return AppendImport(b, q)
	case *Enable:
		return AppendEnable(b, q)
	case *Update:
		return AppendUpdate(b, q)
	case *Delete:
		return AppendDelete(b, q)
	case *Balance:
		return AppendBalance(b, q)
	case *Fence:
		return AppendFence(b, q)
	case *Customer:
		return AppendCustomer(b, q)
	case *Forget:
		return AppendForget(b, q)
	case *tables.Campaign:
		return AppendCampaign(b, q)
	case *Settings:
		return AppendSettings(b, q)
	case *Claim:
		return AppendClaim(b, q)
	case *Archive:
		return AppendArchive(b, q)
	case *Order:
		return AppendOrder(b, q)
	case *Release:
		return AppendRelease(b, q)
	case *Reversal:
		return AppendReversal(b, q)
	case *Publish:
		return AppendPublish(b, q)
	case *Sale:
		return AppendSale(b, q)
	case *Happening:
		return AppendHappening(b, q)
	case *Expire:
		return AppendExpire(b, q)
	case *ChangePending:
		return AppendChangePending(b, q)
	case *Withdraw:
		return AppendWithdraw(b, q)
	case *TakeOver:
		return AppendTakeOver(b, q)
	case *TryPIN:
		return AppendTryPIN(b, q)
	case *Transfer:
		return AppendTransfer(b, q)
	case *Replace:
		return AppendReplace(b, q)
	case *Message:
		return q.fields(codec.NewEncoder(b)).Out
	}
	panic("a body without an encoder")
}

// apply is one command of an entry with the given stamp.
func (m *model) apply(stamp int64, c *command) Reply {
	m.now = max(m.now, stamp)
	m.expire()
	m.endPoints()
	defer m.endPoints() // points may have ended before they came
	return m.decide(c)
}

func (m *model) decide(c *command) Reply {
	switch q := c.body.(type) {
	case *Redeem:
		return m.redeem(&c.h, q)
	case *Rollback:
		return m.rollback(&c.h, q)
	case *Create:
		return m.create(&c.h, q)
	case *Import:
		return m.importChunk(&c.h, q)
	case *Enable:
		return m.change(&c.h, q.Project, q.Ordinal, func(code *modelCode) (int64, coupon.Outcome) {
			code.off, code.withdrawn = !q.On, false
			return 0, coupon.OK
		})
	case *Update:
		return m.change(&c.h, q.Project, q.Ordinal, func(code *modelCode) (int64, coupon.Outcome) {
			if q.Merged && string(q.Was) != string(code.own.Metadata) {
				return 0, coupon.LookAgain
			}
			if q.Terms && q.Seen != code.updated {
				return 0, coupon.LookAgain
			}
			m.changeTerms(code, q)
			code.update(q)
			return 0, coupon.OK
		})
	case *Delete:
		return m.change(&c.h, q.Project, q.Ordinal, func(code *modelCode) (int64, coupon.Outcome) {
			if q.Untouched {
				if o := m.untouched(code); o != coupon.OK {
					return 0, o
				}
				code.quiet = true
			}
			code.dead = true
			if ca := m.campaigns[code.campaign]; ca != nil {
				ca.sums.codes--
			}
			return 0, coupon.OK
		})
	case *Balance:
		return m.change(&c.h, q.Project, q.Ordinal, func(code *modelCode) (int64, coupon.Outcome) { return m.addBalance(&c.h, code, q) })
	case *Fence:
		return m.raise(q)
	case *Customer:
		return m.customer(&c.h, q)
	case *Forget:
		return m.forget(&c.h, q)
	case *tables.Campaign:
		return m.campaign(&c.h, q)
	case *Archive:
		return m.archive(&c.h, q)
	case *Order:
		return m.order(&c.h, q)
	case *Release:
		return m.release(&c.h, q)
	case *Reversal:
		return m.giveAllBack(&c.h, q)
	case *Publish:
		return m.publish(&c.h, q)
	case *Sale:
		return m.sale(&c.h, q)
	case *Happening:
		return m.happening(&c.h, q)
	case *Expire:
		return m.expirePoints(&c.h, q)
	case *ChangePending:
		return m.changePending(&c.h, q)
	case *Withdraw:
		return m.withdraw(&c.h, q)
	}
	panic("a body that the model does not know")
}

// mayIssue: a text is free, or its owner is dead and forgotten.
func (m *model) mayIssue(h *Header, project uint32, text string) coupon.Outcome {
	old := m.newest(project, text)
	if old == nil {
		return coupon.OK
	}
	if !m.gone(old) {
		return coupon.DuplicateFound
	}
	last := max(old.created, old.updated)
	if ca := m.campaigns[old.campaign]; ca != nil {
		last = max(last, ca.endedAt)
	}
	if m.now < last+24*60*60*1000 && (h.Flags&FlagFree == 0 || m.untouched(old) != coupon.OK) {
		return coupon.CodeBlocked
	}
	return coupon.OK
}

func (m *model) issue(project, campaign uint32, n *tables.NewCode) *modelCode {
	folded, err := testRules.AppendFolded(nil, n.Issued)
	if err != nil {
		panic(err)
	}
	ordinal := uint64(0)
	for _, c := range m.codes {
		if c.place.Slot == n.Hash.Slot() {
			ordinal++
		}
	}
	c := &modelCode{text: string(folded), place: coupon.ID{Slot: n.Hash.Slot(), Seq: ordinal},
		project: project, campaign: campaign, own: n.Spec, version: 1, created: m.now}
	c.off = n.Spec.Mask&tables.SpecDisabled != 0
	if ca := m.campaigns[campaign]; ca != nil {
		ca.sums.codes++
		c.balance = ca.Gift
	}
	if n.Spec.Mask&tables.SpecGift != 0 {
		c.balance = n.Spec.Gift
	}
	c.added, c.ends = c.balance, modelEnds{}
	if o := n.Spec.Opening; o != nil {
		c.used, c.before = o.Uses, o.By
		if n.Spec.Mask&tables.SpecGift != 0 {
			c.balance = o.Balance
		}
	}
	m.codes = append(m.codes, c)
	return c
}

func (m *model) open(project, campaign uint32) bool {
	ca := m.campaigns[campaign]
	return campaign == 0 || ca != nil && !ca.Ended && ca.Project == project
}

func (m *model) create(h *Header, q *Create) Reply {
	folded, err := testRules.AppendFolded(nil, q.Code.Issued)
	if err != nil {
		panic(err)
	}
	if old := m.newest(q.Project, string(folded)); old != nil {
		same := func(e *modelEvent) bool { return e.code.project == old.project && e.code.text == old.text } // also one that is gone
		if r, ok := m.replay(h, same); ok {
			return r
		}
	}
	if r, done := m.early(h, m.fence(q.Project, q.Campaign)); done {
		return r
	}
	if o := m.mayIssue(h, q.Project, string(folded)); o != coupon.OK {
		return Reply{Outcome: o}
	}
	if !m.open(q.Project, q.Campaign) {
		return Reply{Outcome: coupon.ResourceNotFound}
	}
	e := m.event(h, h.Slot, journal.KindCreate)
	e.code = m.issue(q.Project, q.Campaign, &q.Code)
	e.reply.Created = 1
	return m.close(e, q.Code.Spec.Holder, 0)
}

func (m *model) importChunk(h *Header, q *Import) Reply {
	j := m.jobs[q.Job]
	if j != nil && q.Chunk < j.chunk {
		return Reply{Replayed: true, Stamp: m.now}
	}
	if j != nil && q.Chunk == j.chunk {
		r := j.newest
		if r.Seq <= m.archived {
			r = Reply{Seq: r.Seq, Stamp: m.now}
		}
		r.Replayed = true
		return r
	}
	if r, done := m.early(h, m.fence(q.Project, q.Campaign)); done {
		return r
	}
	if j == nil && q.Chunk != 1 || j != nil && q.Chunk != j.chunk+1 {
		return Reply{Outcome: coupon.Reevaluate}
	}
	if !m.open(q.Project, q.Campaign) {
		return Reply{Outcome: coupon.ResourceNotFound}
	}
	if j == nil {
		j = &modelJob{}
		m.jobs[q.Job] = j
	}
	first := len(m.codes)
	e := m.event(h, h.Slot, journal.KindImport)
	for i := range q.Codes {
		folded, err := testRules.AppendFolded(nil, q.Codes[i].Issued)
		if err != nil {
			panic(err)
		}
		if o := m.mayIssue(h, q.Project, string(folded)); o != coupon.OK {
			e.reply.FailedRows = append(e.reply.FailedRows, journal.FailedRow{Row: uint32(i), Outcome: o})
			continue
		}
		m.issue(q.Project, q.Campaign, &q.Codes[i])
	}
	e.reply.Ordinal = uint32(first)
	e.reply.Created, e.reply.Failed = uint32(len(m.codes)-first), uint32(len(e.reply.FailedRows))
	j.chunk, j.newest = q.Chunk, e.reply
	j.created += uint64(e.reply.Created)
	j.failed += uint64(e.reply.Failed)
	return e.reply
}

// change is what switching, updating, deleting and the balance have in common.
func (m *model) change(h *Header, project, ordinal uint32, f func(*modelCode) (int64, coupon.Outcome)) Reply {
	c := m.code(h.Slot, ordinal)
	if c == nil {
		if r, done := m.early(h, m.fences[project]); done {
			return r
		}
		return Reply{Outcome: coupon.NotFound}
	}
	if r, ok := m.replay(h, func(e *modelEvent) bool { return e.code == c }); ok {
		return r
	}
	if r, done := m.early(h, m.fence(c.project, c.campaign)); done {
		return r
	}
	switch {
	case h.BasisMask != 0 && h.BasisVersion != c.version:
		return Reply{Outcome: coupon.Reevaluate}
	case m.gone(c) || c.project != project:
		return Reply{Outcome: coupon.NotFound}
	}
	applied, o := f(c)
	if o != coupon.OK {
		return Reply{Outcome: o}
	}
	if !c.quiet {
		c.updated = max(m.now, c.after)
	}
	c.after, c.quiet = 0, false
	c.version++
	e := m.event(h, h.Slot, h.Kind)
	e.code = c
	holder := coupon.ID{}
	if h.Kind == journal.KindUpdate {
		holder = c.lastHolder
	}
	return m.close(e, holder, applied)
}

func (c *modelCode) update(q *Update) {
	for _, f := range []struct {
		bit  tables.SpecMask
		copy func(from *tables.Spec)
	}{
		{tables.SpecFrom, func(s *tables.Spec) { c.own.From = s.From }},
		{tables.SpecUntil, func(s *tables.Spec) { c.own.Until = s.Until }},
		{tables.SpecHolder, func(s *tables.Spec) { c.own.Holder = s.Holder }},
		{tables.SpecMetadata, func(s *tables.Spec) { c.own.Metadata = s.Metadata }},
		{tables.SpecLimit, func(s *tables.Spec) { c.own.Limit = s.Limit }},
		{tables.SpecPerCustomer, func(s *tables.Spec) { c.own.PerCustomer = s.PerCustomer }},
		{tables.SpecDiscount, func(s *tables.Spec) { c.own.Discount = s.Discount }},
	} {
		if q.Set.Mask&f.bit != 0 {
			c.own.Mask |= f.bit
			f.copy(&q.Set)
		}
		if q.Clear&f.bit != 0 {
			c.own.Mask &^= f.bit
			f.copy(&tables.Spec{})
		}
	}
	if q.Set.Mask&tables.SpecDisabled != 0 {
		c.off, c.withdrawn = true, false
	}
	if q.Clear&tables.SpecDisabled != 0 {
		c.off, c.withdrawn = false, false
	}
	c.lastHolder = q.Set.Holder
}

func (m *model) addBalance(h *Header, c *modelCode, q *Balance) (int64, coupon.Outcome) {
	amount := q.Amount
	_, _, gift, currency := m.limits(c)
	if !gift || q.Until != 0 && currency != modelPoints || c.balance+amount < 0 || c.added+amount > money.AmountMax {
		return 0, coupon.InvalidAmount
	}
	if _, _, reserved := m.reservedOf(c, coupon.ID{}, coupon.Hash{}); amount < 0 && c.balance+amount < reserved {
		return 0, coupon.LockedBySession
	}
	m.noteEnded(h, c)
	if amount < 0 {
		c.ends.spend(-amount, q.Until)
	} else if q.Until != 0 {
		c.ends[q.Until] += amount
	}
	c.balance += amount
	c.added += amount
	if ca := m.campaigns[c.campaign]; ca != nil {
		ca.sums.creditsIn += max(amount, 0)
		ca.sums.creditsOut += max(-amount, 0)
	}
	return amount, coupon.OK
}
