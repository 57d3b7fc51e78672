package tables

import (
	"sync/atomic"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Codes holds every code that was issued. A code is in the slot of its hash, and keeps its ordinal
// there. Reading one may also read its issue and campaign, which are shared state.
type Codes struct {
	locks     *locks
	memory    *memory
	clock     *Clock
	campaigns *Campaigns
	journal   *Journal
	receipts  *Receipts

	filter     BloomFilter
	filterKeys []uint64

	// The rows of these two are immutable.
	common *arena.Arena
	issues rows // issueRow
	order  rows // code locations in creation order

	rowBytes   int64 // the budget cost of all but the extra blocks
	extraBytes int64
	nextDue    atomic.Int64 // see NextDue

	slots [coupon.Slots]codeSlot
}

type codeSlot struct {
	// Fields used by redemptions come first, within two or three cache lines.
	arena *arena.Arena
	rows  mutableRows // codeRow
	index index       // hash of the folded text -> ordinal of the newest such code
	texts texts       // as issued

	extraUndo undoLog // by Ref; newer blocks are saved too, but never read
	hashUndo  undoLog // index hashes of codes whose text was reused, by ordinal
	expiries  expirySchedule
}

func (t *Codes) open(locks *locks, memory *memory, clock *Clock, campaigns *Campaigns, journal *Journal, receipts *Receipts, filter BloomFilter) {
	t.locks, t.memory, t.clock = locks, memory, clock
	t.campaigns, t.journal, t.receipts = campaigns, journal, receipts
	t.filter, t.common = filter, memory.common()
	t.nextDue.Store(AlwaysUntil)

	for i := range t.slots {
		t.slots[i].arena = memory.ofSlot(i)
	}
}

// Len returns the number of codes ever issued.
func (t *Codes) Len() uint32 { return t.order.n }

// HasRoom reports whether a slot has ordinals for n more codes.
func (t *Codes) HasRoom(slot uint16, n int) bool {
	return int(t.slots[slot].rows.n)+n-1 <= codesPerSlotMax
}

// At returns the code with an ordinal in a slot. It may not exist.
func (t *Codes) At(slot uint16, ordinal uint32) Code {
	code := Code{table: t, place: record.CodePlace{Slot: slot, Ordinal: ordinal}}

	if s := &t.slots[slot]; ordinal < s.rows.n {
		code.row = (*codeRow)(s.rows.at(s.arena, ordinal, codeRowBytes))
	}

	return code
}

// Text identifies a code by its text.
type Text struct {
	Project uint32
	Rules   coupon.CodeRules
	Hash    coupon.Hash // of Folded
	Folded  []byte
}

// Find returns the newest code with a text, even if it is deleted. It may not exist.
func (t *Codes) Find(text *Text, scratch *[]byte) (code Code) {
	slot := text.Hash.Slot()
	s := &t.slots[slot]

	// An index hit matches only 28 bits.
	_, found := s.index.find(s.arena, text.Hash.Lo, func(ordinal uint64) bool {
		code = t.At(slot, uint32(ordinal))
		return code.HasText(text, scratch)
	})
	if !found {
		return Code{}
	}

	return code
}

// Add issues a code. replaced is the result of Find for its text, which must be deleted if it exists.
// The code must already be in the Bloom filter (S7).
func (t *Codes) Add(issue uint32, n *NewCode, replaced Code) Code {
	slot := n.Hash.Slot()
	s := &t.slots[slot]
	t.locks.holdSlot(slot)

	if replaced.Exists() {
		t.receipts.addCreation(replaced)
		s.hashUndo.save(replaced.place.Ordinal, codec.AppendHash(nil, n.Hash))
		s.index.remove(s.arena, n.Hash.Lo, uint64(replaced.place.Ordinal))
	}

	campaign := t.issueAt(issue).campaign()

	code := t.addRow(slot, issue, n.Issued)
	code.row.setVersion(1)
	code.row.setUse(t.initialState(s, campaign, &n.Spec))
	s.index.add(s.arena, n.Hash.Lo, uint64(code.place.Ordinal))

	t.locks.holdShared()
	t.appendToOrder(code.place)
	t.campaigns.countCodes(campaign, 1)

	return code
}

func (t *Codes) addRow(slot uint16, issue uint32, text []byte) Code {
	s := &t.slots[slot]
	ordinal, b := s.rows.add(s.arena, codeRowBytes)

	row := (*codeRow)(b)
	row.setIssue(issue)
	row.setText(s.texts.add(s.arena, text))
	t.rowBytes += int64(codeBytes + len(text))

	return Code{table: t, row: row, place: record.CodePlace{Slot: slot, Ordinal: ordinal}}
}

// initialState returns the use field of a new code, and allocates its extra block if it needs one.
func (t *Codes) initialState(s *codeSlot, campaign uint32, requested *Spec) (use uint64) {
	sp := *requested
	if gift, currency, isCard := t.campaigns.InitialBalance(campaign, requested); isCard {
		sp.Mask |= SpecGift
		sp.Gift, sp.Currency = gift, currency
	} else {
		sp.Mask &^= originBits
	}

	balance, used := sp.Gift, int64(0)
	if opening := requested.Opening; opening != nil {
		used = opening.Uses

		if requested.has(SpecGift) {
			balance = opening.Balance
		}
	}

	if sp.has(SpecDisabled) {
		use |= flagDisabled
	}

	switch {
	case sp.needsExtra(used):
		use |= flagExtra | uint64(t.newExtra(s, &sp, used, balance, 0))
	case used == 1:
		use |= flagUsed
	}

	return use
}

// newExtra allocates and fills an extra block.
func (t *Codes) newExtra(s *codeSlot, sp *Spec, used, balance, updated int64) arena.Ref {
	ref, extra := t.allocExtra(s, sp.extraBytes())

	extra.setSpec(sp)
	extra.put(extraUsed, used)
	extra.put(extraBalance, balance)
	extra.put(extraUpdated, updated)

	return ref
}

func (t *Codes) allocExtra(s *codeSlot, size int) (arena.Ref, extraBlock) {
	ref := allocBlob(s.arena, size)
	t.extraBytes += int64(size)

	return ref, s.arena.At(ref, size)
}

func (s *codeSlot) extraAt(ref arena.Ref) extraBlock {
	return s.arena.At(ref, extraBlock(s.arena.At(ref, 4)).size())
}

func (t *Codes) size() int64 { return t.rowBytes + t.extraBytes }

func (t *Codes) measureSlot(slot uint16, m *Tables) {
	s := &t.slots[slot]
	m.Codes += s.rows.bytes(codeRowBytes) + int64(len(s.texts.chunks))*textChunkBytes
	m.Indexes += int64(s.index.bytes)
}

func (t *Codes) measureShared(m *Tables) {
	m.Codes += t.issues.bytes(issueRowBytes) + t.order.bytes(orderRowBytes)
}
