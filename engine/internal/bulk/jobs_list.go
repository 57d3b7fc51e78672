package bulk

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// AsyncAction reads a job.
func (b *Bulk) AsyncAction(ctx context.Context, c core.Call, id string) (*wire.AsyncAction, error) {
	if err := b.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	v := b.core.Catalog.View()
	if err := core.StillAllowed(&c, v); err != nil {
		return nil, err
	}
	job, ok := v.JobByID(c.Caller.Project, id)
	if !ok {
		return nil, core.Missing(&c, "async_action", id)
	}

	out := b.renderJob(job)
	if job.Status.Finished() && len(job.Failures) > 0 && b.mayReadDetails(&c, job) {
		if err := b.addDetails(ctx, job, out.Result.Failed); err != nil {
			b.core.WarnThrottled("job-details", "failed to read why the rows of a job failed", "job", job.ID, "error", err)
		}
	}

	return out, nil
}

func (b *Bulk) isUndoable(job *catalog.Job) bool {
	if !job.Status.Finished() || job.Created == 0 {
		return false
	}
	switch job.Kind {
	case wire.AsyncVoucherImport, wire.AsyncCampaignImport, wire.AsyncGenerate:
		return true
	case wire.AsyncPromotionsUpdate:
		return b.plans.CanUndo(job)
	case wire.AsyncVouchersMatching:
		return b.keepsRows(job)
	}
	return false
}

// undoneAt returns when the job was undone, or 0.
func (b *Bulk) undoneAt(job *catalog.Job) (at int64) {
	if job.Kind == wire.AsyncPromotionsUpdate {
		return b.plans.UndoneAt(job)
	}
	for _, undo := range b.core.Catalog.View().FinishedJobs(wire.AsyncVouchersUndo, importsComparedMax) {
		if undo.Project != job.Project || undo.Ordinal < job.Ordinal || undo.Status != catalog.JobDone {
			continue
		}
		if undone := deleteParams(undo).Undoes; undone != nil && undone.Job == job.Ordinal {
			at = undo.FinishedAt
		}
	}
	return at
}

// AsyncActions lists jobs.
func (b *Bulk) AsyncActions(ctx context.Context, c core.Call, page queries.Page) (*wire.List[wire.AsyncAction], error) {
	v, p, err := b.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	return lists.ListCatalog(ctx, b.lists, &c, p, page, &lists.CatalogList[catalog.Job, wire.AsyncAction]{
		Shape: lists.ShapeOf[wire.AsyncAction]("job", wire.ListAsyncActions), Query: catalog.Query[catalog.Job]{Project: p.Ordinal},
		List: v.ListJobs, Ordinal: func(o *catalog.Job) uint32 { return o.Ordinal },
		Render: func(o *catalog.Job) wire.AsyncAction { return *b.renderJob(o) }})
}

func (b *Bulk) renderJob(j *catalog.Job) *wire.AsyncAction {
	out := &wire.AsyncAction{ID: j.ID, Type: j.Kind, Status: string(j.Status), OperationStatus: wire.OperationUnknown,
		CreatedAt: wire.Time(j.EnqueuedAt), UpdatedAt: wire.Time(j.UpdatedAt), CancelledAt: wire.Time(j.Cancelled), Object: "async_action"}
	switch j.Kind {
	case wire.AsyncCampaignDelete, wire.AsyncVouchersUndo, wire.AsyncVouchersMatchingDelete:
		out.Type = wire.AsyncVouchersDelete
	case wire.AsyncPromotionsUpdate:
		out.Type, out.PromotionPlan = wire.AsyncCampaignUpdate, true
	case wire.AsyncHistoryImport:
		out.Type = wire.AsyncOrdersImport
	case wire.AsyncVouchersMatching:
		out.Type = wire.AsyncVouchersUpdate
	}
	out.CanUndo, out.ListsDeleted, out.Campaign = b.isUndoable(j), b.listsDeleted(j), b.campaignOfJob(j)
	if out.File, _ = jobs.KeptOf(j); out.CanUndo {
		out.UndoneAt = wire.Time(b.undoneAt(j))
	}
	if open := jobs.QuestionsOf(j); len(open) > 0 {
		out.Questions = &open
	}
	if until := pinsUntil(j); until > b.core.Clock.UnixMilli() {
		out.PINsUntil = wire.Time(until)
	}
	switch out.Status {
	case wire.AsyncDone:
		out.OperationStatus = wire.OperationSuccess
	case wire.AsyncFailed:
		out.OperationStatus = wire.OperationFailed
	}
	created, failed := j.Created, j.Failed
	if !j.Status.Finished() {
		created, failed = b.jobCounts(j)
		out.ProcessingTime = max(0, b.core.Clock.UnixMilli()-j.EnqueuedAt)
		if j.Total > 0 {
			out.Progress = min(99, (created+failed)*100/j.Total)
		}
		out.WaitsFor = b.Jobs.Runner.Waits(j.ID)
		return out
	}
	out.Progress, out.ProcessingTime = 100, j.FinishedAt-j.EnqueuedAt
	out.Result = &wire.AsyncResult{Message: j.Error, DoneCount: created, FailedCount: failed,
		Requested: wire.Some(j.Total), Failed: []wire.AsyncFailure{}, FailedTruncated: failed > int64(len(j.Failures))}
	hidden := b.hidesFailedRows(j)
	for _, f := range j.Failures {
		if hidden {
			f.Code = ""
		}
		out.Result.Failed = append(out.Result.Failed, wire.AsyncFailure{Code: f.Code, Row: f.Row, Reason: f.Reason})
	}
	return out
}

// campaignOfJob returns the name of the job's target campaign or its only new campaign.
func (b *Bulk) campaignOfJob(j *catalog.Job) string {
	ordinal := j.Campaign
	if ordinal == 0 && len(j.Made) == 1 {
		ordinal = j.Made[0]
	}
	if campaign := b.core.Catalog.View().Campaign(ordinal); campaign != nil {
		return campaign.Name
	}
	return ""
}

// jobCounts sums a running job's progress across shards.
func (b *Bulk) jobCounts(j *catalog.Job) (created, failed int64) {
	for _, g := range b.core.Shards {
		if info, ok := g.State.Job(uint64(j.Ordinal)); ok {
			created += int64(info.Created)
			failed += int64(info.Failed)
		}
	}
	return max(created, j.Created), max(failed, j.Failed)
}
