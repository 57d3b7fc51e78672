package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a customer reads "Q1 win-back B", or a name in a language that she has not asked for.
func TestCustomersReadACampaignInTheirLanguage(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Q1", `,"display_name":"Welcome","display_names":{"DE":"Willkommen","pt-br":"Bem-vindo","fr":" "}`, "")
	reads := func(want string) {
		t.Helper()
		m, _ := w.Core.Catalog.View().CampaignByRef(w.Call.Caller.Project, "Q1")
		var got []string
		for _, languages := range []string{"", "de-AT", "fr, pt-BR;q=0.5"} {
			got = append(got, domain.DisplayName(&core.Call{Languages: languages}, m))
		}
		if strings.Join(got, "|") != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	update := func(body string) error {
		var req wire.CampaignUpdate
		w.OK(wire.Decode([]byte(body), &req))
		_, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "Q1", &req)
		return err
	}
	reads("Welcome|Willkommen|Bem-vindo")
	w.OK(update(`{"description":"other"}`))
	w.reopen()
	reads("Welcome|Willkommen|Bem-vindo")
	for _, bad := range []string{`{"display_names":{"German!":"a"}}`, `{"display_names":{"de":1}}`, `{"display_name":"` + strings.Repeat("ä", 101) + `"}`, `{"display_names":{"de":"` + strings.Repeat("ä", 101) + `"}}`} {
		if err := update(bad); !core.IsKey(err, wire.KeyInvalidPayload) {
			t.Errorf("%s: %v", bad, err)
		}
	}
	w.OK(update(`{"display_names":{"fr":"Bienvenue"}}`))
	reads("Welcome|Welcome|Bienvenue")
	w.OK(update(`{"display_name":null,"display_names":null}`))
	reads("||")
}
