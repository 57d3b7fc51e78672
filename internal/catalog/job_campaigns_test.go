package catalog

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Without this an import leaves campaigns behind whose codes nobody makes, or a retry makes them twice.
func TestJobCreatesItsCampaigns(t *testing.T) {
	m := newShop(t)
	put := &PutJob{Project: 1, Campaigns: []CreateCampaign{*newCampaign("a"), *newCampaign("b")}, NewJob: newJob("IMPORT")}
	first := m.as(keyed(1, 7), put)
	if first.Outcome != coupon.OK {
		t.Fatal(first.Outcome)
	}
	v := m.c.View()
	a, _ := v.CampaignByRef(1, "a")
	b, _ := v.CampaignByRef(1, "b")
	if a == nil || b == nil || a.ID == b.ID {
		t.Fatalf("%+v, %+v", a, b)
	}
	if byID, ok := v.CampaignByRef(1, b.ID); !ok || byID != b {
		t.Error("not found by its id")
	}
	if made := v.Job(first.Job).Made; len(made) != 2 || made[0] != a.Ordinal || made[1] != b.Ordinal {
		t.Errorf("made %v", made)
	}
	if again := m.as(keyed(1, 7), put); !again.Replayed || again.JobID != first.JobID {
		t.Errorf("%+v, want %+v", again, first)
	}
	// One name that is taken refuses all.
	m.wants(coupon.DuplicateFound, header(), &PutJob{Project: 1, Campaigns: []CreateCampaign{*newCampaign("c"), *newCampaign("a")}, NewJob: newJob("IMPORT")})
	if _, there := m.c.View().CampaignByRef(1, "c"); there {
		t.Error("a refused job made a campaign")
	}
	other := *newCampaign("d")
	other.Project = 2
	if _, err := Encode(Header{}, &PutJob{Project: 1, Campaigns: []CreateCampaign{other}, NewJob: newJob("IMPORT")}); err == nil {
		t.Error("a campaign of another project")
	}
}
