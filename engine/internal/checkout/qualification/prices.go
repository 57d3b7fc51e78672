package qualification

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Prices returns the list price and the sale price of one unit of each line, as if it were alone in the
// cart. It reserves nothing.
func (svc *Service) Prices(ctx context.Context, c core.Call, req *wire.PricesRequest) (*wire.Prices, error) {
	if req.Order == nil || len(req.Order.Items) == 0 || len(req.Order.Items) > wire.PricesMax {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "order.items", fmt.Sprintf("must have 1 to %d items", wire.PricesMax))
	}

	q, err := svc.NewQualifier(ctx, &c, unitRequest(req), pricing.Assumptions{})
	if err != nil {
		return nil, err
	}
	defer q.Release()

	prices, err := q.SalePrices(ctx)
	if err != nil {
		return nil, err
	}

	return &wire.Prices{Object: "list", DataRef: wire.ListData, Data: prices, Total: int64(len(prices))}, nil
}

// unitRequest returns what a sale can depend on: the circumstances of a request, and one unit of each line.
func unitRequest(req *wire.PricesRequest) *wire.ValidateRequest {
	items := req.Order.Items

	if !areUnits(items) {
		items = make([]wire.OrderItem, len(items))
		for i := range items {
			items[i] = unitOf(&req.Order.Items[i])
		}
	}

	return &wire.ValidateRequest{
		Order:       &wire.Order{Currency: req.Order.Currency, Metadata: req.Order.Metadata, Items: items},
		Customer:    req.Customer,
		TrackingID:  req.TrackingID,
		Metadata:    req.Metadata,
		Identifiers: req.Identifiers,
		Options:     wire.Options{InStore: req.Options.InStore},
		Dry:         req.Dry,
		Now:         req.Now,
	}
}

// areUnits reports whether the lines can be priced as they are, which saves copying them.
func areUnits(lines []wire.OrderItem) bool {
	for i := range lines {
		line := &lines[i]

		isOneUnit := line.Quantity.Or(1) == 1 && line.Measure == 0
		hasCounts := line.InitialQuantity.Set || line.DiscountQuantity.Set || line.ReturnedQuantity.Set
		hasTotals := line.InitialAmount.Set || line.DiscountAmount.Set || line.ExclusiveTaxAmount.Set

		if !isOneUnit || hasCounts || hasTotals {
			return false
		}
	}

	return true
}

func unitOf(line *wire.OrderItem) wire.OrderItem {
	unit := wire.OrderItem{
		SourceID: line.SourceID, ProductID: line.ProductID, SKUID: line.SKUID, RelatedObject: line.RelatedObject,
		Product: line.Product, SKU: line.SKU, Metadata: line.Metadata,
		Quantity: wire.Some[int64](1), Price: line.Price,
	}

	// As in a cart, the amount overrides the price.
	if amount, quantity := line.Amount.Or(-1), line.Quantity.Or(1); amount >= 0 && quantity > 0 {
		unit.Price = wire.Some(owed.Prorate(amount, 1, quantity))

		if line.IsMeasured() {
			perUnit, _ := money.MulDivHalfUp(amount, int64(wire.MeasureUnit), int64(line.Measure)) // 0 if out of range
			unit.Price = wire.Some(line.Price.Or(perUnit))
		}
	}

	return unit
}
