package cli

import (
	"github.com/scrip-engine/scrip/wire"
)

type offersCmd struct {
	connection
	Amount   minorUnits `arg:"" help:"Cart total in minor units: 1999 is 19.99 USD."`
	Customer string     `help:"Customer source ID." placeholder:"ID"`
	Currency string     `help:"Cart currency (ISO 4217). Defaults to the project's currency." placeholder:"CODE"`
	Limit    int64      `help:"Number of offers to show, up to 50." default:"10" placeholder:"N"`
}

// Run prints the customer's eligible offers, best first.
func (c *offersCmd) Run(a *app) error {
	req := &wire.QualificationRequest{Cart: wire.ValidateRequest{Order: &wire.Order{Amount: wire.Some(int64(c.Amount)), Currency: c.Currency}}}
	if c.Customer != "" {
		req.Cart.Customer = &wire.Customer{SourceID: c.Customer}
	}
	req.Options.Limit = wire.Some(c.Limit)
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	resp, err := cl.Qualify(a.ctx, req)
	if err != nil {
		return err
	}
	return a.show(resp, func(t *table) { showOffers(t, resp) })
}

func showOffers(t *table, q *wire.Qualification) {
	t.row("OFF", "OFFER", "KIND", "ID")
	for i := range q.Redeemables.Data {
		offer := &q.Redeemables.Data[i]
		off := ""
		if offer.Order != nil {
			off = formatMoney(offer.Order.TotalAppliedDiscountAmount, offer.Order.Currency)
		}
		name := offer.Name
		if name == "" {
			name = offer.CampaignName
		}
		t.row(off, name, offer.Object, offer.ID)
	}
	if left := q.Redeemables.Total - int64(len(q.Redeemables.Data)); left > 0 {
		t.row("…", "and more; see --limit")
	}
	if len(q.Near) == 0 {
		return
	}
	t.blank()
	t.row("NEEDS", "OFFER", "KIND", "ID")
	for i := range q.Near {
		offer := &q.Near[i]
		t.row(offer.Message, offer.Name, offer.Object, offer.ID)
	}
}
