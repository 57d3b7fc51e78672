package campaigns

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"math"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Campaign returns a campaign by name or ID. The read is linearizable.
func (svc *Service) Campaign(ctx context.Context, c core.Call, ref string) (*wire.Campaign, error) {
	campaign, err := svc.domain.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.render.Campaign(svc.core.Catalog.View(), campaign), nil
}

// findCampaignForChange is FindCampaign for an idempotent change. If the call has a key and the campaign is
// gone, it returns a placeholder, so that the catalog can still replay the receipt (P3).
func (svc *Service) findCampaignForChange(ctx context.Context, c *core.Call, ref string) (*catalog.Campaign, error) {
	campaign, err := svc.domain.FindCampaign(ctx, c, ref, core.RoleUser)
	if c.Key != "" && core.IsKey(err, wire.KeyNotFound) {
		return &catalog.Campaign{Project: c.Caller.Project, Ordinal: noCampaign}, nil
	}
	return campaign, err
}

// noCampaign is an ordinal that no campaign has.
const noCampaign = math.MaxUint32

// UpdateCampaign applies a partial update. When it returns, the update is in effect on every node
// (P7).
func (svc *Service) UpdateCampaign(ctx context.Context, c core.Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	plain := *req // the copy's timestamps are not part of the fingerprint
	plain.UpdatedAt, plain.CreatedAt = wire.Opt[wire.Time]{}, wire.Opt[wire.Time]{}
	requested := struct {
		Ref string
		*wire.CampaignUpdate
	}{ref, &plain}
	for range core.EditAttemptsMax {
		campaign, err := svc.findCampaignForChange(ctx, &c, ref)
		if err != nil {
			return nil, err
		}
		body, err := svc.CompileCampaignUpdate(&c, campaign, req)
		review := svc.vouchers.ReviewCampaignUpdate(&c, campaign, req)
		if err == nil {
			err = review.Err
		}
		var reply catalog.Reply
		if err != nil {
			reply, err = svc.core.ReplayOrReject(ctx, err, &c, core.OpCampaign, requested, body)
			return svc.campaignChanged(ctx, &c, ref, reply, err)
		}
		reply, err = svc.core.ChangeCatalog(ctx, &c, core.OpCampaign, requested, body)
		if core.IsReevaluate(err) {
			continue
		}
		out, err := svc.campaignChanged(ctx, &c, ref, reply, err)
		if err == nil {
			out.Notices = svc.campaignNotices(ctx, &c, campaign, reply.Ordinal, body)
			svc.domain.RecentEdits.Record(&c, svc.beginCampaignEdit(campaign), out.UpdatedAt)
		}
		return out, err
	}
	return nil, core.Fail(&c, wire.KeyUnavailable, "The campaign was modified concurrently; try again")
}

// CompileCampaignUpdate converts an update to a catalog command. Even on error, the command identifies the
// campaign.
func (svc *Service) CompileCampaignUpdate(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) (*catalog.UpdateCampaign, error) {
	zoned := &catalog.Campaign{TimeZone: req.TimeZone.Or(campaign.TimeZone)}
	svc.domain.ResolveDates(domain.ProjectOf(c, svc.core.Catalog.View()), zoned, &req.StartDate.Value, &req.ExpirationDate.Value)
	if v := req.Voucher; v != nil {
		svc.domain.ResolveDates(domain.ProjectOf(c, svc.core.Catalog.View()), zoned, &v.StartDate, &v.ExpirationDate)
	}
	category, err := svc.domain.PatchCategory(c, campaign.Category, req.Category, req.CategoryID)
	body := &catalog.UpdateCampaign{Project: campaign.Project, Campaign: campaign.Ordinal, Basis: campaign.Version, Dated: true,
		Description: domain.PatchOf(req.Description), Category: domain.PatchOf(category),
		Start: patchTimeOf(req.StartDate), End: patchTimeOf(req.ExpirationDate),
		TimeZone: domain.PatchOf(req.TimeZone), SessionSeconds: domain.PatchOf(req.SessionTTLMax), PublicCodes: domain.PatchOf(req.PublicCodes)}
	if err != nil {
		return body, err
	}
	body.Type, body.AskPIN = patchUnlessEmpty(req.Type), patchUnlessEmpty(req.AskPIN)
	body.Exclusive = domain.PatchOf(req.Exclusive)
	if req.OneCodePerOrder.Or(campaign.OneCodePerOrder) != campaign.OneCodePerOrder { // older nodes cannot decode it
		body.OneCodePerOrder = domain.PatchOf(req.OneCodePerOrder)
	}
	if body.Branches, err = svc.patchBranches(c, campaign, req.BranchIDs); err != nil {
		return body, err
	}
	if err := domain.PatchDisplayNames(c, req, body); err != nil {
		return body, err
	}
	if err := svc.patchCampaignMetadata(c, campaign, req, body); err != nil {
		return body, err
	}
	if err := checkDates(c, campaign, req); err != nil {
		return body, err
	}
	if err := svc.checkImmutableCampaign(c, campaign, req); err != nil {
		return body, err
	}
	if err := svc.patchLifecycle(c, campaign, req, body); err != nil {
		return body, err
	}
	voucher, err := patchProgram(c, campaign, req, body)
	if err == nil {
		body.Voucher, err = svc.compileVoucherPatch(c, campaign, voucher)
	}
	if err != nil {
		return body, err
	}
	limits, err := svc.compileTerms(c, campaign.Voucher.Type, &wire.CampaignTerms{
		Limits: req.Limits.Value, TimeZone: req.TimeZone.Value, SessionTTLMax: req.SessionTTLMax})
	if err != nil {
		return body, err
	}
	if offerterms.IsPromotion(campaign) {
		if err := checkPromotionLimits(c, len(limits)); err != nil {
			return body, err
		}
	}
	body.Limits = domain.PatchOf(wire.Opt[[]catalog.Limit]{Value: limits, Set: req.Limits.Set, Null: len(limits) == 0})
	body.JoinOnce, body.PublishedFor = domain.PatchOf(req.JoinOnce), domain.PatchOf(req.ActivityDurationAfterPublishing)
	body.Claimable = domain.PatchOf(req.Claimable)
	if err := checkPublishedFor(c, req.ActivityDurationAfterPublishing.Value); err != nil {
		return body, err
	}
	if body.Schedule, err = domain.PatchSchedule(c, campaign, req); err != nil {
		return body, err
	}
	if err := svc.guardCampaign(c, campaign, req, body); err != nil {
		return body, err
	}
	if err := svc.checkUpdatedBundles(c, campaign, body); err != nil {
		return body, err
	}
	if body.Rules, err = svc.rulesOfUpdate(c, req); err != nil {
		return body, err
	}
	return body, cmp.Or(svc.checkUpdatedSale(c, campaign, body), svc.checkUpdatedFollowers(c, campaign, body))
}

func (svc *Service) patchCampaignMetadata(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) error {
	if req.Metadata.Null {
		body.Metadata = catalog.Clear[json.RawMessage]()
	}
	if req.Metadata.Null || len(req.Metadata.Value) == 0 {
		return nil
	}
	body.Metadata = catalog.Set(json.RawMessage(req.Metadata.Value))
	merged := wire.Raw(campaign.Metadata).Patch(req.Metadata.Value)
	if err := core.CheckBytes(c, wire.KeyInvalidCampaignParams, "metadata", len(merged), coupon.MetadataBytesMax); err != nil {
		return err
	}
	return svc.domain.CheckMetadata(c, domain.SchemaOfCampaign(campaign.Voucher.SharesSchema), "metadata", merged)
}

func checkDates(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) error {
	start, end := campaign.Start, campaign.End
	if req.StartDate.Set {
		start = int64(req.StartDate.Value)
	}
	if req.ExpirationDate.Set {
		end = int64(req.ExpirationDate.Value)
	}
	if start != 0 && end != 0 && end <= start {
		return core.Field(c, wire.KeyInvalidCampaignParams, "expiration_date", "must be after start_date")
	}
	return checkVoucherDates(c, req.Voucher, wire.Time(start), wire.Time(end))
}

func patchUnlessEmpty(requested string) catalog.Patch[string] {
	return domain.PatchOf(wire.Opt[string]{Value: requested, Set: requested != ""})
}

func patchTimeOf(w wire.Opt[wire.Time]) catalog.Patch[int64] {
	return domain.PatchOf(wire.Opt[int64]{Value: int64(w.Value), Set: w.Set, Null: w.Null})
}

// campaignChanged raises a change's fence and renders the campaign, which on a retry may have been
// deleted.
func (svc *Service) campaignChanged(ctx context.Context, c *core.Call, ref string, reply catalog.Reply, err error) (*wire.Campaign, error) {
	var wireErr *wire.Error
	// otherwise err names the missing object
	if errors.As(err, &wireErr) && wireErr.Key == wire.KeyResourceNotFound && wireErr.ResourceID == "" {
		return nil, core.Missing(c, "campaign", ref)
	}
	if err != nil {
		return nil, err
	}
	if err := svc.core.RaiseFence(ctx, c, reply.Fence); err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	return svc.render.Campaign(v, v.Campaign(reply.Ordinal)), nil
}

// SetCampaignEnabled enables or disables a campaign. Once a disable returns, no node redeems its
// codes (P7).
func (svc *Service) SetCampaignEnabled(ctx context.Context, c core.Call, ref string, on bool) (*wire.Campaign, error) {
	campaign, err := svc.findCampaignForChange(ctx, &c, ref)
	if err != nil {
		return nil, err
	}
	body := &catalog.SetCampaignEnabled{Project: campaign.Project, Campaign: campaign.Ordinal, Enabled: on}
	reply, err := svc.core.ChangeCatalog(ctx, &c, core.OpEnable, struct{ Switch string }{ref}, body)
	return svc.campaignChanged(ctx, &c, ref, reply, err)
}

// Campaigns lists campaigns, excluding deleted ones.
func (svc *Service) Campaigns(ctx context.Context, c core.Call, q queries.CampaignQuery) (*wire.List[wire.Campaign], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	l := lists.CatalogList[catalog.Campaign, wire.Campaign]{Shape: lists.CampaignShape(), Query: catalog.Query[catalog.Campaign]{Project: p.Ordinal},
		List: v.ListCampaigns, Ordinal: func(o *catalog.Campaign) uint32 { return o.Ordinal },
		Render: func(o *catalog.Campaign) wire.Campaign { return *svc.render.Campaign(v, o) },
		Table:  svc.lists.CampaignTable(v, p.Ordinal)}
	if q.CampaignType != "" || q.ValidAfter != 0 || q.ValidBefore != 0 {
		l.Query.Match = func(m *catalog.Campaign) bool { return isSelected(m, &q) }
	}
	return lists.ListCatalog(ctx, svc.lists, &c, p, q.Page, &l)
}

func isSelected(m *catalog.Campaign, q *queries.CampaignQuery) bool {
	hasType := q.CampaignType == "" || m.CampaignType == q.CampaignType
	endsAfter := q.ValidAfter == 0 || m.End == 0 || m.End > int64(q.ValidAfter)
	startsBefore := q.ValidBefore == 0 || m.Start == 0 || m.Start < int64(q.ValidBefore)

	return hasType && endsAfter && startsBefore
}
