package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// itemizeAfterReturns is itemize for an order whose returns have reduced its deductions. Each line shows
// what remains of them on its kept units.
func itemizeAfterReturns(l *ledger.Ledger, result *discount.Result) *render.StoredOrder {
	if len(l.Returns) != 1 || l.Returns[0].Order == nil || l.Totals().Deducted == 0 {
		return nil
	}

	last := l.Returns[0]

	held := last.Priced().Held()
	if held == nil {
		return nil
	}

	sale := &render.StoredOrder{OrderSteps: render.OrderSteps{HasOrder: true, Order: *last.Order, Items: last.Items}}

	for i, id := range last.Redemptions {
		redemption := l.Redemption(id)
		if redemption == nil {
			return nil
		}

		if redemption.IsPayment {
			sale.Pays.Add(i)
		}

		sale.Steps = append(sale.Steps, reducedStep(last.Steps[i], i, held, redemption.Remaining()))
	}

	if !replaysAs(l, sale, result) {
		return nil
	}

	return sale
}

// reducedStep returns a step with the amount that remains of it, divided like the held units' shares. A card
// that RECOMPUTE has left without shares follows what those units cost.
func reducedStep(step discount.Step, index int, held *owed.Ledger, remaining int64) discount.Step {
	lines := len(step.Lines)

	weights := append(held.LinesOf(index, lines), held.Unitemized.Steps[index])
	if owed.Sum(weights) == 0 {
		for _, entry := range held.Entries {
			weights[min(entry.Line, lines)] += entry.Paid
		}
	}

	step.Lines = owed.Divide(remaining, weights, 1)[:lines]

	if step.Items != 0 {
		step.Items = remaining
	} else {
		step.Order = remaining
	}

	return step
}
