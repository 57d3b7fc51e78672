package discount

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/wire"
)

// Counted returns the discount's free units, other than shipping, and its quantity caps.
func (d *Discount) Counted() (all []wire.TermsUnits) {
	add := func(holds bool, kind string, count int64, of []wire.NamedGoods) {
		if holds {
			all = append(all, wire.TermsUnits{Kind: kind, Count: count, Of: of})
		}
	}
	if d.Kind == Unit {
		for _, u := range d.free(new([1]FreeUnits)) {
			onlyShipping := len(d.Units) == 0 && isShipping(u.UnitType)
			add(!onlyShipping, wire.UnitsFree, u.UnitOff, []wire.NamedGoods{{Object: objectProduct, ID: u.UnitType, Name: cmp.Or(u.SKU.Name, u.Product.Name)}})
		}
	}
	add(d.Effect == ApplyToCheapest, wire.UnitsCheapest, 0, nil)
	add(d.Effect == ApplyToMostExpensive, wire.UnitsDearest, 0, nil)
	add(d.AggregatedQuantityLimit > 0, wire.UnitsMost, d.AggregatedQuantityLimit, nil)
	add(d.Buy.Get > 0, wire.UnitsMost, d.Buy.Get, nil)
	add(d.Buy.Repeat > 1, wire.UnitsRepeat, d.Buy.Repeat, nil)
	for i := range d.Scopes {
		for _, s := range d.Scopes[i].Included {
			of := namedTargets(s.Of)
			add(s.Order == SelectCheapest, wire.UnitsCheapest, 0, of)
			add(s.Order == SelectDearest, wire.UnitsDearest, 0, of)
			add(s.LineUnits > 0, wire.UnitsMostOfEach, s.LineUnits, of)
			add(s.Units > 0, wire.UnitsMost, s.Units, of)
		}
	}
	return all
}

func (d *Discount) describeLimits(currency string) (text string) {
	if limit := cmp.Or(d.AggregatedAmountLimit, d.AmountLimit); limit > 0 {
		text = ", at most " + wire.Money(limit, currency)
	}
	if n := len(d.ApplicableTo); n > 0 {
		text += fmt.Sprintf(", on %d of the products", n)
	}
	return text
}
