package catalog

import (
	"encoding/hex"
	"strconv"
	"testing"
)

// limitsOf returns n limits, no two of which are one.
func limitsOf(n int) (out []Limit) {
	for i := range n {
		out = append(out, Limit{Scope: strconv.Itoa(i), Measure: "m", Most: 1})
	}
	return out
}

// Without this a new version would look for what was taken under another name, and
// every limit would begin again. And two limits that run together when their words
// are put side by side would count as one.
func TestIdentityOfLimits(t *testing.T) {
	is := func(l Limit, want string) {
		t.Helper()
		if got := hex.EncodeToString(l.AppendIdentity(nil)); got != want {
			t.Errorf("%+v: %s, want %s", l, got, want)
		}
	}
	is(Limit{Scope: "per_code", Measure: "redemptions", Most: 1}, "087065725f636f646500000b726564656d7074696f6e73")
	is(Limit{Scope: "per_code", Measure: "redemptions", Most: 2}, "087065725f636f646500000b726564656d7074696f6e73")
	is(Limit{Scope: "a", Identifier: "b", Period: "c", Measure: "d"}, "0161016201630164")
	is(Limit{Scope: "a", Identifier: "bc", Measure: "d"}, "016102626300"+"0164")
}

// Without this a limit of a campaign that is gone would be kept for ever, and one
// that somebody edits would lose the others.
func TestLimitsAreReplacedAsAWhole(t *testing.T) {
	m := newShop(t)
	b := newCampaign("summer")
	b.Limits, b.TimeZone, b.SessionSeconds = limitsOf(LimitsMax), "Asia/Tokyo", 60
	ordinal := m.ok(b).Ordinal
	is := func(limits int, zone string, seconds int64) {
		t.Helper()
		c := m.c.View().Campaign(ordinal)
		if len(c.Limits) != limits || c.TimeZone != zone || c.SessionSeconds != seconds {
			t.Errorf("got %+v", c)
		}
	}
	is(LimitsMax, "Asia/Tokyo", 60)
	m.ok(&UpdateCampaign{Project: 1, Campaign: ordinal, Limits: Set(limitsOf(1))})
	is(1, "Asia/Tokyo", 60)
	m.ok(&UpdateCampaign{Project: 1, Campaign: ordinal, TimeZone: Clear[string](), SessionSeconds: Set[int64](5)})
	is(1, "", 5)
	m.ok(&DeleteCampaign{Project: 1, Campaign: ordinal})
	is(0, "", 5)
}
