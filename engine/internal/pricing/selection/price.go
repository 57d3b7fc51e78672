package selection

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/wire"
)

// price applies the codes and the promotions that are not removed, stage by stage.
func (s *selector) price(removed []string) Result {
	result := Result{Lost: s.work.reasons.Clone(removed), Picks: s.work.picks.Empty(min(len(s.offers), coupon.PromotionsMax))}

	defer s.cart.Rewind(len(s.cart.Steps()))

	if s.applySales(&result) {
		atListPrices := s.entries
		defer func() { s.entries = atListPrices }()

		s.entries = s.work.entries.Clone(atListPrices)
		s.bidAtSalePrices(result.Lost)
	}

	campaigns := s.tiersByStage(&result)

	for _, pick := range s.compete(slices.Concat(campaigns[discount.StageItems]...), s.unitsOfGifts(result.Lost), result.Lost) {
		s.apply(&result, pick)
	}

	for stage := discount.StageGifts; stage <= discount.StageShipping; stage++ {
		for _, tiers := range s.largest(campaigns[stage], &result) {
			s.applyBestTier(&result, tiers)
		}

		s.applyCodes(&result, stage)

		if stage == discount.StageGifts {
			s.applyCodes(&result, discount.StageItems)
		}
	}

	return result
}

// tiersByStage assigns each campaign to the stage of its best tier, and returns its tiers of that
// stage, best first. Later stages choose among them once the earlier discounts are known. Item
// promotions and gifts enter with their best tier alone.
func (s *selector) tiersByStage(result *Result) (stages [discount.StageShipping + 1][][]int) {
	campaigns := s.campaigns(result.Lost)
	stages[discount.StageItems] = s.work.lists.Empty(len(campaigns))

	for _, tiers := range campaigns {
		slices.SortFunc(tiers, func(a, b int) int {
			return cmp.Or(cmp.Compare(s.offers[b].Role, s.offers[a].Role), s.bestFirst(a, b)) // a retained tier stays
		})

		best, stage := tiers[0], s.stage(tiers[0])
		alternatives := tiers[:1]

		for _, i := range tiers[1:] {
			switch {
			case stage >= discount.StageOrder && s.stage(i) == stage && s.offers[i].Role == s.offers[best].Role:
				alternatives = append(alternatives, i)
			case s.entries[i].alone.Saving > s.offers[i].Budget:
				result.Lost[i] = wire.LostExhausted
			default:
				result.Lost[i] = wire.LostBetterTier
			}
		}

		stages[stage] = append(stages[stage], alternatives)
	}

	return stages
}

// campaigns groups the remaining promotions other than sales by campaign, oldest first.
func (s *selector) campaigns(lost []string) [][]int {
	campaigns, remaining := s.work.lists.Empty(len(s.offers)), s.work.indexes.Empty(len(s.offers))

	for i := range s.offers {
		if s.offers[i].Role != Code && !s.isSale(i) && lost[i] == "" {
			remaining = append(remaining, i)
		}
	}

	for len(remaining) > 0 {
		end := 1
		for end < len(remaining) && s.offers[remaining[end]].Campaign == s.offers[remaining[0]].Campaign {
			end++
		}

		campaigns, remaining = append(campaigns, remaining[:end:end]), remaining[end:]
	}

	return campaigns
}

// largest leaves out the smallest campaigns of a stage that has more than an order can hold.
func (s *selector) largest(campaigns [][]int, result *Result) [][]int {
	if len(campaigns) <= coupon.PromotionsMax {
		return campaigns
	}

	ranked := slices.SortedFunc(slices.Values(campaigns), func(a, b []int) int { return s.bestFirst(a[0], b[0]) })

	for _, tiers := range ranked[coupon.PromotionsMax:] {

		result.Omitted++
		for _, i := range tiers {
			result.Lost[i] = wire.LostLimit
		}
	}

	return slices.DeleteFunc(campaigns, func(tiers []int) bool { return result.Lost[tiers[0]] != "" })
}

// unitsOfGifts returns the units in the cart that gifts will make free. They are not purchased, so
// they take no part in item promotions.
func (s *selector) unitsOfGifts(lost []string) (free units.Set) {
	for i := range s.offers {
		if lost[i] == "" && s.stage(i) == discount.StageGifts && len(s.entries[i].alone.Units) > 0 {
			claim, _ := s.claim(i, s.cart.Runs().NotIn(free)) // a gift has no condition
			free = units.Union(free, claim.Units)
		}
	}

	return free
}

// applyBestTier applies the tier that saves the most on the cart as it is now.
func (s *selector) applyBestTier(result *Result, tiers []int) {
	best, most := -1, int64(-1)

	for _, i := range tiers {
		d := s.offers[i].Discount
		claim, _ := s.work.bids.New(s.cart, d, d.Use()).Claim(s.cart.Runs()) // a decline has no effect

		switch {
		case !claim.HasEffect():
			result.Lost[i] = wire.LostNoEffect
		case claim.Saving > s.offers[i].Budget:
			result.Lost[i] = wire.LostExhausted
		default:
			result.Lost[i] = wire.LostBetterTier

			if claim.Saving > most {
				best, most = i, claim.Saving
			}
		}
	}

	if best >= 0 {
		s.apply(result, Pick{Offer: best, Use: s.use(best)})
	}
}

func (s *selector) applyCodes(result *Result, stage discount.Stage) {
	for i := range s.offers {
		if s.offers[i].Role == Code && !s.isSale(i) && s.stage(i) == stage {
			s.apply(result, Pick{Offer: i, Use: s.use(i)})
		}
	}
}

// apply adds an offer to the cart and to the result.
func (s *selector) apply(result *Result, pick Pick) {
	offer := &s.offers[pick.Offer]

	s.work.spend(len(s.cart.Runs()) / runsScannedPerStep)

	hasEffect := false

	if s.cart.Try(offer.Discount, pick.Use) == coupon.OK {
		step := &s.cart.Steps()[len(s.cart.Steps())-1]
		pick.Saving = step.Taken()
		hasEffect = pick.Saving > 0 || len(step.Units) > 0
	}

	if !hasEffect && offer.Role != Code {
		result.Lost[pick.Offer] = wire.LostNoEffect
		return
	}

	result.Lost[pick.Offer] = ""
	result.Picks = append(result.Picks, pick)
	result.Saving += pick.Saving
}
