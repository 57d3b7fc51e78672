package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func tierOfEvaluation(evaluation int) string {
	return fmt.Sprintf(`{"name":"ten","action":{"discount":{"type":"PERCENT","percent_off":10,"evaluation":%d}}}`, evaluation)
}

func promotionOfEvaluation(name string, automatic bool, evaluation int) string {
	return fmt.Sprintf(`{"name":%q,"campaign_type":"PROMOTION","automatic":%t,"promotion":{"tiers":[%s]}}`, name, automatic, tierOfEvaluation(evaluation))
}

func (w *world) storedCampaign(name string) *wire.Campaign {
	w.Helper()

	campaign, err := w.Campaigns.Campaign(w.Context(), w.Call, name)
	w.OK(err)

	return campaign
}

func TestAutomaticFlagIsStored(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(promotionOfEvaluation("sale", true, 3))

	for _, step := range []struct {
		update string
		want   bool
	}{
		{`{"description":"unrelated"}`, true},
		{`{"automatic":null}`, false},
		{`{"automatic":true}`, true},
	} {
		w.OK(w.updateCampaignJSON("sale", step.update))
		w.reopen()

		if got := w.storedCampaign("sale").Automatic.Or(false); got != step.want {
			t.Errorf("after %s: automatic = %t, want %t", step.update, got, step.want)
		}
	}
}

func TestAutomaticFlagNeedsTiersOfEvaluation3(t *testing.T) {
	w := newWorld(t, 1)

	_, err := w.Campaigns.CreateCampaign(t.Context(), w.Call, bootstraptest.Decode[wire.CampaignCreate](t, promotionOfEvaluation("old", true, 2)))
	w.Wants(err, wire.KeyInvalidCampaignParams)

	w.Campaign(promotionOfEvaluation("old", false, 2))
	w.Wants(w.updateCampaignJSON("old", `{"automatic":true}`), wire.KeyInvalidCampaignParams)

	w.TenPercent("codes", "", "")
	w.Wants(w.updateCampaignJSON("codes", `{"automatic":true}`), wire.KeyInvalidCampaignParams)

	tier := w.Campaign(promotionOfEvaluation("new", true, 3)).Promotion.Tiers[0]
	_, err = w.Campaigns.CreatePromotionTier(t.Context(), w.Call, "new", bootstraptest.Decode[wire.PromotionTierCreate](t, tierOfEvaluation(2)))
	w.Wants(err, wire.KeyInvalidPayload)

	_, err = w.Campaigns.UpdatePromotionTier(t.Context(), w.Call, tier.ID, bootstraptest.Decode[wire.PromotionTierUpdate](t, tierOfEvaluation(2)))
	w.Wants(err, wire.KeyInvalidPayload)
}

func TestJoinByIsStored(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("plan", `,"time_zone":"Europe/Berlin","join_by":"2090-03-01","expiration_date":"2090-03-01"`, "")
	w.reopen()

	if got := w.storedCampaign("plan"); got.JoinBy != got.ExpirationDate {
		t.Errorf("join_by = %v, want %v", got.JoinBy, got.ExpirationDate)
	}

	w.Wants(w.updateCampaignJSON("plan", `{"start_date":"2090-02-01","join_by":"2090-01-01"}`), wire.KeyInvalidCampaignParams)
	w.OK(w.updateCampaignJSON("plan", `{"join_by":null}`))

	if got := w.storedCampaign("plan").JoinBy; got != 0 {
		t.Errorf("join_by = %v, want none", got)
	}
}
