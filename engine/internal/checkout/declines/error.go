package declines

import (
	"fmt"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// DeclineError returns the reason why the request is declined, or nil.
func (d Describer) DeclineError() *wire.Error {
	check, p := d.result.Declined()
	if check == nil {
		return nil
	}
	return d.Decline(p, check)
}

// Decline converts a failed check to an error that names the code and limit.
func (d Describer) Decline(p *pricing.Verdict, c *shard.Check) *wire.Error {
	e := d.CodeDecline(p, c)
	switch {
	case c == d.result.SessionLimit:
		e.LimitScope = wire.ScopeSessionsPerCustomer
		e.Details = "The customer has " + strconv.FormatInt(c.Actual, 10) + " open reservations"
	case c.Outcome == coupon.OrderRules && p.Look.View.IsGift && d.cart.ForbidsCardPayment():
		e.Details = orderstate.NoCardForCards
	case c.Outcome == coupon.RedemptionRules && p.WrongStore:
		e.Field, e.Details = "branch", d.validStoresMessage(p.Campaign)
	case c.Outcome == coupon.RedemptionRules && p.MissingIdentifier != "":
		e.Field, e.LimitScope = "identifiers."+p.MissingIdentifier, wire.ScopePerIdentifier
		e.Details = fmt.Sprintf("The campaign has a limit per %s, but the request does not specify one", p.MissingIdentifier)
	case c.Outcome == coupon.QuantityExceeded && d.exceedsReferrals(p):
		e.LimitScope, e.Details = "", secondReferral
	case p.FailedLimit > 0:
		addLimitDetails(e, p.Limits[p.FailedLimit-1], c)
	}
	e.Lacks = d.UnmetRequirements(p, c.Outcome)
	e.ShopperMessage = d.shopperMessage(p, c, e)
	return e
}

func addLimitDetails(e *wire.Error, l *offerterms.Limit, c *shard.Check) {
	e.LimitScope, e.LimitPeriod = l.Scope, l.Period
	if l.Measure != wire.MeasureRedemptions {
		e.LimitMeasure = l.Measure
	}
	switch {
	case c.Outcome == coupon.MissingCustomer:
		e.Details = "The campaign has a per-customer limit. Send customer with an id, source_id, email or phone"
	case l.Measure == wire.MeasureMonths: // the details have the expiration
	case c.Wanted != 0:
		e.Details = strconv.FormatInt(c.Actual, 10) + " of " + strconv.FormatInt(c.Wanted, 10) + describeUsage(l)
	}
}

// describeUsage identifies a limit in a decline message.
func describeUsage(l *offerterms.Limit) (text string) {
	switch text = " used"; l.Measure {
	case wire.MeasureRedemptions:
		text = " redemptions used"
	case wire.MeasureUnits:
		text = " units used"
	case wire.MeasureCustomers:
		return " customers already use this offer"
	}
	switch l.Scope {
	case wire.ScopePerCampaign:
		text += " by the whole campaign"
	case wire.ScopePerCustomerPerCode, wire.ScopePerCustomerPerCampaign:
		text += " by this customer"
	case wire.ScopePerBranch:
		text += " by this store"
	case wire.ScopePerIdentifier:
		text += " for this " + l.Identifier
	}
	switch l.Period {
	case "":
	case wire.PeriodDay:
		text += " today"
	default:
		text += " this " + l.Period
	}
	return text
}

const secondReferral = "An order accepts only one referral code"

// exceedsReferrals reports whether a code was declined because its order has another referral code.
func (d Describer) exceedsReferrals(p *pricing.Verdict) bool {
	if pricing.IsSecondReferral(p, d.result.Sequence, d.result.Applied) {
		return true
	}

	order := d.request.Order

	return p.FailedLimit > 0 && order != nil && p.Usages[p.FailedLimit-1].Meter == d.svc.domain.ReferralCounter(d.in.Project, order)
}

// CodeDecline converts a failed check to an error with the details that support staff need.
func (d Describer) CodeDecline(p *pricing.Verdict, c *shard.Check) *wire.Error {
	field, details := d.details(p, c)
	if field == "" && c.Outcome == p.Violation.Outcome && c.Outcome != coupon.CurrencyMismatch {
		details = p.Violation.Details
	}
	e := core.Declined(d.call, c.Outcome, details)
	if c.Outcome == p.Violation.Outcome && p.Violation.Rule != nil {
		e.ValidationRuleID, e.RuleKey = p.Violation.Rule.ID, p.Violation.Key
	}
	e.LimitScope, e.Field = LimitScope(c), field
	e.ResourceID, e.ResourceType = p.Requested.ID, p.Object()
	return e
}

func LimitScope(c *shard.Check) string {
	isUsedUp, isReserved := c.Outcome == coupon.QuantityExceeded, c.Outcome == coupon.LockedBySession

	switch {
	case c.Scope == shard.ScopeCustomer && (isUsedUp || isReserved):
		return wire.ScopePerCustomerPerCode
	case isUsedUp:
		return wire.ScopePerCode
	}

	return ""
}

// Concealed returns a decline that reveals neither its reason nor whether the code exists.
func (svc *Service) Concealed(c *core.Call, v catalog.View, p *catalog.Project, code string) *wire.Error {
	details := ""
	if svc.typos.isMistyped(v, p, code) {
		details = typoMessage
	}

	hidden := core.Fail(c, wire.KeyNotApplicable, details)
	hidden.ShopperMessage = svc.ShopperMessage(c, hidden)

	return hidden
}
