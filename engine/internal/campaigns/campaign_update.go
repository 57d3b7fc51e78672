package campaigns

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// compileVoucherPatch compiles an update of a campaign's discount, code limits and initial card
// balance.
func (svc *Service) compileVoucherPatch(c *core.Call, campaign *catalog.Campaign, w *wire.CampaignVoucher) (p catalog.VoucherPatch, err error) {
	const key = wire.KeyInvalidCampaignParams
	now := svc.render.CampaignVoucher(campaign)
	if w == nil || campaign.Ordinal == noCampaign {
		return p, nil
	}
	fixed := func(field, details string) error {
		return core.Field(c, wire.KeyNotSupported, "voucher."+field, "cannot be changed: "+details)
	}
	switch {
	case w.Type != "" && w.Type != now.Type:
		return p, fixed("type", "the voucher type is fixed when the campaign is created")
	case w.IsReferralCode.Or(false) && len(campaign.Referral) == 0:
		return p, fixed("is_referral_code", "the voucher type is fixed when the campaign is created")
	case w.HolderOnly.Set && w.HolderOnly.Or(false) != now.HolderOnly.Or(false) && !svc.isEmptyDraft(campaign):
		return p, fixed("holder_only", "the owner restriction is fixed when the campaign is created")
	case w.CodeConfig != nil && !vouchers.JSONContains(now.CodeConfig, w.CodeConfig) && !svc.isEmptyDraft(campaign):
		return p, fixed("code_config", "the code format is fixed when the campaign is created")
	case w.Gift != nil && w.Gift.Currency != "" && w.Gift.Currency != campaign.Voucher.Currency:
		return p, fixed("gift.currency", "the currency of cards is fixed")
	case w.Gift != nil && w.Gift.Effect != "" && w.Gift.Effect != wire.EffectApplyToOrder:
		return p, fixed("gift.effect", onlyOrderEffect)
	case w.Redemption.IsUsed():
		return p, fixed("redemption.redeemed_quantity", vouchers.PriorUsageNotAllowed)
	case w.Discount != nil && now.Discount == nil:
		return p, core.Field(c, key, "voucher.discount", "is not allowed for a "+now.Type)
	case w.Gift != nil && now.Gift == nil:
		return p, core.Field(c, key, "voucher.gift", "is not allowed for a "+now.Type)
	case w.LoyaltyCard != nil && now.LoyaltyCard == nil:
		return p, core.Field(c, key, "voucher.loyalty_card", "is not allowed for a "+now.Type)
	}
	if svc.isEmptyDraft(campaign) {
		if err := svc.patchEmptyDraft(c, now, w, &p); err != nil {
			return p, err
		}
	}
	switch b, err := svc.vouchers.PatchDiscount(c, now.Discount, w.Discount, "voucher.", key); {
	case err != nil:
		return p, err
	case b != nil:
		p.Discount = catalog.Set(b)
	}
	if g := w.Gift; g != nil && g.Amount.Set && g.Amount.Value != campaign.Voucher.GiftAmount {
		changed := catalog.VoucherSpec{}
		if err := svc.compileCampaignGift(c, domain.ProjectOf(c, svc.core.Catalog.View()), g, &changed); err != nil {
			return p, err
		}
		p.GiftAmount = catalog.Set(changed.GiftAmount)
	}
	if l := w.LoyaltyCard; l != nil && l.Points.Set && l.Points.Value != campaign.Voucher.GiftAmount {
		points, err := redemption.PointsOf(c, l, key, "voucher.loyalty_card")
		if err != nil {
			return p, err
		}
		p.GiftAmount = catalog.Set(points)
	}
	if l := w.LoyaltyCard; l != nil && l.ExpirationRules != nil {
		if p.PointsEnd = catalog.Clear[json.RawMessage](); l.ExpirationRules.IsSet() {
			rules, err := domain.CompilePointsExpiry(c, l.ExpirationRules, key, "voucher.loyalty_card.expiration_rules")
			if err != nil {
				return p, err
			}
			p.PointsEnd = catalog.Set(rules)
		}
	}
	limit, perCustomer, err := vouchers.EditLimits(c, key, "voucher.", now.Redemption.Quantity, now.Redemption.PerCustomer,
		wire.RedemptionLimitEdit{Quantity: w.Redemption.Quantity, PerCustomer: w.Redemption.PerCustomer})
	p.Quantity, p.PerCustomer = domain.PatchOf(limit), domain.PatchOf(perCustomer)
	return p, err
}

// patchEmptyDraft compiles the fields that can change only in a draft without codes.
func (svc *Service) patchEmptyDraft(c *core.Call, now, w *wire.CampaignVoucher, p *catalog.VoucherPatch) error {
	if w.HolderOnly.Set {
		p.HolderOnly = catalog.Set(w.HolderOnly.Or(false))
	}
	if w.CodeConfig == nil || vouchers.JSONContains(now.CodeConfig, w.CodeConfig) {
		return nil
	}
	stored, err := compileCodeConfig(c, domain.ProjectOf(c, svc.core.Catalog.View()), w.CodeConfig)
	p.CodeConfig = catalog.Set(stored)
	return err
}

// campaignSnapshot returns the campaign fields that a stale copy must not revert.
func (svc *Service) campaignSnapshot(m *catalog.Campaign) any {
	return struct {
		Voucher, Limits, Schedule, Publishing any
		Start, End, Session                   int64
		Name, Zone, AskPIN                    string
		Public, Exclusive, InStore            bool
		Branches                              []string
		Automatic                             bool
		JoinBy                                int64
		Sale, OneCodePerOrder                 bool `json:",omitempty"`
	}{svc.render.CampaignVoucher(m), m.Limits, m.Schedule, m.Publishing, m.Start, m.End, m.SessionSeconds, m.Name, m.TimeZone, m.AskPIN, m.PublicCodes, m.Exclusive, m.InStore, m.Branches, m.Automatic, m.JoinBy, m.Sale, m.OneCodePerOrder}
}

func (svc *Service) beginCampaignEdit(m *catalog.Campaign) *domain.Edit {
	s := &domain.Edit{Kind: "campaign", ID: m.ID, Updated: wire.Time(m.Updated), Was: svc.campaignSnapshot(m)}
	if m.Updated == m.Created {
		s.Updated = 0
	}
	return s
}

// guardCampaign rejects an update that would revert the campaign to a stale copy.
func (svc *Service) guardCampaign(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) error {
	if !body.Decides(campaign) && body.Name.IsZero() {
		return nil
	}
	copied := wire.Copied{UpdatedAt: req.UpdatedAt, CreatedAt: req.CreatedAt}
	return svc.domain.CheckStaleCopy(c, svc.beginCampaignEdit(campaign), &copied, svc.campaignSnapshot(body.On(campaign)))
}

const keptCardsNotice = "Existing gift cards keep their expiration, unless their origin is GIVEN_AWAY or GOODWILL. " +
	"To expire them, change their own expiration_date."

// campaignNotices describes how updated limits interact with earlier redemptions.
func (svc *Service) campaignNotices(ctx context.Context, c *core.Call, previous *catalog.Campaign, ordinal uint32, body *catalog.UpdateCampaign) (out []string) {
	now := svc.core.Catalog.View().Campaign(ordinal)
	if now == nil || now.Deleted != 0 {
		return nil
	}
	if endedNotice := vouchers.CampaignEndedNotice(now, wire.Time(svc.core.Clock.UnixMilli())); endedNotice != "" && !body.End.IsZero() {
		out = append(out, endedNotice)
	}
	if body.KeepsCards {
		out = append(out, keptCardsNotice)
	}
	out = append(out, svc.vouchers.CampaignConflicts(now)...)
	used := int64(0)
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(ordinal)
		used += info.Redeemed - info.RolledBack
	}
	limit := now.Voucher.Quantity
	if before := previous.Voucher.Quantity; limit != catalog.Unlimited && (before == catalog.Unlimited || limit < before) && used >= limit {
		out = append(out, fmt.Sprintf("Codes that were redeemed %s or more can no longer be redeemed.", domain.FormatTimes(limit)))
	}
	if now.Voucher.PerCustomer > 0 && previous.Voucher.PerCustomer == 0 && used > 0 {
		out = append(out, "Earlier uses of the codes do not count toward the new per-customer limit.")
	}
	if body.Limits.IsZero() {
		return out
	}
	for _, l := range svc.redemption.LimitsUsed(ctx, c, domain.ProjectOf(c, svc.core.Catalog.View()), now) {
		for _, m := range render.LimitMeasures(&l.CampaignLimit) {
			if maximum, ok := m.Most.Get(); ok && l.Used >= maximum {
				out = append(out, fmt.Sprintf("The limit of %d %s is already reached: usage is %d. Redemptions that count toward it will be declined.", maximum, m.Name, l.Used))
			}
		}
	}
	return out
}
