package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

const plansPath = "promotion-plans"

// PreviewPromotions returns the effect of a plan file, in CSV or XLSX. Invalid rows are part of the result.
func (c *Client) PreviewPromotions(ctx context.Context, file io.Reader, req wire.PlanImport) (*wire.PromotionPlan, error) {
	q := planCall(file, req, nil)
	q.query.Set("dry", "true")

	return get[wire.PromotionPlan](ctx, c, q)
}

// ImportPromotions applies all rows of a plan file together, or none. Options: Key.
func (c *Client) ImportPromotions(ctx context.Context, file io.Reader, req wire.PlanImport, opts ...Option) (*wire.Accepted, error) {
	q := planCall(file, req, opts)
	set(q.query, "selection", req.Selection)

	return get[wire.Accepted](ctx, c, q)
}

func planCall(file io.Reader, req wire.PlanImport, opts []Option) *call {
	q := listCall(plansPath, file, wire.ImportHints{Map: req.Map}, opts)
	set(q.query, "name", req.Name)

	if req.FileName != "" {
		q.upload = newUpload(req.FileName, file)
	}

	return q
}

// slowCall marks a call that can take many seconds for a large price list. A retry would only compete with its first attempt.
func slowCall(q *call) *call {
	q.slow = true

	return q
}

// ExportPromotions streams the automatic promotions of a period as a plan file, with their results. A
// zero after means now, and a zero before no bound. It does not retry.
func (c *Client) ExportPromotions(ctx context.Context, after, before wire.Time, w io.Writer) error {
	q := readCall(plansPath, "export.csv")
	q.query = url.Values{}

	set(q.query, "valid_after", after.String())
	set(q.query, "valid_before", before.String())

	return c.receive(ctx, q, w)
}

// PreviewPromotionsChange returns the effect of ChangePromotions.
func (c *Client) PreviewPromotionsChange(ctx context.Context, req *wire.PromotionsChange) (*wire.PromotionPlan, error) {
	return send[wire.PromotionPlan](ctx, c, slowCall(queryCall(nil, plansPath, "bulk", "preview")), req)
}

// ChangePromotions ends or disables promotions together. Options: Key.
func (c *Client) ChangePromotions(ctx context.Context, req *wire.PromotionsChange, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, slowCall(writeCall(http.MethodPost, opts, plansPath, "bulk", "matching")), req)
}

// PromotionPlan returns a stored plan by its ID or its job's.
func (c *Client) PromotionPlan(ctx context.Context, id string) (*wire.PromotionPlan, error) {
	return get[wire.PromotionPlan](ctx, c, readCall(plansPath, id))
}

// PromotionPlanResults returns the results since launch of the promotions that a plan changes.
func (c *Client) PromotionPlanResults(ctx context.Context, id string) (*wire.List[wire.PromotionResults], error) {
	return get[wire.List[wire.PromotionResults]](ctx, c, readCall(plansPath, id, "results"))
}

// ApplyPromotionPlan applies a stored plan, at most once. Approving its request does so too. Options: Key.
func (c *Client) ApplyPromotionPlan(ctx context.Context, id string, opts ...Option) (*wire.Accepted, error) {
	return get[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, plansPath, id, "apply"))
}

// UndoPromotionPlan reverts a plan, given its ID or its job's. Unlike UndoJob, it needs no right to change
// codes. Options: Key.
func (c *Client) UndoPromotionPlan(ctx context.Context, id string, opts ...Option) (*wire.Accepted, error) {
	return get[wire.Accepted](ctx, c, slowCall(writeCall(http.MethodPost, opts, plansPath, id, "undo")))
}
