package redemption

import (
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A multi-capture reservation holds gift card balances while an order is shipped. Each capture is
// an ordinary redemption on the order, after which the shard keeps the remainder reserved.

const (
	multiCaptureTTLDefault = 7 * 24 * time.Hour
	multiCaptureTTLMax     = 30 * 24 * time.Hour
)

// loadMultiCapture sets session.multiCapture. It protects an existing reservation from public keys,
// and from replacement by a late validation of the cart.
func (ld *loader) loadMultiCapture() error {
	s := &ld.session
	if s.name.IsZero() || ld.Group == nil {
		return nil
	}
	s.multiCapture = s.requested.MultiCapture
	if s.multiCapture || ld.verified().MultiCaptureUntil(s.name) <= ld.Now {
		return nil
	}
	if s.reserves() || core.AsShopper(ld.Call) != nil {
		return core.Field(ld.Call, wire.KeyInvalidPayload, "session.key",
			"belongs to a multi-capture reservation: use another key, or set multi_capture with a server key")
	}
	s.multiCapture = true
	return nil
}

// checkCapturable validates a request that creates or captures a multi-capture reservation.
func (co *checkout) checkCapturable() error {
	switch s := &co.session; {
	case !s.multiCapture:
		return nil
	case co.req.Order == nil || wire.Unnamed(co.req.Order.SourceID):
		return core.Field(co.Call, wire.KeyInvalidPayload, "order.source_id", "is required for a multi-capture reservation")
	case !s.reserves():
		return nil
	case s.requested.Millis() > multiCaptureTTLMax.Milliseconds():
		return core.Field(co.Call, wire.KeyInvalidPayload, "session.ttl", "must not exceed 30 days")
	}
	for _, p := range co.result.Applied {
		v, field := &p.Look.View, fmt.Sprintf("redeemables[%d]", p.Index)
		if !v.IsGift || v.InPoints() {
			return core.Field(co.Call, wire.KeyNotSupported, field, "is not a gift card: redeem it before the multi-capture reservation")
		}
		// The number and dates of the captures are unknown, so their usage cannot be reserved.
		if v.Limit != tables.Unlimited || v.PerCustomer > 0 || slices.ContainsFunc(p.Limits, func(l *offerterms.Limit) bool { return l.Most != pricing.CountOnly }) {
			return core.Field(co.Call, wire.KeyNotSupported, field, "has a usage limit or budget that could decline a later capture: omit multi_capture")
		}
	}
	return nil
}
