package httpapi

import (
	"io"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
)

func pinRoutes(e *engine.Services) []route {
	return []route{
		// Support handles locked-out cardholders.
		{method: del, path: "/v1/vouchers/{code}/pin-wait", name: "vouchers.end_pin_wait", access: accessChange, area: staff.Goodwill, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: endPINWait},
		{method: get, path: "/v1/async-actions/{asyncActionId}/pins.csv", name: "async_actions.pins", access: accessRead, area: staff.Exports, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportPINsCSV},
	}
}

// endPINWait handles DELETE /v1/vouchers/{code}/pin-wait.
func endPINWait(x *exchange) error {
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Vouchers.EndPINWait(x.ctx, x.call, code))
}

// exportPINsCSV handles GET /v1/async-actions/{asyncActionId}/pins.csv, for card printers.
func exportPINsCSV(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	job, err := x.server.engine.Bulk.AsyncAction(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	if err := x.server.engine.Bulk.MayReadPINs(x.ctx, x.call, job.ID); err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="`+job.ID+`-pins.csv"`)
	x.http.Response.Header.Set(fasthttp.HeaderCacheControl, "no-store")
	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error {
		return st.server.engine.Bulk.PINsCSV(st.ctx, st.call, job.ID, sheet(w))
	})
}
