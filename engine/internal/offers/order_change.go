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

// An order change alters the items or codes of an order that has redemptions. The whole order is
// evaluated again, ignoring its own usage. One command (shard.KindReplace) then rolls back the old
// redemptions and writes the new ones, so no other request can take the freed capacity. The stages
// are those of a redemption.

const opChangeOrder core.Operation = 26

// replacement holds the state of one attempt at an order change.
type replacement struct {
	req    *wire.OrderChange
	p      *catalog.Project
	order  *ShopOrder
	g      *core.ShardGroup
	seen   uint64 // before the order was read
	id     core.Identity
	guard  uint16 // see orderGuard
	was    []usedCode
	now    *wire.Order // the order after the change
	sold   []*soldOnOrder
	paid   int64 // by the customer, before the change
	back   int64 // since payment
	cards  int64 // by gift cards, before the change
	ends   []int // indexes of sold gift cards to cancel
	spent  int64 // from those cards
	until  int64 // end of the rollback window
	anchor anchor
	sale   *shard.Sale  // the order record to write, or nil
	slot   uint16       // of sale
	writes *OrderChange // the write that produces sale

	returned []returnedUnits
	before   priced
	proposed bool // the shard decides the result
}

// ChangeOrder atomically changes the lines, amount or codes of a redeemed order, which retains its
// usage throughout. ref is its ID or source ID. It fills out on success.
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

// beginReplacement loads the order and derives the idempotency identity.
func (e *Offers) beginReplacement(ctx context.Context, c *core.Call, ref string, req *wire.OrderChange) (*replacement, error) {
	v := e.core.Catalog.View()
	x := &replacement{req: req, p: ProjectOf(c, v)}
	seen := make([]uint64, len(e.core.Shards))
	for i, g := range e.core.Shards { // makes the following reads linearizable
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

// findAnchor anchors the idempotency key to the order instead of its codes.
func (x *replacement) findAnchor(e *Offers) {
	x.anchor = e.anchorIn(x.g, e.core.Secret.Hash(x.p.ID, coupon.DomainOrder, x.order.Name), x.id.Key)
}

// run makes one attempt. If done is false, the order must be reloaded.
func (x *replacement) run(ctx context.Context, e *Offers, c *core.Call, out *wire.RedeemResponse) (done bool, err error) {
	if told, err := x.told(c); told != nil || err != nil {
		if err != nil {
			return true, OrNil(c, err)
		}
		return true, e.answerChange(ctx, c, x.g, told, true, out)
	}
	return x.runUntold(ctx, e, c, out)
}

// runUntold handles a change without a receipt. The order is read before its codes, so a result
// that bypasses the log is valid only if the order has not changed in between. Otherwise a
// concurrent first attempt could cause its own retry to be declined (P3).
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

// attempt evaluates the loaded order and proposes the change, unless it is declined or a dry run.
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

// told returns the key's receipt or, without a key, the latest change if it was the same request.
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

// happenedSince reports whether the order was modified after a change. An identical request is then
// not a retry.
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

// mayChange rejects an order that is cancelled, has no active redemptions, or is past its rollback
// window.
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
