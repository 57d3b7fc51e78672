package backtest

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// pollInterval is how often the leader looks for jobs that other nodes queued, and how often it
	// publishes progress.
	pollInterval = time.Second
	// pruneInterval is how often expired jobs and unused files are removed while the catalog is idle.
	pruneInterval = time.Minute
)

var errCancelled = errors.New("the backtest was cancelled")

// Lead returns the tasks that run on the leader.
func (s *Service) Lead() []func(context.Context) {
	return []func(context.Context){func(ctx context.Context) { s.watchCatalog(ctx, s.wake, s.runQueue) }}
}

// watchCatalog calls step after the catalog changes, and retries it after an error.
func (s *Service) watchCatalog(ctx context.Context, wake <-chan struct{}, step func(context.Context) error) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	var seen uint64
	var last time.Time
	for ctx.Err() == nil {
		if index := s.core.Catalog.View().Index(); index != seen || time.Since(last) > pruneInterval {
			if err := step(ctx); err == nil {
				seen, last = index, time.Now()
			} else if ctx.Err() == nil {
				s.core.WarnThrottled("backtests", "backtest maintenance failed; retrying", "error", err)
			}
		}
		select {
		case <-ctx.Done():
		case <-wake:
		case <-ticker.C:
		}
	}
}

// runQueue runs the unfinished jobs of all projects, oldest first, and deletes expired ones.
func (s *Service) runQueue(ctx context.Context) error {
	var queue []*job
	v := s.core.Catalog.View()
	for _, p := range v.Projects() {
		if !p.Active {
			continue
		}
		c := core.SystemCall(p.Ordinal)
		jobs := jobsOf(v, p.Ordinal)
		for i, j := range jobs {
			switch {
			case !j.finished():
				queue = append(queue, j)
			case len(jobs)-i > storedMax || s.core.Clock.UnixMilli()-j.document.Updated >= retention.Milliseconds():
				if err := s.core.DeleteDocument(ctx, &c, jobKind, j.document.ID); err != nil {
					return err
				}
			}
		}
	}
	slices.SortFunc(queue, func(a, b *job) int { return cmp.Compare(a.document.Ordinal, b.document.Ordinal) })
	for _, j := range queue {
		if err := s.runJob(ctx, j); err != nil && !core.IsKey(err, wire.KeyNotFound) { // deleted with its campaign
			return err
		}
	}
	return nil
}

// runJob runs a job and stores its outcome. After an error the job is still queued.
func (s *Service) runJob(ctx context.Context, j *job) error {
	c, id := core.SystemCall(j.document.Project), j.document.ID
	if err := s.publishProgress(ctx, j, 0); errors.Is(err, errCancelled) {
		return nil
	} else if err != nil {
		return err
	}
	results, release := s.reserveFile()
	defer release()

	r := &run{Service: s, call: &c, job: j, view: s.core.Catalog.View(), results: results}
	report, err := s.supervise(ctx, r)
	if err == nil {
		err = s.complete(ctx, &c, id, report, r)
	}
	if err == nil || ctx.Err() != nil {
		return ctx.Err()
	}
	failure := apiError(&c, err)
	if failure.Key == wire.KeyUnavailable || failure.Key == wire.KeyOutcomeUnknown || failure.Key == wire.KeyDraining {
		return err
	}
	core.CallerState(&c.Caller).Disk = core.DiskAllowFull // failing the job frees its upload
	return s.update(ctx, c, id, func(j *job) { j.Status, j.Error = wire.AsyncFailed, failure })
}

// supervise executes a run, publishes its progress, and stops it when its job is cancelled.
func (s *Service) supervise(ctx context.Context, r *run) (report *wire.BacktestReport, err error) {
	running, stop := context.WithCancel(ctx)
	defer stop()
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer recoverAs(&err)
		report, err = r.execute(running)
	}()
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for {
		select {
		case <-done:
			return report, err
		case <-ticker.C:
		}
		if cause := s.publishProgress(ctx, r.job, r.progress.Load()); cause != nil {
			stop()
			<-done
			return nil, cause
		}
	}
}

// publishProgress returns errCancelled if the job has finished meanwhile.
func (s *Service) publishProgress(ctx context.Context, j *job, percent int64) error {
	status := errCancelled
	err := s.update(ctx, core.SystemCall(j.document.Project), j.document.ID, func(j *job) {
		j.Status, j.Progress = wire.AsyncInProgress, min(max(j.Progress, percent), 99)
		status = nil
	})
	return cmp.Or(err, status)
}
