package redemption

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An offline sale is made while Scrip is unavailable and reported later. It is redeemed in PARTIAL
// mode, so no limit is exceeded (P2). There are three differences: a discount deducts the reported
// amount, a card pays up to its balance, and the excess is recorded for review.

// redeemOffline records a report. late is nil unless the report is that of a quote.
func (svc *Service) redeemOffline(ctx context.Context, c *core.Call, req *wire.RedeemRequest, late *latePayment, out *wire.RedeemResponse) error {
	again, err := svc.reportOfflineSale(ctx, c, req, late, out, true)
	if again {
		_, err = svc.reportOfflineSale(ctx, c, req, late, out, false)
	}
	if err == nil && len(out.Redemptions) == 0 {
		err = svc.releaseOfflineSession(ctx, c, req)
	}
	return err
}

// releaseOfflineSession ends the session of a sale that redeemed nothing.
func (svc *Service) releaseOfflineSession(ctx context.Context, c *core.Call, req *wire.RedeemRequest) error {
	if req.Session == nil || req.Session.Key == "" {
		return nil
	}
	own := *c
	own.Key = "" // the key belongs to the sale
	return svc.EndSession(ctx, own, req.Session.Key)
}

// reportOfflineSale redeems what it can and records the rest. again is set if it redeemed nothing and added
// entries: a concurrent duplicate may have redeemed without seeing them, which a second call
// detects.
func (svc *Service) reportOfflineSale(ctx context.Context, c *core.Call, req *wire.RedeemRequest, late *latePayment, out *wire.RedeemResponse, first bool) (again bool, err error) {
	r := svc.NewRedemption(c, req)
	defer r.Release()
	if r.late = late; late != nil {
		r.paidQuote = late.paidQuote
	}
	reply, err := r.runOffline(ctx)
	if err == errOrderRedeemed {
		return false, err
	}
	if redeemedNothing := err == nil && !reply.Replayed && len(r.result.Applied) == 0; redeemedNothing && first {
		r.countDecline()
	}
	if err != nil || reply.Outcome == coupon.OK {
		err = r.finish(nil, &reply, err, out)
	} else {
		*out = wire.RedeemResponse{Redemptions: []wire.Redemption{}}
		out.Inapplicable, out.Skipped, err = r.Service.decodeOmitted(c, &journal.Record{Details: r.appendOmitted(nil)})
	}
	if err != nil {
		return false, err
	}
	added, err := r.listOverLimit(ctx, req, &reply, out)
	if err == nil && reply.Outcome != coupon.OK {
		if added && first {
			return true, nil
		}
		err = r.writeOverLimit(ctx)
	}
	if err == nil {
		err = r.markPaid(ctx, &reply)
		r.renderPayment(out)
	}
	return false, err
}

// listOverLimit is recordOverLimit for a report that has been decided.
func (r *Redemption) listOverLimit(ctx context.Context, report *wire.RedeemRequest, reply *shard.Reply, out *wire.RedeemResponse) (added bool, err error) {
	sale := offlineSale{sourceID: report.Order.SourceID, currency: r.orderCurrencyCode(), redeemables: report.Redeemables, at: report.CreatedAt}
	if sale.excess, err = r.excessAfter(reply); err != nil {
		return false, err
	}

	return r.Service.recordOverLimit(ctx, r.Call, &sale, out)
}

// countDecline logs and counts why a report redeemed nothing. The caller does not get it as an error.
func (r *Redemption) countDecline() {
	var check *shard.Check

	if check, r.blamed = r.result.DeclineOfOffers(); r.blamed != nil {
		_ = r.failed(r.Describer().Decline(r.blamed, check))
	}
}

// excessAfter returns the over-limit discounts of the order after a report.
func (r *Redemption) excessAfter(reply *shard.Reply) ([]shard.Excess, error) {
	all := r.priorOrder.order.Excess()
	if reply.Outcome != coupon.OK {
		return all, nil
	}

	var rec journal.Record
	if found, err := domain.Record(r.Group, reply.Seq, &rec); !found {
		return nil, core.AfterCommit(r.Call, domain.HistoryError(r.Call, err))
	}

	return orderstate.RestateExcess(all, &rec), nil
}

// runOffline decides the sale. A declined reply with a nil error means that it has no record.
func (r *Redemption) runOffline(ctx context.Context) (reply shard.Reply, err error) {
	if err := r.Begin(ctx); err != nil {
		return reply, err
	}
	reply, err = r.run(ctx, r)
	if err == nil && reply.Outcome != coupon.OK {
		if check, _ := r.result.OfflineSaleDecline(); check == nil {
			return reply, nil
		}
	}
	return reply, r.declineError(&reply, err)
}

// CheckOfflineChange authorizes an offline order change. It must precede replay.
func (svc *Service) CheckOfflineChange(c *core.Call, req *wire.OrderChange) error {
	switch {
	case !req.Sold && len(req.Redeemables.Value) > wire.RedeemablesMax:
		return core.Field(c, wire.KeyInvalidPayload, "redeemables", fmt.Sprintf("has more than %d elements", wire.RedeemablesMax))
	case !req.Sold:
		return nil
	case !req.Redeemables.Set:
		return core.Field(c, wire.KeyInvalidPayload, "redeemables", "must specify each code's amount for a completed order change")
	case req.Dry:
		return errOfflineDryRun(c)
	}
	return authorizeOfflineSale(c)
}

func authorizeOfflineSale(c *core.Call) error {
	if core.AsShopper(c) != nil || !c.Caller.May(staff.Sold, staff.Change) {
		return core.Field(c, wire.KeyForbidden, "sold", c.Caller.Staff.Named()+" cannot report offline sales without the scope "+staff.Sold.String())
	}
	return nil
}

func errOfflineDryRun(c *core.Call) error {
	return core.Field(c, wire.KeyNotSupported, "sold", "A completed sale cannot be validated or dry-run. Omit sold to test a redemption")
}

// checkOfflineSale authorizes an offline sale and validates its amounts.
func (ld *loader) checkOfflineSale() error {
	c, req := ld.Call, ld.req
	if !req.Sold {
		if i := slices.IndexFunc(req.Redeemables, func(redeemable wire.Redeemable) bool { return redeemable.Given != nil }); i >= 0 {
			return core.Field(c, wire.KeyInvalidPayload, fmt.Sprintf("redeemables[%d].given", i), "is only allowed with sold: otherwise Scrip calculates the discount")
		}
		return nil
	}
	switch {
	case ld.quote || ld.assume.Simulation:
		return errOfflineDryRun(c)
	case req.Past:
		return core.Field(c, wire.KeyInvalidPayload, "sold", "cannot be combined with past")
	case req.Order == nil || wire.Unnamed(req.Order.SourceID):
		return core.Field(c, wire.KeyInvalidPayload, "order.source_id", "must identify the sold order, so that it is recorded only once")
	}
	if err := authorizeOfflineSale(c); err != nil && ld.late == nil { // admitQuote has authorized a late payment
		return err
	}
	if err := checkOfflineCount(c, req.Redeemables); err != nil {
		return err
	}
	for i := range req.Redeemables {
		field, redeemable := fmt.Sprintf("redeemables[%d].", i), &req.Redeemables[i]

		var err error
		if redeemable.Reward == (wire.RewardUse{}) {
			err = checkReportedAmount(c, field, redeemable, len(req.Order.Items))
		} else {
			err = ld.checkReportedPoints(field, redeemable)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// checkReportedPoints validates an entry with a reward, which only the report of a quote has.
func (ld *loader) checkReportedPoints(field string, redeemable *wire.Redeemable) error {
	switch {
	case ld.late == nil:
		return core.Field(ld.Call, wire.KeyNotSupported, field+"reward", "A completed sale states what points paid in gift.credits. To buy a reward, send the quote, or redeem it without sold")
	case money.CheckAmount(redeemable.Reward.Points.Value) != nil:
		return core.Field(ld.Call, wire.KeyInvalidPayload, "quote.offers", "is outside the allowed range for amounts")
	}

	return nil
}

// checkReportedAmount validates the reported amounts of one code. field is its path.
func checkReportedAmount(c *core.Call, field string, redeemable *wire.Redeemable, lines int) error {
	given := redeemable.Given
	switch {
	case redeemable.Object == wire.ObjectPromotionStack:
		return core.Field(c, wire.KeyNotSupported, field+"object", "A completed sale must list each tier of a stack with its discount")
	case given == nil && !redeemable.Gift.Credits.Set:
		return core.Field(c, wire.KeyInvalidPayload, field+"given", "must specify the discount; for a card payment, use gift.credits")
	case money.CheckAmount(reportedAmount(redeemable)) != nil || redeemable.Gift.Credits == wire.Some[int64](0):
		return core.Field(c, wire.KeyInvalidPayload, field+"given", "is outside the allowed range for amounts; omit cards that paid nothing")
	case given == nil:
		return nil
	case given.Amount != reportedAmount(redeemable):
		return core.Field(c, wire.KeyInvalidPayload, field+"given.amount", "does not match gift.credits")
	case len(given.Items) != 0 && len(given.Items) != lines:
		return core.Field(c, wire.KeyInvalidPayload, field+"given.items", fmt.Sprintf("must have a number for each of the %d items of the order", lines))
	}
	rest := given.Amount
	for _, off := range given.Items {
		if rest -= off; off < 0 || rest < 0 {
			return core.Field(c, wire.KeyInvalidPayload, field+"given.items", "must be parts of given.amount")
		}
	}
	return checkSparseShares(c, field, given, lines)
}

// reportedAmount returns the reported discount or card payment.
func reportedAmount(redeemable *wire.Redeemable) int64 {
	if credits, ok := redeemable.Gift.Credits.Get(); ok {
		return credits
	}

	if redeemable.Given == nil {
		return 0
	}

	return redeemable.Given.Amount
}
