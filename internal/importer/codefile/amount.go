package codefile

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

// CurrencyOf returns the currency code for a symbol or name such as €, Ft or Euro. Other input is
// returned in upper case.
func CurrencyOf(cell string) string {
	cell = strings.TrimSpace(cell)
	if only := currenciesOf(cell); len(only) == len("EUR") {
		return only
	}
	return strings.ToUpper(cell)
}

// MajorAmount parses an amount in major units (12.50, 12,50, €1,250.00) and returns it in minor
// units. The string describes why the input is invalid or ambiguous.
func MajorAmount(cell, currency string) (amount int64, problem string) {
	f, problem := parseNumeral(cell)
	if problem != "" {
		return 0, problem
	}
	f.applyCurrency(currency)
	var u analyzer
	u.Amounts = wire.AmountsMajor
	if mark := f.thousandsSeparator(currency); mark >= 0 { // 1.290 Ft
		u.Decimal = [...]string{",", "."}[mark]
	}
	return u.money(&f, currency)
}

// ColumnUnit splits a header such as "Total (EUR)" or "Discount %" into its name and unit. cents
// reports minor units, as in "Total in cents".
func ColumnUnit(header string) (name, unit string, cents bool) {
	name, unit = plainHeader(header)
	tokens, cents := withoutCentWords(vocabulary.Words(name))
	if cents {
		name = strings.Join(tokens, " ")
	}
	return name, unit, cents
}
