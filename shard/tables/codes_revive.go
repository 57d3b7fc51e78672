package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
)

// The newest state of a retired code is in an unarchived batch, or else in the result of a search of the
// index. Readers and Apply combine the two in the same way. They cannot decide if a batch that the search
// has missed is archived.

// RetiredAt returns a retired code by its place. It does not exist if neither source has it.
func (t *Codes) RetiredAt(place journal.CodePlace, found retired.Found) Code {
	var code Code

	t.eachRetiredList(place.Slot, found, func(list retired.List) (more bool) {
		for stored := range list.All() {
			if stored.Place == journal.Pack(place) {
				code = t.fromStored(stored)
				return false
			}
		}

		return true
	})

	return code
}

// RetiredWithText returns the newest code with a text, for which Find must have failed. It may not exist.
func (t *Codes) RetiredWithText(text *Text, found retired.Found, scratch *[]byte) (code Code, isDecided bool) {
	hash := ShortHash(text.Hash)

	isDecided = t.eachRetiredList(text.Hash.Slot(), found, func(list retired.List) (more bool) {
		for stored := range list.All() {
			// An older state of the same code, or a code that this one has replaced, can follow.
			isNewer := !code.Exists() || stored.Ordinal() > code.place.Ordinal
			if stored.Hash != hash || !isNewer {
				continue
			}

			if candidate := t.fromStored(stored); candidate.Exists() && candidate.HasText(text, scratch) {
				code = candidate
			}
		}

		return true
	})

	return code, isDecided
}

// ShortHash returns the part of a code's hash that a retired code keeps.
func ShortHash(h coupon.Hash) uint32 { return uint32(short(h.Lo)) }

// eachRetiredList visits the slot's batches after found.UpTo, newest first, and then found.Codes. It
// returns false if it reaches an archived batch.
func (t *Codes) eachRetiredList(slot uint16, found retired.Found, visit func(retired.List) (more bool)) bool {
	more := true

	isDecided := t.eachBatch(slot, found.UpTo, func(content []byte) bool {
		more = visit(content)
		return more
	})

	if isDecided && more {
		visit(found.Codes)
	}

	return isDecided
}

// eachBatch visits the contents of a chain's batches after record upTo, newest first. It returns false if
// it reaches an archived batch.
func (t *Codes) eachBatch(chain uint16, upTo uint64, visit func(content []byte) (more bool)) bool {
	for seq := t.ChainSeq(chain); seq > upTo; {
		f := t.journal.Get(seq)
		if f == nil {
			return false
		}

		batch, ok := BatchOf(f)
		invariant.Check(ok, "S18: a chain leads to a record without a batch")

		if !visit(batch.Content) {
			return true
		}

		seq = batch.Previous.Seq
	}

	return true
}

// BatchOf decodes the batch in a record of journal.KindRetire.
func BatchOf(f journal.Encoded) (retired.Batch, bool) {
	var rec journal.Record
	if journal.DecodeRecord(f, &rec) != nil {
		return retired.Batch{}, false
	}

	return retired.DecodeBatch(journal.DetailOf(rec.Details, journal.TagRetired))
}

// fromStored returns a read-only Code. It does not exist unless stored describes a retired code.
func (t *Codes) fromStored(stored retired.Code) Code {
	place := journal.Unpack(stored.Place)
	if !t.IsRetired(place) || stored.Issue >= t.issues.n || !IsValidStored(&stored) {
		return Code{}
	}

	row := new(codeRow)
	row.setIssue(stored.Issue)
	row.setVersion(stored.Version)
	row.setUse(uint64(stored.Flags) << flagsShift)

	return Code{table: t, row: row, place: place, stored: &stored}
}

// IsValidStored reports whether Retire can have written a code.
func IsValidStored(stored *retired.Code) bool {
	flags := uint64(stored.Flags) << flagsShift

	hasValidText := len(stored.Text) > 0 && len(stored.Text) <= coupon.CodeBytesMax
	hasValidHash := stored.Hash == noHash || stored.Hash < 1<<hashBits

	switch {
	case !hasValidText, !hasValidHash, flags&^knownFlags != 0, len(stored.Uses)%storedUseBytes != 0:
		return false
	case flags&flagExtra == 0:
		return len(stored.Extra) == 0
	}

	return flags&flagUsed == 0 && isValidStoredExtra(stored.Extra)
}

func isValidStoredExtra(extra extraBlock) bool {
	if len(extra) < extraFixedBytes || len(extra) > extraBytesMax || extra.size() != len(extra) {
		return false
	}

	hasTimedPoints := binary.LittleEndian.Uint32(extra)&(hasLots|hasPending) != 0

	return !hasTimedPoints && extra.hasValidSections() && extra.hasValidAmounts()
}

// Stored returns the state of a retired code, or nil for a resident one.
func (c Code) Stored() *retired.Code { return c.stored }

// Revive makes a retired code resident again, with its counters.
func (t *Codes) Revive(code Code) {
	stored, place, s := code.stored, code.place, code.slot()

	t.locks.holdSlot(place.Slot)
	s.saveRevived(place.Ordinal)

	row := t.fillRow(place, s.rows.insert(s.arena, place.Ordinal), stored.Issue, stored.Text).row
	row.setVersion(stored.Version)
	row.setUse(code.row.use())

	if len(stored.Extra) > 0 {
		ref, extra := t.allocExtra(s, len(stored.Extra))
		copy(extra, stored.Extra)
		row.setUse(row.use() | uint64(ref))
	}

	t.indexCode(place, stored.Hash)
	t.flushFilterKeys()
	t.uses.restore(place, stored.Uses)

	t.retirement.codes.Add(-1)
}

// indexCode makes a code findable by its short hash, unless that is noHash.
func (t *Codes) indexCode(place journal.CodePlace, hash uint32) {
	if hash == noHash {
		return
	}

	s := &t.slots[place.Slot]
	s.index.add(s.arena, expand(hash), uint64(place.Ordinal))

	t.filterKeys = append(t.filterKeys, uint64(place.Slot)<<hashBits|uint64(hash))
}
