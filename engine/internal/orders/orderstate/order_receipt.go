package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/wire"
)

// RenderReceipt returns the receipt of an order that is rendered with its statement and cash.
func (svc *Service) RenderReceipt(c *core.Call, o *ShopOrder, order *wire.OrderCalculated) (*wire.Receipt, error) {
	l, err := o.Ledger()
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	state, err := svc.receiptState(c, o, l, order)
	if err != nil {
		return nil, err
	}

	first, err := svc.firstRecord(o)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	held, err := svc.heldCash(c, domain.ProjectOf(c, svc.core.Catalog.View()), o)
	if err != nil {
		return nil, err
	}

	receipt := &wire.Receipt{
		Object: "receipt", OrderID: order.ID, Version: order.Version, State: state, CreatedAt: order.CreatedAt, Currency: order.Currency,
		Items:  receiptItems(order.Items),
		Amount: order.Amount, ChargesAmount: chargesOf(order), ReturnedAmount: order.ReturnedAmount.Value + order.ReturnedDiscountAmount,
		PaidAmount: order.PaidAmount, RefundedAmount: order.RefundedAmount, RefundableAmount: held,
	}
	receipt.BranchID, _ = domain.LocationIDs(svc.core.Catalog.View(), first.Spot())

	if keepsGoods := state == wire.ReceiptPaid || state == wire.ReceiptUnpaid; keepsGoods {
		receipt.CardAmount, receipt.GoodwillAmount = order.AppliedPaymentAmount.Value, l.KeptGoodwill()
		receipt.DiscountAmount = order.TotalDiscountAmount - receipt.CardAmount - receipt.GoodwillAmount
		receipt.TotalAmount = order.TotalAmount - order.ReturnedAmount.Value
	}

	return receipt, nil
}

func (svc *Service) receiptState(c *core.Call, o *ShopOrder, l *ledger.Ledger, order *wire.OrderCalculated) (string, error) {
	if order.Status == wire.OrderCanceled {
		return wire.ReceiptCanceled, nil
	}

	switch isUndone, err := svc.IsUndone(c, o, l); {
	case err != nil:
		return "", err
	case isUndone:
		return wire.ReceiptReversed, nil
	case isPaid(order.Status) || order.PaidAmount.Set:
		return wire.ReceiptPaid, nil
	}

	return wire.ReceiptUnpaid, nil
}

// receiptItems returns the lines without their metadata, which can describe a person.
func receiptItems(lines []wire.OrderItemCalculated) []wire.OrderItemCalculated {
	items := append([]wire.OrderItemCalculated{}, lines...)
	for i := range items {
		item := &items[i]
		item.Metadata, item.Product.Metadata, item.SKU.Metadata, item.Shares = nil, nil, nil, nil
	}

	return items
}

// chargesOf returns the part of an order's amount that its lines do not have. It is zero unless each has an amount.
func chargesOf(order *wire.OrderCalculated) int64 {
	if slices.ContainsFunc(order.Items, func(line wire.OrderItemCalculated) bool { return !line.Amount.Set }) {
		return 0
	}

	charges := order.Amount
	for i := range order.Items {
		charges -= order.Items[i].Amount.Value
	}

	return charges
}
