package offerterms

import (
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// IsPromotion reports whether c has tiers instead of vouchers.
func IsPromotion(c *catalog.Campaign) bool {
	return c != nil && c.CampaignType == wire.CampaignPromotion
}

// TierBody is a stored tier.
type TierBody struct {
	Name      string          `json:"name,omitempty"`
	Banner    string          `json:"banner,omitempty"`
	Discount  []byte          `json:"discount"` // see discount.AppendDiscount
	Metadata  json.RawMessage `json:"metadata,omitempty"`
	Hierarchy int64           `json:"hierarchy"`
	Category  string          `json:"category,omitempty"`
	Off       bool            `json:"off,omitempty"`
	Start     int64           `json:"start,omitempty"`
	End       int64           `json:"end,omitempty"`
	Schedule  json.RawMessage `json:"schedule,omitempty"`
	Limits    []catalog.Limit `json:"limits,omitempty"`
}

// RedemptionTerms returns the fields that affect redemption.
func (t TierBody) RedemptionTerms() any {
	discount := DecodedDiscount(t.Discount)
	t.Name, t.Banner, t.Category, t.Metadata, t.Discount = "", "", "", nil, nil
	return struct{ Discount, Tier any }{discount, t}
}

func DecodedDiscount(stored []byte) any {
	if d, _, err := discount.DecodeDiscount(stored); err == nil && len(stored) > 0 {
		return d.Shown()
	}
	return stored
}

// Tier is a decoded TierBody.
type Tier struct {
	TierBody
	CompiledDiscount discount.Discount
	CompiledSchedule *discount.Schedule
	Counted          []catalog.Limit // Limits plus TierCounters
}

// CountedIn returns Counted, joined with the limits of the tier's campaign.
func (t *Tier) CountedIn(c *catalog.Campaign) []catalog.Limit {
	if len(c.Limits) == 0 {
		return t.Counted
	}

	return JoinLimits(c.Limits, t.Counted)
}

// JoinLimits merges limits. Of two that share a counter, the lower one wins.
func JoinLimits(some, more []catalog.Limit) []catalog.Limit {
	out := slices.Clone(some)
	for i := range more {
		identity := string(more[i].AppendIdentity(nil))
		at := slices.IndexFunc(out, func(l catalog.Limit) bool { return string(l.AppendIdentity(nil)) == identity })
		switch {
		case at < 0:
			out = append(out, more[i])
		case more[i].Most < out[at].Most:
			out[at] = more[i]
		}
	}
	return out
}
