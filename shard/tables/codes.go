package tables

import (
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// Codes holds the codes that are resident, which are all but the retired ones. A code is in the slot of
// its hash, and keeps its ordinal there. Reading one may also read its issue and campaign, which are
// shared state.
type Codes struct {
	locks     *locks
	memory    *memory
	clock     *Clock
	campaigns *Campaigns
	journal   *Journal
	receipts  *Receipts
	uses      *Uses

	filter     BloomFilter
	filterKeys []uint64
	groupings  groupings

	common *arena.Arena
	issues issueList
	order  creationOrder

	rowBytes   int64 // the budget cost of all but the extra blocks
	extraBytes int64
	nextDue    atomic.Int64 // see NextDue

	slots      [coupon.Slots]codeSlot
	retirement retirement
}

type codeSlot struct {
	// Fields used by redemptions come first, within two or three cache lines.
	arena *arena.Arena
	rows  codeRows
	index index // hash of the folded text -> ordinal of the newest such code
	texts texts // as issued

	unusedTextBytes int // of retired codes
	generations     generationList

	extraUndo undoLog // by Ref; newer blocks are saved too, but never read
	hashUndo  undoLog // index hashes of codes whose text was reused, by ordinal
	// moved has the snapshot's encoding of each code that was retired since it was taken, and nil for
	// those that were retired before and revived since.
	moved map[uint32][]byte

	expiries expirySchedule
}

func (t *Codes) open(locks *locks, memory *memory, clock *Clock, campaigns *Campaigns, journal *Journal, receipts *Receipts, uses *Uses, filter BloomFilter) {
	t.locks, t.memory, t.clock = locks, memory, clock
	t.campaigns, t.journal, t.receipts, t.uses = campaigns, journal, receipts, uses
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

// At returns the resident code with an ordinal in a slot. It may not exist.
func (t *Codes) At(slot uint16, ordinal uint32) Code {
	s := &t.slots[slot]
	return Code{table: t, row: s.rows.at(s.arena, ordinal), place: journal.CodePlace{Slot: slot, Ordinal: ordinal}}
}

// WasIssued reports whether a code is resident or retired.
func (t *Codes) WasIssued(place journal.CodePlace) bool {
	return place.Ordinal < t.slots[place.Slot].rows.n
}

// ID returns the public ID of a resident or retired code, or zero if it was not issued.
func (t *Codes) ID(place journal.CodePlace) coupon.ID {
	if !t.WasIssued(place) {
		return coupon.ID{}
	}

	return codeID(place, t.slots[place.Slot].generations.of(place.Ordinal))
}

// Text identifies a code by its text.
type Text struct {
	Project uint32
	Rules   coupon.CodeRules
	Hash    coupon.Hash // of Folded
	Folded  []byte
}

// Find returns the newest code with a text if it is resident, even if it is deleted. It may not exist.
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

	ordinal, row := s.rows.add(s.arena)
	s.generations.note(ordinal, t.issueAt(issue).generation())

	code := t.fillRow(journal.CodePlace{Slot: slot, Ordinal: ordinal}, row, issue, n.Issued)
	code.row.setVersion(1)
	code.row.setUse(t.initialState(s, campaign, &n.Spec))
	s.index.add(s.arena, n.Hash.Lo, uint64(code.place.Ordinal))

	t.locks.holdShared()
	t.appendToOrder(code.place)
	t.campaigns.countCodes(campaign, 1)

	return code
}

// fillRow sets the issue and text of a new row, and records its cost and grouping.
func (t *Codes) fillRow(place journal.CodePlace, row *codeRow, issue uint32, text []byte) Code {
	s := &t.slots[place.Slot]

	row.setIssue(issue)
	row.setText(s.texts.add(s.arena, text))
	t.rowBytes += rowCost(text)
	t.groupings.all.add(t.issueAt(issue).project(), text)

	return Code{table: t, row: row, place: place}
}

// rowCost returns the budget cost of a resident code, without its extra block and its entry in the
// creation log.
func rowCost(text []byte) int64 { return int64(codeBytes - orderRowBytes + len(text)) }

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
	m.Codes += s.rows.bytes + int64(len(s.texts.chunks))*textChunkBytes
	m.Indexes += int64(s.index.bytes)
}

func (t *Codes) measureShared(m *Tables) {
	m.Codes += t.issues.bytes() + t.order.bytes()
}
