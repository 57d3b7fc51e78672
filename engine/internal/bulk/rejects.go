package bulk

import (
	"context"
	"io"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

var rejectsHeader = []string{"row", "code", "reason", "details"}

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
