package shopsim

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

type serverAtEpoch struct{ Server }

func (serverAtEpoch) Now() time.Time { return time.UnixMilli(Epoch).UTC() }

func TestOnlyAFullPeriodExcusesALostDiscount(t *testing.T) {
	t.Parallel()

	sale := func(customer string, discount int, age time.Duration) *exchange {
		x := &exchange{at: serverAtEpoch{}.Now().Add(-age)}
		x.sent.Customer.ID = customer
		x.reply.Redemptions = []movement{{Code: "OFFER", Order: pricedOrder{Deducted: discount}}}

		return x
	}

	for name, tc := range map[string]struct {
		period string
		other  *exchange
		want   bool
	}{
		"fits":             {wire.PeriodDay, sale("ann", 600, 0), false},
		"full":             {wire.PeriodDay, sale("ann", 601, 0), true},
		"earlier period":   {wire.PeriodDay, sale("ann", 601, day), false},
		"same month":       {wire.PeriodMonth, sale("ann", 601, day), true},
		"another customer": {wire.PeriodDay, sale("bob", 601, 0), false},
		"no period":        {"", sale("ann", 601, 0), false},
	} {
		t.Run(name, func(t *testing.T) {
			a := NewAccountant(Workload{}, serverAtEpoch{})
			a.catalog.limits["OFFER"] = []campaignLimit{{Scope: wire.ScopePerCustomerPerCampaign, Period: tc.period, Discount: 1000}}

			sold := sale("ann", 400, 40*day)
			a.bookOf("own").exchanges = []*exchange{sold}
			a.bookOf("other").exchanges = []*exchange{tc.other}

			p := &probe{Accountant: a, book: a.bookOf("own")}
			if got := p.lostToFullPeriod(sale("ann", 100, 0), sold); got != tc.want {
				t.Errorf("excused = %t, want %t", got, tc.want)
			}
		})
	}
}
