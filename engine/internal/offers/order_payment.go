package offers

import (
	"cmp"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A customer's payment is the balance due at the time they paid. A return refunds at most that, and
// an order change charges the difference. The time follows from the records:
//
//   - The shop marks the order as paid, by a write or a redemption. After that only an order change
//     charges the customer; rollbacks and further codes do not.
//   - Until then, each redemption response sets the balance due. A fully rolled back request is a
//     failed payment and does not count. A single rolled back code of a stack does.
//   - An order change states the amount due, and a return implies payment.

// orderRequest is one redemption request on an order, with its current status.
type orderRequest struct {
	*storedOrder
	rolledBackAt []Moment  // per code; zero while active
	remaining    []int64   // per code, net of rollbacks
	replacedBy   coupon.ID // an order change, or zero

	lastReturn  *shard.Record // with this request as its parent, or nil
	returnBasis []paidUse     // the redemptions used to compute that return
}

// paidUse is a redemption with its deduction at payment time.
type paidUse struct {
	id     coupon.ID
	amount int64
}

func (s *orderRequest) isActive() bool { return slices.Contains(s.rolledBackAt, Moment{}) }

func (s *orderRequest) at() Moment { return MomentOf(s.parent) }

// wasActiveAt reports whether any of s was redeemed and not yet rolled back at a moment.
func (s *orderRequest) wasActiveAt(at Moment) bool {
	return s.at().Compare(at) <= 0 && slices.ContainsFunc(s.rolledBackAt, func(over Moment) bool { return over == Moment{} || over.Compare(at) > 0 })
}

// has reports whether any of uses belongs to s.
func (s *orderRequest) has(uses []paidUse) bool {
	return slices.ContainsFunc(uses, func(u paidUse) bool { return s.indexOf(u.id) >= 0 })
}

// isReversed reports whether any part of s was rolled back.
func (s *orderRequest) isReversed() bool {
	for i := range s.children {
		if s.rolledBackAt[i] != (Moment{}) || s.remaining[i] < deductionOf(&s.children[i]) {
			return true
		}
	}
	return false
}

// continues reports whether the order has had an active redemption at all times since s. If not, it
// was placed again and counts as a new order.
func (s *orderRequest) continues(all []*orderRequest) bool {
	if s.isActive() || len(s.children) == 0 {
		return true
	}
	over := slices.MaxFunc(s.rolledBackAt, Moment.Compare)
	return slices.ContainsFunc(all, func(next *orderRequest) bool {
		return (next.parent.ID == s.replacedBy || next != s && next.wasActiveAt(over)) && next.continues(all)
	})
}

func (s *orderRequest) isReplaced() bool { return s.replacedBy != coupon.ID{} }

// lastReturn returns the request with the order's latest return, or nil. named, if non-nil, counts
// even when inactive.
func lastReturn(all []*orderRequest, named *orderRequest) (last *orderRequest) {
	for _, s := range all {
		counts := func(one *orderRequest) bool { return (one == named || one.isActive()) && one.has(s.returnBasis) }
		if s.lastReturn != nil && (last == nil || s.lastReturn.Seq > last.lastReturn.Seq) && slices.ContainsFunc(all, counts) {
			last = s
		}
	}
	return last
}

func (s *orderRequest) hasPaidStatus() bool { return isPaid(s.head.Status) }

func deductionOf(red *shard.Record) int64 { return red.Applied + red.Money() }

func isPaid(status string) bool { return status == wire.OrderPaid || status == wire.OrderFulfilled }

// readOrderRequest loads the rollbacks and returns of a request.
func readOrderRequest(g *core.ShardGroup, one *storedOrder) (*orderRequest, error) {
	s := &orderRequest{storedOrder: one}
	for k := range one.children {
		var back shard.Record
		red, over := &one.children[k], Moment{}
		left := deductionOf(red)
		found, err := NewestRollback(g, red, &back)
		if err != nil {
			return nil, err
		}
		if found {
			left = max(left-back.Applied, 0)
		}
		if found && back.Flags&shard.RecordEnd != 0 {
			if by, ok := back.Replaced(); ok {
				s.replacedBy = by.By
			}
			over, left = MomentOf(&back), 0
		}
		s.rolledBackAt, s.remaining = append(s.rolledBackAt, over), append(s.remaining, left)
	}
	if s.isReplaced() { // spent points outlive a change, but the request no longer describes the order
		replaced := slices.MaxFunc(s.rolledBackAt, Moment.Compare)
		for k := range s.rolledBackAt {
			s.rolledBackAt[k] = cmp.Or(s.rolledBackAt[k], replaced)
		}
	}
	back := new(shard.Record)
	found, err := NewestReversal(g, shard.KindReturn, one.parent, back)
	if err != nil || !found {
		return s, err
	}
	s.lastReturn = back
	s.returnBasis, err = returnedWith(back)
	if s.returnBasis == nil {
		s.returnBasis = one.uses()
	}
	return s, err
}

// uses returns the redemptions with their full deductions.
func (s *storedOrder) uses() (all []paidUse) {
	for i := range s.children {
		all = append(all, paidUse{s.children[i].ID, deductionOf(&s.children[i])})
	}
	return all
}

// payment is the last time that a customer was charged.
type payment struct {
	at   Moment
	paid bool // the charge was settled
}

// paymentOf determines an order's payment time. last is the result of lastReturn.
func (svc *Offers) paymentOf(project uint32, name []byte, all []*orderRequest, last *orderRequest) (p payment, err error) {
	if last != nil {
		return payment{last.at(), true}, nil
	}
	milestones, err := svc.milestonesOf(project, name)
	if err != nil {
		return p, err
	}
	paid, cancelled, changed := milestones.paid, milestones.cancelled, milestones.changed
	before := slices.ContainsFunc(all, func(s *orderRequest) bool { return s.wasActiveAt(paid) })
	for _, s := range all {
		switch {
		case s.isReplaced():
		case IsChange(s.parent):
			changed = latest(changed, s.at())
		case paid != Moment{} && before: // later redemptions charge nothing
		case s.isActive(), paid != Moment{}, s.hasPaidStatus() && s.at().Compare(cancelled) > 0:
			p.at = latest(p.at, s.at())
		}
	}
	if paid != (Moment{}) && before {
		p.at = paid
	}
	p.at = latest(p.at, changed)
	p.paid = paid != Moment{} || slices.ContainsFunc(all, func(s *orderRequest) bool {
		return s.hasPaidStatus() && s.at().Compare(cancelled) > 0 && s.wasActiveAt(p.at)
	})
	return p, nil
}

// orderMilestones records when an order became paid, and its last cancellation and change.
type orderMilestones struct {
	paid, cancelled, changed Moment
	as                       *shard.Record // the order when paid; nil if unpaid
}

func (svc *Offers) milestonesOf(project uint32, name []byte) (m orderMilestones, err error) {
	refs, _, err := svc.Views.OrderChanges(project, name)
	for _, ref := range refs {
		rec := new(shard.Record)
		if ok, err := Record(svc.core.Shards[ref.Shard], ref.Seq, rec); !ok {
			return m, errors.Join(node.ErrHistory, err)
		}
		at := MomentOf(rec)
		switch {
		case rec.IsCancelled():
			m.paid, m.cancelled, m.as = Moment{}, at, nil
		case rec.Uses > 0 && m.paid == Moment{}:
			m.paid, m.as = at, rec
		}
		if rec.IsChanged() {
			m.changed = at
		}
	}
	return m, err
}

// paidWith returns the order's redemptions with their deductions at payment time, before later
// rollbacks. It starts from those stored with the last return.
func (svc *Offers) paidWith(p payment, all []*orderRequest, last *orderRequest) (with []paidUse, err error) {
	if last != nil {
		with = slices.Clone(last.returnBasis)
	}
	var since int64                                // deducted after payment
	for _, gifts := range [...]bool{false, true} { // discounts first, then cards
		for _, s := range all {
			if s.isReplaced() || !s.isActive() && (!p.paid || last != nil) {
				continue
			}
			for i := range s.children {
				red := &s.children[i]
				if red.Flags&shard.RecordIsGift != 0 != gifts || slices.ContainsFunc(with, func(u paidUse) bool { return u.id == red.ID }) {
					continue
				}
				took := s.remaining[i]
				if last != nil || s.at().Compare(p.at) > 0 {
					since += took
				} else if took, err = svc.deductionAt(s, i, p.at); err != nil {
					return nil, err
				}
				if took > 0 || s.rolledBackAt[i] == (Moment{}) {
					with = append(with, paidUse{red.ID, took})
				}
			}
		}
	}
	return with, offsetLaterRedemptions(with, all, last, since)
}

// deductionAt returns a redemption's deduction as of a moment.
func (svc *Offers) deductionAt(s *orderRequest, i int, at Moment) (int64, error) {
	red, back := &s.children[i], shard.Record{}
	took := deductionOf(red)
	if s.remaining[i] == took {
		return took, nil
	}
	found, err := svc.rollbackAsOf(red, at, &back)
	switch {
	case err != nil || !found:
		return took, err
	case back.Flags&shard.RecordEnd != 0:
		return 0, nil
	}
	return max(took-back.Applied, 0), nil
}

// offsetLaterRedemptions nets redemptions after payment against rollbacks after payment, so that a card
// redeemed again counts once.
func offsetLaterRedemptions(with []paidUse, all []*orderRequest, last *orderRequest, since int64) error {
	gone, err := rolledBackSince(with, all, last)
	for i := len(with) - 1; i >= 0 && err == nil; i-- {
		less := min(gone[i], since)
		with[i].amount -= less
		since -= less
	}
	return err
}

// rolledBackSince returns each redemption's amount rolled back since payment, excluding returns.
func rolledBackSince(with []paidUse, all []*orderRequest, last *orderRequest) ([]int64, error) {
	gone := make([]int64, len(with))
	var done returnTotals
	if last != nil {
		var err error
		if done, err = DecodeReturn(last.lastReturn); err != nil {
			return nil, err
		}
	}
	for i := range with {
		gone[i] = with[i].amount
		if i < len(done.Sum.Steps) {
			gone[i] -= done.Sum.Steps[i]
		}
		for _, s := range all {
			if k := s.indexOf(with[i].id); k >= 0 {
				gone[i] = max(gone[i]-s.remaining[k], 0)
			}
		}
	}
	return gone, nil
}
