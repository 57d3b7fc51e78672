package engine

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// What shops' pages and customers' own pages ask of people, under the names that this package has always had.

// AuthenticatePublic finds who the id and the token of a public key belong to.
func (e *Engine) AuthenticatePublic(appID []byte, token []byte) (Caller, bool) {
	return e.people.AuthenticatePublic(appID, token)
}

// AddCard puts a gift card in the name of the customer who types its code. The shard gives her none that is another's.
func (e *Engine) AddCard(ctx context.Context, c Call, s Shopper, req *wire.PortalCardAdd) (*wire.IDRef, error) {
	return e.people.AddCard(ctx, c, s, req)
}

// Claim gives the customer a code of a campaign that lets her. It is hers when this returns, and a
// second claim gives the same one.
func (e *Engine) Claim(ctx context.Context, c Call, s Shopper, req *wire.PortalClaim) (*wire.Publication, error) {
	return e.people.Claim(ctx, c, s, req)
}

// CustomerDevice is what a browser keeps after a customer with the address has entered: see Shopper.
func (e *Engine) CustomerDevice(email string) string { return e.people.CustomerDevice(email) }

// DeletePortalCustomer forgets the customer, who asks for it herself.
func (e *Engine) DeletePortalCustomer(ctx context.Context, c Call, s Shopper) error {
	return e.people.DeletePortalCustomer(ctx, c, s)
}

// EnterPortal begins a session with a link, or with a code that was sent by mail. token opens it.
func (e *Engine) EnterPortal(ctx context.Context, c Call, s Shopper, req *wire.PortalEnter) (token string, session *wire.PortalSession, err error) {
	return e.people.EnterPortal(ctx, c, s, req)
}

// LeavePortal ends the session, or all of the customer's.
func (e *Engine) LeavePortal(ctx context.Context, c Call, s Shopper, everywhere bool) error {
	return e.people.LeavePortal(ctx, c, s, everywhere)
}

// OriginAllowed reports whether pages of an origin may use public keys of a project, which
// it has named them for; project 0 is any. Before a browser sends a key it asks without one.
func (e *Engine) OriginAllowed(project uint32, origin []byte) bool {
	return e.people.OriginAllowed(project, origin)
}

// PortalCaller finds which customer has entered with a token. What she does looks whether it was
// ended.
func (e *Engine) PortalCaller(token []byte) (Caller, bool) { return e.people.PortalCaller(token) }

// PortalConsents keeps what the customer agrees to, and what not.
func (e *Engine) PortalConsents(ctx context.Context, c Call, s Shopper, said map[string]bool) error {
	return e.people.PortalConsents(ctx, c, s, said)
}

// PortalExport is everything that is known of the customer, for herself.
func (e *Engine) PortalExport(ctx context.Context, c Call, s Shopper) (*wire.PortalExport, error) {
	return e.people.PortalExport(ctx, c, s)
}

// PortalHistory is the statement of a card of the customer's.
func (e *Engine) PortalHistory(ctx context.Context, c Call, s Shopper, id string, p Page) (*wire.List[wire.Transaction], error) {
	return e.people.PortalHistory(ctx, c, s, id, p)
}

// PortalLink makes a link into the page of a customer. The shop's server asks for it when it knows
// who has logged in.
func (e *Engine) PortalLink(ctx context.Context, c Call, ref string, req *wire.PortalLinkCreate) (*wire.PortalLink, error) {
	return e.people.PortalLink(ctx, c, ref, req)
}

// PortalProfile is what the shop knows of the customer.
func (e *Engine) PortalProfile(ctx context.Context, c Call, s Shopper) (*wire.CustomerAnswer, error) {
	return e.people.PortalProfile(ctx, c, s)
}

// PortalRedemptions lists what the customer has redeemed, the newest first.
func (e *Engine) PortalRedemptions(ctx context.Context, c Call, s Shopper, p Page) (*wire.List[wire.RedemptionEntry], error) {
	return e.people.PortalRedemptions(ctx, c, s, p)
}

// PortalSession says who has entered.
func (e *Engine) PortalSession(ctx context.Context, c Call, s Shopper) (*wire.PortalSession, error) {
	return e.people.PortalSession(ctx, c, s)
}

// PublicConsents lists what customers can agree to.
func (e *Engine) PublicConsents(ctx context.Context, c Call, s Shopper) (*wire.Consents, error) {
	return e.people.PublicConsents(ctx, c, s)
}

// PublicCustomer adds to the profile of the customer of the token.
func (e *Engine) PublicCustomer(ctx context.Context, c Call, s Shopper, req *wire.Customer) (*wire.CustomerAnswer, error) {
	return e.people.PublicCustomer(ctx, c, s, req)
}

// PublicOrigins are the origins that projects name.
func (e *Engine) PublicOrigins() (all []string) { return e.people.PublicOrigins() }

// PublicPromotionTiers lists the tiers that are on now, without what became of them.
func (e *Engine) PublicPromotionTiers(ctx context.Context, c Call, s Shopper, p Page) (*wire.List[wire.PromotionTier], error) {
	return e.people.PublicPromotionTiers(ctx, c, s, p)
}

// PublicPublish gives the customer of the token the one code that each customer gets of a
// campaign. Only campaigns with join_once are for that: of others, such as one of gift cards, a
// page could have as many codes as it likes.
func (e *Engine) PublicPublish(ctx context.Context, c Call, s Shopper, campaign string, req *wire.PublicationCreate) (*wire.Publication, error) {
	return e.people.PublicPublish(ctx, c, s, campaign, req)
}

// PublicQualify is Qualify for public keys. What a customer holds it shows for a token alone, and
// of campaigns those of which a page can get a code.
func (e *Engine) PublicQualify(ctx context.Context, c Call, s Shopper, req *wire.QualificationRequest) (*wire.Qualification, error) {
	return e.people.PublicQualify(ctx, c, s, req)
}

// PublicRedeem is Redeem for public keys.
func (e *Engine) PublicRedeem(ctx context.Context, c Call, s Shopper, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	return e.people.PublicRedeem(ctx, c, s, req, out)
}

// PublicTrack keeps an event of the customer of the token.
func (e *Engine) PublicTrack(ctx context.Context, c Call, s Shopper, req *wire.CustomEvent) (*wire.CustomEventAnswer, error) {
	return e.people.PublicTrack(ctx, c, s, req)
}

// PublicUpdateConsents keeps what the customer of the token agrees to. ref names the same customer.
func (e *Engine) PublicUpdateConsents(ctx context.Context, c Call, s Shopper, ref string, said map[string]bool) error {
	return e.people.PublicUpdateConsents(ctx, c, s, ref, said)
}

// PublicValidate is Validate for public keys.
func (e *Engine) PublicValidate(ctx context.Context, c Call, s Shopper, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	return e.people.PublicValidate(ctx, c, s, req, out)
}

// PublicValidatePromotions is ValidatePromotions for public keys: what applies without a code
// is no secret.
func (e *Engine) PublicValidatePromotions(ctx context.Context, c Call, s Shopper, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	return e.people.PublicValidatePromotions(ctx, c, s, req)
}

// PublicValidateVoucher is ValidateVoucher for public keys.
func (e *Engine) PublicValidateVoucher(ctx context.Context, c Call, s Shopper, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	return e.people.PublicValidateVoucher(ctx, c, s, code, req)
}

// PublicVouchers lists what the customer of the token holds.
func (e *Engine) PublicVouchers(ctx context.Context, c Call, s Shopper, q VoucherQuery) (*wire.List[wire.Voucher], error) {
	return e.people.PublicVouchers(ctx, c, s, q)
}

// SendPortalCode sends a code to an e-mail address. Nobody learns whether a customer has it.
func (e *Engine) SendPortalCode(ctx context.Context, c Call, s Shopper, req *wire.PortalCodeSend) (*wire.PortalTicket, error) {
	return e.people.SendPortalCode(ctx, c, s, req)
}

// Wallet lists the codes of the customer and the offers that she could claim. Each is tried as a
// redemption would be, so that the page says what a till would say.
func (e *Engine) Wallet(ctx context.Context, c Call, s Shopper) (*wire.Wallet, error) {
	return e.people.Wallet(ctx, c, s)
}
