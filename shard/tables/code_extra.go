package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// extraBlock holds the fields that do not fit in a code's row. Most single-use codes have none. It
// is little-endian:
//
//	 0 size u32   4 mask u16   6 currency u16   8 limit i64   16 used i64
//	24 per customer i64   32 balance i64   40 issued i64
//	48 from i64   56 until i64   64 holder u64   72 updated i64
//	80 four blob lengths u16: discount, metadata, info, category
//	88 blobs, then optionally terms history, debt, PIN, pending points, lots
//
// Fields absent from the mask are inherited from the campaign. The fixed part is updated in place;
// a size change allocates a new block.
type extraBlock []byte

const (
	extraFixedBytes = 88
	// extraMarks are the bits of the size word that flag optional sections.
	extraMarks = hasLots | hasPending | hasPIN | hasDebt
)

func (b extraBlock) size() int            { return int(binary.LittleEndian.Uint32(b) &^ extraMarks) }
func (b extraBlock) mask() SpecMask       { return SpecMask(binary.LittleEndian.Uint16(b[4:])) }
func (b extraBlock) setMask(m SpecMask)   { binary.LittleEndian.PutUint16(b[4:], uint16(m)) }
func (b extraBlock) currency() uint16     { return binary.LittleEndian.Uint16(b[6:]) }
func (b extraBlock) i64(off int) int64    { return int64(binary.LittleEndian.Uint64(b[off:])) }
func (b extraBlock) put(off int, v int64) { binary.LittleEndian.PutUint64(b[off:], uint64(v)) }
func (b extraBlock) holder() coupon.ID    { return codec.UnpackID(uint64(b.i64(extraHolder))) }

const (
	extraLimit       = 8
	extraUsed        = 16
	extraPerCustomer = 24
	extraBalance     = 32
	extraIssued      = 40
	extraFrom        = 48
	extraUntil       = 56
	extraHolder      = 64
	extraUpdated     = 72
	extraLengths     = 80
)

// blob returns the i-th of the four byte fields.
func (b extraBlock) blob(i int) []byte {
	off := extraFixedBytes

	for k := range i {
		off += int(binary.LittleEndian.Uint16(b[extraLengths+2*k:]))
	}

	n := int(binary.LittleEndian.Uint16(b[extraLengths+2*i:]))
	return b[off : off+n : off+n]
}

func (b extraBlock) history() termsHistory {
	if b.mask()&specHistory == 0 {
		return nil
	}

	off := extraFixedBytes

	for i := range 4 {
		off += int(binary.LittleEndian.Uint16(b[extraLengths+2*i:]))
	}

	end := len(b) - b.lots().Size() - b.pendings().Size() - len(b.pin()) - len(b.debtField())
	return termsHistory(b[min(off, end):end:end])
}

// hasLots flags the lots at the end of a block.
const hasLots = uint32(1) << 31

func (b extraBlock) lots() journal.Lots {
	if binary.LittleEndian.Uint32(b)&hasLots == 0 || len(b) < extraFixedBytes+2 {
		return nil
	}

	end := len(b) - 2
	begin := max(end-int(binary.LittleEndian.Uint16(b[end:]))*journal.LotBytes, extraFixedBytes)

	return journal.Lots(b[begin:end:end])
}

// wasAssigned reports whether a code has a holder, or is a card whose holder was erased. Such a card
// keeps SpecHolder with a zero ID.
func (b extraBlock) wasAssigned() bool {
	const cardWithHolder = SpecGift | SpecHolder

	return b.i64(extraHolder) != 0 || b.mask()&cardWithHolder == cardWithHolder
}

// spec reads the code's own fields; byte fields alias the block.
func (b extraBlock) spec(sp *Spec) {
	*sp = Spec{
		Mask: b.mask(), Limit: b.i64(extraLimit), PerCustomer: b.i64(extraPerCustomer),
		Gift: b.i64(extraIssued), Currency: b.currency(), From: b.i64(extraFrom), Until: b.i64(extraUntil),
		Holder: b.holder(), history: b.history(), lots: b.lots(), pending: b.pendings(),
	}

	if pin := b.pin(); pin != nil {
		sp.PIN, sp.tries = pin.read()
	}

	if b.owes() {
		sp.debt = b.debt()
	}

	for i, f := range Blobs(sp) {
		if sp.has(f.Bit) {
			*f.Value = b.blob(i)
		}
	}
}

func (sp *Spec) needsExtra(used int64) bool {
	mask := sp.Mask &^ SpecDisabled
	if !sp.has(SpecGift) {
		mask &^= originBits
	}

	return mask != 0 || used > 1 || !sp.PIN.IsZero()
}

func (sp *Spec) extraBytes() int {
	size := extraFixedBytes + len(sp.history) + sp.pinBytes() + sp.pending.Size() + sp.lots.Size()
	if sp.debt > 0 {
		size += debtBytes
	}

	for _, f := range Blobs(sp) {
		if sp.has(f.Bit) {
			size += len(*f.Value)
		}
	}

	return size
}

// setSpec fills a zeroed block of sp.extraBytes. SpecDisabled is stored in the row instead.
func (b extraBlock) setSpec(sp *Spec) {
	le := binary.LittleEndian

	b.setMask(sp.Mask &^ SpecDisabled)
	le.PutUint16(b[6:], sp.Currency)
	b.put(extraLimit, sp.Limit)
	b.put(extraPerCustomer, sp.PerCustomer)
	b.put(extraIssued, sp.Gift)
	b.put(extraFrom, sp.From)
	b.put(extraUntil, sp.Until)
	b.put(extraHolder, int64(codec.PackID(sp.Holder)))

	off := extraFixedBytes
	for i, blob := range Blobs(sp) {
		if sp.has(blob.Bit) {
			le.PutUint16(b[extraLengths+2*i:], uint16(len(*blob.Value)))
			off += copy(b[off:], *blob.Value)
		}
	}

	off += copy(b[off:], sp.history)
	marks := uint32(0)

	if sp.debt > 0 {
		marks |= hasDebt
		b.put(off, sp.debt)
		off += debtBytes
	}

	if !sp.PIN.IsZero() {
		marks |= hasPIN
		pinRow(b[off:]).write(sp.PIN, sp.tries)
		off += pinRowBytes
	}

	if len(sp.pending) > 0 {
		marks |= hasPending
		off += copy(b[off:], sp.pending)
		le.PutUint16(b[off:], uint16(len(sp.pending)))
		off += 2
	}

	if len(sp.lots) > 0 {
		marks |= hasLots
		off += copy(b[off:], sp.lots)
		le.PutUint16(b[off:], uint16(sp.lots.Len()))
	}

	le.PutUint32(b, uint32(len(b))|marks)
}
