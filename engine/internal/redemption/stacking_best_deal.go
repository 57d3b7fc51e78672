package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// dealsPerClass bounds the combinations that bestDeal prices for each class of leading discount.
const dealsPerClass = 4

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
	return sum
}

// bestDeal returns the evaluation that saves the most, and releases the others. first, the
// evaluation in request order, wins ties.
//
// Trying every subset would be exponential. Instead, each discount in turn leads a combination that
// is filled with the most valuable compatible ones.
func bestDeal(first *Evaluation) *Evaluation {
	best, ranked := first, first.rankDiscounts()
	var tried [][]string
	perClass := map[dealClass]int{}
	for _, leader := range ranked {
		code := leader.stackedCode()
		class := dealClass{code.alone, slices.Contains(first.rules.ExclusiveCategories, code.category), slices.Contains(first.rules.JointCategories, code.category)}
		skips := first.combination(leader, ranked)
		if perClass[class] == dealsPerClass || slices.ContainsFunc(tried, func(other []string) bool { return slices.Equal(other, skips) }) {
			continue
		}
		perClass[class]++
		tried = append(tried, skips)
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

// combination returns the skip keys that leave the leader and the best discounts that fit with it.
// Payments keep their place. A code that does not apply on its own stays skipped, so that it cannot
// fail the request.
func (ev *Evaluation) combination(leader contender, ranked []contender) []string {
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
	admit(leader.Part)
	for _, other := range ranked {
		if other != leader {
			admit(other.Part)
		}
	}
	for _, p := range ev.sorted {
		if p.lostConflict() && p.paymentRank() != 0 {
			admit(p)
		}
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
