package money

import (
	"errors"
	"fmt"
	"sort"
	"strconv"
)

// Currency is an ISO 4217 numeric code, as stored in the log; zero means none. The currency table
// is embedded and append-only, because replicas must agree on exponents.
type Currency uint16

// NoCurrency is the absence of a currency.
const NoCurrency Currency = 0

// Points is the currency of loyalty cards. It is outside ISO 4217 and has no letter code, so orders
// and prices cannot use it.
const Points Currency = 1000

// ErrCurrency reports an unknown currency code.
var ErrCurrency = errors.New("not an ISO 4217 currency code")

// currencyRow is an entry of the currency table, which is sorted by code.
type currencyRow struct {
	code    string // three letters
	numeric uint16
	digits  uint8 // minor units are 10^-digits
}

// ParseCurrency parses a three-letter code, ignoring case.
func ParseCurrency(text string) (Currency, error) {
	if len(text) != 3 {
		return NoCurrency, ErrCurrency
	}
	code := [3]byte{upperASCII(text[0]), upperASCII(text[1]), upperASCII(text[2])}
	i := sort.Search(len(currencyTable), func(i int) bool { return currencyTable[i].code >= string(code[:]) })
	if i == len(currencyTable) || currencyTable[i].code != string(code[:]) {
		return NoCurrency, ErrCurrency
	}
	return Currency(currencyTable[i].numeric), nil
}

// Numeric is the code of ISO 4217 as a number; zero for none.
func (c Currency) Numeric() uint16 { return uint16(c) }

// String is the three-letter code; empty for none.
func (c Currency) String() string {
	row, _ := currencyByNumeric(uint16(c))
	return row.code
}

// Exponent is how many decimal digits the minor unit has: 2 for EUR, 0 for JPY.
// It is 0 for none.
func (c Currency) Exponent() int {
	row, _ := currencyByNumeric(uint16(c))
	return int(row.digits)
}

// Coin returns the smallest payable amount in minor units: 100 for HUF and TWD, otherwise 1.
func (c Currency) Coin() int64 {
	switch c {
	case 348, 901: // HUF, TWD
		return 100
	}
	return 1
}

// Decimal writes an amount in minor units with the decimals of the currency: 12.50 for
// EUR, and 1250 for JPY.
func (c Currency) Decimal(minor int64) string {
	sign, amount := "", uint64(minor)
	if minor < 0 {
		sign, amount = "-", -amount
	}
	digits := c.Exponent()
	if digits == 0 {
		return sign + strconv.FormatUint(amount, 10)
	}
	unit := uint64(pow10(digits))
	return fmt.Sprintf("%s%d.%0*d", sign, amount/unit, digits, amount%unit)
}

func currencyByNumeric(numeric uint16) (currencyRow, bool) {
	if int(numeric) >= len(currencyIndex) || currencyIndex[numeric] == 0 {
		return currencyRow{}, false
	}
	return currencyTable[currencyIndex[numeric]-1], true
}

func upperASCII(c byte) byte {
	if c >= 'a' && c <= 'z' {
		return c - 'a' + 'A'
	}
	return c
}
