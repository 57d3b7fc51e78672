package jobs

import (
	"context"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

type running struct {
	project uint32
	small   bool
}

func (r *Runner) loop(ctx context.Context) {
	busy := map[uint32]running{}
	finished := make(chan uint32)
	for {
		select {
		case <-ctx.Done():
			for range len(busy) {
				<-finished
			}
			r.met.running.Set(0)
			return
		case ordinal := <-finished:
			delete(busy, ordinal)
		case <-r.wake:
			if r.shardSlots == nil {
				r.begin()
			}
		}
		if r.shardSlots == nil {
			continue
		}
		for job := r.choose(busy); job != nil && ctx.Err() == nil; job = r.choose(busy) {
			busy[job.Ordinal] = running{job.Project, r.isSmall(job)}
			go func() {
				r.run(ctx, job)
				finished <- job.Ordinal
			}()
		}
		r.met.running.Set(float64(len(busy)))
	}
}

// begin runs once, when the host is ready.
func (r *Runner) begin() {
	turns := make([]chan struct{}, r.cfg.Host.Shards())
	for i := range turns {
		turns[i] = make(chan struct{}, chunksInFlight)
	}
	r.shardSlots = turns
	r.removeOrphans()
}

// choose returns the oldest eligible job of the project with the fewest running, or nil. The last
// slot is reserved for small jobs.
func (r *Runner) choose(busy map[uint32]running) *catalog.Job {
	large := 0
	perProject := map[uint32]int{}
	for _, b := range busy { // order: sums
		perProject[b.project]++
		if !b.small {
			large++
		}
	}
	if len(busy) == r.cfg.AtOnce {
		return nil
	}
	var best *catalog.Job
	for _, job := range r.cfg.Host.ActiveJobs() {
		if _, taken := busy[job.Ordinal]; taken || job.Status.Finished() || !isRunnerKind(job.Kind) {
			continue
		}
		if large >= r.cfg.AtOnce-1 && !r.isSmall(job) {
			continue
		}
		if best == nil || perProject[job.Project] < perProject[best.Project] ||
			perProject[job.Project] == perProject[best.Project] && job.Ordinal < best.Ordinal {
			best = job
		}
	}
	return best
}

func isRunnerKind(kind string) bool {
	switch kind {
	case wire.AsyncGenerate, wire.AsyncCampaignImport, wire.AsyncVoucherImport:
		return true
	}
	return isRowJob(kind)
}

// isSmall reports whether a job will finish quickly, using its file size if the total is unknown.
func (r *Runner) isSmall(job *catalog.Job) bool {
	if job.Cancelled != 0 {
		return true
	}
	if job.Total > 0 {
		return job.Total <= smallCodesMax
	}
	if !isUploadName(job.Spool) {
		return true // fails immediately
	}
	info, err := r.cfg.FS.Stat(r.path(job.Spool))
	return err != nil || info.Size() <= smallFileBytesMax
}
