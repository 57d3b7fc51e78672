package test

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) updateCampaignJSON(ref, body string) error {
	var req wire.CampaignUpdate
	w.OK(wire.Decode([]byte(body), &req))
	_, err := w.Campaigns.UpdateCampaign(context.Background(), w.Call, ref, &req)
	return err
}

func TestRenameCampaign(t *testing.T) {
	w := newWorld(t, 1)
	before := w.TenPercent("Spring", "", "")
	w.Add("Spring", "SALE", `{}`)
	w.Advance(time.Second)
	w.OK(w.updateCampaignJSON("Spring", `{"name":"Summer"}`))
	w.reopen()
	if got := w.Voucher("SALE").Campaign; got != "Summer" {
		t.Errorf("campaign of the code: %q", got)
	}
	stale, err := json.Marshal(before)
	w.OK(err)
	w.Wants(w.updateCampaignJSON(before.ID, string(stale)), wire.KeyOutdatedCopy)
	w.TenPercent("Spring", "", "")
	w.Wants(w.updateCampaignJSON("Summer", `{"name":"Spring"}`), wire.KeyDuplicateFound)
}

func TestEndAndArchiveCampaign(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Draft", `,"draft":true`, "")
	w.TenPercent("Scheduled", `,"start_date":"2099-01-01T00:00:00Z"`, "")
	for _, name := range []string{"Draft", "Scheduled"} {
		w.Wants(w.updateCampaignJSON(name, `{"end_now":true}`), wire.KeyInvalidCampaignParams)
		w.Wants(w.updateCampaignJSON(name, `{"archived":true}`), wire.KeyInvalidCampaignParams)
	}
	w.TenPercent("Sale", "", "")
	w.Add("Sale", "SALE", `{}`)
	update := func(body string, archived bool) wire.Time {
		t.Helper()
		w.OK(w.updateCampaignJSON("Sale", body))
		m, err := w.Campaigns.Campaign(t.Context(), w.Call, "Sale")
		w.OK(err)
		if m.Archived != archived {
			t.Errorf("after %s: archived is %v", body, m.Archived)
		}
		return m.ExpirationDate
	}
	w.Wants(w.updateCampaignJSON("Sale", `{"archived":true}`), wire.KeyInvalidCampaignParams)
	ended := update(`{"end_now":true,"archived":true}`, true)
	w.Declined("SALE", `,"order":{"amount":1000}`, wire.KeyVoucherExpired)
	w.Advance(time.Second)
	if again := update(`{"end_now":true}`, true); again != ended {
		t.Errorf("a retry moved the end from %v to %v", ended, again)
	}
	update(`{"expiration_date":null}`, false)

	_, err := w.Campaigns.SetCampaignEnabled(t.Context(), w.Call, "Sale", false)
	w.OK(err)
	update(`{"archived":true}`, true)
	_, err = w.Campaigns.SetCampaignEnabled(t.Context(), w.Call, "Sale", true)
	w.OK(err)
	if m, _ := w.Core.Catalog.View().CampaignByRef(w.Call.Caller.Project, "Sale"); m.Archived {
		t.Error("an enabled campaign is still archived")
	}
}

func TestDeleteDraft(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Draft", `,"draft":true`, "")
	for range 2 {
		_, err := w.Campaigns.DeleteDraft(t.Context(), w.Keyed("delete"), "Draft")
		w.OK(err)
	}
	_, err := w.Campaigns.Campaign(t.Context(), w.Call, "Draft")
	w.Wants(err, wire.KeyNotFound)

	w.TenPercent("Launched", "", "")
	_, err = w.Campaigns.DeleteDraft(t.Context(), w.Call, "Launched")
	w.Wants(err, wire.KeyInvalidCampaignParams)
	// The command of a deletion that raced with the launch.
	m, _ := w.Core.Catalog.View().CampaignByRef(w.Call.Caller.Project, "Launched")
	late := &catalog.DeleteCampaign{Project: m.Project, Campaign: m.Ordinal, DraftOnly: true}
	if _, err := w.Core.ChangeCatalog(t.Context(), &w.Call, core.OpDelete, late, late); !core.IsReevaluate(err) {
		t.Errorf("deleting a launched campaign: %v", err)
	}
}
