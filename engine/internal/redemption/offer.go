package redemption

import (
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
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
	created   int64
}

func (o *Offer) Object() string { return o.requested[0].Object }

// ID returns the code, or the ID of the tier, stack or campaign.
func (o *Offer) ID() string { return o.requested[0].ID }

// Tier returns the promotion tier, or nil for other offers.
func (o *Offer) Tier() *catalog.Document { return o.tier }

// Created returns the creation time in Unix milliseconds.
func (o *Offer) Created() int64 { return o.created }

// OfferOfCode returns the offer of an existing code.
func (q Qualifier) OfferOfCode(v *shard.CodeView) Offer {
	code := string(v.Code)

	return Offer{
		requested: [1]wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}},
		Ref:       q.Service.domain.ResolveText(q.Project, code, nil),
		Campaign:  v.Campaign,
		created:   v.Created,
	}
}

// Offers returns the project's enabled, unexpired offers. The slice must not be modified.
func (q Qualifier) Offers() []Offer { return q.Service.offers.of(q.Service, q.View, q.Project) }

// offerCache caches each project's offers per catalog version.
type offerCache struct {
	mu    sync.Mutex
	lists map[uint32]offerList // guarded by mu; by project
}

type offerList struct {
	index  uint64 // of the catalog
	offers []Offer
}

// of returns a project's enabled, unexpired offers. The slice is shared and must not be modified.
func (k *offerCache) of(e *Service, v catalog.View, p *catalog.Project) []Offer {
	k.mu.Lock()
	defer k.mu.Unlock()
	if l, ok := k.lists[p.Ordinal]; ok && l.index == v.Index() {
		return l.offers
	}
	l := offerList{index: v.Index()}
	for q := (catalog.Query[catalog.Campaign]{Project: p.Ordinal, Limit: catalog.PageMax}); ; {
		page := v.ListCampaigns(q)
		for _, c := range page.Items {
			l.offers = e.AppendOffers(l.offers, v, p, c)
			q.After = c.Ordinal
		}
		if !page.More {
			break
		}
	}
	if k.lists == nil {
		k.lists = map[uint32]offerList{}
	}
	k.lists[p.Ordinal] = l
	return l.offers
}

func (svc *Service) AppendOffers(offers []Offer, v catalog.View, p *catalog.Project, c *catalog.Campaign) []Offer {
	expired := func(end int64) bool { return end != 0 && end <= v.Time() }
	if !c.Active || expired(c.End) {
		return offers
	}
	if !domain.IsPromotion(c) {
		// other cards are sold, not offered
		if c.Voucher.Type != wire.VoucherDiscount && (c.Voucher.Type != wire.VoucherGift || !c.Claimable) {
			return offers
		}
		return append(offers, svc.offerOf(c))
	}
	for _, d := range svc.domain.TiersOf(v, c.Ordinal) {
		if t, ok := svc.domain.Tiers.Of(d); ok && !t.Off && !expired(t.End) {
			offers = append(offers, Offer{requested: [1]wire.Redeemable{{Object: wire.ObjectPromotionTier, ID: d.ID}}, Ref: svc.domain.RefByText(p, []byte(d.ID)),
				Campaign: c.Ordinal, tier: d, created: d.Created})
		}
	}
	for _, d := range svc.domain.StacksOf(v, c.Ordinal) {
		offers = append(offers, Offer{requested: [1]wire.Redeemable{{Object: wire.ObjectPromotionStack, ID: d.ID}}, Campaign: c.Ordinal, Stack: d, created: d.Created})
	}
	return offers
}

// offerOf returns the offer of a code that c could issue.
func (svc *Service) offerOf(c *catalog.Campaign) Offer {
	return Offer{requested: [1]wire.Redeemable{{Object: wire.ObjectCampaign, ID: c.ID}}, Ref: domain.CodeRef{Hypothetical: c, Group: svc.core.Shards[0]},
		Campaign: c.Ordinal, created: c.Created}
}
