package bulk

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A bulk delete responds only once none of its codes is redeemable (P7). Deletion needs a record
// per code, which may take a day to fit in memory, so codes are first withdrawn, which needs none.
// Codes left by cancellation or concurrent assignment are reinstated when the job ends.
//
// Undoing an import skips codes in use. Deleting by filter includes them.

// withdrawal is the set of codes withdrawn pending deletion.
type withdrawal struct {
	maker *jobs.Maker // the job being undone, if any
	used  bool        // include codes in use
	each  func(visit codeVisitor) error
}

// codeVisitor receives up to coupon.ImportChunkCodesMax codes of one shard and may retain them.
type codeVisitor func(*core.ShardGroup, []journal.CodePlace) error

// withdrawalOf returns nil for non-delete jobs and for those of earlier versions, which do not
// withdraw codes.
func (b *Bulk) withdrawalOf(ctx context.Context, job *catalog.Job) (*withdrawal, error) {
	opts := deleteParams(job)
	switch {
	case opts.Undoes != nil:
		return &withdrawal{maker: opts.Undoes, each: func(visit codeVisitor) error {
			return b.eachChunk(opts.Undoes, func(g *core.ShardGroup, _ uint32, codes []journal.CodePlace) error { return visit(g, codes) })
		}}, nil
	case !opts.Listed:
		return nil, nil
	}
	// Load the list once: the file may be gone when codes are reinstated.
	listed := make([][]journal.CodePlace, len(b.core.Shards))
	p := b.core.Catalog.View().Project(job.Project)
	err := b.Jobs.Runner.EachRow(ctx, job, func(row *jobs.Row) error {
		id, ok := b.core.Secret.ParseID(coupon.PrefixVoucher, row.Cells[0])
		if at := b.domain.RefByID(p, id); ok && at.Known {
			listed[at.Group.Index] = append(listed[at.Group.Index], journal.CodePlace{Slot: at.Query.Slot, Ordinal: at.Query.Ordinal})
		}
		return nil
	})
	return &withdrawal{used: true, each: func(visit codeVisitor) error {
		for i, all := range listed {
			for codes := range slices.Chunk(all, coupon.ImportChunkCodesMax) {
				if err := visit(b.core.Shards[i], codes); err != nil {
					return err
				}
			}
		}
		return nil
	}}, err
}

// deleteParams returns parameters with Undoes or Listed set if the job withdraws codes first.
func deleteParams(job *catalog.Job) (opts jobs.ImportParams) {
	if job == nil || job.Kind != wire.AsyncVouchersUndo && job.Kind != wire.AsyncVouchersMatchingDelete || json.Unmarshal(job.Params, &opts) != nil {
		return jobs.ImportParams{}
	}
	return opts
}

// withdrawBefore withdraws a stored job's codes before responding. On error the outcome is unknown,
// and a retry resumes.
func (b *Bulk) withdrawBefore(ctx context.Context, c *core.Call, id string) error {
	unknown := func(err error) error {
		b.core.Log.Warn("not all codes of a delete job are withdrawn yet", "job", id, "error", err)
		return core.Fail(c, wire.KeyOutcomeUnknown, "Retry with the same idempotency key")
	}
	job, err := b.currentJob(ctx, c, id)
	if err != nil {
		return unknown(err)
	}
	if isEnding(job) {
		return nil
	}
	// another node may have handled the first attempt
	if !b.core.IsStandalone() && deleteParams(job).Listed {
		if err := b.syncSpooled(ctx, job.Spool, 0); err != nil {
			return unknown(err)
		}
	}
	out, err := b.withdrawalOf(ctx, job)
	if err != nil {
		return unknown(err)
	}
	if out == nil {
		return nil
	}
	for _, other := range b.concurrentUndos(out.maker, job) {
		if isEnding(other) { // it would reinstate these codes
			return core.Fail(c, wire.KeyOutcomeUnknown, "An undo of the same import is being canceled. Retry with the same idempotency key")
		}
	}
	if err := b.withdrawAll(ctx, job.Project, out, false); err != nil {
		return unknown(err)
	}
	// its reinstatement may have preceded this withdrawal
	if job, err = b.currentJob(ctx, c, id); err == nil && isEnding(job) {
		err = b.reinstate(ctx, job, out, job.Status)
	}
	if err != nil {
		return unknown(err)
	}
	return nil
}

func (b *Bulk) currentJob(ctx context.Context, c *core.Call, id string) (*catalog.Job, error) {
	if _, err := b.core.CatLog.ReadIndex(ctx); err != nil {
		return nil, err
	}
	job, ok := b.core.Catalog.View().JobByID(c.Caller.Project, id)
	if !ok {
		return nil, core.Missing(c, "async_action", id)
	}
	return job, nil
}

func isEnding(job *catalog.Job) bool { return job.Status.Finished() || job.Cancelled != 0 }

// concurrentUndos returns the other active jobs that undo the same import.
func (b *Bulk) concurrentUndos(of *jobs.Maker, but *catalog.Job) (all []*catalog.Job) {
	for _, job := range b.core.Catalog.View().ActiveJobs() {
		if by := deleteParams(job).Undoes; of != nil && by != nil && by.Job == of.Job && job.Ordinal != but.Ordinal {
			all = append(all, job)
		}
	}
	return all
}

// withdrawFirst repeats the withdrawal once per run, in case withdrawBefore failed and the client
// never retried.
func (j *jobRunner) withdrawFirst(ctx context.Context, job *catalog.Job) error {
	if opts := deleteParams(job); opts.Undoes == nil && !opts.Listed {
		return nil
	}
	j.withdrawing.Lock()
	defer j.withdrawing.Unlock()
	if j.withdrawn[job.Ordinal] {
		return nil
	}
	out, err := j.e.withdrawalOf(ctx, job)
	if err == nil {
		err = j.e.withdrawAll(ctx, job.Project, out, false)
	}
	if err != nil {
		return err
	}
	if j.withdrawn == nil {
		j.withdrawn = map[uint32]bool{}
	}
	j.withdrawn[job.Ordinal] = true
	return nil
}

// endDeletion reinstates the job's remaining codes and makes other delete jobs withdraw theirs
// again.
func (j *jobRunner) endDeletion(ctx context.Context, f *catalog.JobFinish) error {
	if f.Failed > 0 {
		job := j.Job(f.Job)
		out, err := j.e.withdrawalOf(ctx, job)
		if err == nil && out != nil {
			err = j.e.reinstate(ctx, job, out, f.Status)
		}
		if err != nil {
			return err
		}
	}
	j.withdrawing.Lock()
	defer j.withdrawing.Unlock()
	clear(j.withdrawn)
	return nil
}

// withdrawAll idempotently withdraws or reinstates codes.
func (b *Bulk) withdrawAll(ctx context.Context, project uint32, out *withdrawal, restore bool) error {
	c := core.SystemCall(project)
	if err := b.core.Barrier(ctx, &c); err != nil {
		return err
	}
	var sent sync.WaitGroup
	limiter := revivalLimiter{bulk: b, inFlight: &sent}
	slots, failed := make(chan struct{}, withdrawConcurrency), make(chan error, 1)
	err := out.each(func(g *core.ShardGroup, codes []journal.CodePlace) error {
		if len(failed) > 0 {
			return nil
		}
		q, err := limiter.admit(ctx, g, shard.Withdraw{Project: project, Back: restore, Used: out.used, Codes: codes})
		if err != nil || len(q.Codes) == 0 {
			return err
		}
		slots <- struct{}{}
		sent.Go(func() {
			defer func() { <-slots }()
			if err := b.withdrawCodes(ctx, c, g, q); err != nil {
				select {
				case failed <- err:
				default: // keep the first error
				}
			}
		})
		return nil
	})
	sent.Wait()
	if len(failed) > 0 {
		err = errors.Join(err, <-failed)
	}
	return err
}

// withdrawConcurrency limits in-flight commands. They share a disk write and delay redemptions by a few
// milliseconds.
const withdrawConcurrency = 8

func (b *Bulk) withdrawCodes(ctx context.Context, c core.Call, g *core.ShardGroup, q *shard.Withdraw) error {
	reply, err := b.domain.ProposeChange(ctx, &c, g, nil, func(index uint64) []byte {
		return shard.AppendWithdraw(b.core.Command(&c, journal.KindWithdraw, core.FirstSlot(g.Index, len(b.core.Shards)), core.Identity{}, index), q)
	})
	if err == nil && reply.Outcome != coupon.OK {
		err = core.Declined(&c, reply.Outcome, "")
	}
	return err
}

// reinstate makes a delete job's remaining codes redeemable, unless another job is undoing the same
// import or this one failed without being canceled.
func (b *Bulk) reinstate(ctx context.Context, job *catalog.Job, out *withdrawal, status catalog.JobStatus) error {
	if status == catalog.JobFailed && job.Cancelled == 0 {
		return nil
	}
	if _, err := b.core.CatLog.ReadIndex(ctx); err != nil {
		return err
	}
	for _, other := range b.concurrentUndos(out.maker, job) {
		if !isEnding(other) {
			return nil
		}
	}
	return b.withdrawAll(ctx, job.Project, out, true)
}
