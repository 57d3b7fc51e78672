package domain

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/money"
)

// CheckCurrency rejects a requested currency that differs from the expected one. An empty one is
// accepted.
func CheckCurrency(c *core.Call, key, field, requested string, own uint16) error {
	switch is := money.Currency(own).String(); {
	case requested == "" || requested == is:
		return nil
	case is == "":
		return core.Field(c, key, field, "is "+requested+", but the card has points")
	default:
		return core.Field(c, key, field, "is "+requested+", but the amount is in "+is)
	}
}
