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

// What a customer has paid for an order in money is what codes and cards had left when she paid. A return refunds no more
// than that, and a change of the order asks for the rest. When that was, the records say:
//
//   - The shop writes the order down as paid (PUT /v1/orders), or says so when it redeems. From then on nothing but a change
//     of the order asks her for money: a rollback does not, nor does another code.
//   - As long as nobody says so, each answer to a redemption asks her for what is left. A request that was rolled back whole
//     is the payment that failed: nothing that it took is in what she pays. One code of several that was rolled back alone is.
//   - A change says what is due, and a return means that she has paid.

// soldOnOrder is what one request redeemed on an order.
type soldOnOrder struct {
	*storedOrder
	over []Moment  // of each code: when it was rolled back; zero while it stands
	left []int64   // of what it took: what was not given back
	by   coupon.ID // the change of the order that has redeemed in its place; zero for none

	back *shard.Record // the newest return of goods whose parent this is; nil for none
	with []paidUse     // the redemptions with which that was computed
}

// paidUse is a redemption with what it took off an order when the customer paid.
type paidUse struct {
	id   coupon.ID
	took int64
}

func (s *soldOnOrder) stands() bool { return slices.Contains(s.over, Moment{}) }

func (s *soldOnOrder) at() Moment { return MomentOf(s.parent) }

// stoodAt reports whether something of it was redeemed by then, and not rolled back.
func (s *soldOnOrder) stoodAt(at Moment) bool {
	return s.at().Compare(at) <= 0 && slices.ContainsFunc(s.over, func(over Moment) bool { return over == Moment{} || over.Compare(at) > 0 })
}

// has reports that one of the redemptions is of this request.
func (s *soldOnOrder) has(uses []paidUse) bool {
	return slices.ContainsFunc(uses, func(u paidUse) bool { return s.indexOf(u.id) >= 0 })
}

// isReversed reports that something of it was given back.
func (s *soldOnOrder) isReversed() bool {
	for i := range s.children {
		if s.over[i] != (Moment{}) || s.left[i] < tookOf(&s.children[i]) {
			return true
		}
	}
	return false
}

// goesOn reports whether the order that a request redeemed on is still there: something of it was, at each moment since. Else
// it was placed again, and is another order.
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

// lastReturn finds the newest return of goods of an order; nil for none. named is the request whose order is meant, if there
// is one.
func lastReturn(all []*soldOnOrder, named *soldOnOrder) (last *soldOnOrder) {
	for _, s := range all {
		counts := func(one *soldOnOrder) bool { return (one == named || one.stands()) && one.has(s.with) }
		if s.back != nil && (last == nil || s.back.Seq > last.back.Seq) && slices.ContainsFunc(all, counts) {
			last = s
		}
	}
	return last
}

// saysPaid reports a request that said of its order that it is paid.
func (s *soldOnOrder) saysPaid() bool { return isPaid(s.head.Status) }

// tookOf is what a redemption took off its order.
func tookOf(red *shard.Record) int64 { return red.Applied + red.Money() }

func isPaid(status string) bool { return status == wire.OrderPaid || status == wire.OrderFulfilled }

// readSold reads what a request has redeemed on an order, and what became of that.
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

// uses are the redemptions of a request, each with all that it took.
func (s *storedOrder) uses() (all []paidUse) {
	for i := range s.children {
		all = append(all, paidUse{s.children[i].ID, tookOf(&s.children[i])})
	}
	return all
}

// payment is when a customer was asked for money the last time.
type payment struct {
	at   Moment
	paid bool // and she has paid it
}

// paymentOf finds out when the customer paid for an order, on which all were redeemed. last is the newest return of its goods.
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
		case paid != Moment{} && before: // what came since asks for nothing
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

// saidOfOrder is since when the shop says of an order that it is paid; when it was cancelled last, and when it was changed
// together with what it has redeemed.
type saidOfOrder struct {
	paid, cancelled, changed Moment
	as                       *shard.Record // the order when it was paid; nil while it is not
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

// paidWith says with which redemptions the customer has paid an order, and how much each of them took of that: more than
// stands of it by now, where something was rolled back since. last is the newest return of goods, which knew that then.
func (e *Offers) paidWith(p payment, all []*soldOnOrder, last *soldOnOrder) (with []paidUse, err error) {
	if last != nil {
		with = slices.Clone(last.with)
	}
	var since int64                                // what was taken after she paid
	for _, gifts := range [...]bool{false, true} { // cards pay what discounts leave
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

// tookAt is what stood of a redemption at a moment.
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

// leaveSince has what was taken since she paid come out of what was rolled back since: a card that is redeemed again pays
// what it had paid.
func leaveSince(with []paidUse, all []*soldOnOrder, last *soldOnOrder, since int64) error {
	gone, err := rolledBackSince(with, all, last)
	for i := len(with) - 1; i >= 0 && err == nil; i-- {
		less := min(gone[i], since)
		with[i].took -= less
		since -= less
	}
	return err
}

// rolledBackSince is what of each redemption was given back since she paid, but for goods that came back.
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
