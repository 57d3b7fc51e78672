package httpapi

import (
	"bytes"
	"context"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// listAudit handles GET /staff/v1/audit.
func listAudit(x *exchange) error {
	q := x.query()
	wanted := queries.AuditQuery{By: q.text("by"), Event: q.text("event"), Resource: q.text("resource"),
		After: q.instant("created_at[after]"), Before: q.instant("created_at[before]"), Cursor: q.text("cursor"),
		Limit: int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault))}
	return handleQuery(x, q, wanted, x.server.engine.Access.Audit)
}

// audit handles GET /audit?after=NUMBER on the ops port, returning hash-chained entries as JSON
// lines.
func (o *Ops) audit(ctx *fasthttp.RequestCtx) {
	after, err := ctx.QueryArgs().GetUint("after")
	if err != nil && len(ctx.QueryArgs().Peek("after")) > 0 {
		o.fail(ctx, wire.KeyInvalidQueryParams, "after must be an entry number")
		return
	}

	var lines [][]byte
	err = o.engine.Request(o.base, new(engine.Call), func(fresh context.Context) (err error) {
		lines, err = o.engine.Access.AuditRecords(fresh, uint64(max(after, 0)))
		return err
	})
	if err != nil {
		e, _ := toWireError(err)
		o.json(ctx, e.Code, &e)
		return
	}
	ctx.SetContentType("application/x-ndjson")
	for _, line := range lines {
		_, _ = ctx.Write(append(bytes.Clone(line), '\n')) // in-memory write
	}
}
