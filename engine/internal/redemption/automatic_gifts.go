package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// A request can list the gifts that the shop cannot supply. No promotion then adds units of them, and
// each competes with what it still gives: its other gifts, and units that are in the cart already.

const unavailableGiftsOption = "options.unavailable_gifts"

// unavailableGifts holds IDs and source IDs of products and SKUs.
type unavailableGifts []string

func (in *Input) unavailableGifts() unavailableGifts { return in.req.Options.UnavailableGifts }

func (list unavailableGifts) hasAny(ids ...string) bool {
	return slices.ContainsFunc(ids, func(id string) bool { return id != "" && slices.Contains(list, id) })
}

// addedBy returns the unit types of the listed gifts that a step added to the cart's items.
func (list unavailableGifts) addedBy(step *promo.Step, items []promo.Item) (unitTypes []string) {
	for i := range step.Units {
		freed := &step.Units[i]

		item := &freed.New
		if freed.Line < len(items) {
			item = &items[freed.Line]
		}

		if freed.Added == 0 || item.IsShipping() {
			continue
		}

		for _, gift := range giftsOf(step.Discount) {
			alone := promo.Discount{Kind: promo.Unit, UnitType: gift.UnitType, Product: gift.Product, SKU: gift.SKU}
			isListed := list.hasAny(gift.UnitType, gift.Product.ID, gift.Product.SourceID, gift.SKU.ID, gift.SKU.SourceID) ||
				list.hasAny(item.ProductID, item.SKUID, item.SourceID)

			if isListed && alone.Gives(item) {
				unitTypes = append(unitTypes, gift.UnitType)
			}
		}
	}

	return unitTypes
}

func giftsOf(d *promo.Discount) []promo.FreeUnits {
	if d.Effect == promo.AddManyItems {
		return d.Units
	}

	return []promo.FreeUnits{{UnitType: d.UnitType, Product: d.Product, SKU: d.SKU}}
}

// withholdGifts reduces the offer of a screened tier to what the shop can supply.
func (ev *Evaluation) withholdGifts(p *Part) {
	offer := &p.selection.offer
	if len(ev.unavailableGifts()) == 0 || offer.Discount == nil || offer.Discount.Kind != promo.Unit {
		return
	}

	missing, inCart := ev.tryGifts(offer.Discount)
	if len(missing) == 0 {
		return
	}

	supplied := max(inCart, ev.replaces.unitsGivenBy(p.previous))

	switch hasSeveral := offer.Discount.Effect == promo.AddManyItems; {
	case supplied > 0 && !hasSeveral:
		p.discount, offer.Discount = p.discount.AtMostUnits(supplied), offer.Discount.AtMostUnits(supplied)
	case supplied > 0 && p.previous != nil:
		// Removing a product from its terms would take back the units that the order has.
	case len(withoutGifts(p.discount, missing).Units) > 0:
		p.discount, offer.Discount = withoutGifts(p.discount, missing), withoutGifts(offer.Discount, missing)
	default:
		offer.Discount, p.selection.lost, p.selection.lacksGifts = nil, wire.LostNoEffect, true
	}
}

// tryGifts returns the unavailable unit types that d would add, and how many of the cart's own units
// it would make free.
func (ev *Evaluation) tryGifts(d *promo.Discount) (missing []string, inCart int64) {
	defer ev.Stack.Rewind(len(ev.Stack.Steps()))

	if ev.Stack.Try(d, d.Use()) != coupon.OK {
		return nil, 0
	}

	for _, freed := range ev.lastStep().Units {
		inCart += freed.Free - freed.Added
	}

	return ev.unavailableGifts().addedBy(ev.lastStep(), ev.Cart.Order.Items), inCart
}

func withoutGifts(d *promo.Discount, unitTypes []string) *promo.Discount {
	reduced := *d
	reduced.Units = slices.DeleteFunc(slices.Clone(d.Units), func(gift promo.FreeUnits) bool {
		return slices.Contains(unitTypes, gift.UnitType)
	})

	return &reduced
}

// unitsGivenBy returns the free units of a promotion before the change. previous may be nil.
func (rep *Replacement) unitsGivenBy(previous *activeRedemption) (count int64) {
	if previous == nil {
		return 0
	}

	for _, sale := range rep.Requests {
		if step := sale.IndexOf(previous.rec.ID); step >= 0 {
			for _, freed := range sale.Steps[step].Units {
				count += freed.Free
			}
		}
	}

	if count > 0 {
		return count
	}

	// An offline sale has its gifts as discounted lines.
	for _, line := range previous.lines {
		count += line.of.Quantity
	}

	return count
}

// dropUnsuppliedGifts disqualifies the new promotions that added an unavailable gift after all, because
// another offer took the units in the cart. It reports whether there were any.
func (ev *Evaluation) dropUnsuppliedGifts() (dropped bool) {
	if len(ev.unavailableGifts()) == 0 {
		return false
	}

	// Steps of declined codes can lie between those of the chosen ones.
	steps := slices.DeleteFunc(slices.Clone(ev.ownSteps()), func(step promo.Step) bool { return !step.Discount.Use().Automatic })
	promotions := slices.DeleteFunc(slices.Clone(ev.chosen), func(p *Part) bool { return !p.automatic })

	for i, p := range promotions[:min(len(promotions), len(steps))] {
		if p.isOptional() && len(ev.unavailableGifts().addedBy(&steps[i], ev.Cart.Order.Items)) > 0 {
			p.selection.offer.Discount, p.selection.lost, p.displaced = nil, wire.LostNoEffect, true
			dropped = true
		}
	}

	return dropped
}

// quotesUnavailableGift reports whether a promotion of the session's quote adds a listed gift.
func (ld *loader) quotesUnavailableGift() bool {
	if ld.fixedPrice == nil || len(ld.unavailableGifts()) == 0 {
		return false
	}

	items := orderlines.AppendItems(nil, ld.effectiveItems())

	return slices.ContainsFunc(ld.fixedPrice.codes, func(code quotedCode) bool {
		return code.step.Discount.Use().Automatic && len(ld.unavailableGifts().addedBy(&code.step, items)) > 0
	})
}
