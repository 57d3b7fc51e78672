package loyalty

import (
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
)

// returns lists the returns of all the order's redemptions, oldest first.
func (o *earningOrder) returns() (all []*shard.Record, err error) {
	for i := range o.Redemptions {
		on := &o.Redemptions[i]

		err := orderstate.EachReturnOf(on.Group, &on.Rec, func(r *orderstate.StoredReturn) bool {
			all = append(all, &r.Record)
			return true
		})
		if err != nil {
			return nil, err
		}
	}

	slices.SortFunc(all, func(a, b *shard.Record) int { return domain.MomentOf(a).Compare(domain.MomentOf(b)) })

	return all, nil
}

// returnedValue returns the pre-discount value of a redemption's returned items.
func (o *earningOrder) returnedValue(redemption *orderstate.RedeemedOn) (int64, error) {
	last, err := o.CurrentReturn(redemption, &redemption.Rec)
	if last == nil {
		return 0, err
	}

	sold, err := orderstate.SaleOfReturn(redemption.Group, &last.Record)
	if sold == nil || err != nil {
		return 0, err
	}

	result, err := sold.Replay()
	if err != nil {
		return 0, err
	}

	return undiscountedValue(result, orderstate.LineTaxes(sold.Items), &last.Totals.Sum), nil
}

// reversedByReturns returns the discounts and card payments of returned items, as far as their
// redemptions were still active at o.until.
//
// The order's total includes them, but the customer never paid them: after a card has paid 40.00 and
// 10.00 is returned, the total is 10.00.
func (o *earningOrder) reversedByReturns() (sum int64, err error) {
	for i := range o.Redemptions {
		redemption := &o.Redemptions[i]

		last, err := o.CurrentReturn(redemption, &redemption.Rec)
		if err != nil {
			return 0, err
		}
		if last == nil {
			continue
		}

		sold, err := orderstate.SaleOfReturn(redemption.Group, &last.Record)
		if sold == nil || err != nil || len(sold.Children) < len(last.Totals.Sum.Steps) {
			return 0, errors.Join(node.ErrHistory, err)
		}

		for step, reversed := range last.Totals.Sum.Steps {
			var rollback shard.Record
			if _, err := domain.NewestRollback(redemption.Group, &sold.Children[step], &rollback); err != nil {
				return 0, err
			}

			isEnded := rollback.Flags&shard.RecordEnd != 0 && !o.until.IsBefore(&rollback)
			if !isEnded && orderstate.AddsNothing(&sold.Steps[step]) {
				sum += reversed
			}
		}
	}

	return sum, nil
}
