package loyalty

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ReferredBy returns the referral that an event converts, or nil. For public keys an invalid code
// is ignored, so as not to reveal whether it exists.
func (ly *Loyalty) ReferredBy(ctx context.Context, c *core.Call, req *wire.CustomEvent, customer coupon.ID) (*journal.Referred, error) {
	if req.Referral == nil || req.Referral.Code+req.Referral.ReferrerID == "" {
		return nil, nil
	}
	l, decline, err := ly.referralCode(ctx, c, req)
	switch {
	case err != nil:
		return nil, err
	case decline == nil && ly.campaigns.IsReferrer(&l.View, customer, ""):
		decline = core.Fail(c, wire.KeyReferrerNotPermittedToRedeem, "Customers cannot use their own referral code")
	case decline == nil:
		decline = ly.checkReferralActive(c, l)
	}
	if decline != nil {
		if core.AsShopper(c) != nil {
			return nil, nil
		}
		if decline.Field == "" {
			decline.Field = "referral.code"
		}
		return nil, decline
	}
	campaign := ly.core.Catalog.View().Campaign(l.View.Campaign)
	if campaign == nil || !campaigns.ConvertsOn(domain.ReferralProgramOf(campaign), req.Event) {
		return nil, nil
	}
	return &journal.Referred{Campaign: campaign.Ordinal, Code: journal.CodePlace{Slot: l.View.Slot, Ordinal: l.View.Ordinal}}, nil
}

// referralCode finds an event's referral code, directly or through the referrer.
func (ly *Loyalty) referralCode(ctx context.Context, c *core.Call, req *wire.CustomEvent) (l *shard.Look, decline *wire.Error, err error) {
	if req.Referral.Code == "" {
		return ly.codeOfReferrer(ctx, c, req)
	}
	_, l, err = ly.domain.FindCode(ctx, c, req.Referral.Code)
	switch {
	case core.IsKey(err, wire.KeyNotFound):
		return nil, core.MissingRef(c, "voucher", req.Referral.Code, "referral.code"), nil
	case err != nil:
		return nil, nil, err
	case !l.View.Referral || l.View.Holder == (coupon.ID{}):
		return nil, core.Field(c, wire.KeyInvalidPayload, "referral.code", "is not an assigned referral code"), nil
	}
	return l, nil, nil
}

// codeOfReferrer finds the referrer's code whose program converts on the event.
func (ly *Loyalty) codeOfReferrer(ctx context.Context, c *core.Call, req *wire.CustomEvent) (*shard.Look, *wire.Error, error) {
	customer, err := ly.customers.CurrentCustomer(ctx, c, req.Referral.ReferrerID, core.RoleUser)
	if core.IsKey(err, wire.KeyNotFound) {
		return nil, core.MissingRef(c, "customer", req.Referral.ReferrerID, "referral.referrer_id"), nil
	}
	if err != nil {
		return nil, nil, err
	}
	if err := ly.customers.AwaitViews(ctx); err != nil { // include a code just assigned
		return nil, nil, domain.ViewError(c, err)
	}
	v := ly.core.Catalog.View()
	p := domain.ProjectOf(c, v)
	page, err := ly.domain.Views.Codes(views.CodeQuery{Project: p.Ordinal, Holder: customer.ID, Limit: domain.LedgerScanMax})
	if err != nil {
		return nil, nil, domain.ViewError(c, err)
	}
	for _, ref := range page.Codes {
		l := new(shard.Look)
		if err := ly.domain.LookupRef(p, ref, l); err != nil {
			return nil, nil, core.AsWire(c, err)
		}
		if l.View.Found && !l.View.Deleted && l.View.Referral && campaigns.ConvertsOn(domain.ReferralProgramOf(v.Campaign(l.View.Campaign)), req.Event) {
			return l, nil, nil
		}
	}
	return nil, core.Field(c, wire.KeyInvalidPayload, "referral.referrer_id", "has no code in a referral program with the conversion event "+req.Event), nil
}

// checkReferralActive returns an error if the code or its campaign is disabled or expired.
func (ly *Loyalty) checkReferralActive(c *core.Call, l *shard.Look) *wire.Error {
	campaign := ly.core.Catalog.View().Campaign(l.View.Campaign)
	switch {
	case l.View.Disabled || campaign != nil && !campaign.Active:
		return core.Declined(c, coupon.VoucherDisabled, "")
	case l.Now >= l.View.Until || campaign != nil && campaign.End != 0 && l.Now >= campaign.End:
		return core.Declined(c, coupon.VoucherExpired, "")
	}
	return nil
}
