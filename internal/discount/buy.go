package discount

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/money"
)

// Buy is a discount's purchase requirement, as in "buy three, get one". Free units never count. An
// order that falls short is declined with OrderRules.
type Buy struct {
	Of []Target // qualifying products; empty means all

	// A set is either Quantity units that must be paid for, or the Amount that they cost.
	Quantity, Amount int64

	// Get is the most units that a set discounts besides its Quantity.
	Get int64

	// Repeat caps the sets of an order. Each earns Get, the free units, AggregatedQuantityLimit, or else an amount
	// off. It is 0 without a requirement, and 1 for other discounts.
	Repeat int64
}

// everySet is a Repeat that stands for no limit.
const everySet = 1_000_000

func (b *Buy) exists() bool { return b.Quantity|b.Amount != 0 }

func (b *Buy) hasAmountOrGet() bool { return b.Amount|b.Get != 0 }

// repeatsAmount reports whether each set adds AmountOff.
func (d *Discount) repeatsAmount() bool { return d.Buy.Repeat > 1 && d.takesOneAmount() }

// HasBenefitPerSet reports whether the discount has terms that data format 8 lacks.
func (d *Discount) HasBenefitPerSet() bool { return d.Buy.hasAmountOrGet() || d.repeatsAmount() }

// leastBought returns the qualifying units that an order needs for any benefit.
func (d *Discount) leastBought() int64 {
	if d.Buy.Get > 0 && haveSameMembers(d.ApplicableTo, d.Buy.Of) {
		return d.Buy.Quantity + 1
	}

	return d.Buy.Quantity
}

func (d *Discount) validateBuy() error {
	b := &d.Buy
	switch {
	case !b.exists() && b.Get == 0 && b.Repeat == 0 && len(b.Of) == 0:
		return nil
	case !amountInRange(b.Amount):
		return invalid("discount.buy.amount", amountRange)
	case b.Amount > 0 && (b.Quantity != 0 || b.Get != 0):
		return invalid("discount.buy.amount", "is not allowed with quantity or get")
	case b.Amount > 0 && !d.takesOneAmount():
		return invalid("discount.buy.amount", "requires type AMOUNT, on the order or with a proportional effect, and no aggregated_quantity_limit")
	case !b.exists() || !amountInRange(b.Quantity):
		return invalid("discount.buy.quantity", amountRange)
	case b.Repeat < 1 || b.Repeat > money.AmountMax:
		return invalid("discount.buy.repeat", amountRange)
	case b.Repeat != 1 && !d.countsUnits() && !d.takesOneAmount():
		return invalid("discount.buy.repeat", "requires get, free units, aggregated_quantity_limit or one amount for the order: otherwise the discount applies once")
	}
	return cmp.Or(d.validateGet(), validateTargets("discount.buy.of", b.Of))
}

func (d *Discount) validateGet() error {
	switch {
	case d.Buy.Get == 0:
		return nil
	case !amountInRange(d.Buy.Get):
		return invalid("discount.buy.get", amountRange)
	case d.Kind == Unit:
		return foreignField("buy.get", d.Kind)
	case d.Effect != d.perUnitEffect():
		return invalid("discount.buy.get", "requires the effect "+d.perUnitEffect().String())
	case d.AggregatedQuantityLimit > 0:
		return invalid("discount.aggregated_quantity_limit", "is not allowed with buy.get: limit the sets with buy.repeat")
	}

	return nil
}

// countsTowardBuy reports whether a line counts toward the purchase requirement.
func (d *Discount) countsTowardBuy(it *Item) bool {
	return d.Buy.exists() && anyMatches(d.Buy.Of, it) && !(len(d.Buy.Of) == 0 && it.role() != RoleGoods)
}

// rounds returns how many rounds of free units the order earns, and how many qualifying units can be
// made free. A unit is purchased or free, never both. For "buy two, get one" with
// ADD_MISSING_ITEMS:
//
//	2 in the cart: one is added    5 in the cart: one is free, one is added
//	3 in the cart: one is free     6 in the cart: two are free
//
// ADD_NEW_ITEMS frees nothing in the cart, so 6 units add 3.
//
// Round t is earned if t×Quantity qualifying units remain after the first t−1 rounds, which take
// free units from non-qualifying lines first. Let `only` count units that qualify but cannot be
// free, `both` those that qualify and can, `other` those that can but do not qualify, and `free`
// the units taken from the cart per round. Then:
//
//	t×Quantity ≤ only, or
//	t×Quantity ≤ only+both and t×Quantity + (t−1)×free − other ≤ only+both
func (b *Buy) rounds(only, both, other, free int64) (times, spare int64) {
	bought := sumUnits(only, both)
	times = max(only/b.Quantity, min(bought/b.Quantity, (bought+free+other)/(b.Quantity+free)))
	times = min(times, b.Repeat)
	return times, bought - times*b.Quantity
}

// mayFree reports whether a line's units can be made free.
func mayFree(units []FreeUnits, it *Item) bool {
	for i := range units {
		if units[i].Effect == AddMissingItems && units[i].matches(it) {
			return true
		}
	}
	return false
}

// sumUnits adds counts, saturating at money.AmountMax. No real cart is that large, so the result
// need not be exact there.
func sumUnits(a, b int64) int64 { return min(a+b, money.AmountMax) }

// Demand describes the discount's requirements, for the details of an OrderRules decline.
func (d *Discount) Demand() string {
	var needs []string
	if d.Buy.Quantity > 0 {
		needs = append(needs, strconv.FormatInt(d.Buy.Quantity, 10)+" paid units of "+describeTargets(d.Buy.Of))
	}
	if d.Buy.Amount > 0 {
		needs = append(needs, describeTargets(d.Buy.Of)+" for at least "+strconv.FormatInt(d.Buy.Amount, 10)+" after other discounts")
	}
	for _, item := range d.bundle {
		needs = append(needs, strconv.FormatInt(item.quantity, 10)+" paid units of "+describeTargets(item.targets))
	}
	if d.Effect.onItems() && len(d.bundle) == 0 && (len(d.ApplicableTo) > 0 || len(d.Scopes) == 0) {
		item := "an item of "
		if d.Buy.Get > 0 {
			item = "one more item of "
		}
		needs = append(needs, item+describeTargets(d.ApplicableTo))
	}
	for i := range d.Scopes {
		needs = append(needs, "an item of "+d.Scopes[i].describe())
	}
	if len(needs) == 0 { // a unit limit needs items to count
		needs = append(needs, "an item of "+describeTargets(nil))
	}
	demand := "The order must have " + strings.Join(needs, " and ") + d.Same.describe()
	if d.ExcludeSaleItems {
		demand += ". Sale items do not count"
	}
	return demand
}
