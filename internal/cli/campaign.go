package cli

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

type campaignCmd struct {
	connection
	Campaign string `arg:"" help:"Campaign name or ID."`
}

type campaignState struct {
	Campaign *wire.Campaign        `json:"campaign"`
	Summary  *wire.CampaignSummary `json:"summary"`
}

func (c *campaignCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	var out campaignState
	if out.Campaign, err = cl.Campaign(a.ctx, c.Campaign); err != nil {
		return err
	}
	if out.Summary, err = cl.CampaignSummary(a.ctx, out.Campaign.ID); err != nil {
		return err
	}
	project, err := cl.Project(a.ctx)
	if err != nil {
		return err
	}
	return a.show(out, func(t *table) {
		showCampaign(t, out.Campaign, project.Currency)
		t.field("Codes", out.Summary.Vouchers.Total)
		t.field("Redeemed", out.Summary.Redemptions.Succeeded-out.Summary.Redemptions.RolledBack)
		for i := range out.Summary.Limits {
			l := &out.Summary.Limits[i]
			t.field("Used", limitText(&l.CampaignLimit, wire.Some(l.Used), project.Currency))
		}
	})
}

// showCampaign prints a campaign. Budgets are in currency, the project's.
func showCampaign(t *table, m *wire.Campaign, currency string) {
	t.field("Campaign", m.Name)
	t.field("State", cmp.Or(inactiveReason(m), "enabled"))
	if v := m.Voucher; v != nil {
		t.field("Type", v.Type)
		if v.Discount != nil {
			t.field("Discount", discountText(v.Discount, cmp.Or(v.Discount.Currency, currency)))
		}
		t.field("Each code", usesText(v.Redemption.Quantity, v.Redemption.PerCustomer))
	}
	for i := range m.Limits {
		t.field("Limit", limitText(&m.Limits[i], wire.Opt[int64]{}, currency))
	}
	t.field("Starts", m.StartDate)
	t.field("Expires", m.ExpirationDate)
	if len(m.Metadata) > 0 {
		t.field("Metadata", string(m.Metadata))
	}
	t.field("Id", m.ID)
	for _, notice := range m.Notices {
		t.field("Notice", notice)
	}
}

// limitText formats a limit with its usage, if known: "7.50 USD of 50.00 USD off orders,
// per_campaign a day".
func limitText(l *wire.CampaignLimit, used wire.Opt[int64], currency string) string {
	amount := func(n int64) string { return formatMoney(n, currency) }
	count := func(n int64) string { return strconv.FormatInt(n, 10) }
	limit, format, label := l.DiscountAmount, amount, "off orders"
	switch {
	case l.Redemptions.Set:
		limit, format, label = l.Redemptions, count, "redemptions"
	case l.Units.Set:
		limit, format, label = l.Units, count, "units"
	case l.Customers.Set:
		limit, format, label = l.Customers, count, "customers"
	case l.DurationInMonths.Set:
		limit, format, label = l.DurationInMonths, count, "months from the first use"
	case l.GiftAmount.Set:
		limit, label = l.GiftAmount, "from gift cards"
	case l.OrderAmount.Set:
		limit, label = l.OrderAmount, "of orders"
	}
	text := format(limit.Or(0)) + " " + label + ", " + strings.TrimSpace(l.Scope+" "+l.Identifier)
	if l.Period != "" {
		text += " a " + l.Period
	}
	if n, ok := used.Get(); ok {
		text = format(n) + " of " + text
	}
	return text
}
