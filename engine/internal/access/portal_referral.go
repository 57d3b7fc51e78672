package access

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/wire"
)

// addReferral adds a referral code, or the offer of one, to its referrer's wallet. Customer
// conditions and limits apply to the friends, so the referrer is not tested against them.
func (p *Service) addReferral(ctx context.Context, c *core.Call, item *qualification.Offer, wallet *wire.Wallet) error {
	req := &wire.RedeemRequest{Customer: &wire.Customer{ID: core.AsShopper(c).ID}}
	friend, err := p.qualification.NewQualifier(ctx, c, req, pricing.Assumptions{AnyOrder: true, AnyCustomer: true})
	if err != nil {
		return err
	}
	defer friend.Release()

	program := friend.View.Campaign(item.Campaign)
	if program == nil { // deleted meanwhile
		return nil
	}

	ev, err := friend.TryCampaign(ctx, program)
	if err != nil {
		return err
	}
	programDecline := ev.DeclineForAnyOrder()
	reward := p.referrerReward(ev, domain.ReferralProgramOf(program))

	if item.Object() == wire.ObjectCampaign {
		offer := p.walletOffer(ev, item, programDecline)
		offer.Voucher.IsReferralCode = wire.Some(true)
		offer.ReferrerReward = reward
		wallet.Offers = append(wallet.Offers, offer)
		return nil
	}

	if ev, err = friend.Try(ctx, item); err != nil {
		return err
	}
	code, err := p.walletCode(ctx, ev, item)
	if err != nil {
		return err
	}
	code.ReferrerReward = reward

	// The owner's own decline would hide that the program has run out for the friends too.
	if programDecline != nil && programDecline.LimitScope == wire.ScopePerCampaign {
		code.Refusal = programDecline
	}

	wallet.Codes = append(wallet.Codes, code)
	return nil
}

// referrerReward returns the terms of the referrer's reward, or nil if none can be issued now.
func (p *Service) referrerReward(ev *qualification.Evaluation, program *wire.ReferralProgram) *wire.CampaignVoucher {
	if program == nil || program.ReferrerReward == nil {
		return nil
	}

	rewards, ok := ev.Input.View.CampaignByRef(ev.Call.Caller.Project, program.ReferrerReward.Campaign)
	if !ok || !redemption.CanIssueRewards(rewards, ev.Input.Now) {
		return nil
	}

	terms := p.render.CampaignVoucher(rewards)
	terms.CodeConfig = nil // would help to guess codes
	return terms
}
