package wire

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/money"
)

// Money formats minor units for display, as in 12.50 EUR.
func Money(amount int64, currency string) string {
	c, _ := money.ParseCurrency(currency) // the zero currency has exponent 0
	return strings.TrimSpace(c.Decimal(amount) + " " + currency)
}
