package rehearsal

import (
	"cmp"
	"math"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Stock is the course of the sale's tightest limit.
type Stock struct {
	// Owner is the name of the campaign or tier with that limit, and Measure what it counts, such as units.
	Owner   string `json:"owner"`
	Measure string `json:"measure"`
	IsMoney bool   `json:"is_money"`

	Initial int64 `json:"initial"`
	Left    int64 `json:"left"`
	// Reserved is the part of Left that abandoned quotes held when the last shopper had come.
	Reserved int64 `json:"reserved"`
	// SoldOutAt is in seconds since the start, if too little was left for the smallest order.
	SoldOutAt wire.Opt[float64] `json:"sold_out_seconds,omitzero"`

	// Limits counts all limits on the sale as a whole, and SoldOut those that ran out.
	Limits  int `json:"limits"`
	SoldOut int `json:"sold_out_limits"`

	// Unsold and Available have the stock at the end of each step, with and without what is reserved.
	Unsold    []int64 `json:"unsold"`
	Available []int64 `json:"available"`
}

// consumption is what the paid orders took from a limit.
type consumption struct {
	total, smallest int64
	last            time.Duration
}

func (u consumption) exhausts(l *limit) bool { return u.total > 0 && l.left-u.total < u.smallest }

// eachCharge passes what the visits with an outcome count toward each limit on the sale as a whole.
func (c *Crowd) eachCharge(outcome Outcome, yield func(l *limit, visit *Visit, amount int64)) {
	counted := map[counter]bool{}

	for shopper := range c.Visits {
		visit := &c.Visits[shopper]
		if visit.Outcome != outcome {
			continue
		}

		for _, used := range visit.uses {
			if c.codeStock != nil {
				yield(c.codeStock, visit, c.codeStock.measure.of(visit, used))
			}

			for _, l := range c.limits[used.campaign] {
				if isShared := !l.isPerCustomer && !l.isPerCode; isShared && l.covers(used) {
					yield(l, visit, c.charge(l, shopper, used, counted))
				}
			}
		}
	}
}

// Stock returns nil if no paid order counted toward a limit on the sale as a whole. An abandoned quote reserves
// for a duration, and the course has a number of steps of a length.
func (c *Crowd) Stock(reservation, step time.Duration, steps int) *Stock {
	consumed := map[*limit]consumption{}

	var limits []*limit

	c.eachCharge(Paid, func(l *limit, visit *Visit, amount int64) {
		u, exists := consumed[l]
		if !exists {
			limits, u.smallest = append(limits, l), math.MaxInt64
		}

		consumed[l] = consumption{total: u.total + amount, smallest: min(u.smallest, max(amount, 1)), last: max(u.last, visit.At)}
	})

	if len(limits) == 0 {
		return nil
	}

	tightest, soldOut := limits[0], 0

	for _, l := range limits {
		if consumed[l].exhausts(l) {
			soldOut++
		}

		if isTighter(l, consumed[l], tightest, consumed[tightest]) {
			tightest = l
		}
	}

	stock := c.courseOf(tightest, reservation, step, steps)
	stock.Limits, stock.SoldOut = len(limits), soldOut

	if u := consumed[tightest]; u.exhausts(tightest) {
		stock.SoldOutAt = wire.Some(u.last.Seconds())
	}

	return stock
}

// isTighter reports whether a ran out before b or, if neither did, has a smaller share left.
func isTighter(a *limit, ofA consumption, b *limit, ofB consumption) bool {
	if ofA.exhausts(a) || ofB.exhausts(b) {
		return ofA.exhausts(a) && (!ofB.exhausts(b) || ofA.last < ofB.last)
	}

	share := func(l *limit, u consumption) float64 { return float64(u.total) / float64(cmp.Or(l.left, 1)) }

	return share(a, ofA) > share(b, ofB)
}

func (c *Crowd) courseOf(l *limit, reservation, step time.Duration, steps int) *Stock {
	// Both have the change in each step. The last element has what happens after the end.
	sold, reserved := make([]int64, steps+1), make([]int64, steps+1)

	c.eachCharge(Paid, func(charged *limit, visit *Visit, amount int64) {
		if charged == l {
			sold[min(int(visit.At/step), steps-1)] += amount
		}
	})

	c.eachCharge(Abandoned, func(charged *limit, visit *Visit, amount int64) {
		if charged == l {
			reserved[min(int(visit.At/step), steps-1)] += amount
			reserved[min(int((visit.At+reservation)/step), steps)] -= amount
		}
	})

	stock := &Stock{Owner: l.owner, Measure: string(l.measure), IsMoney: l.measure.isMoney(), Initial: l.left, Left: l.left}

	var held int64

	for i := range steps {
		stock.Left, held = stock.Left-sold[i], held+reserved[i]
		stock.Reserved = max(min(held, stock.Left), 0)

		stock.Unsold, stock.Available = append(stock.Unsold, stock.Left), append(stock.Available, stock.Left-stock.Reserved)
	}

	return stock
}
