package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
)

// Return is the latest return of a sale, which may join the steps of several requests.
type Return struct {
	Sale
	At          Moment
	Redemptions []coupon.ID     // by step
	Refunded    discount.Refund // including the sale's earlier returns
	Goodwill    []int64         // of the sale's refunds without a return so far; like OverLimit.Shares, or nil
	Withheld    int64           // the over-limit part of the cash in all of the order's returns so far
}

// Priced returns the sale as refunds are calculated from it.
func (r *Return) Priced() *discount.Sale {
	return &discount.Sale{Order: r.Order, Steps: r.Steps, Tax: LineTaxes(r.Items), Refunded: r.Refunded}
}

// Value returns the part of the sale's amount, before discounts, that was returned. As in a refund,
// exclusive tax follows its line: one of two units for 100.00 plus 20.00 of tax is worth 60.00, and
// returning the shipping leaves the tax on the order. Gifts are worth nothing and are returned first.
func (r *Return) Value() (value int64) {
	gifts := make([]int64, r.positions())

	for i := range r.Steps {
		for _, free := range r.Steps[i].Units {
			gifts[free.Line] += free.Added
		}
	}

	unitemized := r.Amount()

	for i, line := range r.lines() {
		units, returned := max(line.Portions()+gifts[i], 1), at(r.Refunded.Units, i)
		cost, tax := CostOf(&line), r.Items[i].ExclusiveTaxAmount.Value

		value += prorateDown(cost, returned-gifts[i], units-gifts[i]) + prorateDown(tax, returned, units)
		unitemized -= cost + tax
	}

	if r.Refunded.Rest {
		value += max(unitemized, 0)
	}

	return value
}

// ReturnedCost returns the cost of the returned items and gifts: refunds plus their share of discounts
// and card payments.
func (l *Ledger) ReturnedCost() (cost int64) {
	for _, last := range l.Returns {
		cost += last.Refunded.Total() + sum(last.Refunded.Steps)
	}

	return cost
}

// ReturnedOfActive is ReturnedCost for an amount that includes only the gifts of active redemptions. The
// return of another gift takes nothing from that amount, and a charge for it adds to it.
func (l *Ledger) ReturnedOfActive() int64 {
	cost := l.ReturnedCost()

	for i := range l.Gifts {
		gift := &l.Gifts[i]
		listsGift := func(r Request) bool { return r.PricesOrder() && linesOfGifts(l.Gifts[i:i+1], r.Items)[0] != None }

		if gift.isEnded && !slices.ContainsFunc(l.Requests, listsGift) {
			cost -= gift.ReturnedCost + gift.ChargedCost
		}
	}

	return cost
}

// returnWith returns the return that covers a redemption and its step there, or nil.
func (l *Ledger) returnWith(redemption coupon.ID) (*Return, int) {
	for _, last := range l.Returns {
		if step := slices.Index(last.Redemptions, redemption); step >= 0 {
			return last, step
		}
	}

	return nil, None
}

// applyReturn marks the purchased units that a sale's returns took back.
func (l *Ledger) applyReturn(last *Return) {
	returned := make([]lot, last.positions())
	for position := range returned {
		returned[position] = newLot(last.item(position), at(last.Refunded.Units, position))
	}

	for i := range l.Gifts {
		if gift := &l.Gifts[i]; gift.coveredBy == last && gift.Placement != Listed {
			returned[gift.Position].units -= gift.Returned
		}
	}

	if l.reference == &last.Sale {
		for i := range l.Lines {
			l.Lines[i].takeReturned(returned)
		}
	}

	// The others belong to another parcel, or to a line that the shop has since dropped.
	assign(returned[:len(last.Items)], l.keptLots(), func(_, line int, units int64) { l.Lines[line].markReturned(units) })

	for i := range returned[:len(last.Items)] {
		unlisted := &returned[i]
		l.ReturnedUnlisted += prorate(CostOf(&unlisted.Item), unlisted.units, max(unlisted.Portions(), 1))
	}
}

// takeReturned consumes the returned units at the line's own positions.
func (line *Line) takeReturned(byPosition []lot) {
	for i := range line.Origins {
		origin := &line.Origins[i]
		if origin.Position >= len(byPosition) {
			continue // a gift that was added after the return
		}

		units := min(byPosition[origin.Position].units, origin.Units-origin.Returned)

		byPosition[origin.Position].units -= units
		origin.Returned += units
		line.Returned += units
	}
}

// markReturned marks units as returned, whatever their positions. Those without one come first.
func (line *Line) markReturned(units int64) {
	line.Returned += units
	kept := line.Kept()

	for i := range line.Origins {
		origin := &line.Origins[i]
		origin.Returned = max(origin.Returned, origin.Units-kept)
		kept -= origin.Units - origin.Returned
	}
}
