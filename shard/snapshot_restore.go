package shard

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/invariant"
)

// snapshotReader reads a snapshot. After an error it returns zeros; a caller that
// loops checks err.
type snapshotReader struct {
	r   *bufio.Reader
	buf []byte
	err error

	version uint16
	chain   uint64 // expected journal digest
	codes   uint64 // read so far
	lastUse uint64 // the newest that a code's row points to
	// lastCustomer is the newest customer of the slot that is being read.
	lastCustomer uint32
}

func (r *snapshotReader) fail(detail string) {
	if r.err == nil {
		r.err = fmt.Errorf("snapshot: %s: %w", detail, ErrFormat)
	}
}

// raw returns the next n bytes, good until the next read.
func (r *snapshotReader) raw(n int) []byte {
	if b, err := r.r.Peek(min(n, r.r.Buffered())); r.err == nil && err == nil && len(b) == n {
		_, r.err = r.r.Discard(n) // of what is buffered: never an error
		return b
	}
	if cap(r.buf) < n {
		r.buf = make([]byte, n)
	}
	b := r.buf[:n]
	if r.err != nil {
		clear(b)
		return b
	}
	if _, err := io.ReadFull(r.r, b); err != nil {
		r.err = fmt.Errorf("snapshot: %w: %w", err, ErrFormat)
		clear(b)
	}
	return b
}

func (r *snapshotReader) u8() byte    { return r.raw(1)[0] }
func (r *snapshotReader) u16() uint16 { return binary.LittleEndian.Uint16(r.raw(2)) }
func (r *snapshotReader) u32() uint32 { return binary.LittleEndian.Uint32(r.raw(4)) }
func (r *snapshotReader) u64() uint64 { return binary.LittleEndian.Uint64(r.raw(8)) }
func (r *snapshotReader) i64() int64  { return int64(r.u64()) }

func (r *snapshotReader) bytes(limit int) []byte {
	n, err := binary.ReadUvarint(r.r)
	switch {
	case r.err != nil:
		return nil
	case err != nil:
		r.err = fmt.Errorf("snapshot: length: %w: %w", err, ErrFormat)
		return nil
	case n > uint64(limit):
		r.fail("length")
		return nil
	}
	return r.raw(int(n))
}

// Restore replaces the state with a snapshot. The caller verifies checksums; Restore checks
// consistency, so that later commands cannot fail. After an error the shard must not be used.
//
// It runs on the Apply goroutine and frees the old memory. There must be no concurrent readers,
// retained Records or open snapshot.
func (s *Shard) Restore(in io.Reader) error {
	s.dropSnapshot()
	invariant.Check(s.snapshot == nil, "S10: restored while a snapshot is written")
	closeArenas(s.arenas)
	clear(s.slots[:])
	s.reset()
	r := &snapshotReader{r: bufio.NewReaderSize(in, flushBytes)}
	if magic := string(r.raw(len(snapshotMagic))); magic != snapshotMagic {
		r.fail("magic")
	}
	if r.version = r.u16(); r.version == 0 || r.version > snapshotVersionSoft {
		r.fail("version")
	}
	if r.err != nil {
		return r.err
	}
	s.readMeta(r)
	if r.version >= snapshotVersionEarly {
		s.readEarlyArchive(r)
	}
	if r.version >= snapshotVersionSoft {
		s.softFences = readSoftFences(r)
	}
	s.readShared(r, &s.issues, issueRowBytes)
	s.readShared(r, &s.order, orderRowBytes)
	s.readShared(r, &s.erasures, erasureRowBytes)
	if r.version > 1 {
		s.readShared(r, &s.merges, mergeRowBytes)
	}
	for slot := 0; slot < coupon.Slots && r.err == nil; slot++ {
		s.readSlot(r, uint16(slot))
	}
	if r.err == nil && !s.validMerges() {
		r.fail("merge of customers")
	}
	if r.version > 1 {
		s.readReservations(r)
	}
	if r.version > 2 {
		s.readCancelled(r)
	}
	s.readJournal(r)
	if r.err == nil {
		if _, err := r.r.ReadByte(); err != io.EOF {
			r.fail("trailing bytes")
		}
	}
	s.publishSizes()
	return r.err
}

func (s *Shard) readMeta(r *snapshotReader) {
	first, last, epoch := r.u16(), r.u16(), r.u32()
	if first != s.cfg.First || last != s.cfg.Last || epoch != s.cfg.Epoch {
		r.fail("slots of another shard")
		return
	}
	s.now = r.i64()
	if s.now < 0 || s.now > stampMax {
		r.fail("time")
		s.now = 0
	}
	s.time.Store(s.now)
	s.sweepAt[0], s.sweepAt[1] = r.u64(), r.u64()
	archived, archivedChain := r.u64(), r.u64()
	if archived > wideValueMax {
		r.fail("archive")
		return
	}
	s.journal.begin(archived, archivedChain)
	r.chain = r.u64() // compared when the journal was read
	budget := r.i64()
	if budget <= 0 || budget > BudgetBytesMax {
		r.fail("budget")
		return
	}
	s.budget.Store(budget)
	s.generation.Store(uint32(r.u16()))
	if r.version > 1 {
		if s.meterSweep = (meterCursor{slot: r.u16(), row: r.u32()}); s.meterSweep.slot >= coupon.Slots {
			r.fail("hand")
			return
		}
	}
	n := r.u32()
	if n == 0 || n > projectsMax {
		r.fail("projects")
		return
	}
	s.fences = make([]uint64, n)
	for i := range s.fences {
		s.fences[i] = r.u64()
	}
	s.readJobs(r)
	n = r.u32()
	if n == 0 || n > campaignsMax {
		r.fail("campaigns")
		return
	}
	s.campaigns = make([]*campaignState, n)
	for i := range s.campaigns {
		switch r.u8() {
		case 0:
		case 1:
			s.campaigns[i] = s.readCampaign(r, uint32(i))
		default:
			r.fail("campaign")
		}
		if r.err != nil {
			return
		}
	}
}

func (s *Shard) readJobs(r *snapshotReader) {
	n := r.u32()
	if n > jobsMax {
		r.fail("jobs")
		return
	}
	for range n {
		id := r.u64()
		if last := len(s.jobOrder) - 1; last >= 0 && s.jobOrder[last] >= id {
			r.fail("order of jobs")
			return
		}
		s.jobOrder = append(s.jobOrder, id)
		s.jobs[id] = &jobState{chunk: r.u32(), created: r.u64(), failed: r.u64(), last: r.u64()}
	}
}

func (s *Shard) readCampaign(r *snapshotReader, ordinal uint32) *campaignState {
	c := &campaignState{}
	c.Ordinal, c.Project, c.CreatedIndex = r.u32(), r.u32(), r.u64()
	for _, p := range [...]*int64{&c.Limit, &c.PerCustomer, &c.Gift} {
		v, err := binary.ReadVarint(r.r)
		if err != nil {
			r.fail("varint")
		}
		*p = v
	}
	c.IsGift, c.Currency, c.Ended = r.u8() != 0, r.u16(), r.u8() != 0
	c.fence, c.endedAt = r.u64(), r.i64()
	for _, p := range c.Counters.list() {
		*p = r.i64()
	}
	flags := r.i64()
	if c.Referral, c.countedFrom = flags&1 != 0, uint64(flags)>>1; flags < 0 {
		r.fail("kind of a campaign")
	}
	if c.Ordinal != ordinal || ordinal == 0 || !boundedLimits(c.Limit, c.PerCustomer, c.Gift) {
		r.fail("campaign")
	}
	return c
}

func (s *Shard) readShared(r *snapshotReader, t *rows, size int) {
	for n := r.u32(); n > 0 && r.err == nil; n-- {
		_, row := t.add(s.common, size)
		copy(row, r.raw(size))
		switch t {
		case &s.issues:
			s.grow(issueRowBytes)
		case &s.erasures:
			s.grow(erasureRowBytes)
		case &s.merges:
			s.readMerge(r, row)
		}
	}
}
