package offers

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Validate says what a redemption of the same request would get now. It changes
// nothing and promises nothing for later: only redeeming counts, or a session, which
// reserves what is applicable.
func (e *Offers) Validate(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	val := e.newValidation(&c, req)
	defer val.Release()
	if err := val.respond(ctx, out); err != nil || !val.partial {
		return err
	}
	// With PARTIAL the redeemables are those that apply. Where none does, the first of them has
	// to say why.
	if slices.ContainsFunc(out.Redeemables, isApplicable) {
		out.Redeemables = slices.DeleteFunc(out.Redeemables, func(v wire.RedeemableResult) bool { return !isApplicable(v) })
	}
	return nil
}

func isApplicable(v wire.RedeemableResult) bool { return v.Status == wire.Applicable }

// ValidateVoucher is Validate in the older shape of /vouchers/{code}/validate.
func (e *Offers) ValidateVoucher(ctx context.Context, c core.Call, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	if len(req.Redeemables) == 0 {
		named := *req
		named.Redeemables = []wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}}
		req = &named
	}
	val := e.newValidation(&c, req)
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
	if v := &val.ev.Parts[0].Look.View; v.Found && !v.Deleted && !val.ev.Parts[0].check.Outcome.OfPIN() {
		voucher := e.RenderVoucher(val.View, v)
		out.Code, out.Campaign, out.CampaignID = voucher.Code, voucher.Campaign, voucher.CampaignID
		out.Discount, out.Gift, out.LoyaltyCard, out.Metadata = voucher.Discount, voucher.Gift, voucher.LoyaltyCard, voucher.Metadata
		if d, ok := val.ev.discountOf(&val.ev.Parts[0]); ok && out.Discount != nil {
			out.Discount = d.Shown()
		}
		out.StartDate, out.ExpirationDate = voucher.StartDate, voucher.ExpirationDate
	}
	return out, nil
}

// validation quotes a request. With a session it also reserves the applicable codes.
type validation struct{ *checkout }

func (e *Offers) newValidation(c *core.Call, req *wire.RedeemRequest) validation {
	val := validation{e.newCheckout(c, req)}
	val.quote = true
	return val
}

// respond runs the validation and renders its result.
func (val validation) respond(ctx context.Context, out *wire.ValidationResponse) error {
	if err := val.assess(ctx); err != nil {
		val.note(refusals.Validation, err)
		return err
	}
	return val.fillValidation(out)
}

// assess runs the validation. Its result is linearizable, like a redemption's.
func (val validation) assess(ctx context.Context) error {
	val.readOnly = val.req.Session == nil || val.assume.Simulation
	if val.req.Past {
		return val.mayTellPast()
	}
	if err := val.checkSold(); err != nil {
		return err
	}
	err := val.begin(ctx)
	if err != nil && val.E.core.KnowsMore(ctx, val.View) {
		err = val.begin(ctx)
	}
	if err != nil {
		return err
	}
	if !val.readOnly {
		val.reserve()
	} else if err := val.prove(ctx); err != nil {
		return err
	}
	reply, err := val.run(ctx, val)
	val.session.until = reply.ReservedUntil
	if err == nil && val.session.reserves() && val.session.until == 0 { // the order has already redeemed it all
		val.session.until = val.Now + val.ev.lasts()
	}
	return err
}

// begin resolves the codes and the customer. Reserving requires the right to redeem.
func (val validation) begin(ctx context.Context) error {
	role := core.RoleUser
	if val.readOnly {
		role = core.RoleViewer
	}
	if err := val.resolve(ctx, role); err != nil {
		return err
	}
	if err := val.findCustomer(); err != nil {
		return err
	}
	val.readOrder()
	val.prepareQueries()
	return val.checkKept()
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

// fillValidation renders the verdict on each code, in the order in which they are applied.
func (val validation) fillValidation(out *wire.ValidationResponse) error {
	check, worst := val.ev.refused()
	*out = wire.ValidationResponse{Valid: check == nil, TrackingID: val.trackingID(), AsOf: wire.Time(val.Now), StackingRules: *val.rules}
	s := val.ev.steps()
	applied, failed := 0, false
	for _, p := range val.ev.sorted {
		switch {
		case p.check.Refuses && p.skip == "" || p == worst:
			why := &p.check
			if !why.Refuses {
				why = check
			}
			out.Redeemables = append(out.Redeemables, wire.RefusedWith(p.asked.ID, val.ev.told(p, val.noted(p, val.ev.refusalOf(p, why)))).Of(p.object()))
			failed = !val.partial
		case p.skip != "":
			out.Redeemables = append(out.Redeemables, val.E.Skipped(val.C, p.asked.ID, p.skip, p.object()))
		case failed:
			out.Redeemables = append(out.Redeemables, val.E.Skipped(val.C, p.asked.ID, wire.SkipAfterRefusal, p.object()))
		default:
			applied++
			order, err := s.after(applied)
			if err != nil {
				return core.AsWire(val.C, err)
			}
			val.nameKnown(order)
			verdict := wire.RedeemableResult{Status: wire.Applicable, ID: p.asked.ID,
				Object: p.object(), Order: order, Result: val.ev.offer(p), Metadata: val.ev.metadataShown(p)}
			if val.ev.lacksShipping(p, &s.Steps[applied-1]) {
				verdict.Notice = noShippingLine
			} else if val.ev.leavesParcel(p) {
				verdict.Notice = parcelCharged
			}
			verdict.ApplicableTo, verdict.InapplicableTo = val.ev.targetsOf(p, &s.Steps[applied-1])
			out.Redeemables = append(out.Redeemables, verdict)
		}
	}
	out.Redeemables = inRequest(out.Redeemables, val.ev.sorted)
	ListLeftOut(out, val.project, val.partial)
	if check != nil {
		return nil
	}
	if val.session.until != 0 {
		out.Session = val.session.ask.Granted(val.session.key, val.ev.lasts(), wire.Time(val.session.until))
	}
	var err error
	if out.Order, err = s.Whole(); err != nil {
		return core.AsWire(val.C, err)
	}
	val.nameKnown(out.Order)
	return nil
}

// metadataShown are those of an applicable code, with the shapes of Voucherify and for who may read codes. They may
// say who has it.
func (ev *Evaluation) metadataShown(p *part) wire.Raw {
	c := &ev.C.Caller
	if !DefaultsOf(ev.project).TheirShapes || p.object() != wire.ObjectVoucher || core.AsShopper(ev.C) != nil || !c.May(staff.Codes, staff.Read) || !c.May(staff.Customers, staff.Read) {
		return nil
	}
	return MetadataOr(p.Look.View.Metadata)
}

// nameKnown names the customer in an order of a validation, with the shapes of Voucherify.
func (in *input) nameKnown(order *wire.OrderCalculated) {
	if order != nil && DefaultsOf(in.project).TheirShapes && in.customer.ID != (coupon.ID{}) && in.customer.Create == nil && core.AsShopper(in.C) == nil {
		in.E.nameCustomer(order, in.customer.ID)
	}
}

// ListLeftOut lists once more what is not applicable. Clients of Scrip take the list of what is
// inapplicable for the sign that the rest was assessed without it, which it was in the mode
// PARTIAL alone. Those of Voucherify get it in both modes.
func ListLeftOut(out *wire.ValidationResponse, p *catalog.Project, partial bool) {
	if out.Inapplicable, out.Skipped = wire.LeftOut(out.Redeemables); !partial && !DefaultsOf(p).TheirShapes {
		out.Inapplicable = nil
	}
}

// trackingID is that of the request. With the shapes of Voucherify a customer has one, too: the name that the request
// has for her. Not where it is the key of redemptions: clients send it back, and she could redeem once.
func (in *input) trackingID() string {
	said := in.req.Customer
	if in.req.TrackingID != "" || said == nil || !DefaultsOf(in.project).TheirShapes || in.project.IdempotencySource == core.SourceTracking {
		return in.req.TrackingID
	}
	return cmp.Or(said.SourceID, said.ID)
}

// noted notes a refusal as one of a code, unless nothing was really asked.
func (val validation) noted(p *part, why *wire.Error) *wire.Error {
	if !val.assume.Simulation && !val.asksOn(why) {
		val.blamed = p
		val.note(refusals.Validation, why)
	}
	return why
}

// steps is the order as it was evaluated.
func (ev *Evaluation) steps() *orderSteps {
	s := &orderSteps{has: ev.cart.has && ev.priced == coupon.OK, Order: ev.cart.order, Steps: ev.ownSteps(), before: ev.takenBefore()}
	for i, p := range ev.chosen {
		if p.Look.View.IsGift {
			s.pays |= 1 << i
		}
	}
	if asked := ev.order; asked != nil {
		s.items, s.head = asked.Items, ev.cart.headOf(asked)
	}
	return s
}

// offer is what an applicable code gives.
func (ev *Evaluation) offer(p *part) wire.ResultDetails {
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
		return wire.ResultDetails{Discount: d.Shown()}
	}
	return wire.ResultDetails{}
}
