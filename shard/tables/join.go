package tables

import (
	"encoding/binary"
	"fmt"
	"math"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Early releases could split the slots across several logs. Join merges their states offline. Rows
// keep their slots and IDs; record sequences and all references to them are renumbered (S17).

// Log is the state of one log to be joined.
type Log struct {
	State *Set
	// Archived appends a record that is no longer in State.
	Archived func(dst []byte, seq uint64) ([]byte, error)
}

// Revise rewrites the sequences in a record's details. seqOf maps old sequences of its log to new
// ones.
type Revise func(rec *journal.Record, seqOf func(uint64) uint64) error

// Joining is a join in progress. Read the records with Next, then the state with Snapshot.
type Joining struct {
	logs     []*joinedLog
	revise   Revise
	joined   *Set
	archived uint64 // in the joined journal
	last     uint64
	given    uint64 // by Next
	chain    uint64
	record   journal.Record
	read     []byte
}

type joinedLog struct {
	Log
	// seqs maps each record to its joined sequence.
	seqs []uint64
	// Counts joined so far.
	records       int
	issues, codes uint32
}

// Join starts joining logs, which must cover all slots in order. Their states become unusable and
// must be closed after the Joining. It needs 8 bytes per record, including archived ones.
func Join(logs []Log, revise Revise) (*Joining, error) {
	j, slot := &Joining{revise: revise}, 0

	for i, l := range logs {
		if int(l.State.config.Slots.First) != slot {
			return nil, fmt.Errorf("log %d does not begin at slot %d: %w", i, slot, codec.ErrFormat)
		}

		if l.State.Codes.LastRetirement() != 0 {
			return nil, fmt.Errorf("log %d has retired codes: %w", i, codec.ErrFormat)
		}

		slot = int(l.State.config.Slots.Last) + 1
		j.logs = append(j.logs, &joinedLog{Log: l})
	}

	if slot != coupon.Slots {
		return nil, fmt.Errorf("the logs end before slot %d: %w", slot, codec.ErrFormat)
	}

	if err := j.number(); err != nil {
		return nil, err
	}

	j.joined = New(Config{Slots: SlotRange{Last: coupon.Slots - 1, Epoch: logs[0].State.config.Slots.Epoch}})
	return j, nil
}

// Close frees the joined state.
func (j *Joining) Close() { j.joined.Close() }

// number assigns sequences by time and then by log, the order used by lists and events.
func (j *Joining) number() error {
	for _, l := range j.logs {
		if err := l.readStamps(); err != nil {
			return err
		}
	}

	at := make([]int, len(j.logs))

	for {
		first := -1

		for i, l := range j.logs {
			if at[i] < len(l.seqs) && (first < 0 || l.seqs[at[i]] < j.logs[first].seqs[at[first]]) {
				first = i
			}
		}

		if first < 0 {
			break
		}

		j.last++
		j.logs[first].seqs[at[first]] = j.last
		at[first]++
	}

	for _, l := range j.logs { // any record before an archived one is old enough
		j.archived = max(j.archived, l.seqOf(l.State.Journal.archived))
	}

	return nil
}

// readStamps fills seqs with timestamps, lowering those of a wrong clock to keep them ordered.
func (l *joinedLog) readStamps() (err error) {
	l.seqs = make([]uint64, l.State.Journal.Last())
	var b []byte
	for i := range l.seqs {
		if b, err = l.encoded(b[:0], uint64(i)+1); err != nil {
			return err
		}

		l.seqs[i] = uint64(journal.Encoded(b).Stamp())
	}

	for i := len(l.seqs) - 2; i >= 0; i-- {
		l.seqs[i] = min(l.seqs[i], l.seqs[i+1])
	}

	return nil
}

func (l *joinedLog) encoded(dst []byte, seq uint64) ([]byte, error) {
	if b := l.State.Journal.AppendEncoded(dst, seq); len(b) > 0 {
		return b, nil
	}

	b, err := l.Archived(dst, seq)
	if err == nil && (len(b) < journal.HeaderBytes || journal.Encoded(b).Seq() != seq) {
		err = codec.ErrFormat
	}

	if err != nil {
		return nil, fmt.Errorf("record %d of the log from slot %d on: %w", seq, l.State.config.Slots.First, err)
	}

	return b, nil
}

// seqOf returns the joined sequence, or 0 for 0.
func (l *joinedLog) seqOf(seq uint64) uint64 {
	if seq = min(seq, uint64(len(l.seqs))); seq == 0 {
		return 0
	}

	return l.seqs[seq-1]
}

// fromOn maps an inclusive lower bound, which may refer to a future record.
func (l *joinedLog) fromOn(seq uint64) uint64 {
	if seq == 0 {
		return 0
	}

	return l.seqOf(seq-1) + 1
}

// Seq returns the joined sequence of a record in the given log.
func (j *Joining) Seq(log int, seq uint64) uint64 {
	if log >= len(j.logs) {
		return 0
	}

	return j.logs[log].seqOf(seq)
}

// After converts per-log read positions to the position before the first unread record. Some
// records may be read again.
func (j *Joining) After(read []uint64) uint64 {
	after := j.last

	for i, l := range j.logs {
		if i < len(read) && read[i] < uint64(len(l.seqs)) {
			after = min(after, l.seqs[read[i]]-1)
		}
	}

	return after
}

// Archived returns the number of records that belong in the history.
func (j *Joining) Archived() uint64 { return j.archived }

// Next appends the next joined record to dst.
func (j *Joining) Next(dst []byte) (_ []byte, err error) {
	l := j.nextLog()
	if l == nil {
		return nil, fmt.Errorf("no record after %d: %w", j.given, codec.ErrFormat)
	}

	l.records++
	j.given++
	rec := &j.record

	if j.read, err = l.encoded(j.read[:0], uint64(l.records)); err != nil {
		return nil, err
	}

	if err := journal.DecodeRecord(j.read, rec); err != nil {
		return nil, err
	}

	if !l.State.config.Slots.Owns(rec.ID.Slot) {
		return nil, fmt.Errorf("record %d lies on slot %d of another log: %w", rec.Seq, rec.ID.Slot, codec.ErrFormat)
	}

	if rec.Kind == journal.KindImport {
		rec.Ordinal = j.joined.Codes.Len()
	}

	j.joinIssues(l, rec.Seq)
	if err := j.revise(rec, l.seqOf); err != nil {
		return nil, fmt.Errorf("record %d of the log from slot %d on: %w", rec.Seq, l.State.config.Slots.First, err)
	}

	rec.Seq = j.given
	start := len(dst)
	dst = journal.Append(dst, rec)
	j.keep(l, dst[start:])

	return dst, nil
}

func (j *Joining) nextLog() *joinedLog {
	for _, l := range j.logs {
		if l.records < len(l.seqs) && l.seqs[l.records] == j.given+1 {
			return l
		}
	}

	return nil
}

// keep adds a record to the joined journal or accounts for it as archived.
func (j *Joining) keep(l *joinedLog, f journal.Encoded) {
	s, n := &l.State.Journal.slots[f.ID().Slot], eventNumber(f.ID())

	if f.Seq() > j.archived {
		binary.LittleEndian.PutUint64(s.row(n), f.Seq())
		j.joined.Journal.store(f)

		return
	}

	s.archived = max(s.archived, n)
	j.chain = journal.ChainDigest(j.chain, f)

	if f.Seq() == j.archived {
		j.joined.Journal.begin(j.archived, j.chain)
	}
}

// joinIssues adds the codes issued up to a record to the joined creation order.
func (j *Joining) joinIssues(l *joinedLog, upTo uint64) {
	from, joined := &l.State.Codes, &j.joined.Codes
	creations := from.CreationLog()

	for ; l.issues < creations.Issues() && creations.Issue(l.issues).Seq <= upTo; l.issues++ {
		row := from.issueAt(l.issues)
		row.setSeq(l.seqOf(row.seq()))
		issue := joined.issues.add(joined.memory, row)

		for ; l.codes < creations.Codes(); l.codes++ {
			place, _ := from.order.place(from.common, l.codes) // Join has rejected trimmed pages

			code := from.At(place.Slot, place.Ordinal)
			if code.Issue() != l.issues {
				break
			}

			joined.appendToOrder(place)
			code.row.setIssue(issue)
			l.renumberCode(code)
		}
	}
}

// renumberCode renumbers a code's last use and terms history.
func (l *joinedLog) renumberCode(code Code) {
	if extra := code.extra(); extra != nil {
		extra.history().renumber(l.seqOf, l.fromOn)
		return
	}

	code.row.setUse(code.row.use()&^useMask | l.seqOf(code.row.lastUse()))
}

// Snapshot consumes the remaining records and returns the joined state.
func (j *Joining) Snapshot() (*Snapshot, error) {
	var b []byte
	for j.given < j.last {
		var err error
		if b, err = j.Next(b[:0]); err != nil {
			return nil, err
		}
	}

	for _, l := range j.logs {
		j.joinIssues(l, math.MaxUint64)
	}

	if err := j.joinRest(); err != nil {
		return nil, err
	}

	return j.joined.Snapshot(), nil
}
