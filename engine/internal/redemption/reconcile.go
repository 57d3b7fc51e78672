package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/ordersize"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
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
	p.Look.View.Until, p.Facts.CampaignUntil, p.Until, p.Closed = shard.AlwaysUntil, shard.AlwaysUntil, shard.AlwaysUntil, false
}

// lacksOrderAmount reports whether rec was reconciled without an order amount.
func lacksOrderAmount(rec *shard.Record) bool {
	return rec.FPVersion == coupon.ListedFingerprintVersion && rec.Fingerprint == 0
}

// ReconciledRecords returns the records recreated for a lost ID: one per code, or none if it was not lost.
func (svc *Service) ReconciledRecords(ctx context.Context, c *core.Call, id coupon.ID) ([]shard.Record, error) {
	g := svc.core.ShardOf(id.Slot)
	if shard.GenerationOf(id) == g.State.Generation() {
		return nil, nil // issued since the last restore; generations are unordered
	}
	var rec shard.Record
	if ok, err := domain.Event(g, id, &rec); ok || err != nil {
		return nil, err
	}
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}
	var found []shard.Record
	for _, kind := range [...]views.ListKind{views.Redemptions, views.Transactions} {
		page, err := svc.domain.Views.List(views.ListQuery{Kind: kind, Project: c.Caller.Project, Former: id, Limit: ordersize.RedemptionsMax})
		if err != nil {
			return nil, domain.ViewError(c, err)
		}
		for _, ref := range page.Refs {
			var rec shard.Record
			if ok, err := domain.Record(svc.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
				return nil, domain.HistoryError(c, err)
			}
			found = append(found, rec)
		}
		if len(found) > 0 {
			break // a card redemption is in both lists
		}
	}
	return found, nil
}

// CurrentID maps a lost ID to that of its reconciled record. Other IDs are unchanged.
func (svc *Service) CurrentID(ctx context.Context, c *core.Call, id coupon.ID) (coupon.ID, error) {
	again, err := svc.ReconciledRecords(ctx, c, id)
	if err != nil || len(again) == 0 {
		return id, err
	}
	return again[0].ID, nil
}
