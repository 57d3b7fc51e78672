package jobs

import (
	"errors"

	"github.com/scrip-engine/scrip/wire"
)

// Who cancels a job writes that into the catalog. The job looks there before each thing that it begins,
// and goes on to its end without beginning another: what is on its way comes to an end, and what is not
// done is listed as rows that failed are. So J1 holds, and nothing is half done.

// cancelled ends such a job as failed: who waits for one knows no other end.
func cancelled() error { return failf(wire.KeyJobCancelled, "completed work is kept") }

// isCancelled reports that nothing more of the job may begin. It stays true.
func (w *work) isCancelled() bool {
	job := w.r.cfg.Host.Job(w.job.Ordinal)
	return job != nil && job.Cancelled != 0
}

// leaveOut lists a row that was not begun.
func (w *work) leaveOut(row int64, object string) error {
	return w.fail(Reject{Row: row, Code: object, Reason: wire.KeyJobCancelled})
}

func (w *work) leaveOutAll(rows []placed) error {
	for _, p := range rows {
		if w.rejects.unsent(p.row) {
			continue
		}
		if err := w.leaveOut(p.row, p.issued); err != nil {
			return err
		}
	}
	return nil
}

// rowError sorts what the host says of a row: its own failure, or nil when it
// was temporary or no answer at all. What a cancelled job has not done it does not try again.
func (w *work) rowError(err error) *wire.Error {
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
