package rehearsal

import (
	"cmp"
	"context"
	"strconv"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// Reporter receives each violation.
type Reporter func(format string, args ...any)

// counter is the usage of a limit, by the customer and code that it applies to.
type counter struct {
	limit    *limit
	customer string
	code     int
}

// Audit checks the paid visits against the limits as they were before the sale, and against the server's counters
// and points. The server's background work must have caught up. paidOrders has the source IDs of their orders.
func (c *Crowd) Audit(ctx context.Context, api *client.Client, paidOrders map[string]bool, report Reporter) error {
	c.auditLimits(report)
	c.auditCodes(report)

	if err := c.auditCounters(ctx, api, report); err != nil {
		return err
	}

	return c.auditPoints(ctx, api, paidOrders, report)
}

func (c *Crowd) customerOf(shopper int) string {
	return cmp.Or(c.holderOf(shopper), string(c.appendPerson(nil, shopper)))
}

func (c *Crowd) eachPaidUse(yield func(shopper int, used use)) {
	for shopper := range c.Visits {
		if visit := &c.Visits[shopper]; visit.Outcome == Paid {
			for _, used := range visit.uses {
				yield(shopper, used)
			}
		}
	}
}

// charge returns what a use counts toward a limit. counted remembers the customers who have been counted. The
// holder of a code may have been counted before the rehearsal.
func (c *Crowd) charge(l *limit, shopper int, used use, counted map[counter]bool) int64 {
	if l.measure != inCustomers {
		return l.measure.of(&c.Visits[shopper], used)
	}

	key := counter{limit: l, customer: c.customerOf(shopper)}
	if counted[key] || c.holderOf(shopper) != "" {
		return 0
	}

	counted[key] = true

	return 1
}

func (c *Crowd) auditLimits(report Reporter) {
	usage, counted := map[counter]int64{}, map[counter]bool{}

	var exceeded []counter

	c.eachPaidUse(func(shopper int, used use) {
		for _, l := range c.limits[used.campaign] {
			// A limit on order value may count it before or after other offers.
			if !l.covers(used) || l.resets || l.measure == inOrders {
				continue
			}

			key := counter{limit: l}
			if l.isPerCustomer {
				key.customer = c.customerOf(shopper)
			}
			if l.isPerCode {
				key.code = c.codeOf(shopper)
			}

			before := usage[key]
			usage[key] += c.charge(l, shopper, used, counted)

			if before <= l.left && usage[key] > l.left {
				exceeded = append(exceeded, key)
			}
		}
	})

	for _, key := range exceeded {
		l, buyer := key.limit, cmp.Or(key.customer, "the shoppers")
		report("oversold: %s gave %s %s, of %s (%s)", l.owner, buyer, c.format(l.measure, usage[key]), c.format(l.measure, l.left), l.measure)
	}
}

func (c *Crowd) format(m measure, amount int64) string {
	if m.isMoney() {
		return wire.Money(amount, c.Currency)
	}

	return strconv.FormatInt(amount, 10)
}

func (c *Crowd) auditCodes(report Reporter) {
	if len(c.codes) == 0 {
		return
	}

	uses, spent := make([]int64, len(c.codes)), make([]int64, len(c.codes))
	byCustomer := map[counter]int64{}

	c.eachPaidUse(func(shopper int, used use) {
		i := c.codeOf(shopper)
		uses[i]++
		spent[i] += used.gift

		if most := c.codes[i].usesPerCustomer; most != unlimited {
			key := counter{customer: c.customerOf(shopper), code: i}

			if byCustomer[key]++; byCustomer[key] == most+1 {
				report("oversold: %s used the code %s more than %d times", key.customer, c.codes[i].text, most)
			}
		}
	})

	for i, one := range c.codes {
		if one.uses != unlimited && uses[i] > one.uses {
			report("oversold: the code %s was used %d times, and had %d uses left", one.text, uses[i], one.uses)
		}

		if one.balance != unlimited && spent[i] > one.balance {
			report("oversold: the card %s paid %s, and had %s left", one.text, c.format(inGifts, spent[i]), c.format(inGifts, one.balance))
		}
	}
}

// auditCounters requires the server to have counted exactly what the shoppers were given.
func (c *Crowd) auditCounters(ctx context.Context, api *client.Client, report Reporter) error {
	after, err := c.readSummaries(ctx, api)
	if err != nil {
		return err
	}

	given := make([]struct{ uses, discounts, gifts int64 }, len(c.campaigns))

	c.eachPaidUse(func(_ int, used use) {
		sum := &given[used.campaign]
		sum.uses, sum.discounts, sum.gifts = sum.uses+1, sum.discounts+used.discount, sum.gifts+used.gift
	})

	for i, campaign := range c.campaigns {
		compare := func(m measure, counted, paid int64) {
			if counted != paid {
				report("%s counts %s, and the paid quotes have %s (%s)", campaign.Name, c.format(m, counted), c.format(m, paid), m)
			}
		}

		was, now := c.before[i].Redemptions, after[i].Redemptions
		compare(inUses, now.Succeeded-was.Succeeded, given[i].uses)
		compare(inDiscounts, now.DiscountAmount-was.DiscountAmount, given[i].discounts)
		compare(inGifts, now.GiftAmount-was.GiftAmount, given[i].gifts)

		for k, usage := range after[i].Limits {
			hasGrown := k >= len(c.before[i].Limits) || usage.Used > c.before[i].Limits[k].Used

			if l := newLimit(campaign.Name, "", usage.CampaignLimit); l != nil && hasGrown && usage.Used > l.left {
				report("oversold: %s counts %s, of %s (%s)", l.owner, c.format(l.measure, usage.Used), c.format(l.measure, l.left), l.measure)
			}
		}
	}

	return nil
}
