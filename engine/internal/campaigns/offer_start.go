package campaigns

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// The rules and sets of an offer that does not run can be edited without approval. The approver of a
// change that starts it must therefore see all of it.

// isRunningOrScheduled reports whether the offer can apply, now or later, without another edit.
func (o *offer) isRunningOrScheduled(now int64) bool {
	hasPassed := func(end int64) bool { return end != 0 && end <= now }
	canApply := func(tier offerTier) bool { return !tier.body.Off && !hasPassed(tier.body.End) }

	if !o.campaign.Active || hasPassed(o.campaign.End) {
		return false
	}

	return !offerterms.IsPromotion(o.campaign) || slices.ContainsFunc(o.tiers, canApply)
}

// starts reports whether a change takes an offer from neither running nor scheduled to either. before
// is nil for a new offer.
func (svc *Service) starts(before, after *offer) bool {
	now := svc.timeOf(after.view)
	wasRunning := before != nil && before.isRunningOrScheduled(now)

	return !wasRunning && after.isRunningOrScheduled(now)
}

// timeOf allows for an idle catalog, whose replicated time lags behind the clock.
func (svc *Service) timeOf(v catalog.View) int64 { return max(v.Time(), svc.core.Clock.UnixMilli()) }

// describeStart describes the offer that a change starts. It returns nil for any other change.
func (svc *Service) describeStart(before, after *offer) []wire.RequestChange {
	if !svc.starts(before, after) {
		return nil
	}

	return svc.describeOffer(after)
}

// describeOffer lists the campaign's fields, followed by its tiers, rules and sets.
func (svc *Service) describeOffer(o *offer) []wire.RequestChange {
	campaign := shownPart{}
	for name, value := range svc.campaignFields(o.view, o.campaign) {
		campaign.put(name, value)
	}

	return slices.Insert(svc.offerTerms(o), 0, vouchers.ChangeTo(core.StartingCampaign, []shownPart{campaign}))
}
