package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// DataKeyBytes is the length of a customer's data key: AES-256.
const DataKeyBytes = 32

// customerRow is a customer, 92 bytes, little-endian:
//
//	 0 source hash 16 bytes   16 per-slot sequence u64   24 created i64
//	32 updated i64            40 data Ref u32            44 data length u32
//	48 version u32            52 flags u32               56 data key 32 bytes
//	88 project u32
//
// The profile is encrypted with the data key. Erasure removes both.
type customerRow []byte

const (
	customerRowBytes = 92

	customerMinted  = 1 << 0 // the source hash is not that of a source id
	customerErased  = 1 << 1
	customerMerged  = 1 << 2 // merged into another customer; see mergedIDs
	customerAccount = 1 << 3 // a source ID was added later
	customerEmail   = 1 << 4 // has an email identifier
	customerNames   = 8      // shift of the count of additional identifiers
)

func (c customerRow) source() coupon.Hash    { return codec.HashAt(c) }
func (c customerRow) seq() uint64            { return binary.LittleEndian.Uint64(c[16:]) }
func (c customerRow) created() int64         { return int64(binary.LittleEndian.Uint64(c[24:])) }
func (c customerRow) updated() int64         { return int64(binary.LittleEndian.Uint64(c[32:])) }
func (c customerRow) data() (arena.Ref, int) { return arena.Ref(c.u32(40)), int(c.u32(44)) }
func (c customerRow) version() uint32        { return c.u32(48) }
func (c customerRow) project() uint32        { return c.u32(88) }
func (c customerRow) flags() uint32          { return c.u32(52) }
func (c customerRow) merged() bool           { return c.flags()&customerMerged != 0 }
func (c customerRow) guest() bool {
	return c.flags()&(customerMinted|customerAccount) == customerMinted
}

func (c customerRow) names() int         { return int(c.flags() >> customerNames) }
func (c customerRow) key() []byte        { return c[56 : 56+DataKeyBytes] }
func (c customerRow) u32(off int) uint32 { return binary.LittleEndian.Uint32(c[off:]) }
func (c customerRow) put32(off int, v uint32) {
	binary.LittleEndian.PutUint32(c[off:], v)
}

func (c customerRow) put64(off int, v uint64) {
	binary.LittleEndian.PutUint64(c[off:], v)
}

func (c customerRow) isErased() bool        { return c.flags()&customerErased != 0 }
func (c customerRow) setFlags(flags uint32) { c.put32(52, flags) }
func (c customerRow) setUpdated(at int64)   { c.put64(32, uint64(at)) }

func (c customerRow) setData(ref arena.Ref, size int) {
	c.put32(40, uint32(ref))
	c.put32(44, uint32(size))
}

// setIdentity fills the fields that only an erasure changes.
func (c customerRow) setIdentity(source coupon.Hash, id coupon.ID, project uint32, created int64) {
	codec.AppendHash(c[:0], source)
	c.put64(16, id.Seq)
	c.put64(24, uint64(created))
	c.put32(88, project)
}

// touch counts an update.
func (c customerRow) touch(now int64) {
	c.setUpdated(now)
	c.put32(48, c.version()+1)
}
