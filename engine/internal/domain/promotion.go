package domain

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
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

type tierCache struct {
	core.Decoded[catalog.Document, offerterms.Tier]
}

// Of decodes a tier. It returns false if a newer version wrote it.
func (k *tierCache) Of(d *catalog.Document) (*offerterms.Tier, bool) {
	return k.Find(d, func() (offerterms.Tier, error) { return DecodeTier(d) })
}

// DecodeTier decodes a tier without caching it.
func DecodeTier(d *catalog.Document) (t offerterms.Tier, err error) {
	if err = json.Unmarshal(d.Body, &t.TierBody); err != nil {
		return t, err
	}
	if t.CompiledDiscount, _, err = discount.DecodeDiscount(t.Discount); err != nil {
		return t, err
	}
	t.CompiledSchedule, err = ReadSchedule(t.Schedule)
	t.Counted = TierCounters[:] // shared, since each row of a price list has a tier
	if len(t.Limits) > 0 {
		t.Counted = offerterms.JoinLimits(t.Counted, t.Limits)
	}
	return t, err
}

func ReadSchedule(text json.RawMessage) (*discount.Schedule, error) {
	if len(text) == 0 {
		return nil, nil
	}
	var w wire.Schedule
	if err := json.Unmarshal(text, &w); err != nil {
		return nil, err
	}
	schedule, err := discount.ReadSchedule(&w)
	return &schedule, err
}

// TierCounters are unreachable limits that count every tier's usage from its creation, for
// reports and for limits added later.
var TierCounters = [...]catalog.Limit{
	{Scope: wire.ScopePerCode, Measure: wire.MeasureRedemptions, Most: money.AmountMax},
	{Scope: wire.ScopePerCode, Measure: wire.MeasureDiscountAmount, Most: money.AmountMax},
}

// IsTierID reports whether text is a promotion tier's ID, and thus its hidden code.
func (svc *Service) IsTierID(text string) bool {
	_, ok := svc.core.Secret.ParseCatalogID(coupon.PrefixTier, text)
	return ok
}

// RefByText returns the ref of a tier's code. Its text needs no normalization, and it is never retired, so
// its Lookup cannot fail.
func (svc *Service) RefByText(p *catalog.Project, text []byte) CodeRef {
	h := svc.core.Secret.Hash(p.ID, coupon.DomainCode, text)
	return CodeRef{Known: true, Group: svc.core.ShardOf(h.Slot()),
		Query: shard.Query{Project: p.Ordinal, Rules: RulesOf(p), Hash: h, Folded: text, Resident: true}}
}

// TierID returns the ID of rec's tier, which is the text of its code.
func (svc *Service) TierID(g *core.ShardGroup, rec *journal.Record) string {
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
