package handout

import (
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// lasts checks that the campaign is active and computes the codes' lifetime in its time zone.
func (n *Publishing) lasts() error {
	c := n.campaign
	if c == nil {
		return nil
	}
	now := n.Group.State.Now()
	switch {
	case !c.Active:
		return core.Refused(n.C, coupon.VoucherDisabled, "The campaign is disabled")
	case c.End != 0 && now >= c.End:
		return core.Refused(n.C, coupon.VoucherExpired, "The campaign ended at "+coupon.FormatInstant(c.End))
	case c.PublishedFor == "":
		return nil
	}
	span, err := promo.ReadSpan("activity_duration_after_publishing", c.PublishedFor)
	if err != nil {
		return core.AsWire(n.C, err)
	}
	at := max(now, n.E.core.Clock.UnixMilli())
	n.body.Lasts = span.After(time.UnixMilli(at).In(n.E.offers.ZoneOf(n.P, c)), 1).UnixMilli() - at
	return nil
}

// openPool selects the pool of free codes not reserved for exports.
func (n *Publishing) openPool(kept shard.Spans) {
	n.kept, n.pool = kept, n.E.offers.CodePools.Of(n.Group, n.campaign.Ordinal, n.body.Shared, kept)
}

// leaveKept rechecks export reservations in v, the view whose index the shard fences. again means
// that new candidates are needed.
func (n *Publishing) leaveKept(v catalog.View) (again bool, err error) {
	switch kept := n.E.offers.KeptSpans(v, n.campaign); {
	case n.pool == nil && kept.Has(n.issued):
		return false, core.Fail(n.C, wire.KeyNoVoucherSuitableForPublishing, "The code is reserved for an export")
	case n.pool != nil && !slices.Equal(kept, n.kept):
		n.letGo()
		n.openPool(kept)
		return true, nil
	}
	return false, nil
}
