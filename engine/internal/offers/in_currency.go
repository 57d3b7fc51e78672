package offers

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
)

// inCurrency rejects a requested currency that differs from the expected one. An empty one is
// accepted.
func inCurrency(c *core.Call, key, field, said string, own uint16) error {
	switch is := coupon.Currency(own).String(); {
	case said == "" || said == is:
		return nil
	case is == "":
		return core.Field(c, key, field, "is "+said+", but the card has points")
	default:
		return core.Field(c, key, field, "is "+said+", but the amount is in "+is)
	}
}
