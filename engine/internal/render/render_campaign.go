package render

import (
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Service) Campaign(v catalog.View, c *catalog.Campaign) *wire.Campaign {
	out := svc.StoredCampaign(v, c)
	if offerterms.IsPromotion(c) {
		out.Promotion = svc.Tiers(v, c)
	}

	codes := svc.CodeStatus(v, c)
	out.VouchersCount, out.CodesWarning = codes.Count, codes.Warning
	out.VouchersGenerationStatus, out.AsyncActionID = codes.Generation, codes.JobID

	return out
}

// StoredCampaign renders a campaign without its tiers and its CodeStatus.
func (svc *Service) StoredCampaign(v catalog.View, c *catalog.Campaign) *wire.Campaign {
	out := &wire.Campaign{
		ID: c.ID, Name: c.Name, Description: c.Description, CampaignType: c.CampaignType, Type: c.Type,
		Category: c.Category, CategoryID: wire.Nullable(domain.CategoryID(v, c.Project, c.Category)), StartDate: wire.Time(c.Start), ExpirationDate: wire.Time(c.End), Active: c.Active, Archived: c.Archived,
		Metadata: domain.MetadataOr(c.Metadata), Protected: c.Protected, UseVoucherMetadataSchema: c.Voucher.SharesSchema,
		CreationStatus: CreationStatus(c), VouchersGenerationStatus: wire.GenerationDone,
		ValidationAssignment: Assignments(v, c), CampaignTerms: renderTerms(c), Schedule: domain.RenderSchedule(c.Schedule),
		AutoJoin: c.AutoJoin, TiersExpiration: domain.ReadTiersExpiration(c), JoinOnce: c.JoinOnce, ActivityDurationAfterPublishing: c.PublishedFor, ReferralProgram: domain.ReferralProgramOf(c),
		Categories: domain.CategoriesOf(v, c.Project, c.Category), CreatedAt: wire.Time(c.Created), UpdatedAt: wire.Time(CampaignChangedAt(c)), Object: "campaign",
	}
	if c.InStore {
		out.InStore = wire.Some(true)
	}
	if offerterms.IsPromotion(c) {
		return out
	}
	out.Voucher = svc.CampaignVoucher(c)
	domain.OmitImplicitEffect(c, out.Voucher.Discount)
	out.Voucher.IsReferralCode = wire.Some(len(c.Referral) > 0)
	return out
}

// CreationStatus returns a campaign's creation_status.
func CreationStatus(c *catalog.Campaign) string {
	if c.Draft {
		return wire.GenerationDraft
	}

	return wire.GenerationDone
}

// CampaignChangedAt returns the time of a campaign's last update, or 0 if it had none.
func CampaignChangedAt(c *catalog.Campaign) int64 {
	if c.Updated == c.Created {
		return 0
	}

	return c.Updated
}

// CodeStatus holds the fields of a campaign that change as its codes are created.
type CodeStatus struct {
	Count      int64
	Warning    string
	Generation string
	JobID      string
}

// CodeStatus returns the current status of a campaign's codes.
func (svc *Service) CodeStatus(v catalog.View, c *catalog.Campaign) CodeStatus {
	status := CodeStatus{Generation: wire.GenerationDone}
	if offerterms.IsPromotion(c) {
		return status
	}

	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(c.Ordinal)
		status.Count += info.Codes
	}
	status.Warning = svc.domain.CodesWarning(v.Project(c.Project), c, status.Count)

	for _, j := range v.ActiveJobs() {
		if j.Campaign == c.Ordinal && j.Kind == wire.AsyncGenerate {
			status.Generation, status.JobID = wire.GenerationInProgress, j.ID
		}
	}

	return status
}

func (svc *Service) CampaignVoucher(c *catalog.Campaign) *wire.CampaignVoucher {
	s := &c.Voucher
	out := &wire.CampaignVoucher{Type: s.Type, Redemption: wire.RedemptionLimit{Quantity: wire.Cleared[int64]()}}
	if s.Quantity != catalog.Unlimited {
		out.Redemption.Quantity = wire.Some(s.Quantity)
	}
	if s.PerCustomer > 0 {
		out.Redemption.PerCustomer = wire.Some(s.PerCustomer)
	}
	if s.HolderOnly {
		out.HolderOnly = wire.Some(true)
	}
	if len(s.Discount) > 0 {
		if d, _, err := discount.DecodeDiscount(s.Discount); err == nil {
			out.Discount = d.Shown()
		}
	}
	if s.Type == wire.VoucherGift {
		out.Gift = &wire.Gift{Amount: wire.Some(s.GiftAmount), Balance: wire.Some(s.GiftAmount), Effect: wire.EffectApplyToOrder, Currency: s.Currency}
	}
	if s.Type == wire.VoucherLoyalty {
		out.LoyaltyCard = &wire.LoyaltyCard{Points: wire.Some(s.GiftAmount), ExpirationRules: domain.ReadPointsExpiry(s.PointsEnd)}
	}
	out.CodeConfig = CodeConfig(s.CodeConfig)
	return out
}

// CodeConfig returns a code format with defaults filled in. Strict clients require length,
// charset and pattern.
func CodeConfig(stored []byte) *wire.CodeConfig {
	out := new(wire.CodeConfig)
	if len(stored) > 0 && json.Unmarshal(stored, out) != nil {
		out = new(wire.CodeConfig)
	}
	if out.Charset == "" {
		out.Charset = coupon.DefaultCharset
	}
	drawn := int64(strings.Count(out.Pattern, "#"))
	if out.Pattern == "" {
		drawn = out.Length.Or(coupon.PatternLengthDefault)
		out.Pattern = strings.Repeat("#", int(drawn))
	}
	if !out.Length.Set {
		out.Length = wire.Some(drawn)
	}
	return out
}

func (svc *Service) CustomerResponse(id coupon.ID, c *wire.Customer, created, updated int64) *wire.CustomerAnswer {
	out := &wire.CustomerAnswer{ID: svc.domain.CustomerID(id), SourceID: c.SourceID, Name: c.Name, Description: c.Description,
		Email: c.Email, Phone: c.Phone, Birthdate: c.Birthdate, Birthday: c.Birthday,
		Metadata: domain.MetadataOr(c.Metadata), Referrals: wire.CustomerReferrals{Campaigns: []struct{}{}},
		Loyalty:   wire.CustomerLoyalty{Programs: &map[string]wire.ProgramPoints{}},
		CreatedAt: wire.Time(created), UpdatedAt: wire.Time(updated), Object: "customer"}
	if updated == created {
		out.UpdatedAt = 0
	}
	a := c.Address // always present, since clients dereference it unchecked
	out.Address = &a
	return out
}

func (svc *Service) SetOrderCustomer(out *wire.OrderCalculated, customer coupon.ID) {
	out.CustomerID = wire.Nullable(svc.domain.CustomerID(customer))
	out.Customer = &wire.OrderCustomer{ID: string(out.CustomerID), Object: "customer"}
}

type limitMeasure struct {
	Name string
	Most *wire.Opt[int64]
}

func LimitMeasures(w *wire.CampaignLimit) [7]limitMeasure {
	return [...]limitMeasure{{wire.MeasureRedemptions, &w.Redemptions},
		{wire.MeasureDiscountAmount, &w.DiscountAmount}, {wire.MeasureGiftAmount, &w.GiftAmount}, {wire.MeasureOrderAmount, &w.OrderAmount},
		{wire.MeasureUnits, &w.Units}, {wire.MeasureCustomers, &w.Customers}, {wire.MeasureMonths, &w.DurationInMonths}}
}

func renderTerms(m *catalog.Campaign) (out wire.CampaignTerms) {
	for i := range m.Limits {
		out.Limits = append(out.Limits, Limit(&m.Limits[i]))
	}
	out.SourceID = m.SourceID
	out.TimeZone, out.AskPIN, out.BranchIDs = m.TimeZone, m.AskPIN, m.Branches
	out.DisplayName, out.DisplayNames = m.DisplayName, wire.Raw(m.DisplayNames)
	out.JoinBy = wire.Time(m.JoinBy)
	if m.SessionSeconds != 0 {
		out.SessionTTLMax = wire.Some(m.SessionSeconds)
	}
	if m.Claimable {
		out.Claimable = wire.Some(true)
	}
	if m.Exclusive {
		out.Exclusive = wire.Some(true)
	}
	if m.OneCodePerOrder {
		out.OneCodePerOrder = wire.Some(true)
	}
	if m.Automatic {
		out.Automatic = wire.Some(true)
	}
	if m.Sale {
		out.Sale = wire.Some(true)
	}
	if m.PublicCodes {
		out.PublicCodes = wire.Some(true)
	}
	return out
}

func Limit(l *catalog.Limit) wire.CampaignLimit {
	out := wire.CampaignLimit{Scope: l.Scope, Identifier: l.Identifier, Period: l.Period}
	if l.Scope == wire.ScopePerBranch {
		out.BranchID, out.Identifier = l.Identifier, ""
	}
	for _, m := range LimitMeasures(&out) {
		if m.Name == l.Measure {
			*m.Most = wire.Some(l.Most)
		}
	}
	return out
}

func Assignment(v catalog.View, a *catalog.RuleAssignment) *wire.RuleAssignment {
	out := &wire.RuleAssignment{ID: a.ID, RelatedObjectID: v.Campaign(a.Campaign).ID, RelatedObjectType: wire.ObjectCampaign,
		CreatedAt: wire.Time(a.Created), Object: "validation_rules_assignment"}
	if rule := v.ValidationRule(a.Rule); rule != nil {
		out.RuleID = rule.ID
	}
	return out
}

func Assignments(v catalog.View, campaign *catalog.Campaign) *wire.Assignments {
	out := wire.NoAssignments()
	for i := range campaign.Rules {
		out.Data = append(out.Data, assignmentText(Assignment(v, &campaign.Rules[i])))
	}
	out.Total = int64(len(out.Data))
	return out
}

func assignmentText(a *wire.RuleAssignment) wire.Raw {
	text, err := json.Marshal(a)
	if err != nil {
		panic("encode assignment: " + err.Error())
	}
	return text
}

func (svc *Service) Collection(v catalog.View, d *catalog.Document) *wire.ProductCollection {
	out := &wire.ProductCollection{ID: d.ID, Name: d.Key, CreatedAt: wire.Time(d.Created), UpdatedAt: domain.ChangedAt(d), Object: "products_collection"}
	var content domain.SetContent
	if err := domain.ReadContent(d.Body, &content); err != nil {
		return out // written by a newer version
	}
	out.Type, out.Filter = content.Type, content.Filter
	if out.Type != wire.CollectionStatic {
		return out
	}
	set, _ := svc.domain.Sets.Of(v, d)
	for _, n := range set.Members {
		one := v.Document(uint32(n))
		if one == nil {
			continue // deleted since
		}
		it := wire.CollectionItem{ID: one.ID, Object: one.Kind.String()}
		if parent := v.Document(one.Parent); parent != nil {
			it.ProductID = parent.ID
		}
		out.Products = append(out.Products, it)
	}
	return out
}
