package backtest

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// candidate is a code or tier that an order presents, with its campaign.
type candidate struct {
	code  *redemption.ReplayCode
	owner *entrant
}

// enroll adds a campaign whose offers are issued.
func (s *scenario) enroll(e *entrant) {
	if s.automatic && e.Automatic {
		isStack := func(offer []*redemption.ReplayCode) bool { return len(offer) > 1 }
		e.offers = slices.DeleteFunc(e.offers, isStack) // selection takes one tier per campaign
	}

	s.hasSales = s.hasSales || e.Sale

	if !e.live {
		s.entrants = append(s.entrants, e)
		return
	}

	s.live = append(s.live, e)

	for _, offer := range e.offers {
		s.liveTiers[offer[0].ID] = candidate{offer[0], e}
	}
}

// namedOffers returns the codes and tiers that a shop would name, best first.
func (s *scenario) namedOffers() (all []candidate) {
	for _, e := range s.ranked {
		if e.Automatic || len(all)+len(e.best) > s.codesMax {
			continue
		}

		for _, code := range e.best {
			all = append(all, candidate{code, e})
		}
	}

	// An offer that exceeds its budget alone may fit once others have lowered the price. Likewise,
	// sale prices may meet a rule that list prices do not.
	for _, e := range s.entrants {
		mayApply := e.outcome.Outcome == coupon.BudgetExceeded || s.hasSales && e.outcome.Outcome == coupon.OrderRules
		if mayApply && !e.Automatic && len(e.best) == 1 && len(all) < s.codesMax {
			all = append(all, candidate{e.best[0], e})
		}
	}

	return all
}

// withTiers appends the tiers to select from.
func (s *scenario) withTiers(all []candidate) []candidate {
	for _, e := range s.entrants {
		for _, offer := range e.offers {
			tier := candidate{offer[0], e}
			if e.Automatic && !slices.Contains(all, tier) {
				all = append(all, tier)
			}
		}
	}

	for _, id := range s.evaluator.MatchingTiers() {
		if tier, isLive := s.liveTiers[id]; isLive {
			all = append(all, tier)
		}
	}

	return all
}

// redeemSelection completes a checkout with automatic promotions. A campaign that was declined on its
// own keeps that reason unless it applies now.
func (s *scenario) redeemSelection() (discount, redemptions int64, err error) {
	candidates := s.withTiers(s.namedOffers())
	if len(candidates) == 0 {
		return 0, 0, nil
	}

	for _, e := range s.ranked {
		e.outcome.ReplayResult = redemption.ReplayResult{}
	}

	s.combined = s.combined[:0]
	for _, c := range candidates {
		s.combined = append(s.combined, c.code)
	}

	s.evaluator.SelectAutomatically(true)
	defer s.evaluator.SelectAutomatically(false)

	for i, result := range s.evaluator.Evaluate(s.combined) {
		candidates[i].owner.record(result)

		if result.Applied {
			s.applied = append(s.applied, candidates[i].owner.campaign)
			discount += result.Discount
			redemptions++
		}
	}

	if redemptions == 0 {
		return 0, 0, nil
	}

	if err := s.ledger.redeem(s.evaluator.Proposal()); err != nil {
		return 0, 0, err
	}

	for _, e := range s.entrants {
		if err := s.count(e); err != nil {
			return 0, 0, err
		}
	}

	return discount, redemptions, nil
}

// record adds the result of one of the campaign's candidates.
func (e *entrant) record(result redemption.ReplayResult) {
	switch {
	case e.live:
		e.cost += result.Discount
	case result.Applied:
		result.Discount += e.outcome.Discount
		e.outcome.ReplayResult = result
	case result.Outbid && !e.outcome.Applied:
		e.outcome.ReplayResult = result // its budget made no difference
	case !e.Automatic && !e.outcome.Applied:
		e.outcome.ReplayResult = result
	}
}
