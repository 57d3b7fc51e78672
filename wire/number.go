package wire

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

var (
	errNotInteger = errors.New("must be an integer")
	errNotPercent = errors.New("must have at most two decimals")
	errTooLarge   = errors.New("must be between -9007199254740991 and 9007199254740991")
)

// parseInt parses a JSON number as an exact integer scaled by 10^decimals (W2). Its errors are
// user-facing.
func parseInt(lit []byte, decimals int) (int64, error) {
	if decimals == 0 && len(lit) <= 15 {
		if v, ok := spelling.PlainDigits(lit); ok {
			return v, nil
		}
	}
	v, err := money.ParseDecimal(lit, decimals)
	switch {
	case err == nil:
		return v, nil
	case err == money.ErrNumberRange:
		return 0, errTooLarge
	case decimals > 0:
		return 0, errNotPercent
	}
	return 0, errNotInteger
}

// Percent is hundredths of a percent: 1250 is 12.5 %. JSON carries it as a
// number with at most two decimals.
type Percent int64

// AppendPercent appends p as a JSON number without superfluous zeros.
func AppendPercent(dst []byte, p Percent) []byte {
	if p < 0 {
		dst, p = append(dst, '-'), -p
	}
	dst = strconv.AppendInt(dst, int64(p)/100, 10)
	cents := int64(p) % 100
	if cents == 0 {
		return dst
	}
	dst = append(dst, '.', byte('0'+cents/10))
	if cents%10 != 0 {
		dst = append(dst, byte('0'+cents%10))
	}
	return dst
}

// MarshalJSON writes a number like 12.5.
func (p Percent) MarshalJSON() ([]byte, error) { return AppendPercent(nil, p), nil }

// UnmarshalJSON reads a number with at most two decimals, exactly.
func (p *Percent) UnmarshalJSON(b []byte) error {
	var lit json.Number
	if err := json.Unmarshal(b, &lit); err != nil {
		return err
	}
	v, err := parseInt([]byte(lit), 2)
	if err == nil {
		*p = Percent(v)
	}
	return err
}

// ParseNonNegative parses a JSON number with up to scale decimals, and returns it times 10^scale.
func ParseNonNegative(text string, scale int) (int64, *FieldError) {
	var r reader
	r.d.ResetBytes([]byte(strings.TrimSpace(text)))
	var v int64
	if err := r.finish(r.number(&v, scale)); err != nil {
		if err.syntax || err.Message == "" {
			return 0, fieldErr(KeyInvalidPayload, "", "must be a number like 1250, not %q", spelling.Truncate(text))
		}
		return 0, err
	}
	if v < 0 {
		return 0, fieldErr(KeyInvalidAmount, "", "must not be negative")
	}
	return v, nil
}
