package discount

import (
	"cmp"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

const amountRange = "must be from 1 to 9007199254740991"

// Validate checks that d can be evaluated. Fields foreign to its kind and effect are rejected
// rather than ignored. An error is a *wire.FieldError whose path starts with "discount".
func (d *Discount) Validate() error {
	if d.IsZeroPercent() {
		return invalid("discount.percent_off", percentRange)
	}

	if err := d.validate(); err != nil {
		return err
	}
	return cmp.Or(d.validateSameTargets(), d.validateSize())
}

// validate is Validate for a stored discount, which may be larger.
func (d *Discount) validate() error {
	if !d.Kind.isValid() {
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
	if err := d.validateBundle(); err != nil {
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
	if err := d.validateSame(); err != nil {
		return err
	}
	return d.validateMoney()
}

// supportsEffect reports whether kind k supports effect e.
func supportsEffect(k Kind, e Effect) bool { return kinds[k].effects&(1<<e) != 0 }

func effectsOf(k Kind) string {
	var names []string
	for e, name := range effectNames {
		if supportsEffect(k, Effect(e)) {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}

// fieldRange is the valid range of a numeric field, and the error message for other values.
type fieldRange struct {
	min, max int64
	message  string
}

var (
	positiveAmount = fieldRange{1, money.AmountMax, amountRange}
	optionalLimit  = fieldRange{0, money.AmountMax, amountRange + ", or absent"}
)

func (f fieldRange) isAllowed() bool { return f.max > 0 }

// validateNumbers checks each numeric field against the range that the kind declares.
func (d *Discount) validateNumbers() error {
	for i, f := range d.numbers() {
		switch valid := kinds[d.Kind].fields[i]; {
		case f.value >= valid.min && f.value <= valid.max:
		case valid.isAllowed():
			return invalid("discount."+f.name, valid.message)
		default:
			return foreignField(f.name, d.Kind)
		}
	}
	return nil
}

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
	case len(d.bundle) > 0:
		longest = "discount.bundle"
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

func isValidText(text string) bool { return text == "" || validateText("", text) == nil }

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
