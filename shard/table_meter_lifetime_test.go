package shard

import (
	"math"
	"testing"
)

func TestLifetimeKeepsCampaignAndLocation(t *testing.T) {
	t.Parallel()

	const releasedMax = 1<<publicationBits - 1

	if got := campaignLifetime(releasedMax); got != AlwaysUntil-releasedMax {
		t.Errorf("lifetime = %d, want the released %d", got, AlwaysUntil-releasedMax)
	}

	for _, campaign := range []uint32{1, releasedMax, releasedMax + 1, campaignsMax - 1} {
		for _, location := range []uint32{0, math.MaxUint32} {
			distance := AlwaysUntil - campaignLifetime(campaign) + int64(location)<<publicationBits

			gotCampaign, gotLocation := campaignOfLifetime(distance), uint32(distance>>publicationBits)
			if gotCampaign != campaign || gotLocation != location || distance >= lifetimeSpan {
				t.Errorf("%#x has campaign %d at %d, want %d at %d", distance, gotCampaign, gotLocation, campaign, location)
			}
		}
	}
}
