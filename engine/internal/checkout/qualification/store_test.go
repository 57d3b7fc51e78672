package qualification_test

import (
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/wire"
)

func TestStoreSelectionIsBounded(t *testing.T) {
	const lines, accepted = 500, 20

	tiers := make([]wire.PromotionOffer, 500)
	for i := range tiers {
		tiers[i].CampaignID = strconv.Itoa(i)
	}

	steps := 0
	evaluate := func(together []wire.Redeemable) (qualification.StoreCombination, error) {
		steps += lines * len(together)
		applied := min(len(together), accepted)

		return qualification.StoreCombination{Redeemables: together, Accepted: applied, Discount: int64(applied)}, nil
	}

	selected, err := qualification.SelectTiers(tiers, nil, lines, evaluate)
	if err != nil || len(selected) != accepted {
		t.Errorf("selected %d tiers (%v), want %d", len(selected), err, accepted)
	}

	if steps > qualification.StoreStepsMax {
		t.Errorf("steps = %d, want at most %d", steps, qualification.StoreStepsMax)
	}
}
