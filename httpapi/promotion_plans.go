package httpapi

import (
	"io"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// planRoutes avoids /v1/promotions, where the next segment can be a campaign's name.
func planRoutes(e *engine.Services) []route {
	return []route{
		{method: post, path: "/v1/promotion-plans/importCSV", name: "promotion_plans.import_csv", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyUploadCSV, handle: importPlan, repeatable: []string{"map"}},
		{method: get, path: "/v1/promotion-plans/export.csv", name: "promotion_plans.export", access: accessRead, area: staff.Offers, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportPlan},
		{method: post, path: "/v1/promotion-plans/bulk/preview", name: "promotion_plans.preview", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, dry: dryHarmless, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Plans.PreviewPromotionsChange), scans: true},
		{method: post, path: "/v1/promotion-plans/bulk/matching", name: "promotion_plans.matching", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, dry: dryHandled, priority: priorityNormal, body: bodyJSON, handle: changePromotions, scans: true},
		{method: get, path: "/v1/promotion-plans/{planId}", name: "promotion_plans.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: byID(e.Plans.PromotionPlan), scans: true},
		{method: get, path: "/v1/promotion-plans/{planId}/results", name: "promotion_plans.results", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: byID(e.Plans.PromotionPlanResults), scans: true},
		{method: post, path: "/v1/promotion-plans/{planId}/apply", name: "promotion_plans.apply", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: byID(e.Bulk.ApplyPromotionPlan), scans: true},
		{method: post, path: "/v1/promotion-plans/{planId}/undo", name: "promotion_plans.undo", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyNone, handle: undoPlan, scans: true},
	}
}

func importPlan(x *exchange) error {
	q := x.query()
	req := &wire.PlanImport{Map: q.texts("map"), Selection: q.text("selection"), Name: q.text("name")}

	if q.err != nil {
		return q.err
	}

	var response any

	err := x.readUpload(func(file io.Reader) (err error) {
		req.FileName = x.fileName

		if x.dry {
			response, err = x.server.engine.Bulk.PreviewPromotions(x.ctx, x.call, req, file)
		} else {
			response, err = x.server.engine.Bulk.ImportPromotions(x.ctx, x.call, req, file)
		}

		return err
	})

	return x.respond(response, err)
}

func exportPlan(x *exchange) error {
	q := x.query()
	after, before := q.day("valid_after"), q.day("valid_before")

	if q.err != nil {
		return q.err
	}

	sheet, err := x.forSpreadsheet()
	if err != nil {
		return err
	}

	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="promotions.csv"`)

	return x.startDownload(contentCSV, func(st *stream, w io.Writer) error {
		return st.server.engine.Plans.ExportPromotions(st.ctx, st.call, after, before, sheet(w))
	})
}

func changePromotions(x *exchange) error {
	if x.dry {
		return handleBody(x, x.server.engine.Plans.PreviewPromotionsChange)
	}

	return handleBody(x, x.server.engine.Plans.ChangePromotions)
}

func undoPlan(x *exchange) error {
	if !x.dry {
		return readOne(x, x.server.engine.Plans.UndoPromotionPlan)
	}

	return readOne(x, x.server.engine.Plans.PreviewPromotionPlanUndo)
}

// day reads a timestamp, or a date that the engine interprets in the project's time zone.
func (q *query) day(name string) wire.Time {
	if at, err := wire.ParseDay(q.text(name)); err == nil {
		return at
	}

	return q.instant(name)
}
