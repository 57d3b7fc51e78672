package shard

import (
	"sort"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/invariant"
)

// Archiving. Archive{seq} lets the records up to seq go, and every way to them: from there
// on they are in the history, a store on this node's disk that a reader asks and Apply
// never does. Its key has expired, or is found by a key check (key_check.go). A node whose
// history has not come so far keeps the records' memory until it has (S11): the state is
// that of the others, and nothing is lost.
//
// What a command needs of archived records its proposer reads before and brings along
// (Rollback.Archived), with how far the journal had come when it began to look
// (Header.Seen). All that was archived by then it has seen; what is not archived now is
// here. So only a record archived between the two could be missed: then Apply answers
// LookAgain.

// Archive lets records go. One command takes a bounded step; who has more to archive
// proposes the next.
type Archive struct {
	Seq uint64 // the newest record to let go
	// Witness is a later record that is old enough, where Seq was stamped by a time that
	// was turned back: what is before an old record is old. 0 for none.
	Witness uint64
	// Early archives records of any age. It needs format 4.
	Early bool
}

// ArchiveRecordsMax bounds the records of one Archive: about a millisecond of Apply.
const ArchiveRecordsMax = 2048

// trimRecordsMax bounds the records whose memory is given back at once, under every
// lock that a reader may hold: a few hundred microseconds.
const trimRecordsMax = 2048

// History is where archived records are on this node.
type History interface {
	// Durable is the newest record that the history holds durably, with all before
	// it. Apply asks, and gives back the memory of nothing behind it; the answer never
	// shrinks. It is called on the goroutine of Apply and must not block.
	Durable() uint64
}

func (r *Archive) fields(c *coder) *coder {
	c.u64(&r.Seq)
	if c.more(r.Witness != 0 || r.Early) {
		c.u64(&r.Witness)
		if c.more(r.Early) {
			c.bool(&r.Early)
			c.check(r.Early && r.Witness == 0, "early archive")
		}
		c.check(r.Early || r.Witness > r.Seq, "witness")
	}
	return c
}

// AppendArchive appends the body to dst.
func AppendArchive(dst []byte, r *Archive) []byte { return r.fields(writing(dst)).out }

// isOld reports that the record's key may be forgotten.
func (j *journal) isOld(seq uint64, now int64) bool {
	return seq <= j.rows.len() && now >= j.at(seq).stamp()+coupon.KeyMemoryMillis
}

// applyArchive is idempotent and leaves no record. The answer's Seq is the newest record
// that is archived.
func (s *Shard) applyArchive(h *Header, body []byte, r *Reply) error {
	var q Archive
	if err := q.fields(reading(body)).end(); err != nil {
		return err
	}
	j := &s.journal
	r.Seq = j.archived
	switch {
	case s.now > h.NotAfter:
		r.Outcome = coupon.TooLate
		return nil
	case q.Seq <= j.archived:
		return nil
	case q.Seq > min(j.archived+ArchiveRecordsMax, j.rows.len()), !q.Early && !j.isOld(max(q.Seq, q.Witness), s.now):
		r.Outcome = coupon.Reevaluate
		return nil
	}
	// ---- nothing refuses below this line ----
	if q.Early {
		s.advanceEarlyArchive(q.Seq)
	}
	chain := j.archivedChain
	for seq := j.archived + 1; seq <= q.Seq; seq++ {
		f := j.at(seq)
		chain = chainDigest(chain, f)
		s.weigh(f, -1)
		s.letGoOf(f)
	}
	j.mu.Lock()
	j.archived, j.archivedChain = q.Seq, chain
	j.mu.Unlock()
	for i := range s.sweepAt {
		s.sweepAt[i] = max(s.sweepAt[i], q.Seq+1)
	}
	r.Seq = q.Seq
	return nil
}

// letGoOf removes every way to a record: by its id, by its key, as the newest rollback
// of its redemption. No stripe is held.
func (s *Shard) letGoOf(f front) {
	slot := f.id().Slot
	p := s.lock(slot)
	defer p.mu.Unlock()
	t := &s.slots[slot]
	invariant.Check(eventSeq(t.events.at(t.a, uint64(t.archived), eventRowBytes)) == f.seq(), "S11: a slot's events are archived out of order")
	t.archived++
	s.disown(f)
	s.disownOrder(f)
	if f.kind() == KindRollback || f.kind() == KindReturn {
		t.rollbacks.remove(t.a, seqHash(unpackID(f.anchor()).Seq), f.seq())
	}
}

// trim gives the memory of archived records back, some at a time, when no snapshot needs
// them and the history has them. Readers use a record's bytes under some stripe, or under the journal's lock:
// whoever holds all of them is alone.
func (s *Shard) trim() {
	j := &s.journal
	if j.freed == j.archived || s.snapshot != nil {
		return
	}
	end := min(j.archived, j.freed+trimRecordsMax)
	if s.cfg.History != nil {
		end = min(end, s.cfg.History.Durable())
	}
	if end > j.freed {
		s.alone(func() { s.giveMemoryBack(end) })
	}
}

func (s *Shard) giveMemoryBack(end uint64) {
	j := &s.journal
	for j.freed < end {
		row := j.rows.at(j.a, j.freed, journalRowBytes)
		f := j.at(j.freed + 1)
		t := &s.slots[f.id().Slot]
		t.events.drop(t.a, uint64(t.archived), eventRowBytes)
		j.bytes -= int64(len(f))
		j.memoryOf(j.freed+1).Free(refAt(row), recordBlock(len(f)))
		j.freed++
	}
	j.rows.drop(j.a, j.freed, journalRowBytes)
}

// alone runs f under every lock that a reader of records may hold.
func (s *Shard) alone(f func()) {
	for i := range s.stripes {
		s.stripes[i].mu.Lock()
	}
	s.journal.mu.Lock()
	f()
	s.journal.mu.Unlock()
	for i := range s.stripes {
		s.stripes[i].mu.Unlock()
	}
}

// isArchived reports whether the record with a public id of the slot was archived. The
// stripe is held.
func (s *Shard) isArchived(id coupon.ID) bool {
	n := uint32(id.Seq) // the generation stands above it
	return n != 0 && n <= s.slots[id.Slot].archived
}

// IsArchived reports whether the record with a public id is in the history only.
func (s *Shard) IsArchived(id coupon.ID) bool {
	if id.Slot >= coupon.Slots {
		return false
	}
	p := s.rlock(id.Slot)
	defer p.mu.RUnlock()
	return s.isArchived(id)
}

// Archived is the newest record that is in the history only, and the digest of all
// records up to there: a history that ends with another is not this journal's.
func (s *Shard) Archived() (seq, chain uint64) {
	s.journal.mu.RLock()
	defer s.journal.mu.RUnlock()
	return s.journal.archived, s.journal.archivedChain
}

// archiveBytesMax bounds the records of one Archive in bytes: Apply reads them for the digest.
const archiveBytesMax = 1 << 20

// ArchiveStep is the newest record that the next Archive should name, to let go of those up to
// upTo: it is bounded in records and in bytes.
func (s *Shard) ArchiveStep(upTo uint64) uint64 {
	j := &s.journal
	j.mu.RLock()
	defer j.mu.RUnlock()
	seq, bytes := j.archived, 0
	for end := min(upTo, j.archived+ArchiveRecordsMax, j.rows.len()); seq < end && bytes < archiveBytesMax; seq++ {
		bytes += len(j.at(seq + 1))
	}
	return seq
}

// newestOld is the newest of the records behind lo that is old enough, or lo: their stamps
// are in order.
func (j *journal) newestOld(lo, hi uint64, now int64) uint64 {
	for lo < hi {
		mid := lo + (hi-lo+1)/2
		if j.isOld(mid, now) {
			lo = mid
		} else {
			hi = mid - 1
		}
	}
	return lo
}

// IsOld reports that a record in memory is old enough by its own stamp. One that a wrong
// time stamped, which was turned back, is as old as what came after it: see Archive.Witness.
func (s *Shard) IsOld(seq uint64, now int64) bool {
	s.journal.mu.RLock()
	defer s.journal.mu.RUnlock()
	return s.journal.isOld(seq, now)
}

// Archivable is the newest record up to which everything may be archived at a replicated
// time, and the bytes of the records in memory up to there. It looks at few records:
// stamps are in order.
func (s *Shard) Archivable(now int64) (seq uint64, all int64) {
	j := &s.journal
	j.mu.RLock()
	defer j.mu.RUnlock()
	end := j.rows.len()
	seq = j.newestOld(j.archived, end, now)
	if seq < end && j.at(seq+1).stamp() > now {
		// Stamped by a time that was turned back: look behind those.
		after := seq + 1 + uint64(sort.Search(int(end-seq-1), func(i int) bool { return j.at(seq+2+uint64(i)).stamp() <= now }))
		if old := j.newestOld(after, end, now); old > after {
			seq = old
		}
	}
	return seq, j.bytes
}

// AppendEncoded appends the encoded record with a sequence to dst, which it returns
// as it was when the record is not there yet, or no more. One that was archived is there
// until the history has it.
func (s *Shard) AppendEncoded(dst []byte, seq uint64) []byte {
	s.journal.mu.RLock()
	defer s.journal.mu.RUnlock()
	if seq <= s.journal.freed || seq > s.journal.rows.len() {
		return dst
	}
	return append(dst, s.journal.at(seq)...)
}

// Chain extends a digest of records by one more; see Archived.
func Chain(chain uint64, encoded []byte) uint64 { return chainDigest(chain, encoded) }
