package cli

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/money"
)

// minorUnits is an amount on the command line.
type minorUnits int64

// UnmarshalText parses an integer, with a hint for decimals such as 12.50.
func (m *minorUnits) UnmarshalText(text []byte) error {
	n, err := strconv.ParseInt(string(text), 10, 64)
	if err == nil {
		*m = minorUnits(n)
		return nil
	}
	whole, cents, found := strings.Cut(strings.ReplaceAll(string(text), ",", "."), ".")
	if n, err := strconv.ParseInt(whole+cents, 10, 64); found && err == nil && len(cents) == 2 {
		return fmt.Errorf("amounts are in minor units: use %d for %s", n, text)
	}
	return fmt.Errorf("%q is not an integer: amounts are in minor units, such as 1250 for 12.50", text)
}

// formatMoney formats 1999 and USD as "19.99 USD". Unknown currencies print as minor units.
func formatMoney(minor int64, currency string) string {
	c, err := money.ParseCurrency(currency)
	if err != nil {
		return fmt.Sprint(minor)
	}
	return c.Decimal(minor) + " " + c.String()
}
