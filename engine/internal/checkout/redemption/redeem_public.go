package redemption

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Public keys use the normal redemption path, but a decline reveals neither its reason nor whether
// the code exists. The exceptions are the code's owner, authenticated by a customer token, and
// campaigns with public codes.
//
// With several codes, even the set of skipped ones would leak information. Each is therefore
// validated alone first, and declined ones are dropped.

// ValidatePublic is Validate for a public key whose request has been checked. It lists every code,
// also in partial mode.
func (svc *Service) ValidatePublic(ctx context.Context, c *core.Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	val := svc.newValidation(c, req)
	defer val.Release()
	return val.respond(ctx, out)
}

// IsAnonymous reports whether the caller is a public key without a customer token.
func IsAnonymous(c *core.Call) bool {
	return core.AsShopper(c) != nil && core.AsShopper(c).Customer == (coupon.ID{})
}

// mayHold reports whether the caller may use the codes of holder, the request's customer.
func mayHold(c *core.Call, holder coupon.ID) bool {
	return !IsAnonymous(c) || core.AsShopper(c).Named == holder
}

func (in *requestState) mayRevealDecline(p *pricing.Verdict) bool {
	v := &p.Look.View
	switch {
	case core.AsShopper(in.Call) == nil, p.IsTier(): // promotions are not secret
		return true
	case !v.Found || v.Deleted:
		return false
	case p.Campaign != nil && p.Campaign.PublicCodes:
		return true
	}
	return !IsAnonymous(in.Call) && v.Holder == in.Customer.ID
}

// redactDecline returns the decline that the caller may see. A redacted decline counts as a wrong guess, as
// does a public key's wrong PIN.
func (in *requestState) redactDecline(p *pricing.Verdict, reason *wire.Error) *wire.Error {
	reveal := in.mayRevealDecline(p)
	if !reveal || reason.Key == wire.KeyWrongPIN && core.AsShopper(in.Call) != nil {
		in.Service.domain.Hooks.Guesses.WrongGuess(in.Call, in.Service.GuessKey(&in.Codes[p.Index].Ref, p.Requested.PIN))
	}
	if reveal {
		return reason
	}
	return in.Service.Declines.Concealed(in.Call, in.View, in.Project, p.Requested.ID)
}

// redactError applies input.told to a redemption's final error.
func (co *checkout) redactError(err error) error {
	e, ok := errors.AsType[*wire.Error](err)
	if core.AsShopper(co.Call) == nil || !ok {
		return err
	}
	if _, refused := coupon.RefusalOf(e.Key); !refused || e.Key == wire.KeyCapacity || e.ResourceType == "customer" {
		return err
	}

	code := co.blamedOffer()
	if code == nil {
		return err // the request names no code whose existence the error could reveal
	}

	return co.redactDecline(code, e)
}

// MayJoin reports whether the caller can claim a code from the campaign.
func MayJoin(c *core.Call, p *catalog.Project, campaign *catalog.Campaign) bool {
	if core.AsShopper(c) != nil && core.AsShopper(c).InPortal {
		return campaign.Claimable && !offerterms.IsPromotion(campaign)
	}
	return core.AsShopper(c) == nil || campaign.JoinOnce && !offerterms.IsPromotion(campaign) && p.PublicKeys.Allows(AllowPublish)
}

// Actions that a project may allow public keys in addition to validation.
const (
	AllowRedeem         = "redeem"
	AllowReserve        = "reserve"
	AllowPublish        = "publish"
	AllowTrack          = "track"
	AllowUpdateCustomer = "update_customer"
)

// PublicActions are the values of public_keys.allow.
var PublicActions = []string{AllowRedeem, AllowReserve, AllowPublish, AllowTrack, AllowUpdateCustomer}
