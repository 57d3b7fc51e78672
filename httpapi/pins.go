package httpapi

import (
	"context"
	"io"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

type pinKeeper interface {
	EndPINWait(ctx context.Context, c engine.Call, code string) (*wire.Voucher, error)
	MayReadPINs(ctx context.Context, c engine.Call, job string) error
	// PINsCSV writes the PINs that a job has drawn to w as it reads the codes.
	PINsCSV(ctx context.Context, c engine.Call, job string, w io.Writer) error
}

func pinRoutes() []route {
	return []route{
		// Its area is that of support, whom the owner of a card calls.
		{method: del, path: "/v1/vouchers/{code}/pin-wait", name: "vouchers.end_pin_wait", access: accessChange, area: staff.Goodwill, body: bodyNone, handle: endPINWait},
		{method: get, path: "/v1/async-actions/{asyncActionId}/pins.csv", name: "async_actions.pins", access: accessRead, area: staff.Exports, body: bodyNone, handle: exportPINsCSV},
	}
}

// endPINWait is DELETE /v1/vouchers/{code}/pin-wait.
func endPINWait(x *exchange) error {
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	return x.answer(x.server.engine.EndPINWait(x.ctx, x.call, code))
}

// exportPINsCSV is GET /v1/async-actions/{asyncActionId}/pins.csv: the list for who prints the cards.
func exportPINsCSV(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	job, err := x.server.engine.AsyncAction(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	if err := x.server.engine.MayReadPINs(x.ctx, x.call, job.ID); err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="`+job.ID+`-pins.csv"`)
	x.http.Response.Header.Set(fasthttp.HeaderCacheControl, "no-store")
	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error {
		return st.server.engine.PINsCSV(st.ctx, st.call, job.ID, sheet(w))
	})
}
