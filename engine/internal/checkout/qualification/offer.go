package qualification

import (
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Offer is a candidate for qualification: a promotion tier or stack, a code, or a code that a
// campaign could issue.
type Offer struct {
	requested [1]wire.Redeemable
	Ref       domain.CodeRef
	Campaign  uint32            // 0 for a standalone code
	tier      *catalog.Document // may be nil
	Stack     *catalog.Document // may be nil
	Created   int64
}

func (o *Offer) Object() string { return o.requested[0].Object }

// ID returns the code, or the ID of the tier, stack or campaign.
func (o *Offer) ID() string { return o.requested[0].ID }

// offerOfCode returns the offer of an existing code.
func (q Qualifier) offerOfCode(v *tables.CodeView) Offer {
	code := string(v.Code)

	return Offer{
		requested: [1]wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}},
		Ref:       q.svc.domain.ResolveText(q.Project, code, nil),
		Campaign:  v.Campaign,
		Created:   v.Created,
	}
}

// AppendOffers appends the enabled, unexpired offers of a campaign, which may differ from the stored one.
func (svc *Service) AppendOffers(offers []Offer, v catalog.View, p *catalog.Project, c *catalog.Campaign) []Offer {
	if !redemption.IsLive(v, c) {
		return offers
	}
	if !offerterms.IsPromotion(c) {
		if !offerindex.IsOffered(c) {
			return offers
		}
		return append(offers, svc.offerOf(c))
	}
	for _, d := range svc.redemption.LiveTiers(v, c) {
		offers = append(offers, svc.offerOfDocument(p, d))
	}
	for _, d := range svc.domain.StacksOf(v, c.Ordinal) {
		offers = append(offers, svc.offerOfDocument(p, d))
	}
	return offers
}

// offerOf returns the offer of a code that c could issue.
func (svc *Service) offerOf(c *catalog.Campaign) Offer {
	return Offer{requested: [1]wire.Redeemable{{Object: wire.ObjectCampaign, ID: c.ID}}, Ref: domain.CodeRef{Hypothetical: c, Group: svc.core.Shards[0]},
		Campaign: c.Ordinal, Created: c.Created}
}

// offerOfDocument returns the offer of a promotion tier or stack.
func (svc *Service) offerOfDocument(p *catalog.Project, d *catalog.Document) Offer {
	offer := Offer{Campaign: d.Campaign, Created: d.Created}

	if d.Kind == catalog.DocumentStack {
		offer.requested[0] = wire.Redeemable{Object: wire.ObjectPromotionStack, ID: d.ID}
		offer.Stack = d

		return offer
	}

	offer.requested[0] = wire.Redeemable{Object: wire.ObjectPromotionTier, ID: d.ID}
	offer.tier, offer.Ref = d, svc.domain.RefByText(p, []byte(d.ID))

	return offer
}
