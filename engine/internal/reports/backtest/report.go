package backtest

import (
	"cmp"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

const (
	largestShown = 10
	// daysMax bounds the size of a report.
	daysMax    = 1830
	assumption = "Customers are assumed to order as they did. This estimates cost, not additional sales."
	// keyNotCombinable is the reason when the stacking rules give an order to a competing campaign.
	keyNotCombinable = "not_combinable"
)

// lifetimeConditions are the rule conditions that limit a whole campaign.
var lifetimeConditions = []string{"campaign.orders.amount", "campaign.orders.amount_discounted", "campaign.redemptions.count"}

// tally accumulates a report.
type tally struct {
	*run
	report       wire.BacktestReport
	all, entered exposure // replayed orders, and those that entered a code
	dayEnd       int64
	declines     map[redemption.ReplayDecline]int // index in report.Declines
}

func newTally(r *run) *tally {
	return &tally{run: r, declines: map[redemption.ReplayDecline]int{}, report: wire.BacktestReport{
		Currency: r.project.Currency, TimeZone: r.zone.String(), Assumption: assumption, Budget: r.budgetOf(r.campaigns[0]),
		Declines: []wire.BacktestDecline{}, Largest: []wire.BacktestDiscount{}, Competitors: []wire.BacktestCompetitor{}, Caveats: []wire.BacktestCaveat{}}}
}

// add counts a replayed order.
func (t *tally) add(o *order, entersCode bool, result *outcome, net int64) error {
	r, at := &t.report, wire.Time(o.At)
	if o.At >= t.dayEnd {
		day, _ := discount.Period(wire.PeriodDay).At(o.At, t.zone)
		t.dayEnd = day.Until
		r.Days = append(r.Days, wire.BacktestDay{Date: time.UnixMilli(o.At).In(t.zone).Format(time.DateOnly)})
	}
	has := dataOf(t.project, o.Items)
	t.all.add(o, has)
	if entersCode {
		t.entered.add(o, has)
	}
	r.Coverage.FirstOrderAt, r.Coverage.LastOrderAt = cmp.Or(r.Coverage.FirstOrderAt, at), at
	r.Coverage.Amount += o.Amount.Value
	r.Coverage.Redeemed += min(o.Redemptions, 1)

	day := &r.Days[len(r.Days)-1]
	day.NetCost += net
	r.NetCost += net
	switch {
	case result.Applied:
		day.Uses++
		day.GrossCost += result.Discount
		r.Uses++
		r.GrossCost += result.Discount
		r.LastUseAt = at
		t.rank(o, result.Discount)
	case result.offered:
		t.decline(at, result)
	}
	if len(r.Days) > daysMax || max(r.Coverage.Amount, r.GrossCost) > money.IntMax {
		return core.Field(t.call, wire.KeyInvalidPayload, "from", "The period is too large for one report. Choose a shorter one, of at most five years")
	}
	return nil
}

// rank keeps the largest discounts, the earliest first among equals.
func (t *tally) rank(o *order, discount int64) {
	largest := t.report.Largest
	i := len(largest)
	for i > 0 && largest[i-1].DiscountAmount < discount {
		i--
	}
	if i < largestShown {
		entry := wire.BacktestDiscount{OrderID: o.SourceID, CreatedAt: wire.Time(o.At), Amount: o.Amount.Value, DiscountAmount: discount}
		t.report.Largest = slices.Insert(largest[:min(len(largest), largestShown-1)], i, entry)
	}
}

func (t *tally) decline(at wire.Time, result *outcome) {
	i, known := t.declines[result.ReplayDecline]
	if !known {
		i = t.addReason(at, result)
		t.declines[result.ReplayDecline] = i
	}
	t.report.Declines[i].Orders++
}

// addReason returns the index of a decline reason. Rules with the same condition share one.
func (t *tally) addReason(at wire.Time, result *outcome) int {
	r := &t.report
	reason := wire.BacktestDecline{Key: result.key(), LimitScope: result.LimitScope, LimitPeriod: result.LimitPeriod, FirstAt: at}
	if result.Rule != nil {
		reason.Condition = conditionsOf(result.Rule)[result.RuleKey]
	}
	for i, other := range r.Declines {
		other.Orders, other.FirstAt = 0, at
		if other == reason {
			return i
		}
	}
	wholeCampaign := reason.LimitScope == wire.ScopePerCampaign || reason.LimitScope == wire.ScopePerCode
	if wholeCampaign && reason.LimitPeriod == "" && reason.Condition == "" || slices.Contains(lifetimeConditions, reason.Condition) {
		r.ExhaustedAt = cmp.Or(r.ExhaustedAt, at)
	}
	r.Declines = append(r.Declines, reason)
	return len(r.Declines) - 1
}

// key returns the reason why an offered campaign did not apply.
func (o *outcome) key() string {
	if o.Outcome == coupon.OK {
		return keyNotCombinable
	}
	return o.Outcome.Key()
}

func (t *tally) finish() (*wire.BacktestReport, error) {
	r := &t.report
	switch {
	case t.all.orders == 0 && r.Coverage.Foreign > 0:
		return nil, core.Fail(t.call, wire.KeyCurrencyMismatch, "No order in the period is in the project's currency")
	case t.all.orders == 0:
		return nil, core.Field(t.call, wire.KeyInvalidPayload, "from", "There are no orders in this period. Choose another period, or import your order history")
	}
	r.Coverage.Orders, r.Coverage.Guests, r.Coverage.WithoutItems = t.all.orders, t.all.guests, t.all.withoutItems
	r.Coverage.Offered = t.exposureOf(t.campaigns[0]).orders
	slices.SortStableFunc(r.Declines, func(a, b wire.BacktestDecline) int { return cmp.Compare(b.Orders, a.Orders) })
	for _, c := range t.campaigns {
		t.addCaveats(c)
	}
	return r, nil
}

// addCaveats lists each caveat of the live promotions once, since there can be thousands of them.
func (t *tally) addCaveats(c *campaign) {
	for _, caveat := range t.caveatsOf(c, t.exposureOf(c)) {
		isListed := slices.ContainsFunc(t.report.Caveats, func(other wire.BacktestCaveat) bool {
			return other.Kind == caveat.Kind && other.Condition == caveat.Condition && other.Orders >= caveat.Orders
		})

		if !c.live || !isListed {
			t.report.Caveats = append(t.report.Caveats, caveat)
		}
	}
}

func (t *tally) exposureOf(c *campaign) *exposure {
	if c.isPromotion() {
		return &t.all
	}
	return &t.entered
}
