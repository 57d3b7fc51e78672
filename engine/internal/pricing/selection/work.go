package selection

import (
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/sys/slab"
)

const (
	// stepsMax bounds the optional work of a request. A step is the pricing of one run by one offer.
	// Beyond the bound, each offer is still evaluated once on its own, so the result is never worse
	// than the best single one.
	stepsMax = 400_000

	// runsScannedPerStep is the number of runs that can be ruled out in the time of a step.
	runsScannedPerStep = 16
)

// Work bounds all selections of one request. It counts steps instead of time, so that equal requests
// get equal prices on every node. The zero value is ready for use.
type Work struct {
	// Err, if set, returns an error once the request is cancelled. Select then stops early, and its
	// result must be discarded.
	Err func() error

	steps int

	// The memory of the selections and their results.
	bids    discount.Bids
	entries slab.Slab[entry]
	lines   slab.Slab[lineState]
	picks   slab.Slab[Pick]
	reasons slab.Slab[string]
	indexes slab.Slab[int]
	lists   slab.Slab[[]int]
	runs    slab.Slab[units.Run]
	pools   slab.Slab[units.Runs]
}

// Reset prepares for another request, and invalidates the results of earlier selections.
func (w *Work) Reset() {
	w.Err, w.steps = nil, 0

	w.bids.Reset()
	w.entries.Reset()
	w.lines.Reset()
	w.picks.Reset()
	w.reasons.Reset()
	w.indexes.Reset()
	w.lists.Reset()
	w.runs.Reset()
	w.pools.Reset()
}

func (w *Work) spend(steps int) { w.steps += 1 + steps }

func (w *Work) spendOn(claim discount.Claim, pool units.Runs) {
	w.spend(len(pool)/runsScannedPerStep + len(claim.Units))
}

func (w *Work) isCancelled() bool { return w.Err != nil && w.Err() != nil }

func (w *Work) isSpent() bool { return w.steps >= stepsMax || w.isCancelled() }

// AllowsRepeat reports whether enough steps remain for another selection.
func (w *Work) AllowsRepeat() bool { return !w.isSpent() }
