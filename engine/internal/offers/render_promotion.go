package offers

import (
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// IsPromotion reports whether c has tiers instead of vouchers.
func IsPromotion(c *catalog.Campaign) bool {
	return c != nil && c.CampaignType == wire.CampaignPromotion
}

// renderTier renders a tier with its usage.
func (svc *Offers) renderTier(v catalog.View, d *catalog.Document) *wire.PromotionTier {
	out := svc.describeTier(v, d)
	out.Summary = svc.tierSummary(v, d)
	return out
}

// describeTier renders a tier without usage. An unreadable one has no content.
func (svc *Offers) describeTier(v catalog.View, d *catalog.Document) *wire.PromotionTier {
	out := &wire.PromotionTier{ID: d.ID, Metadata: MetadataOr(nil), CreatedAt: wire.Time(d.Created), Object: wire.ObjectPromotionTier,
		ValidationAssignment: wire.NoAssignments()}
	if of := svc.TermsOf(v, v.Project(d.Project), []byte(d.ID)); of != nil {
		if terms, ok := svc.terms.of(of); ok && terms.Rule != "" {
			out.ValidationAssignment.Data = append(out.ValidationAssignment.Data, assignmentText(assignmentOfCode(of, terms, wire.ObjectPromotionTier, d.ID)))
			out.ValidationAssignment.Total = 1
		}
	}
	if d.Updated != d.Created {
		out.UpdatedAt = wire.Time(d.Updated)
	}
	if c := v.Campaign(d.Campaign); c != nil {
		out.CampaignID = c.ID
		out.Campaign = &wire.PromotionCampaign{ID: c.ID, StartDate: wire.Time(c.Start), ExpirationDate: wire.Time(c.End),
			Active: c.Active, Schedule: RenderSchedule(c.Schedule), Object: wire.ObjectCampaign}
	}
	t, ok := svc.tiers.of(d)
	if !ok {
		return out
	}
	out.Name, out.Banner, out.Hierarchy, out.Category, out.Active = t.Name, t.Banner, t.Hierarchy, t.Category, !t.Off
	out.CategoryID, out.Categories = wire.Nullable(categoryID(v, d.Project, t.Category)), CategoriesOf(v, d.Project, t.Category)
	out.Action.Discount, out.Metadata = t.discount.Shown(), MetadataOr(t.Metadata)
	out.StartDate, out.ExpirationDate, out.Schedule = wire.Time(t.Start), wire.Time(t.End), RenderSchedule(t.Schedule)
	for i := range t.Limits {
		out.Limits = append(out.Limits, renderLimit(&t.Limits[i]))
	}
	return out
}

func (svc *Offers) tierSummary(v catalog.View, d *catalog.Document) *wire.PromotionSummary {
	out := new(wire.PromotionSummary)
	ref := svc.RefByText(v.Project(d.Project), []byte(d.ID))
	var l shard.Look
	if ref.Lookup(&l); !l.View.Found {
		return out
	}
	takes := make([]shard.Take, len(tierCounters))
	for i := range tierCounters {
		takes[i] = svc.UsageFor(LimitAt(&tierCounters[i], l.Now, time.UTC), &l.View, "")
	}
	meters := ref.Group.State.LookTakes(nil, l.View.Campaign, takes, coupon.ID{}, coupon.Hash{})
	out.Redemptions.Total = l.View.Used
	out.Orders = &wire.PromotionOrders{DiscountAmount: meters[1].Used}
	return out
}

func (svc *Offers) renderTiers(v catalog.View, c *catalog.Campaign) *wire.CampaignTiers {
	out := &wire.CampaignTiers{Object: "list", DataRef: wire.ListTiers, Tiers: []wire.PromotionTier{}}
	for _, d := range svc.tiersOf(v, c.Ordinal) {
		out.Tiers = append(out.Tiers, *svc.renderTier(v, d))
	}
	out.Total = int64(len(out.Tiers))
	return out
}

// withTier stores the tier's name with the redemption, since the tier may be deleted later.
func (ev *Evaluation) withTier(details []byte, p *part) []byte {
	if p.promotion == nil {
		return details
	}
	return shard.AppendDetail(details, shard.TagTier, append([]byte{1}, p.promotion.Name...))
}

// renderTierAsOf renders rec's tier as far as it is known, or nil for a voucher.
func (svc *Offers) renderTierAsOf(v catalog.View, g *core.ShardGroup, rec *shard.Record) *wire.PromotionTier {
	campaign := v.Campaign(rec.Campaign)
	if !IsPromotion(campaign) {
		return nil
	}
	out := &wire.PromotionTier{ID: svc.tierID(g, rec), CampaignID: campaign.ID, Metadata: MetadataOr(nil), Object: wire.ObjectPromotionTier}
	if d, ok := v.DocumentByRef(rec.Project, catalog.DocumentTier, out.ID); ok {
		out = svc.describeTier(v, d)
	}
	if named := shard.DetailOf(rec.Details, shard.TagTier); len(named) > 1 {
		out.Name = string(named[1:])
	}
	if rec.Kind == shard.KindRedeem {
		out.Summary = &wire.PromotionSummary{Redemptions: wire.PromotionRedemptions{Total: rec.Uses}}
	}
	return out
}

// tierID returns the ID of rec's tier, which is the text of its code.
func (svc *Offers) tierID(g *core.ShardGroup, rec *shard.Record) string {
	var l shard.Look
	g.State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, &l)
	return string(l.View.Code)
}
