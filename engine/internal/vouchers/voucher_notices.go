package vouchers

import (
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The response to creating, extending or enabling a code warns if it still cannot be redeemed, for
// example because of a mistyped year.

// redeemabilityFields are the fields whose update triggers those warnings.
const redeemabilityFields = tables.SpecFrom | tables.SpecUntil | tables.SpecLimit | tables.SpecPerCustomer | tables.SpecDisabled

// unredeemableNotices explains why a code cannot be redeemed or will expire early. A disabled campaign is
// mentioned only if the code was just enabled, because codes are often prepared before launch.
func (svc *Service) unredeemableNotices(v *wire.Voucher, campaign *catalog.Campaign, enabled bool) (out []string) {
	if !v.Active {
		return nil
	}
	out = exhaustedNotices(v)
	now, end := wire.Time(svc.core.Clock.UnixMilli()), wire.Time(0)
	if campaign != nil {
		if outlives := v.Gift != nil && v.ExpirationDate != wire.Time(campaign.End); !outlives {
			end = wire.Time(campaign.End)
		}
		if endedNotice := CampaignEndedNotice(campaign, now); endedNotice != "" && end != 0 {
			out = append(out, endedNotice)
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

func CampaignEndedNotice(m *catalog.Campaign, now wire.Time) string {
	if m.End == 0 || wire.Time(m.End) > now {
		return ""
	}
	if m.Voucher.Type == wire.VoucherGift {
		return "The campaign ended at " + wire.Time(m.End).String() + ": its cards cannot be sold, and those that expire with it cannot be redeemed."
	}
	return "The campaign ended at " + wire.Time(m.End).String() + ": its codes cannot be redeemed until it is extended."
}
