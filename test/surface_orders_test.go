//go:build e2e

package test

import (
	"slices"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellOrders is a till: an order without codes, a sale with one, its receipt, and goods that come back.
func tellOrders(s *surface) {
	person := &wire.Customer{SourceID: "till-ann"}
	tea := []wire.OrderItem{{ProductID: "tea", Quantity: wire.Some[int64](2), Price: wire.Some[int64](450)}}
	plain, err := s.c.PutOrder(s.ctx, &wire.OrderPut{Order: wire.Order{SourceID: "till-1", Status: wire.OrderPaid, Items: tea}, Customer: person})
	s.ok(err)
	s.voucher("TILL", nil)
	red, err := s.c.RedeemCode(s.ctx, "TILL", "till-ann", &wire.Order{Items: tea, Status: wire.OrderPaid})
	s.ok(err)
	receipt, err := s.c.Order(s.ctx, red.Order.ID)
	s.ok(err)
	if receipt.Amount != 900 || receipt.TotalAmount != 600 || receipt.Redemptions[red.ID].RelatedObjectID != red.ID || receipt.Customer == nil {
		s.Errorf("the receipt: %+v", receipt)
	}
	changed, err := s.c.ChangeOrder(s.ctx, red.Order.ID, &wire.OrderChange{Order: &wire.Order{Items: append(tea, wire.OrderItem{ProductID: "cup", Price: wire.Some[int64](250)})}, Reason: "a cup more"})
	s.ok(err)
	if changed.DifferenceDue.Value != 250 || changed.CreditsDue.Value != 0 || changed.Order.TotalAmount != 850 {
		s.Errorf("the order with a cup: %+v", changed)
	}
	if all, err := s.c.OrderChanges(s.ctx, red.Order.ID); err != nil || len(all.Data) != 1 || all.Data[0].DifferenceDue != 250 {
		s.Errorf("the changes of the order: %+v, %v", all, err)
	}
	if costs, err := s.c.DiscountCosts(s.ctx, "", ""); err != nil || len(costs.Data) == 0 || costs.Total.DiscountAmount == 0 {
		s.Errorf("what discounts have cost: %+v, %v", costs, err)
	}
	if first, err := s.c.Redemption(s.ctx, red.ID); err != nil || first.Redemption.ReplacedBy != changed.Redemptions[0].ID {
		s.Errorf("the redemption that was replaced: %+v, %v", first, err)
	}
	count := func() int64 {
		ann, err := s.c.Customer(s.ctx, "till-ann")
		s.ok(err)
		return ann.Summary.Orders.TotalCount
	}
	eventually(s, "both orders in the customer's summary", func() bool { return count() == 2 })
	list, err := s.c.Orders(s.ctx, client.OrderQuery{Customer: "till-ann", Status: wire.OrderPaid})
	s.ok(err)
	if len(list.Data) != 2 || !slices.ContainsFunc(list.Data, func(o wire.OrderCalculated) bool { return o.ID == plain.ID }) {
		s.Errorf("the customer's orders: %+v", list)
	}
	_, err = s.c.UpdateOrder(s.ctx, plain.ID, &wire.OrderPut{Order: wire.Order{Status: wire.OrderCanceled}})
	s.ok(err)
	if got, err := s.c.Order(s.ctx, "till-1"); err != nil || got.Status != wire.OrderCanceled {
		s.Errorf("cancelled: %+v, %v", got, err)
	}
	eventually(s, "one order less", func() bool { return count() == 1 })

	moved, err := s.c.SetEarlierOrders(s.ctx, "till-ann", &wire.EarlierOrders{Count: 4, Amount: 2000})
	s.ok(err)
	if moved.Summary.Orders.TotalCount != 5 {
		s.Errorf("with earlier orders: %+v", moved.Summary)
	}

	done, err := s.c.TrackEvent(s.ctx, &wire.CustomEvent{Event: "newsletter", Customer: person, Metadata: wire.Raw(`{"topic":"tea-time"}`)})
	s.ok(err)
	found := false
	for q, more := (client.EventQuery{Limit: 100}), true; more && !found; {
		events, err := s.c.Events(s.ctx, q)
		s.ok(err)
		found = slices.ContainsFunc(events.Data, func(e wire.Event) bool { return e.ID == done.ID && e.Data.Event == "newsletter" })
		q.Cursor, more = events.NextCursor, events.HasMore
	}
	if !found {
		s.Error("the event is not in the list")
	}
}
