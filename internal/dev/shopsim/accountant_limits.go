package shopsim

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// campaignLimit is a limit as the staff set it. Only one of its measures is set.
type campaignLimit struct {
	Scope, Period string

	Redemptions int
	Units       int
	Discount    int `json:"discount_amount"`
	Credits     int `json:"gift_amount"`
	OrderAmount int `json:"order_amount"`
}

// maximum is zero for a limit on uses, which a change does not count again.
func (l campaignLimit) maximum() int { return cmp.Or(l.Units, l.Discount, l.Credits, l.OrderAmount) }

// demand returns the most that a redemption or change takes of a campaign's limit.
func (l campaignLimit) demand(campaign string, x *exchange) int {
	deducted, applies := x.discounts()[campaign]

	switch {
	case !applies:
		return 0
	case l.Units > 0:
		return x.reply.Order.keptUnits()
	case l.OrderAmount > 0:
		return x.reply.Order.Initial
	default:
		return deducted
	}
}

// periodOf names the period that contains a time.
func (l campaignLimit) periodOf(t time.Time) string {
	switch l.Period {
	case wire.PeriodDay:
		return t.Format(time.DateOnly)
	case wire.PeriodWeek:
		return fmt.Sprint(t.ISOWeek())
	default:
		return t.Format("2006-01")
	}
}

// isPeriodFull reports whether the current period of a campaign's limit lacks the room for a previewed
// change. A change releases usage to the period that was charged, but charges any increase to this one.
func (p *probe) isPeriodFull(campaign string, wanted *exchange) bool {
	return slices.ContainsFunc(p.catalog.limits[campaign], func(l campaignLimit) bool {
		if l.Period == "" || l.maximum() == 0 {
			return false
		}

		return p.usedInPeriod(campaign, l)+l.demand(campaign, wanted) > l.maximum()
	})
}

func (p *probe) usedInPeriod(campaign string, l campaignLimit) (used int) {
	if l.Scope != wire.ScopePerCampaign {
		return p.usedByOthers(campaign, l, p.server.Now()) // no report shows this counter
	}

	var summary struct {
		Limits []struct {
			campaignLimit
			Used, Locked int
		}
	}
	p.fetch(get("/v1/campaigns/"+campaign+"/summary"), &summary)

	for _, usage := range summary.Limits {
		if usage.campaignLimit == l {
			return usage.Used + usage.Locked
		}
	}

	return 0
}

// usedByOthers returns the most that other orders have taken of a limit in the period of a time.
func (p *probe) usedByOthers(campaign string, l campaignLimit, at time.Time) (used int) {
	period := l.periodOf(at)

	for _, book := range p.books {
		sharesLimit := l.Scope == wire.ScopePerCampaign || book.customer() == p.book.customer()
		if book == p.book || !sharesLimit {
			continue
		}

		peak := 0

		for _, x := range book.exchanges {
			if x.Kind != kindReturn && l.periodOf(x.at) == period {
				peak = max(peak, l.demand(campaign, x))
			}
		}

		used += peak
	}

	return used
}

func (b *orderBook) customer() (id string) {
	for _, x := range b.exchanges {
		id = cmp.Or(id, x.sent.Customer.ID)
	}

	return id
}

// lostToFullPeriod reports whether an offer gives less than it should because its period is full.
func (p *probe) lostToFullPeriod(got, want *exchange) bool {
	granted, wanted := got.discounts(), want.discounts()

	return slices.ContainsFunc(want.reply.Redemptions, func(m movement) bool {
		// An offer that deducts nothing, like free shipping without a fee, still charges a budget of order value.
		isLost := granted[m.code()] < wanted[m.code()] || got.reply.Key == "budget_exceeded"

		return isLost && p.isPeriodFull(m.code(), want)
	})
}
