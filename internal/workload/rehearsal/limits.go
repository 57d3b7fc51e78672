package rehearsal

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// measure is what a limit counts. Its value is its name in reports.
type measure string

const (
	inUses      measure = "uses"
	inUnits     measure = "units"
	inDiscounts measure = "budget"
	inGifts     measure = "card balance"
	inOrders    measure = "order value"
	inCustomers measure = "customers"
)

func (m measure) isMoney() bool { return m == inDiscounts || m == inGifts || m == inOrders }

// of returns what a use counts. A customer counts once, which the caller ensures.
func (m measure) of(visit *Visit, used use) int64 {
	switch m {
	case inUnits:
		return used.units
	case inDiscounts:
		return used.discount
	case inGifts:
		return used.gift
	case inOrders:
		return visit.amount
	}

	return 1
}

// limit is a bound on a campaign, or on one of its tiers.
type limit struct {
	owner   string // the name of either
	tier    string // its ID; empty for the whole campaign
	measure measure

	isPerCustomer, isPerCode bool
	// resets is set if the limit has a period. A rehearsal may span two of them, so only the server can check it.
	resets bool
	// left is what was left before the rehearsal. If the server does not report that, it is the whole limit.
	left int64
}

func (l *limit) covers(used use) bool { return l.tier == "" || l.tier == used.tier }

// newLimit returns nil for a limit that no online order of a new customer can reach.
func newLimit(owner, tier string, terms wire.CampaignLimit) *limit {
	if terms.Scope == wire.ScopePerBranch {
		return nil
	}

	l := &limit{owner: owner, tier: tier, resets: terms.Period != ""}
	l.isPerCode = terms.Scope == wire.ScopePerCode || terms.Scope == wire.ScopePerCustomerPerCode
	l.isPerCustomer = terms.Scope != wire.ScopePerCode && terms.Scope != wire.ScopePerCampaign

	for m, most := range map[measure]wire.Opt[int64]{ // order: only one is set
		inUses: terms.Redemptions, inUnits: terms.Units, inDiscounts: terms.DiscountAmount,
		inGifts: terms.GiftAmount, inOrders: terms.OrderAmount, inCustomers: terms.Customers,
	} {
		if most.Set {
			l.measure, l.left = m, most.Value
			return l
		}
	}

	return nil
}

func (c *Crowd) readLimits(ctx context.Context, api *client.Client, _ Config) (err error) {
	if c.before, err = c.readSummaries(ctx, api); err != nil {
		return err
	}

	c.limits = make([][]*limit, len(c.campaigns))

	for i, campaign := range c.campaigns {
		add := func(l *limit, used int64) {
			if l != nil {
				l.left = max(l.left-used, 0)
				c.limits[i] = append(c.limits[i], l)
			}
		}

		for _, usage := range c.before[i].Limits {
			add(newLimit(campaign.Name, "", usage.CampaignLimit), usage.Used)
		}

		all := slices.Clone(campaign.Limits)

		for _, terms := range campaign.Limits {
			if terms.Scope != wire.ScopePerCampaign {
				add(newLimit(campaign.Name, "", terms), 0)
			}
		}

		for _, tier := range campaign.tiers {
			all = append(all, tier.Limits...)

			for _, terms := range tier.Limits {
				add(newLimit(tier.Name, tier.ID, terms), 0)
			}
		}

		if err := c.addIdentifiers(all); err != nil {
			return err
		}
	}

	c.codeStock = c.stockOfCodes()

	return nil
}

func (c *Crowd) readSummaries(ctx context.Context, api *client.Client) ([]*wire.CampaignSummary, error) {
	summaries := make([]*wire.CampaignSummary, len(c.campaigns))

	return summaries, shopload.InParallel(len(summaries), func(i int) (err error) {
		if summaries[i], err = api.CampaignSummary(ctx, c.campaigns[i].ID); err != nil {
			return fmt.Errorf("read the summary of %s: %w", c.campaigns[i].Name, err)
		}

		return nil
	})
}

func (c *Crowd) addIdentifiers(limits []wire.CampaignLimit) error {
	for _, terms := range limits {
		name, err := json.Marshal(terms.Identifier)
		if err != nil {
			return err
		}

		if terms.Identifier != "" && !slices.Contains(c.identifiers, string(name)) {
			c.identifiers = append(c.identifiers, string(name))
		}
	}

	return nil
}

// stockOfCodes returns what all codes have left together, or nil if that is unlimited.
func (c *Crowd) stockOfCodes() *limit {
	if len(c.codes) == 0 {
		return nil
	}

	stock := &limit{owner: c.Name, measure: inUses}
	left := func(one code) int64 { return one.uses }

	if c.codes[0].uses == unlimited {
		stock.measure, left = inGifts, func(one code) int64 { return one.balance }
	}

	for _, one := range c.codes {
		if left(one) == unlimited {
			return nil
		}

		stock.left += left(one)
	}

	return stock
}
