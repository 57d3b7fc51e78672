package redemption

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// Qualification validates each offer alone against the original order, with the same limits, dates
// and rules as a redemption.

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

// isStackingError reports whether stacking rules or sharding reject a promotion stack. Such a stack is
// skipped.
func isStackingError(err error) bool {
	var e *wire.Error
	return errors.As(err, &e) && strings.HasPrefix(e.Field, "redeemables")
}

// ValidatePromotions lists the promotion tiers that apply to an order, best first, each evaluated
// independently.
func (svc *Service) ValidatePromotions(ctx context.Context, c core.Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	q, err := svc.NewQualifier(ctx, &c, req, Assumptions{})
	if err != nil {
		return nil, err
	}
	defer q.Release()
	return q.applicableTiers(ctx, func(*catalog.Campaign) bool { return true })
}

// applicableTiers evaluates each tier of the included campaigns alone.
func (q Qualifier) applicableTiers(ctx context.Context, include func(*catalog.Campaign) bool) (*wire.PromotionValidation, error) {
	out := &wire.PromotionValidation{Promotions: []wire.PromotionOffer{}, TrackingID: q.req.TrackingID}
	offers := q.Service.offers.of(q.Service, q.View, q.Project)
	for i := range offers {
		if offers[i].tier == nil || !include(q.View.Campaign(offers[i].Campaign)) {
			continue
		}
		ev, err := q.Try(ctx, &offers[i])
		if err != nil {
			return nil, err
		}
		if !ev.Applies() {
			continue
		}
		offer, err := ev.promotionOffer()
		if err != nil {
			return nil, core.AsWire(q.Call, err)
		}
		out.Promotions = append(out.Promotions, *offer)
	}
	slices.SortStableFunc(out.Promotions, func(a, b wire.PromotionOffer) int {
		return cmp.Or(cmp.Compare(b.AppliedDiscountAmount, a.AppliedDiscountAmount), cmp.Compare(a.Hierarchy, b.Hierarchy))
	})
	out.Valid, out.AsOf = len(out.Promotions) > 0, wire.Time(max(q.Now, q.Service.core.Clock.UnixMilli()))
	return out, nil
}

// promotionOffer renders the evaluated tier.
func (ev *Evaluation) promotionOffer() (*wire.PromotionOffer, error) {
	p := ev.chosen[0]
	order, err := ev.steps().RenderFinal()
	if err != nil {
		return nil, err
	}
	t, d := p.promotion, p.tier
	out := &wire.PromotionOffer{Valid: true, ID: d.ID, Name: t.Name, Banner: t.Banner, Discount: t.CompiledDiscount.Shown(), Order: order,
		Hierarchy: t.Hierarchy, CampaignID: p.Campaign.ID, Category: p.category(), Metadata: domain.MetadataOr(t.Metadata),
		StartDate: wire.Time(t.Start), ExpirationDate: wire.Time(t.End), Object: wire.ObjectPromotionTier}
	if order != nil {
		out.DiscountAmount, out.AppliedDiscountAmount = order.TotalDiscountAmount, order.TotalAppliedDiscountAmount
	}
	return out, nil
}
