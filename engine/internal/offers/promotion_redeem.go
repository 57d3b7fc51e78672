package offers

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A promotion tier is a catalog document backed by a hidden code whose text is the tier's ID.
// Limits, reservations, records, rollbacks and returns therefore work as for codes.
//
// The code is created after the document. After a crash in between, the next request for the tier
// creates it.

// tierBody is a stored tier.
type tierBody struct {
	Name      string          `json:"name,omitempty"`
	Banner    string          `json:"banner,omitempty"`
	Discount  []byte          `json:"discount"` // see promo.AppendDiscount
	Metadata  json.RawMessage `json:"metadata,omitempty"`
	Hierarchy int64           `json:"hierarchy"`
	Category  string          `json:"category,omitempty"`
	Off       bool            `json:"off,omitempty"`
	Start     int64           `json:"start,omitempty"`
	End       int64           `json:"end,omitempty"`
	Schedule  json.RawMessage `json:"schedule,omitempty"`
	Limits    []catalog.Limit `json:"limits,omitempty"`
}

// redemptionTerms returns the fields that affect redemption.
func (t tierBody) redemptionTerms() any {
	discount := decodedDiscount(t.Discount)
	t.Name, t.Banner, t.Category, t.Metadata, t.Discount = "", "", "", nil, nil
	return struct{ Discount, Tier any }{discount, t}
}

// tier is a decoded tierBody.
type tier struct {
	tierBody
	discount promo.Discount
	schedule *promo.Schedule
	counted  []catalog.Limit // Limits plus tierCounters
}

type tierCache struct {
	core.Decoded[catalog.Document, tier]
}

// of decodes a tier. It returns false if a newer version wrote it.
func (k *tierCache) of(d *catalog.Document) (*tier, bool) {
	return k.Find(d, func() (t tier, err error) {
		if err = json.Unmarshal(d.Body, &t.tierBody); err != nil {
			return t, err
		}
		if t.discount, _, err = promo.DecodeDiscount(t.Discount); err != nil {
			return t, err
		}
		t.schedule, err = ReadSchedule(t.Schedule)
		t.counted = joinLimits(tierCounters[:], t.Limits)
		return t, err
	})
}

func ReadSchedule(text json.RawMessage) (*promo.Schedule, error) {
	if len(text) == 0 {
		return nil, nil
	}
	var w wire.Schedule
	if err := json.Unmarshal(text, &w); err != nil {
		return nil, err
	}
	schedule, err := promo.ReadSchedule(&w)
	return &schedule, err
}

// tierCounters are unreachable limits that count every tier's usage from its creation, for
// reports and for limits added later.
var tierCounters = [...]catalog.Limit{
	{Scope: wire.ScopePerCode, Measure: wire.MeasureRedemptions, Most: coupon.AmountMax},
	{Scope: wire.ScopePerCode, Measure: wire.MeasureDiscountAmount, Most: coupon.AmountMax},
}

// joinLimits merges limits. Of two that share a counter, the lower one wins.
func joinLimits(some, more []catalog.Limit) []catalog.Limit {
	out := slices.Clone(some)
	for i := range more {
		identity := string(more[i].AppendIdentity(nil))
		at := slices.IndexFunc(out, func(l catalog.Limit) bool { return string(l.AppendIdentity(nil)) == identity })
		switch {
		case at < 0:
			out = append(out, more[i])
		case more[i].Most < out[at].Most:
			out[at] = more[i]
		}
	}
	return out
}

// limitsOf returns the limits that apply to the code. Read-only requests can skip tierCounters.
func (p *redeemable) limitsOf(reads bool) []catalog.Limit {
	switch {
	case p.campaign == nil:
		return nil
	case p.promotion == nil || reads && len(p.promotion.Limits) == 0:
		return p.campaign.Limits
	case len(p.campaign.Limits) == 0:
		return p.promotion.counted
	}
	return joinLimits(p.campaign.Limits, p.promotion.counted)
}

func (p *redeemable) isTier() bool {
	return p.requested != nil && p.requested.Object == wire.ObjectPromotionTier
}

func (p *redeemable) object() string {
	return cmp.Or(p.requested.Object, wire.ObjectVoucher)
}

// nonVoucherObject is like object, but returns "" for a voucher.
func (p *redeemable) nonVoucherObject() string {
	if object := p.object(); object != wire.ObjectVoucher {
		return object
	}
	return ""
}

// loadTier adds the tier's terms to its campaign's. It returns false if the tier is missing or
// unreadable.
func (p *redeemable) loadTier(ld *loader) bool {
	d, ok := ld.View.DocumentByRef(ld.project.Ordinal, catalog.DocumentTier, p.requested.ID)
	if !ok || p.campaign == nil || d.Campaign != p.campaign.Ordinal {
		return false
	}
	t, ok := ld.E.tiers.of(d)
	if !ok {
		return false
	}
	p.tier, p.promotion = d, t
	f := &p.facts
	f.CampaignOff = f.CampaignOff || t.Off
	if t.Start != 0 {
		f.CampaignFrom, p.from = max(f.CampaignFrom, t.Start), max(p.from, t.Start)
	}
	if t.End != 0 {
		f.CampaignUntil, p.until = min(f.CampaignUntil, t.End), min(p.until, t.End)
	}
	if t.schedule != nil {
		p.addWindow(ld, window{t.schedule, cmp.Or(t.Start, d.Created)})
	}
	return true
}

// refOf resolves a redeemable to its code. Tiers resolve only by ID, and tier IDs only to tiers.
func (svc *Offers) refOf(p *catalog.Project, requested *wire.Redeemable, folded []byte) codeRef {
	ours := false
	switch requested.Object {
	case wire.ObjectPromotionTier:
		ours = svc.isTierID(requested.ID)
	case wire.ObjectPromotionStack: // deleted, but it may have a receipt
		_, ours = svc.core.Secret.ParseCatalogID(coupon.PrefixStack, requested.ID)
	default:
		return svc.Resolve(p, requested.ID, folded)
	}
	if !ours {
		return codeRef{}
	}
	return svc.RefByText(p, []byte(requested.ID))
}

// isTierID reports whether text is a promotion tier's ID, and thus its hidden code.
func (svc *Offers) isTierID(text string) bool {
	_, ok := svc.core.Secret.ParseCatalogID(coupon.PrefixTier, text)
	return ok
}

// RefByText returns the ref of a text that needs no normalization.
func (svc *Offers) RefByText(p *catalog.Project, text []byte) codeRef {
	h := svc.core.Secret.Hash(p.ID, coupon.DomainCode, text)
	return codeRef{Known: true, Group: svc.core.ShardOf(h.Slot()),
		Query: shard.Query{Project: p.Ordinal, Rules: RulesOf(p), Hash: h, Folded: text}}
}

// ensureTierCodes creates missing tier codes and reports whether there were any.
func (ld *loader) ensureTierCodes(ctx context.Context) (made bool, err error) {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		if !p.isTier() || !p.Ref.Known || p.Look.View.Found {
			continue
		}
		d, ok := ld.View.DocumentByRef(ld.project.Ordinal, catalog.DocumentTier, p.requested.ID)
		if !ok {
			continue
		}
		if err := ld.E.makeTierCode(ctx, ld.C, ld.project, d); err != nil {
			return made, err
		}
		made = true
	}
	return made, nil
}

// makeTierCode creates a tier's hidden code. Nodes may race, so a duplicate is not an error.
func (svc *Offers) makeTierCode(ctx context.Context, c *core.Call, p *catalog.Project, d *catalog.Document) error {
	campaign := svc.core.Catalog.View().Campaign(d.Campaign)
	ref := svc.RefByText(p, []byte(d.ID))
	q := shard.Create{Project: p.Ordinal, Campaign: d.Campaign, Rules: ref.Query.Rules,
		Code:    shard.NewCode{Hash: ref.Query.Hash, Issued: ref.Query.Folded},
		Details: shard.AppendDetail(nil, shard.TagTier, []byte{1})}
	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted}
	slot := ref.Query.Hash.Slot()
	reply, err := svc.ProposeChange(ctx, c, ref.Group, campaign, func(index uint64) []byte {
		return shard.AppendCreate(svc.core.Command(c, shard.KindCreate, slot, id, index), &q)
	})
	switch {
	case err != nil:
		return err
	case reply.Outcome != coupon.OK && reply.Outcome != coupon.DuplicateFound:
		return core.Declined(c, reply.Outcome, "")
	}
	return nil
}
