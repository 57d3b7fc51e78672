package httpapi

import (
	"iter"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// maskAdjustments masks the codes by which an order's lines refer to its offers. It must run before
// the offers themselves are masked.
func maskAdjustments(order map[string]any) {
	var codes []string

	for offer := range objectsIn(order["offers"]) {
		if id, ok := offer["id"].(string); ok && namesVoucher(offer) && !strings.HasPrefix(id, coupon.PrefixVoucher) {
			codes = append(codes, id)
		}
	}

	for item := range objectsIn(order["items"]) {
		for adjustment := range objectsIn(item["adjustments"]) {
			if id, ok := adjustment["offer"].(string); ok && slices.Contains(codes, id) {
				adjustment["offer"] = lastFour(id)
			}
		}
	}
}

// objectsIn yields the objects of a decoded JSON array.
func objectsIn(value any) iter.Seq[map[string]any] {
	return func(yield func(map[string]any) bool) {
		list, _ := value.([]any) // any other value has none

		for _, element := range list {
			if object, ok := element.(map[string]any); ok && !yield(object) {
				return
			}
		}
	}
}
