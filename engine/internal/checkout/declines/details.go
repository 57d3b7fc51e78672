package declines

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// details explains a failed check, and names the request field that causes it, if any.
func (d Describer) details(p *pricing.Verdict, c *shard.Check) (field, details string) {
	switch outcome := c.Outcome; {
	case outcome == coupon.RedemptionRules && p.Skip != "":
		return "", notStackable
	case outcome == coupon.RedemptionRules && !p.PointsFit():
		return d.pointsErrorDetails(p)
	case outcome == coupon.OrderRules:
		return d.orderDetails(p)
	case outcome == coupon.MissingAmount:
		return d.MissingAmountDetails()
	case outcome == coupon.InvalidAmount && p.IsReported() && d.cart.Outcome == coupon.OK:
		return d.excessAmountDetails(p)
	case outcome == coupon.InvalidAmount && d.cart.OutcomeDetails() != "":
		return "order.items", d.cart.OutcomeDetails()
	}

	return "", cmp.Or(d.offerDetails(p, c), declineDetails(c))
}

func (d Describer) orderDetails(p *pricing.Verdict) (field, details string) {
	switch discount, isDiscount := d.cart.DiscountOf(p); {
	case d.in.IsCancelled:
		return d.CancelledOrderDetails()
	case d.in.Earlier.IsLess:
		return "order.amount", orderstate.OrderTotalDropped
	case isDiscount:
		return "", discount.Demand()
	}

	return "", ""
}

// offerDetails returns "" if the check alone explains the decline.
func (d Describer) offerDetails(p *pricing.Verdict, c *shard.Check) string {
	switch c.Outcome {
	case coupon.CapacityExceeded:
		return d.svc.core.CapacityDetails()
	case coupon.VoucherDisabled:
		return inactiveDetails(p)
	case coupon.PINRequired, coupon.PINWait, coupon.WrongPIN:
		return d.pinDetails(p, c.Outcome)
	case coupon.VoucherExpired:
		if p.Campaign != nil && p.Campaign.JoinBy != 0 && c.Wanted == p.Campaign.JoinBy && !p.IsRenewal() {
			return "The sign-up deadline passed at " + coupon.FormatInstant(c.Wanted)
		}
	case coupon.NotTheHolder:
		return holderDetails(&p.Look.View)
	case coupon.VoucherNotActiveNow:
		return d.nextOpenDetails(p)
	case coupon.CurrencyMismatch:
		return d.currencyMismatchDetails(p)
	case coupon.NoEffect:
		return d.noEffectDetails(p) + "The code was not used"
	case coupon.NotFound:
		return d.notFoundDetails(p)
	}

	return ""
}

// inactiveDetails explains a draft or a disabled tier. The shard reports both as a disabled campaign.
func inactiveDetails(p *pricing.Verdict) string {
	switch {
	case p.Campaign != nil && p.Campaign.Draft:
		return "The campaign is a draft: only dry runs work until it is enabled"
	case p.Tier == nil || !p.Tier.Off:
		return ""
	case p.Campaign.Active:
		return "The promotion tier is disabled"
	}

	return "The promotion tier and its campaign are disabled"
}

func (d Describer) notFoundDetails(p *pricing.Verdict) string {
	if d.svc.typos.isMistyped(d.in.View, d.in.Project, p.Requested.ID) {
		return typoMessage
	}

	return "Cannot find " + strings.ReplaceAll(p.Object(), "_", " ") + " with id " + p.Requested.ID
}

// noEffectDetails explains why an applicable code deducts nothing, or returns "".
func (d Describer) noEffectDetails(p *pricing.Verdict) string {
	discount, discounts := d.cart.DiscountOf(p)
	switch {
	case d.cart.Stack.Result().TotalAmount <= d.cart.Order.AlreadyPaid:
		return "Nothing is left to pay. "
	case discounts && d.svc.domain.GivesDeletedProduct(discount):
		return "The free product was deleted from the catalog. "
	case discounts && (d.cart.Stack.HasUnitAtFloor() || discount.HasGiftThatIsNeverFree()):
		return "The product cannot sell below its minimum price. "
	case discounts && discount.ExcludeSaleItems:
		return "The discount does not apply to sale items. "
	case discounts && discount.NoEffectReason() != "":
		return discount.NoEffectReason() + " "
	}
	return ""
}

// MissingAmountDetails identifies the missing price or amount.
func (d Describer) MissingAmountDetails() (field, details string) {
	for i := range d.cart.Order.Items {
		if it := &d.cart.Order.Items[i]; !it.HasAmount && !it.HasPrice && it.Quantity > 0 {
			field = "order.items[" + strconv.Itoa(i) + "].price"
			return field, field + " is missing, and no stored product provides a price"
		}
	}
	return "order.amount", "order.amount is missing, and there are no items with prices. It is required even for an existing order"
}

// holderDetails explains an ownership decline.
func holderDetails(v *tables.CodeView) string {
	switch {
	case v.Holder != (coupon.ID{}):
		return "The voucher belongs to another customer"
	case v.Referral:
		return "The referral code has no owner: assign it to the referring customer"
	}
	return "The voucher is restricted to its owner but has none: assign it to a customer"
}

// currencyMismatchDetails explains a currency mismatch.
func (d Describer) currencyMismatchDetails(p *pricing.Verdict) string {
	if stored := d.in.FixedCurrency; stored != money.NoCurrency && stored != d.cart.Currency {
		return orderstate.CurrencyFixedMessage(stored.String())
	}
	order, own := d.cart.Currency.String(), d.in.Project.Currency
	if order == "" && d.cart.Completed != nil {
		order = d.cart.Completed.Currency
	}
	if v := &p.Look.View; v.IsGift {
		own = money.Currency(v.Currency).String()
		if requested := p.Requested.Gift.Currency; requested != "" && requested != own {
			return "The credits are in " + requested + ", but the voucher is in " + cmp.Or(own, "points")
		}
	} else if discount, ok := d.cart.DiscountOf(p); ok {
		own = cmp.Or(discount.Currencies(), own)
		if _, fits := discount.In(d.cart.Currency, d.cart.Home); fits && d.cart.Currency != orderlines.UnknownCurrency && d.cart.IsForeign() {
			return "The order is in " + order + ", but " + d.countedBy(p) + " in " + d.in.Project.Currency
		}
	}
	switch { // the code matches, but a budget or rule does not
	case own == order && p.IsForeignCard(d.in.Project):
		return "The order is in " + order + ", but the campaign counts card payments in " + pricing.CardCurrency(d.in.Project, p.Campaign)
	case own == order:
		own = d.in.Project.Currency
	}
	return "The order is in " + order + ", but the voucher is in " + own
}

func (d Describer) countedBy(p *pricing.Verdict) string {
	for i := range p.Usages {
		if m := p.Usages[i].Measure; p.Limits[i].Most != pricing.CountOnly && (m == journal.MeasureDiscount || m == journal.MeasureOrder) {
			return "a budget of the voucher is"
		}
	}
	return "a rule of the voucher is"
}

func declineDetails(c *shard.Check) string {
	switch c.Outcome {
	case coupon.VoucherDisabled:
		return disabledDetails(c.Scope)
	case coupon.MissingCustomer:
		return "Identify the customer by id, source_id, email or phone"
	case coupon.LockedBySession:
		return "Try again when a reservation is released or expires. To use your own reservation, send its session.key"
	case coupon.VoucherNotActive:
		return "It starts at " + coupon.FormatInstant(c.Wanted)
	case coupon.VoucherExpired:
		if c.Wanted != 0 {
			return "It expired at " + coupon.FormatInstant(c.Wanted)
		}
	case coupon.QuantityExceeded:
		if c.Wanted != 0 {
			return strconv.FormatInt(c.Actual, 10) + " of " + strconv.FormatInt(c.Wanted, 10) + " redemptions used"
		}
	case coupon.GiftAmountExceeded, coupon.PointsExceeded:
		return "The balance is " + strconv.FormatInt(c.Actual, 10)
	}
	return ""
}

func disabledDetails(s shard.Scope) string {
	switch s {
	case shard.ScopeCode:
		return "The voucher is disabled"
	case shard.ScopeCampaign:
		return "The campaign is disabled"
	case shard.ScopeBoth:
		return "The voucher and its campaign are disabled"
	}
	return ""
}
