package render

import (
	"cmp"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Tier renders a tier with its usage.
func (svc *Service) Tier(v catalog.View, d *catalog.Document) *wire.PromotionTier {
	out := svc.DescribeTier(v, d)
	out.Summary = svc.tierSummary(v, d)
	return out
}

// DescribeTier renders a tier without usage. An unreadable one has no content.
func (svc *Service) DescribeTier(v catalog.View, d *catalog.Document) *wire.PromotionTier {
	return svc.describeTier(nil, v, &LoadedTier{Document: d, Campaign: v.Campaign(d.Campaign)})
}

// StoredTier is DescribeTier for bulk reads. It bypasses the cache of decoded tiers, which checkouts need.
func (svc *Service) StoredTier(v catalog.View, d *catalog.Document) *wire.PromotionTier {
	loaded := &LoadedTier{Document: d, Campaign: v.Campaign(d.Campaign)}
	if tier, err := domain.DecodeTier(d); err == nil {
		loaded.Decoded = &tier
	}

	return svc.describeTier(nil, v, loaded)
}

// describeTier is DescribeTier with what the caller has already loaded.
func (svc *Service) describeTier(b *Buffer, v catalog.View, loaded *LoadedTier) *wire.PromotionTier {
	d, c := loaded.Document, loaded.Campaign
	memory := b.newTier()
	out := &memory.tier
	*out = wire.PromotionTier{ID: d.ID, Metadata: b.metadata(nil), CreatedAt: wire.Time(d.Created), Object: wire.ObjectPromotionTier,
		ValidationAssignment: wire.NoAssignments()}
	if !loaded.LacksTerms {
		svc.addTierRule(out, v, d)
	}
	if d.Updated != d.Created {
		out.UpdatedAt = wire.Time(d.Updated)
	}
	if c != nil {
		out.CampaignID, out.Campaign = c.ID, &memory.campaign
		memory.campaign = wire.PromotionCampaign{ID: c.ID, StartDate: wire.Time(c.Start), ExpirationDate: wire.Time(c.End),
			Active: c.Active, Schedule: domain.RenderSchedule(c.Schedule), Object: wire.ObjectCampaign}
	}
	t := loaded.Decoded
	if t == nil {
		t, _ = svc.domain.Tiers.Of(d)
	}
	if t == nil {
		return out
	}
	out.Name, out.Banner, out.Hierarchy, out.Category, out.Active = t.Name, t.Banner, t.Hierarchy, t.Category, !t.Off
	out.CategoryID, out.Categories = wire.Nullable(domain.CategoryID(v, d.Project, t.Category)), domain.CategoriesOf(v, d.Project, t.Category)
	out.Action.Discount, out.Metadata = b.Discount(&t.CompiledDiscount), b.metadata(t.Metadata)
	out.StartDate, out.ExpirationDate, out.Schedule = wire.Time(t.Start), wire.Time(t.End), domain.RenderSchedule(t.Schedule)
	for i := range t.Limits {
		out.Limits = append(out.Limits, Limit(&t.Limits[i]))
	}
	return out
}

func (svc *Service) addTierRule(out *wire.PromotionTier, v catalog.View, d *catalog.Document) {
	if of := svc.TermsOf(v, v.Project(d.Project), []byte(d.ID)); of != nil {
		if terms, ok := svc.domain.Terms.Of(of); ok && terms.Rule != "" {
			out.ValidationAssignment.Data = append(out.ValidationAssignment.Data, assignmentText(domain.AssignmentOfCode(of, terms, wire.ObjectPromotionTier, d.ID)))
			out.ValidationAssignment.Total = 1
		}
	}
}

func (svc *Service) tierSummary(v catalog.View, d *catalog.Document) *wire.PromotionSummary {
	out := new(wire.PromotionSummary)
	ref := svc.domain.RefByText(v.Project(d.Project), []byte(d.ID))
	var l shard.Look
	if svc.domain.LookupForDisplay(&ref, &l); !l.View.Found {
		return out
	}
	takes := make([]shard.Take, len(domain.TierCounters))
	for i := range domain.TierCounters {
		takes[i] = svc.domain.UsageFor(offerterms.LimitAt(&domain.TierCounters[i], l.Now, time.UTC), &l.View, "")
	}
	meters := ref.Group.State.LookTakes(nil, l.View.Campaign, takes, coupon.ID{}, coupon.Hash{})
	out.Redemptions.Total = l.View.Used
	out.Orders = &wire.PromotionOrders{DiscountAmount: meters[1].Used}
	return out
}

func (svc *Service) Tiers(v catalog.View, c *catalog.Campaign) *wire.CampaignTiers {
	out := &wire.CampaignTiers{Object: "list", DataRef: wire.ListTiers, Tiers: []wire.PromotionTier{}}
	for _, d := range svc.domain.TiersOf(v, c.Ordinal) {
		out.Tiers = append(out.Tiers, *svc.Tier(v, d))
	}
	out.Total = int64(len(out.Tiers))
	return out
}

// LoadedTier is a tier that a request has read from the catalog, with the place of its code.
type LoadedTier struct {
	Slot     uint16
	Ordinal  uint32
	Document *catalog.Document
	Campaign *catalog.Campaign // may be nil

	// These save lookups if they are set.
	Decoded    *offerterms.Tier
	LacksTerms bool
}

// AppendTierName appends the field that TierName reads.
func AppendTierName(details []byte, name string) []byte {
	return journal.AppendDetail(details, journal.TagTier, append([]byte{1}, name...))
}

// TierName returns the name with which a tier was redeemed, or "" if the record has none.
func TierName(b *Buffer, rec *journal.Record) string {
	if named := journal.DetailOf(rec.Details, journal.TagTier); len(named) > 1 {
		return b.String(named[1:])
	}

	return ""
}

// TierAsOf renders rec's tier as far as it is known, or nil for a voucher.
func (svc *Service) TierAsOf(b *Buffer, v catalog.View, g *core.ShardGroup, rec *journal.Record) *wire.PromotionTier {
	out := svc.tierOfRecord(b, v, g, rec)
	if out == nil {
		return nil
	}

	out.Name = cmp.Or(TierName(b, rec), out.Name)

	if rec.Kind == journal.KindRedeem {
		out.Summary = &wire.PromotionSummary{Redemptions: wire.PromotionRedemptions{Total: rec.Uses}}
	}

	return out
}

// tierOfRecord renders the current state of rec's tier, or nil for a voucher.
func (svc *Service) tierOfRecord(b *Buffer, v catalog.View, g *core.ShardGroup, rec *journal.Record) *wire.PromotionTier {
	for i := 0; b != nil && i < len(b.Tiers); i++ {
		if tier := &b.Tiers[i]; tier.Slot == rec.ID.Slot && tier.Ordinal == rec.Ordinal {
			return svc.describeTier(b, v, tier)
		}
	}

	campaign := v.Campaign(rec.Campaign)
	if !offerterms.IsPromotion(campaign) {
		return nil
	}

	id := svc.domain.TierID(g, rec)
	if d, ok := v.DocumentByRef(rec.Project, catalog.DocumentTier, id); ok {
		return svc.describeTier(b, v, &LoadedTier{Document: d, Campaign: campaign})
	}

	return &wire.PromotionTier{ID: id, CampaignID: campaign.ID, Metadata: domain.MetadataOr(nil), Object: wire.ObjectPromotionTier}
}

func (svc *Service) Stack(v catalog.View, d *catalog.Document) *wire.PromotionStack {
	out := &wire.PromotionStack{ID: d.ID, Categories: []wire.Category{}, CreatedAt: wire.Time(d.Created), Object: wire.ObjectPromotionStack,
		Tiers: wire.StackTiers{IDs: []string{}, HierarchyMode: wire.HierarchyManual}}
	if d.Updated != d.Created {
		out.UpdatedAt = wire.Time(d.Updated)
	}
	if c := v.Campaign(d.Campaign); c != nil {
		out.CampaignID = c.ID
	}
	if stack, ok := svc.domain.Stacks.Of(d); ok {
		out.Name, out.Tiers.IDs = stack.Name, stack.Tiers
	}
	return out
}
