package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Claim binds an idempotency key to a request before its first change. It is needed when the
// receipt's location depends on the request, as for a generated code. The claim is stored in
// Header.Slot, which depends on the key alone, so a different request gets KeyConflict (P3).
type Claim struct {
	Project  uint32
	Campaign uint32 // 0 for none
}

// claimFreshMillis is the age up to which a claim is replayed without renewal. A claim therefore
// expires at most this long, plus one command lifetime, before the receipts written under it.
const claimFreshMillis = coupon.CommandMillisMax

func (r *Claim) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Project, &r.Campaign)
	return c
}

// AppendClaim appends the body to dst.
func AppendClaim(dst []byte, r *Claim) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// applyClaim stores one claim per key. A retry renews an old claim, so that a request that succeeds
// hours later still has its key retained for a full day.
func (s *Shard) applyClaim(h *Header, body []byte, r *Reply) error {
	var q Claim
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil || h.Key.IsZero() {
		return err
	}
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	old := s.receipt(s.now, KindClaim, h.Slot, record.ClaimAnchor, h.Key)
	if old == nil {
		old = s.carriedReceipt(h)
	}
	if old != nil {
		err := s.replayReceipt(old, h, r)
		if err != nil || r.Outcome != coupon.OK || s.now < old.Stamp()+claimFreshMillis {
			return err
		}
	}
	var renewed Reply
	if !s.admit(h, s.fenceOf(q.Project, q.Campaign), &renewed) {
		*r = renewed
		return nil
	}
	if s.full(recordOverheadMax) {
		if old == nil {
			r.Outcome = coupon.CapacityExceeded
		}
		return nil
	}
	// ---- no declines below this line ----
	rec := s.newRecord(h)
	rec.Project, rec.Campaign = q.Project, q.Campaign
	s.commit(h.Slot, rec)
	s.indexClaim(h.Slot, s.journal.at(rec.Seq))
	r.fill(rec)
	return nil
}

// indexClaim makes f the only claim for its key, so that a restored shard finds the same one (S1).
// The stripe must be held.
func (s *Shard) indexClaim(slot uint16, f record.Encoded) {
	if old := s.receipt(s.now, KindClaim, slot, record.ClaimAnchor, f.Key()); old != nil {
		s.slots[slot].receipts.remove(s.arenaOf(slot), record.ReceiptHash(f.Key(), record.ClaimAnchor), old.Seq())
	}
	s.indexReceipt(slot, f)
}

// Claimed reads the claim for key into rec and reports whether it exists.
func (s *Shard) Claimed(slot uint16, key coupon.Hash, rec *Record) bool {
	if slot >= coupon.Slots || key.IsZero() {
		return false
	}
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	return s.receipt(s.time.Load(), KindClaim, slot, record.ClaimAnchor, key).CopyTo(rec)
}
