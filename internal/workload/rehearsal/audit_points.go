package rehearsal

import (
	"context"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// program is a loyalty program before the rehearsal.
type program struct {
	id, name string
	issued   int64
	newest   string // the ID of its last transaction, if any
}

func (c *Crowd) readPrograms(ctx context.Context, api *client.Client, _ Config) error {
	read := func(page client.Page) (*wire.List[wire.Campaign], error) { return api.LoyaltyPrograms(ctx, page) }

	for found, err := range client.Each(client.Page{Limit: pageSize}, read) {
		if err != nil {
			return fmt.Errorf("list the loyalty programs: %w", err)
		}

		summary, err := api.CampaignSummary(ctx, found.ID)
		if err != nil {
			return err
		}

		last, err := api.CampaignTransactions(ctx, found.ID, client.Page{Limit: 1})
		if err != nil {
			return err
		}

		p := program{id: found.ID, name: found.Name, issued: summary.Loyalty.Issued}
		if len(last.Data) > 0 {
			p.newest = last.Data[0].ID
		}

		c.programs = append(c.programs, p)
	}

	return nil
}

// auditPoints requires that only paid orders have earned points, once for each rule, and that each program
// counts them. It sets c.Points.
func (c *Crowd) auditPoints(ctx context.Context, api *client.Client, paidOrders map[string]bool, report Reporter) error {
	for _, p := range c.programs {
		earned, err := c.auditAccruals(ctx, api, p, paidOrders, report)
		if err != nil {
			return fmt.Errorf("list the points of %s: %w", p.name, err)
		}

		summary, err := api.CampaignSummary(ctx, p.id)
		if err != nil {
			return err
		}

		points := summary.Loyalty
		c.Points += earned

		// Other rules, such as a bonus for joining, may issue more.
		if issued := points.Issued - p.issued; issued < earned {
			report("%s counts %d new points, and the orders have earned %d", p.name, issued, earned)
		}

		if want := points.Issued - points.Spent - points.Removed; points.Outstanding != want {
			report("the cards of %s have %d points, and its totals leave %d", p.name, points.Outstanding, want)
		}
	}

	return nil
}

func (c *Crowd) auditAccruals(ctx context.Context, api *client.Client, p program, paidOrders map[string]bool, report Reporter) (earned int64, _ error) {
	type accrual struct{ order, rule, card string }

	seen := map[accrual]bool{}
	read := func(page client.Page) (*wire.List[wire.Transaction], error) {
		return api.CampaignTransactions(ctx, p.id, page)
	}

	for t, err := range client.Each(client.Page{Limit: pageSize}, read) {
		if err != nil || t.ID == p.newest {
			return earned, err
		}

		if t.Type != wire.PointsAccrual || t.Details.Order == nil || !strings.HasPrefix(string(t.Details.Order.SourceID), c.prefix) {
			continue
		}

		key := accrual{order: string(t.Details.Order.SourceID), card: t.VoucherID}
		if rule := t.Details.EarningRule; rule != nil {
			key.rule = rule.ID
		}

		switch {
		case !paidOrders[key.order]:
			report("order %s was not paid, and has earned points of %s", key.order, p.name)
		case seen[key]:
			report("order %s has earned points of %s twice", key.order, p.name)
		}

		seen[key] = true
		earned += t.Details.Balance.Points.Value
	}

	return earned, nil
}
