package campaigns

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A referral code can be redeemed by any customer except its owner, which the shard enforces.
// Package loyalty grants the rewards.

// compileReferral validates and encodes a referral program. It returns nil for other campaigns.
func (svc *Service) compileReferral(c *core.Call, p *catalog.Project, req *wire.CampaignCreate) (json.RawMessage, error) {
	program := req.ReferralProgram
	if req.CampaignType != wire.CampaignReferralProgram {
		if program != nil {
			return nil, core.Field(c, wire.KeyInvalidCampaignParams, "referral_program", "is only allowed in campaigns of type "+wire.CampaignReferralProgram)
		}
		if req.Voucher != nil && req.Voucher.IsReferralCode.Or(false) {
			return nil, core.Field(c, wire.KeyNotSupported, "voucher.is_referral_code", "is only allowed in campaigns of type "+wire.CampaignReferralProgram)
		}
		return nil, nil
	}
	if req.Voucher.Type != wire.VoucherDiscount || req.Voucher.HolderOnly.Or(false) {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "voucher", "must be a DISCOUNT_VOUCHER that is not restricted to its owner, because referred customers redeem it")
	}
	stored := wire.ReferralProgram{ConversionEventType: wire.EventRedemption}
	if program != nil {
		var err error
		if stored, err = svc.compileReferralProgram(c, p, program); err != nil {
			return nil, err
		}
	}
	text, err := json.Marshal(&redemption.ReferralContent{ReferralProgram: stored, Mailbox: true})
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return text, nil
}

// IsReferrer reports whether a customer, or a new one with that email address, owns the referral
// code.
func (svc *Service) IsReferrer(v *tables.CodeView, customer coupon.ID, email string) bool {
	if svc.domain.IsSameCustomer(customer, v.Holder) {
		return true
	}
	var known wire.Customer
	if email == "" && customer != (coupon.ID{}) && customer.Slot < coupon.Slots && svc.domain.ProfileOf(v.Project, customer, new(tables.CustomerView), &known) {
		email = known.Email
	}
	return svc.redemption.HasMailbox(svc.core.Catalog.View().Campaign(v.Campaign), v.Holder, email)
}

// compileReferralProgram validates the conversion event and rewards.
func (svc *Service) compileReferralProgram(c *core.Call, p *catalog.Project, w *wire.ReferralProgram) (stored wire.ReferralProgram, err error) {
	stored.ConversionEventType = cmp.Or(w.ConversionEventType, wire.EventRedemption)
	switch byEvent := stored.ConversionEventType == wire.EventOfCustomEvent; {
	case byEvent && (w.CustomEvent == nil || w.CustomEvent.Name == ""):
		return stored, core.Field(c, wire.KeyInvalidCampaignParams, "referral_program.custom_event.name", "is required: the event that completes a referral")
	case byEvent:
		stored.CustomEvent = w.CustomEvent
	case w.CustomEvent != nil && w.CustomEvent.Name != "":
		return stored, core.Field(c, wire.KeyInvalidCampaignParams, "referral_program.custom_event", "is only allowed with the conversion_event_type "+wire.EventOfCustomEvent)
	}
	if w.ReferrerReward != nil {
		reward, err := svc.campaignOfReward(c, p, w.ReferrerReward.Campaign, "referral_program.referrer_reward.campaign")
		if err != nil {
			return stored, err
		}
		stored.ReferrerReward = &wire.ReferrerReward{Campaign: reward.ID}
	}
	stored.RefereeReward, err = svc.compileRefereeReward(c, p, w.RefereeReward)
	return stored, err
}

func (svc *Service) compileRefereeReward(c *core.Call, p *catalog.Project, w *wire.RefereeReward) (*wire.RefereeReward, error) {
	const field = "referral_program.referee_reward"
	if w == nil || *w == (wire.RefereeReward{}) {
		return nil, nil
	}
	if w.Parent == nil || w.Parent.ID+w.Parent.Name == "" {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field+".related_object_parent.id", "is required: the campaign of the cards")
	}
	reward, err := svc.campaignOfReward(c, p, cmp.Or(w.Parent.ID, w.Parent.Name), field+".related_object_parent.id")
	if err != nil {
		return nil, err
	}
	amount, ok := w.Amount.Get()
	switch kind := reward.Voucher.Type; {
	case kind != wire.VoucherGift && kind != wire.VoucherLoyalty:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field+".related_object_parent.id", "must have gift cards or loyalty cards: set the referred customer's discount on the referral code")
	case w.Type != "" && w.Type != kind:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field+".type", "does not match the type of the campaign "+reward.Name+": "+kind)
	case !ok || amount < 1 || amount > money.AmountMax:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field+".amount", "must be at least 1")
	default:
		own := money.Points
		if kind == wire.VoucherGift {
			if own, err = money.ParseCurrency(cmp.Or(reward.Voucher.Currency, p.Currency)); err != nil {
				return nil, core.AsWire(c, err)
			}
		}
		if err := domain.CheckCurrency(c, wire.KeyInvalidCampaignParams, field+".currency", w.Currency, own.Numeric()); err != nil {
			return nil, err
		}
		return &wire.RefereeReward{Type: kind, Amount: w.Amount, Parent: &wire.CardsSource{ID: reward.ID, Name: reward.Name, Object: "CAMPAIGN"}}, nil
	}
}

// campaignOfReward finds a reward campaign, which must generate codes on demand.
func (svc *Service) campaignOfReward(c *core.Call, p *catalog.Project, ref, field string) (*catalog.Campaign, error) {
	reward, ok := svc.core.Catalog.View().CampaignByRef(p.Ordinal, ref)
	switch {
	case !ok:
		return nil, core.MissingRef(c, "campaign", ref, field)
	case reward.Type != wire.CampaignAutoUpdate || len(reward.Referral) > 0 || reward.CampaignType == wire.CampaignPromotion:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field, "must be a voucher campaign of type AUTO_UPDATE, so that a code is always available")
	}
	return reward, nil
}

// ConvertsOn reports whether a referred customer's event completes the referral.
func ConvertsOn(program *wire.ReferralProgram, event string) bool {
	return program != nil && program.CustomEvent != nil && program.CustomEvent.Name == event
}
