package selection

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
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

// Fits reports whether an order can have these tiers.
func (s Size) Fits() bool {
	return s.others <= coupon.PromotionsMax && s.sales+s.others <= ordersize.TiersMax
}
