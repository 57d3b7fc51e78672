package orders

import (
	"context"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Rollback reverses a redemption, restoring its counters and all or part of its credits. Rolling
// back a parent reverses all its children. Without an idempotency key, a retry fails with
// already_rolled_back, unless the order's cancellation made the rollback.
func (svc *Service) Rollback(ctx context.Context, c core.Call, id string, req *wire.RollbackRequest) (*wire.Rollback, error) {
	all, err := svc.rollBackByID(ctx, c, id, req, ofCode)
	switch {
	case err != nil:
		return nil, err
	case all.Parent != nil:
		return all.Parent, nil
	}
	return &all.Rollbacks[0], nil
}

// Rollbacks is Rollback with a result for each reversed redemption. For a redemption without a parent, it
// undoes the purchase like the rollback of a parent.
func (svc *Service) Rollbacks(ctx context.Context, c core.Call, id string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error) {
	return svc.rollBackByID(ctx, c, id, req, ofRequest)
}

func (svc *Service) rollBackByID(ctx context.Context, c core.Call, id string, req *wire.RollbackRequest, meant reach) (*wire.RollbacksResponse, error) {
	if err := svc.core.AdmitOrderWrite(ctx, &c); err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	if err := core.StillAllowed(&c, v); err != nil {
		return nil, err
	}
	red, ok := svc.core.Secret.ParseID(coupon.PrefixRedemption, id)
	if !ok {
		return nil, core.Missing(&c, "redemption", id)
	}
	switch again, err := svc.redemption.ReconciledRecords(ctx, &c, red); {
	case err != nil:
		return nil, err
	case len(again) > 1:
		return svc.rollbackEach(ctx, &c, again, req)
	case len(again) == 1:
		red = again[0].ID
	}
	out, err := svc.rollback(ctx, &c, id, red, req, meant)
	if err == nil && meant == ofCode { // it need not wait for the views
		return out, nil
	}

	return svc.afterCancellation(ctx, &c, red, meant, out, err)
}

// rollbackEach rolls back the reconciled redemptions that replace a lost stacked one.
func (svc *Service) rollbackEach(ctx context.Context, c *core.Call, again []journal.Record, req *wire.RollbackRequest) (*wire.RollbacksResponse, error) {
	if req.Amount.Set {
		return nil, core.Field(c, wire.KeyInvalidRollbackParams, "amount", "is only allowed for a single voucher: partially roll back one of the order's redemptions")
	}
	all, before := new(wire.RollbacksResponse), error(nil)
	for i := range again {
		of := core.WithoutMessage(c)
		if i == len(again)-1 { // only the last step completes a queue message
			of = c
		}
		result, err := svc.rollback(ctx, of, svc.domain.RedemptionID(again[i].ID), again[i].ID, req, ofRequest)
		switch {
		case core.IsKey(err, wire.KeyAlreadyRolledBack):
			before = err
		case err != nil:
			return nil, err // a retry replays the finished ones and continues
		default:
			all.Rollbacks, all.Order = append(all.Rollbacks, result.Rollbacks...), result.Order
			addRefund(all, result)
		}
	}
	if len(all.Rollbacks) == 0 {
		return nil, before
	}
	return all, nil
}

// rollback rolls back the redemption red, or its replacement. id names it in errors.
func (svc *Service) rollback(ctx context.Context, c *core.Call, id string, red coupon.ID, req *wire.RollbackRequest, meant reach) (*wire.RollbacksResponse, error) {
	requested := shard.Rollback{Project: c.Caller.Project, Amount: shard.RollbackAll}
	if err := fillRollback(c, &requested, req); err != nil {
		return nil, err
	}
	if req.Amount.Set {
		meant = ofCode
	}
	fingerprint := svc.core.FingerprintOf(core.OpRollback, binary.LittleEndian.AppendUint64(nil, uint64(requested.Amount)), []byte(req.Reason), req.Metadata)
	rid := svc.core.Identify(c, core.OpRollback, fingerprint)
	g := svc.core.ShardOf(red.Slot)
	var points []wire.Rollback
	resolve := func() (coupon.ID, error) { return meant.current(g, red) }
	out, err := onCurrentRedemption(ctx, c, g, resolve, func(current coupon.ID, seen uint64) (*wire.RollbacksResponse, error) {
		if replayed, err := svc.replayBeforeChange(ctx, c, g, red, rid); replayed != nil || err != nil {
			return replayed, err
		}
		q := requested
		q.Redemption = current
		rec, err := svc.prepareRollback(c, g, &q, req)
		if err != nil {
			return nil, err
		}
		if len(points) == 0 {
			if points, err = svc.rollbackPoints(ctx, c, g, rec, req); err != nil {
				return nil, err
			}
		}
		if err := svc.stateRefund(ctx, c, g, rec, &q, meant); err != nil {
			return nil, err
		}
		reply, err := svc.proposeRollback(ctx, c, g, rid, rec, &q, seen)
		if err != nil {
			return nil, err
		}
		if reply.Outcome != coupon.OK {
			return nil, rollbackError(c, reply.Outcome, id, false)
		}
		svc.redemption.Metrics.Rollbacks.Inc()
		out, err := svc.renderRollbacks(ctx, c, g, &reply)
		if err == nil {
			svc.auditRollback(ctx, c, rec, out, req.Reason)
		}
		return out, err
	})
	if core.IsKey(err, wire.KeyAlreadyRolledBack) && len(points) > 0 {
		return &wire.RollbacksResponse{Rollbacks: points}, nil
	}
	if err != nil {
		return nil, err
	}
	out.Rollbacks = append(out.Rollbacks, points...)
	return out, nil
}

// auditRollback audits the rollback of a redemption that has an order.
func (svc *Service) auditRollback(ctx context.Context, c *core.Call, red *journal.Record, out *wire.RollbacksResponse, reason string) {
	if !domain.AuditsOrders(c) {
		return
	}

	action := domain.OrderAction{Event: domain.AuditOrderRolledBack, Of: svc.domain.RedemptionID(red.ID), Due: -out.RefundAmount.Value, Reason: reason}

	request, err := currentRequest(svc.core.ShardOf(red.ID.Slot), red.ID, red.Project)
	if err != nil {
		svc.core.Log.Error("failed to record a change in the audit log", "event", action.Event, "error", err)
	}

	if request != nil {
		action.Order = svc.render.OrderOf(request)
		svc.domain.AuditOrder(ctx, c, action)
	}
}

// replayBeforeChange returns the response of a rollback that was made under the key before an order change,
// or nil.
func (svc *Service) replayBeforeChange(ctx context.Context, c *core.Call, g *core.ShardGroup, red coupon.ID, id core.Identity) (*wire.RollbacksResponse, error) {
	receipt, err := receiptBeforeChange(g, red, id.Key, false)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	if receipt == nil || receipt.Project != c.Caller.Project {
		return nil, nil
	}

	if err := domain.SameRequest(c, receipt, id.Fingerprint); err != nil {
		return nil, err
	}

	return svc.renderRollbacks(ctx, c, g, &shard.Reply{Seq: receipt.Seq, Replayed: true})
}

// prepareRollback reads the redemption, validates the request against it and completes the details
// of q. The record of an unknown redemption is empty.
func (svc *Service) prepareRollback(c *core.Call, g *core.ShardGroup, q *shard.Rollback, req *wire.RollbackRequest) (*journal.Record, error) {
	rec := new(journal.Record)
	_, err := domain.Event(g, q.Redemption, rec)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}
	if rec.Flags&journal.RecordIsGift != 0 && rec.Project == c.Caller.Project {
		if err := domain.CheckCurrency(c, wire.KeyInvalidRollbackParams, "currency", req.Currency, rec.Currency); err != nil {
			return nil, err
		}
	}
	if rec.PaysWithPoints() && rec.Project == c.Caller.Project && req.Amount.Or(rec.Gift) < rec.Gift {
		return nil, core.Field(c, wire.KeyNotSupported, "amount", "A payment with points is rolled back in full. Omit amount, or return items for a partial refund")
	}
	if rec.Project == c.Caller.Project && req.Amount.Or(rec.Gift) < rec.Gift && svc.isIndivisibleReward(rec) {
		return nil, core.Field(c, wire.KeyInvalidRollbackParams, "amount", "must cover all points of a reward: omit it to roll back the whole purchase")
	}
	q.Details = slices.Clone(q.Details) // the next attempt starts from the original
	if domain.HasStrings(req.Metadata) {
		q.Details = svc.domain.EncryptMetadata(journal.KindRollback, q.Project, rec.Customer, q.Details, coupon.TailBytesMax)
	}
	if ids, n := rec.Former(); n > 0 {
		q.Details = journal.AppendFormer(q.Details, ids[0])
	}
	return rec, nil
}

// isIndivisibleReward reports whether a redemption bought a code that a partial refund would leave
// valid.
func (svc *Service) isIndivisibleReward(red *journal.Record) bool {
	v := svc.core.Catalog.View()
	return journal.HasField(red.Details, journal.TagReward) && svc.render.RewardCampaign(v, red) != ""
}

func fillRollback(c *core.Call, q *shard.Rollback, req *wire.RollbackRequest) error {
	if amount, ok := req.Amount.Get(); ok {
		if amount < 1 || amount > money.AmountMax {
			return core.Field(c, wire.KeyInvalidRollbackParams, "amount", "must be at least 1")
		}
		q.Amount = amount
	}
	q.Details = journal.AppendDetail(q.Details, journal.TagTracking, []byte(req.TrackingID))
	q.Details = journal.AppendDetail(q.Details, journal.TagMetadata, req.Metadata)
	q.Details = journal.AppendDetail(q.Details, journal.TagReason, []byte(req.Reason))
	if len(q.Details) > coupon.TailBytesMax {
		return core.Field(c, wire.KeyInvalidPayload, "metadata", "Reason, tracking ID and metadata must not exceed 8 KiB in total")
	}
	return nil
}

// proposeRollback proposes the rollback q of rec, which is one redemption or the parent of several.
func (svc *Service) proposeRollback(ctx context.Context, c *core.Call, g *core.ShardGroup, id core.Identity, rec *journal.Record, q *shard.Rollback, seen uint64) (shard.Reply, error) {
	if rec.Kind == journal.KindOrder {
		return svc.proposeOrderRollback(ctx, c, g, id, rec, q, seen)
	}
	if err := orderstate.AttachArchived(g, q); err != nil {
		return shard.Reply{}, domain.HistoryError(c, err)
	}
	return svc.proposeReversal(ctx, c, g, reversal{kind: journal.KindRollback, id: id, redemption: q.Redemption, seen: seen, body: shard.AppendRollback(nil, q)})
}

// rollbackError returns the error for a declined rollback or return.
func rollbackError(c *core.Call, o coupon.Outcome, id string, isReturn bool) *wire.Error {
	if o == coupon.NotFound {
		return core.Missing(c, "redemption", id)
	}
	details := ""
	if o == coupon.AlreadyRolledBack && isReturn {
		details = "This redemption was rolled back or its order canceled, so Scrip calculates no further refund for it. If the order was " +
			"redeemed again, use POST /v1/orders/{id}/returns. Otherwise refund only what you have not refunded for that rollback or cancellation"
	}
	if o == coupon.InvalidRollback {
		details = "The amount exceeds the refundable amount or is part of a discount, or the project's rollback_window_seconds has passed"
	}
	e := core.Declined(c, o, details)
	e.ResourceID, e.ResourceType = id, "redemption"
	return e
}

func (svc *Service) renderRollback(c *core.Call, g *core.ShardGroup, rec *journal.Record) (*wire.Rollback, error) {
	v := svc.core.Catalog.View()
	out := &wire.Rollback{
		ID: svc.core.Secret.FormatID(coupon.PrefixRollback, rec.ID), Object: "redemption_rollback", Date: wire.Time(rec.Stamp),
		Redemption: svc.domain.ReversedID(rec),
		Reason:     wire.Nullable(journal.DetailOf(rec.Details, journal.TagReason)),
		TrackingID: wire.Nullable(journal.DetailOf(rec.Details, journal.TagTracking)),
		Metadata:   domain.MetadataOr(journal.DetailOf(rec.Details, journal.TagMetadata)),
		Result:     wire.ResultSuccess, Status: wire.StatusSucceeded,
		Channel: svc.render.Channel(c, v, rec.Actor),

		RefundAmount: orderstate.RefundOf(rec), SpentCardAmount: orderstate.SpentAmount(rec.Spent()),
	}
	if err := InheritReason(c, g, rec, &out.Reason); err != nil {
		return nil, err
	}
	out.BranchID, out.TillID = domain.LocationIDs(v, rec.Spot())
	if rec.Kind == journal.KindOrderRollback {
		out.RelatedObjectType, out.RelatedObjectID = "redemption", out.Redemption
	} else if out.PromotionTier = svc.render.TierAsOf(nil, v, g, rec); out.PromotionTier != nil {
		out.RelatedObjectType, out.RelatedObjectID = wire.ObjectPromotionTier, out.PromotionTier.ID
	} else {
		out.RelatedObjectType, out.RelatedObjectID = "voucher", svc.domain.VoucherID(rec.ID.Slot, rec.Ordinal)
		voucher, err := svc.render.VoucherAsOf(nil, v, g, rec, new(shard.Look))
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		out.Voucher = voucher
	}
	var red journal.Record
	switch ok, err := domain.Event(g, rec.Ref, &red); {
	case err != nil:
		return nil, domain.HistoryError(c, err)
	case ok:
		order, _, err := svc.render.OrderOfEntry(g, &red)
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		out.Order = order
		if rec.Kind == journal.KindRollback && rec.Flags&(journal.RecordIsGift|journal.RecordEnd) == journal.RecordEnd && rec.Discount != red.Applied {
			out.RestDiscount = wire.Some(rec.Discount)
		}
	}
	if rec.Flags&journal.RecordIsGift != 0 {
		out.Amount = wire.Some(rec.Gift)
		out.Gift, out.LoyaltyCard = domain.Credits(rec)
		out.Notice, out.Replacement = svc.describeRefund(g, rec)
		if ended := rec.EndedAtOnce(); ended > 0 {
			out.LoyaltyCard.ExpiredPoints = wire.Some(ended)
		}
	} else if rec.Flags&journal.RecordEnd == 0 { // a return
		out.Amount = wire.Some(rec.Discount)
	}
	if rec.Customer != (coupon.ID{}) {
		out.CustomerID = wire.Nullable(svc.domain.CustomerID(rec.Customer))
		out.Customer = svc.render.SimpleCustomer(rec.Project, rec.Customer)
		if out.Order != nil {
			out.Order.CustomerID = out.CustomerID
		}
	}
	return out, nil
}

// Redemption returns a redemption, rollback or return by ID. The read is linearizable.
func (svc *Service) Redemption(ctx context.Context, c core.Call, id string) (*wire.RedemptionEntry, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	for _, prefix := range [...]string{coupon.PrefixRedemption, coupon.PrefixRollback} {
		at, ok := svc.core.Secret.ParseID(prefix, id)
		if !ok {
			continue
		}
		g := svc.core.ShardOf(at.Slot)
		at, err := svc.redemption.CurrentID(ctx, &c, at)
		if err != nil {
			return nil, err
		}
		var rec journal.Record
		ok, err = domain.Event(g, at, &rec)
		if err != nil {
			return nil, domain.HistoryError(&c, err)
		}
		if ok && rec.Project == c.Caller.Project {
			return svc.RenderEntry(&c, g, &rec)
		}
	}
	return nil, core.Missing(&c, "redemption", id)
}

// RenderEntry renders a record of a list: a redemption or a rollback.
func (svc *Service) RenderEntry(c *core.Call, g *core.ShardGroup, rec *journal.Record) (*wire.RedemptionEntry, error) {
	switch rec.Kind {
	case journal.KindRollback, journal.KindOrderRollback:
		b, err := svc.renderRollback(c, g, rec)
		return &wire.RedemptionEntry{Rollback: b}, err
	case journal.KindReturn:
		r, err := svc.loadReturn(c, g, rec)
		return &wire.RedemptionEntry{Return: r}, err
	case journal.KindOrder:
		s, err := render.ReadStoredOrder(nil, g, rec)
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}
		r, err := svc.orderState.RenderParent(nil, c, g, s, true)
		return &wire.RedemptionEntry{Redemption: r}, err
	}
	r, err := svc.render.Redemption(c, g, rec)
	return &wire.RedemptionEntry{Redemption: r}, err
}
