package publications

import (
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// setLifetime checks that the campaign is active and computes the codes' lifetime in its time zone.
func (pub *Request) setLifetime() error {
	c := pub.campaign
	if c == nil {
		return nil
	}
	now := pub.Group.State.Now()
	switch {
	case !c.Active:
		return core.Declined(pub.Call, coupon.VoucherDisabled, "The campaign is disabled")
	case c.End != 0 && now >= c.End:
		return core.Declined(pub.Call, coupon.VoucherExpired, "The campaign ended at "+coupon.FormatInstant(c.End))
	case c.PublishedFor == "":
		return nil
	}
	span, err := discount.ReadSpan("activity_duration_after_publishing", c.PublishedFor)
	if err != nil {
		return core.AsWire(pub.Call, err)
	}
	at := max(now, pub.Service.core.Clock.UnixMilli())
	pub.body.Lasts = span.After(time.UnixMilli(at).In(pub.Service.domain.ZoneOf(pub.Project, c)), 1).UnixMilli() - at
	return nil
}

// openPool selects the pool of free codes not reserved for exports.
func (pub *Request) openPool(reserved shard.Spans) {
	pub.reserved, pub.pool = reserved, pub.Service.domain.CodePools.Of(pub.Group, pub.campaign.Ordinal, pub.body.Shared, reserved)
}

// checkReserved rechecks export reservations in v, the view whose index the shard fences. retry means
// that new candidates are needed.
func (pub *Request) checkReserved(v catalog.View) (retry bool, err error) {
	switch reserved := pub.Service.domain.ReservedSpans(v, pub.campaign); {
	case pub.pool == nil && reserved.Has(pub.issued):
		return false, core.Fail(pub.Call, wire.KeyNoVoucherSuitableForPublishing, "The code is reserved for an export")
	case pub.pool != nil && !slices.Equal(reserved, pub.reserved):
		pub.releaseCandidates()
		pub.openPool(reserved)
		return true, nil
	}
	return false, nil
}
