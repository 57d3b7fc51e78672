package campaigns

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// tiersMax bounds the tiers of a campaign, which are listed on one page.
	tiersMax = 200
	// tierLimitsMax leaves capacity for the campaign's limits, which also apply.
	tierLimitsMax      = 6
	promotionLimitsMax = journal.TakesMax - len(domain.TierCounters) - tierLimitsMax
)

func (svc *Service) findPromotion(ctx context.Context, c *core.Call, ref, role string) (*catalog.Campaign, error) {
	campaign, err := svc.domain.FindCampaign(ctx, c, ref, role)
	if err == nil && !offerterms.IsPromotion(campaign) {
		return nil, core.Fail(c, wire.KeyInvalidPayload, "Only campaigns of the type "+wire.CampaignPromotion+" have tiers; "+campaign.Name+" has vouchers")
	}
	return campaign, err
}

// CreatePromotionTier adds a tier to a campaign of the type PROMOTION. When it returns, the tier
// can be redeemed (P8).
func (svc *Service) CreatePromotionTier(ctx context.Context, c core.Call, campaign string, req *wire.PromotionTierCreate) (*wire.PromotionTier, error) {
	found, err := svc.findPromotion(ctx, &c, campaign, core.RoleUser)
	if err != nil {
		return nil, err
	}
	review := svc.orders.NewReview(&c, req.IgnoredLimit)
	review.Tier("", found, req)
	if review.Err != nil {
		return nil, review.Err
	}
	d, err := svc.createTier(ctx, &c, found, req)
	if err != nil {
		return nil, err
	}
	out := svc.render.Tier(svc.core.Catalog.View(), d)
	out.Notices = svc.vouchers.TierConflicts(c.Caller.Project, d.ID)
	return out, nil
}

// tierCreation is a request to add a tier. Its JSON is the idempotency fingerprint.
type tierCreation struct {
	Campaign string
	*wire.PromotionTierCreate
}

func (svc *Service) createTier(ctx context.Context, c *core.Call, campaign *catalog.Campaign, req *wire.PromotionTierCreate) (*catalog.Document, error) {
	svc.domain.ResolveDates(domain.ProjectOf(c, svc.core.Catalog.View()), campaign, &req.StartDate, &req.ExpirationDate)
	t, err := svc.compileTier(c, req)
	if err != nil {
		return nil, err
	}
	others := svc.domain.TiersOf(svc.core.Catalog.View(), campaign.Ordinal)
	rule, rejection := svc.ruleOfNewTier(ctx, c, req.ValidationRules)
	if rejection == nil {
		rejection = cmp.Or(svc.checkTierCapacity(c, campaign, len(others), *req), checkTierDiscount(c, campaign, nil, t.Discount),
			svc.checkSale(c, campaign, t, rule), svc.checkFollowerTier(c, campaign, t, rule))
	}
	if t.Hierarchy == 0 {
		for _, d := range others {
			if other, ok := svc.domain.Tiers.Of(d); ok {
				t.Hierarchy = max(t.Hierarchy, other.Hierarchy)
			}
		}
		t.Hierarchy++ // place it last
	}
	live := !t.Off
	t.Off = t.Off || rule != "" // disabled until its rule is assigned
	text, err := json.Marshal(t)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	requested := tierCreation{campaign.ID, req}
	put := &catalog.PutDocument{Project: c.Caller.Project, Kind: redemption.TierKind.Kind, Campaign: campaign.Ordinal, Body: text}
	var d *catalog.Document
	if rejection == nil { // validation is complete
		d, err = svc.core.CreateDocument(ctx, c, redemption.TierKind, requested, put)
	} else { // an earlier attempt may have created it
		reply, rejection := svc.core.ReplayOrReject(ctx, rejection, c, redemption.TierKind.Op, requested, put)
		d, err = svc.core.DocumentOf(ctx, c, redemption.TierKind, "", &reply, rejection)
	}
	if err != nil {
		return nil, err
	}
	if err := svc.redemption.MakeTierCode(ctx, c, domain.ProjectOf(c, svc.core.Catalog.View()), d); err != nil {
		return nil, core.Fail(c, wire.KeyOutcomeUnknown, "The tier was saved, but its usage counter was not created yet: "+err.Error())
	}
	return svc.completeTier(ctx, c, d, rule, live)
}

// completeTier takes the steps of a tier's creation that no earlier attempt has taken.
func (svc *Service) completeTier(ctx context.Context, c *core.Call, d *catalog.Document, rule string, live bool) (*catalog.Document, error) {
	if rule == "" {
		return d, nil
	}

	v := svc.core.Catalog.View()
	if isAssigned := svc.render.TermsOf(v, domain.ProjectOf(c, v), []byte(d.ID)) != nil; !isAssigned {
		return svc.AssignTierRule(ctx, c, d, rule, live)
	}

	// A tier that has been edited since may have been disabled on purpose.
	return svc.enableNewTier(ctx, c, d, live && domain.ChangedAt(d) == 0)
}

// AssignTierRule assigns a validation rule to a new tier, then enables it if live is set.
func (svc *Service) AssignTierRule(ctx context.Context, c *core.Call, d *catalog.Document, rule string, live bool) (*catalog.Document, error) {
	err := svc.vouchers.SetCodeRule(ctx, c, d.ID, d.Campaign, rule)
	if core.IsKey(err, wire.KeyNotFound) { // the rule was just deleted, so the tier could never be enabled
		quiet := *c
		quiet.Key = ""
		if err := svc.DeletePromotionTier(ctx, quiet, d.ID); err != nil && !core.IsKey(err, wire.KeyNotFound) {
			return nil, core.Fail(c, wire.KeyOutcomeUnknown, "The validation rule was deleted, but its tier could not be removed: "+err.Error())
		}
		return nil, core.MissingRef(c, "validation rule", rule, "validation_rules[0]")
	}
	if err != nil {
		return nil, core.Fail(c, wire.KeyOutcomeUnknown, "The tier was saved, but its rule is not assigned yet: "+err.Error())
	}
	return svc.enableNewTier(ctx, c, d, live)
}

func (svc *Service) enableNewTier(ctx context.Context, c *core.Call, d *catalog.Document, live bool) (*catalog.Document, error) {
	if live {
		quiet := *c
		quiet.Key = ""
		if _, err := svc.SetPromotionTierEnabled(ctx, quiet, d.ID, true); err != nil {
			return nil, core.Fail(c, wire.KeyOutcomeUnknown, "The tier was saved, but is not enabled yet: "+err.Error())
		}
	}
	return svc.core.FindDocument(ctx, c, redemption.TierKind, d.ID, core.RoleUser)
}

// compileTier validates a tier and returns its stored form.
func (svc *Service) compileTier(c *core.Call, req *wire.PromotionTierCreate) (*offerterms.TierBody, error) {
	t := &offerterms.TierBody{Name: req.Name, Banner: req.Banner, Metadata: json.RawMessage(req.Metadata), Hierarchy: req.Hierarchy.Or(0),
		Off: !req.Active.Or(true), Start: int64(req.StartDate), End: int64(req.ExpirationDate)}
	switch {
	case req.Name == "":
		return nil, core.Field(c, wire.KeyInvalidPayload, "name", "is required")
	case req.Action == nil || req.Action.Discount == nil:
		return nil, core.Field(c, wire.KeyInvalidPayload, "action.discount", "is required: the tier's discount")
	}
	var err error
	if t.Category, err = svc.domain.ResolveCategory(c, req.Category, req.CategoryID); err != nil {
		return nil, err
	}
	if t.Discount, err = svc.domain.CompileDiscount(c, req.Action.Discount, "action.", wire.KeyInvalidPayload); err != nil {
		return nil, err
	}
	if t.Schedule, err = domain.CompileSchedule(c, &req.Schedule); err != nil {
		return nil, err
	}
	if t.Limits, err = svc.compileTierLimits(c, req.Limits); err != nil {
		return nil, err
	}
	return t, svc.checkTier(c, nil, t)
}

func (svc *Service) checkTier(c *core.Call, before json.RawMessage, t *offerterms.TierBody) error {
	if err := svc.domain.CheckChangedMetadata(c, wire.ObjectPromotionTier, before, t.Metadata); err != nil {
		return err
	}
	switch {
	case t.Start != 0 && t.End != 0 && t.End <= t.Start:
		return core.Field(c, wire.KeyInvalidPayload, "expiration_date", "must be after start_date")
	case t.Hierarchy < 0:
		return core.Field(c, wire.KeyInvalidPayload, "hierarchy", "must be at least 1")
	}
	return checkUnitLimits(c, wire.KeyInvalidPayload, t.Discount, t.Limits)
}

func (svc *Service) compileTierLimits(c *core.Call, limits []wire.CampaignLimit) ([]catalog.Limit, error) {
	if len(limits) > tierLimitsMax {
		return nil, core.Field(c, wire.KeyInvalidPayload, "limits", fmt.Sprintf("has more than %d limits", tierLimitsMax))
	}
	for i := range limits {
		if scope := limits[i].Scope; scope != wire.ScopePerCode && scope != wire.ScopePerCustomerPerCode {
			return nil, core.Field(c, wire.KeyInvalidPayload, fmt.Sprintf("limits[%d].scope", i),
				"must be "+wire.ScopePerCode+" or "+wire.ScopePerCustomerPerCode+" for a tier; set other limits on the campaign")
		}
	}
	return svc.compileTerms(c, wire.VoucherDiscount, &wire.CampaignTerms{Limits: limits})
}

// editTier edits a tier. The change applies to every redemption once it returns (P7).
func (svc *Service) editTier(ctx context.Context, c *core.Call, id string, requested any, copied wire.Copied, edit func(*offerterms.TierBody) error) (*wire.PromotionTier, error) {
	var saved *domain.Edit
	d, err := svc.core.EditDocument(ctx, c, redemption.TierKind, id, requested, func(old *catalog.Document) (string, json.RawMessage, error) {
		changed, s, err := svc.editedTier(c, old, &copied, edit)
		saved = s
		if err == nil {
			err = svc.checkEditedFollower(c, old, changed)
		}
		if err != nil {
			return "", nil, err
		}
		text, err := json.Marshal(changed)
		return "", text, domain.WireError(c, err)
	})
	if err != nil {
		return nil, err
	}
	if saved != nil {
		svc.domain.RecentEdits.Record(c, saved, domain.ChangedAt(d))
	}
	return svc.render.Tier(svc.core.Catalog.View(), d), nil
}

func (svc *Service) editedTier(c *core.Call, old *catalog.Document, copied *wire.Copied, edit func(*offerterms.TierBody) error) (*offerterms.TierBody, *domain.Edit, error) {
	now, ok := svc.domain.Tiers.Of(old)
	if !ok {
		return nil, nil, core.Fail(c, wire.KeyNotSupported, "The tier was written by a newer version and cannot be read")
	}
	changed := now.TierBody
	if err := edit(&changed); err != nil {
		return nil, nil, err
	}
	saved := &domain.Edit{Kind: redemption.TierKind.Name, ID: old.ID, Updated: domain.ChangedAt(old), Was: now.RedemptionTerms()}
	if err := svc.domain.CheckStaleCopy(c, saved, copied, changed.RedemptionTerms()); err != nil {
		return nil, nil, err
	}
	if err := checkTierDiscount(c, svc.core.Catalog.View().Campaign(old.Campaign), now.Discount, changed.Discount); err != nil {
		return nil, nil, err
	}
	return &changed, saved, svc.checkTier(c, now.Metadata, &changed)
}

// SetPromotionTierEnabled enables or disables a tier. Once a disable returns, no node redeems it
// (P7).
func (svc *Service) SetPromotionTierEnabled(ctx context.Context, c core.Call, id string, on bool) (*wire.PromotionTier, error) {
	return svc.editTier(ctx, &c, id, struct{ Enabled bool }{on}, wire.Copied{}, func(t *offerterms.TierBody) error {
		t.Off = !on
		return nil
	})
}

// UpdatePromotionTier updates the given fields of a tier.
func (svc *Service) UpdatePromotionTier(ctx context.Context, c core.Call, id string, req *wire.PromotionTierUpdate) (*wire.PromotionTier, error) {
	if req.StartDate.Value.IsDay() || req.ExpirationDate.Value.IsDay() {
		d, err := svc.core.FindDocument(ctx, &c, redemption.TierKind, id, core.RoleUser)
		if err != nil {
			return nil, err
		}
		v := svc.core.Catalog.View()
		svc.domain.ResolveDates(domain.ProjectOf(&c, v), v.Campaign(d.Campaign), &req.StartDate.Value, &req.ExpirationDate.Value)
	}
	edit := func(t *offerterms.TierBody) error {
		review := svc.vouchers.ReviewTierUpdate(&c, id, t, req)
		return cmp.Or(svc.patchTier(&c, t, req), review.Err)
	}
	if req.ValidationRules.Set {
		if err := svc.updateTierRule(ctx, &c, id, req, edit); err != nil {
			return nil, err
		}
	}
	plain := *req // the copy's timestamps are not part of the fingerprint
	plain.Copied = wire.Copied{}
	out, err := svc.editTier(ctx, &c, id, &plain, req.Copied, edit)
	if err == nil {
		out.Notices = svc.vouchers.TierConflicts(c.Caller.Project, out.ID)
	}
	return out, err
}

// updateTierRule writes the rule of an update, unless the edit that follows would be rejected.
func (svc *Service) updateTierRule(ctx context.Context, c *core.Call, id string, req *wire.PromotionTierUpdate, edit func(*offerterms.TierBody) error) error {
	d, err := svc.core.FindDocument(ctx, c, redemption.TierKind, id, core.RoleUser)
	if err != nil {
		return err
	}

	rule, err := svc.ruleOfNewTier(ctx, c, req.ValidationRules.Value)
	if err != nil {
		return err
	}

	edited, _, err := svc.editedTier(c, d, &req.Copied, edit)
	if err != nil {
		return err
	}

	campaign := svc.core.Catalog.View().Campaign(d.Campaign)
	if err := cmp.Or(svc.checkSale(c, campaign, edited, rule), svc.checkFollowerTier(c, campaign, edited, rule)); err != nil {
		return err
	}

	if err := svc.checkTierUpdateApproval(c, d, edited, rule); err != nil {
		return err
	}

	return svc.vouchers.SetCodeRule(ctx, c, d.ID, d.Campaign, rule)
}

func (svc *Service) patchTier(c *core.Call, t *offerterms.TierBody, req *wire.PromotionTierUpdate) (err error) {
	if req.Name.Set {
		if t.Name = req.Name.Value; t.Name == "" {
			return core.Field(c, wire.KeyInvalidPayload, "name", "is required")
		}
	}
	patchField(&t.Banner, req.Banner)
	category, err := svc.domain.PatchCategory(c, t.Category, req.Category, req.CategoryID)
	if err != nil {
		return err
	}
	patchField(&t.Category, category)
	patchField((*wire.Time)(&t.Start), req.StartDate)
	patchField((*wire.Time)(&t.End), req.ExpirationDate)
	if n, ok := req.Hierarchy.Get(); ok {
		t.Hierarchy = n
	}
	if on, ok := req.Active.Get(); ok {
		t.Off = !on
	}
	switch m := &req.Metadata; {
	case m.Null:
		t.Metadata = nil
	case m.Set:
		t.Metadata = json.RawMessage(wire.Raw(t.Metadata).Patch(m.Value))
	}
	if req.Action != nil && req.Action.Discount != nil {
		now, _, err := discount.DecodeDiscount(t.Discount)
		if err != nil {
			return core.AsWire(c, err)
		}
		b, err := svc.vouchers.PatchDiscount(c, now.Shown(), req.Action.Discount, "action.", wire.KeyInvalidPayload)
		if err != nil {
			return err
		}
		if b != nil {
			t.Discount = b
		}
	}
	if req.Limits.Set {
		if t.Limits, err = svc.compileTierLimits(c, req.Limits.Value); err != nil {
			return err
		}
	}
	schedule, err := domain.PatchSchedule(c, &catalog.Campaign{Schedule: t.Schedule}, &wire.CampaignUpdate{
		ValidityTimeframe: req.ValidityTimeframe, ValidityDayOfWeek: req.ValidityDayOfWeek, ValidityHours: req.ValidityHours})
	schedule.Apply(&t.Schedule)
	return err
}

// patchField applies an optional update; null clears the field.
func patchField[T any](field *T, requested wire.Opt[T]) {
	if requested.Set {
		*field = requested.Value
	}
}

// DeletePromotionTier deletes a tier. Its redemptions stay, and can be rolled back.
func (svc *Service) DeletePromotionTier(ctx context.Context, c core.Call, id string) error {
	if err := svc.core.DeleteDocument(ctx, &c, redemption.TierKind, id); err != nil {
		return err
	}
	v := svc.core.Catalog.View()
	return svc.vouchers.DropTerms(ctx, &core.Call{Caller: c.Caller, RequestID: c.RequestID}, svc.render.TermsOf(v, domain.ProjectOf(&c, v), []byte(id)))
}

// PromotionTiers lists the tiers of all campaigns in the order of creation.
func (svc *Service) PromotionTiers(ctx context.Context, c core.Call, q queries.TierQuery) (*wire.List[wire.PromotionTier], error) {
	v, project, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	l := lists.DocumentList(svc.lists, v, project.Ordinal, redemption.TierKind, wire.ListTiers,
		func(v catalog.View, d *catalog.Document) wire.PromotionTier { return *svc.render.Tier(v, d) })

	switch wantsAvailable, isFiltered := q.Available.Get(); {
	case !isFiltered:
	case wantsAvailable:
		l.Only(svc.availableTiers(v, project.Ordinal))
	default:
		var available listindex.Set
		for _, d := range svc.availableTiers(v, project.Ordinal) {
			available.Add(d.Ordinal)
		}

		l.Query.Match = func(d *catalog.Document) bool { return !available.Has(d.Ordinal) }
	}

	return lists.ListCatalog(ctx, svc.lists, &c, project, q.Page, l)
}

func (svc *Service) availableTiers(v catalog.View, project uint32) (tiers []*catalog.Document) {
	now := svc.core.Clock.UnixMilli()

	for d := range v.LiveTiers(project) {
		if svc.isAvailable(v, d, now) {
			tiers = append(tiers, d)
		}
	}

	return tiers
}

func (svc *Service) isAvailable(v catalog.View, d *catalog.Document, now int64) bool {
	within := func(start, end int64) bool { return start <= now && (end == 0 || now < end) }
	t, ok := svc.domain.Tiers.Of(d)
	campaign := v.Campaign(d.Campaign)
	return ok && !t.Off && within(t.Start, t.End) && campaign != nil && campaign.Active && within(campaign.Start, campaign.End)
}

// CampaignTiers lists all tiers of a campaign in their hierarchy.
func (svc *Service) CampaignTiers(ctx context.Context, c core.Call, campaign string) (*wire.List[wire.PromotionTier], error) {
	found, err := svc.findPromotion(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.PromotionTier](wire.ListTiers)
	v := svc.core.Catalog.View()
	for _, d := range svc.domain.TiersOf(v, found.Ordinal) {
		out.Data = append(out.Data, *svc.render.Tier(v, d))
	}
	out.Total = int64(len(out.Data))
	return out, nil
}
