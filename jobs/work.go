package jobs

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/messages"
	"github.com/scrip-engine/scrip/wire"
)

// work is one job while it runs.
type work struct {
	r       *Runner
	job     *catalog.Job
	project *catalog.Project
	rules   coupon.CodeRules

	// Set before the first lane starts.
	total   int64
	file    *ImportParams // of an import
	src     *source       // of an import; its header is there once a row is
	rejects *rejects      // nil for a job that generates
	done    atomic.Int64  // rows of a job by rows that were carried out

	halted chan struct{} // closed when the job has failed: no new chunk begins

	mu       sync.Mutex
	reason   error     // guarded by mu: why the job failed
	reported time.Time // guarded by mu: the last Progress

	telling sync.Mutex // held while a report is told: one after the other never goes back

	keeping sync.Mutex // held while other nodes copy the list of failed rows
	kept    Standing   // of their copies; guarded by keeping
}

// failure ends a job as failed. Any other error but the context's does too, as an
// internal one.
type failure struct {
	key  string
	text string
}

func (f *failure) Error() string { return f.key + ": " + f.text }

// Failed ends a job, where it is returned for a row.
func Failed(key, text string) error { return &failure{key, text} }

func failf(key, format string, args ...any) error {
	return &failure{key, fmt.Sprintf(format, args...)}
}

// run takes a job as far as it goes: to its end, or to the runner's.
func (r *Runner) run(ctx context.Context, job *catalog.Job) {
	w, err := r.untilRoom(ctx, job)
	if ctx.Err() != nil {
		return // goes on at the next start
	}
	if err := w.finish(ctx, w.result(err)); err != nil {
		return
	}
	if spoolName(job.Spool) && !r.wanted()[job.Spool] {
		r.Discard(job.Spool)
	}
	r.PruneRejects()
	r.dropUndoable()
}

func (w *work) execute(ctx context.Context) error {
	w.project = w.r.cfg.Host.Project(w.job.Project)
	if w.project == nil {
		return failf(wire.KeyResourceNotFound, "the project does not exist")
	}
	w.rules = rulesOf(w.project)
	if _, err := w.campaign(); err != nil {
		return err
	}
	if spoolName(w.job.Spool) {
		if _, err := w.newest(ctx, w.job.Spool); err != nil {
			return err
		}
	}
	switch {
	case w.job.Kind == wire.AsyncGenerate:
		return w.generate(ctx)
	case byRows(w.job.Kind):
		return w.doRows(ctx)
	}
	return w.importFile(ctx)
}

// campaign is the job's as it is now; nil for standalone codes. One that was
// deleted ends the job: nobody could use the codes.
func (w *work) campaign() (*catalog.Campaign, error) {
	if w.job.Campaign == 0 {
		return nil, nil
	}
	c := w.r.cfg.Host.Campaign(w.job.Campaign)
	if c == nil || c.Deleted != 0 {
		return nil, failf(wire.KeyResourceNotFound, "the campaign was deleted")
	}
	return c, nil
}

// chunkJob is the job's name in the shards.
func (w *work) chunkJob() uint64 { return uint64(w.job.Ordinal) }

// applied sums what the shards applied of the job.
func (w *work) applied() (created, failed int64) {
	if byRows(w.job.Kind) {
		return w.done.Load(), 0
	}
	for s := range w.r.turns {
		if info, ok := w.r.cfg.Host.ChunkProgress(s, w.chunkJob()); ok {
			created += int64(info.Created)
			failed += int64(info.Failed)
		}
	}
	return created, failed
}

// halt ends the job for a reason, the first of which counts.
func (w *work) halt(reason error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.reason == nil {
		w.reason = reason
		close(w.halted)
	}
}

// haltReason is nil while the job goes on.
func (w *work) haltReason() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.reason
}

// report tells how far the job is, at most once in progressEvery. It is only for
// people to look at, so a report that fails is left out.
func (w *work) report(ctx context.Context) {
	if !w.telling.TryLock() {
		return
	}
	defer w.telling.Unlock()
	now := w.r.cfg.Clock.Now()
	w.mu.Lock()
	early := !w.reported.IsZero() && now.Sub(w.reported) < progressEvery
	if !early {
		w.reported = now
	}
	w.mu.Unlock()
	if early {
		return
	}
	if err := w.r.cfg.Host.Progress(ctx, w.progress()); err != nil && ctx.Err() == nil {
		w.r.cfg.Logger.Warn("jobs: failed to report progress", "job", w.job.ID, "error", err)
	}
}

func (w *work) progress() *catalog.JobProgress {
	p := &catalog.JobProgress{Project: w.job.Project, Job: w.job.Ordinal, Total: w.total}
	p.Created, _ = w.applied()
	if w.rejects != nil {
		p.Failed = w.rejects.total()
	}
	return p
}

// tell is report for what the next start goes by: it returns when the catalog has it.
func (w *work) tell(ctx context.Context) error {
	return w.retry(ctx, "progress", func() error { return w.r.cfg.Host.Progress(ctx, w.progress()) })
}

// due reports that it is time to tell how far the job is.
func (w *work) due() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.reported.IsZero() || w.r.cfg.Clock.Now().Sub(w.reported) >= progressEvery
}

// result says what the job came to. Nothing of it is on its way any more, so the
// shards' counts are final, and what they did not create has failed (J1).
func (w *work) result(err error) *catalog.JobFinish {
	f := &catalog.JobFinish{
		Project: w.job.Project, Job: w.job.Ordinal, Status: catalog.JobDone, Total: w.total,
	}
	f.Created, _ = w.applied()
	f.Failed = max(0, w.total-f.Created)
	if w.rejects != nil {
		f.Failures = w.rejects.sample()
		if told := w.rejects.total(); err == nil && told != f.Failed {
			err = failf(wire.KeyInternalError, "%d rows failed, but %d of them are listed", f.Failed, told)
		}
	}
	if err == nil && w.rejects != nil && w.rejects.leftOut() {
		err = cancelled()
	}
	if err == nil {
		return f
	}
	var why *failure
	if !errors.As(err, &why) {
		why = &failure{wire.KeyInternalError, err.Error()}
	}
	if why.key == wire.KeyCapacity {
		why = outOfMemory(w.job.Kind, f)
	}
	f.Status, f.Error = catalog.JobFailed, cutText(why.Error(), catalog.RefBytesMax)
	if len(f.Failures) == 0 {
		f.Failures = []catalog.Failure{catalog.NewFailure(0, "", why.key)}
	}
	return f
}

// outOfMemory says how far a job came, and how it goes on.
func outOfMemory(kind string, f *catalog.JobFinish) *failure {
	then := "restart the job"
	switch kind {
	case wire.AsyncVoucherImport, wire.AsyncCampaignImport:
		then = "import the file with --again, which adds what is missing"
	case wire.AsyncGenerate:
		then = "generate the rest"
	}
	return &failure{wire.KeyCapacity, fmt.Sprintf("The memory is full: %d done, %d remaining. %s. Then %s", f.Created, f.Failed, messages.IncreaseMemory, then)}
}

// finish writes the result, for as long as it takes. The error is ctx's.
func (w *work) finish(ctx context.Context, f *catalog.JobFinish) error {
	err := w.retry(ctx, "finish", func() error { return w.r.cfg.Host.Finish(ctx, f) })
	if err != nil {
		return err
	}
	w.r.met.finished(w.job.Kind, f.Status)
	w.r.cfg.Logger.Info("jobs: finished", "job", w.job.ID, "kind", w.job.Kind, "status", f.Status,
		"created", f.Created, "failed", f.Failed, "error", f.Error)
	return nil
}

// Waits says what a job of this node has been waiting for; "" for nothing.
func (r *Runner) Waits(job string) string {
	why, _ := r.waits.Load(job)
	text, _ := why.(string)
	return text
}

// retry calls do, which may fail for a while, until it succeeds, the job's own failure
// ends it, or ctx does (J6).
func (w *work) retry(ctx context.Context, what string, do func() error) error {
	waits := false
	for wait := w.r.retryFirst; ; wait = min(2*wait, retryMost) {
		err := do()
		var final *failure
		if err == nil || errors.As(err, &final) {
			if waits {
				w.r.waits.Delete(w.job.ID)
			}
			return err
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		w.r.met.retries.Inc()
		if wait == retryMost {
			w.r.waits.Store(w.job.ID, err.Error())
			waits = true
		}
		if left, due := w.r.repeated.Due(w.job.ID+what, time.Now()); due {
			w.r.cfg.Logger.Warn("jobs: retrying", "job", w.job.ID, "what", what, "error", err, "tried_since_last_line", left)
		}
		if err := pause(ctx, wait); err != nil {
			return err
		}
	}
}

func pause(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-t.C:
		return nil
	}
}
