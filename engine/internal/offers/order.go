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

// PutOrder upserts an order by ID or source ID.
func (e *Offers) PutOrder(ctx context.Context, c core.Call, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	ref := req.ID
	if ref == "" {
		ref = req.SourceID
	}
	return e.writeOrder(ctx, &c, &OrderChange{Ref: ref, Req: req, creates: req.ID == ""})
}

// UpdateOrder applies a partial update. Metadata is merged by key.
func (e *Offers) UpdateOrder(ctx context.Context, c core.Call, ref string, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	return e.writeOrder(ctx, &c, &OrderChange{Ref: ref, Req: req})
}

// OrderChange holds the state of an in-flight order write.
type OrderChange struct {
	Ref      string // ID or source ID; "" for a new order without either
	Req      *wire.OrderPut
	creates  bool // if missing
	customer CustomerRef
	ID       core.Identity
	sells    int64  // value of newly sold gift cards; set by ComposeSale
	guard    uint16 // see orderGuard
	anew     bool   // the write replaces the order's redemptions
}

func (e *Offers) writeOrder(ctx context.Context, c *core.Call, ch *OrderChange) (*wire.OrderCalculated, error) {
	if err := e.MayEdit(ctx, c); err != nil {
		return nil, err
	}
	var err error
	if ch.customer, err = e.IdentifyCustomer(c, ProjectOf(c, e.core.Catalog.View()), ch.Req.Customer); err != nil {
		return nil, err
	}
	if ch.guard, err = e.orderGuard(ctx, c); err != nil {
		return nil, err
	}
	plain := *ch.Req // the copy's timestamps are not part of the fingerprint
	plain.Copied = wire.Copied{}
	ch.ID = e.core.Identify(c, opOrder, e.core.FingerprintOf(opOrder, []byte(ch.Ref), plain.AppendJSON(nil)))
	for range core.EditAttemptsMax {
		o, err := e.changedOrder(ctx, c, ch)
		if !core.IsReevaluate(err) {
			return e.sayIgnored(c, ch.Req, o), err
		}
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The order was modified concurrently; try again")
}

// changedOrder makes one attempt to read, modify and write the order.
func (e *Offers) changedOrder(ctx context.Context, c *core.Call, ch *OrderChange) (*wire.OrderCalculated, error) {
	p := ProjectOf(c, e.core.Catalog.View())
	was, g, seen, err := e.OrderToChange(ctx, c, p, ch)
	if err != nil {
		return nil, err
	}
	if ch.customer.Missing != nil {
		return nil, ch.customer.Missing
	}
	if !core.Proof(&c.Caller).Tries {
		if err := e.SettleCustomer(ctx, c, &ch.customer, nil); err != nil {
			return nil, err
		}
	}
	said, named := *ch, *ch.Req
	named.Items = e.withIDs(p, named.Items)
	if said.Req, err = was.writtenAs(&named); err == nil && EvaluationOf(p) >= wire.EvaluationOfGoods {
		said.Req, err = was.withReturned(said.Req)
	}
	if err != nil {
		return nil, HistoryError(c, err)
	}
	said.Req = paidInThePast(said.Req, was)
	sale, err := e.ComposeSale(c, p, &said, was)
	if err == nil {
		err = e.markPast(ctx, c, ch, was, sale)
	}
	if err != nil {
		return nil, err
	}
	outdated := e.guardOrder(c, p, was, ch.Req, sale)
	if outdated != nil {
		if c.Key == "" {
			return nil, outdated
		}
		seen = 0 // only a replay can succeed
	}
	slot := e.SlotOfOrder(p, ch, was)
	if err := e.core.MayChange(c); err != nil {
		return nil, err
	}
	if outdated == nil {
		if err := e.countSold(ctx, c, p, &said, was, false); err != nil {
			return nil, err
		}
	}
	h := e.core.Header(c, shard.KindSale, slot, ch.ID, e.core.Catalog.View().Index())
	h.Flags |= ch.guard
	h.Seen = seen
	if sale.Currency != new(cart).projectCurrency(p).Numeric() {
		h.Flags |= shard.FlagForeign
	}
	reply, err := e.ProposeOnce(ctx, c, g, shard.AppendSale(core.StartCommand(&h), sale))
	switch {
	case err != nil:
		return nil, err
	case outdated != nil && reply.Outcome == coupon.Reevaluate:
		return nil, outdated
	case reply.Outcome == coupon.Stale, reply.Outcome == coupon.Reevaluate:
		return nil, core.ChangedMeanwhile(c)
	case reply.Outcome != coupon.OK:
		return nil, core.Refused(c, reply.Outcome, "")
	}
	if sale.GivesBack {
		e.giveBack(ctx, cancelledOrder{g.Index, reply.Seq})
	}
	return e.writtenOrder(ctx, c, p, g, &reply, was)
}

// writtenOrder renders the order as this write left it, also on a retry.
func (e *Offers) writtenOrder(ctx context.Context, c *core.Call, p *catalog.Project, g *core.ShardGroup, reply *shard.Reply, was *ShopOrder) (*wire.OrderCalculated, error) {
	rec := new(shard.Record)
	if ok, err := Record(g, reply.Seq, rec); !ok {
		return nil, HistoryError(c, err)
	}
	o, err := e.FindOrder(ctx, c, p, e.core.Secret.FormatID(coupon.PrefixOrder, rec.OrderID()))
	if err != nil {
		return nil, err
	}
	o.ID, o.Sale, o.newer = rec.OrderID(), rec, nil
	out, err := e.ShowOrder(o)
	if err == nil && out.Status == wire.OrderCanceled && !rec.GivesBack() {
		out.Notice, err = o.staysCharged()
	} else if err == nil && rec.GivesBack() {
		out.Notice, err = e.cancellationNotice(o)
	} else if err == nil {
		out.Notice, err = o.costsAnother(rec)
	}
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if rec.Ref != (coupon.ID{}) || len(o.Redemptions) > 0 { // a new order reverses nothing
		out.Debts = e.debtsAfter(ctx, g, rec.Seq)
	}
	spent, err := e.endWritten(ctx, c, was, o)
	out.Notice = sentences(out.Notice, spent)
	return out, err
}

// costsAnother warns if the order amount differs from the one that its codes were redeemed on.
func (o *ShopOrder) costsAnother(sale *shard.Record) (notice string, err error) {
	if sale.IsCancelled() || sale.IsChanged() {
		return "", nil
	}
	fits := map[coupon.ID]bool{} // compared without free items
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := SaleOf(on.G, on.Rec.ID, on.Rec.Project)
		if err != nil {
			return "", err
		}
		fits[on.Rec.ID] = s != nil && s.Order.Amount == sale.Order
	}
	err = o.EachCode(func(red *shard.Record, _ int64, stands bool) error {
		if stands && red.Order != 0 && red.Order != sale.Order && !fits[requestOf(red)] {
			notice = "The order's redemptions were calculated for a different amount and have not changed. Use POST /v1/orders/{id}/changes to recalculate them."
		}
		return nil
	})
	return notice, err
}

// OrderToChange returns the order, its shard, and that shard's journal position before the read.
func (e *Offers) OrderToChange(ctx context.Context, c *core.Call, p *catalog.Project, ch *OrderChange) (o *ShopOrder, g *core.ShardGroup, seen uint64, err error) {
	if ch.Ref == "" {
		o = &ShopOrder{}
		g = e.core.ShardOf(e.SlotOfOrder(p, ch, o))
		return o, g, g.State.LastSeq(), nil
	}
	g = e.core.Shards[0]
	if len(e.core.Shards) > 1 { // the order determines the shard
		if o, err = e.FindOrder(ctx, c, p, ch.Ref); err != nil {
			return nil, nil, 0, err
		}
		g = e.core.ShardOf(e.SlotOfOrder(p, ch, o))
	}
	if _, err := g.Log.ReadIndex(ctx); err != nil {
		return nil, nil, 0, core.Replication(c, err)
	}
	seen = g.State.LastSeq()
	if o, err = e.FindOrder(ctx, c, p, ch.Ref); err != nil {
		return nil, nil, 0, err
	}
	if o.ID == (coupon.ID{}) && !ch.creates {
		return nil, nil, 0, core.Missing(c, "order", ch.Ref)
	}
	return o, g, seen, nil
}

// SlotOfOrder derives a slot from the order's immutable name or, without one, from the idempotency
// key.
func (e *Offers) SlotOfOrder(p *catalog.Project, ch *OrderChange, o *ShopOrder) uint16 {
	switch {
	case len(o.Name) == 0:
		return SlotOfKey(ch.ID)
	case o.ID != (coupon.ID{}) && !o.IsNumbered():
		return o.ID.Slot
	}
	return e.core.Secret.Hash(p.ID, coupon.DomainOrder, o.Name).Slot()
}

// IsNumbered reports whether the order has a source ID.
func (o *ShopOrder) IsNumbered() bool { return !bytes.Equal(o.Name, shard.NameOfOrder(o.ID)) }
