package redemption

import (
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
	default:
		p.discount = p.scoped(p.declared)
	}
}

// discountOf returns the code's discount for this order. Cards and unreadable discounts have none.
func (ev *Evaluation) discountOf(p *Part) (*promo.Discount, bool) {
	if p.discount == nil {
		return nil, false
	}
	return ev.excludingGiftCards(p.discount), true
}
