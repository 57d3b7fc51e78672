package bench

import (
	"strings"
	"testing"
)

func TestFlashSaleOfUnits(t *testing.T) {
	w := newWorld(t)
	for _, target := range []Target{w.inside, w.http} {
		c := small(t, "flash-sale", target)
		c.Runs, c.Limit, c.Units = 1, 21, 2
		report := measure(t, c)
		expect(t, report, "redeem", 11)
		if !strings.Contains(report.Answer, "21 units") {
			t.Errorf("the summary omits the units: %s", report.Answer)
		}
	}
}

func TestAuditCountsUnits(t *testing.T) {
	t.Parallel()
	for sold, clean := range map[[3]int64]bool{{2, 2, 1}: true, {2, 2, 2}: false, {2, 1, 1}: false, {3, 1, 1}: false} {
		a := &auditor{shape: &Shape{}, sets: []*Set{{Count: 1, units: unitSale{total: 5, perCustomer: 2}}}}
		for _, units := range sold {
			a.found = append(a.found, storedRedemption{discount: units * unitDiscount})
		}
		a.checkLimits()
		if a.Clean() != clean {
			t.Errorf("orders of %v units: violations %q", sold, a.Violations)
		}
	}
}
