package bulk

import (
	"context"
	"encoding/json"
	"io"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Generated PINs are never written to a file. They are derived from the job and the card's salt
// (coupon.Secret.DrawnPIN), so downloads are repeatable on any node.

// pinRetention is how long PINs are available after a job finishes. It equals the idempotency window.
const pinRetention = coupon.KeyMemoryMillis * time.Millisecond

// DrawPIN satisfies jobs.Host.
func (j *jobRunner) DrawPIN(job *catalog.Job) coupon.PIN {
	return j.e.core.Secret.DrawPIN(j.e.drawnBy(job))
}

func (b *Bulk) drawnBy(job *catalog.Job) coupon.Hash {
	return b.core.KeyHash(job.Project, core.OpJob, job.ID)
}

// pinsUntil returns the download deadline, or 0 if the job is running or generated no PINs.
func pinsUntil(job *catalog.Job) int64 {
	var p jobs.GenerateParams
	if job.Kind != wire.AsyncGenerate || job.FinishedAt == 0 || json.Unmarshal(job.Params, &p) != nil || !p.Voucher.DrawPIN {
		return 0
	}
	return job.FinishedAt + pinRetention.Milliseconds()
}

// drawPINError rejects draw_pin in a row, since no response could return the PIN.
func drawPINError(c *core.Call) error {
	return core.Field(c, wire.KeyNotSupported, "draw_pin", "is only for generated codes and single codes. In an import, provide each PIN as pin")
}

// PINsCSV streams the codes and PINs that a job generated, omitting cards since deleted or given a
// new PIN.
func (b *Bulk) PINsCSV(ctx context.Context, c core.Call, id string, w io.Writer) error {
	p, job, err := b.jobWithPINs(ctx, &c, id)
	if err != nil {
		return err
	}
	b.domain.Audit(ctx, &c, "pin_list.exported", job.ID)
	if err := b.customers.AwaitViews(ctx); err != nil {
		return domain.ViewError(&c, err)
	}
	out, by := csvout.NewWriter(b.reports.WhileOpen(&c, w), "Code"), b.drawnBy(job)
	if err := out.Write([]string{"Code", "PIN"}); err != nil {
		return core.AsWire(&c, err)
	}
	return b.writeCodes(ctx, &c, p, views.CodeQuery{Project: p.Ordinal, Campaign: job.Campaign}, out, func(code *tables.CodeView) ([]string, error) {
		if pin, ok := b.core.Secret.DrawnPIN(by, code.PIN); ok && !code.Deleted {
			return []string{string(code.Code), pin}, nil
		}
		return nil, nil
	})
}

// MayReadPINs runs the checks of PINsCSV, so that errors can be reported before a download starts.
func (b *Bulk) MayReadPINs(ctx context.Context, c core.Call, id string) error {
	_, _, err := b.jobWithPINs(ctx, &c, id)
	return err
}

func (b *Bulk) jobWithPINs(ctx context.Context, c *core.Call, id string) (*catalog.Project, *catalog.Job, error) {
	if err := b.core.Admit(ctx, c, core.RoleUser); err != nil {
		return nil, nil, err
	}
	v, p, err := b.lists.BeginList(ctx, c)
	if err != nil {
		return nil, nil, err
	}
	job, ok := v.JobByID(p.Ordinal, id)
	if !ok {
		return nil, nil, core.Missing(c, "async_action", id)
	}
	switch until := pinsUntil(job); {
	case !domain.CanGrantValue(c):
		err = core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot create cards with a balance or read PINs")
	case job.FinishedAt == 0:
		err = core.Fail(c, wire.KeyNotFound, "The job is still running. Its PINs are available when it finishes")
	case until == 0:
		err = core.Fail(c, wire.KeyNotFound, "The job generated no PINs: generate codes with draw_pin")
	case b.core.Clock.UnixMilli() >= until:
		err = core.Fail(c, wire.KeyNotFound, "The PINs were available until "+coupon.FormatInstant(until)+". Undo the job and generate new codes")
	}
	return p, job, err
}
