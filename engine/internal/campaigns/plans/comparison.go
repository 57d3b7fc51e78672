package plans

import "slices"

// steepReduction is the least that a misplaced decimal point causes.
const steepReduction = 0.9

// priceState describes the price of a promotion or a product, before or after a change.
type priceState struct {
	// isDiscounted reports whether a discount is running or scheduled. Only then are the dates set.
	isDiscounted bool
	start, end   int64 // 0 is unbounded

	// reduction is the share of the regular price that a customer saves at most, from 0 to 1.
	reduction float64
}

// reductionOf returns the share that is saved: paying 3.00 instead of 4.00 is 0.25.
func reductionOf(regular, final int64) float64 {
	if regular <= 0 {
		return 0
	}

	return float64(regular-final) / float64(regular)
}

// comparedPrice is the effect of a plan on a promotion, or of an import on a product.
type comparedPrice struct {
	id            string
	before, after priceState

	// isRow reports whether a row of a plan sets its dates.
	isRow bool
	// isNarrowed reports whether it loses products or stores.
	isNarrowed bool
}

// stopsEarly reports whether a discount loses some of its future days, products or stores.
func (p *comparedPrice) stopsEarly(now int64) bool {
	before, after := &p.before, &p.after

	startsLater := after.start > max(before.start, now)
	endsEarlier := after.end != 0 && (before.end == 0 || after.end < before.end)

	return before.isDiscounted && (!after.isDiscounted || p.isNarrowed || startsLater || endsEarlier)
}

// isRunningRow reports whether it is a row that runs or is scheduled afterwards.
func (p *comparedPrice) isRunningRow() bool { return p.isRow && p.after.isDiscounted }

func (p *comparedPrice) losesEnd() bool {
	return p.isRunningRow() && p.after.end == 0 && (!p.before.isDiscounted || p.before.end != 0)
}

func (p *comparedPrice) losesStart() bool {
	return p.isRunningRow() && p.after.start == 0 && (!p.before.isDiscounted || p.before.start != 0)
}

// priceWarnings holds the IDs of the prices whose change is likely a mistake.
type priceWarnings struct {
	free, steep        []string
	endless, immediate []string // unlike other rows
	stopped            []string

	// deeper has every price that falls. That is a warning only while a plan waits for approval.
	deeper []string
}

// comparePrices is the source of all warnings about prices, for plans and product imports.
func comparePrices(prices []comparedPrice, now int64) (w priceWarnings) {
	someEnd := slices.ContainsFunc(prices, func(p comparedPrice) bool { return p.isRunningRow() && p.after.end != 0 })
	someWait := slices.ContainsFunc(prices, func(p comparedPrice) bool { return p.isRunningRow() && p.after.start > now })

	for _, p := range prices {
		add := func(ids *[]string, applies bool) {
			if applies {
				*ids = append(*ids, p.id)
			}
		}

		falls, isFree := p.after.reduction > p.before.reduction, p.after.reduction == 1

		add(&w.deeper, falls)
		add(&w.free, falls && isFree)
		add(&w.steep, falls && !isFree && p.after.reduction >= steepReduction)
		add(&w.endless, someEnd && p.losesEnd())
		add(&w.immediate, someWait && p.losesStart())
		add(&w.stopped, p.stopsEarly(now))
	}

	return w
}

func (w priceWarnings) notes() (notes noteList) {
	notes.add(w.free, "Rows that make their products free: %s")
	notes.add(w.steep, "Rows that reduce a price by 90 percent or more: %s")
	notes.add(w.endless, "Rows that never end, while others have an end date: %s")
	notes.add(w.immediate, "Rows that start now, while others start later: %s")
	notes.add(w.stopped, "Discounts that stop early or start later, for at least one product or store: %s")

	return notes
}
