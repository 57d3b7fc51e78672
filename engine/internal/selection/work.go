package selection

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
}

func (w *Work) spend(steps int) { w.steps += 1 + steps }

func (w *Work) isCancelled() bool { return w.Err != nil && w.Err() != nil }

func (w *Work) isSpent() bool { return w.steps >= stepsMax || w.isCancelled() }

// AllowsRepeat reports whether enough steps remain for another selection.
func (w *Work) AllowsRepeat() bool { return !w.isSpent() }
