package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// OfCode returns the receipt for (kind, code, key) that is live at now, or nil.
func (t *Receipts) OfCode(now int64, code Code, kind journal.Kind, key coupon.Hash) journal.Encoded {
	if key.IsZero() {
		return nil
	}

	if kind == journal.KindRedeem && !code.HasExtra() && code.row.lastUse() != 0 {
		if f := t.journal.Get(code.row.lastUse()); t.Matches(now, f, kind, key) {
			return f
		}
	}

	return t.findAt(now, kind, code.place.Slot, uint64(code.place.Ordinal), key)
}

// OfCreation returns a code's creation record if that is the receipt for key, or nil.
func (t *Receipts) OfCreation(now int64, code Code, key coupon.Hash) journal.Encoded {
	if key.IsZero() {
		return nil
	}

	if f := t.journal.Get(code.issue().seq()); t.Matches(now, f, journal.KindCreate, key) {
		return f
	}

	return nil
}

// The text of an unused code can be reused as soon as it is deleted, which makes imports
// reversible. A retry of its creation must still not recreate it (P3), so that receipt is indexed
// by key alone and matched by text.

// OfText returns the creation receipt of a deleted code whose text was reused, or nil.
func (t *Receipts) OfText(now int64, text *Text, key coupon.Hash, scratch *[]byte) journal.Encoded {
	if key.IsZero() {
		return nil
	}

	slot := text.Hash.Slot()

	return t.search(slot, journal.ReceiptHash(key, journal.CreationAnchor), func(f journal.Encoded) bool {
		return t.Matches(now, f, journal.KindCreate, key) && t.codes.At(slot, f.Ordinal()).HasText(text, scratch)
	})
}

// addCreation indexes a code's creation receipt so that it survives reuse of the text.
func (t *Receipts) addCreation(code Code) {
	f := t.journal.Get(code.issue().seq())
	if f == nil || f.Kind() != journal.KindCreate || f.Key().IsZero() {
		return
	}

	isSame := func(other journal.Encoded) bool { return other.Seq() == f.Seq() }
	if t.search(code.place.Slot, journal.ReceiptHash(f.Key(), f.Anchor()), isSame) == nil {
		t.Add(f)
	}
}
