package bulk

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// With ImportHints.KeepFreeShipping, the codes that have a discount and free shipping join a campaign of
// their own, and an automatic promotion gives free shipping with the codes of that campaign.

// checkKeepOptions checks keep_free_shipping before the file is read.
func checkKeepOptions(c core.Call, req *ImportRequest) error {
	if req.KeepFreeShipping && (req.Campaign != "" || req.Create != nil) {
		return core.Field(&c, wire.KeyInvalidQueryParams, "keep_free_shipping", "cannot be combined with a campaign, because those codes need one of their own")
	}

	return nil
}

// shippingCampaigns returns the names of the file's campaigns that need a promotion.
func (i *fileImport) shippingCampaigns() (names []string) {
	if !i.req.KeepFreeShipping || len(i.Report.Refused) > 0 {
		return nil
	}

	for _, found := range i.Campaigns {
		if found.Name == wire.FreeShippingCampaign || found.Name == wire.ExclusiveFreeShippingCampaign {
			names = append(names, found.Name)
		}
	}

	return names
}

// draftsShipping reports whether a new promotion needs its own approval. That of the import covers only codes.
func (b *Bulk) draftsShipping(c *core.Call) bool {
	return domain.ProjectOf(c, b.core.Catalog.View()).Releases != catalog.Releases{}
}

func (b *Bulk) shippingNotes(c *core.Call, i *fileImport) []string {
	if len(i.shippingCampaigns()) == 0 {
		return nil
	}

	notes := []string{"a promotion gives these codes free shipping to any country at any rate: your checkout must request automatic promotions"}
	if b.draftsShipping(c) {
		notes = append(notes, "the project has approvals, so a new promotion for free shipping is a draft: launch it after the import")
	}

	v := b.core.Catalog.View().At(b.core.Clock.UnixMilli())

	for _, name := range i.shippingCampaigns() {
		if stopped := stoppedShippingPromotion(v, c.Caller.Project, name); stopped != nil {
			notes = append(notes, fmt.Sprintf("the codes get no free shipping until the promotion %s is running", stopped.ID))
		}
	}

	return notes
}

// stoppedShippingPromotion returns the promotion of an earlier import if it is paused or has ended.
// Restarting it is left to the user, because the earlier codes would get it too.
func stoppedShippingPromotion(v catalog.View, project uint32, codesName string) *catalog.Campaign {
	codes, exists := v.CampaignByRef(project, codesName)
	if !exists {
		return nil
	}

	promotion, exists := v.CampaignByRef(project, shippingPromotionName(codes))
	if !exists || promotion.Active && v.IsLive(promotion) {
		return nil
	}

	return promotion
}

func shippingPromotionName(codes *catalog.Campaign) string {
	return "Free shipping with codes of " + codes.ID
}

// makeShippingPromotions follows the command that created the campaigns. A retry of the import completes it.
func (b *Bulk) makeShippingPromotions(ctx context.Context, c *core.Call, i *fileImport, job string) error {
	for _, name := range i.shippingCampaigns() {
		codes, exists := b.core.Catalog.View().CampaignByRef(c.Caller.Project, name)
		if !exists { // an undo has deleted it since the first attempt
			continue
		}

		if err := b.makeShippingPromotion(ctx, *c, codes, job); err != nil {
			return core.Fail(c, wire.KeyOutcomeUnknown, "The import has started, but its promotion for free shipping was not created yet: "+err.Error())
		}
	}

	return nil
}

func (b *Bulk) makeShippingPromotion(ctx context.Context, c core.Call, codes *catalog.Campaign, job string) error {
	v, name := b.core.Catalog.View(), shippingPromotionName(codes)

	if existing, ok := v.CampaignByRef(codes.Project, name); ok && len(b.domain.TiersOf(v, existing.Ordinal)) > 0 {
		return nil
	}

	condition := fmt.Sprintf(`{"1":{"name":"order.applied_campaigns","conditions":{"$in":[%q]}}}`, codes.ID)

	rule, err := b.ensureRule(ctx, &c, &wire.ValidationRuleCreate{Name: name, Rules: wire.Raw(condition)})
	if err != nil {
		return err
	}

	const shownAs = "Free shipping"

	free := &wire.Discount{Type: wire.DiscountUnit, UnitOff: wire.Some[int64](1), UnitType: discount.ShippingUnit, Effect: wire.EffectAddMissingItems}
	tier := wire.PromotionTierCreate{Name: shownAs, Action: &wire.PromotionAction{Discount: free}}

	req := &wire.CampaignCreate{Name: name, CampaignType: wire.CampaignPromotion, Promotion: &wire.PromotionTiers{Tiers: []wire.PromotionTierCreate{tier}}}
	req.Automatic, req.Draft, req.ValidationRules = wire.Some(true), wire.Some(b.draftsShipping(&c)), []string{rule}
	req.DisplayName = shownAs

	c.Key = "free shipping of " + codes.ID + " in " + job
	_, err = b.campaigns.CreateCampaign(ctx, c, req)

	return err
}
