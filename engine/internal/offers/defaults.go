package offers

import (
	"cmp"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Defaults are what holds in a project where nobody says anything else. All that differs between those of Scrip and
// those of Voucherify is here; docs/reference/voucherify.md has a row for each field.
type Defaults struct {
	// applicable is how many codes of one request count, perCategory how many of one category.
	applicable, perCategory int64
	// NoEffect is the rule for a code that takes nothing off. A project keeps it among its stacking rules.
	NoEffect string
	// unlimited: a campaign or a discount code that is made without a number of uses has no limit; else one use.
	unlimited bool
	// open: anybody may redeem a code that has a holder, unless the code or its campaign says holder_only.
	open bool
	// offersStandalone: qualifications list the discount codes that have neither a campaign nor a holder.
	offersStandalone bool
	// shortCodes: a campaign that says nothing of its codes has those of theirCodes, unless they are gift cards.
	shortCodes bool
	// sharesSchema: the metadata of a campaign with codes meet the schema of vouchers, unless it says otherwise.
	sharesSchema bool
	// TheirShapes: answers have the form of Voucherify's description where releases of Scrip have promised another one.
	TheirShapes bool
}

// DefaultsOf are those of a project.
func DefaultsOf(p *catalog.Project) Defaults {
	if p.Defaults == wire.DefaultsVoucherify { // the numbers are those of StackingRules in its published description
		return Defaults{applicable: 5, perCategory: 1, NoEffect: wire.NoEffectRedeem, unlimited: true, open: true, offersStandalone: true,
			shortCodes: true, sharesSchema: true, TheirShapes: true}
	}
	return Defaults{applicable: wire.RedeemablesMax, perCategory: wire.RedeemablesMax, NoEffect: wire.NoEffectSkip}
}

// DefaultsShown is the API's word for whose they are.
func DefaultsShown(p *catalog.Project) string { return cmp.Or(p.Defaults, wire.DefaultsScrip) }

// WhoseDefaults is DefaultsShown for the caller's project.
func (e *Offers) WhoseDefaults(c core.Call) string {
	if p := ProjectOf(&c, e.core.Catalog.View()); p != nil {
		return DefaultsShown(p)
	}
	return wire.DefaultsScrip
}

// DefaultsKept is the catalog's word. It has none for those of Scrip, so that older nodes can read such a project.
func DefaultsKept(said string) string {
	if said == wire.DefaultsScrip {
		return ""
	}
	return said
}

// liftsLimit reports that what a request makes has no limit of uses, since the request names none. The rows of a list
// do not ask here: the report of an import promises what each of them is worth.
func (d Defaults) liftsLimit(said *wire.RedemptionLimit) bool {
	_, set := limitOf(said)
	return d.unlimited && !set
}

// theirCodes are those of a new project of Voucherify. Tills and forms that were made for them take no longer ones.
func theirCodes() *wire.CodeConfig {
	return &wire.CodeConfig{Length: wire.Some[int64](8), Charset: "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"}
}

// withCodes is a request for a campaign with what its codes look like. A guessed gift card is money, so those stay long.
func (d Defaults) withCodes(req *wire.CampaignCreate) *wire.CampaignCreate {
	if w := req.Voucher; !d.shortCodes || w == nil || w.CodeConfig != nil || w.Type == wire.VoucherGift || req.CampaignType == wire.CampaignPromotion {
		return req
	}
	own, voucher := *req, *req.Voucher
	own.Voucher, voucher.CodeConfig = &voucher, theirCodes()
	return &own
}

// usesVoucherSchema reports that the metadata of a new campaign meet the schema of vouchers. Releases have ignored the field.
func (d Defaults) usesVoucherSchema(req *wire.CampaignCreate) bool {
	return d.sharesSchema && req.CampaignType != wire.CampaignPromotion && req.UseVoucherMetadataSchema.Or(true)
}

// schemaOfCampaign names the schema that the metadata of a campaign meet.
func schemaOfCampaign(ofVouchers bool) string {
	if ofVouchers {
		return schemaVoucher
	}
	return schemaCampaign
}

// withoutUnsaid leaves out of a campaign's discount the effect that nobody has named.
func withoutUnsaid(c *catalog.Campaign, d *wire.Discount) {
	if c != nil && c.Voucher.EffectUnsaid && d != nil && d.Effect == wire.EffectApplyToOrder {
		d.Effect = ""
	}
}
