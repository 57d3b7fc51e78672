package selection

import (
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/wire"
)

// Offer is a promotion that the customer is eligible for, or a code of the request.
type Offer struct {
	// Discount is in the order's currency, and limited to the units that remain.
	Discount *discount.Discount
	Class
	Role     Role
	Campaign uint32
	Budget   int64 // the most that it may discount

	// IsHeld marks a candidate that a changed order has already. A count limit removes it last.
	IsHeld bool

	// LacksCode rules out a promotion whose rules need a code that is not among the offers.
	LacksCode bool
	// Follows has the campaigns that those rules name. It combines with their codes, even exclusive ones.
	Follows []string
}

// Role determines whether Select may leave an offer out.
type Role uint8

const (
	Candidate Role = iota // a promotion that may be selected
	Code                  // always applied
)

// Result is the best combination that Select found.
type Result struct {
	Picks  []Pick // the selected promotions and all codes, in order of application
	Saving int64

	// Lost has a wire.Lost reason for each promotion that is not picked.
	Lost []string

	// Omitted counts the promotions that would apply, but exceed the size of an order.
	Omitted int
}

// Pick is an offer of the result.
type Pick struct {
	Offer  int          // index of the offer
	Use    discount.Use // restricts a promotion to the units that it won
	Saving int64
}

// selector holds the state of one call to Select. Offers are identified by their index.
type selector struct {
	cart   *discount.Stack
	offers []Offer
	rules  *Rules
	work   *Work

	entries []entry // by offer
}

// entry is an offer as matched against the cart.
type entry struct {
	stage discount.Stage
	bid   *discount.Bid
	alone discount.Claim // the effect of a promotion or gift on its own
}

// Select returns the combination of offers that saves the most. offers lists the promotions from the
// oldest campaign to the newest, and the codes in order of application.
//
// cart must price by unit. Select uses it for trials and leaves it as it was.
func Select(cart *discount.Stack, offers []Offer, rules *Rules, work *Work) Result {
	s := &selector{cart: cart, offers: offers, rules: rules, work: work, entries: work.entries.Make(len(offers))}
	for i := range offers {
		s.entries[i].stage = cart.StageOf(offers[i].Discount)
	}

	lost := s.bid()

	var best Result

	for i, combination := range s.combinations(lost) {
		if result := s.settle(combination); i == 0 || result.Saving > best.Saving {
			best = result
		}
	}

	return best
}

// bid evaluates each offer on its own. It returns the reasons of the promotions that cannot apply.
func (s *selector) bid() (lost []string) {
	lost = s.work.reasons.Make(len(s.offers))

	for i := range s.offers {
		offer := &s.offers[i]

		switch {
		case offer.Role == Code && s.stage(i) != discount.StageGifts:
			continue
		case offer.LacksCode:
			lost[i] = wire.LostIneligible
			continue
		case offer.Role == Candidate && s.work.isCancelled():
			lost[i] = wire.LostLimit
			continue
		}

		applies := s.evaluateAlone(i, s.use(i))

		// An item promotion may still have an effect once others have taken their units.
		mayHaveEffect := s.entries[i].alone.HasEffect() || applies && s.stage(i) == discount.StageItems
		if offer.Role != Code && !mayHaveEffect {
			lost[i] = wire.LostNoEffect
		}
	}

	return lost
}

// evaluateAlone sets an offer's entry for the cart as it is now, and reports whether the cart meets its
// conditions.
func (s *selector) evaluateAlone(offer int, use discount.Use) (applies bool) {
	e := &s.entries[offer]
	e.bid = s.work.bids.New(s.cart, s.offers[offer].Discount, use)
	e.alone, applies = s.claim(offer, s.cart.Runs())

	return applies
}

func (s *selector) stage(offer int) discount.Stage { return s.entries[offer].stage }

// use returns how an offer takes part in the sale, before any competition.
func (s *selector) use(offer int) discount.Use {
	if bid := s.entries[offer].bid; bid != nil && s.offers[offer].Role == Candidate && s.stage(offer) == discount.StageItems {
		return bid.Use()
	}

	use := s.offers[offer].Discount.Use()

	if s.offers[offer].Role != Code {
		use.Automatic, use.Competes = true, s.stage(offer) == discount.StageItems
	}

	return use
}

// claim applies an offer to some units of the cart that it has bid on.
func (s *selector) claim(offer int, pool units.Runs) (discount.Claim, bool) {
	claim, applies := s.entries[offer].bid.Claim(pool)
	s.work.spendOn(claim, pool)

	return claim, applies
}

// roundsMax bounds how often a combination is priced again so that other tiers can replace exhausted
// ones.
const roundsMax = 4

// settle prices the promotions that have no reason in removed, until they fit their budgets and the
// count limits.
func (s *selector) settle(removed []string) Result {
	omitted := 0

	for round := 1; ; round++ {
		result := s.price(removed)

		// Each repetition for a limit removes a promotion for good, so the loop ends.
		if exceeded, beyondSize := s.enforceLimits(&result, removed); exceeded {
			omitted += beyondSize
			continue
		}

		exhausted := false
		for i, reason := range result.Lost {
			if reason == wire.LostExhausted && removed[i] == "" {
				removed[i], exhausted = reason, true
			}
		}

		if !exhausted || round >= roundsMax || s.work.isSpent() {
			result.Omitted += omitted
			return result
		}
	}
}
