package promo

import "github.com/scrip-engine/scrip/wire"

// Same selects the units that count together toward a purchase condition. The zero value counts all
// matching units together. Values are persisted: never renumber, only append.
type Same uint8

// Groups in which units are counted.
const (
	SameSKU     Same = 1
	SameProduct Same = 2
)

func parseSame(name wire.Opt[string]) (Same, error) {
	switch name.Or("") {
	case "":
		return 0, nil
	case wire.SameSKU:
		return SameSKU, nil
	case wire.SameProduct:
		return SameProduct, nil
	}

	return 0, invalid("discount.same", "must be SKU or PRODUCT")
}

func (s Same) render() wire.Opt[string] {
	switch s {
	case SameSKU:
		return wire.Some(wire.SameSKU)
	case SameProduct:
		return wire.Some(wire.SameProduct)
	}

	return wire.Opt[string]{}
}

func (d *Discount) validateSame() error {
	if d.Same > SameProduct {
		return invalid("discount.same", "must be SKU or PRODUCT")
	}

	return nil
}
