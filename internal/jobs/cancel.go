package jobs

import (
	"errors"

	"github.com/scrip-engine/scrip/wire"
)

// Cancellation is recorded in the catalog and checked before each unit of work. In-flight work
// completes and the remaining rows become rejects, preserving J1.

// cancelled is a failure because clients recognize only done and failed.
func cancelled() error { return failf(wire.KeyJobCancelled, "completed work is kept") }

// isCancelled stays true once it is true.
func (w *jobRun) isCancelled() bool {
	job := w.r.cfg.Host.Job(w.job.Ordinal)
	return job != nil && job.Cancelled != 0
}

func (w *jobRun) skipRow(row int64, object string) error {
	return w.fail(Reject{Row: row, Code: object, Reason: wire.KeyJobCancelled})
}

func (w *jobRun) skipRows(rows []routedRow) error {
	for _, p := range rows {
		if w.rejects.unsent(p.row) {
			continue
		}
		if err := w.skipRow(p.row, p.issued); err != nil {
			return err
		}
	}
	return nil
}

// rowError returns a row's permanent error, or nil if err is temporary or its outcome unknown.
// Canceled jobs do not retry rows that were not applied.
func (w *jobRun) rowError(err error) *wire.Error {
	var e *wire.Error
	if !errors.As(err, &e) {
		return nil
	}
	info, known := wire.Lookup(e.Key)
	switch {
	case !known || info.Family == wire.FamilyUnknown:
		return nil
	case info.Family != wire.FamilyRetry:
		return e
	case !w.isCancelled():
		return nil
	}
	return &wire.Error{Key: wire.KeyJobCancelled}
}
