package orderchange

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// expandExchange replaces a request that has returned items with one that lists all lines. It must follow the search
// for a receipt, because a recorded exchange leaves other lines.
func (ch *change) expandExchange() error {
	if len(ch.Request.ReturnedItems) == 0 {
		return nil
	}

	current, err := ch.orderState.RenderOrder(ch.Order)
	if err != nil {
		return domain.HistoryError(ch.call, err)
	}

	for i, returned := range ch.Request.ReturnedItems {
		if !markReturned(current.Items, returned) {
			return core.Field(ch.call, wire.KeyInvalidOrder, fmt.Sprintf("returned_items[%d]", i), "must name units that the order still has")
		}
	}

	var order wire.Order
	if ch.Request.Order != nil {
		order = *ch.Request.Order
	}

	added := order.Items
	order.Items = make([]wire.OrderItem, 0, len(current.Items)+len(added))

	for i := range current.Items {
		order.Items = append(order.Items, current.Items[i].OrderItem)
	}

	if order.Items = append(order.Items, added...); len(order.Items) > wire.OrderItemsMax {
		return core.Field(ch.call, wire.KeyInvalidOrder, "order.items", fmt.Sprintf("must not give the order more than %d lines", wire.OrderItemsMax))
	}

	expanded := *ch.Request
	expanded.Order, expanded.ReturnedItems = &order, nil
	ch.Request = &expanded

	return nil
}

// markReturned adds an item to the returned quantities of its lines, and reports whether they had all of it.
func markReturned(lines []wire.OrderItemCalculated, item wire.ReturnItem) bool {
	var left int64

	isFound := false

	for i := range lines {
		line := &lines[i]
		if !isLineOf(line, item) {
			continue
		}

		kept := max(line.Portions(), 1) - line.ReturnedQuantity.Value
		if !isFound {
			left, isFound = item.Portions(line.IsMeasured(), kept), true
		}

		isPartOfUnit := item.Measure != 0 && !line.IsMeasured()
		if left < 1 || isPartOfUnit {
			return false
		}

		taken := min(left, kept)
		line.ReturnedQuantity = wire.Some(line.ReturnedQuantity.Value + taken)

		if left -= taken; left == 0 {
			return true
		}
	}

	return false
}

func isLineOf(line *wire.OrderItemCalculated, item wire.ReturnItem) bool {
	matches := func(requested, stored string) bool { return requested == "" || requested == stored }

	isNamed := item.Line.Set || item.SourceID+item.ProductID+item.SKUID != ""
	hasIDs := matches(item.SourceID, line.SourceID) && matches(item.ProductID, line.ProductID) && matches(item.SKUID, line.SKUID)

	return isNamed && hasIDs && (!item.Line.Set || item.Line == line.Line)
}
