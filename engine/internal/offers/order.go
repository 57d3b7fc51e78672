package offers

import (
	"bytes"
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Each POST or PUT of an order appends its full state to the journal. The shard rejects a write
// based on a stale state, which is then retried.

// Operation numbers in addition to those of package core.
const (
	opOrder core.Operation = 22
	OpEvent core.Operation = 23
)

// PutOrder creates an order, or changes the one that has the id or source id of the request.
func (svc *Offers) PutOrder(ctx context.Context, c core.Call, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	ref := req.ID
	if ref == "" {
		ref = req.SourceID
	}
	return svc.writeOrder(ctx, &c, &OrderWrite{Ref: ref, Req: req, creates: req.ID == ""})
}

// UpdateOrder applies a partial update. Metadata is merged by key.
func (svc *Offers) UpdateOrder(ctx context.Context, c core.Call, ref string, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	return svc.writeOrder(ctx, &c, &OrderWrite{Ref: ref, Req: req})
}

// OrderWrite holds the state of an in-flight order write.
type OrderWrite struct {
	Ref          string // ID or source ID; "" for a new order without either
	Req          *wire.OrderPut
	creates      bool // if missing
	customer     CustomerRef
	ID           core.Identity
	sells        int64  // value of newly sold gift cards; set by ComposeSale
	guard        uint16 // see orderGuard
	redeemsAgain bool   // the write replaces the order's redemptions
}

func (svc *Offers) writeOrder(ctx context.Context, c *core.Call, ch *OrderWrite) (*wire.OrderCalculated, error) {
	if err := svc.MayEdit(ctx, c); err != nil {
		return nil, err
	}
	var err error
	if ch.customer, err = svc.IdentifyCustomer(c, ProjectOf(c, svc.core.Catalog.View()), ch.Req.Customer); err != nil {
		return nil, err
	}
	if ch.guard, err = svc.orderGuard(ctx, c); err != nil {
		return nil, err
	}
	plain := *ch.Req // the copy's timestamps are not part of the fingerprint
	plain.Copied = wire.Copied{}
	ch.ID = svc.core.Identify(c, opOrder, svc.core.FingerprintOf(opOrder, []byte(ch.Ref), plain.AppendJSON(nil)))
	for range core.EditAttemptsMax {
		o, err := svc.tryOrderWrite(ctx, c, ch)
		if !core.IsReevaluate(err) {
			return svc.warnIgnoredRedeemables(c, ch.Req, o), err
		}
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The order was modified concurrently; try again")
}

// tryOrderWrite makes one attempt to read, modify and write the order.
func (svc *Offers) tryOrderWrite(ctx context.Context, c *core.Call, ch *OrderWrite) (*wire.OrderCalculated, error) {
	p := ProjectOf(c, svc.core.Catalog.View())
	was, g, seen, err := svc.OrderToChange(ctx, c, p, ch)
	if err != nil {
		return nil, err
	}
	if ch.customer.Missing != nil {
		return nil, ch.customer.Missing
	}
	if !core.CallerState(&c.Caller).DryRun {
		if err := svc.EnsureCustomer(ctx, c, &ch.customer, nil); err != nil {
			return nil, err
		}
	}
	requested, named := *ch, *ch.Req
	named.Items = svc.withIDs(p, named.Items)
	if requested.Req, err = was.withFullAmount(&named); err == nil && EvaluationOf(p) >= wire.EvaluationOfGoods {
		requested.Req, err = was.withReturned(requested.Req)
	}
	if err != nil {
		return nil, HistoryError(c, err)
	}
	requested.Req = withImportDefaults(requested.Req, was)
	sale, err := svc.ComposeSale(c, p, &requested, was)
	if err == nil {
		err = svc.markImported(ctx, c, ch, was, sale)
	}
	if err != nil {
		return nil, err
	}
	outdated := svc.guardOrder(c, p, was, ch.Req, sale)
	if outdated != nil {
		if c.Key == "" {
			return nil, outdated
		}
		seen = 0 // only a replay can succeed
	}
	slot := svc.SlotOfOrder(p, ch, was)
	if err := svc.core.CheckWritable(c); err != nil {
		return nil, err
	}
	if outdated == nil {
		if err := svc.chargeSalesLimit(ctx, c, p, &requested, was, false); err != nil {
			return nil, err
		}
	}
	h := svc.core.Header(c, shard.KindSale, slot, ch.ID, svc.core.Catalog.View().Index())
	h.Flags |= ch.guard
	h.Seen = seen
	if sale.Currency != new(cart).projectCurrency(p).Numeric() {
		h.Flags |= shard.FlagForeign
	}
	reply, err := svc.ProposeOnce(ctx, c, g, shard.AppendSale(core.StartCommand(&h), sale))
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
	return svc.renderWrittenOrder(ctx, c, p, g, &reply, was)
}

// renderWrittenOrder renders the order as this write left it, also on a retry.
func (svc *Offers) renderWrittenOrder(ctx context.Context, c *core.Call, p *catalog.Project, g *core.ShardGroup, reply *shard.Reply, was *ShopOrder) (*wire.OrderCalculated, error) {
	rec := new(shard.Record)
	if ok, err := Record(g, reply.Seq, rec); !ok {
		return nil, HistoryError(c, err)
	}
	o, err := svc.FindOrder(ctx, c, p, svc.core.Secret.FormatID(coupon.PrefixOrder, rec.OrderID()))
	if err != nil {
		return nil, err
	}
	o.ID, o.Sale, o.newer = rec.OrderID(), rec, nil
	out, err := svc.RenderOrder(o)
	if err == nil && out.Status == wire.OrderCanceled && !rec.GivesBack() {
		out.Notice, err = o.notRefundedNotice()
	} else if err == nil && rec.GivesBack() {
		out.Notice, err = svc.cancellationNotice(o)
	} else if err == nil {
		out.Notice, err = o.amountMismatchNotice(rec)
	}
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if rec.Ref != (coupon.ID{}) || len(o.Redemptions) > 0 { // a new order reverses nothing
		out.Debts = svc.debtsAfter(ctx, g, rec.Seq)
	}
	spent, err := svc.cancelRemovedCards(ctx, c, was, o)
	out.Notice = joinSentences(out.Notice, spent)
	return out, err
}

// amountMismatchNotice warns if the order amount differs from the one that its codes were redeemed on.
func (o *ShopOrder) amountMismatchNotice(sale *shard.Record) (notice string, err error) {
	if sale.IsCancelled() || sale.IsChanged() {
		return "", nil
	}
	fits := map[coupon.ID]bool{} // compared without free items
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := SaleOf(on.Group, on.Rec.ID, on.Rec.Project)
		if err != nil {
			return "", err
		}
		fits[on.Rec.ID] = s != nil && s.Order.Amount == sale.Order
	}
	err = o.EachCode(func(red *shard.Record, _ int64, active bool) error {
		if active && red.Order != 0 && red.Order != sale.Order && !fits[parentID(red)] {
			notice = "The order's redemptions were calculated for a different amount and have not changed. Use POST /v1/orders/{id}/changes to recalculate them."
		}
		return nil
	})
	return notice, err
}

// OrderToChange returns the order, its shard, and that shard's journal position before the read.
func (svc *Offers) OrderToChange(ctx context.Context, c *core.Call, p *catalog.Project, ch *OrderWrite) (o *ShopOrder, g *core.ShardGroup, seen uint64, err error) {
	if ch.Ref == "" {
		o = &ShopOrder{}
		g = svc.core.ShardOf(svc.SlotOfOrder(p, ch, o))
		return o, g, g.State.LastSeq(), nil
	}
	g = svc.core.Shards[0]
	if len(svc.core.Shards) > 1 { // the order determines the shard
		if o, err = svc.FindOrder(ctx, c, p, ch.Ref); err != nil {
			return nil, nil, 0, err
		}
		g = svc.core.ShardOf(svc.SlotOfOrder(p, ch, o))
	}
	if _, err := g.Log.ReadIndex(ctx); err != nil {
		return nil, nil, 0, core.Replication(c, err)
	}
	seen = g.State.LastSeq()
	if o, err = svc.FindOrder(ctx, c, p, ch.Ref); err != nil {
		return nil, nil, 0, err
	}
	if o.ID == (coupon.ID{}) && !ch.creates {
		return nil, nil, 0, core.Missing(c, "order", ch.Ref)
	}
	return o, g, seen, nil
}

// SlotOfOrder derives a slot from the order's immutable name or, without one, from the idempotency
// key.
func (svc *Offers) SlotOfOrder(p *catalog.Project, ch *OrderWrite, o *ShopOrder) uint16 {
	switch {
	case len(o.Name) == 0:
		return SlotOfKey(ch.ID)
	case o.ID != (coupon.ID{}) && !o.HasSourceID():
		return o.ID.Slot
	}
	return svc.core.Secret.Hash(p.ID, coupon.DomainOrder, o.Name).Slot()
}

// HasSourceID reports whether the order has a source ID.
func (o *ShopOrder) HasSourceID() bool { return !bytes.Equal(o.Name, shard.NameOfOrder(o.ID)) }
