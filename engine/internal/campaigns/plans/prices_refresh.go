package plans

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// refreshTimeout bounds how long the reader of a waiting plan waits for its current prices.
const refreshTimeout = 10 * time.Second

// refreshPrices gives a waiting plan the prices that applying it now would set. They depend on the catalog
// and on other promotions, whose edits do not make the plan stale.
func (svc *Service) refreshPrices(ctx context.Context, heap *lease, v catalog.View, changes []catalog.PromotionChange, plan *wire.PromotionPlan) {
	ctx, cancel := context.WithTimeout(ctx, refreshTimeout)
	defer cancel()

	current, err := svc.priceAgain(ctx, heap, v, changes)
	if err != nil {
		svc.core.WarnThrottled("plan-prices", "failed to price a waiting plan", "error", err)
		plan.Notes = append(plan.Notes, "The prices are from the time of the request, and could not be checked again")

		return
	}

	plan.Notes = append(notesOnDeeperCuts(plan.Prices, current.Prices, v.Time()), plan.Notes...)
	plan.Prices, plan.PriceChanges, plan.MorePriceChanges = current.Prices, current.PriceChanges, current.MorePriceChanges
}

func (svc *Service) priceAgain(ctx context.Context, heap *lease, applied catalog.View, changes []catalog.PromotionChange) (*wire.PromotionPlan, error) {
	select {
	case svc.refreshing <- struct{}{}:
		defer func() { <-svc.refreshing }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	c := heap.call

	s, err := svc.shopOf(c, applied.At(svc.core.Clock.UnixMilli()))
	if err != nil {
		return nil, err
	}

	d := &draft{shop: s, call: c, heap: heap, changes: changes}
	if err := heap.hold(d.bytesToPrice(int64(len(changes)))); err != nil {
		return nil, err
	}

	trial := d.tryBatches()
	if trial.Outcome != coupon.OK {
		return nil, core.Declined(c, trial.Outcome, "")
	}

	err = d.price(ctx, applied, trial)

	return &d.preview, err
}

// notesOnDeeperCuts names the rows that reduce a price further than they did.
func notesOnDeeperCuts(earlier, current []wire.PlanPrice, now int64) []string {
	before, after := reductionsOf(earlier), reductionsOf(current)

	prices := make([]comparedPrice, len(current))
	for i, price := range current {
		prices[i] = comparedPrice{id: price.ID, before: priceState{reduction: before[price.ID]}, after: priceState{reduction: after[price.ID]}}
	}

	warnings, notes := comparePrices(prices, now), noteList{}
	notes.add(warnings.deeper, "Rows that reduce a price further than when approval was requested: %s")

	return append(notes, warnings.notes()...)
}
