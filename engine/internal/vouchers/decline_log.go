package vouchers

import (
	"github.com/scrip-engine/scrip/catalog"
)

// CodeTailChars is the length of the code suffix that declines show and can be searched by.
const CodeTailChars = 4

func CampaignID(v catalog.View, ordinal uint32) string {
	if c := v.Campaign(ordinal); c != nil {
		return c.ID
	}
	return ""
}
