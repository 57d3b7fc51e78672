package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// chunkResult collects the details of an import record.
type chunkResult struct {
	created uint32
	failed  []journal.FailedRow
	marked  []byte
	issued  []journal.Issued
}

// applyImport issues one chunk of a job. The record is stored in the campaign's slot and holds a
// range of shard-wide ordinals.
func (is *issuer) applyImport(h *Header, body []byte, r *Reply) error {
	var duplicates retiredDuplicates

	q := &is.importBody
	if err := decodeSearchedImport(body, q, &duplicates); err != nil {
		return err
	}

	job, isTracked := is.jobs.Get(q.Job)
	if q.Chunk <= job.Chunk {
		return is.replayChunk(&job, q.Chunk, r)
	}

	switch {
	case !is.gate.admit(h, is.campaigns.Fence(q.Project, q.Campaign), r):
	case q.Chunk != job.Chunk+1: // a chunk is missing before this one
		r.Outcome = coupon.Reevaluate
	case h.Flags&FlagUnread != 0 && isTracked && !is.lastChunkSucceeded(&job):
		r.Outcome = coupon.Reevaluate
	case !is.campaigns.IsOpen(q.Project, q.Campaign):
		r.Outcome = coupon.ResourceNotFound
	case !isTracked && !is.jobs.HasRoom(q.OldestActive), is.budget.FullForBulk(q.need(len(body))):
		r.Outcome = coupon.CapacityExceeded
	case !is.reviver.withTexts(q.Project, q.Rules, q.Codes, r): // it has set the outcome
	default:
		return is.importChunk(h, q, duplicates, job, r)
	}

	return nil
}

// need returns the free space that a chunk with a body of the given size requires.
func (r *Import) need(size int) int {
	users := 0
	for i := range r.Codes {
		users += tables.PriorUsers(&r.Codes[i].Spec)
	}

	return int(tables.ChunksNeed(int64(len(r.Codes)), int64(size), int64(users)))
}

// importChunk cannot be declined, but single codes may fail.
func (is *issuer) importChunk(h *Header, q *Import, duplicates retiredDuplicates, job tables.Job, r *Reply) error {
	first, result := is.codes.Len(), &is.chunk
	if err := is.importCodes(h, q, duplicates); err != nil {
		return err
	}

	rec := is.recorder.begin(h)
	rec.Project, rec.Campaign, rec.Ordinal, rec.Uses = q.Project, q.Campaign, first, int64(result.created)
	rec.Details = journal.AppendDetail(rec.Details, journal.TagFailedRows, journal.AppendFailed(nil, result.failed))
	rec.Details = journal.AppendDetail(rec.Details, journal.TagJob, binary.LittleEndian.AppendUint64(nil, q.Job))
	rec.Details = journal.AppendDetail(rec.Details, journal.TagMarked, result.marked)
	rec.Details = journal.AppendDetail(rec.Details, journal.TagIssued, journal.AppendIssued(nil, result.issued))
	is.recorder.append(h.Slot, rec)

	job.Chunk, job.Last = q.Chunk, rec.Seq
	job.Created += uint64(result.created)
	job.Failed += uint64(len(result.failed))
	is.jobs.Put(job)

	r.fill(rec)
	r.Failed, r.FailedRows = uint32(len(result.failed)), append([]journal.FailedRow(nil), result.failed...)

	return nil
}

// importCodes commits one code at a time, and fills is.chunk.
func (is *issuer) importCodes(h *Header, q *Import, duplicates retiredDuplicates) error {
	result := &is.chunk
	*result = chunkResult{failed: result.failed[:0], marked: result.marked[:0], issued: result.issued[:0]}

	issue := is.codes.AddIssue(q.Project, q.Campaign, q.Rules)
	is.tx.Commit()

	for i := range q.Codes {
		if i%tables.PrefetchMax == 0 {
			batch := q.Codes[i:min(i+tables.PrefetchMax, len(q.Codes))]
			is.codes.AddToFilter(batch...)
			is.codes.PrefetchAdd(batch)
		}

		outcome, err := is.importCode(h, issue, q, &q.Codes[i], duplicates.has(i))
		if err != nil {
			return err
		}

		if outcome == coupon.OK {
			is.noteImported(h, q.Campaign, &q.Codes[i].Spec)
		} else {
			result.failed = append(result.failed, journal.FailedRow{Row: uint32(i), Outcome: outcome})
		}
	}

	return nil
}

func (is *issuer) importCode(h *Header, issue uint32, q *Import, n *tables.NewCode, hasRetiredTwin bool) (coupon.Outcome, error) {
	if !is.gate.owns(n.Hash.Slot()) {
		return coupon.Moved, nil
	}

	old, err := is.findCode(q.Project, q.Rules, n)
	if err != nil {
		return 0, err
	}

	if hasRetiredTwin && !old.Exists() {
		return coupon.DuplicateFound, nil
	}

	if outcome := is.reuse.checkText(old, h.Flags&FlagFree != 0, &is.view); outcome != coupon.OK {
		return outcome, nil
	}

	if !is.codes.HasRoom(n.Hash.Slot(), 1) {
		return coupon.CapacityExceeded, nil
	}

	is.add(issue, n, old)
	is.tx.Commit()

	return coupon.OK, nil
}

// noteImported adds a new code to is.chunk.
func (is *issuer) noteImported(h *Header, campaign uint32, sp *tables.Spec) {
	result := &is.chunk

	if sp.Mask&(tables.SpecDisabled|tables.SpecHolder) != 0 {
		result.marked = journal.AppendMarked(result.marked, journal.Marked{Offset: result.created, Off: sp.Mask&tables.SpecDisabled != 0, Holder: sp.Holder})
	}

	result.created++

	balance, currency, isCard := is.campaigns.InitialBalance(campaign, sp)
	if !isCard || h.Flags&FlagIssued == 0 {
		return
	}

	if sp.Opening != nil && sp.Mask&tables.SpecGift != 0 {
		balance = sp.Opening.Balance
	}

	result.issued = journal.AddIssued(result.issued, journal.Issued{Currency: currency, Origin: sp.Mask.Origin(), Amount: balance})
}

// lastChunkSucceeded reports whether the job's newest chunk is in memory and had no failures.
func (is *issuer) lastChunkSucceeded(job *tables.Job) bool {
	f := is.journal.Get(job.Last)
	var rec journal.Record

	return f != nil && journal.DecodeRecord(f, &rec) == nil && len(journal.DetailOf(rec.Details, journal.TagFailedRows)) == 0
}

// replayChunk replies to a duplicate chunk. Failures are available only for the newest chunk, which
// is the one a resumed job resends.
func (is *issuer) replayChunk(job *tables.Job, chunk uint32, r *Reply) error {
	*r = Reply{Outcome: coupon.OK, Replayed: true, Stamp: is.clock.Now()}
	if chunk != job.Chunk {
		return nil
	}

	f := is.journal.Get(job.Last)
	r.Seq = job.Last

	if f == nil {
		return nil // archived; the caller reads the history
	}

	var rec journal.Record
	if err := journal.DecodeRecord(f, &rec); err != nil {
		return err
	}

	return ReplayChunk(&rec, r)
}
