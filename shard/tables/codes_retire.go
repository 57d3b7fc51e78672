package tables

import (
	"slices"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
)

// retirement is all that memory keeps about retired codes, apart from a bit in their pages.
type retirement struct {
	heads  [retired.Chains]chainHead
	newest atomic.Uint64 // the sequence of the last batch of any chain
	codes  atomic.Int64  // retired and not revived
}

// chainHead is a retired.Link. It is guarded like its slot or the shared state, but seq can also be read
// without a View.
type chainHead struct {
	seq    atomic.Uint64
	digest uint64
}

// flagsShift is the position of a row's flags in its use field.
const flagsShift = 56

// batchBytesMax ends a batch. With one more code and the counters, its record is far below journal.BytesMax.
const batchBytesMax = 128 << 10

// LastRetirement returns the sequence of the newest batch, or 0. It is safe for concurrent use.
func (t *Codes) LastRetirement() uint64 { return t.retirement.newest.Load() }

// Retired returns the number of retired codes. It is safe for concurrent use.
func (t *Codes) Retired() uint32 { return uint32(t.retirement.codes.Load()) }

// IsRetired reports whether a code was issued and is not resident.
func (t *Codes) IsRetired(place journal.CodePlace) bool {
	return t.slots[place.Slot].rows.isRetired(place.Ordinal)
}

// ChainHead returns the link to the newest batch of a chain.
func (t *Codes) ChainHead(chain uint16) retired.Link {
	head := &t.retirement.heads[chain]
	return retired.Link{Seq: head.seq.Load(), Digest: head.digest}
}

// ChainSeq returns the Seq of ChainHead. It is safe for concurrent use.
func (t *Codes) ChainSeq(chain uint16) uint64 { return t.retirement.heads[chain].seq.Load() }

func (t *Codes) setChainHead(chain uint16, link retired.Link) {
	head := &t.retirement.heads[chain]
	head.seq.Store(link.Seq)
	head.digest = link.Digest

	t.retirement.newest.Store(max(link.Seq, t.LastRetirement()))
}

// extendChain encodes a batch for the journal's next record, and makes it the head of its chain.
func (t *Codes) extendChain(chain uint16, content []byte) []byte {
	batch := (&retired.Batch{Chain: chain, Previous: t.ChainHead(chain), Content: content}).Append(nil)
	t.setChainHead(chain, retired.LinkTo(t.journal.Last()+1, batch))

	return batch
}

// Cost returns the part of the budget that a code takes while it is resident, without its counters.
func (c Code) Cost() int64 { return rowCost(c.Text()) + int64(len(c.extra())) }

// Retire removes resident codes and their counters from memory. The ordinals must ascend. It takes as
// many as fit in one batch and returns that, which the journal's next record must hold.
//
// A code must have no reservation, no timed points and no unarchived record, since other tables refer
// to its row for those.
func (t *Codes) Retire(slot uint16, ordinals []uint32) (batch []byte, n int) {
	t.locks.holdSlot(slot)
	s := &t.slots[slot]

	for size := int64(0); n < len(ordinals) && size < batchBytesMax; n++ {
		size += t.At(slot, ordinals[n]).Cost()
	}

	ordinals = ordinals[:n]
	hashes, uses := s.hashesOf(ordinals), t.uses.take(slot, ordinals)

	var list retired.List

	for i, ordinal := range ordinals {
		code := t.At(slot, ordinal)
		list = list.With(&retired.Code{
			Place:   journal.Pack(code.place),
			Hash:    hashes[i],
			Issue:   code.Issue(),
			Version: code.Version(),
			Flags:   uint8(code.row.use() >> flagsShift),
			Text:    code.Text(),
			Extra:   code.extra(),
			Uses:    uses[ordinal],
		})

		s.saveRetired(ordinal, hashes[i])
		t.remove(code, hashes[i])
	}

	s.index.shrink(s.arena)
	s.compactTexts()

	return t.extendChain(slot, list), n
}

// hashesOf returns the index hashes of ascending ordinals.
func (s *codeSlot) hashesOf(ordinals []uint32) []uint32 {
	hashes := slices.Repeat([]uint32{noHash}, len(ordinals))
	first, last := uint64(ordinals[0]), uint64(ordinals[len(ordinals)-1])

	s.index.entries(s.arena, func(hash, ordinal uint64) {
		if ordinal < first || ordinal > last {
			return
		}

		if i, isListed := slices.BinarySearch(ordinals, uint32(ordinal)); isListed {
			hashes[i] = uint32(hash)
		}
	})

	return hashes
}

func (t *Codes) remove(code Code, hash uint32) {
	s, ordinal := code.slot(), code.place.Ordinal

	if hash != noHash {
		s.index.remove(s.arena, expand(hash), uint64(ordinal))
	}

	if extra := code.extra(); extra != nil {
		t.extraBytes -= int64(len(extra))
		t.memory.freeBlob(s.arena, code.row.extra(), len(extra))
	}

	t.rowBytes -= rowCost(code.Text())
	s.unusedTextBytes += 1 + len(code.Text())
	s.rows.remove(s.arena, ordinal)

	t.retirement.codes.Add(1)
}

// compactTexts copies the resident codes' texts to new chunks, once a quarter of the space is unused.
func (s *codeSlot) compactTexts() {
	if 4*s.unusedTextBytes < int(s.texts.n) {
		return
	}

	old := s.texts
	s.texts, s.unusedTextBytes = texts{}, 0

	for ordinal := range s.rows.resident(0, s.rows.n) {
		row := s.rows.at(s.arena, ordinal)
		row.setText(s.texts.add(s.arena, old.at(s.arena, row.text())))
	}

	for _, chunk := range old.chunks {
		s.arena.Free(chunk, textChunkBytes)
	}
}

// ScanResident visits the resident codes among n ordinals of a slot, and reports whether more follow.
func (t *Codes) ScanResident(slot uint16, from, n uint32, visit func(Code)) (more bool) {
	rows := &t.slots[slot].rows

	for ordinal := range rows.resident(from, min(from+n, rows.n)) {
		visit(t.At(slot, ordinal))
	}

	return from+n < rows.n
}
