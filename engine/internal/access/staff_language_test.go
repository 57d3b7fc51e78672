package access

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a colleague who uses the console in German gets her mails in English, or in the language of who caused them.
func TestMailsToTheTeamAreInTheLanguageOfTheReader(t *testing.T) {
	w := newCrew(t, func(c *config) { c.ShowMails = true })
	first := w.owner()
	olga, ravi := w.as(first), w.as(w.invited(first, "ravi@shop.example", "admin"))
	audited := w.audit(olga, queries.AuditQuery{})
	w.Wants(w.access.SetStaffLanguage(w.ctx, olga, &wire.StaffLanguage{Language: "de,en"}), wire.KeyInvalidPayload)
	w.OK(w.access.SetStaffLanguage(w.ctx, olga, &wire.StaffLanguage{Language: "de"}))
	w.OK(w.access.SetStaffLanguage(w.ctx, ravi, &wire.StaffLanguage{Language: "en"}))
	if now := w.audit(olga, queries.AuditQuery{}); !slices.Equal(now, audited) {
		t.Errorf("the audit log shows who reads what: %v", now)
	}
	seen := map[string]bool{}
	f := func(err error, want string) {
		t.Helper()
		w.OK(err)
		all, err := w.access.Mails(w.ctx, olga)
		w.OK(err)
		var got []string
		for _, m := range all.Data {
			if !seen[m.ID] {
				seen[m.ID], got = true, append(got, strings.TrimSuffix(m.To, "shop.example")+m.Language)
			}
		}
		if slices.Sort(got); strings.Join(got, " ") != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
	f(nil, "ravi@en") // his invitation

	asked, err := w.access.AskForFile(w.ctx, ravi, w.withFreeCode())
	f(err, "olga@de")
	w.access.NotifyAdmins(w.ctx, w.access.teamProject(), mails.WebhookRefused, "/console/webhooks", map[string]string{})
	f(nil, "olga@de ravi@en")
	_, err = w.access.InviteStaff(w.ctx, olga, &wire.StaffMemberCreate{Email: "mia@shop.example", Role: "marketer"})
	f(err, "mia@de")
	_, err = w.access.LinkStaff(w.ctx, olga, "ravi@shop.example")
	f(err, "ravi@en")
	w.OK(w.access.SetStaffLanguage(w.ctx, ravi, &wire.StaffLanguage{Language: "de-AT"}))
	_, err = w.access.DeclineRequest(w.ctx, olga, asked.ID, &wire.RequestDecline{Reason: "not before May"})
	f(err, "ravi@de")
}
