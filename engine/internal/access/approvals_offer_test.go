package access

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// restart is a call that starts a promotion, which has the given fields.
type restart struct {
	campaign, tier string
	route, body    string
	send           func(w *crew, c core.Call, tier, body string) error
}

func restartCalls() map[string]restart {
	const (
		ended  = `"expiration_date":"2021-01-01",`
		better = `{"name":"better","hierarchy":2,"expiration_date":"2090-01-01","action":{"discount":{"type":"PERCENT","percent_off":60}}}`
	)

	return map[string]restart{
		"extended campaign": {ended, "", "PUT /v1/campaigns/{campaignId}", `{"expiration_date":"2090-01-01"}`, func(w *crew, c core.Call, _, body string) error {
			_, err := w.Campaigns.UpdateCampaign(w.ctx, c, "Winter", bootstraptest.Decode[wire.CampaignUpdate](w, body))
			return err
		}},
		"extended tier": {"", ended, "PUT /v1/promotions/tiers/{promotionTierId}", better, func(w *crew, c core.Call, tier, body string) error {
			_, err := w.Campaigns.UpdatePromotionTier(w.ctx, c, tier, bootstraptest.Decode[wire.PromotionTierUpdate](w, body))
			return err
		}},
		"added tier": {"", ended, "POST /v1/promotions/{campaignId}/tiers", better, func(w *crew, c core.Call, _, body string) error {
			_, err := w.Campaigns.CreatePromotionTier(w.ctx, c, "Winter", bootstraptest.Decode[wire.PromotionTierCreate](w, body))
			return err
		}},
		"enabled tier": {"", `"active":false,`, "POST /v1/promotions/tiers/{promotionTierId}/enable", "", func(w *crew, c core.Call, tier, _ string) error {
			_, err := w.Campaigns.SetPromotionTierEnabled(w.ctx, c, tier, true)
			return err
		}},
	}
}

// askToRestart returns the change that the call makes, and the request for it.
func (w *crew) askToRestart(c core.Call, r restart) (*core.PendingChange, *catalog.Document, *approvalRequest) {
	w.Helper()

	const promotion = `{%s"name":"Winter","campaign_type":"PROMOTION","promotion":{"tiers":[
		{%s"name":"half","action":{"discount":{"type":"PERCENT","percent_off":50}}}]}}`

	tier := w.Campaign(fmt.Sprintf(promotion, r.campaign, r.tier)).Promotion.Tiers[0].ID

	_, err := w.Core.ChangeCatalog(w.ctx, &w.Call, core.OpUpdate, nil, &catalog.UpdateProject{Project: c.Caller.Project, Releases: catalog.Set(catalog.Releases{Campaigns: true})})
	w.OK(err)

	c.Ask = &core.Ask{Again: core.Repeat{Route: r.route, Params: map[string]string{"promotionTierId": tier}, Body: r.body}}
	w.Wants(r.send(w, c, tier, r.body), wire.KeyReleaseRequired)

	d, stored, err := w.access.findRequest(w.ctx, &c, core.AsWire(&c, w.access.Ask(w.ctx, c)).ResourceID, core.RoleViewer)
	w.OK(err)

	return core.PendingChangeOf(&c), d, stored
}

// A request that is too large, or older than format 7, has no stored terms. They are derived from its call.
func TestStartingOfferIsShownWithoutStoredTerms(t *testing.T) {
	t.Parallel()

	for name, r := range restartCalls() {
		t.Run(name, func(t *testing.T) {
			w := newCrew(t)
			change, d, stored := w.askToRestart(w.as(w.invited(w.owner(), "mia@shop.example", "marketer")), r)

			for _, offer := range []*core.ReviewedOffer{stored.Need.Offer, {Digest: stored.Need.Offer.Digest}} {
				stored.Need.Offer = offer

				got, want := domain.MustJSON(w.access.termsOf(d, stored, wire.RequestWaiting)), domain.MustJSON(change.Offer.Terms)
				if got != want || !strings.Contains(got, "percent_off") {
					t.Errorf("terms = %s, want %s with a discount", got, want)
				}

				if !vouchers.SamePendingChange(&stored.Need, change) {
					t.Error("the stored request does not match its change")
				}
			}
		})
	}
}
