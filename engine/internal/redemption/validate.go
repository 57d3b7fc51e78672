package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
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
	val.keepApplicable(out)
	return nil
}

// ValidateBorrowed is Validate for a caller that encodes the response in use and keeps no part of it.
// out points into reused memory, and is valid only until use returns.
func (svc *Service) ValidateBorrowed(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.ValidationResponse, use func() error) error {
	val := svc.newValidation(&c, req)
	defer val.Release()

	if err := val.validate(ctx); err != nil {
		val.logDecline(refusals.Validation, err)
		return err
	}

	// The buffer is taken after the commit, so that few are in use and they stay in the CPU cache.
	b := fromPool[render.Buffer](&svc.render.Buffers)
	defer svc.render.Recycle(b)

	if err := val.render(b, out); err != nil {
		return err
	}

	val.keepApplicable(out)

	return use()
}

func (val validation) keepApplicable(out *wire.ValidationResponse) {
	// PARTIAL lists only the applicable codes. If there are none, keep the reasons.
	if val.partial && slices.ContainsFunc(out.Redeemables, isApplicable) {
		out.Redeemables = slices.DeleteFunc(out.Redeemables, func(v wire.RedeemableResult) bool { return !isApplicable(v) })
	}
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
	if v := &val.Evaluation.Parts[0].Look.View; v.Found && !v.Deleted && !val.Evaluation.Parts[0].check.Outcome.OfPIN() {
		voucher := svc.render.Voucher(val.View, v)
		out.Code, out.Campaign, out.CampaignID = voucher.Code, voucher.Campaign, voucher.CampaignID
		out.Discount, out.Gift, out.LoyaltyCard, out.Metadata = voucher.Discount, voucher.Gift, voucher.LoyaltyCard, voucher.Metadata
		if d, ok := val.Evaluation.discountOf(&val.Evaluation.Parts[0]); ok && out.Discount != nil {
			out.Discount = d.Shown()
		}
		out.StartDate, out.ExpirationDate = voucher.StartDate, voucher.ExpirationDate
	}
	return out, nil
}

// validation quotes a request. With a session it also reserves the applicable codes.
type validation struct{ *checkout }

func (svc *Service) newValidation(c *core.Call, req *wire.RedeemRequest) validation {
	val := validation{svc.newCheckout(c, req)}
	val.quote = true
	return val
}

// respond runs the validation and renders its result.
func (val validation) respond(ctx context.Context, out *wire.ValidationResponse) error {
	if err := val.validate(ctx); err != nil {
		val.logDecline(refusals.Validation, err)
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

// conclude records the result of the last attempt. It blocks only after a multi-capture reservation.
func (val validation) conclude(ctx context.Context, reply shard.Reply, err error) error {
	val.session.until = reply.ReservedUntil
	if err == nil {
		err = val.recordLateReservation(ctx)
	}
	if err == nil && val.session.reserves() && val.session.until == 0 { // the order has already redeemed it all
		val.session.until = val.Now + val.Evaluation.sessionTTL()
	}
	return err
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
	val.encodeOrder()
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
	return val.checkStoredSize()
}

// Attempt loads and evaluates the request once.
func (val validation) Attempt(ctx context.Context) (Action, error) {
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
	return val.quoteInput(ctx)
}

// render renders each code's result and the order. b may be nil.
func (val validation) render(b *render.Buffer, out *wire.ValidationResponse) error {
	ev := val.Evaluation
	*out = wire.ValidationResponse{Valid: ev.Applies(), TrackingID: val.trackingID(), AsOf: wire.Time(val.Now), StackingRules: *val.rules}

	steps := ev.steps()
	steps.UseBuffer(b)

	results := b.NewResults(len(ev.sorted))

	err := val.renderCodes(b, results, steps)
	if err != nil {
		return core.AsWire(val.Call, err)
	}

	out.Redeemables = results
	ListOmitted(out, val.Project, val.partial)

	if !out.Valid {
		return nil
	}

	if val.session.until != 0 {
		out.Session = val.session.requested.Granted(val.session.key, ev.sessionTTL(), wire.Time(val.session.until))
	}

	if len(results) == 1 && !val.automatic.enabled {
		out.Order = results[0].Order // the order after the only code
		return nil
	}

	if out.Order, err = steps.RenderFinal(); err != nil {
		return core.AsWire(val.Call, err)
	}

	val.renderOrderCustomer(out.Order)

	if val.automatic.enabled {
		ev.renderOffers(steps, out.Order)
		out.Redeemables, out.Near = orEmptyResults(out.Redeemables), ev.nearPromotions()
	}

	return nil
}

// renderCodes fills results with the result of each code.
func (val validation) renderCodes(b *render.Buffer, results []wire.RedeemableResult, steps *render.OrderSteps) error {
	ev := val.Evaluation
	check, worst := ev.Declined()
	applied, failed := 0, false

	for i, p := range ev.sorted {
		result := &results[responsePosition(ev.sorted, i)]

		switch {
		case p.check.Refuses && p.skip == "" || p == worst:
			reason := &p.check
			if !reason.Refuses {
				reason = check
			}

			decline := val.logCodeDecline(p, ev.renderDecline(p, reason))
			*result = wire.RefusedWith(p.requested.ID, ev.redactDecline(p, decline)).Of(p.object())
			failed = !val.partial
		case p.skip != "":
			*result = val.Service.Skipped(val.Call, p.requested.ID, p.skip, p.object())
		case failed:
			*result = val.Service.Skipped(val.Call, p.requested.ID, wire.SkipAfterRefusal, p.object())
		default:
			order, err := ev.renderStep(steps, applied+1)
			if err != nil {
				return err
			}

			val.renderOrderCustomer(order)
			*result = ev.renderApplicable(b, p, &steps.Steps[applied], order)
			applied++
		}
	}

	return nil
}

// renderApplicable renders the result of a code that applies, with the order after its step.
func (ev *Evaluation) renderApplicable(b *render.Buffer, p *Part, step *promo.Step, order *wire.OrderCalculated) wire.RedeemableResult {
	result := wire.RedeemableResult{
		Status: wire.Applicable, ID: p.requested.ID, Object: p.object(),
		Order: order, Result: ev.renderResult(b, p), Metadata: ev.renderMetadata(p),
	}

	switch {
	case ev.lacksShipping(p, step):
		result.Notice = noShippingLine
	case p.units.partial:
		result.Notice = someUnitsAtFullPrice
	case ev.leavesParcel(p):
		result.Notice = parcelCharged
	}

	if !p.automatic { // the adjustments show its lines
		result.ApplicableTo, result.InapplicableTo = ev.renderTargets(p, step)
	}

	return result
}

// renderMetadata returns a code's metadata in Voucherify's format. It may identify the owner, so the
// caller must be able to read codes and customers.
func (ev *Evaluation) renderMetadata(p *Part) wire.Raw {
	c := &ev.Call.Caller
	if !domain.DefaultsOf(ev.Project).VoucherifyFormat || p.object() != wire.ObjectVoucher || core.AsShopper(ev.Call) != nil || !c.May(staff.Codes, staff.Read) || !c.May(staff.Customers, staff.Read) {
		return nil
	}
	return domain.MetadataOr(p.Look.View.Metadata)
}

// renderOrderCustomer adds an existing customer to the order in Voucherify's format.
func (in *Input) renderOrderCustomer(order *wire.OrderCalculated) {
	if order != nil && domain.DefaultsOf(in.Project).VoucherifyFormat && in.Customer.ID != (coupon.ID{}) && in.Customer.Create == nil && core.AsShopper(in.Call) == nil {
		in.Service.render.SetOrderCustomer(order, in.Customer.ID)
	}
}

// ListOmitted fills in the inapplicable and skipped lists. Scrip's clients take the former to mean
// that the rest was evaluated without those codes, so they get it only with PARTIAL. Voucherify's
// always do.
func ListOmitted(out *wire.ValidationResponse, p *catalog.Project, partial bool) {
	if out.Inapplicable, out.Skipped = wire.LeftOut(out.Redeemables); !partial && !domain.DefaultsOf(p).VoucherifyFormat {
		out.Inapplicable = nil
	}
}

// trackingID returns the request's tracking ID. In Voucherify's format it defaults to the
// customer's identifier, unless it serves as the idempotency key: clients echo it, so the customer
// could redeem only once.
func (in *Input) trackingID() string {
	requested := in.req.Customer
	if in.req.TrackingID != "" || requested == nil || !domain.DefaultsOf(in.Project).VoucherifyFormat || in.Project.IdempotencySource == core.SourceTracking {
		return in.req.TrackingID
	}
	return cmp.Or(requested.SourceID, requested.ID)
}

// logCodeDecline logs a code's decline, except for simulations and cashier prompts.
func (val validation) logCodeDecline(p *Part, reason *wire.Error) *wire.Error {
	if !val.assume.Simulation && !val.isCashierPrompt(reason) {
		val.blamed = p
		val.logDecline(refusals.Validation, reason)
	}
	return reason
}

// steps returns the evaluated order.
func (ev *Evaluation) steps() *render.OrderSteps {
	s := &render.OrderSteps{HasOrder: ev.Cart.HasOrder && ev.priced == coupon.OK, Order: ev.Cart.Order, Steps: ev.ownSteps(), Before: ev.priorDeduction()}
	for i, p := range ev.chosen {
		if p.Look.View.IsGift {
			s.Pays.Add(i)
		}
	}
	if requested := ev.Order; requested != nil {
		s.Items, s.Head = ev.redactLines(requested.Items), render.OrderHeader(&ev.Cart, requested)
	}
	return s
}

// renderResult renders an applicable code's discount or payment.
func (ev *Evaluation) renderResult(b *render.Buffer, p *Part) wire.ResultDetails {
	v := &p.Look.View
	if v.IsGift {
		gift := &wire.GiftOffer{Credits: min(p.use.Gift, v.Balance-v.ReservedBalance), Balance: wire.Some(v.Balance)}
		if v.ReservedBalance != 0 {
			gift.LockedBalance = wire.Some(v.ReservedBalance)
		}
		if v.InPoints() {
			points := wire.LoyaltyCard{Points: wire.Some(gift.Credits), Balance: gift.Balance, LockedBalance: gift.LockedBalance}
			return wire.ResultDetails{LoyaltyCard: &points}
		}
		return wire.ResultDetails{Gift: gift}
	}
	if d, ok := ev.discountOf(p); ok {
		return wire.ResultDetails{Discount: b.Discount(d)}
	}
	return wire.ResultDetails{}
}
