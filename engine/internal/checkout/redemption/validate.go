package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Validate returns the result that redeeming the request would have now. It guarantees nothing for
// later unless the request has a session, which reserves the applicable codes.
func (svc *Service) Validate(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	val := svc.newValidation(&c, req)
	defer val.Release()
	if err := val.respond(ctx, out); err != nil {
		return err
	}
	return val.completeResponse(nil, out)
}

// ValidateBorrowed is Validate for a caller that encodes the response in use and keeps no part of it.
// out points into reused memory, and is valid only until use returns.
func (svc *Service) ValidateBorrowed(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.ValidationResponse, use func() error) error {
	val := svc.newValidation(&c, req)
	defer val.Release()

	if err := val.validate(ctx); err != nil {
		val.logDecline(declinelog.Validation, err)
		return err
	}

	// The buffer is taken after the commit, so that few are in use and they stay in the CPU cache.
	b := fromPool[render.Buffer](&svc.render.Buffers)
	defer svc.render.Recycle(b)

	if err := val.render(b, out); err != nil {
		return err
	}

	if err := val.completeResponse(b, out); err != nil {
		return err
	}

	return use()
}

// completeResponse follows both the rendering and the commit. b may be nil.
func (val validation) completeResponse(b *render.Buffer, out *wire.ValidationResponse) error {
	// PARTIAL lists only the applicable codes. If there are none, keep the reasons.
	if val.partial && slices.ContainsFunc(out.Redeemables, isApplicable) {
		out.Redeemables = slices.DeleteFunc(out.Redeemables, func(v wire.RedeemableResult) bool { return !isApplicable(v) })
	}

	return val.sealToken(b, out)
}

func isApplicable(v wire.RedeemableResult) bool { return v.Status == wire.Applicable }

// ValidateVoucher is Validate in the legacy format of /vouchers/{code}/validate.
func (svc *Service) ValidateVoucher(ctx context.Context, c core.Call, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	if len(req.Redeemables) == 0 {
		named := *req
		named.Redeemables = []wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}}
		req = &named
	}
	val := svc.newValidation(&c, req)
	defer val.Release()
	var whole wire.ValidationResponse
	if err := val.respond(ctx, &whole); err != nil {
		return nil, err
	}
	out := &wire.VoucherValidation{Valid: whole.Valid, Code: code, TrackingID: wire.Nullable(whole.TrackingID),
		Order: whole.Order, Session: whole.Session, Error: whole.Redeemables[0].Result.Error,
		ApplicableTo: whole.Redeemables[0].ApplicableTo, InapplicableTo: whole.Redeemables[0].InapplicableTo}
	if out.Error != nil {
		out.Reason = out.Error.Message
	}
	if v := &val.result.Verdicts[0].Look.View; v.Found && !v.Deleted && !val.result.Verdicts[0].Check.Outcome.OfPIN() {
		voucher := svc.render.Voucher(val.View, v)
		out.Code, out.Campaign, out.CampaignID = voucher.Code, voucher.Campaign, voucher.CampaignID
		out.Discount, out.Gift, out.LoyaltyCard, out.Metadata = voucher.Discount, voucher.Gift, voucher.LoyaltyCard, voucher.Metadata
		if d, ok := val.result.Cart.DiscountOf(&val.result.Verdicts[0]); ok && out.Discount != nil {
			out.Discount = d.Shown()
		}
		out.StartDate, out.ExpirationDate = voucher.StartDate, voucher.ExpirationDate
	}
	return out, nil
}

// validation quotes a request. With a session it also reserves the applicable codes.
type validation struct{ *checkout }

func (svc *Service) newValidation(c *core.Call, req *wire.RedeemRequest) validation {
	// A reservation would recreate the erased customer of a resent order, whose payment needs none.
	if req.Session != nil && svc.needsStandIn(c, req) {
		unreserved := *req
		unreserved.Session = nil
		req = &unreserved
	}

	val := validation{svc.newCheckout(c, req)}
	val.quote = true
	return val
}

// respond runs the validation and renders its result.
func (val validation) respond(ctx context.Context, out *wire.ValidationResponse) error {
	if err := val.validate(ctx); err != nil {
		val.logDecline(declinelog.Validation, err)
		return err
	}
	return val.render(nil, out)
}

// validate runs the validation. Its result is linearizable, like a redemption's.
func (val validation) validate(ctx context.Context) error {
	if err := val.start(ctx); err != nil {
		return err
	}

	reply, err := val.run(ctx, val)

	return val.conclude(ctx, reply, err)
}

// start prepares the first attempt.
func (val validation) start(ctx context.Context) error {
	val.readOnly = val.req.Session == nil || val.assume.Simulation
	val.Call.Stale = val.Call.Stale && val.req.Session == nil
	if val.req.Past {
		return val.checkImport()
	}
	if err := val.checkOfflineSale(); err != nil {
		return err
	}
	return val.enter(ctx, val)
}

// conclude records the result of the last attempt. It blocks only if writesAfterCommit.
func (val validation) conclude(ctx context.Context, reply shard.Reply, err error) error {
	val.session.until = reply.ReservedUntil
	if err == nil {
		err = val.recordLateReservation(ctx)
	}
	if err == nil && val.session.reserves() && val.session.until == 0 { // the order has already redeemed it all
		val.session.until = val.Now + val.sessionTTL()
	}
	if err == nil && reply.Outcome == coupon.OK {
		err = val.holdCards(ctx, reply.ReservedUntil != 0)
	}
	return err
}

// writesAfterCommit reports whether another write follows the reservation.
func (val validation) writesAfterCommit() bool {
	return val.session.multiCapture || val.cardsToHold > 0
}

// begin resolves the codes and the customer. Reserving requires the right to redeem.
func (val validation) begin(context.Context) error {
	role := core.RoleUser
	if val.readOnly {
		role = core.RoleViewer
	}
	if err := val.resolve(role); err != nil {
		return err
	}
	if err := val.resolveCustomer(); err != nil {
		return err
	}
	val.boundOrderSize()
	val.prepareQueries()
	if !val.readOnly {
		val.reserve()
	}

	// Clients that predate automatic promotions may send other metadata than they redeem with.
	isPaying := val.req.Session != nil && val.req.Session.Paying
	if isPaying && val.req.Options.AutomaticPromotions {
		if err := val.checkSchemas(); err != nil {
			return err
		}
	}
	if err := val.admitLines(false); err != nil {
		return err
	}
	return val.checkStoredSize()
}

// Attempt loads and evaluates the request once.
func (val validation) Attempt(ctx context.Context) (Action, error) {
	val.isRemainder, val.cardsToHold = false, 0

	if err := val.load(ctx); err != nil {
		return 0, err
	}
	if err := val.loadEarlierRedemptions(ctx); err != nil {
		return 0, err
	}
	if err := val.checkLoaded(ctx); err != nil {
		return 0, err
	}
	if err := reloadIf(val.checkPINs(ctx)); err != nil {
		return 0, err
	}

	action, err := val.quoteInput(ctx)
	if err == nil && action != actionDecline {
		if err := val.checkOwnDiscount(); err != nil {
			return 0, err
		}

		return action, val.checkCardSale(ctx)
	}

	if err != nil || !val.pricesRemainder() || val.result.SessionLimit != nil {
		return action, err
	}

	val.isRemainder = true

	return actionReport, val.evaluateInput(ctx)
}

// pricesRemainder reports whether the request gets a total even if it is declined.
func (in *requestState) pricesRemainder() bool {
	return in.quote && !in.explains && in.req.Order != nil
}
