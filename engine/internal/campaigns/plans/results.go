package plans

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// PromotionPlanResults returns the results since launch of the promotions that a plan changes, in its
// order. It omits those that were deleted or have yet to be created. id is the ID of the plan or of its job.
func (svc *Service) PromotionPlanResults(ctx context.Context, c core.Call, id string) (*wire.List[wire.PromotionResults], error) {
	v, project, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	plan, found := findPlan(v, project.Ordinal, id)
	if !found {
		return nil, core.Missing(&c, wire.ObjectPromotionPlan, id)
	}

	heap := svc.heap.lease(&c)
	defer heap.release()

	if err := holdForChanges(heap, plan, shownBytes); err != nil {
		return nil, err
	}

	var reversals []reversal
	if err := v.ReadPlan(plan, partReversals, &reversals); err != nil {
		return nil, core.AsWire(&c, err)
	}

	var preview wire.PromotionPlan
	if err := v.ReadPlan(plan, partPreview, &preview); err != nil {
		return nil, core.AsWire(&c, err)
	}

	// A change that no row requests replaces a price, whose sales belong to an earlier list.
	isReplaced := map[string]bool{}
	for _, change := range preview.Changes {
		isReplaced[change.ID] = preview.Origin == wire.PlanOfFile && change.Line == 0
	}

	var promotions []*catalog.Campaign

	for _, r := range reversals {
		if m := r.campaignIn(v, plan); m != nil && m.Deleted == 0 && !isReplaced[r.ID] {
			promotions = append(promotions, m)
		}
	}

	results, err := svc.reports.ResultsOf(ctx, &c, project, promotions)
	if err != nil {
		return nil, err
	}

	return &wire.List[wire.PromotionResults]{DataRef: wire.ListData, Data: results, Total: int64(len(results))}, nil
}
