package promo

import (
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
)

// Buy is what an order must have for a discount to apply: buy three, get one.
// Free units do not count, whatever made them free. An order that has
// less is refused with OrderRules.
type Buy struct {
	Of       []Target // what counts; none: every product
	Quantity int64    // units that must be paid for; 0: no condition

	// Repeat is how often free units are due at most, or the units of
	// AggregatedQuantityLimit: once for every Quantity units. 0 without a
	// condition, and 1 for whatever counts no units.
	Repeat int64
}

// validateBuy checks the condition.
func (d *Discount) validateBuy() error {
	b := &d.Buy
	switch {
	case b.Quantity == 0 && b.Repeat == 0 && len(b.Of) == 0:
		return nil
	case b.Quantity < 1 || b.Quantity > coupon.AmountMax:
		return invalid("discount.buy.quantity", amountRange)
	case b.Repeat < 1 || b.Repeat > coupon.AmountMax:
		return invalid("discount.buy.repeat", amountRange)
	case b.Repeat != 1 && d.Kind != Unit && d.AggregatedQuantityLimit == 0:
		return invalid("discount.buy.repeat", "requires free units or aggregated_quantity_limit: otherwise type "+d.Kind.String()+" applies once")
	case b.Repeat != 1 && d.Kind != Unit && !d.OfGoods:
		return invalid("discount.buy.repeat", "needs evaluation 2 with type "+d.Kind.String()+": set it in the project first")
	}
	return validateTargets("discount.buy.of", b.Of)
}

// mustBuy says whether units of a line are among those that must be bought.
func (d *Discount) mustBuy(it *Item) bool {
	return d.Buy.Quantity > 0 && anyMatches(d.Buy.Of, it) && !(d.OfGoods && len(d.Buy.Of) == 0 && it.role() != RoleGoods)
}

// isBought says whether the order has what must be bought.
func (d *Discount) isBought(o *Order, r *Result) bool {
	times, _ := d.due(o, r, nil)
	return times > 0
}

// unitsLimit is how many units are discounted at most in this order; 0 for all.
func (d *Discount) unitsLimit(o *Order, r *Result) int64 {
	if d.Buy.Repeat <= 1 {
		return d.AggregatedQuantityLimit
	}
	times, _ := d.due(o, r, nil)
	if units, ok := coupon.MulAmount(d.AggregatedQuantityLimit, times); ok {
		return units
	}
	return coupon.AmountMax
}

// due says how often units are free, and how many of the units that count as
// bought may be among them. A unit is bought or free, never both. So with "buy
// two, get one" and ADD_MISSING_ITEMS
//
//	2 in the cart: one is added    5 in the cart: one is free, one is added
//	3 in the cart: one is free     6 in the cart: two are free
//
// and with ADD_NEW_ITEMS, which frees nothing of the cart, 6 in the cart bring 3.
//
// The t-th round is due when, after the free units of the t−1 rounds before it,
// t×Quantity units are still there to be bought. Free units are taken from lines
// that do not count first. With `only` units of lines that count and cannot be
// free, `both` of lines that can, `other` that are free and do not count, and
// `free` units a round that the cart may give, that is
//
//	t×Quantity ≤ only, or
//	t×Quantity ≤ only+both and t×Quantity + (t−1)×free − other ≤ only+both
func (d *Discount) due(o *Order, r *Result, units []FreeUnits) (times, spare int64) {
	b := &d.Buy
	if b.Quantity == 0 {
		return 1, coupon.AmountMax
	}
	var only, both, other, free int64
	for i := range units {
		if units[i].Effect == AddMissingItems {
			free = sumUnits(free, units[i].UnitOff)
		}
	}
	for i := range r.Lines {
		line, it := &r.Lines[i], r.item(o, i)
		paid := d.paidUnits(o, r, i)
		counts, given := paid > 0 && d.mustBuy(it), mayFree(units, it)
		switch {
		case counts && given:
			both = sumUnits(both, paid)
		case counts:
			only = sumUnits(only, paid)
		case given:
			other = sumUnits(other, d.payable(it, line))
		}
	}
	bought := sumUnits(only, both)
	times = max(only/b.Quantity, min(bought/b.Quantity, (bought+free+other)/(b.Quantity+free)))
	times = min(times, b.Repeat)
	return times, bought - times*b.Quantity
}

// mayFree says whether units of a line may be made free.
func mayFree(units []FreeUnits, it *Item) bool {
	for i := range units {
		if units[i].Effect == AddMissingItems && units[i].matches(it) {
			return true
		}
	}
	return false
}

// sumUnits adds counts and stops at the largest number that an order may have: a
// cart of that many is nobody's, and its free units need not be exact.
func sumUnits(a, b int64) int64 { return min(a+b, coupon.AmountMax) }

// Demand says in words what an order must have for the discount to apply, for the
// details of a refusal with OrderRules.
func (d *Discount) Demand() string {
	var needs []string
	if d.Buy.Quantity > 0 {
		needs = append(needs, strconv.FormatInt(d.Buy.Quantity, 10)+" paid units of "+targetWords(d.Buy.Of))
	}
	if d.Effect.onItems() && (len(d.ApplicableTo) > 0 || len(d.Scopes) == 0) {
		needs = append(needs, "an item of "+targetWords(d.ApplicableTo))
	}
	for i := range d.Scopes {
		needs = append(needs, "an item of "+d.Scopes[i].words())
	}
	return "The order must have " + strings.Join(needs, " and ")
}
