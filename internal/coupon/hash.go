package coupon

import (
	"encoding/binary"
	"math/bits"

	"github.com/dchest/siphash"
)

// Slots is the number of partitions. Each code, customer and counter belongs to one permanently,
// and shards own slots. With 100 million codes a slot holds about 24,000, few enough to move at
// once. The value is part of IDs and the log and must not change.
const Slots = 1 << slotBits

const slotBits = 12

// Domain separates hashes by purpose, so that equal payloads do not collide. The values determine
// placement and must not change.
type Domain byte

const (
	DomainCode     Domain = 0x00 // payload: the folded code
	DomainCustomer Domain = 0x01 // payload: source_id, or the minted customer id when there is none
	DomainCampaign Domain = 0x02 // payload: the campaign id; its counters live there
	DomainEmail    Domain = 0x03 // payload: a customer's email address
	DomainPhone    Domain = 0x04 // payload: a customer's phone number
	DomainProject  Domain = 0x05 // payload: empty; for project-scoped keys
	DomainName     Domain = 0x06 // payload: the name of a new object, such as a campaign
	DomainOrder    Domain = 0x07 // payload: an order's source ID
)

// Hash is 128 bits of a keyed hash. Hi is the big-endian reading of the first
// eight output bytes and Lo that of the last eight, so the leading bits of the
// output are the leading bits of Hi.
type Hash struct{ Hi, Lo uint64 }

// Slot is the first 12 bits of the hash.
func (h Hash) Slot() uint16 { return uint16(h.Hi >> (64 - slotBits)) }

// In returns h with its slot replaced, for colocating data. The other 116 bits are unchanged.
func (h Hash) In(slot uint16) Hash {
	return Hash{Hi: uint64(slot)<<(64-slotBits) | h.Hi<<slotBits>>slotBits, Lo: h.Lo}
}

// IsZero reports whether h is zero, which means no key.
func (h Hash) IsZero() bool { return h == Hash{} }

// hashStackBytes fits a project ID and a typical code without a heap allocation.
const hashStackBytes = 256

// Hash returns the placement hash of payload: SipHash-2-4-128 over uvarint(len(project)) ‖ project
// ‖ domain ‖ payload. It does not retain its arguments.
func (s *Secret) Hash(project string, d Domain, payload []byte) Hash {
	var stack [hashStackBytes]byte
	buf := binary.AppendUvarint(stack[:0], uint64(len(project)))
	buf = append(buf, project...)
	buf = append(buf, byte(d))
	buf = append(buf, payload...)
	return s.placement.sum128(buf)
}

// KeyHash returns the stored form of an idempotency key, hashed independently of placement. b must
// unambiguously encode the key's scope, followed by the key.
func (s *Secret) KeyHash(b []byte) Hash { return s.keys.sum128(b) }

// ImageHash signs the content of an image URL.
func (s *Secret) ImageHash(b []byte) Hash { return s.images.sum128(b) }

// sipKey is one 128-bit SipHash key as its two little-endian words.
type sipKey struct{ k0, k1 uint64 }

func newSipKey(b []byte) sipKey {
	return sipKey{binary.LittleEndian.Uint64(b[:8]), binary.LittleEndian.Uint64(b[8:16])}
}

// sum128 returns the output bytes read big-endian; SipHash defines its output
// as two little-endian words, hence the reversal.
func (k sipKey) sum128(b []byte) Hash {
	first, second := siphash.Hash128(k.k0, k.k1, b)
	return Hash{bits.ReverseBytes64(first), bits.ReverseBytes64(second)}
}

func (k sipKey) sum64(b []byte) uint64 { return siphash.Hash(k.k0, k.k1, b) }

// derive makes the key for one purpose. SipHash is a pseudo-random function, so
// outputs under distinct labels are independent keys as long as k is unknown.
func (k sipKey) derive(label string) sipKey {
	h := k.sum128([]byte(label))
	return sipKey{h.Hi, h.Lo}
}
