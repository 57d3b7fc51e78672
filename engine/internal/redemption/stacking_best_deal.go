package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

const (
	// dealsPerClass bounds the greedy combinations for each class of leading discount.
	dealsPerClass = 4

	// exactDealsMax bounds the discounts of which bestDeal prices every allowed subset.
	exactDealsMax = 8
)

// dealClass groups discounts with the same exclusions. Separate bounds keep many exclusive offers
// from crowding out a combination of ordinary ones.
type dealClass struct{ alone, exclusive, joint bool }

// contender is a discount that applies on its own.
type contender struct {
	*Part
	saving int64
}

// needsBestDeal reports whether the stacking rules left out a discount that might save more. An
// offline sale reports discounts that were already granted, so there is nothing to choose.
func (ev *Evaluation) needsBestDeal() bool {
	return ev.rules.ConflictRule == wire.ConflictBestDeal && !ev.req.Sold &&
		slices.ContainsFunc(ev.sorted, func(p *Part) bool { return p.lostConflict() && ev.isNewDiscount(p) }) && ev.Applies()
}

func (p *Part) lostConflict() bool { return p.skip != "" && p.skip != wire.SkipNoEffect }

func (ev *Evaluation) isNewDiscount(p *Part) bool {
	return p.exists && p.discount != nil && !ev.isOnOrder(p)
}

// saving returns the sum of the discounts, including the value of free items.
func (ev *Evaluation) saving() (sum int64) {
	for _, p := range ev.chosen {
		if p.paymentRank() == 0 {
			sum += p.use.Applied
		}
	}
	return sum + ev.saleSaving
}

// bestDeal returns the evaluation that saves the most, and releases the others. first, the
// evaluation in request order, wins ties.
func bestDeal(first *Evaluation) *Evaluation {
	ranked := first.rankDiscounts()

	deals := first.greedyDeals(ranked)
	if first.Cart.Order.ByUnit {
		deals = first.appendSubsets(deals, ranked)
	}

	best := first
	for _, skips := range deals {
		other := evaluateWithout(first.Input, skips)
		if other.Applies() && other.saving() > best.saving() {
			best, other = other, best
		}

		if other != first {
			other.Release()
		}
	}

	if best != first {
		first.Release()
	}

	return best
}

// greedyDeals lets each discount in turn lead a combination that is filled with the most valuable
// compatible ones. It returns the skip keys of each combination.
func (ev *Evaluation) greedyDeals(ranked []contender) (deals [][]string) {
	perClass := map[dealClass]int{}

	for i, leader := range ranked {
		code := leader.stackedCode()
		class := dealClass{
			alone:     code.alone,
			exclusive: slices.Contains(ev.rules.ExclusiveCategories, code.category),
			joint:     slices.Contains(ev.rules.JointCategories, code.category),
		}

		skips := ev.combination(ledBy(ranked, i), nil)
		if perClass[class] < dealsPerClass && !slices.ContainsFunc(deals, func(other []string) bool { return slices.Equal(other, skips) }) {
			perClass[class]++
			deals = append(deals, skips)
		}
	}

	return deals
}

// ledBy returns the discounts with one of them moved to the front.
func ledBy(ranked []contender, leader int) []contender {
	return slices.Concat(ranked[leader:leader+1], ranked[:leader], ranked[leader+1:])
}

// appendSubsets adds the allowed subsets of the competing discounts. Discounts beyond exactDealsMax
// join each subset where they fit. Smaller subsets matter too, since one discount can take the order
// below the minimum of a better one.
func (ev *Evaluation) appendSubsets(deals [][]string, ranked []contender) [][]string {
	ranked = ev.competitorsFirst(ranked)
	varied := min(len(ranked), exactDealsMax)

	for subset := 1<<varied - 1; subset > 0; subset-- {
		var included, excluded []contender

		for i, discount := range ranked {
			if i >= varied || subset>>(varied-1-i)&1 != 0 {
				included = append(included, discount)
			} else {
				excluded = append(excluded, discount)
			}
		}

		skips := ev.combination(included, excluded)

		isSame := func(other []string) bool {
			return slices.EqualFunc(other, skips, func(a, b string) bool { return (a == "") == (b == "") })
		}
		if !slices.ContainsFunc(deals, isSame) {
			deals = append(deals, skips)
		}
	}

	return deals
}

// competitorsFirst moves the discounts that no other one displaces to the end.
func (ev *Evaluation) competitorsFirst(ranked []contender) []contender {
	displaced := make([]bool, len(ev.Parts))
	for leader := range ranked {
		for i, key := range ev.combination(ledBy(ranked, leader), nil) {
			displaced[i] = displaced[i] || key != ""
		}
	}

	var competitors, others []contender

	for _, discount := range ranked {
		if displaced[discount.index] {
			competitors = append(competitors, discount)
		} else {
			others = append(others, discount)
		}
	}

	return append(competitors, others...)
}

// rankDiscounts prices each new discount alone, and returns those that apply, best first.
func (ev *Evaluation) rankDiscounts() (ranked []contender) {
	skips := make([]string, len(ev.Parts))
	for _, p := range ev.sorted {
		if !ev.isOnOrder(p) {
			skips[p.index] = wire.SkipExclusion
		}
	}
	for _, p := range ev.sorted {
		if !ev.isNewDiscount(p) {
			continue
		}
		skips[p.index] = ""
		single := evaluateWithout(ev.Input, skips)
		if slices.Contains(single.chosen, &single.Parts[p.index]) {
			ranked = append(ranked, contender{p, single.saving()})
		}
		single.Release()
		skips[p.index] = wire.SkipExclusion
	}
	slices.SortStableFunc(ranked, func(a, b contender) int { return cmp.Compare(b.saving, a.saving) })
	return ranked
}

// combination returns the skip keys that leave those of the included discounts that fit together,
// preferring the first. Payments keep their place. A code that does not apply on its own stays
// skipped, so that it cannot fail the request.
func (ev *Evaluation) combination(included, excluded []contender) []string {
	skips, filter := make([]string, len(ev.Parts)), ev.orderFilter()

	admit := func(p *Part) {
		skips[p.index] = filter.skip(p)
		if skips[p.index] == "" {
			filter.onOrder = append(filter.onOrder, p.stackedCode())
		}
	}

	for _, p := range ev.chosen {
		if !ev.isNewDiscount(p) && !ev.isOnOrder(p) {
			admit(p)
		}
	}

	for _, p := range ev.sorted {
		if p.lostConflict() && p.paymentRank() == 0 {
			skips[p.index] = p.skip
		}
	}

	for _, discount := range included {
		admit(discount.Part)
	}

	for _, p := range ev.sorted {
		if p.lostConflict() && p.paymentRank() != 0 {
			admit(p)
		}
	}

	for _, discount := range excluded {
		skips[discount.index] = cmp.Or(filter.skip(discount.Part), wire.SkipExclusion)
	}

	return skips
}

func (p *Part) isInSession() bool { return p.exists && p.Look.View.OwnReserved > 0 }

func (ev *Evaluation) declinesReservedDeal() bool {
	return ev.rules.ConflictRule == wire.ConflictBestDeal && !ev.req.Sold &&
		slices.ContainsFunc(ev.sorted, (*Part).isInSession) && !ev.Applies()
}

// reservedDeal evaluates a declined request again without the discounts that conflict with the
// session's codes. Those were not reserved, so they may have run out since. It releases the
// evaluation that it does not return.
func reservedDeal(declined *Evaluation) *Evaluation {
	skips, filter := make([]string, len(declined.Parts)), declined.orderFilter()
	for _, p := range declined.sorted {
		if p.isInSession() && !declined.isOnOrder(p) && filter.skip(p) == "" {
			filter.onOrder = append(filter.onOrder, p.stackedCode())
		}
	}
	for _, p := range declined.sorted {
		if !p.isInSession() && declined.isNewDiscount(p) {
			skips[p.index] = filter.skip(p)
		}
	}
	reserved := evaluateWithout(declined.Input, skips)
	if !reserved.Applies() {
		reserved.Release()
		return declined
	}
	declined.Release()
	return reserved
}
