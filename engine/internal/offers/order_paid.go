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

// soldOnOrder is one redemption request on an order, with its current status.
type soldOnOrder struct {
	*storedOrder
	over []Moment  // per code; zero while active
	left []int64   // per code, net of rollbacks
	by   coupon.ID // an order change, or zero

	back *shard.Record // with this request as its parent, or nil
	with []paidUse     // the redemptions used to compute that return
}

// paidUse is a redemption with its deduction at payment time.
type paidUse struct {
	id   coupon.ID
	took int64
}

func (s *soldOnOrder) stands() bool { return slices.Contains(s.over, Moment{}) }

func (s *soldOnOrder) at() Moment { return MomentOf(s.parent) }

// stoodAt reports whether any of s was redeemed and not yet rolled back at a moment.
func (s *soldOnOrder) stoodAt(at Moment) bool {
	return s.at().Compare(at) <= 0 && slices.ContainsFunc(s.over, func(over Moment) bool { return over == Moment{} || over.Compare(at) > 0 })
}

// has reports whether any of uses belongs to s.
func (s *soldOnOrder) has(uses []paidUse) bool {
	return slices.ContainsFunc(uses, func(u paidUse) bool { return s.indexOf(u.id) >= 0 })
}

// isReversed reports whether any part of s was rolled back.
func (s *soldOnOrder) isReversed() bool {
	for i := range s.children {
		if s.over[i] != (Moment{}) || s.left[i] < tookOf(&s.children[i]) {
			return true
		}
	}
	return false
}

// goesOn reports whether the order has had an active redemption at all times since s. If not, it
// was placed again and counts as a new order.
func (s *soldOnOrder) goesOn(all []*soldOnOrder) bool {
	if s.stands() || len(s.children) == 0 {
		return true
	}
	over := slices.MaxFunc(s.over, Moment.Compare)
	return slices.ContainsFunc(all, func(next *soldOnOrder) bool {
		return (next.parent.ID == s.by || next != s && next.stoodAt(over)) && next.goesOn(all)
	})
}

func (s *soldOnOrder) isReplaced() bool { return s.by != coupon.ID{} }

// lastReturn returns the request with the order's latest return, or nil. named, if non-nil, counts
// even when inactive.
func lastReturn(all []*soldOnOrder, named *soldOnOrder) (last *soldOnOrder) {
	for _, s := range all {
		counts := func(one *soldOnOrder) bool { return (one == named || one.stands()) && one.has(s.with) }
		if s.back != nil && (last == nil || s.back.Seq > last.back.Seq) && slices.ContainsFunc(all, counts) {
			last = s
		}
	}
	return last
}

func (s *soldOnOrder) saysPaid() bool { return isPaid(s.head.Status) }

func tookOf(red *shard.Record) int64 { return red.Applied + red.Money() }

func isPaid(status string) bool { return status == wire.OrderPaid || status == wire.OrderFulfilled }

// readSold loads the rollbacks and returns of a request.
func readSold(g *core.ShardGroup, one *storedOrder) (*soldOnOrder, error) {
	s := &soldOnOrder{storedOrder: one}
	for k := range one.children {
		var back shard.Record
		red, over := &one.children[k], Moment{}
		left := tookOf(red)
		found, err := NewestRollback(g, red, &back)
		if err != nil {
			return nil, err
		}
		if found {
			left = max(left-back.Applied, 0)
		}
		if found && back.Flags&shard.RecordEnd != 0 {
			if by, ok := back.Replaced(); ok {
				s.by = by.By
			}
			over, left = MomentOf(&back), 0
		}
		s.over, s.left = append(s.over, over), append(s.left, left)
	}
	if s.isReplaced() { // spent points outlive a change, but the request no longer describes the order
		replaced := slices.MaxFunc(s.over, Moment.Compare)
		for k := range s.over {
			s.over[k] = cmp.Or(s.over[k], replaced)
		}
	}
	back := new(shard.Record)
	found, err := NewestReversal(g, shard.KindReturn, one.parent, back)
	if err != nil || !found {
		return s, err
	}
	s.back = back
	s.with, err = returnedWith(back)
	if s.with == nil {
		s.with = one.uses()
	}
	return s, err
}

// uses returns the redemptions with their full deductions.
func (s *storedOrder) uses() (all []paidUse) {
	for i := range s.children {
		all = append(all, paidUse{s.children[i].ID, tookOf(&s.children[i])})
	}
	return all
}

// payment is the last time that a customer was charged.
type payment struct {
	at   Moment
	paid bool // the charge was settled
}

// paymentOf determines an order's payment time. last is the result of lastReturn.
func (e *Offers) paymentOf(project uint32, name []byte, all []*soldOnOrder, last *soldOnOrder) (p payment, err error) {
	if last != nil {
		return payment{last.at(), true}, nil
	}
	said, err := e.saidPaid(project, name)
	if err != nil {
		return p, err
	}
	paid, cancelled, changed := said.paid, said.cancelled, said.changed
	before := slices.ContainsFunc(all, func(s *soldOnOrder) bool { return s.stoodAt(paid) })
	for _, s := range all {
		switch {
		case s.isReplaced():
		case IsChange(s.parent):
			changed = latest(changed, s.at())
		case paid != Moment{} && before: // later redemptions charge nothing
		case s.stands(), paid != Moment{}, s.saysPaid() && s.at().Compare(cancelled) > 0:
			p.at = latest(p.at, s.at())
		}
	}
	if paid != (Moment{}) && before {
		p.at = paid
	}
	p.at = latest(p.at, changed)
	p.paid = paid != Moment{} || slices.ContainsFunc(all, func(s *soldOnOrder) bool {
		return s.saysPaid() && s.at().Compare(cancelled) > 0 && s.stoodAt(p.at)
	})
	return p, nil
}

// saidOfOrder records when an order became paid, and its last cancellation and change.
type saidOfOrder struct {
	paid, cancelled, changed Moment
	as                       *shard.Record // the order when paid; nil if unpaid
}

func (e *Offers) saidPaid(project uint32, name []byte) (said saidOfOrder, err error) {
	refs, _, err := e.Views.OrderChanges(project, name)
	for _, ref := range refs {
		rec := new(shard.Record)
		if ok, err := Record(e.core.Shards[ref.Shard], ref.Seq, rec); !ok {
			return said, errors.Join(node.ErrHistory, err)
		}
		at := MomentOf(rec)
		switch {
		case rec.IsCancelled():
			said.paid, said.cancelled, said.as = Moment{}, at, nil
		case rec.Uses > 0 && said.paid == Moment{}:
			said.paid, said.as = at, rec
		}
		if rec.IsChanged() {
			said.changed = at
		}
	}
	return said, err
}

// paidWith returns the order's redemptions with their deductions at payment time, before later
// rollbacks. It starts from those stored with the last return.
func (e *Offers) paidWith(p payment, all []*soldOnOrder, last *soldOnOrder) (with []paidUse, err error) {
	if last != nil {
		with = slices.Clone(last.with)
	}
	var since int64                                // deducted after payment
	for _, gifts := range [...]bool{false, true} { // discounts first, then cards
		for _, s := range all {
			if s.isReplaced() || !s.stands() && (!p.paid || last != nil) {
				continue
			}
			for i := range s.children {
				red := &s.children[i]
				if red.Flags&shard.RecordIsGift != 0 != gifts || slices.ContainsFunc(with, func(u paidUse) bool { return u.id == red.ID }) {
					continue
				}
				took := s.left[i]
				if last != nil || s.at().Compare(p.at) > 0 {
					since += took
				} else if took, err = e.tookAt(s, i, p.at); err != nil {
					return nil, err
				}
				if took > 0 || s.over[i] == (Moment{}) {
					with = append(with, paidUse{red.ID, took})
				}
			}
		}
	}
	return with, leaveSince(with, all, last, since)
}

// tookAt returns a redemption's deduction as of a moment.
func (e *Offers) tookAt(s *soldOnOrder, i int, at Moment) (int64, error) {
	red, back := &s.children[i], shard.Record{}
	took := tookOf(red)
	if s.left[i] == took {
		return took, nil
	}
	found, err := e.rollbackAsOf(red, at, &back)
	switch {
	case err != nil || !found:
		return took, err
	case back.Flags&shard.RecordEnd != 0:
		return 0, nil
	}
	return max(took-back.Applied, 0), nil
}

// leaveSince nets redemptions after payment against rollbacks after payment, so that a card
// redeemed again counts once.
func leaveSince(with []paidUse, all []*soldOnOrder, last *soldOnOrder, since int64) error {
	gone, err := rolledBackSince(with, all, last)
	for i := len(with) - 1; i >= 0 && err == nil; i-- {
		less := min(gone[i], since)
		with[i].took -= less
		since -= less
	}
	return err
}

// rolledBackSince returns each redemption's amount rolled back since payment, excluding returns.
func rolledBackSince(with []paidUse, all []*soldOnOrder, last *soldOnOrder) ([]int64, error) {
	gone := make([]int64, len(with))
	var done returned
	if last != nil {
		var err error
		if done, err = ReturnedBy(last.back); err != nil {
			return nil, err
		}
	}
	for i := range with {
		gone[i] = with[i].took
		if i < len(done.Sum.Steps) {
			gone[i] -= done.Sum.Steps[i]
		}
		for _, s := range all {
			if k := s.indexOf(with[i].id); k >= 0 {
				gone[i] = max(gone[i]-s.left[k], 0)
			}
		}
	}
	return gone, nil
}
