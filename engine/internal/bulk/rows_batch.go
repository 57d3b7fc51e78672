package bulk

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// entriesBytesMax keeps a command below the 128 KiB that the catalog log of every release accepts.
	entriesBytesMax = 126 << 10
	// escapedBytesMax is the length of the longest JSON escape of one byte.
	escapedBytesMax = len(`\u0000`)
)

// rowWrite is the write of the row at an index of its batch.
type rowWrite struct {
	row   int
	entry catalog.DocumentEntry
}

// WriteProducts completes the rows that are unchanged or can share a command. The runner passes the
// others to Row, which reports their errors.
//
// It needs no barrier: the view has everything that preceded the job, and each write is conditional.
func (j *jobRunner) WriteProducts(ctx context.Context, job *catalog.Job, rows []*jobs.Row) (done []bool, err error) {
	c := j.callOf(job.Project, job.Ordinal)
	c.RequestID = job.ID

	writes, done := j.e.planBatch(&c, rowKindOf(job.Kind), rows)
	if len(writes) == 0 {
		return done, nil
	}

	itemized := fitsAuditLog(len(writes), len(rows), job.Total)

	for len(writes) > 0 {
		put := &catalog.PutDocuments{Project: job.Project, Documents: entriesOfCommand(writes), Itemized: itemized}
		sent := writes[:len(put.Documents)]
		writes = writes[len(sent):]

		_, err := j.e.core.ChangeCatalog(ctx, &c, core.OpProduct, job.ID, put)
		if err != nil && core.AsWire(&c, err).Outcome == wire.Unknown {
			return nil, err
		}

		for _, write := range sent {
			done[write.row] = err == nil
		}
	}

	return done, nil
}

// fitsAuditLog reports whether the audit log could hold a record for each change, if the whole file
// changed at the rate of this batch.
func fitsAuditLog(changes, batchRows int, fileRows int64) bool {
	return int64(changes)*fileRows <= int64(batchRows)*catalog.JournalMax
}

// planBatch returns independent writes, and marks the rows that need none. It leaves out invalid rows,
// and rows that must follow an earlier one.
func (b *Bulk) planBatch(c *core.Call, k rowKind, rows []*jobs.Row) (writes []rowWrite, unchanged []bool) {
	unchanged = make([]bool, len(rows))
	pending := make(map[string]bool, 2*len(rows)) // the names of documents that earlier rows may change

	for i, write := range b.planRows(c, &k, rows) {
		isReady := write.isValid && !slices.ContainsFunc(write.names, func(name string) bool { return pending[name] })
		if isReady && write.IsUnchanged() {
			unchanged[i] = true
			continue
		}

		if isReady {
			writes = append(writes, rowWrite{row: i, entry: write.Entry})
		}
		for _, name := range write.names {
			pending[name] = true
		}
	}

	return writes, unchanged
}

// entriesOfCommand returns the leading entries that fit one command.
func entriesOfCommand(writes []rowWrite) (entries []catalog.DocumentEntry) {
	size := 0
	for _, write := range writes[:min(len(writes), catalog.DocumentEntriesMax)] {
		size += encodedBytesMax(&write.entry)
		if size > entriesBytesMax {
			break
		}

		entries = append(entries, write.entry)
	}

	return entries
}

func encodedBytesMax(entry *catalog.DocumentEntry) int {
	const namesAndNumbers = 96

	size := namesAndNumbers + len(entry.Key) + len(entry.Body)
	for _, r := range entry.Key {
		if mayBeEscaped := r < ' ' || r > '~' || r == '"' || r == '\\'; mayBeEscaped {
			size += escapedBytesMax
		}
	}

	return size
}
