package bulk

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/campaigns/plans"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
)

// productEffects finds what an import of products or SKUs would do to prices and promotions.
type productEffects struct {
	bulk *Bulk
	call *core.Call
	kind *rowKind

	pending  []*jobs.Row
	prices   *plans.ProductComparison
	entrants *entrantCounter
}

func (b *Bulk) newProductEffects(c *core.Call, k *rowKind) *productEffects {
	return &productEffects{bulk: b, call: c, kind: k, prices: b.plans.CompareProducts(c), entrants: b.newEntrantCounter(c)}
}

// add takes the JSON request of a valid row.
func (e *productEffects) add(request []byte) {
	if !e.kind.isProduct() {
		return
	}

	e.pending = append(e.pending, &jobs.Row{Object: slices.Clone(request)})
	if len(e.pending) == coupon.OrderItemsMax {
		e.flush()
	}
}

func (e *productEffects) flush() {
	valid := slices.DeleteFunc(e.bulk.planRows(e.call, e.kind, e.pending), func(plan rowPlan) bool { return !plan.isValid })
	e.pending = e.pending[:0]

	for i := range valid {
		e.prices.Add(&valid[i].ProductWrite)
	}

	e.entrants.add(valid)
}

// notes describes the effect of all rows.
func (e *productEffects) notes(ctx context.Context) ([]string, error) {
	if len(e.pending) > 0 {
		e.flush()
	}

	warnings, err := e.prices.Notes(ctx)

	return append(warnings, e.entrants.notes()...), err
}
