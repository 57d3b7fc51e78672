package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/promo"
)

// loadDiscount loads the discount of a code or promotion tier. It follows loadRules.
func (ld *loader) loadDiscount(p *loadedCode) {
	p.declared, p.discount = nil, nil
	if p.promotion != nil {
		p.declared = &p.promotion.CompiledDiscount
	} else if d, ok := ld.Service.domain.Discounts.Of(p.Campaign, &p.Look.View); ok {
		p.declared = d
	}
	switch {
	case p.declared == nil:
	case p.declared.Kind == promo.Unit:
		p.discount = ld.Service.domain.ResolveUnits(ld.View, ld.Project.Ordinal, p.declared)
	case p.setsSalePrices():
		p.discount = p.scoped(p.saleDiscount())
	default:
		p.discount = p.scoped(p.declared)
	}
}

// setsSalePrices reports whether the code is a valid tier of a sale. A campaign, its tiers and their rules
// are separate writes, so concurrent edits can get past campaigns.checkSale.
func (p *loadedCode) setsSalePrices() bool {
	if p.promotion == nil || !p.Campaign.Sale {
		return false
	}

	dependsOnCart := func(rule PartRule) bool { return rule.Rules != nil && !rule.Rules.AllowsSale() }

	return p.declared.PricesByUnit() && p.declared.IsPerUnit() && !slices.ContainsFunc(p.Rules, dependsOnCart)
}

func (p *loadedCode) saleDiscount() *promo.Discount {
	if p.indexed != nil {
		return p.indexed.Tier.WithBenefit
	}

	return p.declared.AsSale()
}

// isSale reports whether the code sets sale prices. On a changed order, that is as it was redeemed.
func (p *loadedCode) isSale() bool { return p.discount.IsSale() }

// discountOf returns the code's discount for this order. Cards and unreadable discounts have none.
func (ev *Evaluation) discountOf(p *Part) (*promo.Discount, bool) {
	if p.discount == nil {
		return nil, false
	}
	return ev.excludingGiftCards(p.discount), true
}
