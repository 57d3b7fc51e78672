package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// limitsOf returns the limits that apply to a code. If the request commits no use of it, that can
// leave out a tier's TierCounters.
func (p *loadedCode) limitsOf(uncommitted bool) []catalog.Limit {
	switch {
	case p.Campaign == nil:
		return nil
	case p.Tier == nil:
		return p.Campaign.Limits
	}

	skipsCounters := uncommitted && len(p.Tier.Limits) == 0

	switch {
	case p.indexed != nil && skipsCounters:
		return p.indexed.Tier.Counted[:len(p.Campaign.Limits)]
	case p.indexed != nil:
		return p.indexed.Tier.Counted
	case skipsCounters:
		return p.Campaign.Limits
	}

	return p.Tier.CountedIn(p.Campaign)
}

// decisiveLimits returns how many of a code's leading limits can affect the evaluation. The others only
// count, so their usage is not read. If one overflows, the shard declines and the next attempt reads it.
func (ld *loader) decisiveLimits(p *loadedCode) int {
	n := len(p.Usages)

	hasLimits := func(rule pricing.Rule) bool { return len(rule.LimitIndexes) > 0 }
	if !p.IsAutomatic() || ld.readOnly || ld.automatic.wasDeclined || slices.ContainsFunc(p.Rules, hasLimits) {
		return n
	}

	for n > 0 && p.Usages[n-1].Limit == pricing.CountOnly && p.Usages[n-1].Measure <= journal.MeasureDiscount {
		n--
	}

	return n
}

// nonVoucherObject is like object, but returns "" for a voucher.
func nonVoucherObject(p *pricing.Verdict) string {
	if object := p.Object(); object != wire.ObjectVoucher {
		return object
	}
	return ""
}

// loadTier adds the tier's terms to its campaign's. It returns false if the tier is missing or
// unreadable.
func (p *loadedCode) loadTier(ld *loader) bool {
	d, t, ok := p.storedTier(ld)
	if !ok || p.Campaign == nil || d.Campaign != p.Campaign.Ordinal {
		return false
	}
	p.TierDocument, p.Tier = d, t
	f := &p.Facts
	f.CampaignOff = f.CampaignOff || t.Off
	if t.Start != 0 {
		f.CampaignFrom, p.From = max(f.CampaignFrom, t.Start), max(p.From, t.Start)
	}
	if t.End != 0 {
		f.CampaignUntil, p.Until = min(f.CampaignUntil, t.End), min(p.Until, t.End)
	}
	if t.CompiledSchedule != nil {
		p.addWindow(ld, pricing.Window{Schedule: t.CompiledSchedule, Origin: cmp.Or(t.Start, d.Created)})
	}
	return true
}

// refOf resolves a redeemable to its code. Tiers resolve only by ID, and tier IDs only to tiers.
func (svc *Service) refOf(p *catalog.Project, requested *wire.Redeemable, folded []byte) domain.CodeRef {
	ours := false
	switch requested.Object {
	case wire.ObjectPromotionTier:
		ours = svc.domain.IsTierID(requested.ID)
	case wire.ObjectPromotionStack: // deleted, but it may have a receipt
		_, ours = svc.core.Secret.ParseCatalogID(coupon.PrefixStack, requested.ID)
	default:
		return svc.domain.ResolveEntered(p, requested.ID, folded)
	}
	if !ours {
		return domain.CodeRef{}
	}
	return svc.domain.RefByText(p, []byte(requested.ID))
}

// ensureTierCodes creates missing tier codes and reports whether there were any.
func (ld *loader) ensureTierCodes(ctx context.Context) (created bool, err error) {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		if !p.IsTier() || !p.Ref.Known || p.Look.View.Found {
			continue
		}
		d, ok := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentTier, p.Requested.ID)
		if !ok {
			continue
		}
		if err := ld.requireBarrier(); err != nil {
			return false, err
		}
		if err := ld.Service.MakeTierCode(ctx, ld.Call, ld.Project, d); err != nil {
			return created, err
		}
		created = true
	}
	return created, nil
}

// assumeUnusedTier replaces the missing code of a tier in a stale read, which cannot create it. Leaving
// the tier out would show only part of a plan.
func (ld *loader) assumeUnusedTier(p *loadedCode) {
	if !p.IsTier() || !p.Ref.Known {
		return
	}

	if d, ok := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentTier, p.Requested.ID); ok {
		p.Look.View = tables.CodeView{
			Found: true, Code: []byte(d.ID), Project: d.Project, Campaign: d.Campaign, Ordinal: journal.NoCode,
			Limit: tables.Unlimited, From: tables.AlwaysFrom, Until: tables.AlwaysUntil,
		}
	}
}

// MakeTierCode creates a tier's hidden code. Nodes may race, so a duplicate is not an error.
func (svc *Service) MakeTierCode(ctx context.Context, c *core.Call, p *catalog.Project, d *catalog.Document) error {
	campaign := svc.core.Catalog.View().Campaign(d.Campaign)
	ref := svc.domain.RefByText(p, []byte(d.ID))
	q := shard.Create{Project: p.Ordinal, Campaign: d.Campaign, Rules: ref.Query.Rules,
		Code:    tables.NewCode{Hash: ref.Query.Hash, Issued: ref.Query.Folded},
		Details: journal.AppendDetail(nil, journal.TagTier, []byte{1})}
	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted}
	slot := ref.Query.Hash.Slot()
	reply, err := svc.domain.ProposeChange(ctx, c, ref.Group, campaign, func(index uint64) []byte {
		return shard.AppendCreate(svc.core.Command(c, journal.KindCreate, slot, id, index), &q)
	})
	switch {
	case err != nil:
		return err
	case reply.Outcome != coupon.OK && reply.Outcome != coupon.DuplicateFound:
		return core.Declined(c, reply.Outcome, "")
	}
	return nil
}
