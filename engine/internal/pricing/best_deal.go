package pricing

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
	*Verdict
	saving int64
}

// needsBestDeal reports whether the stacking rules left out a discount that might save more. An
// offline sale reports discounts that were already granted, so there is nothing to choose.
func needsBestDeal(r *Result) bool {
	return r.Input.Stacking.ConflictRule == wire.ConflictBestDeal && !r.Input.isReport() &&
		slices.ContainsFunc(r.Sequence, func(p *Verdict) bool { return p.lostConflict() && r.Input.isNewDiscount(p) }) && r.Applies()
}

func (p *Verdict) lostConflict() bool { return p.Skip != "" && p.Skip != wire.SkipNoEffect }

func (in *Input) isNewDiscount(p *Verdict) bool {
	return p.Exists && p.Discount != nil && !in.isOnOrder(p)
}

// saving returns the sum of the discounts, including the value of free items.
func saving(r *Result) (sum int64) {
	for _, p := range r.Applied {
		if p.PaymentRank() == 0 {
			sum += p.Use.Applied
		}
	}
	return sum + r.Cart.saleSaving
}

// bestDeal returns the evaluation that saves the most, and releases the others. first, the
// evaluation in request order, wins ties.
func bestDeal(first *Result) *Result {
	ranked := rankDiscounts(first)

	deals := greedyDeals(first, ranked)
	deals = appendSubsets(first, deals, ranked)

	best := first
	for _, skips := range deals {
		other := priceWithout(&first.Input, first.ws, skips)
		if other.Applies() && saving(other) > saving(best) {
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
func greedyDeals(r *Result, ranked []contender) (deals [][]string) {
	perClass := map[dealClass]int{}

	for i, leader := range ranked {
		code := leader.class()
		class := dealClass{
			alone:     code.Exclusive,
			exclusive: slices.Contains(r.Input.Stacking.ExclusiveCategories, code.Category),
			joint:     slices.Contains(r.Input.Stacking.JointCategories, code.Category),
		}

		skips := combination(r, ledBy(ranked, i), nil)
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
func appendSubsets(r *Result, deals [][]string, ranked []contender) [][]string {
	ranked = competitorsFirst(r, ranked)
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

		skips := combination(r, included, excluded)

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
func competitorsFirst(r *Result, ranked []contender) []contender {
	displaced := make([]bool, len(r.Verdicts))
	for leader := range ranked {
		for i, key := range combination(r, ledBy(ranked, leader), nil) {
			displaced[i] = displaced[i] || key != ""
		}
	}

	var competitors, others []contender

	for _, discount := range ranked {
		if displaced[discount.Index] {
			competitors = append(competitors, discount)
		} else {
			others = append(others, discount)
		}
	}

	return append(competitors, others...)
}

// rankDiscounts prices each new discount alone, and returns those that apply, best first.
func rankDiscounts(r *Result) (ranked []contender) {
	skips := make([]string, len(r.Verdicts))
	for _, p := range r.Sequence {
		if !r.Input.isOnOrder(p) {
			skips[p.Index] = wire.SkipExclusion
		}
	}
	for _, p := range r.Sequence {
		if !r.Input.isNewDiscount(p) {
			continue
		}
		skips[p.Index] = ""
		single := priceWithout(&r.Input, r.ws, skips)
		if slices.Contains(single.Applied, &single.Verdicts[p.Index]) {
			ranked = append(ranked, contender{p, saving(single)})
		}
		single.Release()
		skips[p.Index] = wire.SkipExclusion
	}
	slices.SortStableFunc(ranked, func(a, b contender) int { return cmp.Compare(b.saving, a.saving) })
	return ranked
}

// combination returns the skip keys that leave those of the included discounts that fit together,
// preferring the first. Payments keep their place. A code that does not apply on its own stays
// skipped, so that it cannot fail the request.
func combination(r *Result, included, excluded []contender) []string {
	skips, filter := make([]string, len(r.Verdicts)), orderFilter(r)

	admit := func(p *Verdict) {
		skips[p.Index] = filter.Place(p.Member())
	}

	for _, p := range r.Applied {
		if !r.Input.isNewDiscount(p) && !r.Input.isOnOrder(p) {
			admit(p)
		}
	}

	for _, p := range r.Sequence {
		if p.lostConflict() && p.PaymentRank() == 0 {
			skips[p.Index] = p.Skip
		}
	}

	for _, discount := range included {
		admit(discount.Verdict)
	}

	for _, p := range r.Sequence {
		if p.lostConflict() && p.PaymentRank() != 0 {
			admit(p)
		}
	}

	for _, discount := range excluded {
		skips[discount.Index] = cmp.Or(filter.Admit(discount.Member()), wire.SkipExclusion)
	}

	return skips
}

func (p *Verdict) isInSession() bool { return p.Exists && p.Look.View.OwnReserved > 0 }

func declinesReservedDeal(r *Result) bool {
	return r.Input.Stacking.ConflictRule == wire.ConflictBestDeal && !r.Input.isReport() &&
		slices.ContainsFunc(r.Sequence, (*Verdict).isInSession) && !r.Applies()
}

// reservedDeal evaluates a declined request again without the discounts that conflict with the
// session's codes. Those were not reserved, so they may have run out since. It releases the
// evaluation that it does not return.
func reservedDeal(declined *Result) *Result {
	skips, filter := make([]string, len(declined.Verdicts)), orderFilter(declined)
	for _, p := range declined.Sequence {
		if p.isInSession() && !declined.Input.isOnOrder(p) {
			filter.Place(p.Member())
		}
	}
	for _, p := range declined.Sequence {
		if !p.isInSession() && declined.Input.isNewDiscount(p) {
			skips[p.Index] = filter.Admit(p.Member())
		}
	}
	reserved := priceWithout(&declined.Input, declined.ws, skips)
	if !reserved.Applies() {
		reserved.Release()
		return declined
	}
	declined.Release()
	return reserved
}
