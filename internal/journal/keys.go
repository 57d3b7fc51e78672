package journal

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// NameBit distinguishes text anchors from ordinal anchors.
const NameBit = 1 << 63

// CreationAnchor is constant because a retry has only the text.
const CreationAnchor = 0

// KeyKind returns the key namespace of a kind. Orders and single redemptions share one, so reusing
// a key conflicts.
func KeyKind(kind Kind) Kind {
	if kind == KindOrder {
		return KindRedeem
	}
	return kind
}

// ReceiptHash includes the anchor, so that one key reused for many codes does not cause collisions.
func ReceiptHash(key coupon.Hash, anchor uint64) uint64 { return key.Hi ^ codec.SeqHash(anchor) }

// OrderNumber returns the order source ID by which a redemption is indexed, or nil. Records that
// predate FlagOrder have one if their key was derived from the body.
func (r *Record) OrderNumber() []byte {
	if r.Kind != KindRedeem || r.Flags&(RecordOrder|RecordDerived) == 0 {
		return nil
	}
	return DetailOf(r.Details, TagOrderSource)
}

// SameOrder reports whether a request deduplicated by order matches r. Only the amount can be
// compared for reconciled records and for keyed redemptions of the first release.
func (r *Record) SameOrder(version uint8, fingerprint uint64, amount int64) bool {
	if r.FPVersion == coupon.ListedFingerprintVersion {
		return r.Fingerprint == 0 || r.Fingerprint == uint64(amount)
	}
	if r.FPVersion == version || r.ByOrder() {
		return r.Fingerprint == fingerprint
	}
	return r.Order == amount
}

// ByOrder reports whether r has an order fingerprint, with or without an explicit key.
func (r *Record) ByOrder() bool {
	return r.FPVersion == coupon.OrderFingerprintVersion || r.FPVersion == coupon.KeyedOrderFingerprintVersion
}
