package node

import (
	"bytes"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
)

// codeSelector chooses the codes to retire; see shard.Shard.FindDead.
type codeSelector func(code *tables.CodeView, lastChanged int64) bool

// deadFor selects the codes that have been unredeemable for at least a delay.
func (n *Node) deadFor(delay time.Duration) codeSelector {
	ends := campaignEnds{view: n.Catalog.View(), end: tables.AlwaysUntil}
	latest := n.Clock.UnixMilli() - delay.Milliseconds()

	return func(code *tables.CodeView, lastChanged int64) bool {
		isDead := code.Deleted || isUsedUp(code) || ends.expirationOf(code) <= latest
		isSettled := delay == 0 || lastChanged <= latest

		return isDead && isSettled && !n.isTierCode(code.Code)
	}
}

// anyCode selects live codes too, so that tests revive many.
func (n *Node) anyCode(code *tables.CodeView, _ int64) bool { return !n.isTierCode(code.Code) }

// isUsedUp is false for a blank gift card, which awaits its sale.
func isUsedUp(code *tables.CodeView) bool {
	hasNoUses := code.Limit != tables.Unlimited && code.Used >= code.Limit
	isSpentCard := code.IsGift && code.Balance == 0 && code.Issued != 0

	return hasNoUses || isSpentCard
}

// campaignEnds caches the last campaign that it read, since most codes have that of their predecessor.
type campaignEnds struct {
	view     catalog.View
	campaign uint32
	end      int64
}

// expirationOf returns a code's own expiration, or else that of its campaign, or tables.AlwaysUntil.
func (c *campaignEnds) expirationOf(code *tables.CodeView) int64 {
	if code.Mask&tables.SpecUntil != 0 {
		return code.Until
	}

	if code.Campaign != c.campaign {
		c.campaign, c.end = code.Campaign, tables.AlwaysUntil

		// With an earlier end, gift cards outlive the campaign.
		if campaign := c.view.Campaign(code.Campaign); campaign != nil && campaign.End != 0 && campaign.EarlierEnd == nil {
			c.end = campaign.End
		}
	}

	return c.end
}

// isTierCode reports whether a code is the hidden counter of a promotion. Those stay, so that pricing
// never needs the index of retired codes.
func (n *Node) isTierCode(text []byte) bool {
	if !bytes.HasPrefix(text, []byte(coupon.PrefixTier)) {
		return false
	}

	_, isTier := n.Secret.ParseCatalogID(coupon.PrefixTier, string(text))

	return isTier
}
