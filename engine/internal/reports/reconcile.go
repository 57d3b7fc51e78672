package reports

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// RedemptionMatch is an existing redemption that matches a reconciliation entry.
type RedemptionMatch struct {
	*wire.Redemption
	CurrentID string // ID of its record
	ByID      bool   // matched by ID, not by order
	// IsReconciled is set if reconciliation created it.
	IsReconciled bool
}

// ParseRedemptionID parses a redemption ID or the ID of its ledger entry.
func (svc *Service) ParseRedemptionID(id string) (at coupon.ID, ok bool) {
	if at, ok = svc.core.Secret.ParseID(coupon.PrefixRedemption, id); !ok {
		at, ok = svc.core.Secret.ParseID(coupon.PrefixTransaction, id)
	}
	return at, ok
}

// MatchRedemption finds a code's redemption by its own or parent ID, or else by order, in which case fits
// selects one. It returns nil if there is none.
func (svc *Service) MatchRedemption(ctx context.Context, c core.Call, code, id, order string, fits func(*RedemptionMatch) bool) (*RedemptionMatch, error) {
	if err := svc.customers.AwaitViews(ctx); err != nil { // views lag after a restore
		return nil, domain.ViewError(&c, err)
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
	page, err := svc.domain.Views.List(views.ListQuery{Kind: views.Redemptions, Project: c.Caller.Project, Order: order, Limit: coupon.ListSameInstantMax})
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	var others []journal.Record
	for _, ref := range page.Refs {
		var rec journal.Record
		if ok, err := domain.Record(svc.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
			return nil, domain.HistoryError(&c, err)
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
func (svc *Service) redemptionRecords(ctx context.Context, c *core.Call, id coupon.ID) ([]journal.Record, error) {
	reconciled, err := svc.redemption.ReconciledRecords(ctx, c, id)
	isResentParent := len(reconciled) == 1 && reconciled[0].Kind == journal.KindOrder
	if isResentParent {
		id, reconciled = reconciled[0].ID, nil
	}
	if len(reconciled) > 0 || err != nil {
		return reconciled, err
	}
	g := svc.core.ShardOf(id.Slot)
	var rec journal.Record
	switch ok, err := domain.Event(g, id, &rec); {
	case err != nil:
		return nil, domain.HistoryError(c, err)
	case !ok || rec.Project != c.Caller.Project:
		return nil, nil
	case rec.Kind != journal.KindOrder:
		return []journal.Record{rec}, nil
	}
	for _, child := range journal.Children(nil, &rec) {
		var record journal.Record
		if ok, err := domain.Event(g, child, &record); !ok {
			return nil, domain.HistoryError(c, err)
		}
		reconciled = append(reconciled, record)
	}
	return reconciled, nil
}

// firstMatch returns the first redemption of code that fits.
func (svc *Service) firstMatch(c *core.Call, among []journal.Record, code string, fits func(*RedemptionMatch) bool) (*RedemptionMatch, error) {
	for i := range among {
		rec := &among[i]
		if rec.Kind != journal.KindRedeem {
			continue
		}
		_, redeemed, err := svc.render.VoucherOf(svc.core.ShardOf(rec.ID.Slot), rec)
		if err != nil {
			return nil, core.AsWire(c, err)
		}
		if redeemed != code {
			continue // rendering reads the whole order
		}
		isSuperseded, err := svc.redemption.IsSuperseded(c, rec)
		if err != nil {
			return nil, err
		}
		if isSuperseded {
			continue
		}
		r, err := svc.render.Redemption(c, svc.core.ShardOf(rec.ID.Slot), rec)
		if err != nil {
			return nil, err
		}
		match := &RedemptionMatch{Redemption: r, CurrentID: svc.domain.RedemptionID(rec.ID), IsReconciled: rec.FPVersion == coupon.ListedFingerprintVersion}
		if r.Voucher != nil && r.Voucher.Code == code && fits(match) {
			return match, nil
		}
	}
	return nil, nil
}

// MatchLedgerEntry finds a card's ledger entry of any age by ID, source ID or idempotency key. amount is
// unset if it is no longer known.
func (svc *Service) MatchLedgerEntry(ctx context.Context, c core.Call, card, id, source, key string) (amount wire.Opt[int64], found bool, err error) {
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return amount, false, domain.ViewError(&c, err)
	}
	if at, ok := svc.core.Secret.ParseID(coupon.PrefixTransaction, id); ok {
		if at.Seq&vouchers.ImportedEntry != 0 {
			return amount, true, nil // imported with the card
		}
		same, err := svc.redemptionRecords(ctx, &c, at)
		if len(same) > 0 || err != nil {
			if len(same) > 0 {
				amount = wire.Some(domain.CreditsOf(&same[0]))
			}
			return amount, len(same) > 0, err
		}
	} else if wire.Unnamed(source) {
		return amount, false, errors.New("it has no ledger ID or source ID for deduplication")
	}
	for p := (queries.Page{Limit: coupon.ListLimitMax}); !wire.Unnamed(source); {
		l, err := svc.vouchers.Transactions(ctx, c, card, p)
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
func (svc *Service) hasKey(c *core.Call, entry, key string) (bool, error) {
	id, ok := svc.core.Secret.ParseID(coupon.PrefixTransaction, entry)
	if !ok || key == "" || id.Seq&vouchers.ImportedEntry != 0 {
		return false, nil
	}
	var rec journal.Record
	found, err := domain.Event(svc.core.ShardOf(id.Slot), id, &rec)
	return found && rec.Kind == journal.KindBalance && rec.Key == svc.core.KeyHash(c.Caller.Project, core.OpBalance, key), domain.WireError(c, err)
}
