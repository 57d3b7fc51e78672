package tables

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// OfCode returns the receipt for (kind, code, key) that is live at now, or nil.
func (t *Receipts) OfCode(now int64, code Code, kind record.Kind, key coupon.Hash) record.Encoded {
	if key.IsZero() {
		return nil
	}

	if kind == record.KindRedeem && !code.HasExtra() && code.row.lastUse() != 0 {
		if f := t.journal.Get(code.row.lastUse()); t.Matches(now, f, kind, key) {
			return f
		}
	}

	return t.findAt(now, kind, code.place.Slot, uint64(code.place.Ordinal), key)
}

// OfCreation returns a code's creation record if that is the receipt for key, or nil.
func (t *Receipts) OfCreation(now int64, code Code, key coupon.Hash) record.Encoded {
	if key.IsZero() {
		return nil
	}

	if f := t.journal.Get(code.issue().seq()); t.Matches(now, f, record.KindCreate, key) {
		return f
	}

	return nil
}

// The text of an unused code can be reused as soon as it is deleted, which makes imports
// reversible. A retry of its creation must still not recreate it (P3), so that receipt is indexed
// by key alone and matched by text.

// OfText returns the creation receipt of a deleted code whose text was reused, or nil.
func (t *Receipts) OfText(now int64, text *Text, key coupon.Hash, scratch *[]byte) record.Encoded {
	if key.IsZero() {
		return nil
	}

	slot := text.Hash.Slot()

	return t.search(slot, record.ReceiptHash(key, record.CreationAnchor), func(f record.Encoded) bool {
		return t.Matches(now, f, record.KindCreate, key) && t.codes.At(slot, f.Ordinal()).HasText(text, scratch)
	})
}

// addCreation indexes a code's creation receipt so that it survives reuse of the text.
func (t *Receipts) addCreation(code Code) {
	f := t.journal.Get(code.issue().seq())
	if f == nil || f.Kind() != record.KindCreate || f.Key().IsZero() {
		return
	}

	isSame := func(other record.Encoded) bool { return other.Seq() == f.Seq() }
	if t.search(code.place.Slot, record.ReceiptHash(f.Key(), f.Anchor()), isSame) == nil {
		t.Add(f)
	}
}
