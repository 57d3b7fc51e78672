package redemption

import (
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Per-identifier limits normalize phone numbers and email addresses like those of customers, so
// that respelling one does not evade the limit.

func normalizeIdentifier(p *catalog.Project, typed string) string {
	if phone := coupon.PhoneName(typed); phone != "" {
		return phone
	}
	if mail := coupon.EmailName(typed, p.EmailIdentity == domain.EmailMailbox); mail != "" {
		return mail
	}
	return typed
}

// subtractLegacyUsage reduces a limit by the usage that older releases counted under the unnormalized text.
// That counter no longer grows.
func (ld *loader) subtractLegacyUsage(p *loadedCode, l *catalog.Limit, zone *time.Location, subject, typed string) *catalog.Limit {
	if typed == subject {
		return l
	}
	v := &p.Look.View
	take := ld.Service.domain.UsageFor(offerterms.LimitAt(l, ld.Now, zone), v, typed)
	used := ld.verified().LookTakes(nil, v.Campaign, []shard.Take{take}, coupon.ID{}, coupon.Hash{})[0].Used
	if used == 0 {
		return l
	}
	less := *l
	less.Most = max(l.Most-used, 0)
	return &less
}
