package shard

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// orderDigest identifies the order of a multi-capture reservation.
func orderDigest(project uint32, name []byte) coupon.Hash {
	sum := sha256.Sum256(append(binary.LittleEndian.AppendUint32(nil, project), name...))
	return codec.HashAt(sum[:16])
}

// credits returns the reserved gift card amount. The receiver may be nil.
func (res *reservation) credits() (sum int64) {
	for i := 0; res != nil && i < len(res.parts); i++ {
		sum += res.parts[i].gift
	}
	return sum
}

// MultiCapturesOf returns the sessions of an order's multi-capture reservations that are open at
// now, and the amount that they hold.
func (s *Shard) MultiCapturesOf(project uint32, order []byte, now int64) (sessions []coupon.Hash, credits int64) {
	name := orderDigest(project, order)
	s.meta.RLock()
	defer s.meta.RUnlock()
	for _, res := range s.reservations.byOrder[name] {
		if res.until > now {
			sessions = append(sessions, res.name)
			credits = min(credits+res.credits(), coupon.AmountMax)
		}
	}
	return sessions, credits
}

// trimMultiCaptures releases what an order's reservations hold beyond the amount that its change leaves
// to capture. Changes before format 5, which have no TagPayment, release nothing. s.meta must be held.
func (s *Shard) trimMultiCaptures(o *redemption) {
	uncaptured, n := binary.Uvarint(DetailOf(o.Details, TagUncaptured))
	if n <= 0 || !HasField(o.Details, TagPayment) {
		return
	}

	// The sequence in the index depends on when a node last loaded a snapshot.
	open := slices.Clone(s.reservations.byOrder[orderDigest(o.Project, DetailOf(o.Details, TagOrderSource))])
	slices.SortFunc(open, func(a, b *reservation) int {
		return cmp.Or(cmp.Compare(b.until, a.until), cmp.Compare(a.name.Hi, b.name.Hi), cmp.Compare(a.name.Lo, b.name.Lo))
	})

	needed := int64(min(uncaptured, coupon.AmountMax))
	for _, res := range open {
		kept := res.limitedTo(needed)
		needed -= kept.credits()
		s.swapReservationLocked(res, kept)
	}
}

// limitedTo returns a copy that reserves at most the given credits, or nil if nothing remains.
func (res *reservation) limitedTo(credits int64) *reservation {
	limited := *res
	limited.parts = nil

	for _, part := range res.parts {
		part.gift = min(part.gift, credits)
		credits -= part.gift

		if part.gift > 0 {
			limited.parts = append(limited.parts, part)
		}
	}

	if len(limited.parts) == 0 {
		return nil
	}

	return &limited
}
