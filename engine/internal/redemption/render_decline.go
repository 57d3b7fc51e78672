package redemption

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// renderCodeDecline converts a failed check to an error with the details that support staff need.
func (ev *Evaluation) renderCodeDecline(p *Part, c *shard.Check) *wire.Error {
	details, field := declineDetails(c), ""
	switch c.Outcome {
	case coupon.CapacityExceeded:
		details = ev.Service.core.CapacityDetails()
	case coupon.RedemptionRules:
		if p.skip != "" {
			details = notStackable
		} else if !p.pointsFit() {
			field, details = ev.pointsErrorDetails(p)
		}
	case coupon.OrderRules:
		if ev.isCancelled() {
			field, details = ev.cancelledOrderDetails()
		} else if ev.paid.isLess {
			field, details = "order.amount", orderstate.OrderTotalDropped
		} else if d, ok := ev.discountOf(p); ok {
			details = d.Demand()
		}
	case coupon.VoucherDisabled:
		switch {
		case p.Campaign != nil && p.Campaign.Draft:
			details = "The campaign is a draft: only dry runs work until it is enabled"
		case p.promotion != nil && p.promotion.Off: // the shard reports this as a disabled campaign
			if details = "The promotion tier is disabled"; !p.Campaign.Active {
				details = "The promotion tier and its campaign are disabled"
			}
		}
	case coupon.PINRequired, coupon.PINWait, coupon.WrongPIN:
		details = ev.pinDetails(p, c.Outcome)
	case coupon.MissingAmount:
		field, details = ev.missingAmountDetails()
	case coupon.InvalidAmount:
		if ev.req.Sold && ev.priced == coupon.OK {
			field, details = ev.excessAmountDetails(p)
		}
	case coupon.VoucherExpired:
		if p.Campaign != nil && p.Campaign.JoinBy != 0 && c.Wanted == p.Campaign.JoinBy && !p.isRenewal() {
			details = "The sign-up deadline passed at " + coupon.FormatInstant(c.Wanted)
		}
	case coupon.NotTheHolder:
		details = holderDetails(&p.Look.View)
	case coupon.VoucherNotActiveNow:
		details = ev.nextOpenDetails(p)
	case coupon.CurrencyMismatch:
		details = ev.currencyMismatchDetails(p)
	case coupon.NoEffect:
		details = ev.noEffectDetails(p) + "The code was not used"
	case coupon.NotFound:
		details = "Cannot find " + strings.ReplaceAll(p.object(), "_", " ") + " with id " + p.requested.ID
		if ev.Service.typos.isMistyped(ev.View, ev.Project, p.requested.ID) {
			details = typoMessage
		}
	}
	if field == "" && c.Outcome == p.violation.outcome && c.Outcome != coupon.CurrencyMismatch {
		details = p.violation.details
	}
	e := core.Declined(ev.Call, c.Outcome, details)
	if c.Outcome == p.violation.outcome && p.violation.rule != nil {
		e.ValidationRuleID, e.RuleKey = p.violation.rule.ID, p.violation.key
	}
	e.LimitScope, e.Field = limitScope(c), field
	e.ResourceID, e.ResourceType = p.requested.ID, p.object()
	return e
}

// noEffectDetails explains why an applicable code deducts nothing, or returns "".
func (ev *Evaluation) noEffectDetails(p *Part) string {
	d, discounts := ev.discountOf(p)
	switch {
	case ev.Stack.Result().TotalAmount <= ev.Cart.Order.AlreadyPaid:
		return "Nothing is left to pay. "
	case discounts && d.ExcludeSaleItems:
		return "The discount does not apply to sale items. "
	case discounts && d.NoEffectReason() != "":
		return d.NoEffectReason() + " "
	}
	return ""
}

// missingAmountDetails identifies the missing price or amount.
func (ev *Evaluation) missingAmountDetails() (field, details string) {
	for i := range ev.Cart.Order.Items {
		if it := &ev.Cart.Order.Items[i]; !it.HasAmount && !it.HasPrice && it.Quantity > 0 {
			field = "order.items[" + strconv.Itoa(i) + "].price"
			return field, field + " is missing, and no stored product provides a price"
		}
	}
	return "order.amount", "order.amount is missing, and there are no items with prices. It is required even for an existing order"
}

// holderDetails explains an ownership decline.
func holderDetails(v *shard.CodeView) string {
	switch {
	case v.Holder != (coupon.ID{}):
		return "The voucher belongs to another customer"
	case v.Referral:
		return "The referral code has no owner: assign it to the referring customer"
	}
	return "The voucher is restricted to its owner but has none: assign it to a customer"
}

// currencyMismatchDetails explains a currency mismatch.
func (ev *Evaluation) currencyMismatchDetails(p *Part) string {
	if stored := ev.priorOrder.fixedCurrency; stored != coupon.NoCurrency && stored != ev.Cart.Currency {
		return orderstate.CurrencyFixedMessage(stored.String())
	}
	order, own := ev.Cart.Currency.String(), ev.Project.Currency
	if order == "" && ev.Order != nil {
		order = ev.Order.Currency
	}
	if v := &p.Look.View; v.IsGift {
		own = coupon.Currency(v.Currency).String()
		if requested := p.requested.Gift.Currency; requested != "" && requested != own {
			return "The credits are in " + requested + ", but the voucher is in " + cmp.Or(own, "points")
		}
	} else if d, ok := ev.discountOf(p); ok {
		own = cmp.Or(d.Currencies(), own)
		if _, fits := d.In(ev.Cart.Currency, ev.Cart.Home); fits && ev.Cart.Currency != orderlines.UnknownCurrency && ev.Cart.IsForeign() {
			return "The order is in " + order + ", but " + ev.countedBy(p) + " in " + ev.Project.Currency
		}
	}
	switch { // the code matches, but a budget or rule does not
	case own == order && p.isForeignCard(ev.Project):
		return "The order is in " + order + ", but the campaign counts card payments in " + CardCurrency(ev.Project, p.Campaign)
	case own == order:
		own = ev.Project.Currency
	}
	return "The order is in " + order + ", but the voucher is in " + own
}

func (ev *Evaluation) countedBy(p *Part) string {
	for i := range p.usages {
		if m := p.usages[i].Measure; p.limits[i].Most != countOnly && (m == shard.MeasureDiscount || m == shard.MeasureOrder) {
			return "a budget of the voucher is"
		}
	}
	return "a rule of the voucher is"
}

func limitScope(c *shard.Check) string {
	if c.Outcome != coupon.QuantityExceeded {
		return ""
	}
	if c.Scope == shard.ScopeCustomer {
		return wire.ScopePerCustomerPerCode
	}
	return wire.ScopePerCode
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
