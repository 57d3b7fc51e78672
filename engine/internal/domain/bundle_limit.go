package domain

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// CheckBundleFits rejects an encoded discount whose bundle exceeds a unit limit, and reports field.
// Store limits are ignored, since the bundle may still apply elsewhere.
func CheckBundleFits(c *core.Call, key, field string, benefit []byte, limits []catalog.Limit) error {
	limitsUnits := func(l catalog.Limit) bool { return l.Measure == wire.MeasureUnits && l.Scope != wire.ScopePerBranch }
	if len(benefit) == 0 || !slices.ContainsFunc(limits, limitsUnits) {
		return nil
	}
	d, _, err := discount.DecodeDiscount(benefit)
	if err != nil {
		return core.AsWire(c, err)
	}
	var units int64
	for _, item := range d.Wire().Bundle {
		if !item.FullPrice {
			units += item.Quantity
		}
	}
	for _, l := range limits {
		if limitsUnits(l) && l.Most < units {
			return core.Field(c, key, field, fmt.Sprintf(
				"The bundle can never apply: it discounts %d units, but the unit limit is %d. Raise the limit or reduce the bundle", units, l.Most))
		}
	}
	return nil
}
