package wire

import "strings"

// CurrencyOf is the code of a currency that people write as €, Ft or Euro, and a text of another meaning in capitals.
func CurrencyOf(cell string) string {
	cell = strings.TrimSpace(cell)
	if only := currenciesOf(cell); len(only) == len("EUR") {
		return only
	}
	return strings.ToUpper(cell)
}

// MajorAmount reads money as people write it, 12.50, 12,50 or €1,250.00, in the smallest unit of its currency. wrong
// says why it has no single meaning.
func MajorAmount(cell, currency string) (amount int64, wrong string) {
	f, wrong := parseFigure(cell)
	if wrong != "" {
		return 0, wrong
	}
	f.in(currency)
	var u understanding
	u.Amounts = AmountsMajor
	if mark := f.thousand(currency); mark >= 0 { // 1.290 Ft
		u.Decimal = [...]string{",", "."}[mark]
	}
	return u.money(&f, currency)
}

// ColumnUnit parts the name of a column from the unit of its cells, as it was written: Total (EUR), Discount %. cents says that
// money is in the smallest unit: Total in cents.
func ColumnUnit(header string) (name, unit string, cents bool) {
	name, unit = plainHeader(header)
	said, cents := withoutCentWords(words(name))
	if cents {
		name = strings.Join(said, " ")
	}
	return name, unit, cents
}
