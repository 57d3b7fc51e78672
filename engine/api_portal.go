package engine

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// AuthenticatePublic returns the caller for a public key.
func (e *Engine) AuthenticatePublic(appID []byte, token []byte) (Caller, bool) {
	return e.access.AuthenticatePublic(appID, token)
}

// AddCard assigns a gift card to the customer who enters its code. The shard rejects cards with
// another owner.
func (e *Engine) AddCard(ctx context.Context, c Call, s Shopper, req *wire.PortalCardAdd) (*wire.IDRef, error) {
	return e.access.AddCard(ctx, c, s, req)
}

// Claim assigns the customer a code from a claimable campaign. Repeated claims return the same
// code.
func (e *Engine) Claim(ctx context.Context, c Call, s Shopper, req *wire.PortalClaim) (*wire.Publication, error) {
	return e.access.Claim(ctx, c, s, req)
}

// CustomerDevice returns the device token that a browser stores after signing in with email. See
// Shopper.
func (e *Engine) CustomerDevice(email string) string { return e.access.CustomerDevice(email) }

// DeletePortalCustomer erases the signed-in customer at their own request.
func (e *Engine) DeletePortalCustomer(ctx context.Context, c Call, s Shopper) error {
	return e.access.DeletePortalCustomer(ctx, c, s)
}

// EnterPortal exchanges a link or emailed code for a portal session and its token.
func (e *Engine) EnterPortal(ctx context.Context, c Call, s Shopper, req *wire.PortalEnter) (token string, session *wire.PortalSession, err error) {
	return e.access.EnterPortal(ctx, c, s, req)
}

// LeavePortal signs the customer out of this session, or all sessions.
func (e *Engine) LeavePortal(ctx context.Context, c Call, s Shopper, everywhere bool) error {
	return e.access.LeavePortal(ctx, c, s, everywhere)
}

// OriginAllowed reports whether a project allows public keys from origin. Project 0 matches any,
// for CORS preflights, which carry no key.
func (e *Engine) OriginAllowed(project uint32, origin []byte) bool {
	return e.access.OriginAllowed(project, origin)
}

// PortalCaller returns the caller for a portal token. Each operation checks revocation itself.
func (e *Engine) PortalCaller(token []byte) (Caller, bool) { return e.access.PortalCaller(token) }

// PortalConsents grants or withdraws the signed-in customer's consents.
func (e *Engine) PortalConsents(ctx context.Context, c Call, s Shopper, consents map[string]bool) error {
	return e.access.PortalConsents(ctx, c, s, consents)
}

// PortalExport exports all of the signed-in customer's data.
func (e *Engine) PortalExport(ctx context.Context, c Call, s Shopper) (*wire.PortalExport, error) {
	return e.access.PortalExport(ctx, c, s)
}

// PortalHistory lists the transactions of one of the customer's cards.
func (e *Engine) PortalHistory(ctx context.Context, c Call, s Shopper, id string, p Page) (*wire.List[wire.Transaction], error) {
	return e.access.PortalHistory(ctx, c, s, id, p)
}

// PortalLink creates a portal sign-in link for a customer that the shop's server has authenticated.
func (e *Engine) PortalLink(ctx context.Context, c Call, ref string, req *wire.PortalLinkCreate) (*wire.PortalLink, error) {
	return e.access.PortalLink(ctx, c, ref, req)
}

// PortalProfile returns the signed-in customer's profile.
func (e *Engine) PortalProfile(ctx context.Context, c Call, s Shopper) (*wire.CustomerAnswer, error) {
	return e.access.PortalProfile(ctx, c, s)
}

// PortalRedemptions lists the customer's redemptions, newest first.
func (e *Engine) PortalRedemptions(ctx context.Context, c Call, s Shopper, p Page) (*wire.List[wire.RedemptionEntry], error) {
	return e.access.PortalRedemptions(ctx, c, s, p)
}

// PortalSession returns the signed-in customer's session.
func (e *Engine) PortalSession(ctx context.Context, c Call, s Shopper) (*wire.PortalSession, error) {
	return e.access.PortalSession(ctx, c, s)
}

// PublicConsents lists the consent definitions.
func (e *Engine) PublicConsents(ctx context.Context, c Call, s Shopper) (*wire.Consents, error) {
	return e.access.PublicConsents(ctx, c, s)
}

// PublicCustomer adds to the profile of the customer of the token.
func (e *Engine) PublicCustomer(ctx context.Context, c Call, s Shopper, req *wire.Customer) (*wire.CustomerAnswer, error) {
	return e.access.PublicCustomer(ctx, c, s, req)
}

// PublicOrigins returns the allowed origins of all active projects.
func (e *Engine) PublicOrigins() (all []string) { return e.access.PublicOrigins() }

// PublicPromotionTiers lists the available tiers, without usage or limits.
func (e *Engine) PublicPromotionTiers(ctx context.Context, c Call, s Shopper, p Page) (*wire.List[wire.PromotionTier], error) {
	return e.access.PublicPromotionTiers(ctx, c, s, p)
}

// PublicPublish assigns a code to the token's customer. It requires a join_once campaign; otherwise
// a browser could obtain unlimited codes.
func (e *Engine) PublicPublish(ctx context.Context, c Call, s Shopper, campaign string, req *wire.PublicationCreate) (*wire.Publication, error) {
	return e.access.PublicPublish(ctx, c, s, campaign, req)
}

// PublicQualify is Qualify for public keys. It shows a customer's codes only with a customer token,
// and only campaigns whose codes a browser can obtain.
func (e *Engine) PublicQualify(ctx context.Context, c Call, s Shopper, req *wire.QualificationRequest) (*wire.Qualification, error) {
	return e.access.PublicQualify(ctx, c, s, req)
}

// PublicRedeem is Redeem for public keys.
func (e *Engine) PublicRedeem(ctx context.Context, c Call, s Shopper, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	return e.access.PublicRedeem(ctx, c, s, req, out)
}

// PublicTrack records a custom event for the authenticated customer.
func (e *Engine) PublicTrack(ctx context.Context, c Call, s Shopper, req *wire.CustomEvent) (*wire.CustomEventAnswer, error) {
	return e.access.PublicTrack(ctx, c, s, req)
}

// PublicUpdateConsents updates the consents of the authenticated customer, whom ref must identify.
func (e *Engine) PublicUpdateConsents(ctx context.Context, c Call, s Shopper, ref string, consents map[string]bool) error {
	return e.access.PublicUpdateConsents(ctx, c, s, ref, consents)
}

// PublicValidate is Validate for public keys.
func (e *Engine) PublicValidate(ctx context.Context, c Call, s Shopper, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	return e.access.PublicValidate(ctx, c, s, req, out)
}

// PublicValidatePromotions is ValidatePromotions for public keys. Promotions are not secret.
func (e *Engine) PublicValidatePromotions(ctx context.Context, c Call, s Shopper, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	return e.access.PublicValidatePromotions(ctx, c, s, req)
}

// PublicValidateVoucher is ValidateVoucher for public keys.
func (e *Engine) PublicValidateVoucher(ctx context.Context, c Call, s Shopper, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	return e.access.PublicValidateVoucher(ctx, c, s, code, req)
}

// PublicVouchers lists the codes owned by the token's customer.
func (e *Engine) PublicVouchers(ctx context.Context, c Call, s Shopper, q VoucherQuery) (*wire.List[wire.Voucher], error) {
	return e.access.PublicVouchers(ctx, c, s, q)
}

// SendPortalCode emails a sign-in code without revealing whether the address belongs to a customer.
func (e *Engine) SendPortalCode(ctx context.Context, c Call, s Shopper, req *wire.PortalCodeSend) (*wire.PortalTicket, error) {
	return e.access.SendPortalCode(ctx, c, s, req)
}

// Wallet lists the customer's codes and claimable offers. Each is evaluated like a redemption, so
// the portal agrees with checkout.
func (e *Engine) Wallet(ctx context.Context, c Call, s Shopper) (*wire.Wallet, error) {
	return e.access.Wallet(ctx, c, s)
}
