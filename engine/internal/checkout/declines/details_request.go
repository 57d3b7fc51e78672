package declines

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// notStackable explains why a request is declined when the stacking rules skip all of its codes.
const notStackable = "The stacking rules do not allow this code together with those already on the order. Change the order to replace them"

// CancelledOrderDetails returns the field and message of the decline for a cancelled order.
func (d Describer) CancelledOrderDetails() (field, details string) {
	switch {
	case d.request.Order.Status == wire.OrderCanceled:
		return "order.status", "The order is cancelled"
	case d.request.Order.SourceID != "":
		field = "order.source_id"
	default:
		field = "order.id"
	}
	return field, "The order was cancelled. If it has since been paid, update its status first"
}

// excessAmountDetails describes a reported amount that exceeds the order.
func (d Describer) excessAmountDetails(p *pricing.Verdict) (field, details string) {
	return FieldPath(d.request, p.Index) + ".given", "The amount exceeds what the preceding codes leave of the order, an item, or the unitemized remainder"
}

func (d Describer) pinDetails(p *pricing.Verdict, decline coupon.Outcome) string {
	switch v := &p.Look.View; {
	case decline == coupon.PINRequired:
		return "Send it as pin with the code"
	case d.svc.domain.IsPINLocked(v):
		return "The card is locked until " + coupon.FormatInstant(v.PINWait)
	}
	return ""
}

// pointsErrorDetails explains why PointsFit is false.
func (d Describer) pointsErrorDetails(p *pricing.Verdict) (field, details string) {
	id := p.Requested.Reward.ID
	switch {
	case !p.Look.View.InPoints():
		return "reward.points", "Points can only be spent from a loyalty card"
	case id == "":
		return "reward.points", "Specify the number of points to redeem from the loyalty card"
	}
	discount, ok := d.in.View.DocumentByRef(d.in.Project.Ordinal, catalog.DocumentReward, id)
	if !ok {
		return "reward.id", "Cannot find reward with id " + id
	}
	if reward, ok := d.svc.domain.Rewards.Of(discount); ok && reward.Coin != nil && d.in.Change != nil {
		return "reward.id", "Points cannot be spent in an order change: redeem them afterwards"
	}
	return "reward.id", "The reward is unavailable: it is not assigned to the card's program, its campaign has ended, or the card has no owner"
}

// FieldPath returns the request field of the i-th offer. The tiers of a stack have none of their own.
func FieldPath(req *wire.RedeemRequest, i int) string {
	if slices.ContainsFunc(req.Redeemables, func(r wire.Redeemable) bool { return r.Object == wire.ObjectPromotionStack }) {
		return "redeemables"
	}

	return fmt.Sprintf("redeemables[%d]", i)
}
