package selection

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Rules holds the stacking rules, and the state of the order that they apply to.
type Rules struct {
	Policy

	OnOrder  []Class // the order's discounts that are not among the offers
	Payments int     // its cards, which count toward ApplicableLimit
	Lapsed   Size    // its promotions that no longer apply
}

// typicalFixedMax is the number of fixed discounts that can be listed without an allocation.
const typicalFixedMax = 4

// appendFixed appends the discounts that every combination has.
func (s *selector) appendFixed(fixed []Class) []Class {
	fixed = append(fixed, s.rules.OnOrder...)
	for i := range s.offers {
		if s.offers[i].Role != Candidate {
			fixed = append(fixed, s.offers[i].Class)
		}
	}

	return fixed
}

// candidates returns the candidates that have not lost and that keep accepts.
func (s *selector) candidates(lost []string, keep func(Class) bool) []int {
	found := s.work.indexes.Empty(len(s.offers))

	for i := range s.offers {
		if s.offers[i].Role == Candidate && lost[i] == "" && keep(s.offers[i].Class) {
			found = append(found, i)
		}
	}

	return found
}

// leadersMax bounds the promotions of exclusive categories that are each priced with the joint ones.
const leadersMax = 4

// combinations returns the alternative sets of compatible promotions, each as the reasons of those
// that it leaves out. The first has the ordinary promotions.
func (s *selector) combinations(lost []string) [][]string {
	rules, fixed := s.rules, s.appendFixed(make([]Class, 0, typicalFixedMax))

	for _, i := range s.candidates(lost, func(Class) bool { return true }) {
		candidate := Member{Class: s.offers[i].Class, IsPromotion: true, Follows: s.offers[i].Follows}

		if slices.ContainsFunc(fixed, func(other Class) bool { return rules.Conflicts(&candidate, &Member{Class: other}) }) {
			lost[i] = wire.LostExcluded
		}
	}

	only := func(lists ...[]int) []string {
		removed := s.work.reasons.Clone(lost)
		for _, i := range s.candidates(lost, func(Class) bool { return true }) {
			removed[i] = wire.LostExcluded
		}

		for _, i := range slices.Concat(lists...) {
			removed[i] = ""
		}

		return removed
	}

	all := [][]string{only(s.candidates(lost, func(c Class) bool { return !rules.IsExclusive(c) }))}
	if len(s.candidates(lost, rules.IsExclusive)) == 0 {
		return all
	}

	sales := s.candidates(lost, func(c Class) bool { return c.Sale && !rules.IsExclusive(c) })

	for _, leader := range s.soleLeaders(lost, len(sales) > 0) {
		all = append(all, only(s.withSpared(sales, leader)))
	}

	joint := s.candidates(lost, rules.IsJoint)
	categorized := s.candidates(lost, func(c Class) bool { return !c.Exclusive && rules.hasExclusiveCategory(c) })
	slices.SortFunc(categorized, s.bestFirst)

	for _, leader := range categorized[:min(len(categorized), leadersMax)] {
		all = append(all, only(s.withSpared(sales, leader), joint))
	}

	if len(categorized) > 1 && rules.ApplicableExclusive > 1 {
		all = append(all, only(s.withSpared(sales, categorized...), joint))
	}

	for _, sale := range s.exclusiveSales(lost) {
		if sale.admitsJoint {
			all = append(all, only(sale.tiers, joint))
		} else {
			all = append(all, only(sale.tiers))
		}
	}

	return all
}

// exclusiveSale holds the remaining tiers of a sale that excludes other offers.
type exclusiveSale struct {
	tiers       []int
	saving      int64 // of each tier on its own
	admitsJoint bool  // only a category makes it exclusive
}

// exclusiveSales returns the exclusive sales with several tiers that are worth pricing as a whole.
func (s *selector) exclusiveSales(lost []string) (sales []exclusiveSale) {
	isExclusive := func(i int) bool { return s.rules.IsExclusive(s.offers[i].Class) }

	for rest := s.candidates(lost, func(c Class) bool { return c.Sale }); len(rest) > 0; {
		end := 1
		for end < len(rest) && areOneSale(s.offers[rest[0]].Class, s.offers[rest[end]].Class) {
			end++
		}

		if end > 1 && slices.ContainsFunc(rest[:end], isExclusive) {
			sales = append(sales, s.newExclusiveSale(rest[:end]))
		}

		rest = rest[end:]
	}

	slices.SortStableFunc(sales, func(a, b exclusiveSale) int { return cmp.Compare(b.saving, a.saving) })

	return sales[:min(len(sales), leadersMax)]
}

func (s *selector) newExclusiveSale(tiers []int) exclusiveSale {
	sale := exclusiveSale{tiers: tiers, admitsJoint: true}

	for _, i := range tiers {
		saving := min(s.entries[i].alone.Saving, s.offers[i].Budget)

		sale.saving = min(sale.saving+saving, money.AmountMax)
		sale.admitsJoint = sale.admitsJoint && !s.offers[i].Exclusive
	}

	return sale
}

// soleLeaders returns the exclusive promotions that are worth pricing. One that spares the sales cannot
// be ranked by its saving at list prices, so several of those are tried.
func (s *selector) soleLeaders(lost []string, hasSales bool) []int {
	joinsSales := func(c Class) bool { return hasSales && c.SparesSales }

	leaders := s.candidates(lost, func(c Class) bool { return c.Exclusive && joinsSales(c) })
	slices.SortFunc(leaders, s.bestFirst)
	leaders = leaders[:min(len(leaders), leadersMax)]

	if others := s.candidates(lost, func(c Class) bool { return c.Exclusive && !joinsSales(c) }); len(others) > 0 {
		leaders = append(leaders, slices.MinFunc(others, s.bestFirst))
	}

	return leaders
}

// withSpared returns some exclusive promotions, with the sales if all of them spare those.
func (s *selector) withSpared(sales []int, leaders ...int) []int {
	if slices.ContainsFunc(leaders, func(i int) bool { return !s.offers[i].SparesSales }) {
		return leaders
	}

	return slices.Concat(leaders, sales)
}

// bestFirst orders promotions by what they save on their own. Those that exceed their budget come
// last, and the oldest wins a tie.
func (s *selector) bestFirst(a, b int) int {
	saving := func(i int) int64 {
		if s.entries[i].alone.Saving > s.offers[i].Budget {
			return -1
		}

		return s.entries[i].alone.Saving
	}

	return cmp.Or(cmp.Compare(saving(b), saving(a)), cmp.Compare(a, b))
}
