package backtest

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// scenario is a shop that runs a set of campaigns, with counters that start at zero.
type scenario struct {
	ledger    *ledger
	evaluator *redemption.Replayer
	entrants  []*entrant // the campaigns that the request names
	codesMax  int        // per request

	automatic bool // checkouts select automatic promotions
	hasSales  bool
	live      []*entrant
	liveTiers map[string]candidate // by ID

	// Buffers for one order.
	ranked    []*entrant
	applied   []*campaign // those that discount it
	combined  []*redemption.ReplayCode
	evaluated []*redemption.ReplayCode // the codes of the evaluator's last call
	results   []redemption.ReplayResult
}

// entrant is a campaign in a scenario.
type entrant struct {
	*campaign
	offers       [][]*redemption.ReplayCode // an order gets at most one
	issued, uses int64                      // codes so far, and uses of the latest
	cost         int64

	best    []*redemption.ReplayCode // for the current order
	outcome outcome
}

// outcome is a campaign's effect on one order.
type outcome struct {
	offered bool
	redemption.ReplayResult
}

// open registers the campaigns and issues their first codes.
func (s *scenario) open(r *run, campaigns []*campaign) (err error) {
	s.codesMax = int(domain.StackingRules(r.project).RedeemablesLimit)
	s.automatic, s.liveTiers = r.job.Request.AutomaticPromotions, map[string]candidate{}
	if s.evaluator, err = r.base.Redemption.NewReplayer(r.view, r.project.Ordinal, s.ledger.Shard); err != nil {
		return err
	}
	for _, c := range campaigns {
		e := &entrant{campaign: c}
		if err := s.ledger.addCampaign(c.Campaign); err != nil {
			return err
		}
		if c.isPromotion() {
			err = s.issueTiers(e)
		} else {
			e.offers = [][]*redemption.ReplayCode{{{Redeemable: wire.Redeemable{Object: wire.ObjectVoucher}}}}
			err = s.issueCode(e)
		}
		if err != nil {
			return err
		}
		s.enroll(e)
	}
	return nil
}

// issueTiers creates a promotion's offers. Stacks follow the tiers, and are omitted if one of theirs
// is disabled.
func (s *scenario) issueTiers(e *entrant) (err error) {
	enabled := map[string]*redemption.ReplayCode{}
	for _, ids := range e.tiers {
		if len(ids) == 1 {
			code := &redemption.ReplayCode{Redeemable: wire.Redeemable{Object: wire.ObjectPromotionTier, ID: ids[0]}}
			if code.Slot, code.Ordinal, err = s.ledger.addCode(e.Campaign, code.ID, new(tables.Spec)); err != nil {
				return err
			}
			enabled[code.ID] = code
		}
		var offer []*redemption.ReplayCode
		for _, id := range ids {
			offer = append(offer, enabled[id])
		}
		if !slices.Contains(offer, nil) && len(offer) <= s.codesMax {
			e.offers = append(e.offers, offer)
		}
	}
	return nil
}

// issueCode replaces the code that orders enter.
func (s *scenario) issueCode(e *entrant) (err error) {
	code := e.offers[0][0]
	code.ID = e.sharedCode
	if e.issued > 0 || code.ID == "" {
		code.ID = "backtest-" + strconv.FormatUint(uint64(s.ledger.Issued()), 36)
	}
	e.issued, e.uses = e.issued+1, 0
	code.Slot, code.Ordinal, err = s.ledger.addCode(e.Campaign, code.ID, &e.sharedSpec)
	return err
}

// checkout redeems the best offers for the evaluator's order and sets each entrant's outcome. It
// returns the total discount and the number of redemptions.
func (s *scenario) checkout(entersCode bool) (discount, redemptions int64, err error) {
	s.ranked, s.applied, s.evaluated = s.ranked[:0], s.applied[:0], s.evaluated[:0]
	for _, e := range slices.Backward(s.entrants) { // the tested campaign loses ties
		e.outcome = outcome{offered: entersCode || e.isPromotion()}
		if e.outcome.offered {
			s.chooseOffer(e)
		}
		if e.outcome.Applied {
			s.ranked = append(s.ranked, e)
		}
	}
	slices.SortStableFunc(s.ranked, func(a, b *entrant) int { return cmp.Compare(b.outcome.Discount, a.outcome.Discount) })
	if s.automatic {
		return s.redeemSelection()
	}
	if len(s.ranked) == 0 {
		return 0, 0, nil
	}
	results := s.combine()
	proposal := s.evaluator.Proposal()
	if err := s.ledger.redeem(proposal); err != nil {
		return 0, 0, err
	}
	for _, e := range s.ranked {
		n := min(len(e.best), len(results))
		e.outcome.ReplayResult, results = total(results[:n]), results[n:]
		if err := s.count(e); err != nil {
			return 0, 0, err
		}
		if e.outcome.Applied {
			s.applied = append(s.applied, e.campaign)
		}
		discount += e.outcome.Discount
	}
	return discount, int64(len(proposal.Parts)), nil
}

// chooseOffer finds a campaign's best offer on its own, or else the reason for its decline.
func (s *scenario) chooseOffer(e *entrant) {
	for i, offer := range e.offers {
		result, best := total(s.evaluate(offer)), &e.outcome.ReplayResult
		better := result.Applied && (!best.Applied || result.Discount > best.Discount)
		// The tier that passed the most checks explains the decline.
		closer := !best.Applied && best.Outcome.Before(result.Outcome)
		if i == 0 || better || closer {
			e.best, *best = offer, result
		}
	}
}

// combine presents the applicable offers together, best first, so that the stacking rules decide.
// If those would leave less than the best offer alone, the order takes only that.
func (s *scenario) combine() []redemption.ReplayResult {
	s.combined = s.combined[:0]
	for _, e := range s.ranked {
		s.combined = append(s.combined, e.best...)
	}
	results := s.evaluate(s.combined[:min(len(s.combined), s.codesMax)])
	if sum := total(results); !sum.Applied || sum.Discount <= s.ranked[0].outcome.Discount {
		return s.evaluate(s.ranked[0].best)
	}
	return results
}

// evaluate avoids repeating the last evaluation, which usually is the one to commit.
func (s *scenario) evaluate(codes []*redemption.ReplayCode) []redemption.ReplayResult {
	if !slices.Equal(codes, s.evaluated) {
		s.results, s.evaluated = s.evaluator.Evaluate(codes), append(s.evaluated[:0], codes...)
	}
	return s.results
}

// count adds an outcome to the campaign's cost, and moves on to its next code when one is used up.
func (s *scenario) count(e *entrant) error {
	e.cost += e.outcome.Discount
	if !e.outcome.Applied || e.isPromotion() {
		return nil
	}
	e.uses++
	if e.uses == e.usesEach && e.issued != e.codes {
		return s.issueCode(e)
	}
	return nil
}

// total sums the codes that applied, or returns the first decline if none did.
func total(results []redemption.ReplayResult) (sum redemption.ReplayResult) {
	for i := range results {
		sum.Applied = sum.Applied || results[i].Applied
		sum.Discount += results[i].Discount
	}
	if !sum.Applied && len(results) > 0 {
		return results[0]
	}
	return sum
}
