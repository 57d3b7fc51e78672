package wire

import (
	"errors"
	"math"
	"strconv"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/coupon"
)

// Shops send the amounts of an order as text ("13785.00"), with the noise of binary sums
// (7284.999999999999), as prices with the tax on them (465.45), and in some the lines are in
// major units ("26.99") below an amount in minor ones. What they mean is decided here, once, for
// the order as a whole; behind it there are integers only. An order of plain integers passes
// through none of this.

// finePerUnit: until its order is whole, a line's amount is kept in parts of ten thousand. That is
// more than the decimals of a price, and less than the noise of a double.
const finePerUnit = 10_000

// fineMax keeps a hundred times an amount, the step from major to minor units, inside an int64.
const fineMax = math.MaxInt64 / 100

// Lines whose sum is between half and twice the order's amount are in its units, and a hundredth
// of that in major ones: an order may have shipping and discounts that no line names.
const (
	unitsMin, unitsMax = 0.5, 2
	minorPerMajor      = 100
)

// lineAmount is an amount of a line that came as text or with a fraction.
type lineAmount struct {
	line  int
	field int // as lineAmounts numbers them
	fine  int64
}

var lineAmountNames = [...]string{"price", "amount", "initial_amount", "discount_amount", "product.price", "sku.price"}

const (
	linePrice = iota
	lineSum
	lineInitial
	lineDiscount
	lineProductPrice
	lineSKUPrice
)

// amountOf is the amount of a line by its number in lineAmountNames.
func (t *OrderItem) amountOf(field int) *Opt[int64] {
	return [...]*Opt[int64]{&t.Price, &t.Amount, &t.InitialAmount, &t.DiscountAmount, &t.Product.Price, &t.SKU.Price}[field]
}

// numeral reads a number, or a text that is one.
func (r *reader) numeral() (lit []byte, text bool, _ *FieldError) {
	var err error
	switch got := r.d.Next(); got {
	case jx.Number:
		lit, err = r.d.Raw()
	case jx.String:
		text = true
		if lit, err = r.d.StrBytes(); err == nil && !isNumeral(lit) {
			return nil, true, fieldErr(KeyInvalidPayload, "", "must be a number, not the string %q", shown(string(lit)))
		}
	default:
		return nil, false, r.wrongType("a number", got)
	}
	if err != nil {
		return nil, text, syntaxErr()
	}
	return lit, text, nil
}

// isNumeral reports what JSON would take for a number.
func isNumeral(text []byte) bool {
	_, err := coupon.ParseInt(text)
	return err != coupon.ErrNumberSyntax
}

var errTooLargeForText = errors.New("is too large for a number sent as a string or with a fraction")

// fine reads a number in parts of ten thousand, rounded.
func fine(lit []byte) (int64, error) {
	f, err := strconv.ParseFloat(string(lit), 64)
	if err != nil || math.Abs(f)*finePerUnit > fineMax {
		return 0, errTooLargeForText
	}
	return int64(math.Round(f * finePerUnit)), nil
}

// orderAmount reads an amount or a count that has no fraction, however it is written.
func (r *reader) orderAmount(dst *Opt[int64]) *FieldError {
	lit, _, bad := r.numeral()
	if bad != nil {
		return bad
	}
	v, err := parseInt(lit, 0)
	if err == errNotInteger {
		var n int64
		if n, err = fine(lit); err == nil && n%finePerUnit != 0 {
			err = errNotInteger
		}
		v = n / finePerUnit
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

// lineAmount reads an amount of a line. What is no plain integer waits for the rest of the order.
func (r *reader) lineAmount(dst *Opt[int64], field int) *FieldError {
	lit, text, bad := r.numeral()
	if bad != nil {
		return bad
	}
	v, err := parseInt(lit, 0)
	if text && err == nil || err == errNotInteger {
		var n int64
		if n, err = fine(lit); err == nil {
			v = min(n, n/finePerUnit) // below zero, however little
			r.amounts = append(r.amounts, lineAmount{r.line, field, n})
		}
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

// settleLines decides what the amounts of the lines mean that came as text or with a fraction.
func (o *Order) settleLines(r *reader) *FieldError {
	amounts := r.amounts
	r.amounts = r.amounts[:0]
	units := int64(1)
	sum := o.linesSum(amounts)
	switch ratio := float64(o.Amount.Value) / sum; {
	case sum == 0: // lines that were taken out
	case o.Amount.Set && ratio >= unitsMin*minorPerMajor && ratio <= unitsMax*minorPerMajor:
		units = minorPerMajor
	case o.Amount.Set && ratio >= unitsMin && ratio <= unitsMax:
	default:
		for _, a := range amounts {
			if a.fine%finePerUnit != 0 {
				return a.wrong("has a fraction, and the lines add up neither to order.amount nor to a hundredth of it: send minor units, 1234 for 12.34")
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
		exact := a.fine * units
		t.amountOf(a.field).Value = roundFine(exact)
		if exact%finePerUnit != 0 && !t.Amount.Set && t.priceField() == a.field {
			sum, ok := coupon.MulExact(exact, t.Quantity.Or(1)) // rounded once, and not once a unit
			if !ok {
				return a.wrong(errTooLargeForText.Error())
			}
			t.Amount = Some(roundFine(sum))
		}
	}
	return nil
}

// roundFine rounds millionths half up. No amount is below zero.
func roundFine(n int64) int64 { return (n + finePerUnit/2) / finePerUnit }

// priceField is the price that counts for a line, or -1.
func (t *OrderItem) priceField() int {
	for _, field := range [...]int{linePrice, lineSKUPrice, lineProductPrice} {
		if t.amountOf(field).Set {
			return field
		}
	}
	return -1
}

// linesSum is what the lines cost, near enough to tell their units. amounts are in the order of
// the lines.
func (o *Order) linesSum(amounts []lineAmount) (sum float64) {
	for i := range o.Items {
		t := &o.Items[i]
		field, times := lineSum, 1.0
		if !t.Amount.Set {
			field, times = t.priceField(), float64(t.Quantity.Or(1))
		}
		exact := 0.0
		if field >= 0 {
			exact = float64(t.amountOf(field).Value)
		}
		for ; len(amounts) > 0 && amounts[0].line == i; amounts = amounts[1:] {
			if amounts[0].field == field {
				exact = float64(amounts[0].fine) / finePerUnit
			}
		}
		sum += exact * times
	}
	return sum
}

// toMinorUnits turns all amounts of a line in major units.
func (t *OrderItem) toMinorUnits(line int) *FieldError {
	for field := range lineAmountNames {
		v := t.amountOf(field)
		if v.Value > IntMax/minorPerMajor {
			return lineAmount{line: line, field: field}.wrong(errTooLarge.Error())
		}
		v.Value *= minorPerMajor
	}
	return nil
}

func (a lineAmount) wrong(why string) *FieldError {
	return fieldErr(KeyInvalidPayload, "items["+strconv.Itoa(a.line)+"]."+lineAmountNames[a.field], "%s", why)
}
