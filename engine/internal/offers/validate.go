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
	r := e.NewRedemption(&c, req)
	defer r.Release()
	if err := r.assess(ctx); err != nil {
		r.note(refusals.Validation, err)
		return err
	}
	if err := r.fillValidation(out); err != nil || !r.partial {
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
	r := e.NewRedemption(&c, req)
	defer r.Release()
	if err := r.assess(ctx); err != nil {
		r.note(refusals.Validation, err)
		return nil, err
	}
	var whole wire.ValidationResponse
	if err := r.fillValidation(&whole); err != nil {
		return nil, err
	}
	out := &wire.VoucherValidation{Valid: whole.Valid, Code: code, TrackingID: wire.Nullable(whole.TrackingID),
		Order: whole.Order, Session: whole.Session, Error: whole.Redeemables[0].Result.Error,
		ApplicableTo: whole.Redeemables[0].ApplicableTo, InapplicableTo: whole.Redeemables[0].InapplicableTo}
	if out.Error != nil {
		out.Reason = out.Error.Message
	}
	if v := &r.Parts[0].Look.View; v.Found && !v.Deleted && !r.Parts[0].check.Outcome.OfPIN() {
		voucher := e.RenderVoucher(r.View, v)
		out.Code, out.Campaign, out.CampaignID = voucher.Code, voucher.Campaign, voucher.CampaignID
		out.Discount, out.Gift, out.LoyaltyCard, out.Metadata = voucher.Discount, voucher.Gift, voucher.LoyaltyCard, voucher.Metadata
		if d, ok := r.discountOf(&r.Parts[0]); ok && out.Discount != nil {
			out.Discount = d.Shown()
		}
		out.StartDate, out.ExpirationDate = voucher.StartDate, voucher.ExpirationDate
	}
	return out, nil
}

// assess takes the steps of a redemption up to the proposal, after leadership was
// confirmed: what a validation says is as linearizable as a redemption. With a session it
// goes through the log, which then has reserved what is applicable.
func (r *Redemption) assess(ctx context.Context) error {
	r.validates, r.Reads = true, r.req.Session == nil || r.simulated()
	if r.req.Past {
		return r.mayTellPast()
	}
	if err := r.checkSold(); err != nil {
		return err
	}
	if err := r.beginReading(ctx); err != nil {
		if !r.E.core.KnowsMore(ctx, r.View) {
			return err
		}
		if err := r.beginReading(ctx); err != nil {
			return err
		}
	}
	if r.Reads {
		if err := r.prove(ctx); err != nil {
			return err
		}
	} else {
		r.reserve()
	}
	reply, err := r.Run(ctx)
	r.session.until = reply.ReservedUntil
	if err == nil && r.session.reserves() && r.session.until == 0 { // the order has all of it, for longer than that
		r.session.until = r.Now + r.lasts()
	}
	return err
}

// BeginReading is begin for who only asks: no key, and a customer who does not
// exist is a stranger. Who reserves needs the role of who redeems.
func (r *Redemption) beginReading(ctx context.Context) error {
	role := core.RoleUser
	if r.Reads {
		role = core.RoleViewer
	}
	if err := r.E.core.MayEvaluate(ctx, r.C, role); err != nil {
		return err
	}
	if len(r.req.Redeemables) == 0 {
		return core.NamesNothing(r.C)
	}
	r.View = r.E.core.Catalog.View()
	if err := core.StillAllowed(r.C, r.View); err != nil {
		return err
	}
	r.project = ProjectOf(r.C, r.View)
	if err := r.findCodes(); err != nil {
		return err
	}
	if err := r.findCustomer(); err != nil {
		return err
	}
	r.readOrder()
	r.prepareQueries()
	return r.checkKept()
}

// fillValidation renders the verdict on each code, in the order in which they are applied.
func (r *Redemption) fillValidation(out *wire.ValidationResponse) error {
	check, worst := r.refused()
	*out = wire.ValidationResponse{Valid: check == nil, TrackingID: r.trackingID(), AsOf: wire.Time(r.Now), StackingRules: r.rules}
	s := r.steps()
	applied, failed := 0, false
	for _, p := range r.sorted {
		switch {
		case p.check.Refuses && p.skip == "" || p == worst:
			why := &p.check
			if !why.Refuses {
				why = check
			}
			out.Redeemables = append(out.Redeemables, wire.RefusedWith(p.asked.ID, r.told(p, r.noted(p, r.refusalOf(p, why)))).Of(p.object()))
			failed = !r.partial
		case p.skip != "":
			out.Redeemables = append(out.Redeemables, r.E.Skipped(r.C, p.asked.ID, p.skip, p.object()))
		case failed:
			out.Redeemables = append(out.Redeemables, r.E.Skipped(r.C, p.asked.ID, wire.SkipAfterRefusal, p.object()))
		default:
			applied++
			order, err := s.after(applied)
			if err != nil {
				return core.AsWire(r.C, err)
			}
			r.nameKnown(order)
			verdict := wire.RedeemableResult{Status: wire.Applicable, ID: p.asked.ID,
				Object: p.object(), Order: order, Result: r.offer(p), Metadata: r.metadataShown(p)}
			if r.lacksShipping(p, &s.Steps[applied-1]) {
				verdict.Notice = noShippingLine
			} else if r.leavesParcel(p) {
				verdict.Notice = parcelCharged
			}
			verdict.ApplicableTo, verdict.InapplicableTo = r.targetsOf(p, &s.Steps[applied-1])
			out.Redeemables = append(out.Redeemables, verdict)
		}
	}
	out.Redeemables = inRequest(out.Redeemables, r.sorted)
	ListLeftOut(out, r.project, r.partial)
	if check != nil {
		return nil
	}
	if r.session.until != 0 {
		out.Session = r.session.ask.Granted(r.session.key, r.lasts(), wire.Time(r.session.until))
	}
	var err error
	if out.Order, err = s.Whole(); err != nil {
		return core.AsWire(r.C, err)
	}
	r.nameKnown(out.Order)
	return nil
}

// metadataShown are those of an applicable code, with the shapes of Voucherify and for who may read codes. They may
// say who has it.
func (r *Redemption) metadataShown(p *part) wire.Raw {
	c := &r.C.Caller
	if !DefaultsOf(r.project).TheirShapes || p.object() != wire.ObjectVoucher || core.AsShopper(r.C) != nil || !c.May(staff.Codes, staff.Read) || !c.May(staff.Customers, staff.Read) {
		return nil
	}
	return MetadataOr(p.Look.View.Metadata)
}

// nameKnown names the customer in an order of a validation, with the shapes of Voucherify.
func (r *Redemption) nameKnown(order *wire.OrderCalculated) {
	if order != nil && DefaultsOf(r.project).TheirShapes && r.customer.ID != (coupon.ID{}) && r.customer.Create == nil && core.AsShopper(r.C) == nil {
		r.E.nameCustomer(order, r.customer.ID)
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
func (r *Redemption) trackingID() string {
	said := r.req.Customer
	if r.req.TrackingID != "" || said == nil || !DefaultsOf(r.project).TheirShapes || r.project.IdempotencySource == core.SourceTracking {
		return r.req.TrackingID
	}
	return cmp.Or(said.SourceID, said.ID)
}

// noted notes a refusal as one of a code, unless nothing was really asked.
func (r *Redemption) noted(p *part, why *wire.Error) *wire.Error {
	if !r.simulated() && !r.asksOn(why) {
		r.blamed = p
		r.note(refusals.Validation, why)
	}
	return why
}

// steps is the order as it was evaluated.
func (r *Redemption) steps() *orderSteps {
	s := &orderSteps{has: r.cart.has && r.priced == coupon.OK, Order: r.cart.order, Steps: r.ownSteps(), before: r.takenBefore()}
	for i, p := range r.chosen {
		if p.Look.View.IsGift {
			s.pays |= 1 << i
		}
	}
	if asked := r.order; asked != nil {
		s.items, s.head = asked.Items, r.cart.headOf(asked)
	}
	return s
}

// offer is what an applicable code gives.
func (r *Redemption) offer(p *part) wire.ResultDetails {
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
	if d, ok := r.discountOf(p); ok {
		return wire.ResultDetails{Discount: d.Shown()}
	}
	return wire.ResultDetails{}
}
