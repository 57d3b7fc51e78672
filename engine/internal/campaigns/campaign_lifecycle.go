package campaigns

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// StateOf returns a campaign's state at the given time.
func StateOf(m *catalog.Campaign, now int64) string {
	outline := lists.Outline{Active: m.Active, Draft: m.Draft, Start: m.Start, End: m.End}

	return outline.State(now)
}

// patchLifecycle adds renaming, ending, archiving and availability to body, which must
// already contain the requested dates.
func (svc *Service) patchLifecycle(c *core.Call, m *catalog.Campaign, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) error {
	if m.Ordinal == noCampaign {
		return nil
	}
	if err := svc.patchName(c, m, req.Name, body); err != nil {
		return err
	}
	if req.SourceID.Value != m.SourceID {
		body.SourceID = domain.PatchOf(req.SourceID)
	}
	if err := checkInStore(c, m.CampaignType, req.InStore); err != nil {
		return err
	}
	body.InStore = patchFlag(m.InStore, req.InStore)
	body.Sale = patchFlag(m.Sale, req.Sale)
	if err := patchAutomatic(c, m, req.Automatic, body); err != nil {
		return err
	}
	if err := svc.patchJoinBy(c, m, req.JoinBy, body); err != nil {
		return err
	}
	now := svc.core.Clock.UnixMilli()
	if after := body.On(m); svc.endsNow(m, req, now) && StateOf(after, now) != wire.StateEnded {
		if after.Draft || after.Start >= now {
			return core.Field(c, wire.KeyInvalidCampaignParams, "end_now", "requires a campaign that has started: pause or delete it instead")
		}
		body.End = catalog.Set(now)
	}
	body.KeepsCards = m.Voucher.Type == wire.VoucherGift && body.On(m).EndsSoonerThan(m) && !m.Draft && svc.domain.CountCodes(m) > 0
	switch state := StateOf(body.On(m), now); {
	case state == wire.StateEnded || state == wire.StatePaused:
		body.Archived = patchFlag(m.Archived, req.Archived)
	case m.Archived: // a later end date reopens the campaign
		body.Archived = catalog.Set(false)
	case req.Archived.Or(false):
		return core.Field(c, wire.KeyInvalidCampaignParams, "archived", "requires a campaign that has ended or is paused")
	}
	return nil
}

// endsNow also covers archiving a promotion whose tiers have all ended, so that a new tier cannot run unseen.
func (svc *Service) endsNow(m *catalog.Campaign, req *wire.CampaignUpdate, now int64) bool {
	archivesRunning := req.Archived.Or(false) && StateOf(m, now) == wire.StateRunning

	return req.EndNow || archivesRunning && !svc.core.Catalog.View().At(now).IsLive(m)
}

// patchName rejects a new name during an import, whose rows refer to campaigns by name.
func (svc *Service) patchName(c *core.Call, m *catalog.Campaign, name string, body *catalog.UpdateCampaign) error {
	if name == "" || name == m.Name {
		return nil
	}
	importing := slices.ContainsFunc(svc.core.Catalog.View().ActiveJobs(), func(j *catalog.Job) bool {
		return j.Project == m.Project && (j.Kind == wire.AsyncVoucherImport || j.Kind == wire.AsyncCampaignImport && j.Campaign == m.Ordinal)
	})
	if importing && !svc.isEmptyDraft(m) {
		return core.Field(c, wire.KeyNotSupported, "name", "cannot be changed while codes are being imported: retry when the import has finished")
	}
	body.Name = catalog.Set(name)
	return checkCampaignName(c, name)
}

func checkInStore(c *core.Call, campaignType string, inStore wire.Opt[bool]) error {
	if inStore.Or(false) && campaignType != wire.CampaignPromotion {
		return core.Field(c, wire.KeyInvalidCampaignParams, "in_store", "is only allowed in campaigns of type "+wire.CampaignPromotion)
	}
	return nil
}

// patchFlag leaves an unchanged flag out of the command.
func patchFlag(current bool, requested wire.Opt[bool]) catalog.Patch[bool] {
	if !requested.Set || requested.Or(false) == current {
		return catalog.Patch[bool]{}
	}
	return catalog.Set(!current)
}
