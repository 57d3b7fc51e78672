package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// ladder is a draft whose tier has a rule that names a collection. All three have its name.
type ladder struct {
	*world
	name, rule, tier string
}

func (w *world) ladder(name string) ladder {
	w.Helper()

	_, err := w.Collection(fmt.Sprintf(`{"name":%q,"type":"AUTO_UPDATE","filter":{"price":{"conditions":{"$less_than":[500]}}}}`, name))
	w.OK(err)

	conditions := fmt.Sprintf(`{"rules":{"1":{"name":"order.items.any","conditions":{"$in":[{"object":"products_collection","id":%q}]}}}}`, name)
	rule, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, conditions))
	w.OK(err)

	created := w.Campaign(fmt.Sprintf(`{"name":%q,"draft":true,"campaign_type":"PROMOTION","promotion":{"tiers":[
		{"name":"t","validation_rules":[%q],"action":{"discount":{"type":"PERCENT","percent_off":50}}}]}}`, name, rule.ID))

	return ladder{w, name, rule.ID, created.Promotion.Tiers[0].ID}
}

func (l ladder) campaign() *catalog.Campaign {
	m, _ := l.Core.Catalog.View().CampaignByRef(l.Call.Caller.Project, l.name)

	return m
}

func (l ladder) editRule() {
	_, err := l.Campaigns.UpdateValidationRule(l.Context(), l.Call, l.rule, &wire.ValidationRuleUpdate{Name: wire.Some("edited")})
	l.OK(err)
}

func (l ladder) unassignRule() {
	l.OK(l.Vouchers.SetCodeRule(l.Context(), &l.Call, l.tier, l.campaign().Ordinal, ""))
}

func (l ladder) deleteTier() { l.OK(l.Campaigns.DeletePromotionTier(l.Context(), l.Call, l.tier)) }

func (l ladder) deleteSet() { l.OK(l.Campaigns.DeleteProductCollection(l.Context(), l.Call, l.name)) }

func (l ladder) renameSet() {
	_, err := l.Campaigns.UpdateProductCollection(l.Context(), l.Call, l.name, &wire.ProductCollectionUpdate{Name: "renamed"})
	l.OK(err)
}

func TestRequestsWithAndWithoutDigestGoStale(t *testing.T) {
	w := newWorld(t, 1)

	for name, tc := range map[string]struct {
		edit func(ladder)
		want bool
	}{
		"other offer":     {func(ladder) { w.ladder("unrelated").unassignRule() }, false},
		"rule edited":     {ladder.editRule, true},
		"rule unassigned": {ladder.unassignRule, true},
		"tier deleted":    {ladder.deleteTier, true},
		"set deleted":     {ladder.deleteSet, true},
		"set renamed":     {ladder.renameSet, true},
	} {
		t.Run(name, func(t *testing.T) {
			offer := w.ladder(name)
			v := w.Core.Catalog.View()
			request := campaigns.WaitingRequest{Document: &catalog.Document{Version: v.Index()}, Change: w.Campaigns.NewCampaignChange(v, offer.campaign())}

			tc.edit(offer)
			v = w.Core.Catalog.View()

			if got := w.Campaigns.IsStale(v, request); got != tc.want {
				t.Errorf("stale = %t, want %t", got, tc.want)
			}

			request.Change.Offer = nil // as v1.4.0 stores it
			if got := w.Campaigns.IsStale(v, request); got != tc.want {
				t.Errorf("stale without a digest = %t, want %t", got, tc.want)
			}
		})
	}
}

func TestRequestOfOlderReleaseStaysApprovable(t *testing.T) {
	w := newWorld(t, 1)
	offer := w.ladder("tea")
	offer.editRule()

	v := w.Core.Catalog.View()
	tier, _ := v.DocumentByRef(w.Call.Caller.Project, catalog.DocumentTier, offer.tier)

	current := w.Campaigns.NewCampaignChange(v, offer.campaign())
	stored := *current
	stored.Offer, stored.Version = nil, fmt.Sprintf("%d.1", tier.Version)

	if !vouchers.SamePendingChange(&stored, current) {
		t.Errorf("a request of v1.4.0 does not match: version = %s, want %s", current.Version, stored.Version)
	}
}
