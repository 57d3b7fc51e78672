package discount

import (
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// FromRequest reads and validates the discount of a request. Its error is a
// *wire.FieldError whose path starts with "discount".
func FromRequest(w *wire.Discount) (Discount, error) {
	d, err := fromRequest(w)
	if err == nil && kinds[d.Kind].fields[fieldFixedAmount].isAllowed() && !w.FixedAmount.Set {
		err = invalid("discount.fixed_amount", "is required: use 0 to make the items free")
	}
	if err == nil {
		d.Default()
		d.defaultToOneUnit(w)
		err = d.Validate()
	}
	if err != nil {
		return Discount{}, err
	}
	return d, nil
}

// defaultToOneUnit limits a discount on the cheapest or most expensive item to one unit, unless the request
// has a limit or null. The limit is stored, so a discount that has none keeps covering all tied units.
func (d *Discount) defaultToOneUnit(w *wire.Discount) {
	if d.Effect.choosesByPrice() && !w.AggregatedQuantityLimit.Set {
		d.AggregatedQuantityLimit = 1
	}
}

func (e Effect) choosesByPrice() bool { return e == ApplyToCheapest || e == ApplyToMostExpensive }

func fromRequest(w *wire.Discount) (d Discount, err error) {
	d = Discount{
		AmountOff: w.AmountOff.Or(0), PercentOff: money.Percent(w.PercentOff.Or(0)), FixedAmount: w.FixedAmount.Or(0),
		AmountLimit: w.AmountLimit.Or(0), AggregatedAmountLimit: w.AggregatedAmountLimit.Or(0),
		AggregatedQuantityLimit: w.AggregatedQuantityLimit.Or(0),
		UnitOff:                 w.UnitOff.Or(0), UnitType: w.UnitType,
		Product: readRef(&w.Product, w.Product.Name), SKU: readRef(&w.SKU, w.SKU.SKU),
	}
	if d.Kind, err = ParseKind(w.Type); err != nil {
		return d, err
	}
	if w.Evaluation.Or(wire.Evaluation3) != wire.Evaluation3 {
		return d, invalid("discount.evaluation", "is always 3. Remove it, and follow its step under Upgrading from v1.7.0 in the changelog")
	}
	if d.Effect, err = ParseEffect("discount.effect", w.Effect); err != nil {
		return d, err
	}
	for i := range w.Units {
		u := &w.Units[i]
		effect, err := ParseEffect("discount.units["+strconv.Itoa(i)+"].effect", u.Effect)
		if err != nil {
			return d, err
		}
		d.Units = append(d.Units, FreeUnits{Effect: effect, UnitOff: u.UnitOff.Or(0), UnitType: u.UnitType,
			Product: readRef(&u.Product, u.Product.Name), SKU: readRef(&u.SKU, u.SKU.SKU)})
	}
	if err = d.readMoney(w); err != nil {
		return d, err
	}
	if err = d.readBundle(w.Bundle); err != nil {
		return d, err
	}
	if err = d.readOptions(w); err != nil {
		return d, err
	}
	buy := w.Buy
	if d.ApplicableTo, err = readTargets("discount.applicable_to", w.ApplicableTo); err != nil || buy == nil || buy.Nothing() {
		return d, err
	}
	d.Buy = Buy{Quantity: buy.Quantity.Or(0), Amount: buy.Amount.Or(0), Get: buy.Get.Or(0), Repeat: buy.Repeat.Or(1)}
	if d.Buy.hasAmountOrGet() {
		d.Buy.Repeat = buy.Repeat.Or(everySet)
	}
	d.Buy.Of, err = readTargets("discount.buy.of", buy.Of)
	return d, err
}

func readTargets(path string, list []wire.DiscountTarget) (targets []Target, err error) {
	for i := range list {
		field := path + "[" + strconv.Itoa(i) + "]"
		if list[i].Effect != "" || list[i].OrderItemIndices != nil {
			return nil, &wire.FieldError{Key: wire.KeyInvalidPayload, Field: field, Message: "has effect or order_item_indices, which are response-only fields"}
		}
		t, err := ParseTarget(field, list[i].Object, list[i].ID, list[i].SourceID)
		if err != nil {
			return nil, err
		}
		targets = append(targets, t)
	}
	return targets, nil
}

func readRef(w *wire.ItemProduct, name string) Ref {
	r := Ref{ID: w.ID, SourceID: w.SourceID, Name: name}
	r.Price, r.HasPrice = w.Price.Get()
	return r
}

// Shown returns the response form. It fills in the shipping product, by which clients recognize
// free shipping.
func (d *Discount) Shown() *wire.Discount {
	return d.ShownIn(new(wire.Discount))
}

// ShownIn is Shown in the memory of out, including that of its targets.
func (d *Discount) ShownIn(out *wire.Discount) *wire.Discount {
	d.renderInto(out)
	if d.UnitType == ShippingUnit && out.Product.IsZero() {
		out.Product = wire.ItemProduct{ID: ShippingUnit, SourceID: ShippingSource, Name: ShippingName}
	}
	return out
}

// Wire returns the request form, the inverse of FromRequest.
func (d *Discount) Wire() *wire.Discount { return d.renderInto(new(wire.Discount)) }

func (d *Discount) renderInto(out *wire.Discount) *wire.Discount {
	*out = wire.Discount{Type: d.Kind.String(), Effect: d.Effect.String(),
		AmountLimit: renderLimit(d.AmountLimit), AggregatedAmountLimit: renderLimit(d.AggregatedAmountLimit),
		AggregatedQuantityLimit: renderLimit(d.AggregatedQuantityLimit), ApplicableTo: appendShownTargets(out.ApplicableTo[:0], d.ApplicableTo)}
	d.renderLiftedLimits(out)
	d.renderValue(out)
	d.renderBundle(out)
	d.renderOptions(out)
	if buy := &d.Buy; buy.exists() {
		out.Buy = &wire.DiscountBuy{Quantity: renderLimit(buy.Quantity), Amount: renderLimit(buy.Amount), Get: renderLimit(buy.Get),
			Repeat: wire.Some(buy.Repeat), Of: ShownTargets(buy.Of)}
	}
	if d.WasOfGoods() {
		out.Evaluation = wire.Some(int64(d.evaluation()))
	}
	d.renderMoney(out)
	return out
}

// renderLiftedLimits shows null for a limit that a new discount would otherwise get or require, so that
// a response creates the same discount again.
func (d *Discount) renderLiftedLimits(out *wire.Discount) {
	if d.Effect.choosesByPrice() && d.AggregatedQuantityLimit == 0 {
		out.AggregatedQuantityLimit = wire.Cleared[int64]()
	}

	if capsProducts := d.AmountLimit > 0 && d.Effect.onItems(); capsProducts && d.AggregatedAmountLimit == 0 {
		out.AggregatedAmountLimit = wire.Cleared[int64]()
	}
}

func renderLimit(limit int64) wire.Opt[int64] {
	if limit == 0 {
		return wire.Opt[int64]{}
	}
	return wire.Some(limit)
}

// ShownTargets converts targets to their response form.
func ShownTargets(targets []Target) (out []wire.DiscountTarget) {
	return appendShownTargets(nil, targets)
}

func appendShownTargets(out []wire.DiscountTarget, targets []Target) []wire.DiscountTarget {
	out = slices.Grow(out, len(targets))
	for i := range targets {
		t := &targets[i]
		out = append(out, wire.DiscountTarget{Object: t.Object(), ID: t.ID, SourceID: t.SourceID})
	}
	return out
}
