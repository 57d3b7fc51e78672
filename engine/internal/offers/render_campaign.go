package offers

import (
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Offers) RenderCampaign(v catalog.View, c *catalog.Campaign) *wire.Campaign {
	out := &wire.Campaign{
		ID: c.ID, Name: c.Name, Description: c.Description, CampaignType: c.CampaignType, Type: c.Type,
		Category: c.Category, CategoryID: wire.Nullable(categoryID(v, c.Project, c.Category)), StartDate: wire.Time(c.Start), ExpirationDate: wire.Time(c.End), Active: c.Active,
		Metadata: MetadataOr(c.Metadata), Voucher: svc.RenderCampaignVoucher(c), Protected: c.Protected, UseVoucherMetadataSchema: c.Voucher.SharesSchema,
		CreationStatus: wire.GenerationDone, VouchersGenerationStatus: wire.GenerationDone,
		ValidationAssignment: renderAssignments(v, c), CampaignTerms: renderTerms(c), Schedule: RenderSchedule(c.Schedule),
		AutoJoin: c.AutoJoin, TiersExpiration: readTiersExpiration(c), JoinOnce: c.JoinOnce, ActivityDurationAfterPublishing: c.PublishedFor, ReferralProgram: ReferralProgramOf(c),
		Categories: CategoriesOf(v, c.Project, c.Category), CreatedAt: wire.Time(c.Created), UpdatedAt: wire.Time(c.Updated), Object: "campaign",
	}
	if c.Draft {
		out.CreationStatus = wire.GenerationDraft
	}
	if c.Updated == c.Created {
		out.UpdatedAt = 0
	}
	if IsPromotion(c) {
		out.Voucher, out.Promotion = nil, svc.renderTiers(v, c)
		return out
	}
	omitImplicitEffect(c, out.Voucher.Discount)
	out.Voucher.IsReferralCode = wire.Some(len(c.Referral) > 0)
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(c.Ordinal)
		out.VouchersCount += info.Codes
	}
	out.CodesWarning = svc.codesWarning(v.Project(c.Project), c, out.VouchersCount)
	for _, j := range v.ActiveJobs() {
		if j.Campaign == c.Ordinal && j.Kind == wire.AsyncGenerate {
			out.VouchersGenerationStatus, out.AsyncActionID = wire.GenerationInProgress, j.ID
		}
	}
	return out
}

func (svc *Offers) RenderCampaignVoucher(c *catalog.Campaign) *wire.CampaignVoucher {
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
		if d, _, err := promo.DecodeDiscount(s.Discount); err == nil {
			out.Discount = d.Shown()
		}
	}
	if s.Type == wire.VoucherGift {
		out.Gift = &wire.Gift{Amount: wire.Some(s.GiftAmount), Balance: wire.Some(s.GiftAmount), Effect: wire.EffectApplyToOrder, Currency: s.Currency}
	}
	if s.Type == wire.VoucherLoyalty {
		out.LoyaltyCard = &wire.LoyaltyCard{Points: wire.Some(s.GiftAmount), ExpirationRules: readPointsExpiry(s.PointsEnd)}
	}
	out.CodeConfig = renderCodeConfig(s.CodeConfig)
	return out
}

// renderCodeConfig returns a code format with defaults filled in. Strict clients require length,
// charset and pattern.
func renderCodeConfig(stored []byte) *wire.CodeConfig {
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

func (svc *Offers) customerResponse(id coupon.ID, c *wire.Customer, created, updated int64) *wire.CustomerAnswer {
	out := &wire.CustomerAnswer{ID: svc.CustomerID(id), SourceID: c.SourceID, Name: c.Name, Description: c.Description,
		Email: c.Email, Phone: c.Phone, Birthdate: c.Birthdate, Birthday: c.Birthday,
		Metadata: MetadataOr(c.Metadata), Referrals: wire.CustomerReferrals{Campaigns: []struct{}{}},
		Loyalty:   wire.CustomerLoyalty{Programs: &map[string]wire.ProgramPoints{}},
		CreatedAt: wire.Time(created), UpdatedAt: wire.Time(updated), Object: "customer"}
	if updated == created {
		out.UpdatedAt = 0
	}
	a := c.Address // always present, since clients dereference it unchecked
	out.Address = &a
	return out
}

func (svc *Offers) setOrderCustomer(out *wire.OrderCalculated, customer coupon.ID) {
	out.CustomerID = wire.Nullable(svc.CustomerID(customer))
	out.Customer = &wire.OrderCustomer{ID: string(out.CustomerID), Object: "customer"}
}
