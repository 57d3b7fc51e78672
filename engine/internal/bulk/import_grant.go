package bulk

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/wire"
)

// authorizeImport rejects a file that creates cards, or campaigns that grant money or points, unless the
// caller may change balances. It covers dry runs, so that the preview has the same outcome.
func (b *Bulk) authorizeImport(ctx context.Context, c *core.Call, i *fileImport) error {
	if domain.CanGrantValue(c) {
		return nil
	}

	plan := b.campaignsOf(c, i)
	for n := range plan.create {
		if err := b.campaigns.AuthorizeCatalogGrant(c, &plan.create[n]); err != nil {
			return err
		}
	}

	v, hasCards := b.core.Catalog.View(), i.found != nil && domain.IsCardCampaign(i.found)

	for _, target := range plan.shown {
		m, exists := v.CampaignByID(c.Caller.Project, target.ID)
		hasCards = hasCards || exists && domain.IsCardCampaign(m)
	}

	if hasCards || len(i.Report.Refused) > 0 { // a refused file may be unreadable, and creates nothing
		return vouchers.AuthorizeCardIssue(c, hasCards)
	}

	err := b.Jobs.Runner.EachCode(ctx, i.put.Spool, &i.Params, func(row *wire.VoucherImport) {
		hasCards = hasCards || createsCard(row)
	})
	if err != nil {
		return core.AsWire(c, err)
	}

	return vouchers.AuthorizeCardIssue(c, hasCards)
}

func createsCard(row *wire.VoucherImport) bool {
	return row.Gift != nil || row.LoyaltyCard != nil || row.Type == wire.VoucherGift || row.Type == wire.VoucherLoyalty
}
