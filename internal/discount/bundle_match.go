package discount

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/money"
)

// Matching sees only unit prices and the bundle items that each unit can fill, so the total does
// not depend on how units are split into lines or ordered. Its cost grows with lines, not units.

// lot is a number of interchangeable units.
type lot struct {
	part  int   // identifies the units to the caller
	fits  int   // one bit per bundle item that the units can fill
	price int64 // of one unit
	units int64
}

// bundleFits returns one bit per bundle item that the line matches.
func (d *Discount) bundleFits(it *Item) (fits int) {
	for i, item := range d.bundle {
		if anyMatches(item.targets, it) && it.IsGoods() {
			fits |= 1 << i
		}
	}
	return fits
}

// surplus holds, for each set of bundle items, the units that fit any of them minus the units they
// still need. By Hall's theorem, all items can be filled exactly if no entry is negative.
type surplus []int64

// countBundles returns the largest number of bundles that the lots can fill.
func (d *Discount) countBundles(lots []lot) (count int64, spare surplus) {
	count = cmp.Or(d.AggregatedQuantityLimit, money.AmountMax) / d.unitsPerBundle()
	if d.limitsUnits {
		count = min(count, d.unitsMax/d.unitsPerBundle())
	}
	spare = make(surplus, 1<<len(d.bundle))
	var demand [1 << bundleItemsMax]int64
	for set := 1; set < len(spare); set++ {
		for i, item := range d.bundle {
			if set&(1<<i) != 0 {
				demand[set] += item.quantity
			}
		}
		for _, l := range lots {
			if set&l.fits != 0 {
				spare[set] += l.units
			}
		}
		count = min(count, spare[set]/demand[set])
	}
	for set := range spare {
		spare[set] -= count * demand[set]
	}
	return count, spare
}

// take moves up to wanted units from l to an item, leaving enough for the other items.
func (s surplus) take(l *lot, item int, wanted int64) int64 {
	if l.fits&(1<<item) == 0 {
		return 0
	}
	competes := func(set int) bool { return set&(1<<item) == 0 && set&l.fits != 0 }
	units := min(wanted, l.units)
	for set := range s {
		if competes(set) {
			units = min(units, s[set])
		}
	}
	for set := range s {
		if competes(set) {
			s[set] -= units
		}
	}
	l.units -= units
	return units
}

// pick holds the units of one discounted item for all bundles, most expensive first.
type pick struct {
	quantity int64 // per bundle
	lots     []lot
}

// matchBundles fills as many bundles as possible, and returns nil if that is none. Full-price items
// choose first, so that "buy one, get one half price" discounts the cheaper unit.
func (d *Discount) matchBundles(lots []lot) (picked, required []pick) {
	count, spare := d.countBundles(lots)
	if count == 0 {
		return nil, nil
	}
	for _, fullPrice := range [...]bool{true, false} {
		for i, item := range d.bundle {
			if item.fullPrice != fullPrice {
				continue
			}
			var taken []lot
			for k, wanted := 0, count*item.quantity; wanted > 0; k++ {
				l := lots[k]
				l.units = spare.take(&lots[k], i, wanted)
				if l.units > 0 {
					taken = append(taken, l)
					wanted -= l.units
				}
			}
			if fullPrice {
				required = append(required, pick{item.quantity, taken})
			} else {
				picked = append(picked, pick{item.quantity, taken})
			}
		}
	}
	return picked, required
}

// consume appends the units of the next count bundles to parts, with the lot's part as their line.
func (p *pick) consume(parts []part, count int64) []part {
	for wanted := count * p.quantity; wanted > 0; {
		l := &p.lots[0]
		units := min(wanted, l.units)
		parts = append(parts, part{line: l.part, units: units, cost: units * l.price, weight: units * l.price})
		wanted -= units
		l.units -= units
		if l.units == 0 {
			p.lots = p.lots[1:]
		}
	}
	return parts
}
