package offers

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
)

// inCurrency refuses an amount that a request says in another currency than it would be taken in. One that names none
// is in the right one.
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
