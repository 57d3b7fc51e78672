package redemption

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/wire"
)

// A request can take its lines from the stored order. Their metadata is personal data, so a key without
// access to customers gets a placeholder for any that it did not send.

// orderToRedact returns the stored order if the caller may not read its metadata, and otherwise nil.
func (in *requestState) orderToRedact() *orderstate.ShopOrder {
	order := cmp.Or(in.priorOrder.order, in.paid.order)
	if order == nil || !in.Call.Caller.EchoesOnly() {
		return nil
	}

	return order
}

// redactLines returns lines as the caller may see them. It does not modify lines.
func (in *requestState) redactLines(lines []wire.OrderItem) []wire.OrderItem {
	stored := in.orderToRedact()
	if stored == nil {
		return lines
	}

	lines = slices.Clone(lines)
	for i := range lines {
		in.redactLine(stored, &lines[i])
	}

	return lines
}

// redactResponseLines redacts the lines of every order in a response.
func (in *requestState) redactResponseLines(out *wire.RedeemResponse) {
	in.redactOrderLines(out.Order)

	for i := range out.Redemptions {
		in.redactOrderLines(out.Redemptions[i].Order)
	}

	if out.Parent != nil {
		in.redactOrderLines(out.Parent.Order)
	}
}

// redactOrderLines redacts a rendered order, which may be nil.
func (in *requestState) redactOrderLines(order *wire.OrderCalculated) {
	stored := in.orderToRedact()
	if stored == nil || order == nil {
		return
	}

	for i := range order.Items {
		in.redactLine(stored, &order.Items[i].OrderItem)
	}
}

func (in *requestState) redactLine(stored *orderstate.ShopOrder, line *wire.OrderItem) {
	if len(line.Metadata) <= len("{}") || domain.IsPlaceholder(line.Metadata) {
		return
	}

	for i := range in.req.Order.Items {
		if bytes.Equal(in.req.Order.Items[i].Metadata, line.Metadata) {
			return
		}
	}

	line.Metadata = in.Service.orderState.Placeholder(stored, line.Metadata)
}
