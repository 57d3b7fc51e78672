package backtest

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/wire"
)

// order is an order to replay.
type order struct {
	orderstate.PlacedOrder
	person   wire.Person // the customer's identifier in a file
	progress int64       // percent of the source that has been read
}

// source yields orders up to the end of the period. yield must not retain an order or its items.
type source func(ctx context.Context, yield func(*order) error) error

// A batch is full at either size. Items are large, so small batches stay in the CPU cache.
const batchOrders, batchItems, batchesInFlight = 128, 512, 4

type batch struct {
	orders []order
	items  []wire.OrderItem
}

// pipeline reads a source in another goroutine while consume runs in the caller's.
func pipeline(ctx context.Context, orders source, consume func(*order) error) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	full, free := make(chan *batch, batchesInFlight), make(chan *batch, batchesInFlight)
	for range batchesInFlight {
		free <- new(batch)
	}
	var readErr, consumeErr error
	go func() {
		defer close(full)
		b := <-free
		readErr = orders(ctx, func(o *order) error {
			b.orders, b.items = append(b.orders, *o), append(b.items, o.Items...)
			b.orders[len(b.orders)-1].Items = slices.Clip(b.items[len(b.items)-len(o.Items):])
			if len(b.orders) == batchOrders || len(b.items) >= batchItems {
				full <- b
				b = <-free
			}
			return nil
		})
		full <- b
	}()
	for b := range full {
		for i := 0; i < len(b.orders) && consumeErr == nil; i++ {
			consumeErr = consume(&b.orders[i])
		}
		if consumeErr != nil {
			stop()
		}
		b.orders, b.items = b.orders[:0], b.items[:0]
		free <- b
	}
	return cmp.Or(consumeErr, readErr)
}
