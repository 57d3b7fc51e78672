package offers

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// discountCache keeps the discounts of campaigns as they are evaluated.
type discountCache struct {
	core.Decoded[catalog.Campaign, promo.Discount]
}

// of returns what a code gives: its own discount, decoded into own, or its campaign's.
func (d *discountCache) of(c *catalog.Campaign, v *shard.CodeView, own *promo.Discount) (*promo.Discount, bool) {
	if len(v.Discount) > 0 {
		var err error
		*own, _, err = promo.DecodeDiscount(v.Discount)
		return own, err == nil
	}
	if c == nil || len(c.Voucher.Discount) == 0 {
		return nil, false
	}
	return d.Find(c, func() (promo.Discount, error) {
		discount, _, err := promo.DecodeDiscount(c.Voucher.Discount)
		return discount, err
	})
}

// discountOf is what the code takes off; false where it is a card, or cannot be read.
func (r *Redemption) discountOf(p *part) (*promo.Discount, bool) {
	if !p.read {
		p.read = true
		if d, ok := r.givenBy(p); ok {
			if p.discount = p.scoped(d); d.Kind == promo.Unit {
				p.discount = r.E.knownUnits(r.View, r.project.Ordinal, d)
			}
		}
	}
	if p.discount == nil {
		return nil, false
	}
	return r.sparingCards(p.discount), true
}

// givenBy is the discount as the code or the promotion has it.
func (r *Redemption) givenBy(p *part) (*promo.Discount, bool) {
	if p.promotion != nil {
		return &p.promotion.discount, true
	}
	return r.E.discounts.of(p.campaign, &p.Look.View, &p.own)
}
