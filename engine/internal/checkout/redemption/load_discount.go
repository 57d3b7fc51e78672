package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/discount"
)

// loadDiscount loads the discount of a code or promotion tier. It follows loadRules.
func (ld *loader) loadDiscount(p *loadedCode) {
	p.Declared, p.Discount, p.WithBenefit = nil, nil, nil

	if p.indexed != nil && p.Tier != nil {
		p.WithBenefit = p.indexed.Tier.WithBenefit
	}

	if p.Tier != nil {
		p.Declared = &p.Tier.CompiledDiscount
	} else if d, ok := ld.Service.domain.Discounts.Of(p.Campaign, &p.Look.View); ok {
		p.Declared = d
	}
	switch {
	case p.Declared == nil:
	case p.Declared.Kind == discount.Unit:
		p.Discount = ld.Service.domain.ResolveUnits(ld.View, ld.Project.Ordinal, p.Declared)
	case p.setsSalePrices():
		p.Discount = p.Scoped(p.saleDiscount())
	default:
		p.Discount = p.Scoped(p.Declared)
	}
}

// setsSalePrices reports whether the code is a valid tier of a sale. A campaign, its tiers and their rules
// are separate writes, so concurrent edits can get past campaigns.checkSale.
func (p *loadedCode) setsSalePrices() bool {
	if p.Tier == nil || !p.Campaign.Sale {
		return false
	}

	dependsOnCart := func(rule pricing.Rule) bool { return rule.Rules != nil && !rule.Rules.AllowsSale() }

	return p.Declared.IsPerUnit() && !slices.ContainsFunc(p.Rules, dependsOnCart)
}

func (p *loadedCode) saleDiscount() *discount.Discount {
	if p.indexed != nil {
		return p.indexed.Tier.WithBenefit
	}

	return p.Declared.AsSale()
}
