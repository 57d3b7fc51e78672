package redemption

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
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
	req              *wire.OrderChange
	project          *catalog.Project
	order            *orderstate.ShopOrder
	group            *core.ShardGroup
	journalPos       uint64 // before the order was read
	id               core.Identity
	guard            uint16 // see OrderGuard
	previous         []activeRedemption
	empty            []*orderstate.OrderRequest // the active empty selections
	target           *wire.Order                // the order after the change
	sales            []*orderstate.OrderRequest
	paid             int64 // by the customer, before the change
	rolledBackAmount int64 // since payment
	cardsPaid        int64 // by gift cards, before the change
	cancelledCards   []int // indexes of sold gift cards to cancel
	spent            int64 // from those cards
	until            int64 // end of the rollback window
	anchor           anchor
	sale             *shard.Sale            // the order record to write, or nil
	slot             uint16                 // of sale
	writes           *orderstate.OrderWrite // the write that produces sale

	returned []orderstate.ReturnedUnits
	before   orderTotals
	proposed bool // the shard decides the result

	uncaptured     int64 // reserved on gift cards but not charged; excluded from paid
	reserved       int64 // held by open multi-capture reservations
	recordsPayment bool  // see orderstate.Service.RecordsPayments

	wasPaid      bool // before the change
	wasAutomatic bool // the order had automatic promotions or an empty selection
}

// ChangeOrder changes a redeemed order's items, amount or codes, without releasing its usage to
// other orders in between. ref is an ID or source ID. It fills out on success.
func (svc *Service) ChangeOrder(ctx context.Context, c core.Call, ref string, req *wire.OrderChange, out *wire.RedeemResponse) error {
	if err := svc.core.AdmitOrderWrite(ctx, &c); err != nil {
		return err
	}
	if err := core.StillAllowed(&c, svc.core.Catalog.View()); err != nil {
		return err
	}
	if err := svc.checkOfflineChange(ctx, &c, req); err != nil {
		return err
	}
	for range domain.AttemptsMax {
		x, err := svc.beginReplacement(ctx, &c, ref, req)
		if err != nil {
			return err
		}
		done, err := x.run(ctx, svc, &c, out)
		if done && err == nil && req.Sold {
			_, err = svc.recordOverLimit(ctx, &c, &offlineSale{sourceID: string(x.order.Name), redeemables: req.Redeemables.Value, isChange: true}, out)
		}
		if done || err != nil {
			return err
		}
	}
	return core.Fail(&c, wire.KeyUnavailable, "The order was modified concurrently; try again")
}

// beginReplacement loads the order and derives the idempotency identity.
func (svc *Service) beginReplacement(ctx context.Context, c *core.Call, ref string, req *wire.OrderChange) (*replacement, error) {
	v := svc.core.Catalog.View()
	x := &replacement{req: req, project: domain.ProjectOf(c, v)}
	seen := make([]uint64, len(svc.core.Shards))
	for i, g := range svc.core.Shards {
		seen[i] = g.State.LastSeq()
	}
	var err error
	if x.order, err = svc.orderState.FindOrder(ctx, c, x.project, ref); err != nil {
		return nil, err
	}
	if x.order.ID == (coupon.ID{}) {
		return nil, core.Missing(c, "order", ref)
	}
	if err := x.loadActive(svc, c); err != nil {
		return nil, err
	}
	x.journalPos = seen[x.group.Index]
	requested := *req
	requested.DifferenceDue, requested.Dry = wire.Opt[int64]{}, false
	text, err := json.Marshal(&requested)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	x.id = svc.core.Identify(c, opChangeOrder, svc.core.FingerprintOf(opChangeOrder, x.order.Name, text))
	x.findAnchor(svc)
	return x, domain.WireError(c, x.anchor.err)
}

// findAnchor anchors the idempotency key to the order instead of its codes.
func (rep *replacement) findAnchor(e *Service) {
	rep.anchor = e.anchorIn(rep.group, e.core.Secret.Hash(rep.project.ID, coupon.DomainOrder, rep.order.Name), rep.id.Key)
}

// run makes one attempt. If done is false, the order must be reloaded.
func (rep *replacement) run(ctx context.Context, e *Service, c *core.Call, out *wire.RedeemResponse) (done bool, err error) {
	if receipt, err := rep.findReceipt(c); receipt != nil || err != nil {
		if err != nil {
			return true, domain.WireError(c, err)
		}
		return true, e.renderOrderChange(ctx, c, rep.group, receipt, true, out)
	}
	return rep.runFresh(ctx, e, c, out)
}

// runFresh handles a change without a receipt. The order is read before its codes, so a result
// that bypasses the log is valid only if the order has not changed in between. Otherwise a
// concurrent first attempt could cause its own retry to be declined (P3).
func (rep *replacement) runFresh(ctx context.Context, e *Service, c *core.Call, out *wire.RedeemResponse) (done bool, err error) {
	if done, err = rep.attempt(ctx, e, c, out); rep.proposed {
		return done, err
	}
	switch stale, failed := rep.isStale(ctx, e, c); {
	case failed != nil:
		return true, failed
	case stale:
		*out = wire.RedeemResponse{}
		return false, nil
	}
	return done, err
}

// attempt evaluates the loaded order and proposes the change, unless it is declined or a dry run.
func (rep *replacement) attempt(ctx context.Context, e *Service, c *core.Call, out *wire.RedeemResponse) (done bool, err error) {
	if err := rep.mayChange(e, c); err != nil {
		return true, err
	}
	if err := rep.compose(e, c); err != nil {
		return true, err
	}
	r, err := rep.newCheckout(e, c)
	if err != nil {
		return true, err
	}
	defer r.Release()
	if err := r.evaluateOrder(ctx); err != nil {
		return true, err
	}
	if err := rep.checkDifferenceDue(c, r.Evaluation); err != nil {
		return true, err
	}
	if rep.writes != nil {
		if err := e.orderState.ChargeSalesLimit(ctx, c, rep.project, rep.writes, rep.order, rep.req.Dry); err != nil {
			return true, err
		}
	}
	if rep.req.Dry {
		if err := r.renderDryRun(r, out); err != nil {
			return true, err
		}
		rep.due(r.Evaluation).Fill(out)
		return true, nil
	}
	if rep.guard, err = e.orderState.OrderGuard(ctx, c); err != nil {
		return true, err
	}
	if err := rep.activateFormat(ctx, e, c); err != nil {
		return true, err
	}
	rep.proposed = true
	reply, err := r.propose(ctx, r)
	if err != nil {
		return true, err
	}
	if reply.Outcome == coupon.InvalidRollback || len(r.Codes) == 0 && isRequestOutcome(reply.Outcome) {
		return true, core.Declined(c, reply.Outcome, "")
	}
	if done, err := r.settle(ctx, &reply); !done || err != nil {
		return done, err
	}
	if reply.Outcome != coupon.OK {
		return true, r.declineError(&reply, nil)
	}
	var rec shard.Record
	if ok, err := domain.Record(rep.group, reply.Seq, &rec); !ok {
		return true, domain.HistoryError(c, err)
	}
	if err := e.renderOrderChange(ctx, c, rep.group, &rec, reply.Replayed, out); err != nil {
		return true, err
	}
	return true, rep.cancelCards(ctx, e, c, out)
}

// findReceipt returns the key's receipt or, without a key, the latest change if it was the same request.
func (rep *replacement) findReceipt(c *core.Call) (*shard.Record, error) {
	rec := new(shard.Record)
	if c.Key != "" {
		if found, err := rep.group.Receipt(rep.anchor.keyRef(rep.id.Key), rec); !found {
			return nil, domain.WireError(c, err)
		}
		rep.group.Show(rec)
		return rec, domain.SameRequest(c, rec, rep.id.Fingerprint)
	}
	on := &rep.order.Redemptions[len(rep.order.Redemptions)-1]
	if rep.req.Dry || !shard.HasField(on.Rec.Details, shard.TagDue) || on.Rec.Fingerprint != rep.id.Fingerprint {
		return nil, nil
	}
	since, err := rep.changedSince(on)
	if since || err != nil {
		return nil, err
	}
	return &on.Rec, nil
}

// changedSince reports whether the order was modified after a change. An identical request is then
// not a retry.
func (rep *replacement) changedSince(on *orderstate.RedeemedOn) (bool, error) {
	var back shard.Record
	if returned, err := domain.NewestReversal(on.Group, shard.KindReturn, &on.Rec, &back); returned || err != nil {
		return returned, err
	}
	for _, id := range on.Rec.Members() {
		var red shard.Record
		if ok, err := domain.Event(on.Group, id, &red); !ok {
			return false, errors.Join(node.ErrHistory, err)
		}
		if returned, err := domain.NewestRollback(on.Group, &red, &back); returned || err != nil {
			return returned, err
		}
	}
	return rep.order.Sale != nil && domain.MomentOf(&on.Rec).IsBefore(rep.order.Sale) && !rep.order.Sale.IsChanged(), nil
}

// mayChange rejects an order that is cancelled, has no active redemptions, or is past its rollback
// window.
func (rep *replacement) mayChange(e *Service, c *core.Call) error {
	if rep.order.Sale != nil && rep.order.Sale.IsCancelled() {
		return core.Declined(c, coupon.OrderRules, "The order was cancelled. If it has since been paid, update its status first")
	}
	if len(rep.previous)+len(rep.empty) == 0 {
		return core.Declined(c, coupon.OrderRules, noActiveRedemptions)
	}
	if rep.req.Sold && rep.isPaidWithPoints() {
		return core.Field(c, wire.KeyNotSupported, "sold", "is not supported for an order paid with points: send the change without it")
	}
	rep.until = shard.AlwaysUntil
	for _, id := range rep.originals() {
		until, err := e.orderState.RollbackUntil(c, rep.group, id)
		if err != nil {
			return domain.HistoryError(c, err)
		}
		rep.until = min(rep.until, until)
	}
	if now := max(e.core.Clock.UnixMilli(), rep.group.State.Now()); now >= rep.until {
		return core.Declined(c, coupon.InvalidRollback, "The project's rollback window (rollback_window_seconds) has passed")
	}
	return nil
}

// originals returns the redemptions with which the rollback windows of the order began.
func (rep *replacement) originals() (ids []coupon.ID) {
	for i := range rep.previous {
		ids = append(ids, rep.previous[i].first)
	}

	for _, s := range rep.empty {
		ids = append(ids, s.Origin(rep.sales).Parent.ID)
	}

	return ids
}
