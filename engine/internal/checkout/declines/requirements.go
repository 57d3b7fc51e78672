package declines

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// namedProductsMax bounds the products named in a requirement.
const namedProductsMax = 20

// isMissingInput reports whether a decline is due to something missing from the request.
func isMissingInput(o coupon.Outcome) bool {
	return o == coupon.MissingOrder || o == coupon.MissingAmount || o == coupon.OrderRules || o == coupon.NoEffect || o == coupon.MissingCustomer
}

// UnmetRequirements lists what the request needs for a declined code to apply, or nil if nothing would help.
// It reruns all checks, because a decline reports only the first failure.
func (d Describer) UnmetRequirements(p *pricing.Verdict, decline coupon.Outcome) *wire.Lacks {
	if !isMissingInput(decline) || d.isHopeless(p) {
		return nil
	}
	out := &wire.Lacks{NotYet: !p.Closed && !p.WrongStore && p.MissingIdentifier == "" && p.PointsFit()}
	if _, ok := d.cart.DiscountOf(p); ok {
		out.Needs = p.Discount.Needs(d.cart.Stack.ItemsFor(p.Discount), false)
		if decline == coupon.NoEffect && p.Discount.Kind == discount.Unit {
			out.Needs = append(out.Needs, wire.Need{Kind: wire.NeedShipping})
		}
	}
	for i := range p.Rules {
		rule := &p.Rules[i]
		if rule.Rules == nil || p.CheckCardScope(rule).Outcome != coupon.OK {
			return nil
		}
		q := d.result.Rules().RuleRequest(p, rule)
		needs, mendable := rule.Rules.Lacks(&q)
		out.Needs, out.NotYet = append(out.Needs, needs...), out.NotYet && mendable
	}

	addShardRequirements(out, p)

	if out.Needs = d.nameRequirements(out.Needs); len(out.Needs) == 0 {
		return nil
	}
	return out
}

// isHopeless reports whether no addition to the request can make an offer apply.
func (d Describer) isHopeless(p *pricing.Verdict) bool {
	isClosedOrder := d.in.IsCancelled || d.in.Earlier.IsLess

	return !p.Exists || isClosedOrder || p.Look.View.IsGift && d.cart.ForbidsCardPayment()
}

// addShardRequirements adds what the shard's checks need.
func addShardRequirements(out *wire.Lacks, p *pricing.Verdict) {
	facts := p.Facts
	shard.ExaminePart(&p.Look.View, &facts, &p.Use, p.AdjustedCounters, func(c shard.Check) {
		switch {
		case !c.Refuses:
		case c.Outcome == coupon.MissingCustomer:
			out.Needs = append(out.Needs, wire.Need{Kind: wire.NeedCustomer})
		case c.Outcome == coupon.MissingOrder || c.Outcome == coupon.MissingAmount:
			out.Needs = append(out.Needs, wire.Need{Kind: wire.NeedOrder})
		case c.Outcome == coupon.NotTheHolder && facts.Customer == (coupon.ID{}) && p.Look.View.Holder != (coupon.ID{}):
		case !isMissingInput(c.Outcome):
			out.NotYet = false
		}
	})
	if v := &p.Look.View; v.IsGift && v.Balance == 0 {
		out.NotYet = false // the shard reports this only once there is an amount to pay
	}
}

// renderTerms describes a code's benefit and conditions. It returns nil if a required PIN is missing or
// wrong.
func (d Describer) renderTerms(p *pricing.Verdict) *wire.Terms {
	if !p.Exists || p.Facts.PIN != coupon.OK {
		return nil
	}
	out := new(wire.Terms)
	if p.Campaign != nil {
		open, closed := d.svc.BranchNames(d.in.View, p.Campaign)
		if out.Campaign, out.Branches = p.Campaign.Name, open; len(open) == 0 {
			out.Branches = closed // an empty list would mean all stores
		}
	}
	if until := min(p.Look.View.Until, p.Facts.CampaignUntil); until != tables.AlwaysUntil {
		out.ExpirationDate = wire.Time(until)
	}
	if discount, ok := d.cart.DiscountOf(p); ok {
		of, except := p.Discount.For()
		out.Discount, out.For, out.NotFor = discount.Shown(), d.nameProducts(of), d.nameProducts(except)
		out.Needs = p.Discount.Needs(d.cart.Stack.ItemsFor(p.Discount), true)
		for _, u := range p.Discount.Counted() {
			u.Of = d.nameProducts(u.Of)
			out.Units = append(out.Units, u)
		}
	}
	for i := range p.Rules {
		if rule := &p.Rules[i]; rule.Rules != nil {
			q := d.result.Rules().RuleRequest(p, rule)
			if shopper := core.AsShopper(d.call); shopper != nil && shopper.InPortal {
				q.HideCustomer = false // a signed-in shopper may see conditions on themselves
			}
			out.Needs = append(out.Needs, rule.Rules.Needs(&q)...)
		}
	}
	out.Needs = d.nameRequirements(out.Needs)
	return out
}

// TermsForShopper returns the terms of the evaluated offer, or nil. Conditions without a structured
// form become one NeedOther. See also UnmetForShopper.
func (d Describer) TermsForShopper() *wire.Terms {
	all := d.renderTerms(&d.result.Verdicts[0])
	if all == nil {
		return nil
	}
	needs := slices.DeleteFunc(all.Needs, func(n wire.Need) bool {
		return n.Kind == wire.NeedCustomer || n.Kind == wire.NeedOrder || n.Kind == wire.NeedOther && n.Message == ""
	})
	limits, opaque := d.limitsForShopper(&d.result.Verdicts[0])
	if opaque || d.hasOpaqueConditions(&d.result.Verdicts[0]) {
		needs = append(needs, wire.Need{Kind: wire.NeedOther})
	}
	if len(needs)+len(all.For)+len(all.NotFor)+len(all.Branches)+len(all.Units)+len(limits) == 0 {
		return nil
	}
	out := &wire.Terms{For: all.For, NotFor: all.NotFor, Needs: needs, Branches: all.Branches, Limits: limits, Units: all.Units}
	named := slices.Clone(all.For)
	for _, n := range needs {
		named = append(named, n.Of...)
	}
	for _, g := range d.nameProducts(named) {
		if in := d.collectionNames(g); len(in.Goods) > 0 {
			out.Collections = append(out.Collections, in)
		}
	}
	return out
}

// collectionNames lists the products of a static collection. A filter would require a full scan, so it
// yields none.
func (d Describer) collectionNames(g wire.NamedGoods) (out wire.CollectionNames) {
	discount, ok := d.in.View.DocumentByRef(d.in.Project.Ordinal, catalog.DocumentCollection, g.ID)
	if !ok || g.Object != ObjectCollection {
		return out
	}
	all := d.svc.render.Collection(d.in.View, discount).Products
	shown := all[:min(len(all), namedProductsMax)]
	out.Name, out.More = g.Name, int64(len(all)-len(shown))
	for _, it := range shown {
		name := d.nameProduct(wire.NamedGoods{Object: it.Object, ID: it.ID}).Name
		if it.ProductID != "" { // a variant name such as "size 31" needs context
			name = d.nameProduct(wire.NamedGoods{ID: it.ProductID}).Name + " " + name
		}
		out.Goods = append(out.Goods, name)
	}
	return out
}

// nameRequirements adds product names and drops duplicate or implied requirements.
func (d Describer) nameRequirements(needs []wire.Need) (out []wire.Need) {
	for i := range needs {
		needs[i].Of, needs[i].Except = d.nameProducts(needs[i].Of), d.nameProducts(needs[i].Except)
	}
	for _, n := range needs {
		isOfSame := func(m wire.Need) bool { return slices.Equal(m.Of, n.Of) && slices.Equal(m.Except, n.Except) }
		duplicate := slices.ContainsFunc(out, func(m wire.Need) bool {
			return m.Kind == n.Kind && m.Least == n.Least && m.Most == n.Most && (m.Message == n.Message || n.Message == "") && isOfSame(m)
		})
		implied := n.Kind == wire.NeedItem && slices.ContainsFunc(needs, func(m wire.Need) bool { return m.Least.Value > 0 && isOfSame(m) })
		if !duplicate && !implied {
			out = append(out, n)
		}
	}
	return out
}

func (d Describer) nameProducts(all []wire.NamedGoods) (out []wire.NamedGoods) {
	for i, g := range all {
		if i > 0 && all[i-1].ID == g.ID {
			continue // a plain string in a rule yields both a product and a SKU
		}
		if g = d.nameProduct(g); !slices.ContainsFunc(out, func(had wire.NamedGoods) bool { return had.ID == g.ID }) {
			out = append(out, g)
		}
		if len(out) == namedProductsMax {
			break
		}
	}
	return out
}

const ObjectCollection = "products_collection"

func (d Describer) nameProduct(g wire.NamedGoods) wire.NamedGoods {
	if g.Name = cmp.Or(g.Name, g.ID); g.Object == ObjectCollection {
		if discount, ok := d.in.View.DocumentByRef(d.in.Project.Ordinal, catalog.DocumentCollection, g.ID); ok {
			g.ID, g.Name = discount.ID, discount.Key
		}
		return g
	}
	switch found := d.svc.domain.FindProduct(d.in.View, d.in.Project.Ordinal, "", "", g.ID, g.Object); {
	case found.Sku != nil:
		return wire.NamedGoods{Object: wire.ObjectSKU, ID: found.Sku.ID, Name: cmp.Or(found.SKU.SKU, found.Sku.Key, g.ID)}
	case found.Product != nil:
		return wire.NamedGoods{Object: "product", ID: found.Product.ID, Name: cmp.Or(found.Content.Name, found.Product.Key, g.ID)}
	case g.ID == discount.ShippingUnit || g.ID == discount.ShippingSource:
		g.Name = discount.ShippingName
	}
	return g
}
