package discount

import (
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A Unit discount changes quantities instead of prices, so it has its own evaluation in unit.go.
var unitSpec = kindSpec{name: wire.DiscountUnit, effects: 1<<AddNewItems | 1<<AddMissingItems | 1<<AddManyItems}

func (d *Discount) validateUnits() error {
	unit := d.unit()
	inPlace := unit.UnitType != "" || unit.UnitOff != 0 || !unit.Product.Empty() || !unit.SKU.Empty()
	switch {
	case d.Kind != Unit && unit.UnitOff != 0:
		return foreignField("unit_off", d.Kind)
	case d.Kind != Unit && inPlace:
		return foreignField("unit_type", d.Kind)
	case d.Kind != Unit && len(d.Units) != 0:
		return foreignField("units", d.Kind)
	case d.Kind != Unit:
		return nil
	case d.Effect != AddManyItems && len(d.Units) != 0:
		return foreignToEffect("units", d.Effect)
	case d.Effect != AddManyItems:
		return unit.validate("discount")
	case inPlace:
		return invalid("discount.unit_type", "must be set inside units with effect ADD_MANY_ITEMS")
	case len(d.Units) == 0 || len(d.Units) > unitsMax:
		return invalid("discount.units", "must have 1 to "+strconv.Itoa(unitsMax)+" products")
	}
	for i := range d.Units {
		if err := d.Units[i].validate("discount.units[" + strconv.Itoa(i) + "]"); err != nil {
			return err
		}
	}
	return nil
}

func (u *FreeUnits) validate(path string) error {
	if u.Effect != AddNewItems && u.Effect != AddMissingItems {
		return invalid(path+".effect", "must be ADD_NEW_ITEMS or ADD_MISSING_ITEMS")
	}
	if u.UnitOff < 1 || u.UnitOff > money.AmountMax {
		return invalid(path+".unit_off", amountRange)
	}
	if u.UnitType == "" {
		return invalid(path+".unit_type", "is required: the id of the product or SKU that is free")
	}
	if err := validateText(path+".unit_type", u.UnitType); err != nil {
		return err
	}
	if err := u.Product.validate(path+".product", "name"); err != nil {
		return err
	}
	return u.SKU.validate(path+".sku", "sku")
}

// Unit flags mark which references follow and which have a price.
const (
	flagProduct = 1 << iota
	flagProductPrice
	flagSKU
	flagSKUPrice
	flagsKnown = 1<<iota - 1
)

func encodeUnit(dst []byte, d *Discount) []byte {
	unit := d.unit()
	return appendUnits(dst, &unit)
}

func appendUnits(dst []byte, u *FreeUnits) []byte {
	dst = appendText(appendNumber(dst, u.UnitOff), u.UnitType)
	dst = append(dst, refFlags(&u.Product)|refFlags(&u.SKU)<<2)
	return appendRef(appendRef(dst, &u.Product), &u.SKU)
}

// refFlags returns a reference's two flags in the product's bit positions.
func refFlags(f *Ref) byte {
	switch {
	case f.Empty():
		return 0
	case f.HasPrice:
		return flagProduct | flagProductPrice
	}
	return flagProduct
}

func appendRef(dst []byte, f *Ref) []byte {
	if f.Empty() {
		return dst
	}
	dst = appendText(appendText(appendText(dst, f.ID), f.SourceID), f.Name)
	if f.HasPrice {
		dst = appendNumber(dst, f.Price)
	}
	return dst
}

func decodeUnit(r *reader, d *Discount) {
	u := r.units()
	d.UnitOff, d.UnitType, d.Product, d.SKU = u.UnitOff, u.UnitType, u.Product, u.SKU
}

func (r *reader) manyUnits(d *Discount) {
	for n := r.count(); n > 0 && r.Ok(); n-- {
		effect := Effect(r.U8())
		u := r.units()
		u.Effect = effect
		d.Units = append(d.Units, u)
	}
}

func (r *reader) units() (u FreeUnits) {
	u.UnitOff, u.UnitType = r.number(), r.text()
	flags := r.U8()
	if flags&^byte(flagsKnown) != 0 {
		r.Fail("unknown flags")
	}
	r.ref(&u.Product, flags)
	r.ref(&u.SKU, flags>>2)
	return u
}

// ref reads a reference, with flags in the product's bit positions. It rejects a flagged empty
// reference or a price without one as non-canonical.
func (r *reader) ref(f *Ref, flags byte) {
	if flags&flagProduct != 0 {
		f.ID, f.SourceID, f.Name = r.text(), r.text(), r.text()
		if f.HasPrice = flags&flagProductPrice != 0; f.HasPrice {
			f.Price = r.number()
		}
	}
	if refFlags(f) != flags&(flagProduct|flagProductPrice) {
		r.Fail("flags differ from the reference")
	}
}

func renderUnit(d *Discount, out *wire.Discount) {
	if d.Effect != AddManyItems {
		out.UnitOff, out.UnitType = wire.Some(d.UnitOff), d.UnitType
		out.Product, out.SKU = renderRef(&d.Product, false), renderRef(&d.SKU, true)
	}
	for i := range d.Units {
		u := &d.Units[i]
		out.Units = append(out.Units, wire.DiscountUnits{UnitOff: wire.Some(u.UnitOff), UnitType: u.UnitType,
			Effect: u.Effect.String(), Product: renderRef(&u.Product, false), SKU: renderRef(&u.SKU, true)})
	}
}

func renderRef(r *Ref, sku bool) wire.ItemProduct {
	out := wire.ItemProduct{ID: r.ID, SourceID: r.SourceID}
	if sku {
		out.SKU = r.Name
	} else {
		out.Name = r.Name
	}
	if r.HasPrice {
		out.Price = wire.Some(r.Price)
	}
	return out
}

func describeUnit(d *Discount) string {
	if strings.HasSuffix(d.UnitType, ShippingSource) {
		return "free shipping"
	}
	return "a free product"
}
