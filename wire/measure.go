package wire

import (
	"bytes"
	"encoding/json"
	"errors"
	"strconv"

	"github.com/scrip-engine/scrip/internal/money"
)

// Measure is a weight, length or volume in thousandths of its unit: 350 is 0.35 kg. JSON carries it as
// a quantity with at most three decimals.
type Measure int64

const (
	// MeasureUnit is the Measure of one unit.
	MeasureUnit Measure = 1000
	// MeasureMax is the largest Measure of a line.
	MeasureMax = 1_000_000 * MeasureUnit
)

var (
	errNotMeasure      = errors.New("must have at most three decimals")
	errMeasureTooLarge = errors.New("must not exceed 1000000 on a measured line")
	errNegativeCount   = errors.New("must not be negative. For a returned deposit or a similar credit, send a negative price")
)

// Times returns an amount per unit for the measure, rounded half away from zero. 0.35 kg at 24.00 cost 8.40.
// It reports false if that exceeds IntMax.
func (m Measure) Times(perUnit int64) (int64, bool) {
	amount, ok := money.MulDivHalfUp(max(perUnit, -perUnit), int64(m), int64(MeasureUnit))
	if perUnit < 0 {
		amount = -amount
	}

	return amount, ok
}

// String returns the measure as a number without superfluous zeros.
func (m Measure) String() string { return string(appendMeasure(nil, m)) }

// FormatPortions formats a part of OrderItem.Portions as a quantity.
func FormatPortions(portions int64, isMeasured bool) string {
	return string(inPortions(Some(portions), isMeasured).append(nil))
}

// MarshalJSON writes a number like 0.35.
func (m Measure) MarshalJSON() ([]byte, error) { return appendMeasure(nil, m), nil }

// UnmarshalJSON reads a number with at most three decimals.
func (m *Measure) UnmarshalJSON(b []byte) (err error) {
	*m, err = ParseMeasure(string(b))

	return err
}

func appendMeasure(dst []byte, m Measure) []byte {
	if m < 0 { // the decoder rejects it
		dst, m = append(dst, '-'), -m
	}

	dst = strconv.AppendInt(dst, int64(m/MeasureUnit), 10)
	if m%MeasureUnit == 0 {
		return dst
	}

	decimals := strconv.AppendInt(nil, int64(MeasureUnit+m%MeasureUnit), 10)
	decimals[0] = '.'

	return append(dst, bytes.TrimRight(decimals, "0")...)
}

// ParseMeasure parses a JSON number with at most three decimals, apart from floating-point noise.
func ParseMeasure(text string) (Measure, error) {
	if !isNumeral([]byte(text)) {
		return 0, errNotMeasure
	}

	const finer = fixedPointScale / int64(MeasureUnit)

	scaled, err := parseFixedPoint([]byte(text))

	switch {
	case scaled < 0:
		return 0, errNegativeCount
	case err != nil || scaled/finer > int64(MeasureMax):
		return 0, errMeasureTooLarge
	case scaled%finer != 0:
		return 0, errNotMeasure
	}

	return Measure(scaled / finer), nil
}

// quantity is a count as it was sent. One with a fraction has only its measure.
type quantity struct {
	whole   Opt[int64]
	measure Measure
}

func parseQuantity(lit []byte) (quantity, error) {
	whole, err := parseInt(lit, 0)
	if err != errNotInteger {
		if whole < 0 {
			err = errNegativeCount
		}

		return quantity{whole: Some(whole)}, err
	}

	measure, err := ParseMeasure(string(lit))
	if measure%MeasureUnit == 0 {
		return quantity{whole: Some(int64(measure / MeasureUnit))}, err
	}

	return quantity{measure: measure}, err
}

// UnmarshalJSON reads a quantity of a response.
func (q *quantity) UnmarshalJSON(b []byte) error {
	var lit json.Number
	if err := json.Unmarshal(b, &lit); err != nil || lit == "" {
		return err
	}

	parsed, err := parseQuantity([]byte(lit))
	*q = parsed

	return err
}

// MarshalJSON writes the measure, or else the whole number.
func (q quantity) MarshalJSON() ([]byte, error) { return q.append(nil), nil }

// IsZero reports whether q is absent.
func (q quantity) IsZero() bool { return !q.whole.Set && q.measure == 0 }

func (q quantity) append(dst []byte) []byte {
	if q.measure != 0 {
		return appendMeasure(dst, q.measure)
	}

	return appendOptInt(dst, q.whole)
}

// asMeasure converts a whole quantity too.
func (q quantity) asMeasure() (Measure, error) {
	if q.whole.Value > int64(MeasureMax/MeasureUnit) {
		return 0, errMeasureTooLarge
	}

	return q.measure + Measure(q.whole.Value)*MeasureUnit, nil
}

// inPortions returns a quantity that is held in thousandths if its line is measured.
func inPortions(portions Opt[int64], isMeasured bool) quantity {
	if isMeasured && portions.Value != 0 {
		return quantity{measure: Measure(portions.Value)}
	}

	return quantity{whole: portions}
}

// quantity reads a count in any notation.
func (r *reader) quantity(dst *quantity) *FieldError {
	lit, _, bad := r.numeral()
	if bad != nil {
		return bad
	}

	q, err := parseQuantity(lit)

	switch {
	case err == errNegativeCount:
		return fieldErr(KeyInvalidAmount, "", "%v", err)
	case err != nil:
		return fieldErr(KeyInvalidPayload, "", "%v", err)
	}

	*dst = q

	return nil
}
