package domain

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// FindCode reads an existing code.
func (svc *Service) FindCode(ctx context.Context, c *core.Call, ref string) (CodeRef, *shard.Look, error) {
	return svc.FindToChange(ctx, c, ref, 0, coupon.Hash{})
}

// FindToChange is FindCode for a keyed change. It also returns a deleted code that has the key's
// receipt (P3).
func (svc *Service) FindToChange(ctx context.Context, c *core.Call, ref string, kind journal.Kind, key coupon.Hash) (CodeRef, *shard.Look, error) {
	v := svc.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return CodeRef{}, nil, err
	}
	r := svc.ResolveText(ProjectOf(c, v), ref, nil)
	if !IsPlain(ref) {
		_, grouped := coupon.Ungrouped(coupon.AsTyped(ref))
		// a write must not hit a code that differs by a space
		r = svc.resolveLookalike(ProjectOf(c, v), ref, r, kind == 0 || grouped)
	}
	r.Query.Kind, r.Query.Key = kind, key
	l := new(shard.Look)
	if c.Stale {
		if err := r.Lookup(l); err != nil {
			return r, l, core.AsWire(c, err)
		}
	} else if err := svc.LookupNow(&r, l); err != nil {
		return r, l, core.Replication(c, err)
	}
	if err := svc.catchUp(ctx, c, &l.View); err != nil {
		return r, l, err
	}
	if l.View.Found && svc.IsDeleted(&l.View) && !l.HasReceipt && !key.IsZero() {
		// A concurrent duplicate may have succeeded just before the campaign was deleted.
		if err := errors.Join(svc.core.AwaitConcurrent(ctx), svc.LookupNow(&r, l)); err != nil {
			return r, l, core.Replication(c, err)
		}
	}
	if !l.View.Found || l.View.Project != c.Caller.Project || svc.IsDeleted(&l.View) && !l.HasReceipt {
		svc.Hooks.Guesses.UnknownCode(c)
		return r, l, core.Missing(c, "voucher", ref)
	}
	return r, l, nil
}

// catchUp waits until the catalog has everything that the code refers to.
func (svc *Service) catchUp(ctx context.Context, c *core.Call, v *tables.CodeView) error {
	if need := max(v.CampaignCreatedIndex, v.Fence); need > svc.core.Catalog.View().Index() && !c.Stale {
		if err := svc.core.CatLog.WaitApplied(ctx, need); err != nil {
			return core.Replication(c, err)
		}
	}
	return nil
}

// IsDeleted reports whether the code or its campaign was deleted.
func (svc *Service) IsDeleted(v *tables.CodeView) bool {
	if v.Deleted {
		return true
	}
	campaign := svc.core.Catalog.View().Campaign(v.Campaign)
	return v.Campaign != 0 && (campaign == nil || campaign.Deleted != 0)
}

// ProposeChange proposes the command that build returns for a catalog index, and retries if that
// index was stale.
func (svc *Service) ProposeChange(ctx context.Context, c *core.Call, g *core.ShardGroup, campaign *catalog.Campaign, build func(index uint64) []byte) (shard.Reply, error) {
	for range AttemptsMax {
		if err := svc.core.CheckWritable(c); err != nil {
			return shard.Reply{}, err
		}
		v := svc.core.Catalog.View()
		if err := core.StillAllowed(c, v); err != nil {
			return shard.Reply{}, err
		}
		if campaign != nil {
			if now := v.Campaign(campaign.Ordinal); now == nil || now.Deleted != 0 {
				return shard.Reply{}, core.Missing(c, "campaign", campaign.ID)
			}
		}
		reply, err := svc.ProposeOnce(ctx, c, g, build(v.Index()))
		switch {
		case err != nil:
			return reply, err
		case reply.Outcome == coupon.ResourceNotFound && campaign != nil:
			if err := svc.core.RegisterCampaign(ctx, c, g, v.Campaign(campaign.Ordinal)); err != nil {
				return reply, err
			}
		case reply.Outcome == coupon.Stale, reply.Outcome == coupon.Reevaluate:
		default:
			return reply, nil
		}
	}
	return shard.Reply{}, core.Fail(c, wire.KeyUnavailable, "The campaign was modified concurrently; try again")
}

// ProposeOnce proposes a command. On coupon.Stale it waits for the catalog to catch up.
func (svc *Service) ProposeOnce(ctx context.Context, c *core.Call, g *core.ShardGroup, cmd []byte) (shard.Reply, error) {
	if core.CallerState(&c.Caller).DryRun {
		return shard.Reply{}, svc.core.EndDryRun(c, shard.Since(cmd))
	}
	if err := svc.core.CheckLeaderTerm(ctx); err != nil {
		return shard.Reply{}, core.Replication(c, err)
	}
	reply, err := svc.core.Propose(ctx, g, cmd)
	if err == nil && reply.Outcome == coupon.Stale {
		err = svc.core.CatLog.WaitApplied(ctx, reply.CatalogIndex)
	}
	if err != nil {
		return reply, core.Replication(c, err)
	}
	return reply, nil
}

func VoucherKind(campaign *catalog.Campaign, w *wire.VoucherCreate) string {
	switch {
	case w.Type != "":
		return w.Type
	case campaign != nil:
		return campaign.Voucher.Type
	case w.Gift != nil:
		return wire.VoucherGift
	case w.LoyaltyCard != nil:
		return wire.VoucherLoyalty
	}
	return wire.VoucherDiscount
}

func LimitOf(r *wire.RedemptionLimit) (limit int64, set bool) {
	switch {
	case r.Quantity.Null:
		return tables.Unlimited, true
	case r.Quantity.Set:
		return r.Quantity.Value, true
	}
	return 0, false
}

// CreditsOf returns the signed balance change of a ledger entry.
func CreditsOf(rec *journal.Record) int64 {
	if rec.Kind == journal.KindRedeem {
		return -rec.Gift
	}
	return rec.Gift
}

// Credits renders the money or points that rec moved.
func Credits(rec *journal.Record) (*wire.GiftTaken, *wire.LoyaltyCard) {
	if rec.Currency == money.Points.Numeric() {
		return nil, &wire.LoyaltyCard{Points: wire.Some(rec.Gift)}
	}
	return &wire.GiftTaken{Amount: rec.Gift}, nil
}

// IsPINLocked reports whether a card is locked out after wrong PINs.
func (svc *Service) IsPINLocked(v *tables.CodeView) bool {
	return v.PINWait != 0 && v.PINWait > max(svc.core.Clock.UnixMilli(), svc.core.ShardOf(v.Slot).State.Now())
}

// LookupRef reads a code that the views list.
func (svc *Service) LookupRef(p *catalog.Project, ref views.CodeRef, l *shard.Look) error {
	return svc.LookupAt(p.Ordinal, journal.CodePlace{Slot: ref.Slot, Ordinal: ref.Ordinal}, l)
}
