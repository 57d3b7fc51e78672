package qualification

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// leaveToSelection removes the tiers of automatic campaigns, which the sale's validation selects
// itself.
func leaveToSelection(q Qualifier, out *wire.PromotionValidation) {

	eligible := len(out.Promotions)

	out.Promotions = slices.DeleteFunc(out.Promotions, func(offer wire.PromotionOffer) bool {
		campaign, exists := q.View.CampaignByRef(q.Project.Ordinal, offer.CampaignID)
		return exists && campaign.Automatic
	})

	out.AutomaticPromotions = len(out.Promotions) < eligible
}
