package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Deduplication by order (P3). Shops without idempotency keys resend a paid order whenever it
// changes, for weeks. A FlagOrder redemption is therefore indexed by code and order source ID until
// it is rolled back. The shard checks records in memory; the proposer checks the history as of
// Header.Seen.

// once reports whether the command is deduplicated by order.
func (h *Header) once() bool { return h.Flags&FlagOrder != 0 && h.Flags&(FlagDerived|FlagOnce) != 0 }

// replayByOrder deduplicates a command by order and reports whether r is final: a replay, KeyConflict
// for a different request, or LookAgain if the proposer may have missed archived records.
func (rd *redeemer) replayByOrder(h *Header, o *redemption, r *Reply) bool {
	for i := range o.Parts {
		p := &o.Parts[i]

		code := rd.codes.At(p.Slot, p.Ordinal)
		if !code.Exists() || rd.mayPayAgain(h, code) {
			continue
		}

		if f := rd.receipts.OfOrder(code, journal.DetailOf(p.Details, journal.TagOrderSource), h.Kind == journal.KindPast); f != nil {
			rd.replayRedemption(h, f, o.Amount, r)
			return true
		}

		if h.Seen < rd.journal.Archived() {
			r.Outcome = coupon.LookAgain
			return true
		}
	}

	return false
}

// mayPayAgain reports whether a code is a card that may pay for an order repeatedly, under distinct keys.
func (rd *redeemer) mayPayAgain(h *Header, code tables.Code) bool {
	if h.Flags&FlagDerived != 0 || h.Kind == journal.KindPast {
		return false
	}

	return code.IsGift()
}

// replayRedemption replies with an order's earlier redemption, or with its parent if it has one.
func (rd *redeemer) replayRedemption(h *Header, f journal.Encoded, amount int64, r *Reply) {
	var rec journal.Record
	invariant.Check(journal.DecodeRecord(f, &rec) == nil, "S8: a receipt cannot be decoded")

	switch {
	case !rec.SameOrder(h.FingerprintVersion, h.Fingerprint, amount):
		r.Outcome = coupon.KeyConflict
	case rec.Flags&journal.RecordChild != 0 && !rd.journal.ByID(rec.Ref).CopyTo(&rec):
		r.Outcome = coupon.LookAgain // the parent is archived; the proposer must read it
	default:
		r.replay(&rec)
	}
}
