package render

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A parent can have 658 children and 500 lines. Repeating the lines for each child would make a list
// page or a rollback response tens of megabytes, so beyond coupon.RedeemablesMax children only the
// parent shows them.

// largeOrder holds the decoded steps of such a parent, without metadata. It is immutable.
type largeOrder struct {
	parent coupon.ID
	steps  OrderSteps
}

// OrderOfEntry is OrderFor, except that it omits the lines for the children of a large parent.
func (svc *Service) OrderOfEntry(g *core.ShardGroup, rec *journal.Record) (*wire.OrderCalculated, []byte, error) {
	if rec.Flags&journal.RecordChild == 0 {
		return OrderFor(nil, g, rec)
	}

	parent, err := readParent(g, rec)
	if err != nil {
		return nil, nil, err
	}

	children := journal.Children(nil, parent)
	if len(children) <= coupon.RedeemablesMax {
		return orderAfterChild(nil, g, parent, rec.ID)
	}

	steps, err := svc.stepsOfLargeOrder(g, parent)
	if err != nil {
		return nil, nil, err
	}
	steps.Head, steps.HasOrder = OrderHead(nil, parent)

	order, err := steps.RenderAmountsAfter(slices.Index(children, rec.ID) + 1)
	if order != nil {
		order.Metadata = steps.Head.Metadata // lists filter by it
	}

	return order, parent.Details, err
}

// stepsOfLargeOrder caches the last result, because siblings are rendered one after another.
func (svc *Service) stepsOfLargeOrder(g *core.ShardGroup, parent *journal.Record) (OrderSteps, error) {
	if last := svc.lastLargeOrder.Load(); last != nil && last.parent == parent.ID {
		return last.steps, nil
	}

	s, err := ReadStoredOrder(nil, g, parent)
	if err != nil {
		return OrderSteps{}, err
	}

	steps := OrderSteps{Order: s.Order, Steps: s.Steps, Before: s.Before, Pays: s.Pays}
	svc.lastLargeOrder.Store(&largeOrder{parent: parent.ID, steps: steps})

	return steps, nil
}
