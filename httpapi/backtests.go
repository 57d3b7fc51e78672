package httpapi

import (
	"context"
	"io"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// backtestService is optional, because adding methods to Engine would break its implementations.
type backtestService interface {
	CreateBacktest(ctx context.Context, c engine.Call, campaign string, req *wire.BacktestRequest, orders io.Reader) (*wire.Backtest, error)
	Backtest(ctx context.Context, c engine.Call, id string) (*wire.Backtest, error)
	Backtests(ctx context.Context, c engine.Call, campaign string, p engine.Page) (*wire.List[wire.Backtest], error)
	CancelBacktest(ctx context.Context, c engine.Call, id string) (*wire.Backtest, error)
	BacktestCSV(ctx context.Context, c engine.Call, id string) (func(context.Context, io.Writer) error, error)
}

var _ backtestService = (*engine.Engine)(nil)

// backtestRoutes returns routes for which the engine also requires the right to read orders.
func backtestRoutes() []route {
	return []route{
		{method: post, path: "/v1/campaigns/{campaignId}/backtests", name: "backtests.create", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: createBacktest},
		{method: post, path: "/v1/campaigns/{campaignId}/backtests/upload", name: "backtests.upload", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyUploadCSV, handle: uploadBacktest, repeatable: []string{"map", "with"}},
		{method: post, path: "/v1/campaigns/{campaignId}/backtests/preview", name: "backtests.preview", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, dry: dryHarmless, priority: priorityNormal, body: bodyUploadCSV, handle: previewBacktestFile, repeatable: []string{"map"}},
		{method: get, path: "/v1/campaigns/{campaignId}/backtests", name: "backtests.list", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listBacktests},
		{method: get, path: "/v1/backtests/{backtestId}", name: "backtests.get", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: getBacktest},
		{method: post, path: "/v1/backtests/{backtestId}/cancel", name: "backtests.cancel", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: cancelBacktest},
		{method: get, path: "/v1/backtests/{backtestId}/orders.csv", name: "backtests.export", access: accessRead, area: staff.Offers, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportBacktest},
	}
}

// backtestTarget returns the service and the campaign or backtest ID in the path.
func (x *exchange) backtestTarget() (backtestService, string, error) {
	s, ok := x.server.engine.(backtestService)
	if !ok {
		return nil, "", reject(wire.KeyNotSupported, "This engine does not run backtests")
	}
	id, err := x.idParam()
	return s, id, err
}

func createBacktest(x *exchange) error {
	s, campaign, err := x.backtestTarget()
	if err != nil {
		return err
	}
	req, err := decode[wire.BacktestRequest, noResponse](x)
	if err != nil {
		return err
	}
	return x.respond(s.CreateBacktest(x.ctx, x.call, campaign, req, nil))
}

func uploadBacktest(x *exchange) error {
	s, campaign, err := x.backtestTarget()
	if err != nil {
		return err
	}
	q := x.query()
	req := &wire.BacktestRequest{From: dateOr(q.text("from"), q.instant("from")), To: dateOr(q.text("to"), q.instant("to")), Map: q.texts("map"),
		With: q.texts("with"), Seed: wire.Some(q.number("seed", 0, coupon.IntMax, 1)), Dates: q.oneOf("dates", wire.DatesDMY, wire.DatesMDY)}
	req.AutomaticPromotions = q.oneOf("automatic_promotions", "true", "false") == "true"
	if count := q.number("vouchers_count", 0, coupon.IntMax, -1); count >= 0 {
		req.VouchersCount = wire.Some(count)
	}
	if text := q.text("uptake_percent"); text != "" {
		var uptake wire.Percent
		if uptake.UnmarshalJSON([]byte(text)) != nil {
			q.fail(wire.KeyInvalidQueryParams, "uptake_percent", "uptake_percent must be a number with at most two decimals")
		}
		req.UptakePercent = wire.Some(uptake)
	}
	if q.err != nil {
		return q.err
	}
	var out *wire.Backtest
	err = x.readUpload(func(file io.Reader) (err error) {
		out, err = s.CreateBacktest(x.server.base, x.call, campaign, req, file)
		return err
	})
	return x.respond(out, err)
}

// dateOr leaves a date for the engine to resolve, since older projects read query dates in UTC.
func dateOr(text string, instant wire.Time) wire.Time {
	if t, err := wire.ParseDay(text); err == nil && t.IsDay() {
		return t
	}
	return instant
}

func listBacktests(x *exchange) error {
	s, _, err := x.backtestTarget()
	if err != nil {
		return err
	}
	q := x.query()
	return handleNestedQuery(x, q, q.page(), s.Backtests)
}

func getBacktest(x *exchange) error {
	s, id, err := x.backtestTarget()
	if err != nil {
		return err
	}
	return x.respond(s.Backtest(x.ctx, x.call, id))
}

func cancelBacktest(x *exchange) error {
	s, id, err := x.backtestTarget()
	if err != nil {
		return err
	}
	return x.respond(s.CancelBacktest(x.ctx, x.call, id))
}

func exportBacktest(x *exchange) error {
	s, id, err := x.backtestTarget()
	if err != nil {
		return err
	}
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	write, err := s.BacktestCSV(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="backtest.csv"`)
	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error { return write(st.ctx, sheet(w)) })
}
