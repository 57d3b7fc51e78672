package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/sys/slab"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// selectionsMax bounds the repetitions of applyBest. After the last, a failed promotion is only left out.
const selectionsMax = 8

// selectionBuffers is the memory of selection that a Result reuses.
type selectionBuffers struct {
	work     selection.Work
	bids     discount.Bids
	states   slab.Slab[TierSelection]
	offers   slab.Slab[selection.Offer]
	verdicts slab.Slab[*Verdict]
}

func (b *selectionBuffers) reset() {
	b.work.Reset()
	b.bids.Reset()
	b.states.Reset()
	b.offers.Reset()
	b.verdicts.Reset()
}

// applyBest selects among screened tiers, and applies the choice with the named codes and all checks. A
// promotion can still fail there, for example because free units no longer count toward its minimum. The
// rest are then selected again.
func (r *Result) applyBest(named, tiers []*Verdict, sets []codeSet, rules *selection.Rules) {
	s := selector{cart: &r.Cart, checks: r.Rules(), stacking: rules, memory: &r.memory}
	s.memory.work.Err = r.Input.Interrupted

	for range selectionsMax {
		r.restart()

		best := s.selectBest(tiers, sets)
		r.OmittedPromotions = best.omitted
		r.arrange(named, best.codes.skips, best.picked, tiers)

		r.apply()
		for dropUnsuppliedGifts(r) || r.skipUncountedCodes(&best.codes) {
			r.apply()
		}

		hasFailed := slices.ContainsFunc(best.picked, func(p *Verdict) bool { return p.Selection.offer.Discount == nil })
		hasFallenBack := fallBack(best.picked)

		if isFinal := !hasFailed && !hasFallenBack; isFinal || !s.memory.work.AllowsRepeat() {
			break
		}
	}
}

// selector chooses among the eligible tiers of a cart without offers, and leaves the cart as it is.
type selector struct {
	cart     *Cart
	checks   RuleChecker
	stacking *selection.Rules
	memory   *selectionBuffers
}

// choice is a combination of codes and promotions.
type choice struct {
	codes   codeSet
	picked  []*Verdict // in order of application
	omitted int        // see selection.Result.Omitted
}

// selectBest selects promotions for each set of codes, and returns the best set with its promotions.
func (s *selector) selectBest(tiers []*Verdict, sets []codeSet) (chosen choice) {
	eligible := slices.DeleteFunc(s.memory.verdicts.Clone(tiers), func(p *Verdict) bool { return p.Selection.offer.Discount == nil })

	offers := s.memory.offers.Empty(len(eligible) + len(s.cart.in.named()))
	for _, p := range eligible {
		offers = append(offers, p.Selection.offer)
	}

	var best selection.Result

	for i, set := range sets {
		screenFollowers(s.checks, eligible, offers, set)

		result := selection.Select(&s.cart.Stack, append(offers, set.offers...), s.stacking, &s.memory.work)
		if i == 0 || result.Saving > best.Saving {
			best, chosen.codes = result, set
		}
	}

	for i, p := range eligible {
		p.Selection.Lost = best.Lost[i]
	}

	chosen.picked = s.memory.verdicts.Empty(len(best.Picks))

	for _, pick := range best.Picks {
		if pick.Offer < len(eligible) {
			eligible[pick.Offer].Selection.use = pick.Use
			chosen.picked = append(chosen.picked, eligible[pick.Offer])
		}
	}

	chosen.omitted = best.Omitted

	return chosen
}

// arrange lists the picked promotions and the named codes in order of application.
func (r *Result) arrange(named []*Verdict, skips []string, picked, tiers []*Verdict) {
	for _, p := range named {
		p.Check, p.Skip, p.displaced = shard.Check{}, skips[p.Index], skips[p.Index] != ""
	}

	r.Sequence = append(r.Sequence[:0], picked...)

	for _, p := range tiers {
		if staysIdle(p, picked) {
			r.Sequence = append(r.Sequence, p) // it stays on the order, and deducts nothing
		}
	}

	r.dropIdleSales(func(p *Verdict) bool { return !slices.Contains(picked, p) })
	r.Sequence = append(r.Sequence, named...)

	slices.SortStableFunc(r.Sequence, comparePositions)
}

// listResults reduces r.Sequence to what the response lists: the named redeemables, followed by the
// other promotions that apply.
func (r *Result) listResults(tiers []*Verdict) {
	named := len(r.Input.named())

	r.Sequence = slices.DeleteFunc(r.Sequence, func(p *Verdict) bool { return p.isOptional() && !slices.Contains(r.Applied, p) })

	for _, p := range tiers {
		if p.Index < named && !slices.Contains(r.Sequence, p) {
			p.Skip, p.displaced = wire.SkipNoEffect, true
			r.Sequence = append(r.Sequence, p)
		}
	}

	for i, p := range r.Sequence {
		p.responseIndex = p.Index
		if p.Index >= named {
			p.responseIndex = named + i
		}
	}

	if !r.Input.reservesPromotions() && !slices.ContainsFunc(r.Applied, (*Verdict).NeedsCommit) {
		r.SessionLimit = nil // nothing is reserved
	}
}
