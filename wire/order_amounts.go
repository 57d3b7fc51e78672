package wire

import (
	"errors"
	"math"
	"strconv"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Shops send amounts as strings ("13785.00"), with floating-point noise (7284.999999999999), with
// fractional tax (465.45), or with lines in major units ("26.99") and a total in minor units. This
// file normalizes them to integers once per order. Plain integers bypass it.

// fixedPointScale is the fixed-point scale of line amounts during decoding: finer than any price, and
// coarser than float64 noise.
const fixedPointScale = 10_000

// fixedPointMax keeps the conversion from major to minor units within int64.
const fixedPointMax = math.MaxInt64 / 100

// Lines totaling half to twice the order amount share its unit; at a hundredth of that they are in
// major units. The margin allows for unitemized shipping and discounts.
const (
	unitsMin, unitsMax = 0.5, 2
	minorPerMajor      = 100
)

// lineAmount is a line amount sent as a string or with a fraction.
type lineAmount struct {
	line   int
	field  int // index into lineAmountNames
	scaled int64
}

var lineAmountNames = [...]string{"price", "amount", "initial_amount", "discount_amount", "product.price", "sku.price", "exclusive_tax_amount"}

// The fields up to lineInitial can be negative.
const (
	linePrice = iota
	lineSum
	lineInitial
	lineDiscount
	lineProductPrice
	lineSKUPrice
	lineTax
)

func (t *OrderItem) amountOf(field int) *Opt[int64] {
	return [...]*Opt[int64]{&t.Price, &t.Amount, &t.InitialAmount, &t.DiscountAmount, &t.Product.Price, &t.SKU.Price, &t.ExclusiveTaxAmount}[field]
}

// numeral reads a number or numeric string.
func (r *reader) numeral() (lit []byte, text bool, _ *FieldError) {
	var err error
	switch got := r.d.Next(); got {
	case jx.Number:
		lit, err = r.d.Raw()
	case jx.String:
		text = true
		if lit, err = r.d.StrBytes(); err == nil && !isNumeral(lit) {
			return nil, true, fieldErr(KeyInvalidPayload, "", "must be a number, not the string %q", spelling.Truncate(string(lit)))
		}
	default:
		return nil, false, r.wrongType("a number", got)
	}
	if err != nil {
		return nil, text, syntaxErr()
	}
	return lit, text, nil
}

// isNumeral reports whether text is a JSON number.
func isNumeral(text []byte) bool {
	_, err := money.ParseInt(text)
	return err != money.ErrNumberSyntax
}

var errTooLargeForText = errors.New("is too large for a number sent as a string or with a fraction")

// parseFixedPoint parses a number scaled by fixedPointScale, with rounding.
func parseFixedPoint(lit []byte) (int64, error) {
	f, err := strconv.ParseFloat(string(lit), 64)
	if err != nil || math.Abs(f)*fixedPointScale > fixedPointMax {
		return 0, errTooLargeForText
	}
	return int64(math.Round(f * fixedPointScale)), nil
}

// orderAmount reads an integral amount or count in any notation.
func (r *reader) orderAmount(dst *Opt[int64]) *FieldError {
	lit, _, bad := r.numeral()
	if bad != nil {
		return bad
	}
	v, err := parseInt(lit, 0)
	if err == errNotInteger {
		var n int64
		if n, err = parseFixedPoint(lit); err == nil && n%fixedPointScale != 0 {
			err = errNotInteger
		}
		v = n / fixedPointScale
	}
	switch {
	case err != nil:
		return fieldErr(KeyInvalidPayload, "", "%v", err)
	case v < 0:
		return fieldErr(KeyInvalidAmount, "", "must not be negative")
	}
	*dst = Some(v)
	return nil
}

// lineAmount reads a line amount, deferring all but plain integers to resolveLineAmounts.
func (r *reader) lineAmount(dst *Opt[int64], field int) *FieldError {
	lit, text, bad := r.numeral()
	if bad != nil {
		return bad
	}
	v, err := parseInt(lit, 0)
	if text && err == nil || err == errNotInteger {
		var n int64
		if n, err = parseFixedPoint(lit); err == nil {
			v = n / fixedPointScale
			if n < 0 {
				v = min(v, -1) // until it is resolved
			}
			r.amounts = append(r.amounts, lineAmount{r.line, field, n})
		}
	}
	switch {
	case err != nil:
		return fieldErr(KeyInvalidPayload, "", "%v", err)
	case v < 0 && field > lineInitial:
		return fieldErr(KeyInvalidAmount, "", "must not be negative")
	}
	*dst = Some(v)
	return nil
}

// resolveLineAmounts infers the unit of deferred line amounts and rounds them.
func (o *Order) resolveLineAmounts(r *reader) *FieldError {
	amounts := r.amounts
	r.amounts = r.amounts[:0]
	units := int64(1)
	sum := o.linesSum(amounts)
	switch ratio := float64(o.Amount.Value) / sum; {
	case sum == 0: // removed lines
	case o.Amount.Set && ratio >= unitsMin*minorPerMajor && ratio <= unitsMax*minorPerMajor:
		units = minorPerMajor
	case o.Amount.Set && ratio >= unitsMin && ratio <= unitsMax:
	default:
		for _, a := range amounts {
			if a.scaled%fixedPointScale != 0 {
				return a.fieldError("has a fraction, and the lines add up neither to order.amount nor to a hundredth of it: send minor units, 1234 for 12.34")
			}
		}
	}
	if units == minorPerMajor {
		for i := range o.Items {
			if err := o.Items[i].toMinorUnits(i); err != nil {
				return err
			}
		}
	}
	for _, a := range amounts {
		t := &o.Items[a.line]
		exact := a.scaled * units
		t.amountOf(a.field).Value = roundFixedPoint(exact)
		if exact%fixedPointScale != 0 && !t.Amount.Set && t.priceField() == a.field {
			sum, ok := t.times(exact) // round per line, not per unit
			if !ok {
				return a.fieldError(errTooLargeForText.Error())
			}
			t.Amount = Some(roundFixedPoint(sum))
		}
	}
	return nil
}

// times multiplies a price by the line's quantity.
func (t *OrderItem) times(price int64) (int64, bool) {
	if t.IsMeasured() {
		return t.Measure.Times(price)
	}

	return money.MulExact(price, t.Quantity.Or(1))
}

// roundFixedPoint rounds a fixed-point amount half away from zero.
func roundFixedPoint(n int64) int64 {
	if n < 0 {
		return -roundFixedPoint(-n)
	}

	return (n + fixedPointScale/2) / fixedPointScale
}

// priceField returns the index of the line's effective price, or -1.
func (t *OrderItem) priceField() int {
	for _, field := range [...]int{linePrice, lineSKUPrice, lineProductPrice} {
		if t.amountOf(field).Set {
			return field
		}
	}
	return -1
}

// linesSum approximates the line total for unit inference. amounts must be in line order.
func (o *Order) linesSum(amounts []lineAmount) (sum float64) {
	for i := range o.Items {
		t := &o.Items[i]
		field, times := lineSum, 1.0
		if !t.Amount.Set {
			field, times = t.priceField(), float64(t.Portions())
		}
		if !t.Amount.Set && t.IsMeasured() {
			times /= float64(MeasureUnit)
		}
		exact := 0.0
		if field >= 0 {
			exact = float64(t.amountOf(field).Value)
		}
		for ; len(amounts) > 0 && amounts[0].line == i; amounts = amounts[1:] {
			if amounts[0].field == field {
				exact = float64(amounts[0].scaled) / fixedPointScale
			}
		}
		sum += exact * times
	}
	return sum
}

func (t *OrderItem) toMinorUnits(line int) *FieldError {
	for field := range lineAmountNames {
		v := t.amountOf(field)
		if max(v.Value, -v.Value) > IntMax/minorPerMajor {
			return lineAmount{line: line, field: field}.fieldError(errTooLarge.Error())
		}
		v.Value *= minorPerMajor
	}
	return nil
}

func (a lineAmount) fieldError(reason string) *FieldError {
	return fieldErr(KeyInvalidPayload, "items["+strconv.Itoa(a.line)+"]."+lineAmountNames[a.field], "%s", reason)
}
