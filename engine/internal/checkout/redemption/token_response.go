package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// respondsBriefly reports whether a new sale's response needs neither its lines nor its steps.
func (in *requestState) respondsBriefly() bool {
	return in.isQuotedCheckout() && in.paidQuote.hasToken() && in.paidQuote.token.isBrief
}

// respondBriefly fills the fields that wire.RedeemResponse.AppendBrief writes.
func (r *Redemption) respondBriefly(b *render.Buffer, parent *journal.Record, out *wire.RedeemResponse) error {
	sale, err := render.ReadChildren(b, r.Group, parent)
	if err != nil {
		return core.AsWire(r.Call, err)
	}

	orders := r.Service.orderState
	out.Redemptions = slices.Grow(out.Redemptions[:0], len(sale.Children))[:len(sale.Children)]

	for position, i := range sale.ResponseOrder() {
		child := &sale.Children[i]

		if err := orders.RenderMinimal(b, &out.Redemptions[position], r.Call, r.Group, child, nil, &r.codeFor(child).Look.View, false); err != nil {
			return err
		}
	}

	order, _ := render.OrderHead(b, parent)
	totals := r.paidQuote.token.Totals()

	order.Amount, order.TotalAmount = totals.Amount, totals.Total
	order.TotalDiscountAmount, order.TotalAppliedDiscountAmount = totals.Amount-totals.Total, parent.Applied+parent.Gift

	out.Order, out.Parent = &order, new(wire.Redemption)

	return orders.RenderMinimal(b, out.Parent, r.Call, r.Group, parent, out.Order, nil, false)
}
