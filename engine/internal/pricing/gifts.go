package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// A request can list the gifts that the shop cannot supply. No promotion then adds units of them, and
// each competes with what it still gives: its other gifts, and units that are in the cart already.

// unavailableGifts holds IDs and source IDs of products and SKUs.
type unavailableGifts []string

func (list unavailableGifts) hasAny(ids ...string) bool {
	return slices.ContainsFunc(ids, func(id string) bool { return id != "" && slices.Contains(list, id) })
}

// addedBy returns the unit types of the listed gifts that a step added to the cart's items.
func (list unavailableGifts) addedBy(step *discount.Step, items []discount.Item) (unitTypes []string) {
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
			isListed := list.hasAny(gift.UnitType, gift.Product.ID, gift.Product.SourceID, gift.SKU.ID, gift.SKU.SourceID) ||
				list.hasAny(item.ProductID, item.SKUID, item.SourceID)

			if isListed && isGiftOf(&gift, item) {
				unitTypes = append(unitTypes, gift.UnitType)
			}
		}
	}

	return unitTypes
}

func isGiftOf(gift *discount.FreeUnits, item *discount.Item) bool {
	alone := discount.Discount{Kind: discount.Unit, UnitType: gift.UnitType, Product: gift.Product, SKU: gift.SKU}

	return alone.Gives(item)
}

func giftsOf(d *discount.Discount) []discount.FreeUnits {
	if d.Effect == discount.AddManyItems {
		return d.Units
	}

	return []discount.FreeUnits{{UnitType: d.UnitType, Product: d.Product, SKU: d.SKU}}
}

// withholdGifts reduces the offer of a screened tier to what the shop can supply.
func withholdGifts(cart *Cart, p *Verdict) {
	offer := &p.Selection.offer
	if len(cart.in.UnavailableGifts) == 0 || offer.Discount == nil || offer.Discount.Kind != discount.Unit {
		return
	}

	missing, inCart := tryGifts(cart, offer.Discount)
	if len(missing) == 0 {
		return
	}

	supplied := max(inCart, cart.in.Change.unitsGivenBy(p.Held))

	switch hasSeveral := offer.Discount.Effect == discount.AddManyItems; {
	case supplied > 0 && !hasSeveral:
		p.Discount, offer.Discount = p.Discount.AtMostUnits(supplied), offer.Discount.AtMostUnits(supplied)
	case supplied > 0 && p.Held != nil:
		// Removing a product from its terms would take back the units that the order has.
	case len(withoutGifts(p.Discount, missing).Units) > 0:
		p.Discount, offer.Discount = withoutGifts(p.Discount, missing), withoutGifts(offer.Discount, missing)
	default:
		offer.Discount, p.Selection.Lost, p.Selection.lacksGifts = nil, wire.LostNoEffect, true
	}
}

// tryGifts returns the unavailable unit types that d would add, and how many of the cart's own units
// it would make free.
func tryGifts(cart *Cart, d *discount.Discount) (missing []string, inCart int64) {
	defer cart.Stack.Rewind(len(cart.Stack.Steps()))

	if cart.Stack.Try(d, d.Use()) != coupon.OK {
		return nil, 0
	}

	for _, freed := range cart.LastStep().Units {
		inCart += freed.Free - freed.Added
	}

	return cart.in.UnavailableGifts.addedBy(cart.LastStep(), cart.Order.Items), inCart
}

func withoutGifts(d *discount.Discount, unitTypes []string) *discount.Discount {
	reduced := *d
	reduced.Units = slices.DeleteFunc(slices.Clone(d.Units), func(gift discount.FreeUnits) bool {
		return slices.Contains(unitTypes, gift.UnitType)
	})

	return &reduced
}

// unitsGivenBy returns the free units of a promotion before the change. previous may be nil.
func (c *Change) unitsGivenBy(previous *HeldOffer) (count int64) {
	if previous == nil {
		return 0
	}

	for _, sale := range c.History {
		if step := sale.IndexOf(previous.Record.ID); step >= 0 {
			for _, freed := range sale.Steps[step].Units {
				count += freed.Free
			}
		}
	}

	if count > 0 {
		return count
	}

	// An offline sale has its gifts as discounted lines.
	for _, line := range previous.Lines {
		count += line.Of.Quantity
	}

	return count
}

// dropUnsuppliedGifts disqualifies the new promotions that added an unavailable gift after all, because
// another offer took the units in the cart. It reports whether there were any.
func dropUnsuppliedGifts(r *Result) (dropped bool) {
	if len(r.Input.UnavailableGifts) == 0 {
		return false
	}

	// Steps of declined codes can lie between those of the chosen ones.
	steps := slices.DeleteFunc(slices.Clone(r.Cart.OwnSteps()), func(step discount.Step) bool { return !step.Discount.Use().Automatic })
	promotions := slices.DeleteFunc(slices.Clone(r.Applied), func(p *Verdict) bool { return !p.IsAutomatic() })

	for i, p := range promotions[:min(len(promotions), len(steps))] {
		if p.isOptional() && len(r.Input.UnavailableGifts.addedBy(&steps[i], r.Cart.Order.Items)) > 0 {
			p.Selection.offer.Discount, p.Selection.Lost, p.displaced = nil, wire.LostNoEffect, true
			dropped = true
		}
	}

	return dropped
}

// AddsAny reports whether a promotion of the quote adds a listed gift to the lines. q may be nil.
func (q *Quote) AddsAny(list unavailableGifts, lines []wire.OrderItem) bool {
	if q == nil || len(list) == 0 {
		return false
	}

	items := orderlines.AppendItems(nil, lines)

	return slices.ContainsFunc(q.codes, func(code quotedCode) bool {
		return code.step.Discount.Use().Automatic && len(list.addedBy(&code.step, items)) > 0
	})
}
