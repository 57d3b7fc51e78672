package bulk

import (
	"context"
	"errors"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// keepsRows reports whether a bulk change is recent enough to have its file.
func (b *Bulk) keepsRows(job *catalog.Job) bool {
	recent := b.core.Catalog.View().FinishedJobs(job.Kind, jobs.UndoableMax)

	return slices.ContainsFunc(recent, func(other *catalog.Job) bool { return other.Ordinal == job.Ordinal })
}

func (b *Bulk) listsDeleted(job *catalog.Job) bool {
	return job.Kind == wire.AsyncVouchersMatchingDelete && job.Created > 0 && b.keepsRows(job)
}

// DeletedCSV returns a function that writes the codes that a bulk deletion deleted.
func (b *Bulk) DeletedCSV(ctx context.Context, c core.Call, id string) (func(context.Context, io.Writer) error, error) {
	v, project, err := b.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	job, found := v.JobByID(project.Ordinal, id)
	if !found {
		return nil, core.Missing(&c, "async_action", id)
	}

	if err := b.checkDeletedList(ctx, &c, job); err != nil {
		return nil, err
	}

	b.domain.Audit(ctx, &c, "code_list.exported", job.ID)

	return func(ctx context.Context, w io.Writer) error {
		return domain.WireError(&c, b.writeDeleted(ctx, project, job, b.reports.WhileOpen(&c, w)))
	}, nil
}

// checkDeletedList ensures that this node has the job's file. Releases up to v1.7.0 did not keep it.
func (b *Bulk) checkDeletedList(ctx context.Context, c *core.Call, job *catalog.Job) error {
	errMissing := core.Fail(c, wire.KeyNotFound, "The job has no list of deleted codes")
	if !b.listsDeleted(job) {
		return errMissing
	}

	if !b.core.IsStandalone() {
		if err := b.syncSpooled(ctx, job.Spool, 0); err != nil {
			return core.Fail(c, wire.KeyUnavailable, "The list of deleted codes is on an unreachable node. Try again later")
		}
	}

	file, err := b.Jobs.Runner.Standing(job.Spool, 0)
	if err != nil {
		return core.AsWire(c, err)
	}

	if file.Bytes == 0 {
		return errMissing
	}

	return nil
}

// writeDeleted omits the codes that still exist, because their rows failed or the job was canceled.
func (b *Bulk) writeDeleted(ctx context.Context, project *catalog.Project, job *catalog.Job, w io.Writer) error {
	out := csvout.NewWriter(w, "Code")
	if err := out.Write([]string{"Code"}); err != nil {
		return err
	}

	var l shard.Look

	err := b.Jobs.Runner.EachRow(ctx, job, func(row *jobs.Row) error {
		id, code := row.Cells[0], row.Cells[1]

		r := b.domain.Resolve(project, id, nil)
		if err := r.Lookup(&l); err != nil {
			return err
		}

		if l.View.Found && !b.domain.IsDeleted(&l.View) {
			return nil
		}

		return out.Write([]string{code})
	})
	out.Flush()

	return errors.Join(err, out.Error())
}
