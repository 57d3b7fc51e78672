package orderstate

import (
	"errors"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// freeUnits are the units that one redemption added to a line, and the effect of returns on them.
type freeUnits struct {
	render.AddedUnits
	redemption coupon.ID
	step       int

	returnedCost int64
	chargedCost  int64 // of units that the customer keeps, but no longer for free
}

// UnlistedReturns returns the cost of returned free units that lines lack. charged are those that
// the customer keeps and pays for, because a return voided the code's condition.
func (o *ShopOrder) UnlistedReturns(lines []wire.OrderItemCalculated) (sum int64, charged []wire.OrderItem, err error) {
	all, err := o.unlistedFreeUnits(lines)

	for _, free := range all {
		sum += free.returnedCost
		if free.chargedCost == 0 {
			continue
		}

		returned, _ := coupon.MulDivHalfUp(free.Units, free.returnedCost, free.Cost) // at most free.Units
		charged = append(charged, wire.OrderItem{
			SourceID:  free.Of.SourceID,
			ProductID: free.Of.ProductID,
			SKUID:     free.Of.SKUID,
			Quantity:  wire.Some(max(free.Units-returned, 1)),
			Amount:    wire.Some(free.chargedCost),
		})
	}

	return sum, charged, err
}

// KeptFreeCost returns the cost of the units that a redemption's step added and that are still free.
func (o *ShopOrder) KeptFreeCost(redemption coupon.ID, step *promo.Step) (int64, error) {
	var added int64
	for _, units := range step.Units {
		added += units.Cost
	}
	if added == 0 {
		return 0, nil
	}

	settled, err := o.settledFreeCost(redemption, nil)

	return max(added-settled, 0), err
}

// settledFreeCost returns the cost of the units that a redemption added and lines lack, as far as
// returns have taken them back or charged for them.
//
// That can exceed the discount that was reversed. If a free unit and a purchased one of 60.00 share
// a line, a KEEP return refunds their average, which leaves 30.00 off the purchased unit.
func (o *ShopOrder) settledFreeCost(redemption coupon.ID, lines []wire.OrderItemCalculated) (cost int64, err error) {
	all, err := o.unlistedFreeUnits(lines)

	for _, free := range all {
		if free.redemption == redemption {
			cost += free.returnedCost + free.chargedCost
		}
	}

	return cost, err
}

// unlistedFreeUnits returns the free units that lines lack, of the sales that have returns.
func (o *ShopOrder) unlistedFreeUnits(lines []wire.OrderItemCalculated) (all []*freeUnits, err error) {
	err = o.eachReturn(func(g *core.ShardGroup, rec *shard.Record, done *ReturnTotals) error {
		sold, err := SaleOfReturn(g, rec)
		if err != nil || sold == nil {
			return errors.Join(node.ErrHistory, err)
		}

		first := len(all)

		for step := range sold.Steps {
			for _, added := range sold.AddedBy(step) {
				if added.Line < len(done.Sum.Units) && added.IsUnlisted(lines) {
					all = append(all, &freeUnits{AddedUnits: added, redemption: sold.Children[step].ID, step: step})
				}
			}
		}

		attributeReturns(all[first:], &done.Sum)

		return nil
	})

	return all, err
}

// attributeReturns sets the returned and charged costs of a sale's free units.
//
// Several offers can add to one line, and each returned unit counts once. Its cost first explains the
// discounts that were reversed: a unit of 60.00 that reversed 20.00 of each of two offers counts 20.00
// for each, and the rest for the first. A reversal that no returned unit explains is a charge.
func attributeReturns(all []*freeUnits, refund *promo.Refund) {
	countedByLine, costByLine := map[int]int64{}, map[int]int64{}

	for _, free := range all {
		units := min(refund.Units[free.Line]-countedByLine[free.Line], free.Units)
		cost, _ := coupon.MulDivHalfUp(free.Cost, units, free.Units) // at most free.Cost

		countedByLine[free.Line] += units
		costByLine[free.Line] += cost
	}

	unexplainedByStep := map[int]int64{}
	for step, reversed := range refund.Steps {
		unexplainedByStep[step] = reversed
	}

	attribute := func(free *freeUnits, limit int64) {
		cost := max(min(limit, costByLine[free.Line], free.Cost-free.returnedCost), 0)

		free.returnedCost += cost
		costByLine[free.Line] -= cost
		unexplainedByStep[free.step] -= cost
	}

	for _, free := range all {
		attribute(free, unexplainedByStep[free.step])
	}
	for _, free := range all {
		attribute(free, free.Cost)
	}

	for _, free := range all {
		free.chargedCost = max(min(unexplainedByStep[free.step], free.Cost-free.returnedCost), 0)
		unexplainedByStep[free.step] -= free.chargedCost
	}
}
