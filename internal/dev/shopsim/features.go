package shopsim

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// Feature is a capability of the product that a shop may use.
type Feature string

const (
	featureCards      Feature = "gift card"
	featurePoints     Feature = "points"
	featureReferrals  Feature = "referral"
	featurePromotions Feature = "promotion tier"
	featureExclusive  Feature = "exclusive"
	featureStacking   Feature = "stacking rules"
	featureCurrencies Feature = "second currency"
	featureShipping   Feature = "shipping"
	featureTax        Feature = "tax"

	featureSubscription Feature = "subscription"
	featureAutomatic    Feature = "automatic promotion"
)

// optionalFeatures are enabled per shop. Leaving some out lets the others meet more often.
var optionalFeatures = []Feature{
	featureCards, featurePoints, featureReferrals, featurePromotions, featureExclusive,
	featureStacking, featureCurrencies, featureShipping, featureTax,
}

// variant generates one type of discount, limit or rule.
type variant struct {
	feature  Feature
	generate func(dice) object
}

var discounts = []variant{
	{"amount off", amountOff},
	{"percent off", percentOff},
	{"fixed price", fixedPrice},
	{"free item", freeItem},
	{"free shipping", freeShipping},
	{"buy X get Y", buyXGetY},
	{"bundle", bundle},
}

// discountLimits are sized so that some run out during a workload of a few hundred operations.
var discountLimits = []variant{
	{"use limit", periodicLimit(wire.MeasureRedemptions, 3, 15)},
	{"discount budget", periodicLimit(wire.MeasureDiscountAmount, 5_000, 40_000)},
	{"order budget", periodicLimit(wire.MeasureOrderAmount, 50_000, 300_000)},
	{"unit limit", periodicLimit(wire.MeasureUnits, 4, 30)},
	{"customer limit", lifetimeLimit(wire.ScopePerCampaign, wire.MeasureCustomers, 3, 5)},
	{featureSubscription, lifetimeLimit(wire.ScopePerCustomerPerCampaign, wire.MeasureMonths, 1, 3)},
}

var cardLimit = variant{"card budget", periodicLimit(wire.MeasureGiftAmount, 30_000, 150_000)}

// rules has no summary segment, because those are eventually consistent (G3).
var rules = []variant{
	{"minimum amount", comparison("order.amount", "$more_than_or_equal", 2_000, 7_000)},
	{"minimum units", comparison("order.items.count", "$more_than_or_equal", 2, 3)},
	{"order history", comparison("customer.orders.count", "$less_than", 1, 10)},
	{"excluded product", excludedProduct},
}

func allFeatures() []Feature {
	all := append(slices.Clone(optionalFeatures), featureAutomatic)
	for _, v := range slices.Concat(discounts, discountLimits, []variant{cardLimit}, rules) {
		all = append(all, v.feature)
	}

	return all
}

func lifetimeLimit(scope, measure string, least, most int) func(dice) object {
	return func(d dice) object {
		return object{"scope": scope, measure: d.between(least, most)}
	}
}

func periodicLimit(measure string, least, most int) func(dice) object {
	return func(d dice) object {
		return object{
			"scope":  pick(d, wire.ScopePerCampaign, wire.ScopePerCustomerPerCampaign),
			"period": pick[any](d, nil, nil, wire.PeriodDay, wire.PeriodWeek, wire.PeriodMonth),
			measure:  d.between(least, most),
		}
	}
}

func comparison(name, operator string, least, most int) func(dice) object {
	return func(d dice) object {
		condition := object{"name": name, "conditions": object{operator: []int{d.between(least, most)}}}

		return object{"rules": object{"1": condition}}
	}
}

func excludedProduct(d dice) object {
	excluded := []object{{"object": "product", "id": pick(d, products...).id}}

	return object{"applicable_to": object{"excluded": excluded}}
}
