package campaigns

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// DeleteCampaign deletes a campaign and its codes but not their redemptions. The returned job does
// the work that remains after the fences are raised.
func (svc *Service) DeleteCampaign(ctx context.Context, c core.Call, ref string) (*wire.Accepted, error) {
	return svc.deleteCampaign(ctx, c, ref, false)
}

// DeleteDraft is DeleteCampaign for a campaign that has never been launched. The
// check is atomic with the deletion.
func (svc *Service) DeleteDraft(ctx context.Context, c core.Call, ref string) (*wire.Accepted, error) {
	return svc.deleteCampaign(ctx, c, ref, true)
}

func errLaunched(c *core.Call) error {
	return core.Field(c, wire.KeyInvalidCampaignParams, "draft_only", "requires a draft, but the campaign has been launched: end or archive it instead")
}

func (svc *Service) deleteCampaign(ctx context.Context, c core.Call, ref string, draftOnly bool) (*wire.Accepted, error) {
	campaign, err := svc.findCampaignForChange(ctx, &c, ref)
	if err != nil {
		return nil, err
	}
	if draftOnly && !campaign.Draft && campaign.Ordinal != noCampaign {
		return nil, errLaunched(&c)
	}
	if err := svc.checkNoSoldCards(ctx, &c, campaign); err != nil {
		return nil, err
	}
	body := &catalog.DeleteCampaign{Project: campaign.Project, Campaign: campaign.Ordinal, DraftOnly: draftOnly,
		Job: &catalog.NewJob{Kind: wire.AsyncCampaignDelete}}
	reply, err := svc.core.ChangeCatalog(ctx, &c, core.OpDelete, struct{ Delete string }{ref}, body)
	if draftOnly && core.IsReevaluate(err) {
		return nil, errLaunched(&c)
	}
	if core.IsKey(err, wire.KeyResourceNotFound) {
		return nil, core.Missing(&c, "campaign", ref)
	}
	if err != nil {
		return nil, err
	}
	if err := svc.core.RaiseFence(ctx, &c, reply.Fence); err != nil {
		return nil, err
	}
	if err := svc.finishCampaignDelete(ctx, &c, reply.Job); err != nil {
		svc.core.KickFences() // the job will be resumed
	}
	return &wire.Accepted{AsyncActionID: reply.JobID}, nil
}

// checkNoSoldCards rejects deleting a campaign whose gift cards hold money or are on sale, unless the call is
// forced. Those on sale count because a paid order gets its cards later.
func (svc *Service) checkNoSoldCards(ctx context.Context, c *core.Call, campaign *catalog.Campaign) error {
	if c.Force || campaign.Draft || campaign.Voucher.Type != wire.VoucherGift {
		return nil
	}

	balances, err := svc.vouchers.BalancesOf(ctx, c, campaign)
	if err != nil {
		return err
	}

	if err := balances.CheckForfeit(c, false); err != nil {
		return err
	}

	product, _, err := svc.ProductOfCard(ctx, campaign, 0)
	if err != nil {
		return domain.ViewError(c, err)
	}

	if product != "" {
		return core.FailWith(c, wire.KeyVoucherInUse, messages.CampaignSellsCards, product)
	}

	return nil
}

// finishCampaignDelete propagates a deletion to every shard and finishes its job. It is repeated after a
// crash.
func (svc *Service) finishCampaignDelete(ctx context.Context, c *core.Call, ordinal uint32) error {
	job := svc.core.Catalog.View().Job(ordinal)
	if job == nil || job.Status.Finished() {
		return nil
	}
	campaign := svc.core.Catalog.View().Campaign(job.Campaign)
	if err := svc.vouchers.AuditForfeitedBalances(ctx, c, job, campaign); err != nil {
		return err
	}
	var codes int64
	for _, g := range svc.core.Shards {
		if err := svc.core.RegisterCampaign(ctx, c, g, campaign); err != nil {
			return err
		}
		if err := svc.redemption.ReleaseReserved(ctx, c, g, campaign.Ordinal, 0, journal.NoCode); err != nil {
			return err
		}
		info, _ := g.State.Campaign(campaign.Ordinal)
		codes += info.Codes
	}
	_, err := svc.core.Change(ctx, catalog.Header{NotAfter: svc.core.NotAfter()},
		&catalog.JobFinish{Project: job.Project, Job: ordinal, Status: catalog.JobDone, Total: codes, Created: codes})
	if err != nil {
		return core.CatalogError(c, err)
	}
	return nil
}

func (svc *Service) ResumeCampaignDeletes(ctx context.Context) {
	for _, j := range svc.core.Catalog.View().ActiveJobs() {
		if j.Kind != wire.AsyncCampaignDelete {
			continue
		}
		if err := svc.finishCampaignDelete(ctx, &core.Call{}, j.Ordinal); err != nil && !errors.Is(err, context.Canceled) {
			svc.core.Log.Warn("campaign not ended yet", "job", j.ID, "error", err)
		}
	}
}
