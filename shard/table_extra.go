package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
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
	end := len(b) - b.lots().Size() - b.pendings().size() - len(b.pin()) - len(b.debtField())
	return termsHistory(b[min(off, end):end:end])
}

// spec reads the code's own fields; byte fields alias the block.
func (b extraBlock) spec(sp *Spec) {
	*sp = Spec{
		Mask: b.mask(), Limit: b.i64(extraLimit), PerCustomer: b.i64(extraPerCustomer),
		Gift: b.i64(extraIssued), Currency: b.currency(), From: b.i64(extraFrom), Until: b.i64(extraUntil),
		Holder: codec.UnpackID(uint64(b.i64(extraHolder))), history: b.history(), lots: b.lots(), pending: b.pendings(),
	}
	if pin := b.pin(); pin != nil {
		sp.PIN, sp.tries = pin.read()
	}
	if b.owes() {
		sp.debt = b.debt()
	}
	for i, f := range sp.blobs() {
		if sp.has(f.bit) {
			*f.b = b.blob(i)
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
	size := extraFixedBytes + len(sp.history) + sp.pinBytes() + sp.pending.size() + sp.lots.Size()
	if sp.debt > 0 {
		size += debtBytes
	}
	for _, f := range sp.blobs() {
		if sp.has(f.bit) {
			size += len(*f.b)
		}
	}
	return size
}

// newExtra allocates and fills an extra block. SpecDisabled is stored in the row instead.
func (s *Shard) newExtra(slot uint16, sp *Spec, used, balance, updated int64) arena.Ref {
	size, marked := sp.extraBytes(), uint32(0)
	if len(sp.pending) > 0 {
		marked = hasPending
	}
	if len(sp.lots) > 0 {
		marked |= hasLots
	}
	if !sp.PIN.IsZero() {
		marked |= hasPIN
	}
	if sp.debt > 0 {
		marked |= hasDebt
	}
	ref := s.allocBlob(slot, size)
	s.grow(size)
	s.extraBytes += int64(size)
	b := extraBlock(s.arenaOf(slot).At(ref, size))
	binary.LittleEndian.PutUint32(b, uint32(size)|marked)
	b.setMask(sp.Mask &^ SpecDisabled)
	binary.LittleEndian.PutUint16(b[6:], sp.Currency)
	b.put(extraLimit, sp.Limit)
	b.put(extraUsed, used)
	b.put(extraPerCustomer, sp.PerCustomer)
	b.put(extraBalance, balance)
	b.put(extraIssued, sp.Gift)
	b.put(extraFrom, sp.From)
	b.put(extraUntil, sp.Until)
	b.put(extraHolder, int64(codec.PackID(sp.Holder)))
	b.put(extraUpdated, updated)
	off := extraFixedBytes
	for i, f := range sp.blobs() {
		if sp.has(f.bit) {
			binary.LittleEndian.PutUint16(b[extraLengths+2*i:], uint16(len(*f.b)))
			off += copy(b[off:], *f.b)
		}
	}
	off += copy(b[off:], sp.history)
	if sp.debt > 0 {
		b.put(off, sp.debt)
		off += debtBytes
	}
	if !sp.PIN.IsZero() {
		pinRow(b[off:]).write(sp.PIN, sp.tries)
		off += pinRowBytes
	}
	if len(sp.pending) > 0 {
		off += copy(b[off:], sp.pending)
		binary.LittleEndian.PutUint16(b[off:], uint16(len(sp.pending)))
		off += 2
	}
	if len(sp.lots) > 0 {
		off += copy(b[off:], sp.lots)
		binary.LittleEndian.PutUint16(b[off:], uint16(sp.lots.Len()))
	}
	return ref
}

// extraOf returns the extra block of a code, or nil.
func (s *Shard) extraOf(slot uint16, row codeRow) extraBlock {
	if !row.has(flagExtra) {
		return nil
	}
	ref := row.extra()
	n := binary.LittleEndian.Uint32(s.arenaOf(slot).At(ref, 4)) &^ extraMarks
	return extraBlock(s.arenaOf(slot).At(ref, int(n)))
}

// mutableExtra returns the code's extra block for writing, creating it if needed. A receipt held in the
// row moves to the receipt index.
func (s *Shard) mutableExtra(slot uint16, ordinal uint32, row codeRow) extraBlock {
	if extra := s.extraOf(slot, row); extra != nil {
		s.saveExtraUndo(slot, row.extra(), extra)
		return extra
	}
	s.saveUndo(slot, tableCodes, ordinal, row)
	var used int64
	if row.has(flagUsed) {
		used = 1
	}
	last := s.journal.read(row.lastUse())
	if last != nil {
		s.indexReceipt(slot, last)
	}
	ref := s.newExtra(slot, &Spec{}, used, 0, 0)
	row.setUse(row.use()&(flagDisabled|flagDeleted|flagWithdrawn) | flagExtra | uint64(ref))
	if last != nil && used > 0 {
		s.indexEncodedOrder(slot, last)
	}
	return s.extraOf(slot, row)
}

// replaceExtra reallocates the code's extra block from sp.
func (s *Shard) replaceExtra(slot uint16, ordinal uint32, row codeRow, sp *Spec) {
	old := s.mutableExtra(slot, ordinal, row)
	oldRef, size := row.extra(), old.size()
	ref := s.newExtra(slot, sp, old.i64(extraUsed), old.i64(extraBalance), s.now)
	s.saveUndo(slot, tableCodes, ordinal, row)
	row.setUse(row.use()&^(1<<32-1) | uint64(ref))
	s.extraBytes -= int64(size)
	s.freeLater(slot, oldRef, size)
}

// campaignOf returns nil for 0 or an unknown ordinal.
func (s *Shard) campaignOf(ordinal uint32) *campaignState {
	if ordinal == 0 || int(ordinal) >= len(s.campaigns) {
		return nil
	}
	return s.campaigns[ordinal]
}

// initialBalance returns a new card's balance, from sp or its campaign.
func (s *Shard) initialBalance(campaign uint32, sp *Spec) (gift int64, currency uint16, ok bool) {
	if sp.has(SpecGift) {
		return sp.Gift, sp.Currency, true
	}
	if c := s.campaignOf(campaign); c != nil && c.IsGift {
		return c.Gift, c.Currency, true
	}
	return 0, 0, false
}

// CodeView is a consistent view of a code and its counters, with campaign defaults applied.
type CodeView struct {
	Found    bool
	Slot     uint16
	Ordinal  uint32
	ID       coupon.ID // see Shard.CodeID
	Version  uint32
	Project  uint32
	Campaign uint32
	// CampaignCreatedIndex is the catalog index that created the campaign. Evaluators wait for it
	// instead of reporting the campaign missing.
	CampaignCreatedIndex uint64
	Referral             bool   // everybody but the holder may redeem it
	Created              int64  // unix milliseconds
	Updated              int64  // 0: never
	IssueSeq             uint64 // journal sequence of the record that issued it
	Disabled             bool
	Deleted              bool
	Limit                int64 // Unlimited for none
	Used                 int64
	Reserved             int64 // uses reserved by other sessions
	PerCustomer          int64 // 0 for none
	CustomerUses         int64 // by the queried customer
	CustomerReserved     int64 // the same, reserved
	IsGift               bool
	Balance              int64
	ReservedBalance      int64 // reserved by other sessions
	OwnReserved          int64 // uses reserved by the queried session: 0 or 1
	OwnReservedBalance   int64 // reserved by the queried session
	Issued               int64
	Currency             uint16
	From, Until          int64 // the code's own; AlwaysFrom and AlwaysUntil for none
	Holder               coupon.ID
	Mask                 SpecMask // fields that override the campaign
	// Fence is the catalog index below which an evaluation is stale.
	Fence uint64
	// Code is the text as issued, set only for readers. The byte fields alias the arena inside
	// Apply; readers get copies in their Look.
	Code, Discount, Metadata, Info, Category []byte
	// Terms is the version of the code's own discount and limits, or 0 if they never changed.
	Terms uint32
	// PIN is zero if the code has none. Attempts are locked out until PINWait, in replicated time.
	PIN     coupon.PIN
	PINWait int64

	// Ended is the amount that has expired but has no record yet. Balance and Issued exclude it.
	Ended int64
	// EndedByClock reports whether some of it expired only according to Query.Clock.
	EndedByClock bool
	// Come is the amount of pending points that have activated but have no record yet.
	Come int64
	// Debt is repaid from later credits before they can be spent. Balance is zero while it lasts.
	Debt int64

	history termsHistory // for readers: see At
	lots    record.Lots
	pending pendings
	counted uint64 // first record counted per customer; see CodeView.countsPerCustomer
}

// InPoints reports whether v is a loyalty card. The shard treats it as a gift card denominated in
// points, which do not count as payment.
func (v *CodeView) InPoints() bool { return v.IsGift && v.Currency == coupon.Points.Numeric() }

// view fills v for a row of the slot. The stripe is held.
func (s *Shard) view(slot uint16, ordinal uint32, row codeRow, v *CodeView) {
	issue := s.issueAt(row.issue())
	*v = CodeView{
		Found: true, Slot: slot, Ordinal: ordinal, ID: issue.codeID(slot, ordinal), Version: row.version(),
		Project: issue.project(), Campaign: issue.campaign(), Created: issue.stamp(), IssueSeq: issue.seq(),
		Disabled: row.has(flagDisabled | flagWithdrawn), Deleted: row.has(flagDeleted),
		Limit: 1, From: AlwaysFrom, Until: AlwaysUntil,
	}
	v.Fence = s.projectFence(v.Project)
	if c := s.campaignOf(v.Campaign); c != nil {
		v.CampaignCreatedIndex, v.Limit, v.PerCustomer, v.counted = c.CreatedIndex, c.Limit, c.PerCustomer, c.countedFrom
		v.IsGift, v.Currency, v.Referral = c.IsGift, c.Currency, c.Referral
		v.Fence = max(v.Fence, c.fence)
		v.Deleted = v.Deleted || c.Ended
	}
	if row.has(flagUsed) {
		v.Used = 1
	}
	if extra := s.extraOf(slot, row); extra != nil {
		if v.applyExtra(extra); v.lots != nil || v.pending != nil {
			v.advanceTo(s.time.Load())
		}
	}
}

func (v *CodeView) applyExtra(b extraBlock) {
	mask, campaign := b.mask(), v.counted
	v.Mask, v.Used, v.Updated = mask&^specHistory, b.i64(extraUsed), b.i64(extraUpdated)
	if mask&SpecLimit != 0 {
		v.Limit = b.i64(extraLimit)
	}
	if mask&SpecPerCustomer != 0 {
		v.PerCustomer, v.counted = b.i64(extraPerCustomer), 0
	}
	if history := b.history(); len(history) > 0 {
		v.applyHistory(history, campaign)
	}
	if mask&SpecGift != 0 {
		v.IsGift, v.Currency, v.Issued, v.Balance = true, b.currency(), b.i64(extraIssued), b.i64(extraBalance)
		if b.owes() {
			v.Debt = b.debt()
		}
	}
	if mask&SpecFrom != 0 {
		v.From = b.i64(extraFrom)
	}
	if mask&SpecUntil != 0 {
		v.Until = b.i64(extraUntil)
	}
	if pin := b.pin(); pin != nil {
		hash, tries := pin.read()
		v.PIN, v.PINWait = hash, tries.until
	}
	v.lots, v.pending, v.Holder = b.lots(), b.pendings(), codec.UnpackID(uint64(b.i64(extraHolder)))
	if mask&SpecDiscount != 0 {
		v.Discount = b.blob(0)
	}
	if mask&SpecMetadata != 0 {
		v.Metadata = b.blob(1)
	}
	if mask&SpecInfo != 0 {
		v.Info = b.blob(2)
	}
	if mask&SpecCategory != 0 {
		v.Category = b.blob(3)
	}
}
