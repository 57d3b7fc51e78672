package bulk

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// CancelJob asynchronously stops a job on any node and returns it. Completed work remains, and
// unprocessed rows become rejects. A finished job is unaffected.
func (b *Bulk) CancelJob(ctx context.Context, c core.Call, id string) (*wire.AsyncAction, error) {
	core.CallerState(&c.Caller).Disk = core.DiskAllowFull // canceling frees the upload
	if err := errors.Join(b.domain.MayEdit(ctx, &c), b.core.CheckWritable(&c)); err != nil {
		return nil, core.AsWire(&c, err)
	}
	job, ok := b.core.Catalog.View().JobByID(c.Caller.Project, id)
	if !ok {
		return nil, core.Missing(&c, "async_action", id)
	}
	if job.Kind == wire.AsyncCampaignDelete {
		return nil, core.Fail(&c, wire.KeyNotSupported, "The campaign and its codes have already been deleted")
	}
	if job.Kind == wire.AsyncPromotionsUpdate {
		return nil, core.Fail(&c, wire.KeyNotSupported, "The plan is already in effect: undo it instead")
	}
	input := struct{ Cancel string }{id}
	if _, err := b.core.ChangeCatalog(ctx, &c, core.OpJob, input, &catalog.CancelJob{Project: job.Project, Job: job.Ordinal}); err != nil {
		return nil, err
	}
	b.Jobs.wake() // the job may be queued
	return b.renderJob(b.core.Catalog.View().Job(job.Ordinal)), nil
}
