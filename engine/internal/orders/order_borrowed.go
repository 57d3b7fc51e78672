package orders

import (
	"context"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/wire"
)

// BorrowedOrder is an order whose lines are in reused memory.
type BorrowedOrder struct {
	Order *wire.OrderCalculated

	memory render.OrderMemory
	pool   *sync.Pool
}

// Release invalidates b and its order. Call it at most once.
func (b *BorrowedOrder) Release() {
	b.Order = nil

	if b.memory.Reset() {
		b.pool.Put(b)
	}
}

// UpdateOrderBorrowed is UpdateOrder for a caller that encodes the order at once, and then releases it.
func (svc *Service) UpdateOrderBorrowed(ctx context.Context, c core.Call, ref string, req *wire.OrderPut) (*BorrowedOrder, error) {
	b, isReused := svc.borrowed.Get().(*BorrowedOrder)
	if !isReused {
		b = &BorrowedOrder{pool: &svc.borrowed}
	}

	order, err := svc.writeOrder(ctx, &c, &orderstate.OrderWrite{Ref: ref, RefKind: orderstate.ByPath, Req: req, Memory: &b.memory})
	if err != nil {
		return nil, err // the error may refer to the lines, so they are not reused
	}

	b.Order = order

	return b, nil
}
