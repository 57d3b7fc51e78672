package cli

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type campaignCmds struct {
	Show campaignCmd    `cmd:"" default:"withargs" help:"Show a campaign's terms and limit usage."`
	Set  campaignSetCmd `cmd:"" help:"Update a campaign's limits, discount, dates or metadata, or enable or disable it."`
}

type campaignSetCmd struct {
	connection
	Campaign string `arg:"" help:"Campaign name or ID."`
	terms
}

// Run sends only the changed fields.
func (c *campaignSetCmd) Run(a *app) error {
	if c.isEmpty() {
		return c.noChangeError()
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	req, voucher := &wire.CampaignUpdate{}, wire.CampaignVoucher{}
	limits, err := c.limits()
	if err == nil {
		voucher.Discount, err = c.discount()
	}
	if err == nil {
		zone := func() (string, error) { return zoneOfCampaign(a.ctx, cl, c.Campaign) }
		req.StartDate, req.ExpirationDate, err = c.dates(zone)
	}
	var active wire.Opt[bool]
	if err == nil {
		active, err = c.active()
	}
	if err != nil {
		return err
	}
	voucher.Redemption.Quantity, voucher.Redemption.PerCustomer = limits.Quantity, limits.PerCustomer
	if voucher.Discount != nil || !voucher.Redemption.IsZero() {
		now, err := cl.Campaign(a.ctx, c.Campaign)
		if err != nil {
			return err
		}
		if now.Voucher != nil {
			voucher.Type = now.Voucher.Type
		}
		req.Voucher = &voucher
	}
	if len(c.Metadata) > 0 {
		req.Metadata = wire.Some(metadataOf(c.Metadata))
	}
	out, err := c.change(a.ctx, cl, req, active)
	if err != nil {
		return err
	}
	project, err := cl.Project(a.ctx)
	if err != nil {
		return err
	}
	return a.show(out, func(t *table) {
		showCampaign(t, out, project.Currency)
		if out.VouchersCount > 0 {
			t.field("Notice", c.overrideNotice())
		}
	})
}

// change updates the terms before enabling or disabling, so a newly enabled campaign never has the
// old terms.
func (c *campaignSetCmd) change(ctx context.Context, cl *client.Client, req *wire.CampaignUpdate, active wire.Opt[bool]) (out *wire.Campaign, err error) {
	var notices []string
	if rest := c.terms; active.Set {
		if rest.Active = ""; !rest.isEmpty() {
			if out, err = cl.UpdateCampaign(ctx, c.Campaign, req); err != nil {
				return nil, err
			}
			notices = out.Notices
		}
		turn := cl.DisableCampaign
		if active.Value {
			turn = cl.EnableCampaign
		}
		if out, err = turn(ctx, c.Campaign); err == nil {
			out.Notices = append(notices, out.Notices...)
		}
		return out, err
	}
	return cl.UpdateCampaign(ctx, c.Campaign, req)
}

// overrideNotice describes the codes that override the change, or returns "".
func (c *terms) overrideNotice() string {
	var with []string
	if c.Limit+c.PerCustomer != "" {
		with = append(with, "their own limit")
	}
	if c.Percent != "" || c.Amount != nil {
		with = append(with, "their own discount")
	}
	if c.From != "" {
		with = append(with, "a later start")
	}
	if c.Until != "" {
		with = append(with, "an earlier expiration")
	}
	if with == nil {
		return ""
	}
	return "Codes with " + strings.Join(with, " or ") + " keep it."
}
