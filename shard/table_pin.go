package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// The PIN of a card lies in its extra block behind the past, with what was tried. The size of the block has a bit for it,
// so a code without a PIN has nothing of this. Little-endian:
//
//	0 hash u64   8 salt u32   12 wrong in a row u32   16 newest wrong one u32   20 end of the wait i64
type pinRow []byte

const (
	pinRowBytes = 28
	hasPIN      = uint32(1) << 29
	// specPIN stands in the mask of a Spec in a command, where a PIN follows. In a block that bit is specPast.
	specPIN SpecMask = 1 << 15
)

// pinTries is what was tried on a card since its PIN was last right.
type pinTries struct {
	wrong  uint32
	newest uint32 // the low half of the hash of the newest wrong one
	until  int64  // replicated time up to which no PIN is taken; 0 for no wait
}

// pin returns that of the block, or nil.
func (b extraBlock) pin() pinRow {
	if binary.LittleEndian.Uint32(b)&hasPIN == 0 {
		return nil
	}
	end := len(b) - b.lots().size() - b.pendings().size()
	if end-pinRowBytes < extraFixedBytes {
		return nil
	}
	return pinRow(b[end-pinRowBytes : end : end])
}

func (p pinRow) read() (coupon.PIN, pinTries) {
	le := binary.LittleEndian
	return coupon.PIN{Hash: le.Uint64(p), Salt: le.Uint32(p[8:])}, pinTries{le.Uint32(p[12:]), le.Uint32(p[16:]), int64(le.Uint64(p[20:]))}
}

func (p pinRow) write(pin coupon.PIN, t pinTries) {
	le := binary.LittleEndian
	le.PutUint64(p, pin.Hash)
	le.PutUint32(p[8:], pin.Salt)
	le.PutUint32(p[12:], t.wrong)
	le.PutUint32(p[16:], t.newest)
	le.PutUint64(p[20:], uint64(t.until))
}

// sound reports whether a row from a snapshot is one that commands could have made.
func (p pinRow) sound() bool {
	if p == nil {
		return false
	}
	pin, t := p.read()
	return !pin.IsZero() && t.until >= 0 && t.until <= stampMax+pinWaitMaxMillis
}

// pinBytes is what the PIN takes in a block.
func (sp *Spec) pinBytes() int {
	if sp.PIN.IsZero() {
		return 0
	}
	return pinRowBytes
}

func (c *coder) pin(v *coupon.PIN) {
	c.u64(&v.Hash)
	c.u32(&v.Salt)
	c.check(!v.IsZero(), "PIN")
}
