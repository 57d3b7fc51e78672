package domain

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Defaults holds every default that depends on a project's `defaults` setting. See
// docs/reference/project-settings.md.
type Defaults struct {
	// applicable and perCategory limit the codes applied per request and per category.
	applicable, perCategory int64
	// NoEffect is the stacking rule for a code that deducts nothing.
	NoEffect string
	// unlimited makes campaigns and discount codes unlimited by default instead of single-use.
	unlimited bool
	// AnyRedeemer lets any customer redeem an owned code unless holder_only is set.
	AnyRedeemer bool
	// OffersStandalone includes discount codes without a campaign or owner in qualifications.
	OffersStandalone bool
	// CombinesCodes lets an order have several discount codes of a new campaign.
	CombinesCodes bool
	// shortCodes makes voucherifyCodeConfig the default format, except for gift cards.
	shortCodes bool
	// sharesSchema validates campaign metadata against the voucher schema by default.
	sharesSchema bool
	// VoucherifyFormat makes responses follow Voucherify's OpenAPI spec where Scrip's released format
	// differs.
	VoucherifyFormat bool
}

// DefaultsOf returns a project's defaults.
func DefaultsOf(p *catalog.Project) Defaults {
	if p.Defaults == wire.DefaultsVoucherify { // values from StackingRules in its OpenAPI spec
		return Defaults{applicable: 5, perCategory: 1, NoEffect: wire.NoEffectRedeem, unlimited: true, AnyRedeemer: true, OffersStandalone: true,
			CombinesCodes: true, shortCodes: true, sharesSchema: true, VoucherifyFormat: true}
	}

	return Defaults{applicable: wire.RedeemablesMax, perCategory: wire.RedeemablesMax, NoEffect: wire.NoEffectSkip}
}

// SessionSecondsOf returns a project's session_ttl_max.
func SessionSecondsOf(p *catalog.Project) int64 {
	return cmp.Or(p.SessionSeconds, coupon.SessionSecondsDefault)
}

// DefaultsName returns the API name of a project's defaults.
func DefaultsName(p *catalog.Project) string {
	if p.Defaults == wire.DefaultsVoucherify {
		return p.Defaults
	}

	return wire.Defaults202701
}

// WhoseDefaults is DefaultsName for the caller's project.
func (svc *Service) WhoseDefaults(c core.Call) string {
	if p := ProjectOf(&c, svc.core.Catalog.View()); p != nil {
		return DefaultsName(p)
	}
	return wire.Defaults202701
}

// LiftsLimit reports whether an omitted limit means unlimited. Imports do not use it, because their
// report states the value of each row.
func (d Defaults) LiftsLimit(requested *wire.RedemptionLimit) bool {
	_, set := LimitOf(requested)
	return d.unlimited && !set
}

// voucherifyCodeConfig returns Voucherify's default code format. Registers and forms built for it accept no
// longer codes.
func voucherifyCodeConfig() *wire.CodeConfig {
	return &wire.CodeConfig{Length: wire.Some[int64](8), Charset: "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"}
}

// WithCodes applies the default code format. Gift cards keep long codes to resist guessing.
func (d Defaults) WithCodes(req *wire.CampaignCreate) *wire.CampaignCreate {
	if w := req.Voucher; !d.shortCodes || w == nil || w.CodeConfig != nil || w.Type == wire.VoucherGift || req.CampaignType == wire.CampaignPromotion {
		return req
	}
	own, voucher := *req, *req.Voucher
	own.Voucher, voucher.CodeConfig = &voucher, voucherifyCodeConfig()
	return &own
}

// UsesVoucherSchema reports whether a new campaign's metadata uses the voucher schema. Only
// Voucherify's defaults read the field.
func (d Defaults) UsesVoucherSchema(req *wire.CampaignCreate) bool {
	return d.sharesSchema && req.CampaignType != wire.CampaignPromotion && req.UseVoucherMetadataSchema.Or(true)
}

func SchemaOfCampaign(ofVouchers bool) string {
	if ofVouchers {
		return SchemaVoucher
	}
	return schemaCampaign
}

// OmitImplicitEffect clears a discount effect that the campaign never specified.
func OmitImplicitEffect(c *catalog.Campaign, d *wire.Discount) {
	if c != nil && c.Voucher.EffectUnsaid && d != nil && d.Effect == wire.EffectApplyToOrder {
		d.Effect = ""
	}
}

const DefaultProject = "default"
