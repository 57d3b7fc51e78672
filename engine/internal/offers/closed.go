package offers

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Somebody who makes a code, moves its end or enables it wants it to be redeemed. The answer says
// what still stands against that: a year that was mistyped, a campaign that is over, or uses that are all taken.

// opening are the fields of an update by which a code is to be redeemed, or for longer.
const opening = shard.SpecFrom | shard.SpecUntil | shard.SpecLimit | shard.SpecPerCustomer | shard.SpecDisabled

// closedNotices says why nobody can redeem a code now, or until when it really can be. enabled is whether it
// was just enabled: codes of a campaign that has not begun are made and changed before it is.
func (e *Offers) closedNotices(v *wire.Voucher, campaign *catalog.Campaign, enabled bool) (out []string) {
	if !v.Active {
		return nil
	}
	out = usedUp(v)
	now, end := wire.Time(e.core.Clock.UnixMilli()), wire.Time(0)
	if campaign != nil {
		end = wire.Time(campaign.End)
		if over := campaignOver(campaign, now); over != "" {
			out = append(out, over)
		}
		if enabled && !campaign.Active {
			out = append(out, "The campaign is disabled: its codes cannot be redeemed until it is enabled.")
		}
	}
	switch until := v.ExpirationDate; {
	case until != 0 && until <= now && until != end:
		out = append(out, "The code expired at "+until.String()+": it cannot be redeemed until its expiration date is extended.")
	case end > now && until > end:
		out = append(out, "The campaign ends at "+end.String()+", and this code expires with it.")
	}
	return out
}

// campaignOver says that a campaign has ended; "" where it has not.
func campaignOver(m *catalog.Campaign, now wire.Time) string {
	if m.End == 0 || wire.Time(m.End) > now {
		return ""
	}
	return "The campaign ended at " + wire.Time(m.End).String() + ": its codes cannot be redeemed until it is extended."
}
