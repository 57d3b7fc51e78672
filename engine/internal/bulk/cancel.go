package bulk

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// CancelJob asks that a job begins nothing more, and shows it. What it has done stays done; what it has
// not is in its list of rejects once it is over, a moment later. A job that is over stays as it is. It
// may run on any node.
func (e *Bulk) CancelJob(ctx context.Context, c core.Call, id string) (*wire.AsyncAction, error) {
	core.Proof(&c.Caller).Space = core.SpaceGiven // of its upload
	if err := errors.Join(e.offers.MayEdit(ctx, &c), e.core.MayChange(&c)); err != nil {
		return nil, core.AsWire(&c, err)
	}
	job, ok := e.core.Catalog.View().JobByID(c.Caller.Project, id)
	if !ok {
		return nil, core.Missing(&c, "async_action", id)
	}
	if job.Kind == wire.AsyncCampaignDelete {
		return nil, core.Fail(&c, wire.KeyNotSupported, "The campaign and its codes have already been deleted")
	}
	said := struct{ Cancel string }{id}
	if _, err := e.core.ChangeCatalog(ctx, &c, core.OpJob, said, &catalog.CancelJob{Project: job.Project, Job: job.Ordinal}); err != nil {
		return nil, err
	}
	e.Jobs.wake() // it may wait for its turn
	return e.renderJob(e.core.Catalog.View().Job(job.Ordinal)), nil
}
