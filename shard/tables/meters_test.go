package tables

import (
	"math"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

func TestLifetimeKeepsCampaignAndLocation(t *testing.T) {
	t.Parallel()

	const releasedMax = 1<<publicationBits - 1

	if got := CampaignLifetime(releasedMax); got != AlwaysUntil-releasedMax {
		t.Errorf("lifetime = %d, want the released %d", got, AlwaysUntil-releasedMax)
	}

	for _, campaign := range []uint32{1, releasedMax, releasedMax + 1, CampaignsMax - 1} {
		for _, location := range []uint32{0, math.MaxUint32} {
			distance := AlwaysUntil - CampaignLifetime(campaign) + int64(location)<<publicationBits

			gotCampaign, gotLocation := campaignOfLifetime(distance), uint32(distance>>publicationBits)
			if gotCampaign != campaign || gotLocation != location || distance >= lifetimeSpan {
				t.Errorf("%#x has campaign %d at %d, want %d at %d", distance, gotCampaign, gotLocation, campaign, location)
			}
		}
	}
}

func TestMetersAreSweptAfterTheirPeriodOrCampaign(t *testing.T) {
	s := newSet(t)
	s.Campaigns.Put(Campaign{Ordinal: 1, Ended: true}, start)
	s.Campaigns.Put(Campaign{Ordinal: 2}, start)

	lifetimes := map[string]int64{"elapsed": start, "current": start + 1, "ended": CampaignLifetime(1), "running": CampaignLifetime(2)}
	for name, until := range lifetimes {
		s.Meters.Charge(hashOf(name), 1, until)
	}

	for _, s := range andRestored(t, s) {
		for range coupon.Slots/FullSweepSteps + 1 {
			s.Meters.Sweep(true)
		}

		s.Meters.Charge(hashOf("elapsed"), -1, 0)

		equal(t, "meters", s.Meters.Len(), 2)
		equal(t, "remaining usage", s.Meters.Used(hashOf("current"))+s.Meters.Used(hashOf("running")), 2)
	}
}
