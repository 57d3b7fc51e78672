package offers

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// What a customer could use is found by trying each offer alone on the order as it came. Each
// takes the steps of a validation, so that limits, dates and rules are those of a redemption.

// Offer is something that a customer may be able to use: a promotion tier or stack, a code, or a
// code that a campaign could give.
type Offer struct {
	asked    [1]wire.Redeemable
	Ref      codeRef
	Campaign uint32            // 0: a code of its own
	tier     *catalog.Document // nil: none
	stack    *catalog.Document // nil: none
	created  int64
}

func (o *Offer) Object() string { return o.asked[0].Object }

// offerCache keeps what of each project can still apply, for one version of the catalog.
type offerCache struct {
	mu    sync.Mutex
	lists map[uint32]offerList // guarded by mu; by project
}

type offerList struct {
	index  uint64 // of the catalog
	offers []Offer
}

// of returns the offers of a project without those that are switched off or over. The slice is
// shared: who calls changes nothing in it.
func (k *offerCache) of(e *Offers, v catalog.View, p *catalog.Project) []Offer {
	k.mu.Lock()
	defer k.mu.Unlock()
	if l, ok := k.lists[p.Ordinal]; ok && l.index == v.Index() {
		return l.offers
	}
	l := offerList{index: v.Index()}
	for q := (catalog.Query[catalog.Campaign]{Project: p.Ordinal, Limit: catalog.PageMax}); ; {
		page := v.ListCampaigns(q)
		for _, c := range page.Items {
			l.offers = e.appendOffers(l.offers, v, p, c)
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

// appendOffers appends what a campaign offers.
func (e *Offers) appendOffers(offers []Offer, v catalog.View, p *catalog.Project, c *catalog.Campaign) []Offer {
	over := func(end int64) bool { return end != 0 && end <= v.Time() }
	if !c.Active || over(c.End) {
		return offers
	}
	if !IsPromotion(c) {
		if c.Voucher.Type != wire.VoucherDiscount && (c.Voucher.Type != wire.VoucherGift || !c.Claimable) { // who gets a card has paid for it
			return offers
		}
		return append(offers, e.offerOf(c))
	}
	for _, d := range e.tiersOf(v, c.Ordinal) {
		if t, ok := e.tiers.of(d); ok && !t.Off && !over(t.End) {
			offers = append(offers, Offer{asked: [1]wire.Redeemable{{Object: wire.ObjectPromotionTier, ID: d.ID}}, Ref: e.Hashed(p, []byte(d.ID)),
				Campaign: c.Ordinal, tier: d, created: d.Created})
		}
	}
	for _, d := range e.stacksOf(v, c.Ordinal) {
		offers = append(offers, Offer{asked: [1]wire.Redeemable{{Object: wire.ObjectPromotionStack, ID: d.ID}}, Campaign: c.Ordinal, stack: d, created: d.Created})
	}
	return offers
}

// offerOf is a code that a campaign could give.
func (e *Offers) offerOf(c *catalog.Campaign) Offer {
	return Offer{asked: [1]wire.Redeemable{{Object: wire.ObjectCampaign, ID: c.ID}}, Ref: codeRef{imagined: c, Group: e.core.Shards[0]},
		Campaign: c.Ordinal, created: c.Created}
}

// TryCampaign tries a code that a campaign could give, in place of the last offer.
func (r *Redemption) TryCampaign(ctx context.Context, c *catalog.Campaign) error {
	one := r.E.offerOf(c)
	_, err := r.Try(ctx, &one)
	return err
}

// BeginOffers does what is the same for all offers. Afterwards all that is read is as new as the
// request (P1).
func (r *Redemption) BeginOffers(ctx context.Context) error {
	r.validates, r.Reads = true, true
	own := *r.req // what is tried is written into it
	r.req = &own
	if err := r.E.core.MayEvaluate(ctx, r.C, core.RoleViewer); err != nil {
		return err
	}
	if err := r.E.core.Current(ctx, r.C, r.E.core.CatLog); err != nil {
		return err
	}
	for _, g := range r.E.core.Shards {
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return core.Replication(r.C, err)
		}
	}
	r.Proved = true
	r.View = r.E.core.Catalog.View()
	if err := core.StillAllowed(r.C, r.View); err != nil {
		return err
	}
	if err := r.findSpot(); err != nil {
		return err
	}
	r.project = ProjectOf(r.C, r.View)
	if err := r.findCustomer(); err != nil {
		return err
	}
	if r.customer.Missing != nil { // shops ask with an id of their own, for somebody who never bought
		r.customer = r.E.customerBySource(r.project, &wire.Customer{SourceID: r.req.Customer.ID})
	}
	if err := r.readKnownCurrency(ctx); err != nil {
		return err
	}
	r.known.held = true
	r.readOrder()
	return r.checkKept()
}

// Try evaluates one offer, and reports whether a redemption of it would pass. What it does to the
// order stands in r until the next one.
func (r *Redemption) Try(ctx context.Context, o *Offer) (bool, error) {
	var err error
	r.offering = true
	if o.stack != nil {
		r.req.Redeemables = o.asked[:]
		err = r.findCodes()
	} else {
		r.Parts, r.sorted, r.chosen, r.group = r.Alone[:], r.sorted[:0], r.chosen[:0], nil
		r.wanted, r.stacked = o.asked[:], coupon.Hash{}
		err = r.addCode(0, o.Ref)
	}
	if r.group == nil {
		r.group = r.E.core.Shards[0]
	}
	if err == nil {
		r.prepareQueries()
		_, _, err = r.Decide(ctx)
	}
	if err != nil {
		if o.stack != nil && notTogether(err) {
			r.chosen = r.chosen[:0]
			return false, nil
		}
		return false, err
	}
	check, _ := r.refused()
	return check == nil, nil
}

// notTogether reports a stack that the project's rules or its shards do not let through as a whole:
// no offer, and no mistake of who asks.
func notTogether(err error) bool {
	var e *wire.Error
	return errors.As(err, &e) && strings.HasPrefix(e.Field, "redeemables")
}

// imagine is a code of a campaign that nobody has yet.
func (r *codeRef) imagine(l *shard.Look) {
	l.Now = r.Group.State.Now()
	l.View = shard.CodeView{Found: true, Project: r.imagined.Project, Campaign: r.imagined.Ordinal, Ordinal: shard.NoCode, Limit: 1,
		From: shard.AlwaysFrom, Until: shard.AlwaysUntil, Holder: r.Query.Customer}
	if terms := &r.imagined.Voucher; terms.Type == wire.VoucherGift {
		currency, _ := coupon.ParseCurrency(terms.Currency) // the campaign was refused with another
		l.View.IsGift, l.View.Balance, l.View.Currency = true, terms.GiftAmount, currency.Numeric()
	}
}

// ValidatePromotions finds the promotion tiers that apply to an order now, the best first: each
// to the order as it came, as if it were the only one.
func (e *Offers) ValidatePromotions(ctx context.Context, c core.Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	r := e.NewRedemption(&c, req)
	defer r.Release()
	if err := r.BeginOffers(ctx); err != nil {
		return nil, err
	}
	out := &wire.PromotionValidation{Promotions: []wire.PromotionOffer{}, TrackingID: req.TrackingID}
	offers := e.offers.of(e, r.View, r.project)
	for i := range offers {
		if offers[i].tier == nil {
			continue
		}
		fits, err := r.Try(ctx, &offers[i])
		if err != nil {
			return nil, err
		}
		if !fits {
			continue
		}
		one, err := r.promotionOffer()
		if err != nil {
			return nil, core.AsWire(&c, err)
		}
		out.Promotions = append(out.Promotions, *one)
	}
	slices.SortStableFunc(out.Promotions, func(a, b wire.PromotionOffer) int {
		return cmp.Or(cmp.Compare(b.AppliedDiscountAmount, a.AppliedDiscountAmount), cmp.Compare(a.Hierarchy, b.Hierarchy))
	})
	out.Valid, out.AsOf = len(out.Promotions) > 0, wire.Time(max(r.Now, e.core.Clock.UnixMilli()))
	return out, nil
}

// promotionOffer renders the tier that was tried last.
func (r *Redemption) promotionOffer() (*wire.PromotionOffer, error) {
	p := r.chosen[0]
	order, err := r.steps().Whole()
	if err != nil {
		return nil, err
	}
	t, d := p.promotion, p.tier
	out := &wire.PromotionOffer{Valid: true, ID: d.ID, Name: t.Name, Banner: t.Banner, Discount: t.discount.Shown(), Order: order,
		Hierarchy: t.Hierarchy, CampaignID: p.campaign.ID, Category: p.category(), Metadata: MetadataOr(t.Metadata),
		StartDate: wire.Time(t.Start), ExpirationDate: wire.Time(t.End), Object: wire.ObjectPromotionTier}
	if order != nil {
		out.DiscountAmount, out.AppliedDiscountAmount = order.TotalDiscountAmount, order.TotalAppliedDiscountAmount
	}
	return out, nil
}
