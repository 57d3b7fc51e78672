package offerindex

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"github.com/RaduBerinde/btreemap"

	"github.com/scrip-engine/scrip/internal/discount"
)

// A qualification reports "12.00 more" also for an offer whose discount matches no line yet. Every
// offer with a minimum amount is thus a possible near miss, but only the nearest few are shown.

// Ladder identifies offers that have a single threshold, and compare it with the same amount of an
// order. Sorting them by threshold therefore sorts them by the amount that is missing.
type Ladder struct {
	Kind  Kind
	Basis discount.AmountBasis

	exclusive bool // the amount is at list prices, not at sale prices
}

// rung is an offer's place on a ladder.
type rung struct {
	ladder    int // index into sharedTables.ladders
	threshold int64
	created   int64
	id        string
}

// compareRungs breaks ties as a qualification does: newest first, then by ID.
func compareRungs(a, b rung) int {
	return cmp.Or(
		cmp.Compare(a.ladder, b.ladder),
		cmp.Compare(a.threshold, b.threshold),
		cmp.Compare(b.created, a.created),
		cmp.Compare(a.id, b.id),
	)
}

// Ladders returns the index's ladders, some of which may be empty. The slice must not be modified.
func (ix *Index) Ladders() []Ladder { return ix.ladders }

// Above returns the unexpired offers of a ladder whose threshold exceeds an amount, nearest first.
func (ix *Index) Above(ladder Ladder, amount int64) iter.Seq[*Entry] {
	first := rung{ladder: slices.Index(ix.ladders, ladder), threshold: amount + 1, created: math.MaxInt64}

	return func(yield func(*Entry) bool) {
		for r, e := range ix.rungs.Ascend(btreemap.GE(first), btreemap.Max[rung]()) {
			if r.ladder != first.ladder {
				return
			}

			if !yield(e) {
				return
			}
		}
	}
}

// addNearMiss registers an offer that can be a near miss without matching the cart.
func (t *sharedTables) addNearMiss(e *Entry, benefit *discount.Discount, rules []*discount.Rules) {
	var thresholds []discount.Threshold
	for _, r := range rules {
		thresholds = append(thresholds, r.Thresholds()...)
	}

	if len(thresholds) == 0 || len(e.discountNeeds) == 0 {
		return
	}

	// A gift's own free units change the amount that its rules see.
	isSortable := len(thresholds) == 1 && benefit.Kind != discount.Unit
	if !isSortable || len(e.ruleNeeds) > 0 {
		e.postedNear = t.near.Rarest(e.ruleNeeds)
		t.near.Add(e.postedNear, e.id)

		return
	}

	ladder := Ladder{e.kind, thresholds[0].Basis, e.Campaign.Exclusive}
	if !slices.Contains(t.ladders, ladder) {
		t.ladders = append(t.ladders, ladder)
	}

	id, created := e.identity()
	e.rung = &rung{slices.Index(t.ladders, ladder), thresholds[0].Amount, created, id}
	t.rungs.ReplaceOrInsert(*e.rung, e)
}

func (t *sharedTables) removeNearMiss(e *Entry) {
	t.near.Remove(e.postedNear, e.id)

	if e.rung != nil {
		t.rungs.Delete(*e.rung)
	}
}
