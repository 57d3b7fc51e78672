package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// sessionTTL returns the session's duration in milliseconds: as requested, capped by each offer's
// maximum and expiration.
func (co *checkout) sessionTTL() int64 {
	millis := co.sessionTTLMax()
	for _, p := range co.result.Applied {
		if left := min(p.Look.View.Until, p.Facts.CampaignUntil) - co.Now; left > 0 && !p.IsUnreserved() {
			millis = min(millis, left)
		}
	}

	return millis
}

// sessionTTLMax is sessionTTL without the expiration cap.
func (co *checkout) sessionTTLMax() int64 {
	requested, projectMax := co.session.requested.Millis(), domain.SessionSecondsOf(co.Project)

	switch {
	case co.session.multiCapture:
		return cmp.Or(requested, multiCaptureTTLDefault.Milliseconds())
	case requested > 0:
		return min(requested, co.shortestSessionSeconds(projectMax)*1000)
	}

	// A project that allows long payments does not thereby keep abandoned carts longer.
	return co.shortestSessionSeconds(min(projectMax, coupon.SessionSecondsDefault)) * 1000
}

// shortestSessionSeconds returns the lowest session_ttl_max of the reserved offers. fallback applies to
// those without one, except to an unlimited promotion, which a reservation withholds from no other cart.
func (co *checkout) shortestSessionSeconds(fallback int64) int64 {
	var shortest int64

	for _, p := range co.result.Applied {
		var own int64
		if p.Campaign != nil {
			own = p.Campaign.SessionSeconds
		}

		isUnlimitedPromotion := p.IsTier() && !slices.ContainsFunc(p.Usages, isBounded)
		if p.IsUnreserved() || own == 0 && isUnlimitedPromotion {
			continue
		}

		if seconds := cmp.Or(own, fallback); shortest == 0 || seconds < shortest {
			shortest = seconds
		}
	}

	return cmp.Or(shortest, fallback)
}

func isBounded(usage shard.Take) bool { return usage.Limit != pricing.CountOnly }
