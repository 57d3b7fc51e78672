package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// reconciled returns the reconciliation entry, or nil for a live request.
func (in *requestState) reconciled() *core.Reconciled {
	return core.CallerState(&in.Call.Caller).Reconciled
}

// markReconciled lets the shop's original request replay this redemption. See
// coupon.ListedFingerprintVersion.
func (ld *loader) markReconciled(h *shard.Header) {
	if l := ld.reconciled(); l != nil {
		h.FingerprintVersion, h.Fingerprint = coupon.ListedFingerprintVersion, uint64(l.OrderAmount)
	}
}

// ignoreExpiry lifts the expiration and schedule for a redemption that has already happened.
func (p *loadedCode) ignoreExpiry() {
	p.Look.View.Until, p.Facts.CampaignUntil, p.Until, p.Closed = tables.AlwaysUntil, tables.AlwaysUntil, tables.AlwaysUntil, false
}

// lacksOrderAmount reports whether rec was reconciled without an order amount.
func lacksOrderAmount(rec *journal.Record) bool {
	return rec.FPVersion == coupon.ListedFingerprintVersion && rec.Fingerprint == 0
}

// ReconciledRecords returns the records recreated for a lost ID: one per code, or the parent of
// the resent request, or none if it was not lost.
func (svc *Service) ReconciledRecords(ctx context.Context, c *core.Call, id coupon.ID) ([]journal.Record, error) {
	g := svc.core.ShardOf(id.Slot)
	if shard.GenerationOf(id) == g.State.Generation() {
		return nil, nil // issued since the last restore; generations are unordered
	}
	var rec journal.Record
	if ok, err := domain.Event(g, id, &rec); ok || err != nil {
		return nil, err
	}
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}
	var found []journal.Record
	for _, kind := range [...]views.ListKind{views.Redemptions, views.Transactions} {
		page, err := svc.domain.Views.List(views.ListQuery{Kind: kind, Project: c.Caller.Project, Former: id, Limit: ordersize.RedemptionsMax})
		if err != nil {
			return nil, domain.ViewError(c, err)
		}
		for _, ref := range page.Refs {
			var rec journal.Record
			if ok, err := domain.Record(svc.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
				return nil, domain.HistoryError(c, err)
			}
			found = append(found, rec)
		}
		if len(found) > 0 {
			break // a card redemption is in both lists
		}
	}
	return svc.withResent(c, id, found)
}

// withResent replaces the superseded among the records for a lost ID by those of the resent request.
func (svc *Service) withResent(c *core.Call, lost coupon.ID, reconciled []journal.Record) ([]journal.Record, error) {
	var current []journal.Record

	for i := range reconciled {
		rec, err := svc.resentRecord(c, lost, &reconciled[i])
		if err != nil {
			return nil, err
		}

		if !slices.ContainsFunc(current, func(other journal.Record) bool { return other.ID == rec.ID }) {
			current = append(current, *rec)
		}
	}

	return current, nil
}

// resentRecord returns the redemption that has superseded red, or its parent if lost was a parent's ID. It
// returns red if that is still part of its order.
func (svc *Service) resentRecord(c *core.Call, lost coupon.ID, red *journal.Record) (*journal.Record, error) {
	order, err := svc.orderWithout(c, red)
	if order == nil || err != nil {
		return red, err
	}

	resent := red

	err = order.EachCode(func(other *journal.Record, _ int64, _ bool) error {
		isSameCode := other.ID.Slot == red.ID.Slot && other.Ordinal == red.Ordinal
		isBetter := resent == red || resent.Gift != red.Gift && other.Gift == red.Gift // a card can pay twice

		if isSameCode && isBetter && other.Seq > red.Seq && !orderstate.IsReconciled(other) {
			resent = other
		}

		return nil
	})
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	if domain.FormerID(red, red.ID) == lost || resent.Flags&journal.RecordChild == 0 {
		return resent, nil
	}

	parent := new(journal.Record)
	if found, err := domain.Event(svc.core.ShardOf(resent.Ref.Slot), resent.Ref, parent); !found {
		return nil, domain.HistoryError(c, err)
	}

	return parent, nil
}

// IsSuperseded reports whether a record is a reconciled redemption that is no longer part of its order.
func (svc *Service) IsSuperseded(c *core.Call, rec *journal.Record) (bool, error) {
	order, err := svc.orderWithout(c, rec)

	return order != nil, err
}

// orderWithout returns the order of a superseded redemption, and nil for any other record.
func (svc *Service) orderWithout(c *core.Call, rec *journal.Record) (*orderstate.ShopOrder, error) {
	if !orderstate.IsReconciled(rec) || !journal.HasField(rec.Details, journal.TagOrderSource) {
		return nil, nil
	}

	order := &orderstate.ShopOrder{Name: rec.OrderName()}

	err := svc.orderState.ReadRecords(c, domain.ProjectOf(c, svc.core.Catalog.View()), order, new(orderstate.RedeemedOn))
	if err != nil || slices.ContainsFunc(order.Redemptions, func(on orderstate.RedeemedOn) bool { return on.Rec.ID == rec.ID }) {
		return nil, err
	}

	return order, nil
}

// CurrentID maps a lost ID to that of its reconciled record. Other IDs are unchanged.
func (svc *Service) CurrentID(ctx context.Context, c *core.Call, id coupon.ID) (coupon.ID, error) {
	again, err := svc.ReconciledRecords(ctx, c, id)
	if err != nil || len(again) == 0 {
		return id, err
	}
	return again[0].ID, nil
}
