package planfile

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// A typed column holds Value, and its header states the Type.
const (
	SalePrice  = "sale_price" // also sets Sale
	UnitPrice  = unitPrice
	PercentOff = percentOff
	AmountOff  = amountOff
)

// TypedColumns returns the columns that Cells.Expand replaces.
func TypedColumns() []string { return []string{SalePrice, unitPrice, percentOff, amountOff} }

// ValueColumns returns the columns that can hold the price or discount of a row.
func ValueColumns() []string { return append(TypedColumns(), Value) }

// HasValue reports whether a row has a price or discount.
func (c Cells) HasValue() bool {
	return slices.ContainsFunc(ValueColumns(), func(column string) bool { return c[column] != "" })
}

// Expand replaces a row's typed columns with Type, Value and Sale.
func (c Cells) Expand() error {
	for _, column := range TypedColumns() {
		cell, isGiven := c[column]
		delete(c, column)

		switch {
		case !isGiven, cell == "" && c[Value] != "":
		case cell == "":
			c[Value] = ""
		case c[Value] != "":
			return Invalid(Value, "is in several columns of this row: map all but one to ignore")
		default:
			c[Value] = cell

			if err := c.setTypeOf(column); err != nil {
				return err
			}
		}
	}

	return nil
}

func (c Cells) setTypeOf(column string) error {
	types := []string{column}
	if column == SalePrice {
		types = []string{unitPrice, bundlePrice}
	}

	if c[Type] == "" {
		c[Type] = types[0]
	}

	if !slices.Contains(types, c[Type]) {
		return Invalid(Type, fmt.Sprintf("is %s, but the value is in a column for %s: correct the row, or map that column to value", Quote(c[Type]), column))
	}

	if column == SalePrice && c[Type] == unitPrice && c[Sale] == "" {
		c[Sale] = FormatFlag(true)
	}

	return nil
}

// GuessType is TypeOf, but also reads words such as "Percentage" and "Fixed amount". "Fixed" alone may
// be an amount or a price, so it has no type.
func GuessType(cell string) string {
	if exact := TypeOf(cell); exact != "" || strings.ContainsAny(cell, spelling.Digits) {
		return exact
	}

	if vocabulary.IsName(vocabulary.SalePriceNames, spelling.Fold(cell)) {
		return unitPrice
	}

	words := slices.DeleteFunc(vocabulary.Words(strings.ReplaceAll(cell, "%", " percent ")), func(word string) bool {
		return vocabulary.IsName(vocabulary.OffWords+vocabulary.FixedKinds, word)
	})

	switch word := strings.Join(words, ""); {
	case vocabulary.IsName(vocabulary.PercentKinds, word):
		return percentOff
	case vocabulary.IsName(vocabulary.MoneyKinds, word):
		return amountOff
	}

	return ""
}

// Places returns the decimal places of a column in a row of a type, which may be unknown. It returns
// false unless the cell is an amount or a percentage.
func Places(column, rowType string, currency money.Currency) (int, bool) {
	const percentPlaces = 2

	if column == Value && rowType != "" {
		column = rowType
	}

	switch column {
	case percentOff:
		return percentPlaces, true
	case Value:
		return max(percentPlaces, currency.Exponent()), true
	}

	return currency.Exponent(), HoldsAmount(column, rowType)
}

// HoldsAmount reports whether a column has money in a row of a type.
func HoldsAmount(column, rowType string) bool {
	if column == Value {
		column = rowType
	}

	return slices.Contains([]string{SalePrice, unitPrice, bundlePrice, amountOff, Budget, RegularPrice}, column)
}
