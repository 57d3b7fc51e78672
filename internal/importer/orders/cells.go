package orders

import (
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// decimal accepts Magento's four decimals but not three, which may be a thousands group.
var decimal = regexp.MustCompile(`^[0-9]{1,15}(\.([0-9]{1,2}|[0-9]{4,9}))?$`)

// money parses an amount, or 0 if empty. Discounts and refunds may be negative.
func (r *row) money(o *Order, fld field, cell string) int64 {
	text := cell
	if fld == discount || fld == refunded || fld == refundList {
		text = withoutMinus(text)
	}
	if text == "" {
		return 0
	}
	if r.format.minor {
		return r.count(o, fld, text)
	}
	if amount, ok := plainCents(text); ok && r.hasCents(o.Currency) && money.CheckAmount(amount) == nil {
		return amount
	}
	amount, problem := r.major(text, o.Currency)
	if problem == "" && money.CheckAmount(amount) != nil {
		problem = "is outside the allowed range for amounts"
	}
	if problem != "" {
		r.rejectCell(o, fld, cell, ", which "+problem)
		return 0
	}
	return amount
}

// withoutMinus removes the sign of -1.00, 1.00- and (1.00).
func withoutMinus(amount string) string {
	if strings.HasPrefix(amount, "(") && strings.HasSuffix(amount, ")") {
		return amount[1 : len(amount)-1]
	}

	amount = strings.TrimPrefix(strings.TrimPrefix(amount, "-"), "−")
	if rest, signed := strings.CutSuffix(amount, "-"); signed && strings.TrimRight(rest, spelling.Digits) != rest { // 5,- is 5.00
		return rest
	}

	return amount
}

// hasCents reports whether a currency has 100 minor units.
func (f *File) hasCents(currency string) bool {
	if currency != f.centsCurrency {
		if unit, _ := codefile.MajorAmount("1", currency); unit != 100 {
			return false
		}
		f.centsCurrency = currency
	}
	return true
}

// major converts 12.50 to 1250, rounding half up.
func (f *File) major(text, currency string) (amount int64, problem string) {
	if exact := f.exactAmount(text, currency); exact != nil {
		return roundHalfUp(exact), ""
	}

	exact, ok := new(big.Rat), decimal.MatchString(text)
	if ok {
		_, ok = exact.SetString(text)
	}
	if !ok {
		return codefile.MajorAmount(text, currency)
	}
	unit, problem := codefile.MajorAmount("1", currency)
	return roundHalfUp(exact.Mul(exact, big.NewRat(unit, 1))), problem
}

// count parses an integer, or 0 if empty.
func (r *row) count(o *Order, fld field, cell string) int64 {
	if cell == "" {
		return 0
	}
	n, err := strconv.ParseInt(cell, 10, 64)
	if err != nil || money.CheckAmount(n) != nil {
		r.rejectCell(o, fld, cell, ", but must be a whole number in minor units: 1250 for 12.50")
		return 0
	}
	return n
}

// unitsMax keeps quantity × price from overflowing.
const unitsMax = 9_000

// units parses a quantity. Fractional or huge quantities return 1, false.
func (r *row) units(o *Order, fld field, cell string) (n int64, whole bool) {
	if n, ok := plainInteger(cell); ok && n <= unitsMax {
		return n, true
	}

	// Only the file's decimal separator tells whether 2.000 is two.
	if exact := r.exactNumber(spelling.ASCII(cell)); exact != nil && exact.IsInt() && exact.Num().Int64() <= unitsMax {
		return exact.Num().Int64(), true
	}

	if cell = strings.Replace(spelling.ASCII(cell), ",", ".", 1); !decimal.MatchString(cell) {
		if _, err := strconv.ParseFloat(cell, 64); err != nil {
			r.rejectCell(o, fld, cell, ", which is not a quantity")
		}
		return 1, false
	}
	digits, fraction, _ := strings.Cut(cell, ".")
	n, err := strconv.ParseInt(digits, 10, 64)
	if err != nil || n > unitsMax || strings.Trim(fraction, "0") != "" {
		return 1, false
	}
	return n, true
}

// referenceDates holds an unambiguous date for each field order.
var referenceDates = map[string]string{wire.DatesDMY: "31/12/2000", wire.DatesMDY: "12/31/2000"}

var yearLast = regexp.MustCompile(`^[0-9]{1,2}[./-][0-9]{1,2}[./-][0-9]{2}`)

func isUnambiguousDate(cell string) bool {
	if !yearLast.MatchString(cell) {
		return false
	}
	times, unclear := codefile.ParseDates([]string{cell, "01/02/2003"}, time.UTC)
	return unclear == "" && times[0] != 0
}

func (r *row) parseDate(o *Order, cell string, zone *time.Location) wire.Time {
	if at, ok := plainTime(cell, zone); ok {
		return at
	}
	if at, err := time.Parse("2006-01-02 15:04:05 -0700", cell); err == nil {
		return wire.Time(at.UnixMilli())
	}
	times, unclear := codefile.ParseDates([]string{cell}, zone)
	if unclear != "" {
		times, _ = codefile.ParseDates([]string{cell, r.referenceDate}, zone)
	}
	if times[0] == 0 {
		r.rejectCell(o, placed, cell, ", but must be a date like 2026-03-01 09:00:00")
	}
	return times[0]
}
