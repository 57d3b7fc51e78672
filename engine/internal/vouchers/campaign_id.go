package vouchers

import (
	"github.com/scrip-engine/scrip/internal/catalog"
)

// CampaignID returns the ID of the campaign with this ordinal, or "" if there is none.
func CampaignID(v catalog.View, ordinal uint32) string {
	if c := v.Campaign(ordinal); c != nil {
		return c.ID
	}
	return ""
}
