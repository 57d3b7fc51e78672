package orders

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// A RECOMPUTE return checks the codes' validation rules against the remaining items, so a discount
// is lost if the order falls below its minimum. Only conditions on the order are checked again, with
// the rules, products and collections of the sale.

// returnTerms are the terms of the sale that a return belongs to.
type returnTerms struct {
	*saleterms.Terms

	cart   *saleterms.Cart
	offers []*saleterms.Offer // by step; nil if its rules are not checked again

	campaigns []*catalog.Campaign // by step; nil for a standalone code
	applied   []string            // IDs of those that still apply to the remaining items
}

func (t *returnTerms) meets(step int, remaining *promo.Goods) bool {
	return t.offers[step] == nil || t.cart.Meets(t.offers[step], remaining, t)
}

func (t *returnTerms) markApplied(step int) {
	if campaign := t.campaigns[step]; campaign != nil {
		t.applied = append(t.applied, campaign.ID)
	}
}

// HasCodeOf satisfies promo.AppliedCodes.
func (t *returnTerms) HasCodeOf(campaign string) bool { return slices.Contains(t.applied, campaign) }

// loadTerms reads the terms of r.Sold, which must have an order.
func (r *ItemReturn) loadTerms() (*returnTerms, error) {
	sale, view := r.Sold, r.Service.core.Catalog.View()
	source := saleterms.Catalog{Decoded: r.Service.domain, View: view, Project: view.Project(sale.Parent.Project)}

	terms, err := render.ReadSaleTerms(source, r.soldRequests(), nil)
	if err != nil {
		return nil, err
	}

	offers := make([]*saleterms.Offer, len(sale.Children))
	campaigns := make([]*catalog.Campaign, len(sale.Children))

	for i := range sale.Children {
		rec, discount := &sale.Children[i], sale.Steps[i].Discount
		campaigns[i] = view.Campaign(rec.Campaign)

		if discount == nil || !discount.OfGoods || rec.PaysWithPoints() {
			continue
		}

		if offers[i], err = r.offerOf(source, terms, rec); err != nil {
			return nil, err
		}
	}

	return &returnTerms{Terms: terms, cart: terms.Cart(sale.AsRequest(), sale.Parent.Stamp), offers: offers, campaigns: campaigns}, nil
}

// soldRequests returns the requests that r.Sold consists of, oldest first.
func (r *ItemReturn) soldRequests() (requests []*render.StoredOrder) {
	if !r.Sold.IsJoined {
		return []*render.StoredOrder{r.Sold}
	}

	isCovered := func(rec shard.Record) bool { return r.Sold.IndexOf(rec.ID) >= 0 }

	for _, request := range r.joined {
		if request.IsActiveEmptySelection() || slices.ContainsFunc(request.Children, isCovered) {
			requests = append(requests, request.StoredOrder)
		}
	}

	return requests
}

// offerOf returns the recorded terms of a redemption, or else infers them.
func (r *ItemReturn) offerOf(source saleterms.Catalog, terms *saleterms.Terms, rec *shard.Record) (*saleterms.Offer, error) {
	if offer := terms.Of(rec); offer != nil {
		return offer, nil
	}

	_, since, err := orderstate.OriginalRedemption(r.Group, rec)
	if err != nil {
		return nil, err
	}

	var code shard.Look
	if err := r.Group.State.Lookup(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, &code); err != nil {
		return nil, err
	}

	var own *offerterms.CompiledTerms
	if d := r.Service.render.TermsOf(source.View, source.Project, code.View.Code); d != nil {
		own, _ = r.Service.domain.Terms.Of(d) // nil if a newer version wrote them
	}

	return terms.Infer(source.View.Campaign(code.View.Campaign), own, since), nil
}
