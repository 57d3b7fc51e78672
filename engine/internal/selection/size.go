package selection

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/ordersize"
)

// Size counts the promotion tiers of an order.
type Size struct{ sales, others int }

// With returns the size with another tier.
func (s Size) With(c Class) Size {
	if c.Sale {
		s.sales++
	} else {
		s.others++
	}

	return s
}

// TiersMax returns the most tiers that an order can store, including those of sales.
func (p *Policy) TiersMax() int {
	if p.SplitsSales {
		return coupon.PromotionsMax
	}

	return ordersize.TiersMax
}

// Fits reports whether an order can have these tiers.
func (p *Policy) Fits(s Size) bool {
	return s.others <= coupon.PromotionsMax && s.sales+s.others <= p.TiersMax()
}
