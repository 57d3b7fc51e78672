package orderstate

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// RenderOrder renders an order with its deductions, net of rollbacks.
func (svc *Service) RenderOrder(o *ShopOrder) (*wire.OrderCalculated, error) {
	l, err := svc.ledgerWithPositions(o)
	if err != nil {
		return nil, err
	}

	out, err := svc.renderAmounts(o, l)
	if err != nil {
		return nil, err
	}

	renderReturned(l, out)

	for i := range min(len(l.Lines), len(out.Items)) {
		if position := l.Lines[i].Position(); position != ledger.None {
			out.Items[i].Line = wire.Some(int64(position))
		}
		if _, _, returned := l.Lines[i].WithGifts(); returned > 0 {
			out.Items[i].ReturnedQuantity = wire.Some(returned)
		}
	}

	svc.renderRequests(o, l, out)

	return out, svc.renderIdentity(o, out)
}

// renderReturned states an order's returns. Its total stays that of the sale: two shirts at 50.00 with 10% off
// have a total of 90.00, of which 45.00 are returned with one of them.
func renderReturned(l *ledger.Ledger, out *wire.OrderCalculated) {
	if l.ReturnedCost() == 0 {
		return
	}

	reversed := l.Reversed()

	out.TotalAmount -= reversed
	out.ReturnedAmount, out.ReturnedDiscountAmount = wire.Some(l.Totals().Returned-reversed), reversed
}

// ledgerWithPositions returns a ledger whose positions are those of the order's next return. That
// refers to a rolled-back request if the customer had paid for it.
func (svc *Service) ledgerWithPositions(o *ShopOrder) (*ledger.Ledger, error) {
	l, err := o.Ledger()
	if err != nil || !l.IsPriced || len(l.Returns) > 0 {
		return l, err
	}

	if !slices.ContainsFunc(l.Requests, func(r ledger.Request) bool { return r.IsRolledBack() }) {
		return l, nil
	}

	requests, err := o.ReadRequests()
	if err != nil {
		return nil, err
	}

	payment, err := svc.PaymentOf(requests[0].Parent.Project, o.nameIfWritten(), requests, nil)
	if err != nil {
		return nil, err
	}

	if paid := slices.Index(requests, payment.LargestSale(requests)); paid >= 0 {
		return l.WithPaidSale(&l.Requests[paid].Sale), nil
	}

	return l, nil
}

// RenderSummary is RenderOrder for a reader of the order's identity, status and totals. It may omit the rest.
func (svc *Service) RenderSummary(o *ShopOrder) (*wire.OrderCalculated, error) {
	if o.Sale == nil {
		return svc.RenderOrder(o)
	}

	l, err := o.Outline()
	if err != nil {
		return nil, err
	}

	out := o.renderTotals(l)
	renderReturned(l, &out)

	return &out, svc.renderIdentity(o, &out)
}

func (o *ShopOrder) renderTotals(l *ledger.Ledger) wire.OrderCalculated {
	out, _ := render.OrderHead(nil, o.headRecord(l))
	totals := l.Totals()

	out.Amount, out.InitialAmount, out.TotalAmount = totals.Gross, wire.Some(l.Amount), totals.Net()
	out.DiscountAmount, out.AppliedDiscountAmount = wire.Some(totals.Deducted), wire.Some(totals.Deducted)
	out.TotalDiscountAmount, out.TotalAppliedDiscountAmount = totals.Deducted, totals.Deducted
	out.AppliedPaymentAmount = render.OptionalPayment(totals.Paid)

	return out
}

// renderAmounts renders the order's lines, discounts and payments.
func (svc *Service) renderAmounts(o *ShopOrder, l *ledger.Ledger) (*wire.OrderCalculated, error) {
	if l.Write == nil && l.Requests[l.Basis].Order == nil {
		return nil, fmt.Errorf("a redemption without an order: %w", node.ErrHistory)
	}

	if o.isAsRedeemed(l) {
		return o.Redemptions[0].request.lines.Order(o.Stored(0))
	}

	out := o.renderTotals(l)

	out.Items = o.memory.NewItems(len(l.Lines))
	for i := range l.Lines {
		renderLine(&out.Items[i], &l.Lines[i])
	}

	result, ok := svc.results.Get().(*discount.Result)
	if !ok {
		result = new(discount.Result)
	}
	defer svc.results.Put(result)

	sale, err := o.itemize(l, result)
	if sale == nil && err == nil {
		sale = itemizeAfterReturns(l, result)
	}

	if sale != nil {
		sale.RenderDiscounts(&out, result)
	}

	return &out, err
}

// isAsRedeemed reports whether the order still has the amounts of its only redemption's response.
func (o *ShopOrder) isAsRedeemed(l *ledger.Ledger) bool {
	if l.Write != nil || len(l.Requests) != 1 || o.Stored(0).Before > 0 {
		return false
	}

	if len(l.Returns) > 0 && l.KeptGoodwill() > 0 {
		return false
	}

	isReduced := func(r ledger.Redemption) bool { return r.Remaining() < r.Deduction }

	return l.IsActive() && !slices.ContainsFunc(l.Requests[0].Redemptions, isReduced)
}

// renderLine renders a line without its discounts.
func renderLine(out *wire.OrderItemCalculated, line *ledger.Line) {
	units, cost, _ := line.WithGifts()
	if line.Item.IsMeasured() {
		units = 1
	}

	render.FillItem(out, line.Item, &discount.Line{Quantity: units, Amount: cost})

	if len(line.Gifts) > 0 { // these identify the gifts if the order is sent back
		out.InitialQuantity, out.InitialAmount = wire.Some(line.Purchased), wire.Some(line.Cost)
	}
}

// renderRequests lists the requests that no change has replaced.
func (svc *Service) renderRequests(o *ShopOrder, l *ledger.Ledger, out *wire.OrderCalculated) {
	for i := range l.Requests {
		members := l.Requests[i].Redemptions
		if members.AreReplaced() {
			continue
		}

		if out.Redemptions == nil {
			out.Redemptions = map[string]wire.OrderRedemption{}
		}

		entry := svc.renderRequest(&o.Redemptions[i].Rec, members)
		out.Redemptions[entry.RelatedObjectID] = entry
	}
}

func (svc *Service) renderRequest(rec *journal.Record, members ledger.Redemptions) wire.OrderRedemption {
	out := wire.OrderRedemption{Date: wire.Time(domain.HappenedAt(rec)), RelatedObjectType: "redemption", RelatedObjectID: svc.domain.PublicID(rec)}

	if rec.Kind == journal.KindOrder && !rec.IsEmptySelection() {
		out.Stacked = slices.Grow(out.Stacked, len(members))
	}

	for _, member := range members {
		isChild := member.ID != rec.ID
		if isChild {
			out.Stacked = append(out.Stacked, svc.domain.RedemptionID(member.ID))
		}
		if member.IsActive() {
			continue
		}

		rollback := svc.core.Secret.FormatID(coupon.PrefixRollback, member.LastRollback)
		out.RollbackDate = wire.Time(member.EndedAt.UnixMilli())

		if isChild {
			out.RollbackStacked = append(out.RollbackStacked, rollback)
		} else {
			out.RollbackID = rollback
		}
	}

	return out
}

func (svc *Service) renderIdentity(o *ShopOrder, out *wire.OrderCalculated) error {
	first, err := svc.firstRecord(o)
	if err != nil {
		return err
	}

	out.ID = svc.core.Secret.FormatID(coupon.PrefixOrder, o.ID)
	out.CreatedAt = wire.Time(domain.HappenedAt(first))
	out.Past = o.IsPast() // a change's record does not carry the import mark

	if o.Sale != nil && o.Sale.ID != first.ID {
		out.UpdatedAt = wire.Time(o.Sale.Stamp)
	}
	if customer := o.Customer(); customer != (coupon.ID{}) {
		svc.render.SetOrderCustomer(out, svc.domain.CanonicalCustomerID(customer))
	}

	return nil
}
