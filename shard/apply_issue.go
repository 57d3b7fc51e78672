package shard

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// applyCreate issues one code. Its idempotency key is scoped to the code's text.
func (s *Shard) applyCreate(h *Header, body []byte, r *Reply) error {
	var q Create
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	if q.Code.Hash.Slot() != h.Slot {
		r.Outcome = coupon.Moved
		return nil
	}
	p := s.lock(h.Slot)
	defer p.mu.Unlock()
	old, ordinal, err := s.findCode(q.Project, q.Rules, &q.Code)
	if err != nil {
		return err
	}
	f := s.receiptOfCreate(s.now, old, h.Key)
	if f == nil && old != nil {
		f = s.receiptOfText(s.now, h.Slot, q.Project, q.Rules, s.foldScratch[0], h.Key, &s.foldScratch[1])
	}
	if f != nil {
		return s.replayReceipt(f, h, r)
	}
	r.Slot, r.Ordinal = h.Slot, ordinal
	if !s.admit(h, s.fenceOf(q.Project, q.Campaign), r) {
		return nil
	}
	r.Outcome = s.checkIssue(h.Slot, ordinal, old, h.Flags&FlagFree != 0, &s.codeView)
	if r.Outcome == coupon.OK && !s.campaignOpen(q.Project, q.Campaign) {
		r.Outcome = coupon.ResourceNotFound
	}
	if r.Outcome == coupon.OK && (s.slots[h.Slot].codes.n > codesPerSlotMax || s.full(len(body)+useBytes*q.Code.Spec.users()+recordOverheadMax)) {
		r.Outcome = coupon.CapacityExceeded
	}
	if r.Outcome != coupon.OK {
		return nil
	}
	// ---- no declines below this line ----
	s.bloomKeys = append(s.bloomKeys[:0], BloomKey(q.Code.Hash))
	s.flushBloomKeys()
	r.fill(s.createCode(h, &q, old, ordinal))
	r.Version = s.codeView.Version
	return nil
}

// createCode issues a code, commits its record and loads it into codeView. old is a deleted code
// with the same text, or nil. The stripe must be held and the code already in the Bloom filter.
func (s *Shard) createCode(h *Header, q *Create, old codeRow, ordinal uint32) *Record {
	slot := q.Code.Hash.Slot()
	issue := s.addIssue(q.Campaign, q.Project, s.journal.rows.len()+1, q.Rules)
	ordinal = s.issue(issue, q.Campaign, &q.Code, old, ordinal)
	rec := s.newRecord(h)
	rec.Project, rec.Campaign, rec.Ordinal, rec.Details = q.Project, q.Campaign, ordinal, q.Details
	rec.Customer = q.Code.Spec.Holder
	if q.Code.Spec.has(SpecDisabled) {
		rec.Flags |= RecordOff
	}
	v := &s.codeView
	s.view(slot, ordinal, s.codeRow(slot, ordinal), v)
	rec.Balance, rec.Gift, rec.Currency, rec.Uses = v.Balance, v.Balance, v.Currency, v.Used
	if v.IsGift {
		rec.Flags |= RecordIsGift
	}
	s.commit(slot, rec)
	return rec
}

// receiptOfCreate returns the code's creation record if it is the receipt for key. row may be nil
// or deleted.
func (s *Shard) receiptOfCreate(now int64, row codeRow, key coupon.Hash) record.Encoded {
	if row == nil || key.IsZero() {
		return nil
	}
	f := s.journal.read(s.issueAt(row.issue()).seq())
	if f == nil || !s.isReceiptFor(now, f, KindCreate, key) {
		return nil
	}
	return f
}

// applyImport issues one chunk of a job. The record is stored in the campaign's slot and holds a
// range of shard-wide ordinals.
func (s *Shard) applyImport(h *Header, body []byte, r *Reply) error {
	q := &s.importBody
	if err := decodeImport(body, q); err != nil {
		return err
	}
	job := s.jobs[q.Job]
	if job != nil && q.Chunk <= job.chunk {
		return s.replayChunk(job, q.Chunk, r)
	}
	if !s.admit(h, s.fenceOf(q.Project, q.Campaign), r) {
		return nil
	}
	if job == nil && q.Chunk != 1 || job != nil && q.Chunk != job.chunk+1 {
		r.Outcome = coupon.Reevaluate // a chunk is missing before this one
		return nil
	}
	if h.Flags&FlagUnread != 0 && job != nil && !s.lastChunkSucceeded(job) {
		r.Outcome = coupon.Reevaluate
		return nil
	}
	if !s.campaignOpen(q.Project, q.Campaign) {
		r.Outcome = coupon.ResourceNotFound
		return nil
	}
	users := 0
	for i := range q.Codes {
		users += q.Codes[i].Spec.users()
	}
	if job == nil && !s.jobFits(q.OldestActive) || s.fullForBulk(int(ChunksNeed(int64(len(q.Codes)), int64(len(body)), int64(users)))) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line, but single codes may fail ----
	first := s.order.n
	issue := s.addIssue(q.Campaign, q.Project, s.journal.rows.len()+1, q.Rules)
	s.failed, s.marked, s.issued = s.failed[:0], s.marked[:0], s.issued[:0]
	for i := range q.Codes {
		if i%prefetchMax == 0 {
			some := q.Codes[i:min(i+prefetchMax, len(q.Codes))]
			s.addToBloomFilter(some)
			s.prefetchImport(some)
		}
		at := s.order.n - first
		o, err := s.importOne(h, issue, q, &q.Codes[i])
		if err != nil {
			return err
		}
		if o != coupon.OK {
			s.failed = append(s.failed, FailedRow{Row: uint32(i), Outcome: o})
			continue
		}
		if sp := &q.Codes[i].Spec; sp.has(SpecDisabled | SpecHolder) {
			s.marked = record.AppendMarked(s.marked, Marked{Offset: at, Off: sp.has(SpecDisabled), Holder: sp.Holder})
		}
		s.noteIssued(h, q.Campaign, &q.Codes[i].Spec)
	}
	rec := s.newRecord(h)
	rec.Project, rec.Campaign, rec.Ordinal, rec.Uses = q.Project, q.Campaign, first, int64(s.order.n-first)
	rec.Details = AppendDetail(rec.Details, TagFailedRows, record.AppendFailed(nil, s.failed))
	rec.Details = AppendDetail(rec.Details, TagJob, binary.LittleEndian.AppendUint64(nil, q.Job))
	rec.Details = AppendDetail(rec.Details, TagMarked, s.marked)
	rec.Details = AppendDetail(rec.Details, TagIssued, record.AppendIssued(nil, s.issued))
	p := s.lock(h.Slot)
	s.commit(h.Slot, rec)
	p.mu.Unlock()
	s.recordProgress(q.Job, q.Chunk, rec.Seq, uint64(rec.Uses), uint64(len(s.failed)))
	r.fill(rec)
	r.Failed, r.FailedRows = uint32(len(s.failed)), append([]FailedRow(nil), s.failed...)
	return nil
}

func (s *Shard) importOne(h *Header, issue uint32, q *Import, n *NewCode) (coupon.Outcome, error) {
	slot := n.Hash.Slot()
	if !s.owns(slot) {
		return coupon.Moved, nil
	}
	p := s.lock(slot)
	defer p.mu.Unlock()
	old, ordinal, err := s.findCode(q.Project, q.Rules, n)
	if err != nil {
		return 0, err
	}
	if o := s.checkIssue(slot, ordinal, old, h.Flags&FlagFree != 0, &s.codeView); o != coupon.OK {
		return o, nil
	}
	if s.slots[slot].codes.n > codesPerSlotMax {
		return coupon.CapacityExceeded, nil
	}
	s.issue(issue, q.Campaign, n, old, ordinal)
	return coupon.OK, nil
}

// campaignOpen reports whether the campaign belongs to the project and has not ended. Campaign 0 is always
// open.
func (s *Shard) campaignOpen(project, campaign uint32) bool {
	c := s.campaignOf(campaign)
	return campaign == 0 || c != nil && c.Project == project && !c.Ended
}

// checkIssue declines a text that belongs to a live or recently deleted code. If free is set, a
// deleted code that was never used does not block it. v is scratch space. The stripe must be held;
// readers also need meta.
func (s *Shard) checkIssue(slot uint16, ordinal uint32, old codeRow, free bool, v *CodeView) coupon.Outcome {
	if old != nil {
		s.view(slot, ordinal, old, v)
		if !v.Deleted {
			return coupon.DuplicateFound
		}
		if s.mayHaveReceipts(slot, ordinal, old) && (!free || s.checkUnused(slot, ordinal, old, v) != coupon.OK) {
			return coupon.CodeBlocked
		}
	}
	return coupon.OK
}

// mayHaveReceipts conservatively reports whether a deleted code may still have a live receipt.
func (s *Shard) mayHaveReceipts(slot uint16, ordinal uint32, row codeRow) bool {
	issue := s.issueAt(row.issue())
	last := issue.stamp()
	if c := s.campaignOf(issue.campaign()); c != nil {
		last = max(last, c.endedAt)
	}
	if extra := s.extraOf(slot, row); extra != nil {
		last = max(last, extra.i64(extraUpdated))
	}
	return s.time.Load() < last+coupon.KeyMemoryMillis
}

// findCode returns the newest row with n's text, even if deleted, or nil. It fails if the text is
// invalid under rules.
func (s *Shard) findCode(project uint32, rules coupon.CodeRules, n *NewCode) (codeRow, uint32, error) {
	folded, err := rules.AppendFolded(s.foldScratch[0][:0], n.Issued)
	if err != nil {
		return nil, 0, fmt.Errorf("text of a code: %w", ErrFormat)
	}
	s.foldScratch[0] = folded
	ordinal, ok := s.slots[n.Hash.Slot()].codeIndex.find(s.arenaOf(n.Hash.Slot()), n.Hash.Lo, func(v uint64) bool {
		return s.sameText(n.Hash.Slot(), uint32(v), project, rules, folded, &s.foldScratch[1])
	})
	if !ok {
		return nil, 0, nil
	}
	return s.codeRow(n.Hash.Slot(), uint32(ordinal)), uint32(ordinal), nil
}

// sameText confirms an index hit, which matches only 28 bits, by comparing folded texts.
func (s *Shard) sameText(slot uint16, ordinal, project uint32, rules coupon.CodeRules, folded []byte, scratch *[]byte) bool {
	row := s.codeRow(slot, ordinal)
	if s.issueAt(row.issue()).project() != project {
		return false
	}
	text := s.slots[slot].text.at(s.arenaOf(slot), row.text())
	if bytes.Equal(text, folded) {
		return true
	}
	if !rules.Fold {
		return false
	}
	b, err := rules.AppendFolded((*scratch)[:0], text)
	*scratch = b
	return err == nil && bytes.Equal(b, folded)
}

// addIssue adds the row shared by the codes issued next.
func (s *Shard) addIssue(campaign, project uint32, seq uint64, rules coupon.CodeRules) uint32 {
	s.meta.Lock()
	defer s.meta.Unlock()
	i, b := s.issues.add(s.common, issueRowBytes)
	s.grow(issueRowBytes)
	issueRow(b).set(campaign, project, s.now, seq, rules, s.Generation())
	return i
}

// issue adds a code, replacing a deleted one with the same text. The stripe must be held and the
// code already in the Bloom filter (S7).
func (s *Shard) issue(issue, campaign uint32, n *NewCode, dead codeRow, deadOrdinal uint32) uint32 {
	slot := n.Hash.Slot()
	t := &s.slots[slot]
	if dead != nil {
		s.indexCreation(slot, dead)
		s.saveHashUndo(slot, deadOrdinal, n.Hash)
		t.codeIndex.remove(t.a, n.Hash.Lo, uint64(deadOrdinal))
	}
	ordinal, b := t.codes.add(t.a, codeRowBytes)
	row := codeRow(b)
	row.setIssue(issue)
	row.setText(t.text.add(t.a, n.Issued))
	row.setVersion(1)
	s.grow(codeBytes + len(n.Issued))
	sp := n.Spec
	if gift, currency, ok := s.initialBalance(campaign, &sp); ok {
		sp.Mask |= SpecGift
		sp.Gift, sp.Currency = gift, currency
	} else {
		sp.Mask &^= originBits
	}
	balance, used := sp.Gift, int64(0)
	if o := n.Spec.Opening; o != nil {
		used = o.Uses
		if n.Spec.has(SpecGift) {
			balance = o.Balance
		}
	}
	use := uint64(0)
	if sp.has(SpecDisabled) {
		use |= flagDisabled
	}
	switch {
	case sp.needsExtra(used):
		use |= flagExtra | uint64(s.newExtra(slot, &sp, used, balance, 0))
	case used == 1:
		use |= flagUsed
	}
	row.setUse(use)
	t.codeIndex.add(t.a, n.Hash.Lo, uint64(ordinal))
	s.meta.Lock()
	_, place := s.order.add(s.common, orderRowBytes)
	binary.LittleEndian.PutUint32(place, record.PackPlace(slot, ordinal))
	s.meta.Unlock()
	s.countCampaign(campaign, func(c *campaignState) { c.codes++ })
	if n.Spec.Opening != nil {
		for _, u := range n.Spec.Opening.By {
			s.addUse(slot, ordinal, u.Customer, int(u.Uses))
		}
	}
	return ordinal
}

// noteIssued adds a card to the chunk's sorted totals.
func (s *Shard) noteIssued(h *Header, campaign uint32, sp *Spec) {
	gift, currency, ok := s.initialBalance(campaign, sp)
	if !ok || h.Flags&FlagIssued == 0 {
		return
	}
	if sp.Opening != nil && sp.has(SpecGift) {
		gift = sp.Opening.Balance
	}
	s.issued = record.AddIssued(s.issued, Issued{Currency: currency, Origin: sp.Mask.Origin(), Amount: gift})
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
