package jobs

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/wire"
)

// jobRun is the state of a running job.
type jobRun struct {
	r       *Runner
	job     *catalog.Job
	project *catalog.Project
	rules   coupon.CodeRules

	// Set before the first lane starts.
	total   int64
	file    *ImportParams // imports only
	src     *source       // imports only; header is set by the first row
	rejects *rejects      // nil for generation
	done    atomic.Int64  // completed rows of a row job

	halted chan struct{} // closed on failure; no more chunks start

	mu       sync.Mutex
	reason   error     // guarded by mu
	reported time.Time // guarded by mu; time of the last Progress

	reportMu sync.Mutex // keeps progress reports monotonic

	replicateMu sync.Mutex // held while replicating the reject list
	replicated  Standing   // replicated version; guarded by work.replicateMu
}

// failure fails a job with an error key. Other non-context errors become internal errors.
type failure struct {
	key  string
	text string
}

func (f *failure) Error() string { return f.key + ": " + f.text }

// Failed returns an error that fails the whole job when returned for a row.
func Failed(key, text string) error { return &failure{key, text} }

func failf(key, format string, args ...any) error {
	return &failure{key, fmt.Sprintf(format, args...)}
}

func (r *Runner) run(ctx context.Context, job *catalog.Job) {
	w, err := r.executeWithDiskRetry(ctx, job)
	if ctx.Err() != nil {
		return // resumes in the next run
	}
	if err := w.finish(ctx, w.result(err)); err != nil {
		return
	}
	if isUploadName(job.Spool) && !r.neededUploads()[job.Spool] {
		r.Discard(job.Spool)
	}
	r.PruneRejects()
	r.dropUndoable()
}

func (w *jobRun) execute(ctx context.Context) error {
	w.project = w.r.cfg.Host.Project(w.job.Project)
	if w.project == nil {
		return failf(wire.KeyResourceNotFound, "the project does not exist")
	}
	w.rules = rulesOf(w.project)
	if _, err := w.campaign(); err != nil {
		return err
	}
	if isUploadName(w.job.Spool) {
		if _, err := w.fetchNewest(ctx, w.job.Spool); err != nil {
			return err
		}
	}
	switch {
	case w.job.Kind == wire.AsyncGenerate:
		return w.generate(ctx)
	case isRowJob(w.job.Kind):
		return w.doRows(ctx)
	}
	return w.importFile(ctx)
}

// campaign returns the job's current campaign, or nil for standalone codes. A deleted campaign
// fails the job.
func (w *jobRun) campaign() (*catalog.Campaign, error) {
	if w.job.Campaign == 0 {
		return nil, nil
	}
	c := w.r.cfg.Host.Campaign(w.job.Campaign)
	if c == nil || c.Deleted != 0 {
		return nil, failf(wire.KeyResourceNotFound, "the campaign was deleted")
	}
	return c, nil
}

// chunkJob returns the job's ID in the shards.
func (w *jobRun) chunkJob() uint64 { return uint64(w.job.Ordinal) }

func (w *jobRun) applied() (created, failed int64) {
	if isRowJob(w.job.Kind) {
		return w.done.Load(), 0
	}
	for s := range w.r.shardSlots {
		if info, ok := w.r.cfg.Host.ChunkProgress(s, w.chunkJob()); ok {
			created += int64(info.Created)
			failed += int64(info.Failed)
		}
	}
	return created, failed
}

// halt stops the job. The first reason wins.
func (w *jobRun) halt(reason error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.reason == nil {
		w.reason = reason
		close(w.halted)
	}
}

func (w *jobRun) haltReason() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.reason
}

// report publishes best-effort progress, at most once per progressInterval.
func (w *jobRun) report(ctx context.Context) {
	if !w.reportMu.TryLock() {
		return
	}
	defer w.reportMu.Unlock()
	now := w.r.cfg.Clock.Now()
	w.mu.Lock()
	early := !w.reported.IsZero() && now.Sub(w.reported) < progressInterval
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

func (w *jobRun) progress() *catalog.JobProgress {
	p := &catalog.JobProgress{Project: w.job.Project, Job: w.job.Ordinal, Total: w.total}
	p.Created, _ = w.applied()
	if w.rejects != nil {
		p.Failed = w.rejects.total()
	}
	return p
}

// checkpoint durably records the progress from which the job resumes.
func (w *jobRun) checkpoint(ctx context.Context) error {
	return w.retry(ctx, "progress", func() error { return w.r.cfg.Host.Progress(ctx, w.progress()) })
}

func (w *jobRun) due() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.reported.IsZero() || w.r.cfg.Clock.Now().Sub(w.reported) >= progressInterval
}

// result requires that nothing is in flight, so rows not created have failed (J1).
func (w *jobRun) result(err error) *catalog.JobFinish {
	f := &catalog.JobFinish{
		Project: w.job.Project, Job: w.job.Ordinal, Status: catalog.JobDone, Total: w.total,
	}
	f.Created, _ = w.applied()
	f.Failed = max(0, w.total-f.Created)
	if w.rejects != nil {
		f.Failures = w.rejects.sample()
		if recorded := w.rejects.total(); err == nil && recorded != f.Failed {
			err = failf(wire.KeyInternalError, "%d rows failed, but %d of them are listed", f.Failed, recorded)
		}
	}
	if err == nil && w.rejects != nil && w.rejects.hasCanceledRows() {
		err = cancelled()
	}
	if err == nil {
		return f
	}
	var reason *failure
	if !errors.As(err, &reason) {
		reason = &failure{wire.KeyInternalError, err.Error()}
	}
	if reason.key == wire.KeyCapacity && !isProductJob(w.job.Kind) { // products have their own limit
		reason = outOfMemory(w.job.Kind, f)
	}
	f.Status, f.Error = catalog.JobFailed, truncate(reason.Error(), catalog.RefBytesMax)
	if len(f.Failures) == 0 {
		f.Failures = []catalog.Failure{catalog.NewFailure(0, "", reason.key)}
	}
	return f
}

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

// finish stores the result, retrying until ctx is done.
func (w *jobRun) finish(ctx context.Context, f *catalog.JobFinish) error {
	err := w.retry(ctx, "finish", func() error { return w.r.cfg.Host.Finish(ctx, f) })
	if err != nil {
		return err
	}
	w.r.met.finished(w.job.Kind, f.Status)
	w.r.cfg.Logger.Info("jobs: finished", "job", w.job.ID, "kind", w.job.Kind, "status", f.Status,
		"created", f.Created, "failed", f.Failed, "error", f.Error)
	return nil
}

// Waits returns why a local job is stalled, or "".
func (r *Runner) Waits(job string) string {
	reason, _ := r.waits.Load(job)
	text, _ := reason.(string)
	return text
}

// retry calls do with backoff until it succeeds, fails the job or ctx is done (J6).
func (w *jobRun) retry(ctx context.Context, operation string, do func() error) error {
	attempt := func() (struct{}, error) {
		err := do()
		if _, isFinal := errors.AsType[*failure](err); isFinal {
			err = backoff.Permanent(err)
		}

		return struct{}{}, err
	}

	isWaiting := false
	report := func(err error, delay time.Duration) {
		w.r.met.retries.Inc()
		if delay == backoffMax {
			w.r.waits.Store(w.job.ID, err.Error())
			isWaiting = true
		}
		if left, due := w.r.logLimiter.Due(w.job.ID+operation, time.Now()); due {
			w.r.cfg.Logger.Warn("jobs: retrying", "job", w.job.ID, "what", operation, "error", err, "tried_since_last_line", left)
		}
	}

	delays := &backoff.ExponentialBackOff{InitialInterval: w.r.backoffMin, Multiplier: 2, MaxInterval: backoffMax}
	_, err := backoff.Retry(ctx, attempt, backoff.WithBackOff(delays), backoff.WithMaxElapsedTime(0), backoff.WithNotify(report))
	if err != nil && !errors.Is(err, backoff.ErrPermanent) {
		return ctx.Err()
	}

	if isWaiting {
		w.r.waits.Delete(w.job.ID)
	}

	return backoff.LastError(err)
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
