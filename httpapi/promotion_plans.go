package httpapi

import (
	"context"
	"io"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// planService is optional, because adding methods to Engine would break its implementations.
type planService interface {
	PreviewPromotions(ctx context.Context, c engine.Call, req *wire.PlanImport, file io.Reader) (*wire.PromotionPlan, error)
	ImportPromotions(ctx context.Context, c engine.Call, req *wire.PlanImport, file io.Reader) (*wire.Accepted, error)
	ExportPromotions(ctx context.Context, c engine.Call, after, before wire.Time, w io.Writer) error
	PreviewPromotionsChange(ctx context.Context, c engine.Call, req *wire.PromotionsChange) (*wire.PromotionPlan, error)
	ChangePromotions(ctx context.Context, c engine.Call, req *wire.PromotionsChange) (*wire.Accepted, error)
	PromotionPlan(ctx context.Context, c engine.Call, id string) (*wire.PromotionPlan, error)
	ApplyPromotionPlan(ctx context.Context, c engine.Call, id string) (*wire.Accepted, error)
	UndoPromotionPlan(ctx context.Context, c engine.Call, id string) (*wire.Accepted, error)
}

// undoPreviewer is separate from planService for the same reason.
type undoPreviewer interface {
	PreviewPromotionPlanUndo(ctx context.Context, c engine.Call, id string) (*wire.PromotionPlan, error)
}

// planReporter is separate from planService for the same reason.
type planReporter interface {
	PromotionPlanResults(ctx context.Context, c engine.Call, id string) (*wire.List[wire.PromotionResults], error)
}

var (
	_ planReporter  = (*engine.Engine)(nil)
	_ planService   = (*engine.Engine)(nil)
	_ undoPreviewer = (*engine.Engine)(nil)
)

// planRoutes avoids /v1/promotions, where the next segment can be a campaign's name.
func planRoutes() []route {
	return []route{
		{method: post, path: "/v1/promotion-plans/importCSV", name: "promotion_plans.import_csv", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyUploadCSV, handle: importPlan, repeatable: []string{"map"}},
		{method: get, path: "/v1/promotion-plans/export.csv", name: "promotion_plans.export", access: accessRead, area: staff.Offers, data: dataFile, priority: priorityNormal, body: bodyNone, handle: exportPlan},
		{method: post, path: "/v1/promotion-plans/bulk/preview", name: "promotion_plans.preview", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, dry: dryHarmless, priority: priorityNormal, body: bodyJSON, handle: withPlans(previewPromotionsChange)},
		{method: post, path: "/v1/promotion-plans/bulk/matching", name: "promotion_plans.matching", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, dry: dryHandled, priority: priorityNormal, body: bodyJSON, handle: withPlans(changePromotions)},
		{method: get, path: "/v1/promotion-plans/{planId}", name: "promotion_plans.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: withPlans(getPlan)},
		{method: get, path: "/v1/promotion-plans/{planId}/results", name: "promotion_plans.results", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityReport, body: bodyNone, handle: withPlans(getPlanResults)},
		{method: post, path: "/v1/promotion-plans/{planId}/apply", name: "promotion_plans.apply", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, priority: priorityNormal, body: bodyNone, handle: withPlans(applyPlan)},
		{method: post, path: "/v1/promotion-plans/{planId}/undo", name: "promotion_plans.undo", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalQueued, dry: dryHandled, priority: priorityNormal, body: bodyNone, handle: withPlans(undoPlan)},
	}
}

func (x *exchange) planService() (planService, error) {
	plans, ok := x.server.engine.(planService)
	if !ok {
		return nil, reject(wire.KeyNotSupported, "This engine does not support promotion plans")
	}

	return plans, nil
}

func withPlans(handle func(*exchange, planService) error) handler {
	return func(x *exchange) error {
		plans, err := x.planService()
		if err != nil {
			return err
		}

		// A change to every promotion can outlast RequestTimeout on a busy node.
		ctx, cancel := x.scanContext()
		defer cancel()
		x.setContext(ctx)

		return handle(x, plans)
	}
}

func importPlan(x *exchange) error {
	plans, err := x.planService()
	if err != nil {
		return err
	}

	q := x.query()
	req := &wire.PlanImport{Map: q.texts("map"), Selection: q.text("selection"), Name: q.text("name")}

	if q.err != nil {
		return q.err
	}

	var response any

	err = x.readUpload(func(file io.Reader) (err error) {
		req.FileName = x.fileName

		if x.dry {
			response, err = plans.PreviewPromotions(x.server.base, x.call, req, file)
		} else {
			response, err = plans.ImportPromotions(x.server.base, x.call, req, file)
		}

		return err
	})

	return x.respond(response, err)
}

func exportPlan(x *exchange) error {
	plans, err := x.planService()
	if err != nil {
		return err
	}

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
		return plans.ExportPromotions(st.ctx, st.call, after, before, sheet(w))
	})
}

func previewPromotionsChange(x *exchange, plans planService) error {
	return handleBody(x, plans.PreviewPromotionsChange)
}

func changePromotions(x *exchange, plans planService) error {
	if x.dry {
		return previewPromotionsChange(x, plans)
	}

	return handleBody(x, plans.ChangePromotions)
}

func getPlan(x *exchange, plans planService) error { return readOne(x, plans.PromotionPlan) }

func getPlanResults(x *exchange, plans planService) error {
	reporter, ok := plans.(planReporter)
	if !ok {
		return reject(wire.KeyNotSupported, "This engine does not support promotion plans")
	}

	return readOne(x, reporter.PromotionPlanResults)
}

func applyPlan(x *exchange, plans planService) error { return readOne(x, plans.ApplyPromotionPlan) }

func undoPlan(x *exchange, plans planService) error {
	if !x.dry {
		return readOne(x, plans.UndoPromotionPlan)
	}

	previewer, ok := plans.(undoPreviewer)
	if !ok {
		return errNoDryRun("dry")
	}

	return readOne(x, previewer.PreviewPromotionPlanUndo)
}

// day reads a timestamp, or a date that the engine interprets in the project's time zone.
func (q *query) day(name string) wire.Time {
	if at, err := wire.ParseDay(q.text(name)); err == nil {
		return at
	}

	return q.instant(name)
}
