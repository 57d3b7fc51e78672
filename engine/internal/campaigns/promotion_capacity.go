package campaigns

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// checkTierCapacity rejects new tiers that cannot fit beside a campaign's existing ones. The catalog
// enforces its quotas, but tiers are written in several commands, and none should be if one would fail.
func (svc *Service) checkTierCapacity(c *core.Call, m *catalog.Campaign, existing int, tiers ...wire.PromotionTierCreate) error {
	if existing+len(tiers) > tiersMax {
		return core.Fail(c, wire.KeyInvalidPayload, fmt.Sprintf("A campaign can have at most %d tiers", tiersMax))
	}

	return svc.core.CheckRoom(c, roomForTiers(m, tiers, svc.core.Clock.UnixMilli()))
}

func roomForTiers(m *catalog.Campaign, tiers []wire.PromotionTierCreate, now int64) map[catalog.Quota]int64 {
	if StateOf(m, now) == wire.StateEnded {
		return nil
	}

	needed := map[catalog.Quota]int64{}

	for i := range tiers {
		tier := &tiers[i]
		needed[catalog.QuotaDocuments] += 1 + int64(len(tier.ValidationRules))

		hasEnded := tier.ExpirationDate != 0 && int64(tier.ExpirationDate) <= now
		if m.Active && tier.Active.Or(true) && !hasEnded {
			needed[catalog.QuotaLiveTiers]++
		}
	}

	return needed
}
