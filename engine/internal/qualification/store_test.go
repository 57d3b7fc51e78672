package qualification

import (
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestStoreSelectionIsBounded(t *testing.T) {
	const lines, accepted = 500, 20

	tiers := make([]wire.PromotionOffer, 500)
	for i := range tiers {
		tiers[i].CampaignID = strconv.Itoa(i)
	}

	steps := 0
	evaluate := func(together []wire.Redeemable) (storeCombination, error) {
		steps += lines * len(together)
		applied := min(len(together), accepted)

		return storeCombination{redeemables: together, accepted: applied, discount: int64(applied)}, nil
	}

	selected, err := selectTiers(tiers, nil, lines, evaluate)
	if err != nil || len(selected) != accepted {
		t.Errorf("selected %d tiers (%v), want %d", len(selected), err, accepted)
	}

	if steps > storeStepsMax {
		t.Errorf("steps = %d, want at most %d", steps, storeStepsMax)
	}
}
