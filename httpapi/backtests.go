package httpapi

import (
	"io"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// backtestRoutes returns routes for which the engine also requires the right to read orders.
func backtestRoutes(e *engine.Services) []route {
	return []route{
		{method: post, path: "/v1/campaigns/{campaignId}/backtests", name: "backtests.create", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: createBacktest},
		{method: post, path: "/v1/campaigns/{campaignId}/backtests/upload", name: "backtests.upload", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyUploadCSV, handle: uploadBacktest, repeatable: []string{"map", "with"}},
		{method: post, path: "/v1/campaigns/{campaignId}/backtests/preview", name: "backtests.preview", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, dry: dryHarmless, priority: priorityNormal, body: bodyUploadCSV, handle: previewBacktestFile, repeatable: []string{"map"}},
		{method: get, path: "/v1/campaigns/{campaignId}/backtests", name: "backtests.list", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listBacktests},
		{method: get, path: "/v1/backtests/{backtestId}", name: "backtests.get", access: accessRead, area: staff.Offers, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Backtests.Backtest)},
		{method: post, path: "/v1/backtests/{backtestId}/cancel", name: "backtests.cancel", access: accessChange, area: staff.Offers, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: byID(e.Backtests.CancelBacktest)},
		{method: get, path: "/v1/backtests/{backtestId}/orders.csv", name: "backtests.export", access: accessRead, area: staff.Offers, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportBacktest},
	}
}

func createBacktest(x *exchange) error {
	campaign, err := x.idParam()
	if err != nil {
		return err
	}
	req, err := decode[wire.BacktestRequest, noResponse](x)
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Backtests.CreateBacktest(x.ctx, x.call, campaign, req, nil))
}

func uploadBacktest(x *exchange) error {
	campaign, err := x.idParam()
	if err != nil {
		return err
	}
	q := x.query()
	req := &wire.BacktestRequest{From: dateOr(q.text("from"), q.instant("from")), To: dateOr(q.text("to"), q.instant("to")), Map: q.texts("map"),
		With: q.texts("with"), Seed: wire.Some(q.number("seed", 0, money.IntMax, 1)), Dates: q.oneOf("dates", wire.DatesDMY, wire.DatesMDY)}
	req.AutomaticPromotions = q.oneOf("automatic_promotions", "true", "false") == "true"
	if count := q.number("vouchers_count", 0, money.IntMax, -1); count >= 0 {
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
		out, err = x.server.engine.Backtests.CreateBacktest(x.ctx, x.call, campaign, req, file)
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
	q := x.query()
	return handleNestedQuery(x, q, q.page(), x.server.engine.Backtests.Backtests)
}

func exportBacktest(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	q := x.query()
	amounts := q.oneOf("amounts", wire.AmountsMinor, wire.AmountsMajor)
	if q.err != nil {
		return q.err
	}
	write, err := x.server.engine.Backtests.BacktestCSV(x.ctx, x.call, id, amounts)
	if err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="backtest.csv"`)
	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error { return write(st.ctx, sheet(w)) })
}
