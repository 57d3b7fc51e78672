package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A parent record stores the cart as ordered, and each child its step. A single-code record stores the
// discounted lines instead, gifts included. This file turns both into a cart with steps.

// SaleForLedger returns a stored or joined sale as the ledger reads it.
func SaleForLedger(s *render.StoredOrder) ledger.Sale {
	sale := ledger.Sale{Order: s.OrderOrNil(), Items: purchasedLines(s), Steps: s.Steps}

	for i := range s.Steps {
		for _, free := range s.Steps[i].Units {
			if appendsLine := free.Line == len(sale.Items)+len(sale.AddedItems); appendsLine {
				sale.AddedItems = append(sale.AddedItems, render.AddedItem(&free.New))
			}
		}
	}

	return sale
}

// forLedger is SaleForLedger for a decoded request. It keeps what a single-code record stores about
// the lines of its gifts.
func (r *requestRecords) forLedger() ledger.Sale {
	sale := SaleForLedger(r.stored)

	if added := r.lines.Items[len(sale.Items):]; len(added) > 0 {
		sale.AddedItems = render.WithoutDiscounts(added)
	}

	return sale
}

// purchasedLines is s.PurchasedLines without a copy of lines that stay the same.
func purchasedLines(s *render.StoredOrder) []wire.OrderItem {
	if isSingle := s.Parent.Kind != journal.KindOrder; isSingle && (s.IsJoined || hasFreeUnits(s.Steps)) {
		return s.PurchasedLines()
	}

	return slices.Clip(render.WithoutDiscounts(s.Items))
}

func hasFreeUnits(steps []discount.Step) bool {
	for i := range steps {
		if len(steps[i].Units) > 0 {
			return true
		}
	}

	return false
}

// ReadSingleSteps is render.ReadSteps for a single-code redemption.
func ReadSingleSteps(rec *journal.Record) (s render.OrderSteps, err error) {
	items, err := render.StoredItems(rec)
	if err != nil {
		return s, err
	}

	return singleSteps(rec, items)
}

func singleSteps(rec *journal.Record, items []wire.OrderItem) (s render.OrderSteps, err error) {
	s.Head, s.HasOrder = render.OrderHead(nil, rec)
	s.Before, s.Pays = render.PriorDeduction(rec), render.PaymentsOf([]journal.Record{*rec})

	step := discount.Step{Order: rec.Money()} // zero for points
	if s.HasOrder {
		s.Order, step = splitSingle(rec, items)
		s.Items = items[:len(s.Order.Items)]
	}

	if raw := journal.DetailOf(rec.Details, journal.TagDiscount); raw != nil {
		discount, _, err := discount.DecodeRecordedDiscount(raw)
		if err != nil {
			return s, err
		}
		step.Discount = &discount
	}

	if err := step.DecodeAllocation(journal.DetailOf(rec.Details, journal.TagAllocation)); err != nil {
		return s, err
	}
	s.Steps, s.Order.IsByLine = []discount.Step{step}, !step.ByUnit

	return s, nil
}

// splitSingle separates the discounted lines of a single-code record into its cart and its step.
func splitSingle(rec *journal.Record, items []wire.OrderItem) (discount.Order, discount.Step) {
	var sold discount.Result
	if rec.IsDiscount() {
		render.DiscountLines(rec, items, &sold)
	} else {
		render.GiftLines(rec, items, &sold)
	}

	ordered := len(items)
	for ordered > 0 && isAdded(&sold.Lines[ordered-1]) {
		ordered--
	}

	order := discount.Order{Amount: sold.InitialAmount, HasAmount: true}
	step := discount.Step{Base: sold.InitialAmount, Order: sold.AppliedDiscountAmount, Items: sold.ItemsAppliedDiscountAmount}
	step.Lines, order.Items = slices.Grow(step.Lines, len(items)), slices.Grow(order.Items, ordered)

	for i := range items {
		line, item := &sold.Lines[i], orderlines.ToItem(&items[i])
		step.Lines = append(step.Lines, line.TotalDiscountAmount())

		if line.DiscountQuantity != 0 {
			item.Quantity, item.Amount, item.HasAmount = line.InitialQuantity, line.InitialAmount, i < ordered

			free := discount.StepUnits{Line: i, Free: line.DiscountQuantity, Added: line.Quantity - item.Quantity, Cost: line.Amount - item.Amount}
			if i >= ordered {
				free.New = item
			}
			step.Units = append(step.Units, free)
		}

		if i < ordered {
			order.Items = append(order.Items, item)
		}
	}

	return order, step
}

func isAdded(line *discount.Line) bool {
	return line.DiscountQuantity != 0 && line.InitialQuantity == 0 && line.InitialAmount == 0
}
