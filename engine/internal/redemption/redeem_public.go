package redemption

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/wire"
)

// Public keys use the normal redemption path, but a decline reveals neither its reason nor whether
// the code exists. The exceptions are the code's owner, authenticated by a customer token, and
// campaigns with public codes.
//
// With several codes, even the set of skipped ones would leak information. Each is therefore
// validated alone first, and declined ones are dropped.

func FirstDecline(results []singleResult) error {
	for i := range results {
		if results[i].Declined != nil {
			return results[i].Declined
		}
	}
	return nil
}

// PublicCustomer returns the customer of a public request. A token overrides the request. Without one,
// only a single identifier is accepted, so that the caller cannot merge customers or overwrite a
// profile.
func PublicCustomer(c *core.Call, requested *wire.Customer) *wire.Customer {
	if core.AsShopper(c).Customer != (coupon.ID{}) {
		return &wire.Customer{ID: core.AsShopper(c).ID}
	}
	switch {
	case requested == nil:
		return nil
	case requested.ID != "":
		return &wire.Customer{ID: requested.ID}
	case requested.SourceID != "":
		return &wire.Customer{SourceID: requested.SourceID}
	case requested.Email != "":
		return &wire.Customer{Email: requested.Email}
	case requested.Phone != "":
		return &wire.Customer{Phone: requested.Phone}
	}
	return nil
}

// singleResult is the result of validating one code alone.
type singleResult struct {
	Declined *wire.Error
	Rules    wire.StackingRules
	Order    *wire.OrderCalculated
}

// ValidateEach validates each code alone and returns those that pass. A single code is passed through.
func ValidateEach(c *core.Call, ctx context.Context, e *Service, req *wire.RedeemRequest) ([]singleResult, []wire.Redeemable, error) {
	if len(req.Redeemables) < 2 {
		return nil, req.Redeemables, nil
	}
	var rest []wire.Redeemable
	tried := make([]singleResult, len(req.Redeemables))
	for i := range req.Redeemables {
		single := *req
		single.Redeemables, single.Session = req.Redeemables[i:i+1], nil
		single.Options.AutomaticPromotions = false
		var out wire.ValidationResponse
		if err := e.ValidatePublic(ctx, c, &single, &out); err != nil {
			return nil, nil, err
		}
		tried[i].Rules, tried[i].Order = out.StackingRules, out.Order
		if tried[i].Declined = out.Redeemables[0].Result.Error; out.Valid {
			rest = append(rest, req.Redeemables[i])
		}
	}
	return tried, rest, nil
}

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

// RedactCustomer removes customer data that an anonymous caller did not supply, since the ID gives
// access to the customer's codes.
func RedactCustomer(c *core.Call, out *wire.RedeemResponse) {
	if !IsAnonymous(c) {
		return
	}
	for i := range out.Redemptions {
		redactRedemption(c, &out.Redemptions[i])
	}
	if out.Parent != nil {
		redactRedemption(c, out.Parent)
	}
	redactOrder(c, out.Order)
}

func redactRedemption(c *core.Call, r *wire.Redemption) {
	if r.Customer = nil; core.AsShopper(c).Named == (coupon.ID{}) {
		r.CustomerID = ""
	}
	redactOrder(c, r.Order)
}

func redactOrder(c *core.Call, o *wire.OrderCalculated) {
	if o != nil && core.AsShopper(c).Named == (coupon.ID{}) {
		o.CustomerID, o.Customer = "", nil
	}
}

// MayJoin reports whether the caller can claim a code from the campaign.
func MayJoin(c *core.Call, p *catalog.Project, campaign *catalog.Campaign) bool {
	if core.AsShopper(c) != nil && core.AsShopper(c).InPortal {
		return campaign.Claimable && !offerterms.IsPromotion(campaign)
	}
	return core.AsShopper(c) == nil || campaign.JoinOnce && !offerterms.IsPromotion(campaign) && p.PublicKeys.Allows(AllowPublish)
}

// IsPublicationDeclined reports whether err reveals campaign state that public callers must not see.
func IsPublicationDeclined(err error) bool {
	var e *wire.Error
	if !errors.As(err, &e) {
		return false
	}
	_, refused := coupon.RefusalOf(e.Key)
	return refused && e.Key != wire.KeyCapacity || e.Key == wire.KeyNotFound || e.Key == wire.KeyNoVoucherSuitableForPublishing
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
