package backtest

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// A rule such as "customer.email ends with X" turns the results per order into a customer search. They
// are therefore withheld from callers who may not read customers.

// isPersonal reports whether a condition tests data that is masked for such callers. Order history is
// not: they can list orders with their customer IDs.
func isPersonal(condition string) bool {
	for _, history := range []string{"customer.first_order", "customer.orders.", "customer.redemptions."} {
		if strings.HasPrefix(condition, history) {
			return false
		}
	}

	return strings.HasPrefix(condition, "customer.") || condition == "order.metadata"
}

// testsPersonalData includes the competitors, whose rules also decide an order's result.
func (r *run) testsPersonalData() bool {
	for _, c := range r.campaigns {
		for _, rule := range c.rules {
			for _, condition := range conditionsOf(rule) {
				if isPersonal(condition) {
					return true
				}
			}
		}
	}

	return false
}

// hidesOrders reports whether the caller may see only totals. Jobs that v1.3.0 ran have no Personal
// flag, so the conditions in the report count too.
func (j *job) hidesOrders(c *core.Call, report *wire.BacktestReport) bool {
	if c.Caller.May(staff.Customers, staff.Read) {
		return false
	}

	inCaveats := slices.ContainsFunc(report.Caveats, func(caveat wire.BacktestCaveat) bool { return isPersonal(caveat.Condition) })
	inDeclines := slices.ContainsFunc(report.Declines, func(decline wire.BacktestDecline) bool { return isPersonal(decline.Condition) })

	return j.Personal || inCaveats || inDeclines
}
