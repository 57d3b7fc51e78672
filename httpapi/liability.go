package httpapi

import (
	"io"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

func liabilityRoutes(e *engine.Services) []route {
	return []route{
		{method: get, path: "/v1/liability/cards", name: "liability.cards", access: accessRead, area: staff.Liability, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOwedCards},
		{method: get, path: "/v1/liability/cards.csv", name: "liability.export", access: accessRead, area: staff.Liability, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportOwedCards},
		{method: get, path: "/v1/discount-costs", name: "discount_costs", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: getDiscountCosts},
		{method: get, path: "/v1/orders/{orderId}/changes", name: "orders.changes", access: accessRead, area: staff.Redemptions, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listOrderChanges},
	}
}

// seesListedCodes reports whether the caller may list unmasked codes. A checkout key sees only
// those it submits.
func (x *exchange) seesListedCodes() bool {
	return !x.redaction.codes && x.call.Caller.May(staff.Codes, staff.Read)
}

// listOwedCards handles GET /v1/liability/cards.
func listOwedCards(x *exchange) error {
	q := x.query()
	filter := queries.OwedCardsQuery{Campaign: q.text("campaign"), To: q.instant("to"), Cursor: q.text("cursor"),
		Limit: int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault))}
	x.redaction.codes = !x.seesListedCodes()
	return handleQuery(x, q, filter, x.server.engine.Reports.OwedCards)
}

// exportOwedCards handles GET /v1/liability/cards.csv.
func exportOwedCards(x *exchange) error {
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	q := x.query()
	filter := queries.OwedCardsQuery{Campaign: q.text("campaign"), To: q.instant("to"), Limit: 1}
	if q.err != nil {
		return q.err
	}
	if !x.seesListedCodes() {
		filter.Mask = lastFour
	}
	// Fail early: the status cannot change once streaming starts.
	if _, err := x.server.engine.Reports.OwedCards(x.ctx, x.call, filter); err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="gift-cards.csv"`)
	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error {
		return st.server.engine.Reports.OwedCardsCSV(st.ctx, st.call, filter, sheet(w))
	})
}

// getDiscountCosts handles GET /v1/discount-costs.
func getDiscountCosts(x *exchange) error {
	q := x.query()
	report := queries.ReportQuery{From: q.text("from"), To: q.text("to"), Search: q.text("search"), Order: q.text("order")}

	if q.args.Has("limit") { // reading it makes the request a list, which rejects unknown filters
		report.Limit = int(q.number("limit", 1, coupon.ListLimitMax, 0))
		report.Number = int(q.number("page", 1, pageNumberMax, 1))
	}

	return handleQuery(x, q, report, x.server.engine.Reports.DiscountCosts)
}

// listOrderChanges handles GET /v1/orders/{orderId}/changes.
func listOrderChanges(x *exchange) error {
	order, err := x.idParam()
	if err != nil {
		return err
	}
	return wholeList(x, x.query(), func() (*wire.List[wire.OrderChanged], error) {
		return x.server.engine.Orders.OrderChanges(x.ctx, x.call, order)
	})
}
