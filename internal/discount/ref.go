package discount

import (
	"github.com/scrip-engine/scrip/internal/money"
)

// ShippingUnit is Voucherify's reserved unit type for free shipping (UNIT, one unit,
// ADD_MISSING_ITEMS). As with any product, an existing line becomes free or a free one is added.
const ShippingUnit = "prod_5h1pp1ng"

// ShippingSource and ShippingName are the source ID and name of the built-in shipping product.
const (
	ShippingSource = "5h1pp1ng"
	ShippingName   = "Shipping"
)

// Ref references a product or SKU. The zero Ref is empty.
type Ref struct {
	ID       string // the id in Scrip
	SourceID string // the id in the shop
	Name     string // the product's name, or the SKU's
	Price    int64  // of one unit, minor units; read only with HasPrice
	HasPrice bool

	// IsNeverFree is set if the product or its SKU has a minimum price, or was deleted. It is not recorded.
	IsNeverFree bool
}

// Empty reports whether the reference is zero.
func (f *Ref) Empty() bool {
	return f.ID == "" && f.SourceID == "" && f.Name == "" && f.Price == 0 && !f.HasPrice
}

// FreeUnits describes the free units of one product. Single-product discounts hold these fields
// inline; AddManyItems uses Discount.Units.
type FreeUnits struct {
	Effect   Effect // AddNewItems or AddMissingItems
	UnitOff  int64  // units, 1 to money.AmountMax
	UnitType string // the id of the product or SKU that is free
	Product  Ref    // product details
	SKU      Ref    // SKU details; if set, they select the lines

}

// unit returns the discount's inline free units.
func (d *Discount) unit() FreeUnits {
	return FreeUnits{Effect: d.Effect, UnitOff: d.UnitOff, UnitType: d.UnitType, Product: d.Product, SKU: d.SKU}
}

func (f *Ref) validate(path, nameField string) error {
	if err := validateText(path+".id", f.ID); err != nil {
		return err
	}
	if err := validateText(path+".source_id", f.SourceID); err != nil {
		return err
	}
	if err := validateText(path+"."+nameField, f.Name); err != nil {
		return err
	}
	if f.Price < 0 || f.Price > money.AmountMax || (!f.HasPrice && f.Price != 0) {
		return invalid(path+".price", "must be from 0 to 9007199254740991")
	}
	return nil
}
