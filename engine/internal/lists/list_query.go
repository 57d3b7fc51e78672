package lists

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/queries"
)

// SizeOf returns the page size.
func SizeOf(p queries.Page) int {
	if p.Limit <= 0 {
		return coupon.ListLimitDefault
	}
	return p.Limit
}
