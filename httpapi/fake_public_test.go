package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// The fake engine's methods for public keys. "page" is one, and shop.example its only site.

const goodOrigin = "https://shop.example"

func (f *fake) AuthenticatePublic(appID, token []byte) (engine.Caller, bool) {
	if string(appID) != "page" || string(token) != goodToken {
		return engine.Caller{}, false
	}
	return engine.Caller{Project: 1, Key: 9, Role: engine.RoleClient}, true
}

func (f *fake) OriginAllowed(_ uint32, origin []byte) bool { return string(origin) == goodOrigin }

func (f *fake) PublicValidate(_ context.Context, c engine.Call, s engine.Shopper, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	out.Valid = req.Redeemables[0].ID != "NONE"
	return f.saw(c, "PublicValidate", req.Redeemables[0].ID, s.Token, s.Network)
}

func (f *fake) PublicValidateVoucher(_ context.Context, c engine.Call, s engine.Shopper, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	return &wire.VoucherValidation{Code: code, Valid: code != "NONE"},
		f.saw(c, "PublicValidateVoucher", code, s.Network, string(req.AppendJSON(nil)))
}

func (f *fake) PublicRedeem(_ context.Context, c engine.Call, s engine.Shopper, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	out.Redemptions = []wire.Redemption{{}}
	return f.saw(c, "PublicRedeem", req.Redeemables[0].ID, s.Token)
}

func (f *fake) PublicValidatePromotions(_ context.Context, c engine.Call, _ engine.Shopper, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	return &wire.PromotionValidation{Promotions: []wire.PromotionOffer{}}, f.saw(c, "PublicValidatePromotions", string(req.AppendJSON(nil)))
}

func (f *fake) Picture(id string) ([]byte, string, error) {
	return []byte("image"), "image/png", f.saw(engine.Call{}, "Picture", id)
}

func (f *fake) PublicPublish(_ context.Context, c engine.Call, s engine.Shopper, campaign string, req *wire.PublicationCreate) (*wire.Publication, error) {
	return new(wire.Publication), f.saw(c, "PublicPublish", campaign, s.Token, req.Channel)
}

func (f *fake) PublicQualify(_ context.Context, c engine.Call, s engine.Shopper, req *wire.QualificationRequest) (*wire.Qualification, error) {
	return new(wire.Qualification), f.saw(c, "PublicQualify", req.Scenario, s.Token)
}

func (f *fake) PublicPromotionTiers(_ context.Context, c engine.Call, _ engine.Shopper, p engine.Page) (*wire.List[wire.PromotionTier], error) {
	return &wire.List[wire.PromotionTier]{DataRef: wire.ListTiers}, f.saw(c, "PublicPromotionTiers", p.Limit)
}

func (f *fake) PublicCustomer(_ context.Context, c engine.Call, s engine.Shopper, req *wire.Customer) (*wire.CustomerAnswer, error) {
	return new(wire.CustomerAnswer), f.saw(c, "PublicCustomer", req.Name, s.Token)
}

func (f *fake) PublicTrack(_ context.Context, c engine.Call, s engine.Shopper, req *wire.CustomEvent) (*wire.CustomEventAnswer, error) {
	return new(wire.CustomEventAnswer), f.saw(c, "PublicTrack", req.Event, s.Token)
}

func (f *fake) PublicVouchers(_ context.Context, c engine.Call, s engine.Shopper, q engine.VoucherQuery) (*wire.List[wire.Voucher], error) {
	return &wire.List[wire.Voucher]{DataRef: wire.ListVouchers}, f.saw(c, "PublicVouchers", q.Campaign, q.Limit, s.Token)
}

func (f *fake) PublicConsents(_ context.Context, c engine.Call, _ engine.Shopper) (*wire.Consents, error) {
	return new(wire.Consents), f.saw(c, "PublicConsents")
}

func (f *fake) PublicUpdateConsents(_ context.Context, c engine.Call, s engine.Shopper, customer string, input map[string]bool) error {
	return f.saw(c, "PublicUpdateConsents", customer, input, s.Token)
}
