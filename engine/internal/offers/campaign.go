package offers

import (
	"context"
	"encoding/json"
	"errors"
	"math"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Campaign returns a campaign by name or ID. The read is linearizable.
func (svc *Offers) Campaign(ctx context.Context, c core.Call, ref string) (*wire.Campaign, error) {
	campaign, err := svc.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.RenderCampaign(svc.core.Catalog.View(), campaign), nil
}

func (svc *Offers) FindCampaign(ctx context.Context, c *core.Call, ref, role string) (*catalog.Campaign, error) {
	if err := svc.core.Admit(ctx, c, role); err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	campaign, ok := v.CampaignByRef(c.Caller.Project, ref)
	if !ok {
		return nil, core.Missing(c, "campaign", ref)
	}
	return campaign, nil
}

// findCampaignForChange is FindCampaign for an idempotent change. If the call has a key and the campaign is
// gone, it returns a placeholder, so that the catalog can still replay the receipt (P3).
func (svc *Offers) findCampaignForChange(ctx context.Context, c *core.Call, ref string) (*catalog.Campaign, error) {
	campaign, err := svc.FindCampaign(ctx, c, ref, core.RoleUser)
	if c.Key != "" && core.IsKey(err, wire.KeyNotFound) {
		return &catalog.Campaign{Project: c.Caller.Project, Ordinal: noCampaign}, nil
	}
	return campaign, err
}

// noCampaign is an ordinal that no campaign has.
const noCampaign = math.MaxUint32

// UpdateCampaign applies a partial update. When it returns, the update is in effect on every node
// (P7).
func (svc *Offers) UpdateCampaign(ctx context.Context, c core.Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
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
		body, err := svc.compileCampaignUpdate(&c, campaign, req)
		review := svc.reviewCampaignUpdate(&c, campaign, req)
		if err == nil {
			err = review.err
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
			out.Notices = append(svc.campaignNotices(ctx, &c, campaign, reply.Ordinal, body), review.notices...)
			svc.RecentEdits.Record(&c, svc.beginCampaignEdit(campaign), out.UpdatedAt)
		}
		return out, err
	}
	return nil, core.Fail(&c, wire.KeyUnavailable, "The campaign was modified concurrently; try again")
}

// compileCampaignUpdate converts an update to a catalog command. Even on error, the command identifies the
// campaign.
func (svc *Offers) compileCampaignUpdate(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) (*catalog.UpdateCampaign, error) {
	zoned := &catalog.Campaign{TimeZone: req.TimeZone.Or(campaign.TimeZone)}
	svc.ResolveDates(ProjectOf(c, svc.core.Catalog.View()), zoned, &req.StartDate.Value, &req.ExpirationDate.Value)
	if v := req.Voucher; v != nil {
		svc.ResolveDates(ProjectOf(c, svc.core.Catalog.View()), zoned, &v.StartDate, &v.ExpirationDate)
	}
	category, err := svc.patchCategory(c, campaign.Category, req.Category, req.CategoryID)
	body := &catalog.UpdateCampaign{Project: campaign.Project, Campaign: campaign.Ordinal, Basis: campaign.Version, Dated: true,
		Description: PatchOf(req.Description), Category: PatchOf(category),
		Start: patchTimeOf(req.StartDate), End: patchTimeOf(req.ExpirationDate),
		TimeZone: PatchOf(req.TimeZone), SessionSeconds: PatchOf(req.SessionTTLMax), PublicCodes: PatchOf(req.PublicCodes)}
	if err != nil {
		return body, err
	}
	body.Type, body.AskPIN = patchUnlessEmpty(req.Type), patchUnlessEmpty(req.AskPIN)
	body.Exclusive = PatchOf(req.Exclusive)
	if body.Branches, err = svc.patchBranches(c, campaign, req.BranchIDs); err != nil {
		return body, err
	}
	if err := patchDisplayNames(c, req, body); err != nil {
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
	if req.Name != "" && req.Name != campaign.Name && campaign.Ordinal != noCampaign {
		if err := checkCampaignName(c, req.Name); err != nil {
			return body, err
		}
		body.Name = catalog.Set(req.Name)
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
	if IsPromotion(campaign) {
		if err := checkPromotionLimits(c, len(limits)); err != nil {
			return body, err
		}
	}
	body.Limits = PatchOf(wire.Opt[[]catalog.Limit]{Value: limits, Set: req.Limits.Set, Null: len(limits) == 0})
	body.JoinOnce, body.PublishedFor = PatchOf(req.JoinOnce), PatchOf(req.ActivityDurationAfterPublishing)
	body.Claimable = PatchOf(req.Claimable)
	if err := checkPublishedFor(c, req.ActivityDurationAfterPublishing.Value); err != nil {
		return body, err
	}
	if body.Schedule, err = patchSchedule(c, campaign, req); err != nil {
		return body, err
	}
	if err := svc.guardCampaign(c, campaign, req, body); err != nil {
		return body, err
	}
	body.Rules, err = svc.rulesOfUpdate(c, req)
	return body, err
}

func (svc *Offers) patchCampaignMetadata(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) error {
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
	return svc.CheckMetadata(c, schemaOfCampaign(campaign.Voucher.SharesSchema), "metadata", merged)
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

func PatchOf[T any](w wire.Opt[T]) catalog.Patch[T] {
	switch {
	case w.Set && w.Null:
		return catalog.Clear[T]()
	case w.Set:
		return catalog.Set(w.Value)
	}
	return catalog.Patch[T]{}
}

func patchUnlessEmpty(requested string) catalog.Patch[string] {
	return PatchOf(wire.Opt[string]{Value: requested, Set: requested != ""})
}

func patchTimeOf(w wire.Opt[wire.Time]) catalog.Patch[int64] {
	return PatchOf(wire.Opt[int64]{Value: int64(w.Value), Set: w.Set, Null: w.Null})
}

// campaignChanged raises a change's fence and renders the campaign, which on a retry may have been
// deleted.
func (svc *Offers) campaignChanged(ctx context.Context, c *core.Call, ref string, reply catalog.Reply, err error) (*wire.Campaign, error) {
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
	return svc.RenderCampaign(v, v.Campaign(reply.Ordinal)), nil
}

// SetCampaignEnabled enables or disables a campaign. Once a disable returns, no node redeems its
// codes (P7).
func (svc *Offers) SetCampaignEnabled(ctx context.Context, c core.Call, ref string, on bool) (*wire.Campaign, error) {
	campaign, err := svc.findCampaignForChange(ctx, &c, ref)
	if err != nil {
		return nil, err
	}
	body := &catalog.SetCampaignEnabled{Project: campaign.Project, Campaign: campaign.Ordinal, Enabled: on}
	reply, err := svc.core.ChangeCatalog(ctx, &c, core.OpEnable, struct{ Switch string }{ref}, body)
	return svc.campaignChanged(ctx, &c, ref, reply, err)
}

// CountCodes counts the codes that a campaign has.
func (svc *Offers) CountCodes(campaign *catalog.Campaign) (n int64) {
	if campaign == nil {
		return 0
	}
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		n += info.Codes
	}
	return n
}

// IsShared reports whether a campaign has one code that all customers share.
func IsShared(c *catalog.Campaign) bool {
	return c.Type == wire.CampaignStandalone && len(c.Referral) == 0 && c.Voucher.Type == wire.VoucherDiscount && c.Voucher.Quantity != 1 && !c.Voucher.HolderOnly
}
