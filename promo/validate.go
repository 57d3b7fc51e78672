package promo

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

const amountRange = "must be from 1 to 9007199254740991"

// Validate checks that d can be evaluated. Fields foreign to its kind and effect are rejected
// rather than ignored. An error is a *wire.FieldError whose path starts with "discount".
func (d *Discount) Validate() error {
	if err := d.validate(); err != nil {
		return err
	}
	return d.validateSize()
}

// validate is Validate without the size limit.
func (d *Discount) validate() error {
	if d.Kind < Amount || d.Kind > Unit {
		return invalid("discount.type", "is not a type of discount")
	}
	if err := d.validateNumbers(); err != nil {
		return err
	}
	if !supportsEffect(d.Kind, d.Effect) {
		return invalid("discount.effect", "type "+d.Kind.String()+" supports the effects "+effectsOf(d.Kind))
	}
	if err := d.validateUnits(); err != nil {
		return err
	}
	if err := d.validateScope(); err != nil {
		return err
	}
	if err := d.validateBuy(); err != nil {
		return err
	}
	if err := d.validateRoles(); err != nil {
		return err
	}
	return d.validateMoney()
}

// supportsEffect reports whether kind k supports effect e.
func supportsEffect(k Kind, e Effect) bool {
	switch e {
	case ApplyToOrder, ApplyToItems, ApplyToCheapest, ApplyToMostExpensive, ApplyToEvery:
		return k != Unit
	case ApplyToItemsProportionally, ApplyToItemsByQuantity, ApplyToItemsProportionallyByQuantity:
		return k == Amount
	case AddNewItems, AddMissingItems, AddManyItems:
		return k == Unit
	}
	return false
}

func effectsOf(k Kind) string {
	var names []string
	for e, name := range effectNames {
		if supportsEffect(k, Effect(e)) {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}

// validateNumbers checks the range of each non-Unit numeric field, and that it is zero for other
// kinds.
func (d *Discount) validateNumbers() error {
	const limitRange = amountRange + ", or absent"
	fields := [...]struct {
		name     string
		kinds    kindSet
		value    int64
		min, max int64
		rangeIs  string
	}{
		{"amount_off", kinds(Amount), d.AmountOff, 1, coupon.AmountMax, amountRange},
		{"percent_off", kinds(Percent), int64(d.PercentOff), 1, int64(coupon.PercentMax), "must be above 0 and at most 100"},
		{"amount_limit", kinds(Percent), d.AmountLimit, 0, coupon.AmountMax, limitRange},
		{"fixed_amount", kinds(Fixed), d.FixedAmount, 0, coupon.AmountMax, "must be from 0 to 9007199254740991"},
		{"aggregated_amount_limit", kinds(Amount, Percent), d.AggregatedAmountLimit, 0, coupon.AmountMax, limitRange},
		{"aggregated_quantity_limit", kinds(Amount, Percent, Fixed), d.AggregatedQuantityLimit, 0, coupon.AmountMax, limitRange},
	}
	for _, f := range fields {
		switch {
		case !f.kinds.has(d.Kind) && f.value != 0:
			return foreignField(f.name, d.Kind)
		case f.kinds.has(d.Kind) && (f.value < f.min || f.value > f.max):
			return invalid("discount."+f.name, f.rangeIs)
		}
	}
	return nil
}

type kindSet uint8

func kinds(all ...Kind) (s kindSet) {
	for _, k := range all {
		s |= 1 << k
	}
	return s
}

func (s kindSet) has(k Kind) bool { return s&(1<<k) != 0 }

// validateScope rejects line-level fields on other effects.
func (d *Discount) validateScope() error {
	switch {
	case d.AggregatedAmountLimit != 0 && (!d.Effect.onItems() || d.Effect.isProportional()):
		return foreignToEffect("aggregated_amount_limit", d.Effect)
	case d.AggregatedQuantityLimit != 0 && !d.Effect.onItems():
		return foreignToEffect("aggregated_quantity_limit", d.Effect)
	case len(d.ApplicableTo) != 0 && !d.Effect.onItems():
		return foreignToEffect("applicable_to", d.Effect)
	}
	return validateTargets("discount.applicable_to", d.ApplicableTo)
}

// validateSize checks discounts with lists against DiscountBytesMax. Others are bounded by their
// field limits.
func (d *Discount) validateSize() error {
	var longest string
	switch {
	case len(d.ApplicableTo) > len(d.Buy.Of):
		longest = "discount.applicable_to"
	case len(d.Buy.Of) > 0:
		longest = "discount.buy.of"
	case len(d.Units) > 0:
		longest = "discount.units"
	case len(d.Amounts) > 0:
		longest = "discount.amounts"
	default:
		return nil
	}
	var b [DiscountBytesMax]byte
	if n := len(AppendDiscount(b[:0], d)); n > DiscountBytesMax {
		return invalid(longest, "is too long: the discount takes "+strconv.Itoa(n)+" bytes; the limit is "+strconv.Itoa(DiscountBytesMax))
	}
	return nil
}

func validateText(field, text string) error {
	if len(text) > refBytesMax {
		return invalid(field, "is longer than 255 bytes")
	}
	if !utf8.ValidString(text) {
		return invalid(field, "is not valid UTF-8")
	}
	return nil
}

func foreignField(name string, kind Kind) *wire.FieldError {
	return invalid("discount."+name, "is not allowed with type "+kind.String())
}

func foreignToEffect(name string, effect Effect) *wire.FieldError {
	return invalid("discount."+name, "is not allowed with effect "+effect.String())
}
