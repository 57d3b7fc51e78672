package shard

import (
	"encoding/binary"
	"sync"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// stripesCount is the number of locks over the slots. A command holds one for under a microsecond,
// so 256 avoid contention without a cache line per slot.
const stripesCount = 256

// stripe guards the slots with the same low eight bits, and their snapshot undo rows.
type stripe struct {
	mu   sync.RWMutex
	undo map[undoKey][]byte
	_    [32]byte
}

// slot holds all state of one slot. Rows are addressed by ordinal, and indexes are rebuilt on load.
type slot struct {
	a *arena.Arena
	// Fields used by redemptions come first, within two or three cache lines.
	codes     rows   // codeRow
	events    window // per-slot sequence - 1 -> journal sequence
	receipts  index  // (operation, anchor, key) -> journal sequence
	codeIndex index  // hash of the folded text -> ordinal of the newest such code
	text      texts  // codes as issued

	uses     rows // useRow: uses of one code by one customer
	useIndex index

	meters     rows // meterRow
	meterIndex index
	freeMeter  uint32 // the first free row, plus 1; 0 for none

	customers     rows // customerRow
	customerIndex index

	names     rows // nameRow: additional customer identifiers
	nameIndex index

	archived uint32 // number of archived events

	rollbacks index // redemption's sequence -> journal sequence of its newest rollback

	expiries expirySchedule // of points
}

// codeRow is a code, 20 bytes, little-endian:
//
//	 0 issue u32      the issue that issued it, hence its campaign and time
//	 4 text u32       offset of the code as issued
//	 8 use u64        flags in the top byte; below them, the journal sequence of
//	                  the last redemption, or with flagExtra the Ref of the extra block
//	16 version u32    counts changes; the basis of an evaluation
type codeRow []byte

const codeRowBytes = 20

const (
	flagDisabled = uint64(1) << 56 // disabled
	flagDeleted  = uint64(1) << 57 // deleted: a tombstone
	flagUsed     = uint64(1) << 58 // a single-use code without an extra block: used up
	flagExtra    = uint64(1) << 59 // the low 32 bits are the Ref of an extra block
	// flagWithdrawn suspends a code until deletion. Older binaries reject snapshots with it, so it
	// requires WithdrawVersion.
	flagWithdrawn = uint64(1) << 60

	useMask = uint64(1)<<48 - 1
)

func (c codeRow) issue() uint32       { return binary.LittleEndian.Uint32(c) }
func (c codeRow) text() uint32        { return binary.LittleEndian.Uint32(c[4:]) }
func (c codeRow) use() uint64         { return binary.LittleEndian.Uint64(c[8:]) }
func (c codeRow) version() uint32     { return binary.LittleEndian.Uint32(c[16:]) }
func (c codeRow) has(f uint64) bool   { return c.use()&f != 0 }
func (c codeRow) lastUse() uint64     { return c.use() & useMask }
func (c codeRow) extra() arena.Ref    { return arena.Ref(c.use()) }
func (c codeRow) setUse(v uint64)     { binary.LittleEndian.PutUint64(c[8:], v) }
func (c codeRow) bump()               { binary.LittleEndian.PutUint32(c[16:], c.version()+1) }
func (c codeRow) setIssue(v uint32)   { binary.LittleEndian.PutUint32(c, v) }
func (c codeRow) setText(v uint32)    { binary.LittleEndian.PutUint32(c[4:], v) }
func (c codeRow) setVersion(v uint32) { binary.LittleEndian.PutUint32(c[16:], v) }

// setFlag sets or clears a flag.
func (c codeRow) setFlag(f uint64, on bool) {
	if on {
		c.setUse(c.use() | f)
	} else {
		c.setUse(c.use() &^ f)
	}
}

// setEnabled enables or disables the code, overriding a withdrawal.
func (c codeRow) setEnabled(on bool) {
	c.setFlag(flagWithdrawn, false)
	c.setFlag(flagDisabled, !on)
}

// useRow counts the uses of one code by one customer, 16 bytes:
//
//	0 code ordinal u32   4 count u32   8 customer id u64
type useRow []byte

const useRowBytes = 16

func (u useRow) code() uint32      { return binary.LittleEndian.Uint32(u) }
func (u useRow) count() uint32     { return binary.LittleEndian.Uint32(u[4:]) }
func (u useRow) customer() uint64  { return binary.LittleEndian.Uint64(u[8:]) }
func (u useRow) setCount(v uint32) { binary.LittleEndian.PutUint32(u[4:], v) }
func (u useRow) set(c uint32, cu uint64) {
	binary.LittleEndian.PutUint32(u, c)
	binary.LittleEndian.PutUint64(u[8:], cu)
}

// eventRowBytes holds one journal sequence.
const eventRowBytes = 8

func eventSeq(row []byte) uint64 { return binary.LittleEndian.Uint64(row) }

// issueRow describes a command that issued codes, 28 bytes:
//
//	 0 campaign u32   4 project u32   8 stamp i64   16 journal sequence u64
//	24 rules u8 (low bit: fold; rest: version)   25 ID generation u16
type issueRow []byte

const issueRowBytes = 28

func (b issueRow) campaign() uint32 { return binary.LittleEndian.Uint32(b) }
func (b issueRow) project() uint32  { return binary.LittleEndian.Uint32(b[4:]) }
func (b issueRow) stamp() int64     { return int64(binary.LittleEndian.Uint64(b[8:])) }
func (b issueRow) seq() uint64      { return binary.LittleEndian.Uint64(b[16:]) }

func (b issueRow) generation() uint16 { return binary.LittleEndian.Uint16(b[25:]) }

func (b issueRow) set(campaign, project uint32, stamp int64, seq uint64, rules coupon.CodeRules, generation uint16) {
	binary.LittleEndian.PutUint32(b, campaign)
	binary.LittleEndian.PutUint32(b[4:], project)
	binary.LittleEndian.PutUint64(b[8:], uint64(stamp))
	binary.LittleEndian.PutUint64(b[16:], seq)
	b[24] = rules.Version<<1 | codec.BoolByte(rules.Fold)
	binary.LittleEndian.PutUint16(b[25:], generation)
}

// orderRowBytes holds an entry of the creation order: a 12-bit slot above a 20-bit ordinal.
const orderRowBytes = 4
