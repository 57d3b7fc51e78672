package vouchers

import (
	"cmp"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// CompileSpec converts a new code's request to the fields that override its campaign. The currency
// defaults to the project's.
func (svc *Service) CompileSpec(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, w *wire.VoucherCreate) (tables.Spec, error) {
	var sp tables.Spec
	if offerterms.IsPromotion(campaign) {
		return sp, domain.ErrPromotionHasNoCodes(c)
	}
	svc.domain.ResolveDates(p, campaign, &w.StartDate, &w.ExpirationDate)
	if w.StartDate != 0 {
		sp.Mask |= tables.SpecFrom
		sp.From = int64(w.StartDate)
	}
	if w.ExpirationDate != 0 {
		sp.Mask |= tables.SpecUntil
		sp.Until = int64(w.ExpirationDate)
	}
	if sp.Mask&(tables.SpecFrom|tables.SpecUntil) == tables.SpecFrom|tables.SpecUntil && sp.Until <= sp.From {
		return sp, core.Field(c, wire.KeyInvalidVoucher, "expiration_date", "must be after start_date")
	}
	if on, ok := w.Active.Get(); ok && !on {
		sp.Mask |= tables.SpecDisabled
	}
	if w.HolderOnly.Or(false) {
		sp.Mask |= tables.SpecHolderOnly
	}
	if err := svc.domain.CheckMetadata(c, domain.SchemaVoucher, "metadata", w.Metadata); err != nil {
		return sp, err
	}
	category, err := svc.domain.ResolveCategory(c, w.Category, w.CategoryID)
	if err != nil {
		return sp, err
	}
	setBytes(&sp, w, category)
	if sp.PIN, err = svc.compilePIN(c, w); err != nil {
		return sp, err
	}
	if err := svc.compileValue(c, p, campaign, w, &sp); err != nil {
		return sp, err
	}
	if err := svc.compileLimits(c, campaign, w, &sp); err != nil {
		return sp, err
	}
	return sp, domain.CheckSpec(c, &sp)
}

// setBytes copies the fields that are stored verbatim.
func setBytes(sp *tables.Spec, w *wire.VoucherCreate, category string) {
	if len(w.Metadata) > 0 {
		sp.Mask |= tables.SpecMetadata
		sp.Metadata = w.Metadata
	}
	if w.AdditionalInfo != "" {
		sp.Mask |= tables.SpecInfo
		sp.Info = []byte(w.AdditionalInfo)
	}
	if category != "" {
		sp.Mask |= tables.SpecCategory
		sp.Category = []byte(category)
	}
}

// compileValue compiles the code's discount or balance.
func (svc *Service) compileValue(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *tables.Spec) error {
	kind := domain.VoucherKind(campaign, w)
	if campaign != nil && kind != campaign.Voucher.Type {
		return core.Field(c, wire.KeyInvalidVoucher, "type", "does not match the campaign, which issues "+campaign.Voucher.Type)
	}
	switch {
	case w.Gift != nil && kind != wire.VoucherGift:
		return core.Field(c, wire.KeyInvalidVoucher, "gift", "is not allowed for a "+kind)
	case w.LoyaltyCard != nil && kind != wire.VoucherLoyalty:
		return core.Field(c, wire.KeyInvalidVoucher, "loyalty_card", "is not allowed for a "+kind)
	case w.Discount != nil && kind != wire.VoucherDiscount:
		return core.Field(c, wire.KeyInvalidVoucher, "discount", "is not allowed for a "+kind)
	case kind == wire.VoucherGift:
		return svc.compileGift(c, p, campaign, w, sp)
	case kind == wire.VoucherLoyalty:
		return compilePoints(c, campaign, w, sp)
	case w.Discount != nil:
		b, err := svc.domain.CompileDiscount(c, w.Discount, "", wire.KeyInvalidVoucher)
		if err != nil {
			return err
		}
		sp.Mask |= tables.SpecDiscount
		sp.Discount = b
		if campaign != nil {
			return domain.CheckBundleFits(c, wire.KeyInvalidVoucher, "discount.bundle", b, campaign.Limits)
		}
	case campaign == nil:
		return core.Field(c, wire.KeyInvalidVoucher, "discount", "is required for a discount voucher without a campaign. Specify a discount or a campaign")
	}
	return nil
}

func (svc *Service) compileGift(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *tables.Spec) error {
	g := w.Gift
	if g == nil {
		g = new(wire.Gift)
	}
	card, err := cardOf(c, g.Amount, g.Balance, cmp.Or(g.SubtractedAmount, w.Redemption.RedeemedAmount), wire.KeyInvalidGift, "gift.amount", "gift.balance")
	if err != nil {
		return err
	}
	sp.Mask |= domain.OriginMasks[g.Origin]
	if !card.set {
		if campaign == nil || g.Origin == wire.OriginBrought {
			return core.Field(c, wire.KeyInvalidGift, "gift.amount", "is required")
		}
		return nil // the campaign's amount
	}
	currency := g.Currency
	switch {
	case currency == "" && campaign != nil && campaign.Voucher.Currency != "":
		currency = campaign.Voucher.Currency
	case currency == "":
		currency = p.Currency
	}
	cur, err := money.ParseCurrency(currency)
	if err != nil {
		return core.Field(c, wire.KeyInvalidGift, "gift.currency", "is not an ISO 4217 currency code")
	}
	if err := money.CheckAmount(card.initial); err != nil {
		return core.Field(c, wire.KeyInvalidGift, "gift.amount", "is outside the allowed range for amounts")
	}
	card.opens = card.opens || g.Origin == wire.OriginBrought
	card.fill(sp, cur.Numeric())
	return nil
}

// compileLimits compiles redemption limits; null is unlimited. Without a campaign, the default is
// one use for a discount and unlimited for a card.
func (svc *Service) compileLimits(c *core.Call, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *tables.Spec) error {
	limit, set := domain.LimitOf(&w.Redemption)
	switch {
	case set:
	case campaign != nil:
		set = false
	case sp.Mask&tables.SpecGift != 0:
		limit, set = tables.Unlimited, true
	}
	if set {
		if err := domain.CheckLimits(c, wire.KeyInvalidVoucher, "", limit, 0); err != nil {
			return err
		}
		sp.Mask |= tables.SpecLimit
		sp.Limit = limit
	}
	if per, ok := w.Redemption.PerCustomer.Get(); ok {
		if per < 1 || per > money.IntMax {
			return core.Field(c, wire.KeyInvalidVoucher, "redemption.per_customer", "must be at least 1")
		}
		sp.Mask |= tables.SpecPerCustomer
		sp.PerCustomer = per
	}
	return nil
}

// findHolder resolves an ID or source ID without creating a customer.
func (svc *Service) findHolder(c *core.Call, p *catalog.Project, ref string) (customers.CustomerRef, error) {
	requested := &wire.Customer{SourceID: ref}
	if _, ok := svc.core.Secret.ParseID(coupon.PrefixCustomer, ref); ok {
		requested = &wire.Customer{ID: ref}
	} else if coupon.HasIDForm(coupon.PrefixCustomer, ref) {
		return customers.CustomerRef{}, foreignHolder(c, ref)
	}
	owner, err := svc.customers.IdentifyCustomer(c, p, requested)
	if err == nil && owner.Missing != nil {
		err = owner.Missing
	}
	if err == nil && owner.ID == (coupon.ID{}) && requested.SourceID != "" && strings.HasPrefix(ref, coupon.PrefixCustomer) {
		return customers.CustomerRef{}, foreignHolder(c, ref) // includes Voucherify's longer IDs
	}
	return owner, err
}

func foreignHolder(c *core.Call, ref string) error {
	return core.Field(c, wire.KeyInvalidCustomer, "holder_id", "is "+ref+", an ID from another server: identify the owner by source_id, email or phone")
}
