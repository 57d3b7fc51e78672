package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/promo"
)

// chooseTies keeps generated IDs out of the price, unless the order or an older node depends on them.
// A cart without catalog products has none.
func (ev *Evaluation) chooseTies() {
	hasProducts := len(ev.lines) > 0
	if !hasProducts || !ev.Service.core.AllowsVersion(catalog.Format7) || ev.hasOlderTies() {
		return
	}

	ev.tiesBySource = true
	ev.Cart.Order.BreakTiesBySource(ev.Order.Items)
}

// hasOlderTies reports whether a discount of the order broke its ties by generated IDs.
func (in *Input) hasOlderTies() bool {
	isOlder := func(step promo.Step) bool { return step.Discount != nil && len(step.Lines) > 0 && !step.TiesBySource }

	if in.replaces == nil {
		return slices.ContainsFunc(in.paid.steps, func(prior priorStep) bool { return isOlder(prior.Step) })
	}

	return slices.ContainsFunc(in.replaces.Requests, func(request *orderstate.OrderRequest) bool {
		return request.IsActive() && slices.ContainsFunc(request.Steps, isOlder)
	})
}
