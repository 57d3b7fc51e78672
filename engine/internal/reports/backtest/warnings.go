package backtest

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

const (
	skippedOrders = "skipped_orders"
	// toleratedPercent of the orders may be skipped or incomplete without a warning.
	toleratedPercent = 5
)

// warningsOf returns the reasons to distrust a report's cost. Cancelled orders are none, since they
// would have cost nothing.
func warningsOf(r *wire.BacktestReport) (all []wire.BacktestWarning) {
	add := func(w wire.BacktestWarning) {
		if 100*w.Orders > toleratedPercent*w.TotalOrders && !slices.Contains(all, w) {
			all = append(all, w)
		}
	}

	skipped := r.Coverage.Invalid + r.Coverage.Foreign
	add(wire.BacktestWarning{Kind: skippedOrders, Orders: skipped, TotalOrders: skipped + r.Coverage.Orders})

	for _, c := range r.Caveats {
		// No file could show which of a new campaign's codes an order enters.
		if c.Kind == missingData && c.Condition != wire.ScopePerCode {
			add(wire.BacktestWarning{Kind: missingData, Condition: c.Condition, Orders: c.Orders, TotalOrders: max(c.Orders, r.Coverage.Offered)})
		}
	}

	return all
}
