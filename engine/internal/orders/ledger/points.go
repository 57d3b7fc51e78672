package ledger

import (
	"math/bits"

	"github.com/scrip-engine/scrip/internal/money"
)

// MulDiv returns a*b/c, rounded down and capped at money.AmountMax, and whether there was a
// remainder.
func MulDiv(a, b, c int64) (n int64, fraction bool) {
	high, low := bits.Mul64(uint64(a), uint64(b))
	if high >= uint64(c) {
		return money.AmountMax, false
	}
	quotient, rest := bits.Div64(high, low, uint64(c))
	return int64(min(quotient, money.AmountMax)), rest != 0
}
