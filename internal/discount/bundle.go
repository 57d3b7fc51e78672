package discount

import (
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A bundle makes a discount apply once to each complete set of items, as if the set were an order.
// It is a field of the existing kinds because Voucherify's SDKs reject unknown types and effects.

// bundleItemsMax is small because matching examines every subset of the items.
const bundleItemsMax = 5

type bundleItem struct {
	targets   []Target // empty means any merchandise
	quantity  int64
	fullPrice bool // required, but not discounted
}

func bundlePath(i int) string { return "discount.bundle[" + strconv.Itoa(i) + "]" }

func (d *Discount) validateBundle() error {
	switch {
	case len(d.bundle) == 0:
		return nil
	case d.Kind == Unit:
		return foreignField("bundle", d.Kind)
	case len(d.bundle) > bundleItemsMax:
		return invalid("discount.bundle", "has more than "+strconv.Itoa(bundleItemsMax)+" items")
	case d.Effect != ApplyToItems:
		return invalid("discount.effect", "must be APPLY_TO_ITEMS or absent with a bundle")
	case len(d.ApplicableTo) > 0:
		return invalid("discount.applicable_to", "is not allowed with a bundle: list the products in its items")
	case d.Buy.exists():
		return invalid("discount.buy", "is not allowed with a bundle: add an item with full_price instead")
	}
	for i, item := range d.bundle {
		if item.quantity < 1 || item.quantity > money.AmountMax {
			return invalid(bundlePath(i)+".quantity", amountRange)
		}
		if err := validateTargets(bundlePath(i)+".of", item.targets); err != nil {
			return err
		}
	}
	switch units := d.unitsPerBundle(); {
	case units == 0:
		return invalid("discount.bundle", "discounts nothing: remove full_price from one of its items")
	case d.AggregatedQuantityLimit > 0 && d.AggregatedQuantityLimit < units:
		return invalid("discount.aggregated_quantity_limit", "must be at least "+strconv.FormatInt(units, 10)+", the discounted units of one bundle")
	}
	return nil
}

// unitsPerBundle returns the number of discounted units in one bundle.
func (d *Discount) unitsPerBundle() (units int64) {
	for _, item := range d.bundle {
		if !item.fullPrice {
			units += item.quantity
		}
	}
	return units
}

// discountedTargets returns the products that the discount names for discounting. Empty means all.
func (d *Discount) discountedTargets() []Target {
	targets := d.ApplicableTo
	for _, item := range d.bundle {
		if item.fullPrice {
			continue
		}
		if len(item.targets) == 0 {
			return nil
		}
		targets = slices.Concat(targets, item.targets)
	}
	return targets
}

// mapBundle returns a copy of the bundle with each item's targets replaced.
func (d *Discount) mapBundle(replace func([]Target) []Target) []bundleItem {
	bundle := slices.Clone(d.bundle)
	for i := range bundle {
		bundle[i].targets = replace(bundle[i].targets)
	}
	return bundle
}

// bundleAlsoFor is AlsoFor for a bundle. With several discounted items it changes nothing, since
// the line could belong to any of them.
func (d *Discount) bundleAlsoFor(it *Item) *Discount {
	for i, item := range d.bundle {
		onlyDiscounted := !item.fullPrice && item.quantity == d.unitsPerBundle()
		if onlyDiscounted && !anyMatches(item.targets, it) && slices.ContainsFunc(item.targets, func(t Target) bool { return t.Collection }) {
			clone := *d
			clone.bundle = slices.Clone(d.bundle)
			clone.bundle[i].targets = append(slices.Clip(item.targets), targetOf(it))
			return &clone
		}
	}
	return d
}

// bundleNeeds is Needs for a bundle. Items with the same products form one requirement.
func (d *Discount) bundleNeeds(items []Item, all bool) (needs []wire.Need) {
	for i, item := range d.bundle {
		same := func(other bundleItem) bool { return slices.Equal(other.targets, item.targets) }
		if slices.ContainsFunc(d.bundle[:i], same) {
			continue
		}
		purchase := Discount{Buy: Buy{Of: item.targets}}
		for _, other := range d.bundle[i:] {
			if same(other) {
				purchase.Buy.Quantity = sumUnits(purchase.Buy.Quantity, other.quantity)
			}
		}
		needs = append(needs, purchase.Needs(items, all)...)
	}
	return needs
}

func (d *Discount) readBundle(items []wire.BundleItem) error {
	if items != nil && len(items) == 0 {
		return invalid("discount.bundle", "must not be empty")
	}
	for i, item := range items {
		of, err := readTargets(bundlePath(i)+".of", item.Of)
		if err != nil {
			return err
		}
		d.bundle = append(d.bundle, bundleItem{of, item.Quantity, item.FullPrice})
	}
	return nil
}

func (d *Discount) renderBundle(out *wire.Discount) {
	for _, item := range d.bundle {
		out.Bundle = append(out.Bundle, wire.BundleItem{Quantity: item.quantity, Of: ShownTargets(item.targets), FullPrice: item.fullPrice})
	}
}

func appendBundle(dst []byte, bundle []bundleItem) []byte {
	dst = appendNumber(dst, int64(len(bundle)))
	for _, item := range bundle {
		dst = append(appendNumber(appendTargets(dst, item.targets), item.quantity), flagOf(item.fullPrice))
	}
	return dst
}

func (r *reader) bundle() (bundle []bundleItem) {
	for n := r.count(); n > 0 && r.Ok(); n-- {
		bundle = append(bundle, bundleItem{r.targets(), r.number(), r.flag()})
	}
	return bundle
}
