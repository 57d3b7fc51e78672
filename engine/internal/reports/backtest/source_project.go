package backtest

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

const projectPageOrders = 1000

// projectOrders yields the project's orders in the sequence in which they were stored. That is not
// chronological for imported ones.
func (r *run) projectOrders(ctx context.Context, yield func(*order) error) error {
	// Orders that arrive during the run are excluded, or a busy shop would never reach the end.
	q := views.ListQuery{Kind: views.Orders, Project: r.project.Ordinal, Limit: projectPageOrders}
	for _, g := range r.core.Shards {
		q.Until = max(q.Until, g.State.Now()+1)
	}
	pace := pacer{run: r}
	var read int64
	for {
		page, err := r.base.Domain.Views.List(q)
		if err != nil {
			return err
		}
		for _, ref := range page.Refs {
			if err := pace.step(ctx); err != nil {
				return err
			}
			placed, err := r.base.OrderState.ReadPlacedOrder(r.call, r.project, ref)
			if err != nil {
				return err
			}
			read++
			if r.isAfterPeriod(placed.At) {
				continue
			}
			if err := yield(&order{PlacedOrder: *placed, progress: 100 * read / max(page.Total, read)}); err != nil {
				return err
			}
		}
		if !page.More {
			return nil
		}
		q.After = page.Next
	}
}

// earlierOrders returns the totals that were stored for a customer's time before Scrip.
func (r *run) earlierOrders(customer coupon.ID) (total history, err error) {
	for _, id := range r.core.ShardOf(customer.Slot).State.Persons(customer) {
		found, err := r.base.Domain.Views.Order(r.project.Ordinal, journal.NameOfEarlierOrders(id))
		if err != nil {
			return total, err
		}
		if found.Sale == (views.Ref{}) {
			continue
		}
		var rec journal.Record
		if ok, err := domain.Record(r.core.Shards[found.Sale.Shard], found.Sale.Seq, &rec); !ok {
			return total, domain.HistoryError(r.call, err)
		}
		total.orders += rec.Counted().Orders
		total.spent += rec.Counted().Amount
	}
	return total, nil
}
