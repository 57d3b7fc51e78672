package jobs

import (
	"context"
	"errors"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/wire"
)

// A full disk pauses a job, which then resumes as after a crash.

func (r *Runner) executeWithDiskRetry(ctx context.Context, job *catalog.Job) (*jobRun, error) {
	defer r.waits.Delete(job.ID)

	delays := backoff.ExponentialBackOff{InitialInterval: r.backoffMin, Multiplier: 2, MaxInterval: diskBackoffMax}
	for {
		w := &jobRun{r: r, job: job, total: job.Total, halted: make(chan struct{})}
		err := w.execute(ctx)
		if w.rejects != nil {
			err = errors.Join(err, w.rejects.close())
		}
		if !diskspace.IsFull(err) || ctx.Err() != nil {
			return w, err
		}
		r.met.retries.Inc()
		r.waits.Store(job.ID, diskFullMessage())
		if left, due := r.logLimiter.Due(job.ID+"room", time.Now()); due {
			r.cfg.Logger.Warn("jobs: waiting for disk space", "job", job.ID, "error", err, "tried_since_last_line", left)
		}
		for resume := false; !resume; resume = w.isCancelled() || r.hasDiskSpace() {
			if err := pause(ctx, delays.NextBackOff()); err != nil {
				return w, err
			}
		}
		if now := r.cfg.Host.Job(job.Ordinal); now != nil {
			job = now
		}
	}
}

func diskFullMessage() string {
	e := wire.NewError(wire.KeyDiskFull, "The job resumes when disk space is available")
	return e.Error()
}

func (r *Runner) hasDiskSpace() bool {
	_, err := r.cfg.Disk.AskForJob(0)
	return err == nil
}

// rejectsFS returns the file system for a reject list and its byte budget for detailed entries. A
// canceled job on a full disk gets one piece of the reserve, since finishing frees its upload. If
// that piece is lost, the job waits: the rest is for the log.
func (r *Runner) rejectsFS(job uint32) (fs vfs.FS, detailed int64) {
	if j := r.cfg.Host.Job(job); j == nil || j.Cancelled == 0 || r.hasDiskSpace() {
		return r.cfg.FS, r.rejectsDetailed
	}
	if _, had := r.usedReserve.Load(job); had {
		return r.cfg.FS, 0
	}
	return r.cfg.Disk.OnePiece(r.cfg.FS, func() {
		r.usedReserve.Store(job, true)
		r.cfg.Logger.Warn("jobs: the disk is full: using reserved space to finish a canceled job", "job", job)
	}), 0
}
