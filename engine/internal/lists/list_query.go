package lists

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// SizeOf returns the page size.
func SizeOf(p queries.Page) int {
	if p.Limit <= 0 {
		return coupon.ListLimitDefault
	}
	return p.Limit
}
