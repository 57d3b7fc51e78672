package offers

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// CreateCampaign opens a campaign. With more than one voucher a job makes the
// codes; it was written with the campaign, so no crash separates them.
func (e *Offers) CreateCampaign(ctx context.Context, c core.Call, req *wire.CampaignCreate) (*wire.Campaign, error) {
	if err := e.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	if err := core.StillAllowed(&c, v); err != nil {
		return nil, err
	}
	defaults := DefaultsOf(ProjectOf(&c, v))
	body, err := e.CompileCampaign(&c, ProjectOf(&c, v), defaults.withCodes(req))
	if err != nil {
		return nil, err
	}
	review := e.reviewCampaign(&c, req)
	if review.err != nil {
		return nil, review.err
	}
	if w := req.Voucher; w != nil && req.CampaignType != wire.CampaignPromotion {
		if defaults.liftsLimit(&w.Redemption) {
			body.Voucher.Quantity = catalog.Unlimited
		}
		body.Voucher.EffectUnsaid = defaults.TheirShapes && w.Discount != nil && w.Discount.Effect == ""
	}
	if err = e.RuleOfNew(ctx, &c, req, body); err == nil {
		err = e.checkFirstTiers(ctx, &c, req)
	}
	var reply catalog.Reply
	if err != nil {
		reply, err = e.core.InsteadOf(ctx, err, &c, core.OpCampaign, req, body) // it may have been there at the first attempt
	} else {
		reply, err = e.core.ChangeCatalog(ctx, &c, core.OpCampaign, req, body)
	}
	if err != nil {
		return nil, err
	}
	if err := e.core.Raise(ctx, &c, reply.Fence); err != nil {
		return nil, err
	}
	campaign := e.core.Catalog.View().Campaign(reply.Ordinal)
	if campaign == nil {
		return nil, core.Fail(&c, wire.KeyInternalError, "the campaign does not exist")
	}
	if campaign.Deleted == 0 { // a retry may find it gone, and then nothing is left to do
		if err := e.followUp(ctx, &c, campaign, req, &reply); err != nil {
			return nil, halfDone(&c, err)
		}
	}
	out := e.RenderCampaign(e.core.Catalog.View(), campaign)
	out.AsyncActionID = cmp.Or(out.AsyncActionID, reply.JobID) // also of a job that has ended
	if over := campaignOver(campaign, wire.Time(e.core.Clock.UnixMilli())); over != "" {
		out.Notices = []string{over}
	}
	out.Notices = append(out.Notices, review.notices...)
	return out, nil
}

// followUp does what comes after the campaign was written. A retry does it again,
// each step of which finds what is there already.
func (e *Offers) followUp(ctx context.Context, c *core.Call, campaign *catalog.Campaign, req *wire.CampaignCreate, reply *catalog.Reply) error {
	for _, g := range e.core.Shards {
		if err := e.core.Introduce(ctx, c, g, campaign); err != nil {
			return err
		}
	}
	e.Above.WakeJobs()
	// The catalog remembers keys an hour longer than the shards do: a retry in that
	// hour must not draw a second code.
	if reply.Replayed && e.core.Catalog.View().Time() >= reply.Stamp+coupon.KeyMemoryMillis-coupon.StampJumpMillisMax {
		return nil
	}
	if IsPromotion(campaign) {
		return e.firstTiers(ctx, c, campaign, req)
	}
	return e.soleCode(ctx, c, campaign, req)
}

// halfDone is the answer for an error after the campaign was written: to say that
// nothing was done would not be true (P5). The same key does the rest.
func halfDone(c *core.Call, err error) *wire.Error {
	return core.Fail(c, wire.KeyOutcomeUnknown, "The campaign was saved, but a later step failed: "+err.Error())
}

// soleCode issues the one code of a campaign that asked for one.
func (e *Offers) soleCode(ctx context.Context, c *core.Call, campaign *catalog.Campaign, req *wire.CampaignCreate) error {
	if req.VouchersCount.Or(0) != 1 {
		return nil
	}
	one := *c
	one.Key = "\x00sole\x00" + campaign.ID // the caller's own is for what the caller creates
	_, err := e.issue(ctx, &one, campaign.ID, "", &wire.VoucherCreate{})
	return err
}

// CompileCampaign checks a campaign and brings it into the catalog's form.
func (e *Offers) CompileCampaign(c *core.Call, p *catalog.Project, req *wire.CampaignCreate) (*catalog.CreateCampaign, error) {
	if err := checkCampaignName(c, req.Name); err != nil {
		return nil, err
	}
	e.SettleDaysOf(p, &catalog.Campaign{TimeZone: req.TimeZone}, &req.StartDate, &req.ExpirationDate)
	if v := req.Voucher; v != nil {
		e.SettleDaysOf(p, &catalog.Campaign{TimeZone: req.TimeZone}, &v.StartDate, &v.ExpirationDate)
	}
	if req.Promotion != nil {
		for i := range req.Promotion.Tiers {
			t := &req.Promotion.Tiers[i]
			e.SettleDaysOf(p, &catalog.Campaign{TimeZone: req.TimeZone}, &t.StartDate, &t.ExpirationDate)
		}
	}
	if req.StartDate != 0 && req.ExpirationDate != 0 && req.ExpirationDate <= req.StartDate {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "expiration_date", "must be after start_date")
	}
	if err := checkVoucherDates(c, req.Voucher, req.StartDate, req.ExpirationDate); err != nil {
		return nil, err
	}
	sharesSchema := DefaultsOf(p).usesVoucherSchema(req)
	if err := e.CheckMetadata(c, schemaOfCampaign(sharesSchema), "metadata", req.Metadata); err != nil {
		return nil, err
	}
	category, err := e.categoryNamed(c, req.Category, req.CategoryID)
	if err != nil {
		return nil, err
	}
	voucher, err := e.compileGiven(c, p, req)
	if err != nil {
		return nil, err
	}
	voucher.SharesSchema = sharesSchema
	body := &catalog.CreateCampaign{
		Project: p.Ordinal, Name: req.Name, Description: req.Description, CampaignType: req.CampaignType, Type: cmp.Or(req.Type, wire.CampaignStatic),
		Category: category, Start: int64(req.StartDate), End: int64(req.ExpirationDate),
		Inactive: !req.Active.Or(true), Draft: req.Draft.Or(false), Metadata: json.RawMessage(req.Metadata), Voucher: *voucher,
		VouchersCount: req.VouchersCount.Or(0), TimeZone: req.TimeZone, SessionSeconds: req.SessionTTLMax.Or(0),
		PublicCodes: req.PublicCodes.Or(false), AskPIN: req.AskPIN, DisplayName: req.DisplayName, Exclusive: req.Exclusive.Or(false),
	}
	if body.DisplayNames, err = compileDisplayNames(c, req.DisplayName, req.DisplayNames); err != nil {
		return nil, err
	}
	if body.Branches, err = e.compileBranches(c, req.BranchIDs); err != nil {
		return nil, err
	}
	if body.Limits, err = e.compileTerms(c, voucher.Type, &req.CampaignTerms); err != nil {
		return nil, err
	}
	if body.Schedule, err = CompileSchedule(c, &req.Schedule); err != nil {
		return nil, err
	}
	if body.Publishing, err = e.compilePublishing(c, p, req); err != nil {
		return nil, err
	}
	if want := campaignTypes[voucher.Type]; req.CampaignType == wire.CampaignPromotion {
		return body, checkPromotionLimits(c, len(body.Limits))
	} else if req.CampaignType == "" {
		body.CampaignType = want
	} else if len(body.Referral) == 0 && req.CampaignType != want {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "campaign_type", "must be "+want+" for vouchers of type "+voucher.Type)
	}
	return body, e.addGeneration(c, p, req, body)
}

func checkCampaignName(c *core.Call, name string) error {
	if name == "" {
		return core.Field(c, wire.KeyInvalidCampaignParams, "name", "is required")
	}
	if strings.ContainsFunc(name, unicode.IsControl) {
		return core.Field(c, wire.KeyInvalidCampaignParams, "name", "must not contain control characters")
	}
	return nil
}

// campaignTypes are what a campaign is called after its codes.
var campaignTypes = map[string]string{wire.VoucherDiscount: wire.CampaignDiscountCoupons,
	wire.VoucherGift: wire.CampaignGiftVouchers, wire.VoucherLoyalty: wire.CampaignLoyaltyProgram}

// compileGiven reads what the campaign gives: vouchers, or the offers of a promotion.
func (e *Offers) compileGiven(c *core.Call, p *catalog.Project, req *wire.CampaignCreate) (*catalog.VoucherSpec, error) {
	switch {
	case req.CampaignType == wire.CampaignPromotion:
		return e.compilePromotion(c, req)
	case req.Promotion != nil && len(req.Promotion.Tiers) > 0:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "promotion", "is only allowed in campaigns of type "+wire.CampaignPromotion)
	case req.Voucher == nil:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "voucher", "is required")
	}
	return e.compileCampaignVoucher(c, p, req)
}

// checkVoucherDates refuses dates that only the codes would have: they are those of the campaign.
func checkVoucherDates(c *core.Call, v *wire.CampaignVoucher, start, end wire.Time) error {
	if v != nil && (v.StartDate != 0 && v.StartDate != start || v.ExpirationDate != 0 && v.ExpirationDate != end) {
		return core.Field(c, wire.KeyNotSupported, "voucher", "cannot have different dates than the campaign: set them on the campaign or on a single code")
	}
	return nil
}

func (e *Offers) compileCampaignVoucher(c *core.Call, p *catalog.Project, req *wire.CampaignCreate) (*catalog.VoucherSpec, error) {
	w := req.Voucher
	out := &catalog.VoucherSpec{Type: w.Type, Quantity: 1, HolderOnly: w.HolderOnly.Or(false)}
	var err error
	switch {
	case w.Type == "":
		err = core.Field(c, wire.KeyInvalidCampaignParams, "voucher.type", "is required")
	case w.Type == wire.VoucherGift:
		out.Quantity = catalog.Unlimited
		err = e.compileCampaignGift(c, p, w.Gift, out)
	case w.Type == wire.VoucherLoyalty:
		out.Quantity = catalog.Unlimited
		if out.GiftAmount, err = pointsOf(c, w.LoyaltyCard, wire.KeyInvalidCampaignParams, "voucher.loyalty_card"); err == nil {
			out.PointsEnd, err = compilePointsEnd(c, w.LoyaltyCard.ExpirationRules, wire.KeyInvalidCampaignParams, "voucher.loyalty_card.expiration_rules")
		}
	case w.Discount == nil:
		err = core.Field(c, wire.KeyInvalidCampaignParams, "voucher.discount", "is required")
	default:
		out.Discount, err = e.compileDiscount(c, w.Discount, "voucher.", wire.KeyInvalidCampaignParams)
	}
	if err != nil {
		return nil, err
	}
	if w.Redemption.IsUsed() {
		return nil, core.Field(c, wire.KeyNotSupported, "voucher.redemption.redeemed_quantity", UsedIsOfCodes)
	}
	if limit, set := limitOf(&w.Redemption); set {
		if err := checkLimits(c, wire.KeyInvalidCampaignParams, "voucher.", limit, 0); err != nil {
			return nil, err
		}
		out.Quantity = limit
	}
	if per, ok := w.Redemption.PerCustomer.Get(); ok {
		if per < 1 || per > coupon.IntMax {
			return nil, core.Field(c, wire.KeyInvalidCampaignParams, "voucher.redemption.per_customer", "must be at least 1")
		}
		out.PerCustomer = per
	}
	if w.CodeConfig != nil {
		out.CodeConfig, err = compileCodeConfig(c, p, w.CodeConfig)
	}
	return out, err
}

// compileCodeConfig checks how the codes of a campaign look, and returns what the catalog keeps of it.
func compileCodeConfig(c *core.Call, p *catalog.Project, w *wire.CodeConfig) (json.RawMessage, error) {
	if _, err := CodeConfig(w).Compile(RulesOf(p)); err != nil {
		return nil, PatternError(c, err)
	}
	kept, err := json.Marshal(w)
	return kept, OrNil(c, err)
}

// onlyOrderEffect refuses cards that pay for certain items.
const onlyOrderEffect = "can only be APPLY_TO_ORDER in this version"

func (e *Offers) compileCampaignGift(c *core.Call, p *catalog.Project, g *wire.Gift, out *catalog.VoucherSpec) error {
	if g == nil || !g.Amount.Set || g.Amount.Null {
		return core.Field(c, wire.KeyInvalidCampaignParams, "voucher.gift.amount", "is required")
	}
	if err := coupon.CheckAmount(g.Amount.Value); err != nil {
		return core.Field(c, wire.KeyInvalidCampaignParams, "voucher.gift.amount", "is outside the allowed range for amounts")
	}
	if g.Effect != "" && g.Effect != wire.EffectApplyToOrder {
		return core.Field(c, wire.KeyNotSupported, "voucher.gift.effect", onlyOrderEffect)
	}
	out.GiftAmount, out.Currency = g.Amount.Value, g.Currency
	if out.Currency == "" {
		out.Currency = p.Currency
	}
	return nil
}

// compilePublishing checks what a campaign says of publications.
func (e *Offers) compilePublishing(c *core.Call, project *catalog.Project, req *wire.CampaignCreate) (p catalog.Publishing, err error) {
	p.JoinOnce, p.PublishedFor, p.Claimable = req.JoinOnce, req.ActivityDurationAfterPublishing, req.Claimable.Or(false)
	if err := checkPublishedFor(c, p.PublishedFor); err != nil {
		return p, err
	}
	if err := compileProgram(c, req, &p); err != nil {
		return p, err
	}
	p.Referral, err = e.compileReferral(c, project, req)
	return p, err
}

func checkPublishedFor(c *core.Call, text string) error {
	if text == "" {
		return nil
	}
	if _, err := promo.ReadSpan("activity_duration_after_publishing", text); err != nil {
		var bad *wire.FieldError
		if errors.As(err, &bad) {
			return core.Field(c, wire.KeyInvalidCampaignParams, "activity_duration_after_publishing", bad.Message)
		}
		return core.AsWire(c, err)
	}
	return nil
}

// addGeneration puts the job that makes the codes next to the campaign.
func (e *Offers) addGeneration(c *core.Call, p *catalog.Project, req *wire.CampaignCreate, body *catalog.CreateCampaign) error {
	count := req.VouchersCount.Or(0)
	switch {
	case count < 0 || count > coupon.GenerateCountMax:
		return core.Field(c, wire.KeyInvalidCampaignParams, "vouchers_count", fmt.Sprintf("must be from 0 to %d", coupon.GenerateCountMax))
	case count <= 1:
		return nil
	}
	template := &catalog.Campaign{Ordinal: math.MaxUint32, Voucher: body.Voucher}
	job, err := e.Above.Generation(c, p, template, count, &wire.GenerateRequest{})
	body.Job = job
	return err
}
