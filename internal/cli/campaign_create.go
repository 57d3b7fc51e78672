package cli

import (
	"errors"

	"github.com/scrip-engine/scrip/wire"
)

type campaignCreateCmd struct {
	connection
	Name string `arg:"" help:"Campaign name."`
	terms
	Balance *minorUnits `help:"Create a gift card campaign with this balance per card, in minor units." placeholder:"N" xor:"discount"`
	File    string      `help:"Read the terms from this JSON file, the body of POST /v1/campaigns." placeholder:"FILE" xor:"discount"`
	Draft   bool        `help:"Create a draft, which can be backtested but not redeemed."`
	Key     string      `help:"Idempotency key, generated if omitted. After exit code 6, retry with the same key." placeholder:"KEY"`
}

// Help is the detailed help, which kong prints after the summary.
func (c *campaignCreateCmd) Help() string {
	return "Requires --percent, --amount, --balance or --file. Add codes with scrip generate or scrip import. For example:\n\n" +
		"    scrip campaigns create autumn --percent 10 --limit 1"
}

func (c *campaignCreateCmd) Run(a *app) error {
	req, err := c.request()
	if err != nil {
		return err
	}
	if c.Draft {
		req.Draft = wire.Some(true)
	}

	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()

	project, err := cl.Project(a.ctx)
	if err != nil {
		return err
	}

	from, until, err := c.dates(func() (string, error) { return zoneOfProject(a.ctx, cl) })
	if err != nil {
		return err
	}
	req.StartDate, req.ExpirationDate = from.Or(req.StartDate), until.Or(req.ExpirationDate)

	created, err := cl.CreateCampaign(a.ctx, req, keyOption(c.Key)...)
	if err != nil {
		return err
	}

	return a.show(created, func(t *table) { showCampaign(t, created, project.Currency) })
}

// request builds the request without the date flags, which depend on the project's time zone.
func (c *campaignCreateCmd) request() (*wire.CampaignCreate, error) {
	if c.File != "" {
		if !c.isEmpty() {
			return nil, usage(errors.New("--file cannot be combined with flags for limits, dates, status or metadata: set them in the file"))
		}

		return readCampaignFile("--file", c.Name, c.File)
	}

	code, err := (&voucherCreateCmd{terms: c.terms, Balance: c.Balance}).request()
	if err != nil {
		return nil, err
	}

	return &wire.CampaignCreate{
		Name:     c.Name,
		Active:   code.Active,
		Metadata: code.Metadata,
		Voucher:  &wire.CampaignVoucher{Type: code.Type, Discount: code.Discount, Gift: code.Gift, Redemption: code.Redemption},
	}, nil
}
