package domain

import (
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// CampaignEndOf returns the time at which a code expires through its campaign, or tables.AlwaysUntil.
// The campaign may be nil.
//
// Gift cards hold customers' money, so a card's own date overrides the campaign's, and a card that was
// paid for keeps the date that it had before the campaign's end was brought forward.
func CampaignEndOf(code *tables.CodeView, campaign *catalog.Campaign) int64 {
	if campaign == nil || campaign.End == 0 {
		return tables.AlwaysUntil
	}

	if !HoldsMoney(code) {
		return campaign.End
	}

	if code.Mask&tables.SpecUntil != 0 {
		return tables.AlwaysUntil
	}

	earlier, origin := campaign.EarlierEnd, code.Mask.Origin()
	wasPaidFor := origin == journal.OriginSold || origin == journal.OriginBrought

	switch {
	case earlier == nil || code.Created > earlier.Changed || !wasPaidFor:
		return campaign.End
	case earlier.End == 0:
		return tables.AlwaysUntil
	}

	return max(earlier.End, campaign.End)
}

// CodeExpiry returns the time at which a code expires, or tables.AlwaysUntil. The campaign may be nil.
func CodeExpiry(code *tables.CodeView, campaign *catalog.Campaign) int64 {
	return min(code.Until, CampaignEndOf(code, campaign))
}

// HoldsMoney reports whether a code is a gift card, as opposed to a discount or a loyalty card.
func HoldsMoney(code *tables.CodeView) bool { return code.IsGift && !code.InPoints() }
