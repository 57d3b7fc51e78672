package test

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
)

// Without it nobody of the team hears that a shop's server takes no events any more.
func TestAdminsAreNotified(t *testing.T) {
	w := newWorld(t, 1, func(c *Config) { c.ShowMails = true })
	owner := w.member("olga@shop.example", staff.Owner)
	w.access.NotifyAdmins(t.Context(), owner.Caller.Project, mails.WebhookRefused, "/console/webhooks", map[string]string{"address": "https://shop.example", "error": "no"})
	told, err := w.access.Mails(t.Context(), w.c)
	w.ok(err)
	if len(told.Data) != 1 || told.Data[0].Template != mails.WebhookRefused || told.Data[0].To == "" {
		t.Errorf("%+v for %v", told.Data, owner)
	}
}
