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
func (e *Offers) Campaign(ctx context.Context, c core.Call, ref string) (*wire.Campaign, error) {
	campaign, err := e.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return e.RenderCampaign(e.core.Catalog.View(), campaign), nil
}

func (e *Offers) FindCampaign(ctx context.Context, c *core.Call, ref, role string) (*catalog.Campaign, error) {
	if err := e.core.Admit(ctx, c, role); err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	campaign, ok := v.CampaignByRef(c.Caller.Project, ref)
	if !ok {
		return nil, core.Missing(c, "campaign", ref)
	}
	return campaign, nil
}

// findToSwitch is FindCampaign for an idempotent change. If the call has a key and the campaign is
// gone, it returns a placeholder, so that the catalog can still replay the receipt (P3).
func (e *Offers) findToSwitch(ctx context.Context, c *core.Call, ref string) (*catalog.Campaign, error) {
	campaign, err := e.FindCampaign(ctx, c, ref, core.RoleUser)
	if c.Key != "" && core.IsKey(err, wire.KeyNotFound) {
		return &catalog.Campaign{Project: c.Caller.Project, Ordinal: noCampaign}, nil
	}
	return campaign, err
}

// noCampaign is an ordinal that no campaign has.
const noCampaign = math.MaxUint32

// UpdateCampaign applies a partial update. When it returns, the update is in effect on every node
// (P7).
func (e *Offers) UpdateCampaign(ctx context.Context, c core.Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	plain := *req // the copy's timestamps are not part of the fingerprint
	plain.UpdatedAt, plain.CreatedAt = wire.Opt[wire.Time]{}, wire.Opt[wire.Time]{}
	said := struct {
		Ref string
		*wire.CampaignUpdate
	}{ref, &plain}
	for range core.EditAttemptsMax {
		campaign, err := e.findToSwitch(ctx, &c, ref)
		if err != nil {
			return nil, err
		}
		body, err := e.updateOf(&c, campaign, req)
		review := e.reviewCampaignUpdate(&c, campaign, req)
		if err == nil {
			err = review.err
		}
		var reply catalog.Reply
		if err != nil {
			reply, err = e.core.InsteadOf(ctx, err, &c, core.OpCampaign, said, body)
			return e.campaignChanged(ctx, &c, ref, reply, err)
		}
		reply, err = e.core.ChangeCatalog(ctx, &c, core.OpCampaign, said, body)
		if core.IsReevaluate(err) {
			continue
		}
		out, err := e.campaignChanged(ctx, &c, ref, reply, err)
		if err == nil {
			out.Notices = append(e.campaignNotices(ctx, &c, campaign, reply.Ordinal, body), review.notices...)
			e.RecentEdits.Note(&c, e.editOf(campaign), out.UpdatedAt)
		}
		return out, err
	}
	return nil, core.Fail(&c, wire.KeyUnavailable, "The campaign was modified concurrently; try again")
}

// updateOf converts an update to a catalog command. Even on error, the command identifies the
// campaign.
func (e *Offers) updateOf(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) (*catalog.UpdateCampaign, error) {
	zoned := &catalog.Campaign{TimeZone: req.TimeZone.Or(campaign.TimeZone)}
	e.SettleDaysOf(ProjectOf(c, e.core.Catalog.View()), zoned, &req.StartDate.Value, &req.ExpirationDate.Value)
	if v := req.Voucher; v != nil {
		e.SettleDaysOf(ProjectOf(c, e.core.Catalog.View()), zoned, &v.StartDate, &v.ExpirationDate)
	}
	category, err := e.categoryEdited(c, campaign.Category, req.Category, req.CategoryID)
	body := &catalog.UpdateCampaign{Project: campaign.Project, Campaign: campaign.Ordinal, Basis: campaign.Version, Dated: true,
		Description: PatchOf(req.Description), Category: PatchOf(category),
		Start: patchTimeOf(req.StartDate), End: patchTimeOf(req.ExpirationDate),
		TimeZone: PatchOf(req.TimeZone), SessionSeconds: PatchOf(req.SessionTTLMax), PublicCodes: PatchOf(req.PublicCodes)}
	if err != nil {
		return body, err
	}
	body.Type, body.AskPIN = patchUnlessEmpty(req.Type), patchUnlessEmpty(req.AskPIN)
	body.Exclusive = PatchOf(req.Exclusive)
	if body.Branches, err = e.patchBranches(c, campaign, req.BranchIDs); err != nil {
		return body, err
	}
	if err := patchDisplayNames(c, req, body); err != nil {
		return body, err
	}
	if err := e.patchCampaignMetadata(c, campaign, req, body); err != nil {
		return body, err
	}
	if err := checkDates(c, campaign, req); err != nil {
		return body, err
	}
	if err := e.keepsCampaign(c, campaign, req); err != nil {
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
		body.Voucher, err = e.compileVoucherPatch(c, campaign, voucher)
	}
	if err != nil {
		return body, err
	}
	limits, err := e.compileTerms(c, campaign.Voucher.Type, &wire.CampaignTerms{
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
	if err := e.guardCampaign(c, campaign, req, body); err != nil {
		return body, err
	}
	body.Rules, err = e.rulesOfUpdate(c, req)
	return body, err
}

func (e *Offers) patchCampaignMetadata(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) error {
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
	return e.CheckMetadata(c, schemaOfCampaign(campaign.Voucher.SharesSchema), "metadata", merged)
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

func patchUnlessEmpty(said string) catalog.Patch[string] {
	return PatchOf(wire.Opt[string]{Value: said, Set: said != ""})
}

func patchTimeOf(w wire.Opt[wire.Time]) catalog.Patch[int64] {
	return PatchOf(wire.Opt[int64]{Value: int64(w.Value), Set: w.Set, Null: w.Null})
}

// campaignChanged raises a change's fence and renders the campaign, which on a retry may have been
// deleted.
func (e *Offers) campaignChanged(ctx context.Context, c *core.Call, ref string, reply catalog.Reply, err error) (*wire.Campaign, error) {
	var said *wire.Error
	// otherwise err names the missing object
	if errors.As(err, &said) && said.Key == wire.KeyResourceNotFound && said.ResourceID == "" {
		return nil, core.Missing(c, "campaign", ref)
	}
	if err != nil {
		return nil, err
	}
	if err := e.core.Raise(ctx, c, reply.Fence); err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	return e.RenderCampaign(v, v.Campaign(reply.Ordinal)), nil
}

// SetCampaignEnabled enables or disables a campaign. Once a disable returns, no node redeems its
// codes (P7).
func (e *Offers) SetCampaignEnabled(ctx context.Context, c core.Call, ref string, on bool) (*wire.Campaign, error) {
	campaign, err := e.findToSwitch(ctx, &c, ref)
	if err != nil {
		return nil, err
	}
	body := &catalog.SetCampaignEnabled{Project: campaign.Project, Campaign: campaign.Ordinal, Enabled: on}
	reply, err := e.core.ChangeCatalog(ctx, &c, core.OpEnable, struct{ Switch string }{ref}, body)
	return e.campaignChanged(ctx, &c, ref, reply, err)
}

// CodesOf counts the codes that a campaign has.
func (e *Offers) CodesOf(campaign *catalog.Campaign) (n int64) {
	if campaign == nil {
		return 0
	}
	for _, g := range e.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		n += info.Codes
	}
	return n
}

// IsShared reports whether a campaign has one code that all customers share.
func IsShared(c *catalog.Campaign) bool {
	return c.Type == wire.CampaignStandalone && len(c.Referral) == 0 && c.Voucher.Type == wire.VoucherDiscount && c.Voucher.Quantity != 1 && !c.Voucher.HolderOnly
}
