package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
)

// After a restore, a shop resends its checkouts with their customers' data. The erasure list therefore
// also has the recent orders of erased customers, as keyed hashes of their numbers or idempotency keys.
// It stores nothing that identifies a person, so one who comes back with a new order is a new customer
// (docs/adr/0096).
//
// Such an entry has RevokedKeySlot, the time of the erasure, and a sequence with erasedOrderBit, which
// the number of no API key has. Older releases retain it and ignore it.

const (
	erasedOrderBit = 1 << 63

	// erasedOrderAge is how long before the erasure an order can have been written, and for how long it is
	// then listed.
	erasedOrderAge = 90 * 24 * time.Hour
	// erasedOrdersRoom is the length of the list from which it takes no more orders.
	erasedOrdersRoom = erasuresMax / 2
	// erasedOrdersWait bounds one pass over new erasures.
	erasedOrdersWait = time.Second
	// erasedOrdersPage is how many records are read between two checks of that bound.
	erasedOrdersPage = 50
)

// orderFinder finds the orders of erased customers.
type orderFinder interface {
	// OrderKeys returns the keys of the orders on one page of a customer's timeline.
	OrderKeys(ctx context.Context, timeline views.ListQuery) ([]coupon.Hash, views.PageInfo, error)
}

// erasedOrders is the part of the erasure list that concerns orders.
type erasedOrders struct {
	finder orderFinder

	// These describe the list at startup, and never change.
	restored map[coupon.ID]bool // its orders, if the directory was ever restored
	stamps   map[int64]bool     // the times of the erasures that have orders

	turn chan struct{} // holds a token during a pass, which guards the fields below
	next []uint32      // the first erasure whose orders are not listed, per shard

	// A pass continues where the last one ran out of time.
	after views.Position
	found []tables.Forgotten
}

func erasedOrderID(order coupon.Hash) coupon.ID {
	return coupon.ID{Slot: RevokedKeySlot, Seq: order.Hi | erasedOrderBit}
}

func isErasedOrder(f tables.Forgotten) bool {
	return f.ID.Slot == RevokedKeySlot && f.ID.Seq&erasedOrderBit != 0
}

// withoutOldOrders drops expired orders from a list in time order. The last entry serves as the clock.
func withoutOldOrders(list []tables.Forgotten) []tables.Forgotten {
	if len(list) == 0 {
		return list
	}

	oldest := list[len(list)-1].Stamp - erasedOrderAge.Milliseconds()

	return slices.DeleteFunc(list, func(f tables.Forgotten) bool { return isErasedOrder(f) && f.Stamp < oldest })
}

func (n *Node) loadErasedOrders(list []tables.Forgotten, finder orderFinder) (*erasedOrders, error) {
	err := n.wasRestored()
	if err != nil && !errors.Is(err, errNotRestored) {
		return nil, err
	}

	isRestored := err == nil || n.Recovery != nil
	orders := &erasedOrders{
		finder: finder, restored: map[coupon.ID]bool{}, stamps: map[int64]bool{},
		turn: make(chan struct{}, 1), next: make([]uint32, len(n.Shards)),
	}

	for _, f := range list {
		if !isErasedOrder(f) {
			continue
		}

		orders.stamps[f.Stamp] = true
		if isRestored {
			orders.restored[f.ID] = true
		}
	}

	return orders, nil
}

// HasErasedOrders reports whether the directory was restored with orders on its list.
func (n *Node) HasErasedOrders() bool { return len(n.Erasures.orders.restored) > 0 }

// IsOrderOfErased reports whether a restored directory has the order of an erased customer on its list.
func (n *Node) IsOrderOfErased(order coupon.Hash) bool {
	return n.Erasures.orders.restored[erasedOrderID(order)]
}

// ListErasedOrders adds the orders of newly erased customers to the list. They come from the views, on
// which an erasure must not depend, so DriveErasures continues after a failure or a timeout.
func (n *Node) ListErasedOrders(ctx context.Context) (isComplete bool) {
	ctx, cancel := context.WithTimeout(ctx, erasedOrdersWait)
	defer cancel()

	select {
	case n.Erasures.orders.turn <- struct{}{}:
		defer func() { <-n.Erasures.orders.turn }()
	case <-ctx.Done():
		return false
	}

	err := n.listErasedOrders(ctx)
	if err != nil && ctx.Err() == nil {
		n.WarnThrottled("erased_orders", "an erased customer's orders are not on the erasure list yet", "error", err)
	}

	return err == nil
}

func (n *Node) listErasedOrders(ctx context.Context) error {
	orders, oldest := n.Erasures.orders, n.Clock.UnixMilli()-erasedOrderAge.Milliseconds()

	for i, g := range n.Shards {
		for ; orders.next[i] < g.State.ForgottenCount(); orders.next[i]++ {
			erased, _ := g.State.Forgotten(orders.next[i]) // the count never falls
			if erased.Stamp < oldest || orders.stamps[erased.Stamp] && erased.Stamp < n.Opened.UnixMilli() {
				continue
			}

			if err := n.listOrdersOf(ctx, g.State.ForgottenProject(erased.ID), erased); err != nil {
				return err
			}
		}
	}

	return nil
}

// listOrdersOf appends all orders of a customer at once, so that a restart can tell whether they are listed.
func (n *Node) listOrdersOf(ctx context.Context, project uint32, erased tables.Forgotten) error {
	orders := n.Erasures.orders
	timeline := views.ListQuery{
		Kind: views.Timeline, Project: project, Customer: erased.ID,
		From: erased.Stamp - erasedOrderAge.Milliseconds(), Limit: erasedOrdersPage,
	}

	for hasMore := true; hasMore; {
		if err := ctx.Err(); err != nil {
			return err
		}

		if n.Erasures.entries()+len(orders.found) >= erasedOrdersRoom {
			return errErasuresFull
		}

		timeline.After = orders.after

		keys, page, err := orders.finder.OrderKeys(ctx, timeline)
		if err != nil {
			return err
		}

		for _, key := range keys {
			orders.found = append(orders.found, tables.Forgotten{ID: erasedOrderID(key), Stamp: erased.Stamp})
		}

		orders.after, hasMore = page.Next, page.More
	}

	found := mergeErasures(orders.found) // an order has several records
	orders.after, orders.found = views.Position{}, nil

	for part := range slices.Chunk(found, erasureAppendMax) {
		if err := n.Erasures.addRevocations(part); err != nil {
			return err
		}
	}

	return nil
}
