package access

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// withFreeCode makes a campaign of whose codes somebody can ask for a file.
func (c *crew) withFreeCode() *wire.FileRequest {
	c.Helper()
	c.TenPercent("Club", "", `,"redemption":{"quantity":1}`)
	c.Add("Club", "CLUB-1", `{}`)
	return &wire.FileRequest{CampaignID: "Club"}
}

// Without it a request waits until somebody happens to look, or who cannot decide is asked to.
func TestRequesterAndApproverAreEmailed(t *testing.T) {
	p := new(post)
	w := newCrew(t, p.config)
	olga := w.owner()
	ravi := w.as(w.invited(olga, "ravi@shop.example", "admin"))
	w.invited(olga, "sam@shop.example", "support")
	file := w.withFreeCode()
	apiErr := func(subject string) (to []string) {
		t.Helper()
		w.waits("all mails are sent", func() bool { return w.queued() == 0 })
		sent, _ := p.all()
		for _, m := range slices.DeleteFunc(sent, func(m mails.Message) bool { return !strings.HasSuffix(m.Subject, subject) }) {
			if to = append(to, m.To); !strings.Contains(m.Text, "Regarding: Club") || !strings.Contains(m.Text, "https://shop.example/codes/console/requests") {
				t.Errorf("%+v", m)
			}
		}
		return to
	}

	var asked *wire.Request
	for range 2 { // the second is a retry
		var err error
		asked, err = w.access.AskForFile(w.ctx, ravi, file)
		w.OK(err)
	}
	if to := apiErr("approval requested"); !slices.Equal(to, []string{"olga@shop.example"}) {
		t.Errorf("asked to decide: %v", to)
	}
	_, err := w.access.DeclineRequest(w.ctx, w.as(olga), asked.ID, &wire.RequestDecline{Reason: "not before May"})
	w.OK(err)
	if to := apiErr("your request was reviewed"); !slices.Equal(to, []string{"ravi@shop.example"}) {
		t.Errorf("told of the answer: %v", to)
	}
}
