package ledger

import (
	"math/bits"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// MulDiv returns a*b/c, rounded down and capped at coupon.AmountMax, and whether there was a
// remainder.
func MulDiv(a, b, c int64) (n int64, fraction bool) {
	high, low := bits.Mul64(uint64(a), uint64(b))
	if high >= uint64(c) {
		return coupon.AmountMax, false
	}
	quotient, rest := bits.Div64(high, low, uint64(c))
	return int64(min(quotient, coupon.AmountMax)), rest != 0
}
