package shopsim

import "github.com/scrip-engine/scrip/wire"

func amountOff(d dice) object {
	effect := pick(d, wire.EffectApplyToOrder, wire.EffectApplyToItems, wire.EffectItemsProportionally,
		wire.EffectItemsByQuantity, wire.EffectItemsProportionallyQty)

	return withEffect(d, effect, object{
		"type":       wire.DiscountAmount,
		"amount_off": d.between(100, 1500),
		"currency":   homeCurrency,
		"amounts":    []object{{"currency": secondCurrency, "amount_off": d.between(100, 1500)}},
	})
}

func percentOff(d dice) object {
	discount := object{"type": wire.DiscountPercent, "percent_off": d.between(5, 60)}
	if d.chance(25) {
		discount["amount_limit"], discount["aggregated_amount_limit"] = d.between(500, 3000), nil
	}

	effect := pick(d, wire.EffectApplyToOrder, wire.EffectApplyToItems, wire.EffectApplyToEvery,
		wire.EffectApplyToMostExpensive)

	return withEffect(d, effect, discount)
}

func fixedPrice(d dice) object {
	effect := pick(d, wire.EffectApplyToOrder, wire.EffectApplyToItems)

	return withEffect(d, effect, object{"type": wire.DiscountFixed, "fixed_amount": d.between(500, 2500)})
}

// From firstForeignGiftSeed on, the free items of every third shop apply in both currencies.
const firstForeignGiftSeed = 2000

func freeItem(d dice) object {
	var gifts []object
	for _, p := range sample(d, 2, products) {
		effect := pick(d, wire.EffectAddMissingItems, wire.EffectAddNewItems)
		gifts = append(gifts, object{"unit_off": 1, "unit_type": p.id, "effect": effect})
	}

	discount := pick(d, gifts[0], gifts[1], object{"effect": wire.EffectAddManyItems, "units": gifts})
	discount["type"] = wire.DiscountUnit

	if d.seed >= firstForeignGiftSeed && d.seed%3 == 0 {
		discount["currency"], discount["amounts"] = homeCurrency, []object{{"currency": secondCurrency}}
	}

	return discount
}

func freeShipping(dice) object {
	return object{
		"type":      wire.DiscountUnit,
		"unit_off":  1,
		"unit_type": shipping.id,
		"effect":    wire.EffectAddMissingItems,
	}
}

// From firstPerSetSeed on, half of the shops have their multibuys per set.
const firstPerSetSeed = 2000

func buyXGetY(d dice) object {
	percent, quantity, repeat := pick(d, 50, 100), d.between(2, 3), d.between(1, 2)

	switch {
	case d.seed >= firstPerSetSeed && d.seed%4 == 1:
		return object{"type": wire.DiscountPercent, "percent_off": percent, "buy": object{"quantity": quantity - 1, "get": repeat}}
	case d.seed >= firstPerSetSeed && d.seed%4 == 3:
		return object{
			"type": wire.DiscountAmount, "amount_off": 5 * percent, "currency": homeCurrency, "buy": object{"amount": 1500 * quantity},
			"amounts": []object{{"currency": secondCurrency, "amount_off": 4 * percent, "buy_amount": 2000 * repeat}},
		}
	}

	return object{
		"type":                      wire.DiscountPercent,
		"percent_off":               percent,
		"effect":                    wire.EffectApplyToCheapest,
		"aggregated_quantity_limit": 1,
		"buy":                       object{"quantity": quantity, "repeat": repeat},
	}
}

func bundle(d dice) object {
	return object{
		"type":         wire.DiscountFixed,
		"fixed_amount": d.between(1000, 3000),
		"bundle":       []object{{"quantity": 2, "of": targets(d)}},
	}
}

// withEffect sets the effect of a discount and, for an effect on items, its products.
func withEffect(d dice, effect string, discount object) object {
	discount["effect"] = effect
	if effect == wire.EffectApplyToMostExpensive && d.seed%2 == 0 {
		discount["aggregated_quantity_limit"] = nil // the other shops get the default of one unit
	}

	if effect != wire.EffectApplyToOrder {
		discount["applicable_to"] = targets(d)
	}

	return discount
}

// targets selects all products but one, so that offers overlap and most carts qualify.
func targets(d dice) []object {
	var selected []object
	for _, p := range sample(d, len(products)-1, products) {
		selected = append(selected, object{"source_id": p.id})
	}

	return selected
}
