package discount

import "slices"

// Free shipping is a UNIT discount, but shipping is no gift. If the order has shipping lines, the
// discount waives them and adds no unit, whatever its effect and quantity. If earlier discounts have
// waived them all, it has no effect.

// waivesLines reports whether the gift is the shipping of one of the order's lines, or of one that an
// earlier discount added.
func (d *Discount) waivesLines(gift *FreeUnits, o *Order, r *Result) bool {
	if !isShipping(gift.UnitType) || d.addsShipment {
		return false
	}

	for i := range r.Lines {
		if r.Lines[i].Quantity > 0 && gift.matches(r.item(o, i)) {
			return true
		}
	}

	return false
}

// forShippingLines returns d with ADD_MISSING_ITEMS for the shipping that it waives. Its step records
// that effect, so older releases recompute it alike.
func (d *Discount) forShippingLines(o *Order, r *Result) *Discount {
	if d.Kind != Unit || d.Effect == AddMissingItems {
		return d
	}

	for i, gift := range d.free(new([1]FreeUnits)) {
		if gift.Effect != AddNewItems || !d.waivesLines(&gift, o, r) {
			continue
		}

		waiver := *d
		if d.Effect == AddManyItems {
			waiver.Units = slices.Clone(d.Units)
			waiver.Units[i].Effect = AddMissingItems
		} else {
			waiver.Effect = AddMissingItems
		}

		d = &waiver
	}

	return d
}

// hasAddedShipment reports whether a stored step added shipping to an order that had some, as releases up
// to v1.6.0 did. Such a unit joined a line, or took the price of one.
func (s *Step) hasAddedShipment() bool {
	if s.Discount == nil || s.Discount.Kind != Unit {
		return false
	}

	isShipment := func(gift FreeUnits) bool { return isShipping(gift.UnitType) }
	isDuplicate := func(u StepUnits) bool {
		return u.Added > 0 && (u.New == Item{} || u.New.IsShipping() && u.Cost > 0)
	}

	return slices.ContainsFunc(s.Units, isDuplicate) && slices.ContainsFunc(s.Discount.free(new([1]FreeUnits)), isShipment)
}
