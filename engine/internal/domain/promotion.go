package domain

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// TiersOf returns a campaign's tiers in hierarchy order.
func (svc *Service) TiersOf(v catalog.View, campaign uint32) []*catalog.Document {
	tiers := slices.DeleteFunc(v.DocumentsOfCampaign(campaign), func(d *catalog.Document) bool { return d.Kind != catalog.DocumentTier })
	slices.SortStableFunc(tiers, func(a, b *catalog.Document) int { return cmp.Compare(svc.hierarchyOf(a), svc.hierarchyOf(b)) })
	return tiers
}

func (svc *Service) hierarchyOf(d *catalog.Document) int64 {
	if t, ok := svc.Tiers.Of(d); ok {
		return t.Hierarchy
	}
	return 0
}

// A promotion tier is a catalog document backed by a hidden code whose text is the tier's ID.
// Limits, reservations, records, rollbacks and returns therefore work as for codes.
//
// The code is created after the document. After a crash in between, the next request for the tier
// creates it.

// TierBody is a stored tier.
type TierBody struct {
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

// RedemptionTerms returns the fields that affect redemption.
func (t TierBody) RedemptionTerms() any {
	discount := DecodedDiscount(t.Discount)
	t.Name, t.Banner, t.Category, t.Metadata, t.Discount = "", "", "", nil, nil
	return struct{ Discount, Tier any }{discount, t}
}

// Tier is a decoded TierBody.
type Tier struct {
	TierBody
	CompiledDiscount promo.Discount
	CompiledSchedule *promo.Schedule
	Counted          []catalog.Limit // Limits plus TierCounters
}

// CountedIn returns Counted, joined with the limits of the tier's campaign.
func (t *Tier) CountedIn(c *catalog.Campaign) []catalog.Limit {
	if len(c.Limits) == 0 {
		return t.Counted
	}

	return joinLimits(c.Limits, t.Counted)
}

type tierCache struct {
	core.Decoded[catalog.Document, Tier]
}

// Of decodes a tier. It returns false if a newer version wrote it.
func (k *tierCache) Of(d *catalog.Document) (*Tier, bool) {
	return k.Find(d, func() (Tier, error) { return DecodeTier(d) })
}

// DecodeTier decodes a tier without caching it.
func DecodeTier(d *catalog.Document) (t Tier, err error) {
	if err = json.Unmarshal(d.Body, &t.TierBody); err != nil {
		return t, err
	}
	if t.CompiledDiscount, _, err = promo.DecodeDiscount(t.Discount); err != nil {
		return t, err
	}
	t.CompiledSchedule, err = ReadSchedule(t.Schedule)
	t.Counted = joinLimits(TierCounters[:], t.Limits)
	return t, err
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

// TierCounters are unreachable limits that count every tier's usage from its creation, for
// reports and for limits added later.
var TierCounters = [...]catalog.Limit{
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

// IsTierID reports whether text is a promotion tier's ID, and thus its hidden code.
func (svc *Service) IsTierID(text string) bool {
	_, ok := svc.core.Secret.ParseCatalogID(coupon.PrefixTier, text)
	return ok
}

// RefByText returns the ref of a text that needs no normalization.
func (svc *Service) RefByText(p *catalog.Project, text []byte) CodeRef {
	h := svc.core.Secret.Hash(p.ID, coupon.DomainCode, text)
	return CodeRef{Known: true, Group: svc.core.ShardOf(h.Slot()),
		Query: shard.Query{Project: p.Ordinal, Rules: RulesOf(p), Hash: h, Folded: text}}
}

// IsPromotion reports whether c has tiers instead of vouchers.
func IsPromotion(c *catalog.Campaign) bool {
	return c != nil && c.CampaignType == wire.CampaignPromotion
}

// TierID returns the ID of rec's tier, which is the text of its code.
func (svc *Service) TierID(g *core.ShardGroup, rec *shard.Record) string {
	var l shard.Look
	g.State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, &l)
	return string(l.View.Code)
}

// A promotion stack expands to its tiers. These may change before a retry, so the idempotency key
// is anchored to the stack's ID.

type StackBody struct {
	Name  string   `json:"name"`
	Tiers []string `json:"tiers"` // at least stackTiersMin IDs
}

// StacksOf returns the stacks of a campaign in the order of creation.
func (svc *Service) StacksOf(v catalog.View, campaign uint32) []*catalog.Document {
	return slices.DeleteFunc(v.DocumentsOfCampaign(campaign), func(d *catalog.Document) bool { return d.Kind != catalog.DocumentStack })
}
