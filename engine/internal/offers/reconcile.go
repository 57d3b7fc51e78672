package offers

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// FormerSince is the first log version that supports former IDs.
const FormerSince = 3

// Reconciliation (engine.Reconcile) recreates records lost in a restore. Shops refund by the
// original IDs, so responses keep showing those and requests resolve them.

// publicID returns a redemption's client-visible ID.
func (svc *Offers) publicID(rec *shard.Record) string { return svc.RedemptionID(formerID(rec, rec.ID)) }

// reversedID is publicID for the redemption that a rollback reversed.
func (svc *Offers) reversedID(rec *shard.Record) string {
	return svc.RedemptionID(formerID(rec, rec.Ref))
}

// formerID returns the ID that a record had before a restore, or else current.
func formerID(rec *shard.Record, current coupon.ID) coupon.ID {
	if ids, n := rec.Former(); n > 0 {
		return ids[0]
	}
	return current
}

// withFormer adds the pre-restore IDs to a reconciled record's details.
func withFormer(c *core.Call, details []byte) []byte {
	if listed := core.CallerState(&c.Caller).Reconciled; listed != nil {
		return shard.AppendFormer(details, listed.Former[:]...)
	}
	return details
}

// reconciled returns the reconciliation entry, or nil for a live request.
func (in *input) reconciled() *core.Reconciled { return core.CallerState(&in.C.Caller).Reconciled }

// markReconciled lets the shop's original request replay this redemption. See
// coupon.ListedFingerprintVersion.
func (ld *loader) markReconciled(h *shard.Header) {
	if l := ld.reconciled(); l != nil {
		h.FingerprintVersion, h.Fingerprint = coupon.ListedFingerprintVersion, uint64(l.OrderAmount)
	}
}

// ignoreExpiry lifts the expiration and schedule for a redemption that has already happened.
func (p *redeemable) ignoreExpiry() {
	p.Look.View.Until, p.facts.CampaignUntil, p.until, p.closed = shard.AlwaysUntil, shard.AlwaysUntil, shard.AlwaysUntil, false
}

// lacksOrderAmount reports whether rec was reconciled without an order amount.
func lacksOrderAmount(rec *shard.Record) bool {
	return rec.FPVersion == coupon.ListedFingerprintVersion && rec.Fingerprint == 0
}

// reconciledRecords returns the records recreated for a lost ID: one per code, or none if it was not lost.
func (svc *Offers) reconciledRecords(ctx context.Context, c *core.Call, id coupon.ID) ([]shard.Record, error) {
	g := svc.core.ShardOf(id.Slot)
	if shard.GenerationOf(id) == g.State.Generation() {
		return nil, nil // issued since the last restore; generations are unordered
	}
	var rec shard.Record
	if ok, err := Event(g, id, &rec); ok || err != nil {
		return nil, err
	}
	if err := svc.AwaitViews(ctx); err != nil {
		return nil, ViewError(c, err)
	}
	var found []shard.Record
	for _, kind := range [...]views.ListKind{views.Redemptions, views.Transactions} {
		page, err := svc.Views.List(views.ListQuery{Kind: kind, Project: c.Caller.Project, Former: id, Limit: coupon.RedeemablesMax})
		if err != nil {
			return nil, ViewError(c, err)
		}
		for _, ref := range page.Refs {
			var rec shard.Record
			if ok, err := Record(svc.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
				return nil, HistoryError(c, err)
			}
			found = append(found, rec)
		}
		if len(found) > 0 {
			break // a card redemption is in both lists
		}
	}
	return found, nil
}

// currentID maps a lost ID to that of its reconciled record. Other IDs are unchanged.
func (svc *Offers) currentID(ctx context.Context, c *core.Call, id coupon.ID) (coupon.ID, error) {
	again, err := svc.reconciledRecords(ctx, c, id)
	if err != nil || len(again) == 0 {
		return id, err
	}
	return again[0].ID, nil
}

// RedemptionMatch is an existing redemption that matches a reconciliation entry.
type RedemptionMatch struct {
	*wire.Redemption
	CurrentID string // ID of its record
	ByID      bool   // matched by ID, not by order
	// IsReconciled is set if reconciliation created it.
	IsReconciled bool
}

// ParseRedemptionID parses a redemption ID or the ID of its ledger entry.
func (svc *Offers) ParseRedemptionID(id string) (at coupon.ID, ok bool) {
	if at, ok = svc.core.Secret.ParseID(coupon.PrefixRedemption, id); !ok {
		at, ok = svc.core.Secret.ParseID(coupon.PrefixTransaction, id)
	}
	return at, ok
}

// MatchRedemption finds a code's redemption by its own or parent ID, or else by order, in which case fits
// selects one. It returns nil if there is none.
func (svc *Offers) MatchRedemption(ctx context.Context, c core.Call, code, id, order string, fits func(*RedemptionMatch) bool) (*RedemptionMatch, error) {
	if err := svc.AwaitViews(ctx); err != nil { // views lag after a restore
		return nil, ViewError(&c, err)
	}
	at, named := svc.ParseRedemptionID(id)
	if named {
		same, err := svc.redemptionRecords(ctx, &c, at)
		if err != nil {
			return nil, err
		}
		found, err := svc.firstMatch(&c, same, code, func(*RedemptionMatch) bool { return true })
		if found != nil {
			found.ByID = true
		}
		if found != nil || err != nil {
			return found, err
		}
	}
	if order == "" {
		return nil, nil
	}
	page, err := svc.Views.List(views.ListQuery{Kind: views.Redemptions, Project: c.Caller.Project, Order: order, Limit: coupon.ListSameInstantMax})
	if err != nil {
		return nil, ViewError(&c, err)
	}
	var others []shard.Record
	for _, ref := range page.Refs {
		var rec shard.Record
		if ok, err := Record(svc.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
			return nil, HistoryError(&c, err)
		}
		// A record with its own former ID, or from before the restore, is a different redemption.
		now := svc.core.Shards[ref.Shard].State.Generation()
		if _, n := rec.Former(); !named || n == 0 && shard.GenerationOf(rec.ID) == now && shard.GenerationOf(at) != now {
			others = append(others, rec)
		}
	}
	return svc.firstMatch(&c, others, code, fits)
}

// redemptionRecords returns the record of a redemption, or the children of a stacked one.
func (svc *Offers) redemptionRecords(ctx context.Context, c *core.Call, id coupon.ID) ([]shard.Record, error) {
	again, err := svc.reconciledRecords(ctx, c, id)
	if len(again) > 0 || err != nil {
		return again, err
	}
	g := svc.core.ShardOf(id.Slot)
	var rec shard.Record
	switch ok, err := Event(g, id, &rec); {
	case err != nil:
		return nil, HistoryError(c, err)
	case !ok || rec.Project != c.Caller.Project:
		return nil, nil
	case rec.Kind != shard.KindOrder:
		return []shard.Record{rec}, nil
	}
	for _, child := range shard.Children(nil, &rec) {
		var one shard.Record
		if ok, err := Event(g, child, &one); !ok {
			return nil, HistoryError(c, err)
		}
		again = append(again, one)
	}
	return again, nil
}

// firstMatch returns the first redemption of code that fits.
func (svc *Offers) firstMatch(c *core.Call, among []shard.Record, code string, fits func(*RedemptionMatch) bool) (*RedemptionMatch, error) {
	for i := range among {
		rec := &among[i]
		if rec.Kind != shard.KindRedeem {
			continue
		}
		r, err := svc.renderRedemption(c, svc.core.ShardOf(rec.ID.Slot), rec)
		if err != nil {
			return nil, err
		}
		one := &RedemptionMatch{Redemption: r, CurrentID: svc.RedemptionID(rec.ID), IsReconciled: rec.FPVersion == coupon.ListedFingerprintVersion}
		if r.Voucher != nil && r.Voucher.Code == code && fits(one) {
			return one, nil
		}
	}
	return nil, nil
}

// MatchLedgerEntry finds a card's ledger entry of any age by ID, source ID or idempotency key. amount is
// unset if it is no longer known.
func (svc *Offers) MatchLedgerEntry(ctx context.Context, c core.Call, card, id, source, key string) (amount wire.Opt[int64], found bool, err error) {
	if err := svc.AwaitViews(ctx); err != nil {
		return amount, false, ViewError(&c, err)
	}
	if at, ok := svc.core.Secret.ParseID(coupon.PrefixTransaction, id); ok {
		if at.Seq&importedEntry != 0 {
			return amount, true, nil // imported with the card
		}
		same, err := svc.redemptionRecords(ctx, &c, at)
		if len(same) > 0 || err != nil {
			if len(same) > 0 {
				amount = wire.Some(creditsOf(&same[0]))
			}
			return amount, len(same) > 0, err
		}
	} else if wire.Unnamed(source) {
		return amount, false, errors.New("it has no ledger ID or source ID for deduplication")
	}
	for p := (Page{Limit: coupon.ListLimitMax}); !wire.Unnamed(source); {
		l, err := svc.Transactions(ctx, c, card, p)
		if err != nil {
			return amount, false, err
		}
		for i := range l.Data {
			if keyed, err := svc.hasKey(&c, l.Data[i].ID, key); keyed || err != nil || string(l.Data[i].SourceID) == source {
				return wire.Some(l.Data[i].Details.Balance.Amount), err == nil, err
			}
		}
		if p.Cursor = l.NextCursor; !l.HasMore {
			break
		}
	}
	return amount, false, nil
}

// hasKey reports whether entry is a balance change with the given idempotency key.
func (svc *Offers) hasKey(c *core.Call, entry, key string) (bool, error) {
	id, ok := svc.core.Secret.ParseID(coupon.PrefixTransaction, entry)
	if !ok || key == "" || id.Seq&importedEntry != 0 {
		return false, nil
	}
	var rec shard.Record
	found, err := Event(svc.core.ShardOf(id.Slot), id, &rec)
	return found && rec.Kind == shard.KindBalance && rec.Key == svc.core.KeyHash(c.Caller.Project, core.OpBalance, key), WireError(c, err)
}
