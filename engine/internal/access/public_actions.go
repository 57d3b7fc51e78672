package access

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Source IDs and email addresses are guessable, so updating a customer or assigning them a code
// requires a customer token.

// authenticatedShopper is asShopper with a required customer token. It counts one action unless act is "",
// a read.
func (p *Service) authenticatedShopper(c *core.Call, s *auth.Shopper, act string) (*core.Call, error) {
	call, err := p.asShopper(c, s, act)
	switch {
	case err != nil:
		return nil, err
	case redemption.IsAnonymous(call):
		return nil, core.Fail(c, wire.KeyUnauthorized, "Send a customer token in the X-Customer-Token header")
	case act == "":
		return call, nil
	}
	return call, p.publicActs.admit(call, domain.CustomerName{ID: core.AsShopper(call).Customer}.Mark(), p.core.Clock.UnixMilli())
}

// PublicVouchers lists the codes owned by the token's customer.
func (p *Service) PublicVouchers(ctx context.Context, c core.Call, s auth.Shopper, q queries.VoucherQuery) (*wire.List[wire.Voucher], error) {
	call, err := p.authenticatedShopper(&c, &s, "")
	if err != nil {
		return nil, err
	}
	q.Customer = core.AsShopper(call).ID
	return p.vouchers.Vouchers(ctx, *call, q)
}

// PublicPublish assigns a code to the token's customer. It requires a join_once campaign; otherwise
// a browser could obtain unlimited codes.
func (p *Service) PublicPublish(ctx context.Context, c core.Call, s auth.Shopper, campaign string, req *wire.PublicationCreate) (*wire.Publication, error) {
	call, err := p.authenticatedShopper(&c, &s, redemption.AllowPublish)
	if err != nil {
		return nil, err
	}
	v := p.core.Catalog.View()
	joined, ok := v.CampaignByRef(c.Caller.Project, campaign)
	if !ok || !redemption.MayJoin(call, domain.ProjectOf(call, v), joined) {
		return nil, core.Fail(&c, wire.KeyNoVoucherSuitableForPublishing, "")
	}
	// Ignore source_id: a page could claim one that the shop needs.
	out, err := p.publications.Publish(ctx, *call, &wire.PublicationCreate{Customer: &wire.Customer{ID: core.AsShopper(call).ID},
		Campaign: &wire.PublishedCampaign{ID: joined.ID}, JoinOnce: true, Channel: req.Channel, Metadata: req.Metadata})
	if isPublicationDeclined(err) {
		return nil, core.Fail(&c, wire.KeyNoVoucherSuitableForPublishing, "")
	}
	return out, err
}

// PublicQualify is Qualify for public keys. It shows a customer's codes only with a customer token,
// and only campaigns whose codes a browser can obtain.
func (p *Service) PublicQualify(ctx context.Context, c core.Call, s auth.Shopper, req *wire.QualificationRequest) (*wire.Qualification, error) {
	call, err := p.admitPublicRequest(&c, &s, &req.Cart, "")
	if err != nil {
		return nil, err
	}
	return p.qualification.Qualify(ctx, *call, req)
}

// PublicPromotionTiers lists the available tiers, without usage or limits.
func (e *Service) PublicPromotionTiers(ctx context.Context, c core.Call, s auth.Shopper, p queries.Page) (*wire.List[wire.PromotionTier], error) {
	call, err := e.asShopper(&c, &s, "")
	if err != nil {
		return nil, err
	}
	list, err := e.campaigns.PromotionTiers(ctx, *call, queries.TierQuery{Page: p, Available: wire.Some(true)})
	if err != nil {
		return nil, err
	}
	for i := range list.Data {
		list.Data[i].Summary, list.Data[i].Limits = nil, nil
	}
	return list, nil
}

// PublicCustomer adds to the profile of the customer of the token.
func (p *Service) PublicCustomer(ctx context.Context, c core.Call, s auth.Shopper, req *wire.Customer) (*wire.CustomerAnswer, error) {
	call, err := p.authenticatedShopper(&c, &s, redemption.AllowUpdateCustomer)
	if err != nil {
		return nil, err
	}
	stored, err := p.customers.Customer(ctx, *call, core.AsShopper(call).ID)
	if err != nil {
		return nil, err
	}
	input := *req
	if err := stripIdentifiers(&c, &input, stored); err != nil {
		return nil, err
	}
	input.ID = stored.ID
	return p.customers.PutCustomer(ctx, *call, &input)
}

// PublicConsents lists the consent definitions.
func (p *Service) PublicConsents(ctx context.Context, c core.Call, s auth.Shopper) (*wire.Consents, error) {
	call, err := p.asShopper(&c, &s, "")
	if err != nil {
		return nil, err
	}
	return p.customers.Consents(ctx, *call)
}

// PublicUpdateConsents updates the consents of the authenticated customer, whom ref must identify.
func (p *Service) PublicUpdateConsents(ctx context.Context, c core.Call, s auth.Shopper, ref string, input map[string]bool) error {
	call, err := p.authenticatedShopper(&c, &s, redemption.AllowUpdateCustomer)
	if err != nil {
		return err
	}
	stored, err := p.customers.Customer(ctx, *call, core.AsShopper(call).ID)
	if err != nil {
		return err
	}
	if ref != stored.ID && ref != stored.SourceID && !slices.Contains(stored.MergedIDs, ref) {
		return core.Fail(&c, wire.KeyForbidden, "The token belongs to another customer")
	}
	return p.customers.UpdateConsents(ctx, *call, stored.ID, input)
}

// stripIdentifiers clears the customer's own identifiers from a profile and rejects any others, which
// could take over another customer.
func stripIdentifiers(c *core.Call, input *wire.Customer, stored *wire.CustomerAnswer) error {
	exact := func(text string) string { return text }
	email := func(text string) string { return coupon.EmailName(text, false) }
	for _, n := range [...]struct {
		field string
		said  *string
		known []string
		form  func(string) string
	}{
		{"id", &input.ID, append([]string{stored.ID}, stored.MergedIDs...), exact},
		{"source_id", &input.SourceID, []string{stored.SourceID}, exact},
		{"email", &input.Email, []string{stored.Email}, email},
		{"phone", &input.Phone, []string{stored.Phone}, coupon.PhoneName},
	} {
		name := n.form(*n.said)
		same := func(text string) bool { return text == *n.said || name != "" && n.form(text) == name }
		if *n.said != "" && !slices.ContainsFunc(n.known, same) {
			return core.Field(c, wire.KeyForbidden, n.field, "This field identifies the customer, so changing it requires a server-side API key")
		}
		*n.said = ""
	}
	return nil
}

// PublicTrack records a custom event for the authenticated customer.
func (p *Service) PublicTrack(ctx context.Context, c core.Call, s auth.Shopper, req *wire.CustomEvent) (*wire.CustomEventAnswer, error) {
	call, err := p.authenticatedShopper(&c, &s, redemption.AllowTrack)
	if err != nil {
		return nil, err
	}
	own := *req
	own.Customer = &wire.Customer{ID: core.AsShopper(call).ID}
	return p.Events.TrackEvent(ctx, *call, &own)
}
