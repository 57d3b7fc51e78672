package bulk

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Who deletes many codes is answered when none of them redeems any more (P7). To delete them takes a record each, for
// which a full memory may have no room before a day has passed. So they are withdrawn first, which takes nothing, and the
// job deletes them as room comes. What the job leaves, since it is cancelled or somebody was given a code meanwhile, is
// given back at its end.
//
// An undone import leaves the codes that somebody uses already, and they are not withdrawn. A deletion of all that match
// takes those, too.

// outgoing are the codes that a job deletes, and that are out of use until then.
type outgoing struct {
	of   *jobs.Maker // what made them, if an import is undone
	used bool        // also those that somebody uses
	each func(see seeCodes) error
}

// seeCodes gets some codes of a shard, up to coupon.ImportChunkCodesMax. They are its own.
type seeCodes func(*core.ShardGroup, []shard.CodePlace) error

// outgoingOf is nil for other jobs, and for those that an earlier version began: their codes work until they are deleted.
func (e *Bulk) outgoingOf(ctx context.Context, job *catalog.Job) (*outgoing, error) {
	how := howToDelete(job)
	switch {
	case how.Undoes != nil:
		return &outgoing{of: how.Undoes, each: func(see seeCodes) error {
			return e.eachChunk(how.Undoes, func(g *core.ShardGroup, _ uint32, codes []shard.CodePlace) error { return see(g, codes) })
		}}, nil
	case !how.Listed:
		return nil, nil
	}
	// The list is read once: it may have gone when its codes are given back.
	listed := make([][]shard.CodePlace, len(e.core.Shards))
	p := e.core.Catalog.View().Project(job.Project)
	err := e.Jobs.Runner.EachRow(ctx, job, func(row *jobs.Row) error {
		id, ok := e.core.Secret.ParseID(coupon.PrefixVoucher, row.Cells[0])
		if at := e.offers.Place(p, id); ok && at.Known {
			listed[at.Group.Index] = append(listed[at.Group.Index], shard.CodePlace{Slot: at.Query.Slot, Ordinal: at.Query.Ordinal})
		}
		return nil
	})
	return &outgoing{used: true, each: func(see seeCodes) error {
		for i, all := range listed {
			for codes := range slices.Chunk(all, coupon.ImportChunkCodesMax) {
				if err := see(e.core.Shards[i], codes); err != nil {
					return err
				}
			}
		}
		return nil
	}}, err
}

// howToDelete has Undoes or Listed where the codes of a job are out of use until it deletes them.
func howToDelete(job *catalog.Job) (how jobs.ImportParams) {
	if job == nil || job.Kind != wire.AsyncVouchersUndo && job.Kind != wire.AsyncVouchersMatchingDelete || json.Unmarshal(job.Params, &how) != nil {
		return jobs.ImportParams{}
	}
	return how
}

// withdrawBefore takes the codes of a job that is there out of use, before its caller is answered. An error leaves it
// unknown, and the same request goes on: the job is there.
func (e *Bulk) withdrawBefore(ctx context.Context, c *core.Call, id string) error {
	unknown := func(err error) error {
		e.core.Log.Warn("not all codes of a delete job are withdrawn yet", "job", id, "error", err)
		return core.Fail(c, wire.KeyOutcomeUnknown, "Retry with the same idempotency key")
	}
	job, err := e.currentJob(ctx, c, id)
	if err != nil {
		return unknown(err)
	}
	if isEnding(job) {
		return nil
	}
	if !e.core.IsAlone() && howToDelete(job).Listed { // another node may have been asked first
		if err := e.newestSpooled(ctx, job.Spool, 0); err != nil {
			return unknown(err)
		}
	}
	out, err := e.outgoingOf(ctx, job)
	if err != nil {
		return unknown(err)
	}
	if out == nil {
		return nil
	}
	for _, other := range e.undoing(out.of, job) {
		if isEnding(other) { // and gives back what this one takes
			return core.Fail(c, wire.KeyOutcomeUnknown, "An undo of the same import is being canceled. Retry with the same idempotency key")
		}
	}
	if err := e.withdrawAll(ctx, job.Project, out, false); err != nil {
		return unknown(err)
	}
	if job, err = e.currentJob(ctx, c, id); err == nil && isEnding(job) { // it may have given back what was taken after that
		err = e.giveBack(ctx, job, out, job.Status)
	}
	if err != nil {
		return unknown(err)
	}
	return nil
}

func (e *Bulk) currentJob(ctx context.Context, c *core.Call, id string) (*catalog.Job, error) {
	if _, err := e.core.CatLog.ReadIndex(ctx); err != nil {
		return nil, err
	}
	job, ok := e.core.Catalog.View().JobByID(c.Caller.Project, id)
	if !ok {
		return nil, core.Missing(c, "async_action", id)
	}
	return job, nil
}

// isEnding reports a job that gives back what it has not deleted, or has done so.
func isEnding(job *catalog.Job) bool { return job.Status.Finished() || job.Cancelled != 0 }

// undoing returns the other jobs that undo the same import.
func (e *Bulk) undoing(of *jobs.Maker, but *catalog.Job) (all []*catalog.Job) {
	for _, job := range e.core.Catalog.View().ActiveJobs() {
		if by := howToDelete(job).Undoes; of != nil && by != nil && by.Job == of.Job && job.Ordinal != but.Ordinal {
			all = append(all, job)
		}
	}
	return all
}

// withdrawFirst is withdrawBefore for a job that begins to delete: who has put it may have got no answer, and never asked
// again. Each start does it once.
func (j *jobRunner) withdrawFirst(ctx context.Context, job *catalog.Job) error {
	if how := howToDelete(job); how.Undoes == nil && !how.Listed {
		return nil
	}
	j.withdrawing.Lock()
	defer j.withdrawing.Unlock()
	if j.withdrawn[job.Ordinal] {
		return nil
	}
	out, err := j.e.outgoingOf(ctx, job)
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

// endDeletion gives back what a job has left. Others may be there to delete some of these codes: they take them again.
func (j *jobRunner) endDeletion(ctx context.Context, f *catalog.JobFinish) error {
	if f.Failed > 0 {
		job := j.Job(f.Job)
		out, err := j.e.outgoingOf(ctx, job)
		if err == nil && out != nil {
			err = j.e.giveBack(ctx, job, out, f.Status)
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

// withdrawAll takes codes out of use, or gives them back. It may be repeated.
func (e *Bulk) withdrawAll(ctx context.Context, project uint32, out *outgoing, back bool) error {
	c := core.OwnCall(project)
	if err := e.seeAllMade(ctx, &c); err != nil {
		return err
	}
	var sent sync.WaitGroup
	places, failed := make(chan struct{}, withdrawnAtOnce), make(chan error, 1)
	err := out.each(func(g *core.ShardGroup, codes []shard.CodePlace) error {
		if len(failed) > 0 {
			return nil
		}
		q := &shard.Withdraw{Project: project, Back: back, Used: out.used, Codes: codes}
		places <- struct{}{}
		sent.Go(func() {
			defer func() { <-places }()
			if err := e.withdrawCodes(ctx, c, g, q); err != nil {
				select {
				case failed <- err:
				default: // the first one is enough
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

// seeAllMade waits until this node has every code that a finished job made: its shards may be behind the others'.
func (e *Bulk) seeAllMade(ctx context.Context, c *core.Call) error {
	for _, g := range e.core.Shards {
		if err := e.core.Current(ctx, c, g.Log); err != nil {
			return err
		}
	}
	return nil
}

// withdrawnAtOnce is how many commands are on their way together: they share a write to the disk, and take a
// redemption behind them a few milliseconds.
const withdrawnAtOnce = 8

func (e *Bulk) withdrawCodes(ctx context.Context, c core.Call, g *core.ShardGroup, q *shard.Withdraw) error {
	reply, err := e.offers.ProposeChange(ctx, &c, g, nil, func(index uint64) []byte {
		return shard.AppendWithdraw(e.core.Command(&c, shard.KindWithdraw, core.FirstSlot(g.Index, len(e.core.Shards)), core.Identity{}, index), q)
	})
	if err == nil && reply.Outcome != coupon.OK {
		err = core.Refused(&c, reply.Outcome, "")
	}
	return err
}

// giveBack lets those codes redeem again that a job to delete them leaves, unless another one undoes the same import. One that
// has failed by itself leaves them out of use: nobody has said that they are wanted.
func (e *Bulk) giveBack(ctx context.Context, job *catalog.Job, out *outgoing, status catalog.JobStatus) error {
	if status == catalog.JobFailed && job.Cancelled == 0 {
		return nil
	}
	if _, err := e.core.CatLog.ReadIndex(ctx); err != nil {
		return err
	}
	for _, other := range e.undoing(out.of, job) {
		if !isEnding(other) {
			return nil
		}
	}
	return e.withdrawAll(ctx, job.Project, out, true)
}
