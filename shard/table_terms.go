package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// Terms that were changed. The discount and the limits of a code may change after it was
// redeemed, and what was redeemed keeps the terms of then. So the extra block of such a code
// has a past behind its byte fields, little-endian:
//
//	0 changed u64    the journal record of the newest change
//	8 counted u64    the first record of a use that counts for its customer; 0: none does
//
// and then, newest first, what the code said up to each change: until u64 (the record of the
// change), mask u16, limit varint, per customer varint, discount.
type past []byte

const (
	pastFixedBytes = 16
	// pastBytesMax bounds what a code remembers: some hundred changes, and never fewer than
	// three. What is older is told as the oldest that is known.
	pastBytesMax = 4 * discountBytesMax

	// specPast marks extra blocks with a past. It is in no command.
	specPast SpecMask = 1 << 15

	// Terms are the fields that say what a code gives, and how often. Changing them needs
	// Update.Terms.
	Terms = SpecLimit | SpecPerCustomer | SpecDiscount
)

func (p past) changed() uint64 {
	if len(p) == 0 {
		return 0
	}
	return binary.LittleEndian.Uint64(p)
}

func (p past) counted() uint64 {
	if len(p) == 0 {
		return 0
	}
	return binary.LittleEndian.Uint64(p[8:])
}

// with returns the past of a code whose terms were those of was up to the record seq.
func (p past) with(was *Spec, seq, counted uint64) past {
	le := binary.LittleEndian
	out := le.AppendUint64(make(past, 0, len(p)+64), seq)
	out = le.AppendUint64(out, counted)
	out = le.AppendUint64(out, seq)
	out = le.AppendUint16(out, uint16(was.Mask&Terms))
	out = binary.AppendVarint(out, was.Limit)
	out = binary.AppendVarint(out, was.PerCustomer)
	out = appendBytes(out, was.Discount)
	if len(p) > 0 {
		for rest := p[pastFixedBytes:]; len(rest) > 0; {
			_, next, ok := rest.entry()
			if one := rest[:len(rest)-len(next)]; !ok || len(out)+len(one) > pastBytesMax {
				break
			} else {
				out = append(out, one...)
			}
			rest = next
		}
	}
	return out
}

// heldUntil is one entry of a past.
type heldUntil struct {
	until uint64
	terms Spec
}

func (p past) entry() (e heldUntil, rest past, ok bool) {
	c := newCursor(p)
	e.until = uint64(c.i64())
	e.terms.Mask = SpecMask(c.U16())
	e.terms.Limit, e.terms.PerCustomer = c.Varint(), c.Varint()
	e.terms.Discount = c.Bytes(discountBytesMax)
	if c.Fault() != "" || e.terms.Mask&^Terms != 0 || !boundedLimits(e.terms.Limit, e.terms.PerCustomer, 0) {
		return e, nil, false
	}
	return e, p[len(p)-c.Len():], true
}

// sound reports whether a past from a snapshot can be read.
func (p past) sound() bool {
	ok := len(p) > pastFixedBytes && len(p) <= pastBytesMax
	for rest := p[min(len(p), pastFixedBytes):]; ok && len(rest) > 0; {
		_, rest, ok = rest.entry()
	}
	return ok
}

// applyPast reads what Apply needs of a past. campaign is what counts says of the campaign.
func (v *CodeView) applyPast(p past, campaign uint64) {
	v.past, v.Terms, v.counted = p, uint32(p.changed()), p.counted()
	if campaign != 0 && (v.counted == 0 || campaign < v.counted) {
		v.counted = campaign
	}
}

// At sets the terms of the view back to those that the code itself had when the record seq
// was written, and reports whether they were others. What the mask does not have, the
// campaign said.
func (v *CodeView) At(seq uint64) bool {
	if len(v.past) == 0 || seq == 0 || seq > v.past.changed() { // 0: of what is only tried
		return false
	}
	var then Spec
	for rest := v.past[pastFixedBytes:]; len(rest) > 0; {
		e, next, ok := rest.entry()
		if !ok || e.until < seq {
			break
		}
		then, rest = e.terms, next
	}
	v.Mask = v.Mask&^Terms | then.Mask
	v.Limit, v.PerCustomer, v.Discount = then.Limit, then.PerCustomer, nil
	if then.has(SpecDiscount) {
		v.Discount = then.Discount
	}
	return true
}

// counts reports whether a use counts for its customer. It goes on when the limit by customer
// is taken away, so that a later one knows what was used meanwhile.
func (v *CodeView) counts() bool { return v.PerCustomer > 0 || v.counted != 0 }

// counted reports whether a redemption counted for its customer.
func (v *CodeView) countedThen(red *Record) bool {
	if v.counted == 0 {
		return v.PerCustomer > 0
	}
	return red.Seq >= v.counted
}

// countedFrom is the first record that counts for its customer when a limit by customer is
// changed to perCustomer by the next record; 0 for none.
func countedFrom(was int64, counted uint64, perCustomer int64, next uint64) uint64 {
	switch {
	case counted != 0:
		return counted
	case was > 0:
		return 1
	case perCustomer > 0:
		return next
	}
	return 0
}

// outdated reports whether a redemption was evaluated under other terms than the code has
// (P7), or rests on a record of it that has changed. Codes whose terms never changed have
// no version of them.
func (p *Part) outdated(v *CodeView) bool {
	switch p.BasisMask &^ BasisOpen {
	case 0:
		return v.Terms != 0
	case BasisTerms:
		return p.BasisVersion != v.Terms
	}
	return p.BasisVersion != v.Version
}

// BasisTerms is the BasisMask of a redemption that rests on the terms of a code, and on
// nothing else of it: BasisVersion is their version, CodeView.Terms. Every other one but 0
// rests on CodeView.Version, which each change and each use raises.
const BasisTerms uint32 = 1 << 1

// BasisOpen may stand beside each BasisMask: the redemption does not rest on who holds the code, since its project
// lets anybody redeem a code that was published. A code with SpecHolderOnly stays its holder's.
const BasisOpen uint32 = 1 << 2

// changeTerms makes the past of a code whose terms an update changes. v shows the code
// before, sp what it says of itself; the update is written by the next record.
func (s *Shard) changeTerms(v *CodeView, sp *Spec, q *Update) {
	perCustomer := v.PerCustomer
	if q.Set.has(SpecPerCustomer) {
		perCustomer = q.Set.PerCustomer
	}
	if q.Clear&SpecPerCustomer != 0 {
		perCustomer = 0
		if c := s.campaignOf(v.Campaign); c != nil {
			perCustomer = c.PerCustomer
		}
	}
	next := s.journal.rows.len() + 1
	sp.past = sp.past.with(sp, next, countedFrom(v.PerCustomer, v.counted, perCustomer, next))
	sp.Mask |= specPast
}

// revise takes over what a campaign says of its codes since the fence.
func (c *campaignState) revise(q *Fence, next uint64) {
	if !q.Terms || q.Index < c.fence {
		return
	}
	if c.PerCustomer != q.PerCustomer {
		c.countedFrom = countedFrom(c.PerCustomer, c.countedFrom, q.PerCustomer, next)
	}
	c.Limit, c.PerCustomer, c.Gift = q.Limit, q.PerCustomer, q.Gift
}

// lasting is the time of a change of terms, which no other change of the code has: whoever
// read the code before knows by it.
func lasting(now, updated int64) int64 { return max(now, min(updated+1, coupon.IntMax)) }
