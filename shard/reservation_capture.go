package shard

import (
	"crypto/sha256"
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// orderDigest identifies the order of a multi-capture reservation.
func orderDigest(project uint32, name []byte) coupon.Hash {
	sum := sha256.Sum256(append(binary.LittleEndian.AppendUint32(nil, project), name...))
	return hashAt(sum[:16])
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
