package orders

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// limitedSteps returns the sale's steps, each limited to the units that its redemption still holds.
func (r *ItemReturn) limitedSteps() ([]discount.Step, error) {
	steps := slices.Clone(r.Sold.Steps)
	for i := range r.Sold.Children {
		held, err := redemption.HeldUnits(r.Group, &r.Sold.Children[i])
		if err != nil {
			return nil, err
		}
		if held != pricing.Uncounted && steps[i].Discount != nil {
			steps[i].Discount = steps[i].Discount.AtMostUnits(held)
		}
	}
	return steps, nil
}

// retainUnits records the units that each redemption holds after the return. The shard releases the rest.
func (r *ItemReturn) retainUnits(q *shard.Reversal, sale *discount.Sale, back *discount.Refund) {
	for i := range q.Children {
		units, counted := r.Sold.Children[i].Units()
		if !counted {
			continue
		}
		if sale.Steps[i].Discount != nil {
			units = sale.RetainedUnits(i, units, back)
		}
		q.Children[i].Details = journal.AppendUnits(q.Children[i].Details, units)
	}
}
