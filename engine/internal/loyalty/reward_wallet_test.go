package loyalty

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Without it her page says that 595 points are missing where 95 more bring her into a tier that halves the price.
func TestPortalPricesUpcomingTier(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
	gives := w.TenPercent("ten", `,"type":"AUTO_UPDATE"`, "")
	reward := w.priced(fmt.Sprintf(`"parameters":{"campaign":{"id":%q}}`, gives.ID), `"parameters":{"loyalty":{"points":1200}}`)
	w.silverAndGold(fmt.Sprintf(`,"rewards":{%q:{"type":"MULTIPLY","multiplier":0.5}}`, reward))
	f := func(more int64, tier string, missing int64, want wire.WalletTierPrice) {
		t.Helper()
		w.give(card, more)
		l, err := w.Vouchers.FindMember(w.Context(), &w.Call, "", card)
		w.OK(err)
		program, err := w.loyalty.WalletProgram(w.Context(), &w.Call, &l.View)
		w.OK(err)
		var got wire.WalletTierPrice
		if ahead := program.Rewards[0].InTier; ahead != nil {
			got = *ahead
		}
		if program.Tier != tier || program.Rewards[0].Missing != missing || got != want {
			t.Errorf("she sees %+v with %+v", program, got)
		}
	}
	f(5, "", 1195, wire.WalletTierPrice{Tier: "Gold", Points: 600, ToTier: 495, Missing: 595})
	f(494, "Silver", 701, wire.WalletTierPrice{Tier: "Gold", Points: 600, ToTier: 1, Missing: 101})
	f(1, "Gold", 100, wire.WalletTierPrice{})
	f(-100, "Silver", 800, wire.WalletTierPrice{Tier: "Gold", Points: 600, ToTier: 100, Missing: 200})

	// Where the points of a period count, those that she has from before buy the reward but bring no tier.
	w.updateClub(`{"loyalty_tiers_expiration":{"qualification_type":"POINTS_IN_PERIOD","qualification_period":"MONTH","expiration_date":{"type":"END_OF_PERIOD"}}}`)
	w.Advance(32 * 24 * time.Hour)
	f(100, "Silver", 700, wire.WalletTierPrice{Tier: "Gold", Points: 600, ToTier: 400, Missing: 400})
}
