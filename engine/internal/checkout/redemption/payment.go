package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// payment is the state of a redemption that also marks its order as paid (docs/adr/0076). The order's
// write is normally part of the redemption's command. Otherwise markPaid adds it, on a retry too.
type payment struct {
	isRequested bool
	isRecorded  bool   // the order is paid, provided that the last command succeeded
	notice      string // about the order's write

	// These are nil unless the command includes the write.
	order *orderstate.ShopOrder
	write *orderstate.OrderWrite
}

func (in *requestState) mayPay() bool {
	return orderstate.EffectOfStatus(in.Call) == orderstate.StatusPays
}

// orderStatus returns what the record of a request with an order stores as its status.
func (in *requestState) orderStatus() orderstate.RequestStatus {
	switch {
	case in.replaces != nil:
		return in.replaces.Status
	case in.quote: // a reservation has no record
		return orderstate.RequestStatus{Shown: orderstate.OrderCreated}
	}

	return orderstate.StatusOfRedemption(in.Call, in.req.Order.Status, in.priorOrder.stored)
}

func (r *Redemption) checkPayment() error {
	if !orderstate.ReportsPayment(r.req) {
		return nil
	}

	r.payment = payment{isRequested: r.mayPay()}
	if !r.payment.isRequested {
		return nil
	}

	return r.requireBarrier()
}

// loadPayment reads the order that the next command marks as paid. The command's guard covers this read.
func (co *checkout) loadPayment(ctx context.Context) (err error) {
	if !co.payment.isRequested {
		return nil
	}

	co.endSpeculation()
	co.payment = payment{isRequested: true}

	// The payment of a capture depends on what the shard leaves reserved.
	if co.session.multiCapture {
		return nil
	}

	order := &orderstate.ShopOrder{Name: co.orderSourceID()}
	if mayExist := co.priorOrder.order != nil || co.priorOrder.partial; mayExist {
		if order, err = co.Service.orderState.FindRecentOrder(ctx, co.Call, co.Project, orderstate.ByNumber, co.req.Order.SourceID); err != nil {
			return err
		}
	}

	co.payment.isRecorded = true

	needsPayment, err := co.Service.orderState.NeedsPayment(order)
	if err != nil {
		return domain.HistoryError(co.Call, err)
	}

	if needsPayment {
		co.payment.order, co.payment.write = order, orderstate.StatusWrite(order, co.req.Order.Status, co.Customer.ID)
		co.payment.write.Session, co.payment.write.IsQuoted = co.session.name, co.paidQuote.hasToken()
	}

	return nil
}

// attachPayment adds the order's write to a command whose details are not encrypted yet.
func (co *checkout) attachPayment(q *shard.Order) (err error) {
	if co.payment.write == nil {
		return nil
	}

	co.endSpeculation()

	// The order may keep other lines, so items without a card confirm none.
	co.payment.write.ListsItems = len(co.req.Order.Items) > 0 && co.result.Cart.SellsCards()

	// The customer has paid the quote, whatever amount an earlier draft had beside its lines.
	if stored := co.payment.order; co.paidQuote != nil && stored.Sale != nil && len(stored.Redemptions) == 0 {
		co.payment.write.Req.Amount = wire.Some(co.result.Cart.Stack.Result().InitialAmount)
	}

	parent, codes := co.previewRecords(q)
	lines := render.WrittenLines(&parent, co.storedLines, len(co.builder.scratch.items))
	pending := orderstate.PendingRequest(co.Group, &parent, codes, lines, co.storedSteps, &co.buf.pendingOrder)
	q.Paid, err = co.Service.orderState.ComposeAfter(co.Call, co.Project, co.payment.write, co.payment.order, pending)
	if err != nil {
		return err
	}

	co.payment.notice = orderstate.WithheldCardsNotice(q.Paid.Sale.Details)

	return nil
}

// chargeCardSales charges the gift cards that the command sells to the caller's daily limit.
func (co *checkout) chargeCardSales(ctx context.Context) error {
	if co.payment.write == nil {
		return co.keepCardHold(ctx)
	}

	co.endSpeculation()

	return co.Service.orderState.ChargeSalesLimit(ctx, co.Call, co.Project, co.payment.write, co.payment.order, co.readOnly)
}

// isOwed reports whether a successful request may have left its order unpaid.
func (p *payment) isOwed(reply *shard.Reply) bool {
	isCommitted := reply.Outcome == coupon.OK && !reply.Replayed

	return p.isRequested && (!isCommitted || !p.isRecorded)
}

// markPaid must precede the response to a successful request. A late retry does not undo a status that the
// shop has set since the payment.
func (r *Redemption) markPaid(ctx context.Context, reply *shard.Reply) error {
	if !r.payment.isOwed(reply) {
		return nil
	}

	r.endSpeculation()
	redeemedAt := reply.Stamp

	return r.amendOrder(ctx, func(ctx context.Context) (*shard.Sale, error) { return r.composePaid(ctx, redeemedAt) })
}

func (r *Redemption) composePaid(ctx context.Context, redeemedAt int64) (*shard.Sale, error) {
	orders := r.Service.orderState

	order, err := orders.FindOrderBy(ctx, r.Call, r.Project, orderstate.ByNumber, r.req.Order.SourceID)
	if err != nil {
		return nil, err
	}

	r.payment.isRecorded, err = orders.WasPaidSince(r.Call, order, redeemedAt)
	if r.payment.isRecorded || err != nil {
		return nil, err
	}

	if order.Sale != nil && order.Sale.IsCancelled() {
		return nil, core.Field(r.Call, wire.KeyInvalidOrder, "order.status", "The order was canceled. To reopen it, set its status with PUT /v1/orders/{id}")
	}

	write := orderstate.StatusWrite(order, r.req.Order.Status, r.Customer.ID)
	write.Session, write.IsQuoted = r.session.name, r.paidQuote.hasToken()
	if write.Req.DiscountAmount, err = order.UnrecordedDiscount(); err != nil {
		return nil, domain.HistoryError(r.Call, err)
	}

	// A replay leaves no record of the lines that the shop has charged for.
	hasPublicLines, err := orders.HasPublicLines(r.Project, order)
	if err != nil {
		return nil, domain.HistoryError(r.Call, err)
	}

	if paid := r.req.Order; hasPublicLines && len(paid.Items) > 0 {
		write.Req.Items, write.Req.Amount, write.Req.InitialAmount = r.Service.domain.WithIDs(r.Project, paid.Items), paid.Amount, paid.InitialAmount
		write.ListsItems = true
	}

	sale, err := r.composeAmendment(ctx, write, order)
	if err != nil {
		return nil, err
	}

	r.payment.isRecorded, r.payment.notice = true, orderstate.WithheldCardsNotice(sale.Details)

	return sale, orders.ChargeSalesLimit(ctx, r.Call, r.Project, write, order, false)
}

// renderPayment completes the response. Like a PUT, it lets the caller find the order in lists at once.
func (co *checkout) renderPayment(out *wire.RedeemResponse) {
	if out.Paid = co.payment.isRecorded; out.Paid && out.Order != nil {
		out.Order.Status = co.req.Order.Status // a replayed record may have another
		if co.payment.notice != "" {
			out.Order.Notice = domain.JoinSentences(out.Order.Notice, co.payment.notice)
		}
		co.Service.orderState.ExposeWrite(co.Group, co.verified().LastSeq(), co.Customer.ID, co.payment.order)
	}
}
