package backtest

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/wire"
)

// order is an order to replay.
type order struct {
	orderstate.PlacedOrder
	person    wire.Person // the customer's identifier in a file
	lacksTime bool        // a file has only its date
	progress  int64       // percent of the source that has been read
}

// source yields orders up to the end of the period. yield must not retain an order or its items.
type source func(ctx context.Context, yield func(*order) error) error

// A batch is full at either size. Items are large, so small batches stay in the CPU cache.
const batchOrders, batchItems, batchesInFlight = 128, 512, 4

type batch struct {
	orders []order
	items  []wire.OrderItem
}

func (b *batch) each(consume func(*order) error) (err error) {
	defer recoverAs(&err)
	for i := 0; i < len(b.orders) && err == nil; i++ {
		err = consume(&b.orders[i])
	}
	return err
}

// recoverAs turns a panic into an error. Every new leader restarts an unfinished job, so an order
// that crashed one node would crash them all.
func recoverAs(err *error) {
	if cause := recover(); cause != nil {
		*err = fmt.Errorf("the backtest panicked: %v", cause)
	}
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
		defer recoverAs(&readErr)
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
		if consumeErr == nil {
			consumeErr = b.each(consume)
		}
		if consumeErr != nil {
			stop()
		}
		b.orders, b.items = b.orders[:0], b.items[:0]
		free <- b
	}
	return cmp.Or(consumeErr, readErr)
}
