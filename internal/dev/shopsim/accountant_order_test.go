package shopsim

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

func TestOnlyAnotherAmountBypassesTheTill(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		amounts []int
		want    bool
	}{
		"first amount":   {[]int{18000}, false},
		"same amount":    {[]int{18000, 18000}, false},
		"another amount": {[]int{6000, 18000}, true},
		"only gifts":     {[]int{0, 18000}, true},
	} {
		t.Run(name, func(t *testing.T) {
			var book orderBook
			for _, amount := range tc.amounts {
				book.recordAmount(amount)
			}

			if got := book.till.bypassed; got != tc.want {
				t.Errorf("bypassed = %t, want %t", got, tc.want)
			}
		})
	}
}

func TestRollbackOfAWrittenOrder(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		isPaid    bool
		refund    int
		violation string
	}{
		"refunds the cash": {true, 1773, ""},
		"refunds less":     {true, 1700, "refund_amount = 1700, want 1773"},
		"was never paid":   {false, 0, "r_parent is not an active redemption"},
	} {
		t.Run(name, func(t *testing.T) {
			findings := NewFindings()
			book := orderBook{trail: &trail{findings: findings}, till: newTill()}

			book.recordAmount(1773)
			if tc.isPaid {
				book.till.markPaid(book.balance())
			}

			book.record(&exchange{
				Operation: Operation{Kind: kindRollBack, Request: post("/v1/orders/order-1/rollbacks", object{})},
				status:    http.StatusOK,
				reply:     reply{ParentRollback: movement{ID: "rr_parent", Redemption: "r_parent"}, Refund: tc.refund},
			}, time.Time{})

			got := strings.Join(findings.Violations, "\n")
			if (got == "") != (tc.violation == "") || !strings.Contains(got, tc.violation) {
				t.Errorf("violations = %q, want %q", got, tc.violation)
			}
			if active := book.activeUses(); len(active) > 0 {
				t.Errorf("%s is still active", active[0].id)
			}
		})
	}
}
