package offers

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An order that codes were redeemed on is changed by one request: the customer adds a pot, takes another size, or pays
// with another code. It is evaluated anew as a whole, with what it has taken itself out of its way, and in the log it
// gives back what it had and redeems what it has from now on in one step (shard.KindReplace). So nobody else can take
// anything in between.
//
// The steps are those of a redemption (redeem.go), of a request that this file makes. Where a code stays with the order
// order_change_evaluate.go says what it gives; order_change_base.go reads what the order is, and order_change_next.go
// leads from the redemptions of then to those of now. order_change_past.go has what is different for a redemption from before
// the shop moved here.

// opChangeOrder is the operation of core/key.go.
const opChangeOrder core.Operation = 26

// replacement is a change of an order on its way: one attempt.
type replacement struct {
	req    *wire.OrderChange
	p      *catalog.Project
	order  *ShopOrder
	g      *core.ShardGroup
	seen   uint64 // how far the journal had come before the order was read
	id     core.Identity
	guard  uint16 // see orderGuard
	was    []usedCode
	now    *wire.Order // as it is to be
	sold   []*soldOnOrder
	paid   int64 // by the customer, for the order as it was
	back   int64 // by rollbacks, since she paid
	cards  int64 // the same by gift cards
	ends   []int // the gift cards that it has sold, and that end
	spent  int64 // of these
	until  int64 // when the project's window for rollbacks closes
	anchor anchor
	sale   *shard.Sale  // as the shop has written the order down; nil where it has not
	slot   uint16       // of that
	writes *OrderChange // that

	returned []returnedUnits
	before   priced // the order as it was
	proposed bool   // the log has the last word
}

// ChangeOrder changes an order that codes were redeemed on: other lines, another amount, other codes. What the order has
// taken is its own, and nobody else can take it in between. ref is its id or source id; out is filled on success.
func (e *Offers) ChangeOrder(ctx context.Context, c core.Call, ref string, req *wire.OrderChange, out *wire.RedeemResponse) error {
	if err := e.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return err
	}
	if err := core.StillAllowed(&c, e.core.Catalog.View()); err != nil {
		return err
	}
	if err := e.mayChangeSold(ctx, &c, req); err != nil {
		return err
	}
	for range AttemptsMax {
		x, err := e.beginReplacement(ctx, &c, ref, req)
		if err != nil {
			return err
		}
		done, err := x.run(ctx, e, &c, out)
		if done && err == nil && req.Sold {
			_, err = e.noteBeyond(ctx, &c, &madeSale{number: string(x.order.Name), named: req.Redeemables.Value, isChange: true}, out)
		}
		if done || err != nil {
			return err
		}
	}
	return core.Fail(&c, wire.KeyUnavailable, "The order was modified concurrently; try again")
}

// beginReplacement reads the order as it is, and finds out under which key it changes.
func (e *Offers) beginReplacement(ctx context.Context, c *core.Call, ref string, req *wire.OrderChange) (*replacement, error) {
	v := e.core.Catalog.View()
	x := &replacement{req: req, p: ProjectOf(c, v)}
	seen := make([]uint64, len(e.core.Shards))
	for i, g := range e.core.Shards { // what is read from here on is no older than the request
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return nil, core.Replication(c, err)
		}
		seen[i] = g.State.LastSeq()
	}
	var err error
	if x.order, err = e.FindOrder(ctx, c, x.p, ref); err != nil {
		return nil, err
	}
	if x.order.ID == (coupon.ID{}) {
		return nil, core.Missing(c, "order", ref)
	}
	if err := x.readUsed(e, c); err != nil {
		return nil, err
	}
	x.seen = seen[x.g.Index]
	said := *req
	said.DifferenceDue, said.Dry = wire.Opt[int64]{}, false
	text, err := json.Marshal(&said)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	x.id = e.core.Identify(c, opChangeOrder, e.core.FingerprintOf(opChangeOrder, x.order.Name, text))
	x.findAnchor(e)
	return x, OrNil(c, x.anchor.err)
}

// findAnchor finds where the key of the change belongs: to the order, whatever codes it has.
func (x *replacement) findAnchor(e *Offers) {
	x.anchor = e.anchorIn(x.g, e.core.Secret.Hash(x.p.ID, coupon.DomainOrder, x.order.Name), x.id.Key)
}

// run decides and proposes once. Not done means: read the order again.
func (x *replacement) run(ctx context.Context, e *Offers, c *core.Call, out *wire.RedeemResponse) (done bool, err error) {
	if told, err := x.told(c); told != nil || err != nil {
		if err != nil {
			return true, OrNil(c, err)
		}
		return true, e.answerChange(ctx, c, x.g, told, true, out)
	}
	return x.runUntold(ctx, e, c, out)
}

// runUntold is run for a change that had no answer when it looked. The order was read before its codes, so what the log
// has not decided holds only if nothing happened to the order in between: a first attempt that lands there has taken what
// its retry is refused for (P3).
func (x *replacement) runUntold(ctx context.Context, e *Offers, c *core.Call, out *wire.RedeemResponse) (done bool, err error) {
	if done, err = x.attempt(ctx, e, c, out); x.proposed {
		return done, err
	}
	switch overtaken, failed := x.isOvertaken(ctx, e, c); {
	case failed != nil:
		return true, failed
	case overtaken:
		*out = wire.RedeemResponse{}
		return false, nil
	}
	return done, err
}

// attempt evaluates the order as it was read, and proposes the change unless it is refused or dry.
func (x *replacement) attempt(ctx context.Context, e *Offers, c *core.Call, out *wire.RedeemResponse) (done bool, err error) {
	if err := x.mayChange(e, c); err != nil {
		return true, err
	}
	if err := x.compose(e, c); err != nil {
		return true, err
	}
	r, err := x.newCheckout(e, c)
	if err != nil {
		return true, err
	}
	defer r.Release()
	if err := r.evaluateOrder(ctx); err != nil {
		return true, err
	}
	if err := x.expected(c, r.ev); err != nil {
		return true, err
	}
	if x.writes != nil {
		if err := e.countSold(ctx, c, x.p, x.writes, x.order, x.req.Dry); err != nil {
			return true, err
		}
	}
	if x.req.Dry {
		if err := r.imagine(r, out); err != nil {
			return true, err
		}
		x.due(r.ev).fill(out)
		return true, nil
	}
	if x.guard, err = e.orderGuard(ctx, c); err != nil {
		return true, err
	}
	x.proposed = true
	reply, err := r.propose(ctx, r)
	if err != nil {
		return true, err
	}
	if reply.Outcome == coupon.InvalidRollback || len(r.Codes) == 0 && ofRequest(reply.Outcome) {
		return true, core.Refused(c, reply.Outcome, "")
	}
	if done, err := r.settle(ctx, &reply); !done || err != nil {
		return done, err
	}
	if reply.Outcome != coupon.OK {
		return true, r.declineError(&reply, nil)
	}
	var rec shard.Record
	if ok, err := Record(x.g, reply.Seq, &rec); !ok {
		return true, HistoryError(c, err)
	}
	if err := e.answerChange(ctx, c, x.g, &rec, reply.Replayed, out); err != nil {
		return true, err
	}
	return true, x.endCards(ctx, e, c, out)
}

// told finds what the change was answered with: its key's receipt, or without a key the newest change, if that was the
// same request.
func (x *replacement) told(c *core.Call) (*shard.Record, error) {
	rec := new(shard.Record)
	if c.Key != "" {
		if found, err := x.g.Receipt(x.anchor.keyRef(x.id.Key), rec); !found {
			return nil, OrNil(c, err)
		}
		x.g.Show(rec)
		return rec, SameRequest(c, rec, x.id.Fingerprint)
	}
	on := &x.order.Redemptions[len(x.order.Redemptions)-1]
	if x.req.Dry || !shard.HasField(on.Rec.Details, shard.TagDue) || on.Rec.Fingerprint != x.id.Fingerprint {
		return nil, nil
	}
	since, err := x.happenedSince(on)
	if since || err != nil {
		return nil, err
	}
	return &on.Rec, nil
}

// happenedSince reports that the order is another by now than the change has left it: then the same request asks for
// something new.
func (x *replacement) happenedSince(on *RedeemedOn) (bool, error) {
	var back shard.Record
	if returned, err := NewestReversal(on.G, shard.KindReturn, &on.Rec, &back); returned || err != nil {
		return returned, err
	}
	for _, id := range shard.Children(nil, &on.Rec) {
		var red shard.Record
		if ok, err := Event(on.G, id, &red); !ok {
			return false, errors.Join(node.ErrHistory, err)
		}
		if returned, err := NewestRollback(on.G, &red, &back); returned || err != nil {
			return returned, err
		}
	}
	return x.order.Sale != nil && MomentOf(&on.Rec).IsBefore(x.order.Sale) && !x.order.Sale.IsChanged(), nil
}

// mayChange refuses an order that is over, and one whose redemptions cannot be given back any more.
func (x *replacement) mayChange(e *Offers, c *core.Call) error {
	if x.order.Sale != nil && x.order.Sale.IsCancelled() {
		return core.Refused(c, coupon.OrderRules, "The order was cancelled. If it has since been paid, update its status first")
	}
	if len(x.was) == 0 {
		return core.Refused(c, coupon.OrderRules, nothingStands)
	}
	x.until = shard.AlwaysUntil
	for i := range x.was {
		until, err := e.rollbackUntil(c, x.g, x.was[i].first)
		if err != nil {
			return HistoryError(c, err)
		}
		x.until = min(x.until, until)
	}
	if now := max(e.core.Clock.UnixMilli(), x.g.State.Now()); now >= x.until {
		return core.Refused(c, coupon.InvalidRollback, "The project's rollback window (rollback_window_seconds) has passed")
	}
	return nil
}
