package cli

import (
	"cmp"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// campaignsCmd is not part of campaignCmds, where `scrip campaign list` shows a campaign of that name.
type campaignsCmd struct {
	Ls     campaignListCmd   `cmd:"" default:"withargs" aliases:"list" help:"List campaigns, newest first."`
	Create campaignCreateCmd `cmd:"" help:"Create a campaign."`
}

type campaignListCmd struct {
	connection
	Search string `help:"List only campaigns that match this text." placeholder:"TEXT"`
}

func (c *campaignListCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()

	all := []wire.Campaign{}
	query := client.CampaignQuery{Page: client.Page{Limit: 100, Order: "-created_at", Search: c.Search}}
	for more := true; more; {
		page, err := cl.Campaigns(a.ctx, query)
		if err != nil {
			return err
		}

		all = append(all, page.Data...)
		more, query.Cursor = page.HasMore, page.NextCursor
	}

	return a.show(all, func(t *table) {
		t.row("NAME", "TYPE", "STATE", "CODES", "ID")
		for i := range all {
			m := &all[i]
			t.row(m.Name, m.CampaignType, cmp.Or(inactiveReason(m), "enabled"), m.VouchersCount, m.ID)
		}
	})
}
