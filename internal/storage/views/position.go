package views

import (
	"bytes"
	"encoding/binary"
)

// Position is a list cursor. It stays valid for its query in both directions despite insertions and
// removals (V3). Positions are comparable, and Compare orders them oldest first. The zero value
// means none.
type Position [positionBytes]byte

// Layout: timestamp u64, shard u16, tiebreaker u64 (record sequence, or 1-based list position for
// codes). Big-endian, so byte order is list order.
const positionBytes = 18

// IsZero reports whether p is the zero Position.
func (p Position) IsZero() bool { return p == Position{} }

// Compare is negative when p comes before q.
func (p Position) Compare(q Position) int { return bytes.Compare(p[:], q[:]) }

// ParsePosition accepts any 18 bytes. Sign positions before giving them to untrusted clients.
func ParsePosition(b []byte) (p Position, ok bool) {
	return p, copy(p[:], b) == positionBytes && len(b) == positionBytes
}

// Renumbered translates a record's position after logs were merged. seqOf returns its sequence in
// the merged journal.
func (p Position) Renumbered(seqOf func(shard int, seq uint64) uint64) Position {
	if p.IsZero() {
		return p
	}
	was := p.item()
	return (&item{stamp: was.stamp, tie: seqOf(was.shard, was.tie)}).position()
}

// item is one entry in the merged order of several lists.
type item struct {
	stamp int64
	shard int
	tie   uint64
	seq   uint64
	first uint64 // of codes: see run.first, plus the offset in the run
}

func (a *item) compare(b *item) int {
	switch {
	case a.stamp != b.stamp:
		return order(a.stamp < b.stamp)
	case a.shard != b.shard:
		return order(a.shard < b.shard)
	case a.tie != b.tie:
		return order(a.tie < b.tie)
	}
	return 0
}

func order(less bool) int {
	if less {
		return -1
	}
	return 1
}

func (a *item) position() (p Position) {
	binary.BigEndian.PutUint64(p[:], uint64(a.stamp))
	binary.BigEndian.PutUint16(p[8:], uint16(a.shard))
	binary.BigEndian.PutUint64(p[10:], a.tie)
	return p
}

func (p Position) item() item {
	return item{stamp: int64(binary.BigEndian.Uint64(p[:])), shard: int(binary.BigEndian.Uint16(p[8:])),
		tie: binary.BigEndian.Uint64(p[10:])}
}
