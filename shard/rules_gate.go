package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// gate holds the checks that precede every family's own: routing, idempotency, deadline and fence.
type gate struct {
	slots tables.SlotRange

	clock    *tables.Clock
	journal  *tables.Journal
	receipts *tables.Receipts

	keyCheck keyCheck // of the current command
}

func (g *gate) owns(slot uint16) bool { return g.slots.Owns(slot) }

func (g *gate) isRoutedHere(h *Header) bool { return g.owns(h.Slot) && h.Epoch == g.slots.Epoch }

func (g *gate) ownsAll(rollbacks []Rollback) bool {
	return !slices.ContainsFunc(rollbacks, func(q Rollback) bool { return !g.owns(q.Redemption.Slot) })
}

// ownsNames reports whether the shard owns every slot that q touches.
func (g *gate) ownsNames(q *Customer) bool {
	owned := g.owns(q.slot())

	for _, n := range q.Names {
		owned = owned && g.owns(n.Hash.Slot())
	}

	for _, m := range q.Merged {
		owned = owned && g.owns(m.ID.Slot)
	}

	return owned
}

// isLate reports whether a command's deadline has passed.
func (g *gate) isLate(h *Header) bool { return g.clock.Now() > h.NotAfter }

// admit checks the deadline, fence and validity interval of a command. Call it after the receipt
// lookup.
func (g *gate) admit(h *Header, fence uint64, r *Reply) bool {
	switch {
	case g.isLate(h):
		r.Outcome = coupon.TooLate
	case h.CatalogIndex < fence:
		r.Outcome, r.CatalogIndex = coupon.Stale, fence
	case g.clock.Now() < h.ValidFrom || g.clock.Now() >= h.ValidUntil:
		r.Outcome = coupon.Reevaluate
	default:
		return true
	}

	return false
}

// missesArchivedKeys reports whether the command's key may be in records that were not searched.
func (g *gate) missesArchivedKeys(h *Header) bool {
	return g.journal.HasArchivedKeysAfter(g.keyCheck.upTo, g.clock.Now()) && !h.Key.IsZero()
}

// carriedReceipt returns the receipt that came with the command, unless it has expired or a
// rollback has released its key since.
func (g *gate) carriedReceipt(h *Header) journal.Encoded {
	f := g.keyCheck.receipt
	if len(f) == 0 || f.ID().Slot != h.Slot || !g.receipts.Matches(g.clock.Now(), f, f.Kind(), h.Key) {
		return nil
	}

	return f
}

// receipt returns the receipt of a command whose key is scoped only by its kind and slot, or nil.
func (g *gate) receipt(h *Header) journal.Encoded {
	return g.receipts.Find(h.Kind, h.Slot, tables.NoAnchor, h.Key)
}

// replayReceipt makes a retry idempotent: it replies with the stored receipt, or with KeyConflict if
// the request differs.
func replayReceipt(f journal.Encoded, h *Header, r *Reply) error {
	v, fp := f.Fingerprint()
	if v == h.FingerprintVersion && fp != h.Fingerprint {
		r.Outcome = coupon.KeyConflict
		return nil
	}

	var rec journal.Record
	if err := journal.DecodeRecord(f, &rec); err != nil {
		return err
	}

	r.replay(&rec)
	return nil
}
