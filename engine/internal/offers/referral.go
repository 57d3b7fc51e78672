package offers

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A referral code can be redeemed by any customer except its owner, which the shard enforces.
// Package loyalty grants the rewards.

// compileReferral validates and encodes a referral program. It returns nil for other campaigns.
func (svc *Offers) compileReferral(c *core.Call, p *catalog.Project, req *wire.CampaignCreate) (json.RawMessage, error) {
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
	text, err := json.Marshal(&referralContent{stored, true})
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return text, nil
}

// referralContent is a stored referral program.
type referralContent struct {
	wire.ReferralProgram
	// Mailbox treats any address of the referrer's mailbox as the referrer, regardless of
	// email_identity. Older programs do not set it.
	Mailbox bool `json:"mailbox,omitempty"`
}

// isSelfReferral reports whether the customer shares the referrer's mailbox. The shard checks for the
// same customer.
func (ev *Evaluation) isSelfReferral(p *part) bool {
	v := &p.Look.View
	if !v.Referral || v.Holder == (coupon.ID{}) {
		return false
	}
	who := ev.customerProfile()
	return who != nil && ev.E.hasMailbox(p.campaign, v.Holder, who.customer.Email)
}

// IsReferrer reports whether a customer, or a new one with that email address, owns the referral
// code.
func (svc *Offers) IsReferrer(v *shard.CodeView, who coupon.ID, email string) bool {
	if svc.IsSameCustomer(who, v.Holder) {
		return true
	}
	var known wire.Customer
	if email == "" && who != (coupon.ID{}) && who.Slot < coupon.Slots && svc.profileOf(v.Project, who, new(shard.CustomerView), &known) {
		email = known.Email
	}
	return svc.hasMailbox(svc.core.Catalog.View().Campaign(v.Campaign), v.Holder, email)
}

// hasMailbox reports whether email belongs to the referrer's mailbox.
func (svc *Offers) hasMailbox(campaign *catalog.Campaign, referrer coupon.ID, email string) bool {
	var program referralContent
	mailbox := coupon.EmailName(email, true)
	if mailbox == "" || campaign == nil || referrer.Slot >= coupon.Slots || json.Unmarshal(campaign.Referral, &program) != nil || !program.Mailbox {
		return false
	}
	var v shard.CustomerView
	var c wire.Customer
	return svc.profileOf(campaign.Project, referrer, &v, &c) && mailbox == coupon.EmailName(c.Email, true)
}

// compileReferralProgram validates the conversion event and rewards.
func (svc *Offers) compileReferralProgram(c *core.Call, p *catalog.Project, w *wire.ReferralProgram) (stored wire.ReferralProgram, err error) {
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

func (svc *Offers) compileRefereeReward(c *core.Call, p *catalog.Project, w *wire.RefereeReward) (*wire.RefereeReward, error) {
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
	case !ok || amount < 1 || amount > coupon.AmountMax:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field+".amount", "must be at least 1")
	default:
		own := coupon.Points
		if kind == wire.VoucherGift {
			if own, err = coupon.ParseCurrency(cmp.Or(reward.Voucher.Currency, p.Currency)); err != nil {
				return nil, core.AsWire(c, err)
			}
		}
		if err := checkCurrency(c, wire.KeyInvalidCampaignParams, field+".currency", w.Currency, own.Numeric()); err != nil {
			return nil, err
		}
		return &wire.RefereeReward{Type: kind, Amount: w.Amount, Parent: &wire.CardsSource{ID: reward.ID, Name: reward.Name, Object: "CAMPAIGN"}}, nil
	}
}

// campaignOfReward finds a reward campaign, which must generate codes on demand.
func (svc *Offers) campaignOfReward(c *core.Call, p *catalog.Project, ref, field string) (*catalog.Campaign, error) {
	reward, ok := svc.core.Catalog.View().CampaignByRef(p.Ordinal, ref)
	switch {
	case !ok:
		return nil, core.MissingRef(c, "campaign", ref, field)
	case reward.Type != wire.CampaignAutoUpdate || len(reward.Referral) > 0 || reward.CampaignType == wire.CampaignPromotion:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field, "must be a voucher campaign of type AUTO_UPDATE, so that a code is always available")
	}
	return reward, nil
}

// ReferralProgramOf returns a campaign's referral program, or nil.
func ReferralProgramOf(c *catalog.Campaign) *wire.ReferralProgram {
	out := new(wire.ReferralProgram)
	if c == nil || len(c.Referral) == 0 || json.Unmarshal(c.Referral, out) != nil {
		return nil
	}
	return out
}

// ConvertsOn reports whether a referred customer's event completes the referral.
func ConvertsOn(program *wire.ReferralProgram, event string) bool {
	return program != nil && program.CustomEvent != nil && program.CustomEvent.Name == event
}
