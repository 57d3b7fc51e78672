package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// OverLimit is what an offline sale deducted for one code or card beyond what could be redeemed. The
// customer never paid it, and no balance was charged for it.
type OverLimit struct {
	Code   uint64  // a hash that identifies the code
	Shares []int64 // by line, followed by the unitemized amount
}

// OwnDiscount is the Code of a discount that the shop has written without a code. A request with an amount of 0
// ends it.
const OwnDiscount = 0

// Goodwill is the Code of the refunds without a return. The customer has paid them and got them back, so they
// count like a discount after the sale (docs/adr/0103).
const Goodwill = 1

// Total returns the sum of the shares.
func (o OverLimit) Total() int64 { return sum(o.Shares) }

// Units counts the units on the lines that have a share.
func (o OverLimit) Units(items []wire.OrderItem) int64 {
	units := make([]int64, len(items))
	for line := range items {
		units[line] = max(items[line].Quantity.Or(1), 1)
	}

	return o.UnitsAmong(units)
}

// UnitsAmong is Units for a number of units on each line.
func (o OverLimit) UnitsAmong(units []int64) (count int64) {
	for line := range units {
		if at(o.Shares, line) > 0 {
			count = min(count+units[line], money.AmountMax)
		}
	}

	return count
}

// OverLimits are the over-limit amounts on one list of lines.
type OverLimits []OverLimit

// Total returns their sum.
func (all OverLimits) Total() (total int64) {
	for _, one := range all {
		total += sum(one.Shares)
	}

	return total
}

// Has reports whether a code has an amount.
func (all OverLimits) Has(code uint64) bool {
	return slices.ContainsFunc(all, func(one OverLimit) bool { return one.Code == code })
}

// Of returns the amount of a code, which has no shares if there is none.
func (all OverLimits) Of(code uint64) OverLimit {
	for _, one := range all {
		if one.Code == code {
			return one
		}
	}

	return OverLimit{Code: code}
}

// Moved returns the amounts on other lines. Shares follow their units, and those without any are spread.
func (all OverLimits) Moved(from, to []wire.OrderItem) (moved OverLimits) {
	if len(all) == 0 {
		return nil
	}

	goods := owed.Goods{After: make([]owed.Line, len(to)+1)}
	for _, line := range lotsOf(from) {
		goods.Before = append(goods.Before, owed.Line{Count: line.units})
	}

	assign(lotsOf(from), lotsOf(to), func(source, target int, units int64) {
		goods.Moves = append(goods.Moves, owed.Move{From: source, To: target, Count: units})
	})

	costs := Costs(to, 0)

	for _, one := range all {
		shares := goods.Carry(one.Shares)
		if len(from) > 0 {
			shares[len(to)] = at(one.Shares, len(from))
		}

		for line, amount := range divide(sum(one.Shares)-sum(shares), costs) {
			shares[line] += amount
		}

		shares[len(to)] += sum(one.Shares) - sum(shares)
		moved = append(moved, OverLimit{Code: one.Code, Shares: shares})
	}

	return moved
}

// Costs returns the cost of each line of an order, followed by its unitemized amount.
func Costs(items []wire.OrderItem, amount int64) (costs []int64) {
	for _, item := range orderlines.AppendItems(nil, items) {
		costs = append(costs, max(CostOf(&item), 0))
	}

	return append(costs, max(amount-costOfAll(items), 0))
}

// OverLimitOn returns the order's over-limit amounts before returns, on some lines. A code that several
// requests report counts once.
func (l *Ledger) OverLimitOn(items []wire.OrderItem) OverLimits {
	all := l.unredeemedOn(items)

	for i := range l.Requests {
		request := &l.Requests[i]

		last := l.ReturnOf(request)
		if last != nil && last.Goodwill != nil && (request.Successor != nil || l.isCurrent(i)) {
			all = all.plus(OverLimits{{Code: Goodwill, Shares: last.Goodwill}}.Moved(last.Items, items)[0])
		}
	}

	return all
}

// plus adds an amount on the same lines. It may modify all.
func (all OverLimits) plus(more OverLimit) OverLimits {
	if !all.Has(more.Code) {
		return append(all, more)
	}

	shares := all.Of(more.Code).Shares
	for line, share := range more.Shares {
		shares[line] += share
	}

	return all
}

// followedBy adds the amounts of a later request, unless their code has one. It may modify all.
func (all OverLimits) followedBy(later OverLimits) OverLimits {
	for _, one := range later {
		switch {
		case one.Code == OwnDiscount && one.Total() == 0:
			all = slices.DeleteFunc(all, func(earlier OverLimit) bool { return earlier.Code == OwnDiscount })
		case !all.Has(one.Code):
			all = append(all, one)
		}
	}

	return all
}

// KeptGoodwill returns the refunds without a return that are for goods which the customer keeps.
func (l *Ledger) KeptGoodwill() int64 {
	if !l.OverLimitOn(nil).Has(Goodwill) {
		return 0
	}

	kept := l.Kept()

	return l.KeptOverLimit(&kept).Of(Goodwill).Total()
}

// unredeemedOn is OverLimitOn for the amounts that requests and writes state.
func (l *Ledger) unredeemedOn(items []wire.OrderItem) (all OverLimits) {
	add := func(amounts OverLimits, lines []wire.OrderItem) { all = all.followedBy(amounts.Moved(lines, items)) }

	for i := range l.Requests {
		request := &l.Requests[i]
		if l.Write != nil && i < l.Write.Restates {
			continue
		}

		// A change restates all amounts.
		if request.IsChange || request.Successor != nil {
			all = nil
		}

		if request.Successor != nil {
			add(request.Successor.OverLimit, request.Successor.Items)
		} else if len(request.OverLimit) > 0 && l.isCurrent(i) {
			add(request.OverLimit, request.Items)
		}
	}

	if l.Write == nil {
		return all
	}

	// Restated amounts end with the last request that they belong to.
	if restated := min(l.Write.Restates, len(l.Requests)); restated == 0 || l.isCurrent(restated-1) {
		add(l.Write.OverLimit, l.Write.Items)
	}

	return all
}

// Withheld returns the part of the over-limit amounts that belonged to returned goods.
func (l *Ledger) Withheld() (withheld int64) {
	for _, last := range l.Returns {
		withheld = max(withheld, last.Withheld)
	}

	return withheld
}

// RemainingOverLimit returns the over-limit amounts less Withheld.
func (l *Ledger) RemainingOverLimit() int64 { return max(l.OverLimitOn(nil).Total()-l.Withheld(), 0) }

// OverLimitShares divides an amount like the over-limit amounts on the kept units of some lines. room
// bounds the share of each line, and then the unitemized one.
func (l *Ledger) OverLimitShares(amount int64, items []wire.OrderItem, kept, room []int64) []int64 {
	weights := make([]int64, len(room))

	for _, one := range l.OverLimitOn(items) {
		for line, share := range one.onKept(items, kept, room[len(items)]) {
			weights[line] += share
		}
	}

	return owed.Fit(amount, weights, room, 1)
}

// OverLimitByCode is OverLimitShares for each code on its own.
func (l *Ledger) OverLimitByCode(amount int64, items []wire.OrderItem, kept []int64, unitemized int64) OverLimits {
	all := l.OverLimitOn(items)
	original, prorated := make([]int64, len(all)), make([]int64, len(all))

	for i, one := range all {
		all[i].Shares = one.onKept(items, kept, unitemized)
		original[i], prorated[i] = one.Total(), all[i].Total()
	}

	for i, share := range owed.Fit(amount, prorated, original, 1) {
		all[i].Shares = owed.Divide(share, all[i].Shares, 1)
	}

	return all
}

// onKept returns the shares of the kept units, and of what is kept of the unitemized amount.
func (o OverLimit) onKept(items []wire.OrderItem, kept []int64, unitemized int64) (shares []int64) {
	for line := range items {
		shares = append(shares, prorate(o.Shares[line], kept[line], max(items[line].Portions(), 1)))
	}

	return append(shares, min(o.Shares[len(items)], unitemized))
}

// KeptOverLimit returns what remains of each over-limit amount, on the kept items.
func (l *Ledger) KeptOverLimit(kept *Kept) OverLimits {
	all := l.OverLimitOn(l.Items)
	if len(all) == 0 {
		return nil
	}

	room, units := Costs(kept.Items, kept.Amount), l.KeptUnits()
	original, prorated := make([]int64, len(all)), make([]int64, len(all))

	for i, one := range all {
		shares := one.onKept(l.Items, units, room[len(kept.Items)])
		original[i], prorated[i] = sum(one.Shares), sum(shares)

		all[i].Shares = nil
		for _, line := range append(slices.Clip(kept.Lines), len(l.Items)) {
			all[i].Shares = append(all[i].Shares, shares[line])
		}
	}

	for i, amount := range owed.Fit(l.Totals().OverLimit, prorated, original, 1) {
		all[i].Shares = owed.Fit(amount, all[i].Shares, room, 1)
	}

	return all
}

// KeptUnits returns Line.Kept for each of l.Items.
func (l *Ledger) KeptUnits() (units []int64) {
	for i := range l.Items {
		units = append(units, l.Lines[i].Kept())
	}

	return units
}
