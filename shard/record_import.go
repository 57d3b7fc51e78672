package shard

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// Marked is an imported code that was issued disabled or with a holder.
type Marked struct {
	Offset uint32 // from the chunk's first shard-wide ordinal
	Off    bool
	Holder coupon.ID // zero for none
}

func appendMarked(dst []byte, offset uint32, sp *Spec) []byte {
	if !sp.has(SpecDisabled) && !sp.has(SpecHolder) {
		return dst
	}
	dst = binary.AppendUvarint(dst, uint64(offset))
	dst = append(dst, boolByte(sp.has(SpecDisabled)))
	return binary.AppendUvarint(dst, packID(sp.Holder))
}

// EachMarked calls yield for every marked code of an import record, in order of
// creation, until it returns an error.
func EachMarked(rec *Record, yield func(Marked) error) error {
	c := newCursor(DetailOf(rec.Details, TagMarked))
	for c.Len() > 0 {
		m := Marked{Offset: c.uvarint32(), Off: c.U8() != 0, Holder: unpackID(c.Uvarint())}
		if c.err() != nil {
			return fmt.Errorf("marked codes of record %d: %w", rec.Seq, c.err())
		}
		if err := yield(m); err != nil {
			return err
		}
	}
	return nil
}

// Issued is the total balance that an import chunk issued for one currency and origin, in minor
// units. A full chunk cannot overflow it.
type Issued struct {
	Currency uint16
	Origin   Origin
	Amount   int64
}

// account packs currency and origin as stored in the record.
func (i *Issued) account() int { return int(i.Currency) | int(i.Origin)<<originShift }

// originShift is above every currency.
const originShift = 12

// noteIssued adds a card to the chunk's sorted totals.
func (s *Shard) noteIssued(h *Header, campaign uint32, sp *Spec) {
	gift, currency, ok := s.initialBalance(campaign, sp)
	if !ok || h.Flags&FlagIssued == 0 {
		return
	}
	if sp.Opening != nil && sp.has(SpecGift) {
		gift = sp.Opening.Balance
	}
	entry := Issued{Currency: currency, Origin: sp.Mask.Origin()}
	i, found := slices.BinarySearchFunc(s.issued, entry.account(), func(s Issued, account int) int { return s.account() - account })
	if !found {
		s.issued = slices.Insert(s.issued, i, entry)
	}
	s.issued[i].Amount += gift
}

func appendIssued(dst []byte, sums []Issued) []byte {
	for _, s := range sums {
		dst = binary.AppendUvarint(dst, uint64(s.account()))
		dst = binary.AppendUvarint(dst, uint64(s.Amount))
	}
	return dst
}

// EachIssued yields an import record's totals by ascending origin and currency, stopping at the
// first error. Records written without FlagIssued have none.
func EachIssued(rec *Record, yield func(Issued) error) error {
	c := newCursor(DetailOf(rec.Details, TagIssued))
	for c.Len() > 0 {
		account := c.Uvarint()
		s := Issued{Currency: uint16(account & (1<<originShift - 1)), Origin: Origin(account >> originShift), Amount: int64(c.Uvarint())}
		if c.err() != nil {
			return fmt.Errorf("issued balances of record %d: %w", rec.Seq, c.err())
		}
		if err := yield(s); err != nil {
			return err
		}
	}
	return nil
}

// lastChunkSucceeded reports whether the job's newest chunk is in memory and had no failures.
func (s *Shard) lastChunkSucceeded(job *jobState) bool {
	f := s.journal.read(job.last)
	var rec Record
	return f != nil && DecodeRecord(f, &rec) == nil && len(DetailOf(rec.Details, TagFailedRows)) == 0
}

// replayChunk replies to a duplicate chunk. Failures are available only for the newest chunk, which
// is the one a resumed job resends.
func (s *Shard) replayChunk(job *jobState, chunk uint32, r *Reply) error {
	*r = Reply{Outcome: coupon.OK, Replayed: true, Stamp: s.now}
	if chunk != job.chunk {
		return nil
	}
	f := s.journal.read(job.last)
	if r.Seq = job.last; f == nil {
		return nil // archived; the caller reads the history
	}
	var rec Record
	if err := DecodeRecord(f, &rec); err != nil {
		return err
	}
	return ReplayChunk(&rec, r)
}

// ReplayChunk fills r from the record of an import chunk.
func ReplayChunk(rec *Record, r *Reply) error {
	failed, err := decodeFailed(DetailOf(rec.Details, TagFailedRows))
	if err != nil {
		return err
	}
	r.replay(rec)
	r.Failed, r.FailedRows = uint32(len(failed)), failed
	return nil
}

func appendFailed(dst []byte, failed []FailedRow) []byte {
	for _, f := range failed {
		dst = binary.AppendUvarint(dst, uint64(f.Row))
		dst = binary.AppendUvarint(dst, uint64(f.Outcome))
	}
	return dst
}

func decodeFailed(b []byte) ([]FailedRow, error) {
	var failed []FailedRow
	c := newCursor(b)
	for c.Len() > 0 {
		failed = append(failed, FailedRow{c.uvarint32(), coupon.Outcome(c.Uvarint())})
	}
	return failed, c.err()
}
