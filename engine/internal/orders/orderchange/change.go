package orderchange

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

const opChangeOrder core.Operation = 26

// change holds the state of one attempt at an order change.
type change struct {
	*Service
	*replaced

	id         core.Identity
	journalPos uint64 // before the order was read
	proposed   bool   // the shard decides the result
	lacksSale  bool   // the order's last request is pending; see orderstate.PendingSale

	target *wire.Order // the order after the change
	write  *orderWrite // nil if the order has no record of its own, and needs none

	cash orderstate.HeldCash // before the change

	writtenStatus string // for the order's own record

	unlisted []wire.OrderItem // see ledger.Request
}

// ChangeOrder changes a redeemed or paid order's items, amount or codes, without releasing its usage to
// other orders in between. ref is an ID or source ID. It fills out on success.
func (svc *Service) ChangeOrder(ctx context.Context, c core.Call, ref string, req *wire.OrderChange, out *wire.RedeemResponse) error {
	if err := svc.core.AdmitOrderWrite(ctx, &c); err != nil {
		return err
	}

	if err := core.StillAllowed(&c, svc.core.Catalog.View()); err != nil {
		return err
	}

	if err := svc.redemption.CheckOfflineChange(&c, req); err != nil {
		return err
	}

	if req.GoodwillReduction.Set && !req.Sold {
		return core.Field(&c, wire.KeyInvalidPayload, "goodwill_reduction", "is only allowed with sold")
	}

	for range domain.AttemptsMax {
		ch, err := svc.Begin(ctx, &c, ref, req)
		if err != nil {
			return err
		}

		done, err := ch.run(ctx, out)
		if err != nil {
			return err
		}

		if done {
			return svc.finish(ctx, &c, ch.Order.Name, req, out)
		}
	}

	return core.Fail(&c, wire.KeyUnavailable, "The order was modified concurrently; try again")
}

// finish writes the records that follow a change.
func (svc *Service) finish(ctx context.Context, c *core.Call, order []byte, req *wire.OrderChange, out *wire.RedeemResponse) error {
	if req.Sold {
		if err := svc.redemption.RecordOverLimit(ctx, c, order, req, out); err != nil {
			return err
		}
	}

	if !req.Dry {
		svc.domain.AuditOrder(ctx, c, domain.OrderAction{Event: domain.AuditOrderChanged, Order: out.Order, Due: out.DifferenceDue.Value, Reason: req.Reason})
	}

	return nil
}

// Begin loads the order and derives the idempotency identity.
func (svc *Service) Begin(ctx context.Context, c *core.Call, ref string, req *wire.OrderChange) (*change, error) {
	project := domain.ProjectOf(c, svc.core.Catalog.View())

	seen := svc.orderState.JournalPositions()

	order, err := svc.orderState.FindOrderBy(ctx, c, project, orderstate.ByPath, ref)
	if err != nil {
		return nil, err
	}

	if order.ID == (coupon.ID{}) {
		return nil, core.Missing(c, "order", ref)
	}

	pending, err := svc.orderState.SaleToOpen(c, project, order)
	if err != nil {
		return nil, err
	}

	if pending != nil {
		order = pending.Order
	}

	replaced, err := svc.loadReplaced(c, project, order, req)
	if err != nil {
		return nil, err
	}

	ch := &change{Service: svc, replaced: replaced, journalPos: seen[replaced.Group.Index], lacksSale: pending != nil}

	return ch, ch.identify()
}

// run makes one attempt. If done is false, the order must be reloaded.
func (ch *change) run(ctx context.Context, out *wire.RedeemResponse) (done bool, err error) {
	switch receipt, err := ch.findReceipt(); {
	case err != nil:
		return true, domain.WireError(ch.call, err)
	case receipt != nil:
		return true, ch.render(ctx, receipt, true, out)
	}

	return ch.RunFresh(ctx, out)
}

// RunFresh handles a change without a receipt. The order is read before its codes, so a result
// that bypasses the log is valid only if the order has not changed in between. Otherwise a
// concurrent first attempt could cause its own retry to be declined (P3).
func (ch *change) RunFresh(ctx context.Context, out *wire.RedeemResponse) (done bool, err error) {
	if done, err = ch.attempt(ctx, out); ch.proposed {
		return done, err
	}
	switch stale, failed := ch.isStale(ctx); {
	case failed != nil:
		return true, failed
	case stale:
		*out = wire.RedeemResponse{}
		return false, nil
	}
	return done, err
}

// attempt prices the new order and commits the change, unless it is declined or a dry run.
func (ch *change) attempt(ctx context.Context, out *wire.RedeemResponse) (done bool, err error) {
	until, err := ch.changeableUntil()
	if err != nil {
		return true, err
	}

	if err := ch.Order.CheckRevision(ch.call, ch.Request.OrderVersion); err != nil {
		return true, err
	}

	if err := ch.expandExchange(); err != nil {
		return true, err
	}

	if err := ch.compose(); err != nil {
		return true, err
	}

	priced, err := ch.price(ctx, ch.target)
	if err != nil {
		return true, err
	}
	defer priced.Release()

	due, err := ch.accept(ctx, priced)
	if err != nil {
		return true, err
	}

	body, err := ch.rollbacks()
	if err != nil {
		return true, err
	}

	body.BackUntil = until
	if ch.write != nil {
		body.Sale, body.SaleSlot = ch.write.sale, ch.write.slot
	}

	record := redemption.ChangeRecord{Body: body, Details: ch.details(priced, due), Seen: ch.journalPos}

	if !ch.Request.Dry {
		return ch.commit(ctx, priced, record, out)
	}

	if err := priced.Preview(ctx, record, out); err != nil {
		return true, err
	}

	due.Fill(out)

	if !ch.IsReport {
		out.Repricing = wire.RepricingAsSold
	}

	return true, nil
}

// accept checks the priced order against the request's difference_due and the caller's limits.
func (ch *change) accept(ctx context.Context, priced *redemption.Repricing) (due orderstate.AmountsDue, err error) {
	if ch.write == nil && len(priced.Result().Applied) == 0 && !ch.staysUnwritten() {
		if err := ch.composeWrite(); err != nil {
			return due, err
		}
	}

	due = ch.due(priced)
	if want, ok := ch.Request.DifferenceDue.Get(); ok && due.Difference != want {
		return due, core.Field(ch.call, wire.KeyOutdatedCopy, "difference_due", fmt.Sprintf("is now %d: nothing was changed", due.Difference))
	}

	if ch.write == nil {
		return due, nil
	}

	if !ch.Request.Dry {
		if err := ch.orderState.RequireSpent(ctx, ch.call, due.Spent); err != nil {
			return due, err
		}
	}

	return due, ch.orderState.ChargeSalesLimit(ctx, ch.call, ch.Project, ch.write.request, ch.Order, ch.Request.Dry)
}

func (ch *change) commit(ctx context.Context, priced *redemption.Repricing, record redemption.ChangeRecord, out *wire.RedeemResponse) (done bool, err error) {
	if ch.lacksSale { // the next attempt replaces it
		return false, ch.orderState.OpenSale(ctx, ch.call, ch.Order.ID)
	}

	if err := ch.orderState.ExpectRefunds(ctx, ch.call, ch.originals()); err != nil {
		return true, err
	}

	ch.proposed = true

	reply, done, err := priced.Commit(ctx, record)
	if !done || err != nil {
		return done, err
	}

	if !reply.Replayed {
		ch.orderState.DeliverRefunds(ctx, ch.Group, reply.Seq)
	}

	var rec journal.Record
	if ok, err := domain.Record(ch.Group, reply.Seq, &rec); !ok {
		return true, domain.HistoryError(ch.call, err)
	}

	if err := ch.render(ctx, &rec, reply.Replayed, out); err != nil {
		return true, err
	}

	return true, ch.cancelCards(ctx, &rec, out)
}

// changeableUntil returns the end of the rollback window. It rejects an order that is past it, is
// cancelled or has no active redemptions.
func (ch *change) changeableUntil() (until int64, err error) {
	if ch.Order.Sale != nil && ch.Order.Sale.IsCancelled() {
		return 0, core.Declined(ch.call, coupon.OrderRules, "The order was cancelled. If it has since been paid, update its status first")
	}

	if err := ch.checkReplaceable(); err != nil {
		return 0, err
	}

	switch isRefunded, err := ch.orderState.IsRefundedByCancellation(ch.call, ch.Order); {
	case err != nil:
		return 0, err
	case isRefunded:
		return 0, core.Declined(ch.call, coupon.AlreadyRolledBack, "")
	}

	until = tables.AlwaysUntil

	for _, id := range ch.originals() {
		end, err := ch.orderState.RollbackUntil(ch.call, ch.Group, id)
		if err != nil {
			return 0, domain.HistoryError(ch.call, err)
		}

		until = min(until, end)
	}

	if now := max(ch.core.Clock.UnixMilli(), ch.Group.State.Now()); now >= until {
		return 0, core.Declined(ch.call, coupon.InvalidRollback, orderstate.RollbackWindowPassed)
	}

	return until, nil
}

// render renders a change from its records.
func (ch *change) render(ctx context.Context, rec *journal.Record, replayed bool, out *wire.RedeemResponse) (err error) {
	due, ok := orderstate.DuesOf(rec)
	if !ok {
		return domain.HistoryError(ch.call, nil)
	}

	if err := ch.redemption.RenderChange(ch.call, ch.Group, rec, replayed, out); err != nil {
		return err
	}

	due.Fill(out)

	if out.Order == nil {
		return nil
	}

	out.Order.Debts = ch.domain.DebtsAfter(ctx, ch.Group, rec.Project, rec.Seq)

	if out.Order.Notice, err = ch.orderState.ChangeNotice(ch.Group, rec); err != nil {
		return domain.HistoryError(ch.call, err)
	}

	if ch.write != nil {
		out.Order.Notice = domain.JoinSentences(out.Order.Notice, orderstate.WithheldCardsNotice(ch.write.sale.Details))
	}

	return nil
}
