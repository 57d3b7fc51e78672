package orderstate

import (
	"errors"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// RetainedStep is what returns have left of an item discount.
type RetainedStep struct {
	Step  promo.Step
	Lines []promo.Item // that the customer has kept
}

// RetainedSteps returns the item discounts of an order with returns, by redemption.
func (o *ShopOrder) RetainedSteps() (map[coupon.ID]RetainedStep, error) {
	retained := map[coupon.ID]RetainedStep{}

	err := o.eachReturn(func(g *core.ShardGroup, rec *shard.Record, done *ReturnTotals) error {
		sold, err := SaleOfReturn(g, rec)
		if err != nil || sold == nil {
			return errors.Join(node.ErrHistory, err)
		}

		sale := promo.Sale{Order: sold.OrderOrNil(), Steps: sold.Steps, Tax: LineTaxes(sold.Items), Refunded: done.Sum}

		lines, steps := sale.RetainedSteps()
		for i, step := range steps {
			retained[sold.Children[i].ID] = RetainedStep{step, lines}
		}

		return nil
	})

	return retained, err
}
