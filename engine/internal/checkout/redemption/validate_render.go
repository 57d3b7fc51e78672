package redemption

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/wire"
)

// render renders each code's result and the order. b may be nil.
func (val validation) render(b *render.Buffer, out *wire.ValidationResponse) error {
	ev := val.result
	*out = wire.ValidationResponse{Valid: ev.Applies() && !val.isRemainder, TrackingID: val.trackingID(), AsOf: wire.Time(val.Now), StackingRules: *val.rules.StackingRules}

	steps := val.steps()
	steps.UseBuffer(b)

	results := b.NewResults(len(ev.Sequence))

	err := val.renderCodes(b, results, steps)
	if err != nil {
		return core.AsWire(val.Call, err)
	}

	out.Redeemables = results
	ListOmitted(out, val.Project, val.partial)

	if !out.Valid && !val.isRemainder {
		return nil
	}

	val.draftToken(out.Valid)

	if out.Valid && val.session.until != 0 {
		out.Session = val.session.requested.Granted(val.session.key, val.sessionTTL(), wire.Time(val.session.until))
	}

	if out.Valid && len(results) == 1 && !val.automatic.enabled {
		out.Order = results[0].Order // the order after the only code
		return nil
	}

	if steps.HasOrder {
		result, outcome := ev.Cart.OwnResult()
		if outcome != coupon.OK {
			return core.AsWire(val.Call, render.ErrSteps)
		}

		out.Order = steps.RenderResult(result)
	}

	val.renderOrderCustomer(out.Order)

	if val.automatic.enabled {
		val.renderOffers(steps, out.Order)
		out.Redeemables, out.Near = orEmptyResults(out.Redeemables), val.Describer().NearPromotions()
	}

	return nil
}

// renderCodes fills results with the result of each code.
func (val validation) renderCodes(b *render.Buffer, results []wire.RedeemableResult, steps *render.OrderSteps) error {
	ev := val.result
	check, worst := ev.Declined()
	applied, failed := 0, false

	for i, p := range ev.Sequence {
		result := &results[pricing.ResponsePosition(ev.Sequence, i)]

		switch {
		case p.Check.Refuses && p.Skip == "" || p == worst:
			reason := &p.Check
			if !reason.Refuses {
				reason = check
			}

			decline := val.logCodeDecline(p, val.Describer().Decline(p, reason))
			*result = wire.RefusedWith(p.Requested.ID, val.redactDecline(p, decline)).Of(p.Object())
			failed = !ev.Input.Partial
		case p.Skip != "":
			*result = val.Service.Declines.Skipped(val.Call, p.Requested.ID, p.Skip, p.Object())
		case failed:
			*result = val.Service.Declines.Skipped(val.Call, p.Requested.ID, wire.SkipAfterRefusal, p.Object())
		default:
			order, err := val.renderStep(steps, applied+1)
			if err != nil {
				return err
			}

			val.renderOrderCustomer(order)
			*result = val.renderApplicable(b, p, &steps.Steps[applied], order)
			applied++
		}
	}

	return nil
}

// renderApplicable renders the result of a code that applies, with the order after its step.
func (val validation) renderApplicable(b *render.Buffer, p *pricing.Verdict, step *discount.Step, order *wire.OrderCalculated) wire.RedeemableResult {
	result := wire.RedeemableResult{
		Status: wire.Applicable, ID: p.Requested.ID, Object: p.Object(),
		Order: order, Result: val.Describer().Benefit(b, p), Metadata: val.renderMetadata(p),
	}

	switch {
	case val.result.Cart.LacksShipping(p, step):
		result.Notice = noShippingLine
	case p.Units.Partial:
		result.Notice = someUnitsAtFullPrice
	case leavesParcel(&val.result.Cart, p):
		result.Notice = parcelCharged
	}

	if !p.IsAutomatic() { // the adjustments show its lines
		result.ApplicableTo, result.InapplicableTo = val.renderTargets(p, step)
	}

	return result
}

const someUnitsAtFullPrice = "The discount applies to only some of the eligible units, because its unit limit is reached"

const parcelCharged = "Some shipping is still charged. Set evaluation to 3 in the project and the discount to make every parcel free"

const noShippingLine = "The order has no shipping item, so the shipping cost is unknown. Send shipping as an order item to redeem this code"

// leavesParcel reports whether a free shipping code leaves some shipping to pay, as it does before
// evaluation 3 for an order with several parcels.
func leavesParcel(cart *pricing.Cart, p *pricing.Verdict) bool {
	d, ok := cart.DiscountOf(p)
	if !ok || cart.Outcome != coupon.OK || !d.Gives(&discount.Item{ProductID: discount.ShippingUnit}) {
		return false
	}
	for i := range cart.Order.Items {
		it, line := &cart.Order.Items[i], &cart.Stack.Result().Lines[i]
		if it.IsShipping() && line.DiscountQuantity < line.Quantity && line.SubtotalAmount() > 0 {
			return true
		}
	}
	return false
}

// renderTargets returns the lines that a discount includes and excludes.
func (val validation) renderTargets(p *pricing.Verdict, step *discount.Step) (to, notTo wire.DiscountTargets) {
	var included, excluded []wire.DiscountTarget
	if d, ok := val.result.Cart.DiscountOf(p); ok && d.NeedsOrder() {
		included, excluded = d.ShownLines(val.result.Cart.Order.Items, step)
	}
	return wire.TargetsOf(included), wire.TargetsOf(excluded)
}

// renderMetadata returns a code's metadata in Voucherify's format. It may identify the owner, so the
// caller must be able to read codes and customers.
func (val validation) renderMetadata(p *pricing.Verdict) wire.Raw {
	c := &val.Call.Caller
	if !domain.DefaultsOf(val.Project).VoucherifyFormat || p.Object() != wire.ObjectVoucher || core.AsShopper(val.Call) != nil || !c.May(staff.Codes, staff.Read) || !c.May(staff.Customers, staff.Read) {
		return nil
	}
	return domain.MetadataOr(p.Look.View.Metadata)
}

// renderOrderCustomer adds an existing customer to the order in Voucherify's format.
func (in *requestState) renderOrderCustomer(order *wire.OrderCalculated) {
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
func (in *requestState) trackingID() string {
	requested := in.req.Customer
	if in.req.TrackingID != "" || requested == nil || !domain.DefaultsOf(in.Project).VoucherifyFormat || in.Project.IdempotencySource == core.SourceTracking {
		return in.req.TrackingID
	}
	return cmp.Or(requested.SourceID, requested.ID)
}

// logCodeDecline logs a code's decline, except for simulations and cashier prompts.
func (val validation) logCodeDecline(p *pricing.Verdict, reason *wire.Error) *wire.Error {
	if !val.assume.Simulation && !val.isCashierPrompt(reason) {
		val.blamed = p
		val.logDecline(declinelog.Validation, reason)
	}
	return reason
}

// steps returns the evaluated order.
func (co *checkout) steps() *render.OrderSteps {
	s := new(render.OrderSteps) // on the caller's stack, since this function is inlined
	co.fillSteps(s)

	return s
}

func (co *checkout) fillSteps(s *render.OrderSteps) {
	*s = render.OrderSteps{HasOrder: co.result.Cart.HasOrder && co.result.Cart.Outcome == coupon.OK, Order: co.result.Cart.Order, Steps: co.result.Cart.OwnSteps(), Before: co.result.Cart.PriorDeduction()}
	for i, p := range co.result.Applied {
		if p.Look.View.IsGift {
			s.Pays.Add(i)
		}
	}
	if requested := co.result.Cart.Completed; requested != nil {
		s.Items, s.Head = co.redactLines(requested.Items), render.OrderHeader(&co.result.Cart.Cart, requested)
	}
}
