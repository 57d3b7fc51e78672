package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// termsHistory holds a code's earlier discounts and limits, which still apply to its earlier redemptions.
// It follows the blobs of the extra block, little-endian:
//
//	0 changed u64   sequence of the last change
//	8 counted u64   first sequence counted per customer; 0 for none
//
// Entries follow, newest first: until u64 (sequence of the change), mask u16, limit varint, per
// customer varint, discount.
type termsHistory []byte

const (
	historyFixedBytes = 16
	// historyBytesMax fits a few hundred changes, and always at least three. Older records get the
	// oldest retained terms.
	historyBytesMax = 4 * DiscountBytesMax

	// specHistory flags an extra block with a terms history. It is never in a command.
	specHistory SpecMask = 1 << 15

	// Terms is the mask of a code's discount and limits. Changing them requires Update.Terms.
	Terms = SpecLimit | SpecPerCustomer | SpecDiscount
)

func (p termsHistory) changed() uint64 {
	if len(p) == 0 {
		return 0
	}

	return binary.LittleEndian.Uint64(p)
}

func (p termsHistory) counted() uint64 {
	if len(p) == 0 {
		return 0
	}

	return binary.LittleEndian.Uint64(p[8:])
}

// with returns a copy of p with a new entry for the terms in effect until seq.
func (p termsHistory) with(previous *Spec, seq, counted uint64) termsHistory {
	le := binary.LittleEndian
	out := le.AppendUint64(make(termsHistory, 0, len(p)+64), seq)
	out = le.AppendUint64(out, counted)
	out = le.AppendUint64(out, seq)
	out = le.AppendUint16(out, uint16(previous.Mask&Terms))
	out = binary.AppendVarint(out, previous.Limit)
	out = binary.AppendVarint(out, previous.PerCustomer)
	out = codec.AppendBytes(out, previous.Discount)

	if len(p) > 0 {
		for rest := p[historyFixedBytes:]; len(rest) > 0; {
			_, next, ok := rest.entry()
			if entry := rest[:len(rest)-len(next)]; !ok || len(out)+len(entry) > historyBytesMax {
				break
			} else {
				out = append(out, entry...)
			}

			rest = next
		}
	}

	return out
}

type termsEntry struct {
	until uint64
	terms Spec
}

func (p termsHistory) entry() (e termsEntry, rest termsHistory, ok bool) {
	c := codec.NewCursor(p)
	e.until = uint64(c.I64())
	e.terms.Mask = SpecMask(c.U16())
	e.terms.Limit, e.terms.PerCustomer = c.Varint(), c.Varint()
	e.terms.Discount = c.Bytes(DiscountBytesMax)

	if c.Fault() != "" || e.terms.Mask&^Terms != 0 || !BoundedLimits(e.terms.Limit, e.terms.PerCustomer, 0) {
		return e, nil, false
	}

	return e, p[len(p)-c.Len():], true
}

func (p termsHistory) valid() bool {
	ok := len(p) > historyFixedBytes && len(p) <= historyBytesMax

	for rest := p[min(len(p), historyFixedBytes):]; ok && len(rest) > 0; {
		_, rest, ok = rest.entry()
	}

	return ok
}

// applyHistory loads p into v. campaign is the campaign's countedFrom.
func (v *CodeView) applyHistory(p termsHistory, campaign uint64) {
	v.history, v.Terms, v.counted = p, uint32(p.changed()), p.counted()
	if campaign != 0 && (v.counted == 0 || campaign < v.counted) {
		v.counted = campaign
	}
}

// At rewinds v to the code's own terms as of record seq and reports whether they have changed
// since. Fields absent from Mask came from the campaign.
func (v *CodeView) At(seq uint64) bool {
	if len(v.history) == 0 || seq == 0 || seq > v.history.changed() { // 0 is a dry run
		return false
	}

	var then Spec
	for rest := v.history[historyFixedBytes:]; len(rest) > 0; {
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

// CountsPerCustomer reports whether a code's uses are counted per customer. Counting continues after
// the limit is removed, so that a later limit includes them.
func CountsPerCustomer(v *CodeView) bool { return v.PerCustomer > 0 || v.counted != 0 }

// WasCounted reports whether a redemption of the code was counted for its customer.
func WasCounted(v *CodeView, redemption *journal.Record) bool {
	if v.counted == 0 {
		return v.PerCustomer > 0
	}

	return redemption.Seq >= v.counted
}

// countedFrom returns the first record counted per customer after record next changes that limit,
// or 0.
func countedFrom(previous int64, counted uint64, perCustomer int64, next uint64) uint64 {
	switch {
	case counted != 0:
		return counted
	case previous > 0:
		return 1
	case perCustomer > 0:
		return next
	}

	return 0
}

// KeepTerms adds a code's current terms to the history in sp, before the record next changes them.
// perCustomer is that limit afterward.
func KeepTerms(sp *Spec, v *CodeView, perCustomer int64, next uint64) {
	sp.history = sp.history.with(sp, next, countedFrom(v.PerCustomer, v.counted, perCustomer, next))
	sp.Mask |= specHistory
}

// renumber rewrites the record references and the lower bound in p.
func (p termsHistory) renumber(exact, fromOn func(uint64) uint64) {
	if len(p) == 0 {
		return
	}

	le := binary.LittleEndian
	le.PutUint64(p, exact(p.changed()))
	le.PutUint64(p[8:], fromOn(p.counted()))

	for rest := p[historyFixedBytes:]; len(rest) > 0; {
		e, next, ok := rest.entry()
		if !ok {
			return
		}

		le.PutUint64(rest, exact(e.until))
		rest = next
	}
}
