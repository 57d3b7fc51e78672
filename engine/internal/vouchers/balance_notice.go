package vouchers

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// minorUnitNotice warns about a fraction of the smallest coin, which suggests a unit mistake: 50 is half a
// forint.
func minorUnitNotice(currency money.Currency, amount int64) string {
	coin := currency.Coin()
	if amount%coin == 0 {
		return ""
	}
	return fmt.Sprintf("Amounts are in minor units: %d is %s %s, and the smallest payable amount is %s.", amount, currency.Decimal(amount), currency, currency.Decimal(coin))
}

func giftMinorUnitNotice(g *wire.Gift) string {
	if g == nil {
		return ""
	}
	currency, err := money.ParseCurrency(g.Currency)
	if err != nil { // points
		return ""
	}
	return minorUnitNotice(currency, g.Amount.Or(0))
}
