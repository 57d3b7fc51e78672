package bulk

import (
	"context"
	"io"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

var rejectsHeader = []string{"row", "code", "reason", "details"}

// mayReadDetails reports whether the caller may read why a job's rows failed. The texts can quote cells, so
// without the right to export that covers only products, and the caller's own files of codes.
func (b *Bulk) mayReadDetails(c *core.Call, job *catalog.Job) bool {
	switch {
	case b.hidesFailedRows(job):
		return false
	case c.Caller.May(staff.Exports, staff.Read):
		return true
	case job.Kind == wire.AsyncProductsImport, job.Kind == wire.AsyncSKUsImport:
		return c.Caller.May(staff.Products, staff.Read)
	case job.Kind == wire.AsyncVoucherImport, job.Kind == wire.AsyncCampaignImport:
		creator := domain.JobCreator(b.core.Catalog.View(), job.Ordinal)
		return creator != 0 && creator == b.core.Actor(c)
	}

	return false
}

// addDetails completes the failures that a job lists. Only recent jobs retain the details.
func (b *Bulk) addDetails(ctx context.Context, job *catalog.Job, failures []wire.AsyncFailure) error {
	if err := b.syncRejects(ctx, job); err != nil {
		return err
	}

	missing := map[int64]*wire.AsyncFailure{}
	for i := range failures {
		missing[failures[i].Row] = &failures[i]
	}

	return b.Jobs.Runner.Rejects(job.Ordinal, func(r jobs.Reject) bool {
		if failure := missing[r.Row]; failure != nil {
			failure.Details = r.Details
			delete(missing, r.Row)
		}

		return len(missing) > 0 && ctx.Err() == nil
	})
}

// RejectsCSV streams all of a job's rejected rows with their error keys; the job itself lists only
// the first 100. Only recent jobs retain them. If the whole job failed, row 0 has the reason.
func (b *Bulk) RejectsCSV(ctx context.Context, c core.Call, id string, w io.Writer) error {
	if err := b.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return err
	}
	v := b.core.Catalog.View()
	if err := core.StillAllowed(&c, v); err != nil {
		return err
	}
	job, ok := v.JobByID(c.Caller.Project, id)
	if !ok {
		return core.Missing(&c, "async_action", id)
	}
	if job.Kind == wire.AsyncPromotionsUpdate {
		return domain.WireError(&c, b.writeSkippedPromotions(job, w))
	}
	if err := b.syncRejects(ctx, job); err != nil {
		return core.Fail(&c, wire.KeyUnavailable, "The list of rejected rows is on an unreachable node. Try again later")
	}
	out := csvout.NewWriter(b.reports.WhileOpen(&c, w))
	if err := out.Write(rejectsHeader); err != nil {
		return core.AsWire(&c, err)
	}
	if job.Error != "" {
		reason, details, _ := strings.Cut(job.Error, ": ")
		_ = out.Write([]string{"0", "", reason, details}) // checked after Flush
	}
	hidden := b.hidesFailedRows(job)
	err := b.Jobs.Runner.Rejects(job.Ordinal, func(r jobs.Reject) bool {
		if ctx.Err() != nil {
			return false
		}
		if hidden {
			r.Code, r.Details = "", ""
		}
		// csvout.Writer keeps the first error; Flush below reports it.
		_ = out.Write([]string{strconv.FormatInt(r.Row, 10), r.Code, r.Reason, r.Details})
		return true
	})
	out.Flush()
	switch {
	case err != nil:
		return core.Fail(&c, wire.KeyInternalError, err.Error())
	case ctx.Err() != nil:
		return core.Fail(&c, wire.KeyUnavailable, ctx.Err().Error())
	case out.Error() != nil:
		return core.AsWire(&c, out.Error())
	}
	return nil
}
