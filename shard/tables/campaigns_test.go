package tables

import (
	"math"
	"testing"

	"github.com/scrip-engine/scrip/internal/journal"
)

func TestCampaignFencesAndSaturatedCountersNeverDecrease(t *testing.T) {
	s := newSet(t)
	s.Campaigns.Put(Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5}, start)
	s.Campaigns.RaiseCampaignFence(1, 4)
	s.Campaigns.RaiseProjectFence(1, 3)
	s.Campaigns.RaiseProjectFence(1, 2)

	s.Campaigns.CountRedeemed(1, 1, math.MaxInt64-1, 30)
	s.Campaigns.CountRedeemed(1, 1, 2, 0)
	s.Campaigns.CountRefunded(1, 1, 2, 10)

	for _, s := range andRestored(t, s) {
		equal(t, "campaign fence", s.Campaigns.Fence(1, 1), 5)
		equal(t, "project fence", s.Campaigns.Fence(1, 0), 3)
		equal(t, "uses", s.Campaigns.Counted(1, journal.MeasureUses), 1)
		equal(t, "credits", s.Campaigns.Counted(1, journal.MeasureCredits), 20)
		equal(t, "discounts", s.Campaigns.Counted(1, journal.MeasureDiscount), math.MaxInt64)
	}
}
