package discount

import "github.com/scrip-engine/scrip/wire"

// effectNames is indexed by Effect; index 0 is no effect.
var effectNames = [...]string{
	ApplyToOrder:                         wire.EffectApplyToOrder,
	AddNewItems:                          wire.EffectAddNewItems,
	AddMissingItems:                      wire.EffectAddMissingItems,
	ApplyToItems:                         wire.EffectApplyToItems,
	ApplyToItemsProportionally:           wire.EffectItemsProportionally,
	ApplyToItemsByQuantity:               wire.EffectItemsByQuantity,
	ApplyToItemsProportionallyByQuantity: wire.EffectItemsProportionallyQty,
	ApplyToCheapest:                      wire.EffectApplyToCheapest,
	ApplyToMostExpensive:                 wire.EffectApplyToMostExpensive,
	ApplyToEvery:                         wire.EffectApplyToEvery,
	AddManyItems:                         wire.EffectAddManyItems,
}

// String returns the API name, or "UNKNOWN".
func (e Effect) String() string {
	if e >= ApplyToOrder && int(e) < len(effectNames) {
		return effectNames[e]
	}
	return "UNKNOWN"
}

// ParseEffect parses an effect's API name. An empty name yields 0, for Default to fill in. An error
// is a *wire.FieldError for field.
func ParseEffect(field, name string) (Effect, error) {
	for e, known := range effectNames {
		if known == name {
			return Effect(e), nil
		}
	}
	return 0, invalid(field, "is not an effect")
}

// Default fills in a missing effect as Voucherify does: ApplyToItems with targets, else
// ApplyToOrder. Unit discounts get AddManyItems if they have Units, else the least generous
// AddMissingItems.
func (d *Discount) Default() {
	for i := range d.Units {
		if d.Units[i].Effect == 0 {
			d.Units[i].Effect = AddMissingItems
		}
	}
	switch {
	case d.Effect != 0:
	case d.Kind == Unit && len(d.Units) > 0:
		d.Effect = AddManyItems
	case d.Kind == Unit:
		d.Effect = AddMissingItems
	case d.Buy.Get > 0:
		d.Effect = d.perUnitEffect()
	case d.Buy.Amount > 0 && len(d.ApplicableTo) > 0:
		d.Effect = ApplyToItemsProportionally
	case len(d.ApplicableTo) > 0 || len(d.bundle) > 0:
		d.Effect = ApplyToItems
	default:
		d.Effect = ApplyToOrder
	}
}
