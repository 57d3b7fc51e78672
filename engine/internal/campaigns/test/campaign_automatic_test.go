package test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func (w *world) storedCampaign(name string) *wire.Campaign {
	w.Helper()

	campaign, err := w.Campaigns.Campaign(w.Context(), w.Call, name)
	w.OK(err)

	return campaign
}

func TestAutomaticFlagIsStored(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"sale","campaign_type":"PROMOTION","automatic":true}`)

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

func TestAutomaticFlagNeedsAPromotion(t *testing.T) {
	w := newWorld(t, 1)

	w.TenPercent("codes", "", "")
	w.Wants(w.updateCampaignJSON("codes", `{"automatic":true}`), wire.KeyInvalidCampaignParams)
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
