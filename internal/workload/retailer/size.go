package retailer

import (
	"math"
)

const (
	// ScaleMin is the smallest scale, with 200 products. The full retailer has scale 1.
	ScaleMin = 0.002
	// scaleDefault has 90,000 products and SKUs, which fit a server in any data format.
	scaleDefault = 0.18
	// WeeksMax is the age of the full retailer: three years.
	WeeksMax = 156

	// Collections and their promotions stop shrinking at this scale. With fewer, the lines of a cart
	// would share them, and the cart would get fewer offers than at a large retailer.
	collectionScaleMin = 0.15

	skusPerProduct = 4
	// One in deleteEvery promotions is deleted when its week ends.
	deleteEvery = 10
)

// Size counts a retailer's objects.
type Size struct {
	// Each category and brand has a collection.
	Products, Categories, Brands int
	// These are created each week.
	ProductPromotions, CollectionPromotions, Orders int
	// MemberPrices is the number of categories that are discounted for members.
	MemberPrices int
	// Regulars are the returning customers of visits. Each has an order before the first week.
	Regulars  int
	GiftCards int
	// Weeks have ended before the current one.
	Weeks int
}

// SizeAt returns the size at a scale and age.
func SizeAt(scale float64, weeks int) Size {
	scaled := func(full float64) int { return int(math.Round(full * scale)) }
	floored := func(full float64) int { return int(math.Round(full * max(scale, collectionScaleMin))) }

	return Size{
		Products:             scaled(100_000),
		Categories:           floored(200),
		Brands:               floored(500),
		ProductPromotions:    scaled(1800),
		CollectionPromotions: floored(200),
		Orders:               scaled(300_000.0 / WeeksMax),
		MemberPrices:         floored(20),
		Regulars:             scaled(10_000),
		GiftCards:            scaled(1000),
		Weeks:                weeks,
	}
}

// SKUs returns the number of SKUs.
func (s Size) SKUs() int { return s.Products * skusPerProduct }

// Collections returns the number of filtered collections.
func (s Size) Collections() int { return s.Categories + s.Brands }

// Promotions returns the number of promotions in a week.
func (s Size) Promotions() int { return s.ProductPromotions + s.CollectionPromotions }

// Campaigns returns the number of campaigns that are created, including those that are deleted.
func (s Size) Campaigns() int {
	return (s.Weeks+1)*s.Promotions() + s.MemberPrices + orderCampaigns + codeCampaigns
}

// Codes returns the number of codes: the gift cards and the shared code.
func (s Size) Codes() int { return s.GiftCards + 1 }

// GiftBalance returns the initial balance of all gift cards, in minor units.
func (s Size) GiftBalance() int64 { return int64(s.GiftCards) * giftBalance }
