package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/journal"
)

// dependsOnPriorSteps reports whether earlier redemptions affect the request's codes.
func (ld *loader) dependsOnPriorSteps() bool {
	if ld.Group == nil || ld.assume.AnyOrder || IsAnonymous(ld.Call) {
		return false
	}
	return len(ld.Codes) > 0 || ld.automatic.enabled
}

// loadPriorSteps loads the steps of earlier requests.
func (ld *loader) loadPriorSteps(o *orderstate.ShopOrder, l *ledger.Ledger) {
	for i := range l.Requests {
		request := &l.Requests[i]
		if !request.PricesOrder() || len(request.Steps) == 0 {
			continue
		}

		ld.paid.Initial = max(ld.paid.Initial, request.Amount())

		for k, step := range request.Steps {
			red, left := &o.Stored(i).Children[k], request.Redemptions[k].Remaining()
			if left == 0 || !ld.precedesRequest(red) {
				continue
			}

			prior := pricing.PriorStep{Step: step, Redemption: red.ID, Off: left - l.FreeCost(red.ID)}
			if left == step.Taken() {
				prior.OrderItems = request.Order.Items
			}
			if prior.Off > 0 || prior.OrderItems != nil {
				ld.paid.Steps = append(ld.paid.Steps, prior)
			}
		}
	}

	for _, last := range l.Returns {
		ld.paid.placeRetainedSteps(last)
	}
}

// precedesRequest reports whether an earlier redemption reduces the amount that the request discounts.
func (ld *loader) precedesRequest(red *journal.Record) bool {
	isPricedAgain := (ld.quote || ld.hasGiftCard()) && ld.codeFor(red) != nil

	return ld.isInOrderCurrency(red) && red.IsDiscount() && !isPricedAgain
}

// placeRetainedSteps keeps an item discount on its own lines after a return has reduced it. It would
// otherwise be replayed as an amount off the whole order.
func (p *priorPayments) placeRetainedSteps(last *ledger.Return) {
	isReduced := func(prior pricing.PriorStep) bool { return prior.OrderItems == nil && prior.Items > 0 }
	if !slices.ContainsFunc(p.Steps, isReduced) {
		return
	}

	lines, steps := last.Priced().RetainedSteps()

	for i := range p.Steps {
		prior := &p.Steps[i]

		retained, found := steps[slices.Index(last.Redemptions, prior.Redemption)]
		if found && isReduced(*prior) && retained.Items == prior.Off {
			prior.Step, prior.OrderItems = retained, lines
		}
	}
}
