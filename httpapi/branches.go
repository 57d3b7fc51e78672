package httpapi

import (
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
)

func branchRoutes(e *engine.Services) []route {
	return []route{
		{method: post, path: "/v1/branches", name: "branches.put", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.PutBranch)},
		{method: get, path: "/v1/branches", name: "branches.list", access: accessRead, area: staff.Project, data: dataNone, priority: priorityReport, body: bodyNone, handle: paged(e.Campaigns.Branches)},
		{method: get, path: "/v1/branches/{branchId}", name: "branches.get", access: accessRead, area: staff.Project, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Campaigns.Branch)},
		{method: put, path: "/v1/branches/{branchId}", name: "branches.update", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.PutBranch)},
		// A register references API keys and team members.
		{method: post, path: "/v1/tills", name: "tills.put", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.PutTill)},
		{method: get, path: "/v1/tills", name: "tills.list", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: paged(e.Campaigns.Tills)},
		{method: get, path: "/v1/tills/{tillId}", name: "tills.get", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityNormal, body: bodyNone, handle: byID(e.Campaigns.Till)},
		{method: put, path: "/v1/tills/{tillId}", name: "tills.update", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Campaigns.PutTill)},

		{method: get, path: "/v1/campaigns/{campaignId}/branches", name: "campaigns.branches", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: byID(e.Campaigns.BranchBudgets)},
		{method: get, path: "/v1/day-sums", name: "day_sums.get", access: accessRead, area: staff.Liability, data: dataMasked, priority: priorityReport, body: bodyNone, handle: getDaySums},
		{method: get, path: "/v1/day-sums.csv", name: "day_sums.export", access: accessRead, area: staff.Liability, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportDaySums},
		{method: get, path: "/v1/till/day", name: "till.day", access: accessRead, area: staff.Redeem, data: dataMasked, priority: priorityReport, body: bodyNone, handle: withoutInput(e.Reports.TillDay)},
		{method: get, path: "/v1/till/sales/{orderId}", name: "till.sale", access: accessRead, area: staff.RollBack, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: byID(e.Orders.SaleReceipt)},
		{method: post, path: "/v1/till/promotions", name: "till.promotions", access: accessRead, area: staff.Try, data: dataMasked, dry: dryHarmless, priority: priorityBrowse, body: bodyJSON, handle: selectStorePromotions},
	}
}

// getDaySums handles GET /v1/day-sums.
func getDaySums(x *exchange) error {
	q := x.query()
	return handleQuery(x, q, q.text("date"), x.server.engine.Reports.DaySums)
}

// exportDaySums handles GET /v1/day-sums.csv.
func exportDaySums(x *exchange) error {
	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}
	q := x.query()
	date := q.text("date")
	if q.err != nil {
		return q.err
	}
	sums, err := x.server.engine.Reports.DaySums(x.ctx, x.call, date)
	if err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="day-sums-`+sums.Date+`.csv"`)
	x.http.SetContentType(contentCSV)
	return sums.WriteCSV(sheet(x.http))
}
