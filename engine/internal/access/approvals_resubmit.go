package access

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// One user may request to edit a campaign, to edit its tiers and to start it. Approving one of these
// makes the others stale. They are resubmitted as new requests, so that an approver viewing an old one
// cannot approve an unseen change.

// companionsOf returns the pending requests to resubmit once the approved one is applied.
func (p *Service) companionsOf(project uint32, released *approvalRequest) (all []*approvalRequest) {
	if !editsCampaign(released) {
		return nil
	}
	p.eachRequest(project, func(d *catalog.Document, other *approvalRequest) {
		if other.Status == wire.RequestWaiting && other.Requester == released.Requester && editsCampaign(other) && other.complements(released) &&
			other.Need.Campaign == released.Need.Campaign && other.Need.Version == released.Need.Version {
			c := core.SystemCall(project)

			whole, err := p.withWholeCall(&c, d, other)
			if err != nil {
				p.core.Log.Info("cannot resubmit an approval request", "request", d.ID, "error", err)
				return
			}

			all = append(all, whole)
		}
	})
	return all
}

// complements reports whether two requests for one campaign change different things.
func (r *approvalRequest) complements(other *approvalRequest) bool {
	const tierParam = "promotionTierId"
	const addTier = "POST /v1/promotions/{campaignId}/tiers"

	addsTier := r.Call.Route == addTier || other.Call.Route == addTier
	tiersDiffer := addsTier || r.Call.Params[tierParam] != other.Call.Params[tierParam]

	return tiersDiffer || r.Need.EnablesCampaign() != other.Need.EnablesCampaign()
}

func editsCampaign(body *approvalRequest) bool {
	return body.Need.Campaign != 0 && body.Need.Kind != wire.RequestFile && body.Call != nil &&
		!slices.ContainsFunc(body.Need.Changes, func(c wire.RequestChange) bool { return c.Field == "job" || c.Field == "conditions" })
}

// resubmit resubmits companions against the current campaign. On failure they remain visibly stale.
func (p *Service) resubmit(ctx context.Context, project uint32, done *approvalRequest, companions []*approvalRequest) {
	for _, old := range companions {
		v := p.core.Catalog.View()
		if done.Status != wire.RequestDone || p.campaigns.VersionOf(v, v.Campaign(old.Need.Campaign)) == old.Need.Version {
			return
		}
		c := core.SystemCall(project)
		c.Key, c.Ask = old.Call.Key, &core.Ask{Reason: old.Reason, Again: old.Call.Repeat}
		_, err := p.replayAsRequester(ctx, &c, old) // fails on the version mismatch, but records the new pending change
		if need := core.PendingChangeOf(&c); need != nil && need.Kind != "" {
			core.CallerState(&c.Caller).Approval = nil
			_, err = p.addRequest(ctx, &c, &approvalRequest{Need: *need, Reason: old.Reason, Call: old.Call})
		}
		if err != nil {
			p.core.Log.Info("failed to resubmit an outdated approval request", "campaign", old.Need.About.ID, "error", err)
		}
	}
}
