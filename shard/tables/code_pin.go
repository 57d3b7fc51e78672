package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// pinRow is the PIN section of an extra block, flagged by hasPIN. It is little-endian:
//
//	0 hash u64   8 salt u32   12 consecutive failures u32   16 last wrong hash u32   20 lockout end i64
type pinRow []byte

const (
	pinRowBytes = 28
	hasPIN      = uint32(1) << 29
)

// PINTries tracks failures since the last correct PIN.
type PINTries struct {
	Failures uint32
	Newest   uint32 // low half of the last wrong hash
	Until    int64  // end of the lockout in replicated time, or 0
}

func (b extraBlock) pin() pinRow {
	if binary.LittleEndian.Uint32(b)&hasPIN == 0 {
		return nil
	}

	end := len(b) - b.lots().Size() - b.pendings().Size()
	if end-pinRowBytes < extraFixedBytes {
		return nil
	}

	return pinRow(b[end-pinRowBytes : end : end])
}

func (p pinRow) read() (coupon.PIN, PINTries) {
	le := binary.LittleEndian
	return coupon.PIN{Hash: le.Uint64(p), Salt: le.Uint32(p[8:])}, PINTries{le.Uint32(p[12:]), le.Uint32(p[16:]), int64(le.Uint64(p[20:]))}
}

func (p pinRow) write(pin coupon.PIN, t PINTries) {
	le := binary.LittleEndian
	le.PutUint64(p, pin.Hash)
	le.PutUint32(p[8:], pin.Salt)
	le.PutUint32(p[12:], t.Failures)
	le.PutUint32(p[16:], t.Newest)
	le.PutUint64(p[20:], uint64(t.Until))
}

func (p pinRow) valid() bool {
	if p == nil {
		return false
	}

	pin, t := p.read()
	return !pin.IsZero() && t.Until >= 0 && t.Until <= StampMax+PINWaitMaxMillis
}

func (sp *Spec) pinBytes() int {
	if sp.PIN.IsZero() {
		return 0
	}

	return pinRowBytes
}
