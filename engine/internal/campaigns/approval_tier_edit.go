package campaigns

import (
	"bytes"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// tierEdit is a change to a tier of a running promotion.
type tierEdit struct {
	before, after *offerterms.TierBody
}

// isMoreGenerous reports whether the edit can increase the promotion's cost. It reverts the changes
// that cannot, and counts whatever still differs, so a new field needs approval by default.
func (e tierEdit) isMoreGenerous() bool {
	before, rest := e.before, *e.after
	if rest.Off {
		return false
	}

	rest.Name, rest.Banner, rest.Metadata = before.Name, before.Banner, before.Metadata

	// A recurring schedule counts from the start, so moving the start can open other hours.
	if rest.Start > before.Start && len(rest.Schedule) == 0 {
		rest.Start = before.Start
	}

	if endsSooner := rest.End != 0 && (before.End == 0 || rest.End < before.End); endsSooner {
		rest.End = before.End
	}

	limits := campaignEdit{before: &catalog.Campaign{Limits: before.Limits}, after: &catalog.Campaign{Limits: rest.Limits}}
	if !limits.loosensLimit() {
		rest.Limits = before.Limits
	}

	if !bytes.Equal(before.Discount, rest.Discount) && e.onlyLowersDiscount() {
		rest.Discount = before.Discount
	}

	return domain.MustJSON(&rest) != domain.MustJSON(before)
}

// onlyLowersDiscount reports whether the discounts differ at most by a lower value, a higher price or
// fewer products.
func (e tierEdit) onlyLowersDiscount() bool {
	before, after := shownDiscount(e.before.Discount), shownDiscount(e.after.Discount)
	if before == nil || after == nil {
		return false
	}

	deductsMore := after.PercentOff.Value > before.PercentOff.Value || after.AmountOff.Value > before.AmountOff.Value
	if deductsMore || after.FixedAmount.Value < before.FixedAmount.Value {
		return false
	}

	rest := *after
	rest.PercentOff, rest.AmountOff, rest.FixedAmount = before.PercentOff, before.AmountOff, before.FixedAmount

	// With fewer products, "the cheapest item" or a bundle can move to dearer units.
	if !choosesUnits(before) && isSubset(rest.ApplicableTo, before.ApplicableTo) {
		rest.ApplicableTo = before.ApplicableTo
	}

	return domain.MustJSON(&rest) == domain.MustJSON(before)
}

// choosesUnits reports whether a discount can apply to only some of the units that it matches.
func choosesUnits(d *wire.Discount) bool {
	choosesByPrice := d.Effect == wire.EffectApplyToCheapest || d.Effect == wire.EffectApplyToMostExpensive

	return choosesByPrice || d.Buy != nil || len(d.Bundle) > 0 || d.AggregatedQuantityLimit.Set
}

// isSubset treats an empty list, which means all products, as no subset.
func isSubset(some, all []wire.DiscountTarget) bool {
	isNew := func(t wire.DiscountTarget) bool { return !slices.Contains(all, t) }

	return len(some) > 0 && !slices.ContainsFunc(some, isNew)
}
