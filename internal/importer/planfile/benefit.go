package planfile

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// The values of the column Type.
const (
	percentOff  = "percent_off"  // off each unit, or each set of Quantity
	amountOff   = "amount_off"   // likewise
	unitPrice   = "unit_price"   // of each unit
	bundlePrice = "bundle_price" // of each set
	freeUnits   = "free_units"   // in each set

	// Custom marks a discount that the columns cannot express. An import leaves it as it is.
	Custom = "custom"
)

// Types returns the values of the column Type.
func Types() []string {
	return []string{percentOff, amountOff, unitPrice, bundlePrice, freeUnits, Custom}
}

// TypeOf returns the type that a cell names, or "".
func TypeOf(cell string) string {
	for _, name := range Types() {
		if codefile.ColumnName(cell) == codefile.ColumnName(name) {
			return name
		}
	}

	return ""
}

// Benefit is a discount without its products and caps.
type Benefit struct {
	Type string

	// The type determines which of these three is used.
	percent wire.Percent
	amount  int64
	free    int64

	quantity int64 // of a set; 0 if each unit is discounted on its own
}

const fullPercent = wire.Percent(money.PercentMax)

// BenefitOf returns the benefit of a discount, and its products. No products means all.
func BenefitOf(d *wire.Discount, currency money.Currency) (Benefit, []wire.DiscountTarget) {
	isForeign := len(d.Amounts) > 0 || d.Currency != "" && d.Currency != currency.String()

	switch {
	case isForeign || d.Buy != nil:
	case len(d.Bundle) == 0 && appliesToEachUnit(d):
		return reductionOf(d, 0), d.ApplicableTo
	case len(d.Bundle) == 1 && d.Bundle[0].Quantity > 1:
		return reductionOf(d, d.Bundle[0].Quantity), d.Bundle[0].Of
	case givesFreeUnits(d):
		paid, free := d.Bundle[0], d.Bundle[1]
		return Benefit{Type: freeUnits, free: free.Quantity, quantity: paid.Quantity + free.Quantity}, free.Of
	}

	return Benefit{Type: Custom}, nil
}

func appliesToEachUnit(d *wire.Discount) bool {
	if d.Type == wire.DiscountAmount {
		return d.Effect == wire.EffectItemsByQuantity
	}

	return d.Effect == wire.EffectApplyToItems || d.Effect == wire.EffectApplyToEvery
}

func givesFreeUnits(d *wire.Discount) bool {
	if len(d.Bundle) != 2 || d.PercentOff.Value != fullPercent {
		return false
	}

	return d.Bundle[0].FullPrice && slices.Equal(d.Bundle[0].Of, d.Bundle[1].Of)
}

func reductionOf(d *wire.Discount, quantity int64) Benefit {
	switch {
	case d.Type == wire.DiscountPercent:
		return Benefit{Type: percentOff, percent: d.PercentOff.Value, quantity: quantity}
	case d.Type == wire.DiscountAmount:
		return Benefit{Type: amountOff, amount: d.AmountOff.Value, quantity: quantity}
	case quantity == 0:
		return Benefit{Type: unitPrice, amount: d.FixedAmount.Value}
	}

	return Benefit{Type: bundlePrice, amount: d.FixedAmount.Value, quantity: quantity}
}

// WriteTo replaces the benefit and products of a discount, and keeps its other terms.
func (b Benefit) WriteTo(d *wire.Discount, targets []wire.DiscountTarget) {
	d.PercentOff, d.AmountOff, d.FixedAmount = wire.Opt[wire.Percent]{}, wire.Opt[int64]{}, wire.Opt[int64]{}
	d.Effect, d.ApplicableTo, d.Bundle = wire.EffectApplyToItems, nil, nil

	switch b.Type {
	case percentOff:
		d.Type, d.PercentOff = wire.DiscountPercent, wire.Some(b.percent)
	case freeUnits:
		d.Type, d.PercentOff = wire.DiscountPercent, wire.Some(fullPercent)
	case amountOff:
		d.Type, d.AmountOff = wire.DiscountAmount, wire.Some(b.amount)
	default:
		d.Type, d.FixedAmount = wire.DiscountFixed, wire.Some(b.amount)
	}

	switch {
	case b.Type == freeUnits:
		d.Bundle = wire.Bundle{{Quantity: b.quantity - b.free, Of: targets, FullPrice: true}, {Quantity: b.free, Of: targets}}
	case b.quantity > 0:
		d.Bundle = wire.Bundle{{Quantity: b.quantity, Of: targets}}
	case b.Type == amountOff:
		d.Effect, d.ApplicableTo = wire.EffectItemsByQuantity, targets
	default:
		d.ApplicableTo = targets
	}

	if !d.HasAmounts() {
		d.Currency = ""
	}
}

// Benefit parses Type, Value and Quantity. It rejects Custom.
func (c Cells) Benefit(currency money.Currency) (b Benefit, err error) {
	b.Type = TypeOf(c[Type])

	switch b.Type {
	case percentOff:
		var problem string

		b.percent, problem = codefile.CellPercent(c[Value])
		err = c.check(Value, problem)
	case amountOff, unitPrice, bundlePrice:
		b.amount, err = c.Money(Value, currency)
	case freeUnits:
		b.free, err = c.Count(Value)
	case Custom:
		err = Invalid(Type, "is custom, which a file cannot set: use the console or the API")
	default:
		settable := slices.DeleteFunc(Types(), func(name string) bool { return name == Custom })
		err = c.check(Type, "is none of "+strings.Join(settable, ", "))
	}

	if err != nil {
		return b, err
	}

	if b.quantity, err = c.Count(Quantity); err != nil {
		return b, err
	}

	if b.quantity == 1 {
		b.quantity = 0
	}

	return b, b.check()
}

func (b Benefit) check() error {
	needsSet := b.Type == bundlePrice || b.Type == freeUnits

	switch {
	case needsSet && b.quantity == 0:
		return Invalid(Quantity, "must be at least 2 for this type")
	case b.Type == unitPrice && b.quantity != 0:
		return Invalid(Quantity, "must be empty for unit_price: use bundle_price for the price of several units")
	case b.Type == freeUnits && (b.free == 0 || b.free >= b.quantity):
		return Invalid(Value, "must be the number of free units, and less than the quantity")
	case b.Type == amountOff && b.amount == 0:
		return Invalid(Value, "must be more than 0")
	}

	return nil
}

// SetBenefit is the inverse of Cells.Benefit.
func (c Cells) SetBenefit(b Benefit, currency money.Currency) {
	c[Type], c[Quantity] = b.Type, FormatCount(b.quantity)

	switch b.Type {
	case percentOff:
		c[Value] = money.Percent(b.percent).String()
	case freeUnits, Custom:
		c[Value] = FormatCount(b.free)
	default:
		c[Value] = currency.Decimal(b.amount)
	}
}
