package access

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// PublicValidate is Validate for public keys.
func (p *Service) PublicValidate(ctx context.Context, c core.Call, s auth.Shopper, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	call, err := p.admitPublicRequest(&c, &s, req, reserveIf(req))
	if err != nil {
		return err
	}
	results, rest, err := validateEach(call, ctx, p.redemption, req)
	if err != nil {
		return err
	}
	if len(rest) == len(req.Redeemables) {
		return p.redemption.ValidatePublic(ctx, call, req, out)
	}
	partial := domain.IsPartial(req, &results[0].Rules)
	*out = wire.ValidationResponse{TrackingID: req.TrackingID, AsOf: wire.Time(p.core.Clock.UnixMilli()), StackingRules: results[0].Rules}
	project := domain.ProjectOf(call, p.core.Catalog.View())
	if len(rest) == 0 && !req.Options.AutomaticPromotions {
		out.Order = results[0].Order // without any code
	} else if err := p.validateRest(ctx, call, *req, rest, partial, out); err != nil {
		return err
	}
	for i := range results {
		object := cmp.Or(req.Redeemables[i].Object, wire.ObjectVoucher)
		if item := &results[i]; item.Declined != nil {
			out.Redeemables = append(out.Redeemables, wire.RefusedWith(req.Redeemables[i].ID, item.Declined).Of(object))
		}
	}
	redemption.ListOmitted(out, project, partial)
	return nil
}

// validateRest validates a request without its declined codes. Unless it is partial, it remains invalid and
// reserves nothing.
func (p *Service) validateRest(ctx context.Context, c *core.Call, req wire.RedeemRequest, rest []wire.Redeemable, partial bool, out *wire.ValidationResponse) error {
	req.Redeemables = rest
	if !partial {
		req.Session = nil
	}

	err := p.redemption.ValidatePublic(ctx, c, &req, out)
	out.Valid = out.Valid && partial

	return err
}

// PublicValidateVoucher is ValidateVoucher for public keys.
func (p *Service) PublicValidateVoucher(ctx context.Context, c core.Call, s auth.Shopper, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	call, err := p.admitPublicRequest(&c, &s, req, reserveIf(req))
	if err != nil {
		return nil, err
	}
	out, err := p.redemption.ValidateVoucher(ctx, *call, code, req)
	if err != nil {
		return nil, err
	}
	if out.Error != nil && out.Error.Key == wire.KeyNotApplicable {
		out = &wire.VoucherValidation{Code: code, TrackingID: out.TrackingID, Reason: out.Reason, Error: out.Error}
	}
	return out, nil
}

// PublicValidatePromotions is ValidatePromotions for public keys. Promotions are not secret.
func (p *Service) PublicValidatePromotions(ctx context.Context, c core.Call, s auth.Shopper, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	call, err := p.admitPublicRequest(&c, &s, req, "")
	if err != nil {
		return nil, err
	}
	return p.qualification.ValidatePromotions(ctx, *call, req)
}

// PublicRedeem is Redeem for public keys.
func (p *Service) PublicRedeem(ctx context.Context, c core.Call, s auth.Shopper, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	call, err := p.admitPublicRequest(&c, &s, req, redemption.AllowRedeem)
	if err != nil {
		return err
	}
	results, rest, err := validateEach(call, ctx, p.redemption, req)
	if err != nil {
		return err
	}
	some := *req
	if len(rest) < len(req.Redeemables) {
		nothingLeft := len(rest) == 0 && !req.Options.AutomaticPromotions
		if nothingLeft || !domain.IsPartial(req, &results[0].Rules) {
			return firstDecline(results)
		}
		some.Redeemables = rest
	}
	if err := p.redemption.Redeem(ctx, *call, &some, out); err != nil {
		return err
	}
	for i := range results {
		if reason := results[i].Declined; reason != nil {
			out.Inapplicable = append(out.Inapplicable, wire.RefusedWith(req.Redeemables[i].ID, reason).Of(cmp.Or(req.Redeemables[i].Object, wire.ObjectVoucher)))
		}
	}
	redactCustomer(call, out)
	return nil
}

// admitPublicRequest authorizes a public key request and strips its unverifiable customer data.
func (p *Service) admitPublicRequest(c *core.Call, s *auth.Shopper, req *wire.RedeemRequest, act string) (*core.Call, error) {
	call, err := p.asShopper(c, s, act)
	switch {
	case err != nil:
		return nil, err
	case req.Dry:
		return nil, core.Field(c, wire.KeyForbidden, "dry", "Public keys cannot simulate: validate instead")
	case req.Now != 0:
		return nil, core.Field(c, wire.KeyForbidden, "now", "Public keys can only validate at the current time")
	case req.Past:
		return nil, core.Field(c, wire.KeyForbidden, "past", "Public keys cannot record past redemptions")
	case req.Session != nil && req.Session.MultiCapture:
		return nil, core.Field(c, wire.KeyForbidden, "session.multi_capture", "Public keys cannot use multi-capture reservations: use a server key")
	}
	req.Customer = publicCustomer(call, req.Customer)
	if req.Customer != nil {
		core.AsShopper(call).Named, _ = p.core.Secret.ParseID(coupon.PrefixCustomer, req.Customer.ID)
	}
	if act != "" {
		customer, err := p.customers.IdentifyCustomer(call, domain.ProjectOf(call, p.core.Catalog.View()), req.Customer)
		if err == nil {
			err = p.publicActs.admit(call, customer.Mark(), p.core.Clock.UnixMilli())
		}
		if err != nil {
			return nil, err
		}
	}
	return call, nil
}

// reserveIf returns the permission that a validation requires.
func reserveIf(req *wire.RedeemRequest) string {
	if req.Session != nil {
		return redemption.AllowReserve
	}
	return ""
}
