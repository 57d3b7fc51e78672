package ordersize

import "github.com/scrip-engine/scrip/internal/coupon"

const (
	// TiersMax has room for a sale price on every line, besides the other promotions.
	TiersMax = coupon.OrderItemsMax + coupon.PromotionsMax

	// RedemptionsMax adds the codes. More than coupon.OrderRedemptionsMax need format 7.
	RedemptionsMax = TiersMax + coupon.RedeemablesMax
)
