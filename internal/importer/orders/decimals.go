package orders

import (
	"math/big"
	"regexp"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Reporting tools export unrounded amounts. 22.368 can be rounded only once the file's decimal
// separator is known, because it could also be 22368.

// Values of Options.Decimal.
const (
	decimalPoint = "point"
	decimalComma = "comma"
)

var numberForms = map[string]struct {
	pattern *regexp.Regexp
	plain   *strings.Replacer
}{
	decimalPoint: {regexp.MustCompile(`^(\d{1,15}|[1-9]\d{0,2}(,\d{3}){1,4})(\.\d{1,20})?$`), strings.NewReplacer(",", "")},
	decimalComma: {regexp.MustCompile(`^(\d{1,15}|[1-9]\d{0,2}(\.\d{3}){1,4})(,\d{1,20})?$`), strings.NewReplacer(".", "", ",", ".")},
}

// separators records which decimal separators a file's amounts use unambiguously.
type separators struct{ point, comma bool }

func (s *separators) observe(cell string) {
	const groupDigits = 3

	at := strings.LastIndexAny(cell, ".,")
	if at < 1 {
		return
	}

	fraction := cell[at+1:]
	mayBeGroup := len(fraction) == groupDigits && cell[:at] != "0"
	if mayBeGroup || fraction == "" || strings.Trim(fraction, spelling.Digits) != "" {
		return
	}

	s.point = s.point || cell[at] == '.'
	s.comma = s.comma || cell[at] == ','
}

// only returns the separator, or "" if the file has neither or both.
func (s separators) only() string {
	switch {
	case s.point == s.comma:
		return ""
	case s.point:
		return decimalPoint
	}

	return decimalComma
}

// exactNumber parses a number without a unit. It returns nil if the cell is invalid or ambiguous.
func (f *File) exactNumber(cell string) *big.Rat {
	var own separators
	own.observe(cell)
	if !strings.ContainsAny(cell, ".,") {
		own.point = true
	}

	form, known := numberForms[own.only()]
	if !known {
		form, known = numberForms[f.options.Decimal]
	}
	if !known || !form.pattern.MatchString(cell) {
		return nil
	}

	exact, _ := new(big.Rat).SetString(form.plain.Replace(cell)) // the pattern admits only decimals

	return exact
}

// exactAmount returns a cart's unrounded amount in minor units, or nil if it needs the general parser.
func (f *File) exactAmount(cell, currency string) *big.Rat {
	if !f.options.Carts || f.format.minor {
		return nil
	}

	exact := f.exactNumber(cell)
	unit, problem := codefile.MajorAmount("1", currency)
	if exact == nil || problem != "" {
		return nil
	}

	return exact.Mul(exact, big.NewRat(unit, 1))
}

// roundHalfUp returns -1 on overflow.
func roundHalfUp(exact *big.Rat) int64 {
	raised := new(big.Rat).Add(exact, big.NewRat(1, 2))
	if rounded := new(big.Int).Quo(raised.Num(), raised.Denom()); rounded.IsInt64() {
		return rounded.Int64()
	}

	return -1
}

// measure returns a quantity that has a fraction, rounded to three decimals, or else 0.
func (r *row) measure(count string) wire.Measure {
	if _, isWhole := plainInteger(count); isWhole || count == "" {
		return 0
	}

	exact := r.exactNumber(spelling.ASCII(count))
	if exact == nil || exact.IsInt() {
		return 0
	}

	measure := wire.Measure(roundHalfUp(exact.Mul(exact, big.NewRat(int64(wire.MeasureUnit), 1))))
	if measure < 0 || measure > wire.MeasureMax {
		return 0
	}

	return measure
}

// lineAmount multiplies before rounding: 1,000 units at 0.0125 cost 12.50, and 0.25 kg at 18.00 cost 4.50.
func (r *row) lineAmount(o *Order, count, unitPrice string) int64 {
	units, isWhole := plainInteger(count)
	if _, isPlain := plainCents(unitPrice); isPlain && isWhole && units <= unitsMax {
		return units * r.money(o, price, unitPrice)
	}

	exactUnits := r.exactNumber(spelling.ASCII(count))
	if exactUnits == nil {
		r.rejectCell(o, quantity, count, "")
		return 0
	}

	exactPrice := r.exactAmount(unitPrice, o.Currency)
	if exactPrice == nil {
		exactPrice = big.NewRat(r.money(o, price, unitPrice), 1)
	}

	amount := roundHalfUp(exactPrice.Mul(exactPrice, exactUnits))
	if money.CheckAmount(amount) != nil {
		r.rejectCell(o, price, unitPrice, "")
		return 0
	}

	return amount
}
