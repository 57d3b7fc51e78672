package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// codeRow is a code, 20 bytes, little-endian:
//
//	 0 issue u32      the issue that issued it, hence its campaign and time
//	 4 text u32       offset of the code as issued
//	 8 use u64        flags in the top byte; below them, the journal sequence of
//	                  the last redemption, or with flagExtra the Ref of the extra block
//	16 version u32    counts changes; the basis of an evaluation
type codeRow [codeRowBytes]byte

const codeRowBytes = 20

const (
	flagDisabled = uint64(1) << 56 // disabled
	flagDeleted  = uint64(1) << 57 // deleted: a tombstone
	flagUsed     = uint64(1) << 58 // a single-use code without an extra block: used up
	flagExtra    = uint64(1) << 59 // the low 32 bits are the Ref of an extra block
	// flagWithdrawn suspends a code until deletion. Older binaries reject snapshots with it, so it
	// requires WithdrawVersion.
	flagWithdrawn = uint64(1) << 60

	knownFlags = flagDisabled | flagDeleted | flagUsed | flagExtra | flagWithdrawn

	useMask = uint64(1)<<48 - 1
)

func (c *codeRow) issue() uint32       { return binary.LittleEndian.Uint32(c[:]) }
func (c *codeRow) text() uint32        { return binary.LittleEndian.Uint32(c[4:]) }
func (c *codeRow) use() uint64         { return binary.LittleEndian.Uint64(c[8:]) }
func (c *codeRow) version() uint32     { return binary.LittleEndian.Uint32(c[16:]) }
func (c *codeRow) has(f uint64) bool   { return c.use()&f != 0 }
func (c *codeRow) lastUse() uint64     { return c.use() & useMask }
func (c *codeRow) extra() arena.Ref    { return arena.Ref(c.use()) }
func (c *codeRow) setUse(v uint64)     { binary.LittleEndian.PutUint64(c[8:], v) }
func (c *codeRow) bump()               { binary.LittleEndian.PutUint32(c[16:], c.version()+1) }
func (c *codeRow) setIssue(v uint32)   { binary.LittleEndian.PutUint32(c[:], v) }
func (c *codeRow) setText(v uint32)    { binary.LittleEndian.PutUint32(c[4:], v) }
func (c *codeRow) setVersion(v uint32) { binary.LittleEndian.PutUint32(c[16:], v) }

// setFlag sets or clears a flag.
func (c *codeRow) setFlag(f uint64, on bool) {
	if on {
		c.setUse(c.use() | f)
	} else {
		c.setUse(c.use() &^ f)
	}
}

// setEnabled enables or disables the code, overriding a withdrawal.
func (c *codeRow) setEnabled(on bool) {
	c.setFlag(flagWithdrawn, false)
	c.setFlag(flagDisabled, !on)
}
