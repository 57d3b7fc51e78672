package orders

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// PutOrder creates an order, or changes the one that has the id or source id of the request.
func (svc *Service) PutOrder(ctx context.Context, c core.Call, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	if req.ID != "" {
		return svc.writeOrder(ctx, &c, &orderstate.OrderWrite{Ref: req.ID, RefKind: orderstate.ByID, Req: req})
	}

	return svc.writeOrder(ctx, &c, &orderstate.OrderWrite{Ref: req.SourceID, RefKind: orderstate.ByNumber, Req: req, Creates: true})
}

// UpdateOrder applies a partial update. Metadata is merged by key.
func (svc *Service) UpdateOrder(ctx context.Context, c core.Call, ref string, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	return svc.writeOrder(ctx, &c, &orderstate.OrderWrite{Ref: ref, RefKind: orderstate.ByPath, Req: req})
}

// CancelOrder is UpdateOrder with the canceled status, and nothing else.
func (svc *Service) CancelOrder(ctx context.Context, c core.Call, ref string, req *wire.OrderCancellation) (*wire.OrderCalculated, error) {
	return svc.UpdateOrder(ctx, c, ref, &wire.OrderPut{Order: wire.Order{Status: wire.OrderCanceled}, OrderVersion: req.OrderVersion})
}

func (svc *Service) writeOrder(ctx context.Context, c *core.Call, ch *orderstate.OrderWrite) (_ *wire.OrderCalculated, err error) {
	if err := svc.domain.MayEdit(ctx, c); err != nil {
		return nil, err
	}
	number := cmp.Or(ch.Req.SourceID, ch.Ref)
	if ch.Customer, err = svc.customers.IdentifyOwner(c, domain.ProjectOf(c, svc.core.Catalog.View()), ch.Req, number); err != nil {
		return nil, err
	}
	defer func() { err = svc.customers.EraseStandIn(c, number, err) }()
	plain := *ch.Req // the copy's timestamps are not part of the fingerprint
	plain.Copied = wire.Copied{}
	ch.ID = svc.core.Identify(c, orderstate.OpOrder, svc.core.FingerprintOf(orderstate.OpOrder, []byte(ch.Ref), plain.AppendJSON(nil)))
	for range core.EditAttemptsMax {
		o, err := svc.tryOrderWrite(ctx, c, ch)
		if err == nil && ch.Req.Status == wire.OrderCanceled {
			svc.domain.AuditOrder(ctx, c, domain.OrderAction{Event: domain.AuditOrderCanceled, Order: o, Due: -o.RefundAmount.Value})
		}
		if !core.IsReevaluate(err) {
			return svc.orderState.WarnIgnoredRedeemables(ch.Req, o), err
		}
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The order was modified concurrently; try again")
}

// tryOrderWrite makes one attempt to read, modify and write the order.
func (svc *Service) tryOrderWrite(ctx context.Context, c *core.Call, ch *orderstate.OrderWrite) (*wire.OrderCalculated, error) {
	p := domain.ProjectOf(c, svc.core.Catalog.View())
	was, g, seen, err := svc.OrderToChange(ctx, c, p, ch)
	if err != nil {
		return nil, err
	}
	was.UseMemory(ch.Memory)
	if ch.Customer.Missing != nil {
		return nil, ch.Customer.Missing
	}
	if !core.CallerState(&c.Caller).DryRun {
		if err := svc.customers.EnsureCustomer(ctx, c, &ch.Customer, nil); err != nil {
			return nil, err
		}
	}
	meaning, err := svc.readWrite(c, p, g, ch, was)
	if err != nil {
		return nil, err
	}

	requested := *ch
	requested.ListsItems = ch.Req.HasItems() && !meaning.IsSuperseded
	requested.Req = orderstate.WithImportDefaults(meaning.Stored, was)

	sale, err := svc.orderState.ComposeSale(c, p, &requested, was)
	if err == nil {
		err = svc.orderState.MarkImported(c, ch, was, sale)
	}
	if err == nil {
		err = svc.orderState.RecordPayment(c, was, sale)
	}
	if err == nil {
		err = svc.stateRefundOfCancellation(ctx, c, p, was, sale)
	}
	if err != nil {
		return nil, err
	}
	outdated := svc.guardOrder(c, p, was, ch.Req, sale)
	if outdated == nil && meaning.Change != nil {
		return nil, svc.recordEdit(ctx, c, ch, was, meaning.Change)
	}

	if outdated != nil {
		if c.Key == "" {
			return nil, outdated
		}
		seen = 0 // only a replay can succeed
	}
	slot := svc.orderState.SlotOfOrder(p, ch, was)
	if err := svc.core.CheckWritable(c); err != nil {
		return nil, err
	}
	if outdated == nil {
		if err := svc.orderState.ChargeSalesLimit(ctx, c, p, &requested, was, false); err != nil {
			return nil, err
		}
	}
	orderstate.MarkCreatedPaid(c, sale)
	h := svc.core.Header(c, journal.KindSale, slot, ch.ID, svc.core.Catalog.View().Index())
	h.Flags |= shard.FlagOrderGuard
	h.Seen = seen
	if sale.Currency != new(orderlines.Cart).ProjectCurrency(p).Numeric() {
		h.Flags |= shard.FlagForeign
	}
	reply, err := svc.domain.ProposeOnce(ctx, c, g, shard.AppendSale(core.StartCommand(&h), sale))
	switch {
	case err != nil:
		return nil, err
	case outdated != nil && reply.Outcome == coupon.Reevaluate:
		return nil, outdated
	case reply.Outcome == coupon.Stale, reply.Outcome == coupon.Reevaluate:
		return nil, core.ConcurrentModification(c)
	case reply.Outcome != coupon.OK:
		return nil, core.Declined(c, reply.Outcome, "")
	}
	if sale.GivesBack {
		svc.rollBackCancelled(ctx, cancelledOrder{g.Index, reply.Seq})
	}
	out, err := svc.FinishOrderWrite(ctx, c, p, g, &reply, was)
	if err == nil {
		describeWrite(out, ch.Due, meaning.IsSuperseded && !reply.Replayed)
	}
	return out, core.AfterCommit(c, err)
}

// FinishOrderWrite releases what the write freed and renders the order as it left it, also on a retry.
func (svc *Service) FinishOrderWrite(ctx context.Context, c *core.Call, p *catalog.Project, g *core.ShardGroup, reply *shard.Reply, was *orderstate.ShopOrder) (*wire.OrderCalculated, error) {
	rec := new(journal.Record)
	if ok, err := domain.Record(g, reply.Seq, rec); !ok {
		return nil, domain.HistoryError(c, err)
	}

	// The guard proves that no redemption on this shard came between the read and the write.
	isCurrent := !reply.Replayed
	freesNothing := !rec.IsCancelled() && !journal.HasField(rec.Details, journal.TagCards)

	if !isCurrent || !freesNothing {
		return svc.finishFromViews(ctx, c, p, g, rec, was)
	}

	svc.orderState.ExposeWrite(g, rec.Seq, rec.Customer, was)

	written := *was
	out, err := svc.renderWrite(ctx, c, g, &written, rec)
	if err != nil {
		return nil, err
	}

	// Rendering reads the current rollbacks. If they are those of a later order change, the earlier
	// read lacks its new redemptions.
	isReplaced, err := written.HasMember(ledger.Redemption.IsReplaced)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}
	if isReplaced {
		return svc.finishFromViews(ctx, c, p, g, rec, was)
	}

	return out, nil
}

// finishFromViews is FinishOrderWrite for an order that must be read again.
func (svc *Service) finishFromViews(ctx context.Context, c *core.Call, p *catalog.Project, g *core.ShardGroup, rec *journal.Record, was *orderstate.ShopOrder) (*wire.OrderCalculated, error) {
	o, err := svc.orderState.FindOrder(ctx, c, p, svc.core.Secret.FormatID(coupon.PrefixOrder, rec.OrderID()))
	if err != nil {
		return nil, err
	}

	// A retry repeats the release, unless the order has been reopened.
	if o.Sale != nil && o.Sale.IsCancelled() {
		if err := svc.redemption.ReleaseOrder(ctx, c, rec.OrderName()); err != nil {
			return nil, err
		}
	}

	out, err := svc.renderWrite(ctx, c, g, o, rec)
	if err != nil {
		return nil, err
	}

	if out.RefundAmount.Set {
		refund, err := svc.orderState.CancelRefundedCards(ctx, c, o, rec)
		out.RefundAmount, out.SpentCardAmount = refund.Cash, orderstate.SpentAmount(refund.Spent)

		return out, err
	}

	spent, err := svc.orderState.CancelRemovedCards(ctx, c, was, o)
	out.Notice = domain.JoinSentences(out.Notice, spent)

	return out, err
}

// renderWrite makes rec the latest write of o, and renders the response to it.
func (svc *Service) renderWrite(ctx context.Context, c *core.Call, g *core.ShardGroup, o *orderstate.ShopOrder, rec *journal.Record) (*wire.OrderCalculated, error) {
	o.Name, o.ID, o.Sale = rec.OrderName(), rec.OrderID(), rec

	out, err := svc.orderState.RenderOrder(o)
	if err != nil {
		return nil, core.AsWire(c, err)
	}

	switch {
	case rec.GivesBack():
		out.RefundAmount = orderstate.RefundOf(rec)
		out.Notice, err = svc.cancellationNotice(c, o)
	case out.Status == wire.OrderCanceled:
		out.Notice, err = o.NotRefundedNotice()
	default:
		out.Notice, err = o.AmountMismatchNotice(rec)
		out.Notice = domain.JoinSentences(out.Notice, orderstate.WithheldCardsNotice(rec.Details))
	}
	if err != nil {
		return nil, core.AsWire(c, err)
	}

	if rec.Ref != (coupon.ID{}) || len(o.Redemptions) > 0 { // a new order reverses nothing
		out.Debts = svc.domain.DebtsAfter(ctx, g, rec.Project, rec.Seq)
	}

	return out, nil
}

// OrderToChange returns the order, its shard, and that shard's journal position before the read.
func (svc *Service) OrderToChange(ctx context.Context, c *core.Call, p *catalog.Project, ch *orderstate.OrderWrite) (o *orderstate.ShopOrder, g *core.ShardGroup, seen uint64, err error) {
	if err := svc.core.CheckArchive(c); err != nil {
		return nil, nil, 0, err
	}
	if ch.Ref == "" {
		o = &orderstate.ShopOrder{}
		g = svc.core.ShardOf(svc.orderState.SlotOfOrder(p, ch, o))
		return o, g, g.State.LastSeq(), nil
	}
	g = svc.core.Shards[0]
	seen = g.State.LastSeq()
	if o, err = svc.orderState.FindRecentOrder(ctx, c, p, ch.RefKind, ch.Ref); err != nil {
		return nil, nil, 0, err
	}
	if o.ID == (coupon.ID{}) && !ch.Creates {
		return nil, nil, 0, core.Missing(c, "order", ch.Ref)
	}
	return o, g, seen, nil
}

// Order reads an order by its id or source id.
func (svc *Service) Order(ctx context.Context, c core.Call, ref string) (*wire.OrderCalculated, error) {
	o, err := svc.ReadOrder(ctx, &c, ref)
	if err != nil {
		return nil, err
	}

	return svc.renderWhole(&c, o)
}

// renderWhole renders an order with its statement and cash.
func (svc *Service) renderWhole(c *core.Call, o *orderstate.ShopOrder) (*wire.OrderCalculated, error) {
	out, err := svc.orderState.RenderOrder(o)
	if err != nil {
		return nil, domain.WireError(c, err)
	}

	if err := svc.orderState.RenderStatement(o, out); err != nil {
		return nil, domain.WireError(c, err)
	}

	return out, svc.orderState.RenderCash(c, domain.ProjectOf(c, svc.core.Catalog.View()), o, out)
}

// ReadOrder returns the records of an order that exists and that the caller may read.
func (svc *Service) ReadOrder(ctx context.Context, c *core.Call, ref string) (*orderstate.ShopOrder, error) {
	if err := svc.core.Admit(ctx, c, core.RoleViewer); err != nil {
		return nil, err
	}

	v := svc.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}

	o, err := svc.orderState.FindOrderBy(ctx, c, domain.ProjectOf(c, v), orderstate.ByPath, ref)
	if err == nil && o.ID == (coupon.ID{}) {
		return nil, core.Missing(c, "order", ref)
	}

	return o, err
}
