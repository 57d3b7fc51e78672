package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/sys/metermap"
	"github.com/scrip-engine/scrip/shard"
)

// limiter applies the limits that the offers of a pass share.
type limiter struct {
	cart         *Cart
	pendingUsage metermap.Map[int64] // of each counter, by the offers so far
}

// pending returns what the preceding offers have taken from one of p's limits.
func (u *limiter) pending(p *Verdict, take *shard.Take) int64 {
	if u.pendingUsage.IsEmpty() {
		return 0
	}

	return u.pendingUsage.Get(take.MeterKey(p.Look.View.Campaign, p.Facts.Customer))
}

// count records an offer's usage for those that follow.
func (u *limiter) count(p *Verdict, takes []shard.Take) {
	for i := range takes {
		if takes[i].PerOrder {
			continue // the sale's other tiers share this use
		}

		*u.pendingUsage.Edit(takes[i].MeterKey(p.Look.View.Campaign, p.Facts.Customer)) += takes[i].Cost(&p.Use)
	}
}

// CountOnly is the maximum of a limit that only counts.
const CountOnly = money.AmountMax

// budgetLeft returns the most that the code's limits let it discount.
func (p *Verdict) budgetLeft() int64 { return p.left(journal.MeasureDiscount) }

// left returns what the code's tightest limit of a measure has room for.
func (p *Verdict) left(measure journal.Measure) int64 {
	left := int64(money.AmountMax)

	for i, usage := range p.Usages {
		if usage.Measure == measure && usage.Limit != CountOnly {
			left = min(left, usage.Limit-p.Counters[i].Used-p.Counters[i].Reserved)
		}
	}

	return left
}

// escapesBudget reports whether a discount's budget could not count it, because its cost depends on an
// order that the request lacks.
func escapesBudget(cart *Cart, p *Verdict) bool {
	isBudget := func(usage shard.Take) bool {
		return usage.Measure == journal.MeasureDiscount && usage.Limit != CountOnly
	}

	return !cart.HasOrder && p.Discount != nil && p.Use.Applied == 0 && slices.ContainsFunc(p.Usages, isBudget)
}

// An order amount budget counts each order once, however many of the campaign's codes it uses,
// until the last of them is rolled back. It counts the undiscounted amount in the project's
// currency.

// countsOrder reports whether a limit counts the order amount. The flag excludes counters that only
// feed a rule.
func (p *Verdict) countsOrder(enforcedOnly bool) bool {
	for i := range p.Usages {
		if p.Usages[i].Measure == journal.MeasureOrder && (!enforcedOnly || p.Limits[i].Most != CountOnly) {
			return true
		}
	}
	return false
}

// countOrder sets the order amount that p's limits count.
func countOrder(cart *Cart, p *Verdict) {
	if !p.countsOrder(false) || cart.checkPriced() != coupon.OK {
		return
	}
	if cart.in.Purpose == ForProductPage {
		p.Use.Order = 1 // each line is checked on its own
		return
	}

	p.Unquoted = cart.unquotedAmount()
	p.Use.Order = cart.Stack.Result().InitialAmount - p.Unquoted
}

// unquotedAmount returns the part of the order amount that limits do not count: the tax and gifts that a report
// has added to its quote. A change keeps it, and lowers it with the order. If 44.00 was quoted as 40.00 and
// becomes 22.00, that is 2.00.
func (c *Cart) unquotedAmount() (unquoted int64) {
	amount := c.Stack.Result().InitialAmount

	if c.quotedAmount > 0 {
		return max(amount-c.quotedAmount, 0)
	}

	for i := 0; c.in.Change != nil && i < len(c.in.Change.Offers); i++ {
		if rec := &c.in.Change.Offers[i].Record; rec.Unquoted() > 0 {
			unquoted = max(unquoted, owed.Prorate(rec.Unquoted(), min(amount, rec.Order), rec.Order))
		}
	}

	return unquoted
}

// LimitedAmount returns the order amount that limits count.
func (c *Cart) LimitedAmount() int64 { return c.Stack.Result().InitialAmount - c.unquotedAmount() }

// AssumeMinCost gives a use without an order a minimum cost, so that it fails an exhausted budget.
func AssumeMinCost(cart *Cart, p *Verdict, use *shard.Part) {
	use.Order, use.Units = 1, 1
	if d, ok := cart.DiscountOf(p); ok {
		use.Applied = d.MinCost()
	}
}

// countOrderOnce skips the order amount or customer if a preceding code already counts it.
func countOrderOnce(p *Verdict, applied []*Verdict) {
	for i := range p.Usages {
		t := &p.Usages[i]
		t.Again = (t.Measure == journal.MeasureOrder || t.Measure == journal.MeasureCustomers) &&
			slices.ContainsFunc(applied, func(before *Verdict) bool { return t.IsAmong(before.Usages) })
	}
}

// Enrolls reports whether only a customer's first redemption changes a counter of m.
func Enrolls(m journal.Measure) bool {
	return m == journal.MeasureCustomers || m == journal.MeasureDuration
}

func IsDurationLimit(t shard.Take) bool { return t.Measure == journal.MeasureDuration }

// IsRenewal reports whether the customer's months have begun.
func (p *Offer) IsRenewal() bool {
	for i := range p.Usages {
		if IsDurationLimit(p.Usages[i]) && p.Counters[i].Used != 0 {
			return true
		}
	}

	return false
}

// durationEnded reports whether the customer's months are over.
func durationEnded(p *Verdict) bool {
	for i, t := range p.Usages {
		if first := p.Counters[i].Used; t.Measure == journal.MeasureDuration && first != 0 && p.Facts.Now >= first+t.Limit {
			return true
		}
	}
	return false
}

// PeriodUsage is a limit in one period, with its usage.
type PeriodUsage struct {
	Limit   *offerterms.Limit
	Usage   shard.Take
	Counter shard.MeterView
}

// ReservedUsage is a limit that the session reserved in an earlier period.
type ReservedUsage struct {
	At        int // index in the code's limits
	Then, Now PeriodUsage
	Amount    int64 // amount reserved
}

// choosePeriods counts the code in the reserved period if the reservation covers its cost.
func (p *Verdict) choosePeriods() {
	for i := range p.Reserved {
		k := &p.Reserved[i]
		c := &k.Now
		if k.Then.Usage.Cost(&p.Use) <= k.Amount {
			c = &k.Then
		}
		p.Limits[k.At], p.Usages[k.At], p.Counters[k.At] = c.Limit, c.Usage, c.Counter
	}
}
