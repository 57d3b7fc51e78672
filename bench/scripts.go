package bench

import (
	"math/rand/v2"
	"sync/atomic"
)

// Counter allocates code and key numbers. Lanes do not reserve blocks, so small sets are fully
// used. It is safe for concurrent use.
type Counter struct{ next atomic.Uint64 }

// take returns the first of n numbers.
func (c *Counter) take(n uint64) uint64 { return c.next.Add(n) - n }

// Picker chooses codes of a set.
type Picker struct {
	first, count uint64
	unique       *Counter // each code once, in order
	again        bool     // wrap around
	rng          *rand.Rand
	zipf         *rand.Zipf
}

// pick returns n codes in a row; false when a unique set is used up.
func (p *Picker) pick(n uint64) (uint64, bool) {
	switch {
	case p.unique != nil && p.again:
		return p.first + p.unique.take(n)%(p.count-n+1), true
	case p.unique != nil:
		at := p.unique.take(n)
		return p.first + at, at+n <= p.count
	case p.zipf != nil:
		return p.first + p.zipf.Uint64(), true
	case p.count == 1:
		return p.first, true
	}
	return p.first + p.rng.Uint64N(p.count-n+1), true // all n are of the set
}

// redeemScript is a script of redemptions, alone or in batches.
type redeemScript struct {
	ledger    *Ledger
	codes     Picker
	keys      *Counter
	customers uint64 // 0 omits the customer
	batch     uint64 // 0 disables batching
	credits   func() int64
}

// Next generates a redemption.
func (s *redeemScript) Next(op *Op) bool {
	n := max(1, s.batch)
	code, ok := s.codes.pick(n)
	if !ok {
		return false
	}
	op.Kind, op.Code, op.Key = Redeem, code, s.keys.take(n)
	if s.batch > 0 {
		op.Kind, op.Count = Batch, int(n)
	}
	if s.customers > 0 {
		op.Customer = op.Key % s.customers
	}
	if s.credits != nil {
		op.Credits = s.credits()
	}
	return true
}

// Done records the outcome.
func (s *redeemScript) Done(op *Op, v *Verdict) bool {
	s.ledger.record(op, v)
	return false
}
