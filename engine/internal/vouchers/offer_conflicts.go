package vouchers

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A conflict is a combination of valid terms under which an offer cannot work as written. Terms are
// edited one at a time, so conflicts are reported as notices and never reject a request.

// conflictsMax bounds the notices for one campaign.
const conflictsMax = 20

// CampaignConflicts returns notices about a campaign and its tiers. m may be a planned version.
func (svc *Service) CampaignConflicts(m *catalog.Campaign) (notices []string) {
	for _, offer := range svc.offersOf(svc.core.Catalog.View(), m) {
		for _, notice := range offer.conflicts() {
			if offer.tier != "" {
				notice = fmt.Sprintf("Tier %q: %s", offer.tier, notice)
			}

			notices = append(notices, notice)
		}
	}

	return notices[:min(len(notices), conflictsMax)]
}

// TierConflicts returns notices about a promotion tier.
func (svc *Service) TierConflicts(project uint32, id string) []string {
	v := svc.core.Catalog.View()

	d, ok := v.DocumentByRef(project, catalog.DocumentTier, id)
	if !ok {
		return nil
	}

	tier, ok := svc.domain.Tiers.Of(d)
	if !ok {
		return nil
	}

	return svc.tierTerms(v, v.Campaign(d.Campaign), d.ID, tier).conflicts()
}

// CodeConflicts returns notices about a code.
func (svc *Service) CodeConflicts(project uint32, code *wire.Voucher) []string {
	return svc.codeTerms(svc.core.Catalog.View(), project, code).conflicts()
}

// RuleConflicts returns notices about the campaigns that use a validation rule.
func (svc *Service) RuleConflicts(rule uint32) (notices []string) {
	v := svc.core.Catalog.View()

	v.EachAssignment(rule, func(a *catalog.RuleAssignment) {
		m := v.Campaign(a.Campaign)
		if len(notices) >= conflictsMax || !v.IsLive(m) {
			return
		}

		for _, notice := range svc.CampaignConflicts(m) {
			notices = append(notices, fmt.Sprintf("Campaign %q: %s", m.Name, notice))
		}
	})

	return notices
}

func (o *offerTerms) conflicts() []string {
	needs := o.requirements()
	notices := []string{
		o.rangeConflict(needs),
		o.orderBudgetConflict(needs),
		o.productConflict(needs),
		o.timeConflict(),
		o.cardScopeConflict(),
	}

	if o.discount != nil {
		notices = append(notices, o.currencyConflict(), o.discountBudgetConflict(), o.priceConflict(needs),
			o.renewalLimitConflict(), o.renewalDateConflict())
	}

	return slices.DeleteFunc(notices, func(notice string) bool { return notice == "" })
}

// currencyConflict finds a currency of the discount in which a budget or rule declines every order.
func (o *offerTerms) currencyConflict() string {
	currencies := []money.Currency{o.discount.Currency}
	for _, amount := range o.discount.Amounts {
		currencies = append(currencies, amount.Currency)
	}

	hasBudget := o.lowestLimit(wire.MeasureDiscountAmount).set || o.lowestLimit(wire.MeasureOrderAmount).set

	for _, currency := range currencies {
		if currency == money.NoCurrency || currency.String() == o.home {
			continue
		}

		if hasBudget {
			return fmt.Sprintf("Orders in %s will be declined, because budgets count only %s: limit the number of uses instead.", currency, o.home)
		}

		if slices.ContainsFunc(o.rules, func(r *discount.Rules) bool { return !r.AcceptsCurrency(currency) }) {
			return fmt.Sprintf("Orders in %s will be declined, because a validation rule has no amount in that currency.", currency)
		}
	}

	return ""
}

// homeDiscount returns the discount for orders in the project's currency, if it has one.
func (o *offerTerms) homeDiscount() (*discount.Discount, bool) {
	home, err := money.ParseCurrency(o.home)
	if err != nil {
		return nil, false
	}

	return o.discount.In(home, home)
}

func (o *offerTerms) discountBudgetConflict() string {
	budget := o.lowestLimit(wire.MeasureDiscountAmount)
	if d, ok := o.homeDiscount(); ok && budget.set && budget.value < d.MinCost() {
		return "A budget is smaller than one discount, so no order can get the full discount."
	}

	return ""
}

func (o *offerTerms) orderBudgetConflict(needs []wire.Need) string {
	budget := o.lowestLimit(wire.MeasureOrderAmount)
	exceedsBudget := func(n wire.Need) bool { return n.Kind == wire.NeedAmount && n.Least.Value > budget.value }

	if budget.set && slices.ContainsFunc(needs, exceedsBudget) {
		return "The limit on order amounts is below the minimum order, so the offer can never apply."
	}

	return ""
}

// priceConflict finds a fixed price that is not below the most that an order may cost.
func (o *offerTerms) priceConflict(needs []wire.Need) string {
	d, ok := o.homeDiscount()
	if !ok || d.FixedAmount == 0 {
		return ""
	}

	for _, n := range needs {
		if n.Kind == wire.NeedAmount && coversAllItems(n) && n.Most.Set && n.Most.Value <= d.FixedAmount {
			return "The fixed price is not below the maximum order amount, so the offer saves nothing."
		}
	}

	return ""
}

func coversAllItems(n wire.Need) bool { return len(n.Of) == 0 && len(n.Except) == 0 }

// rangeConflict finds a minimum above a maximum that counts the same items, such as "buy three" with
// a rule that allows two.
func (o *offerTerms) rangeConflict(needs []wire.Need) string {
	for _, upper := range needs {
		exceeds := func(lower wire.Need) bool {
			counted := coversAllItems(upper) || len(upper.Except) == 0 && isSubset(lower.Of, upper.Of)

			return lower.Kind == upper.Kind && counted && lower.Least.Value > upper.Most.Value
		}

		if upper.Most.Set && slices.ContainsFunc(needs, exceeds) {
			return "The offer requires a higher amount or quantity than a validation rule allows."
		}
	}

	return ""
}

// productConflict finds required or discounted products that the rules all exclude.
func (o *offerTerms) productConflict(needs []wire.Need) string {
	var forbidden []wire.NamedGoods
	for _, n := range needs {
		if n.Kind == wire.NeedNoItem && len(n.Except) == 0 {
			forbidden = append(forbidden, n.Of...)
		}
	}

	impossible := slices.ContainsFunc(needs, func(n wire.Need) bool {
		required := n.Kind == wire.NeedItem || n.Least.Value > 0

		return required && isSubset(n.Of, forbidden)
	})

	if o.discount != nil {
		discounted, excluded := o.scopedDiscount().For()
		impossible = impossible || isSubset(discounted, append(excluded, forbidden...))
	}

	if impossible {
		return "A validation rule excludes the products that the offer needs, so it can never apply."
	}

	return ""
}

// isSubset reports whether all names every product of some. An empty some means any product.
func isSubset(some, all []wire.NamedGoods) bool {
	for _, product := range some {
		if !slices.ContainsFunc(all, func(other wire.NamedGoods) bool { return other.ID == product.ID }) {
			return false
		}
	}

	return len(some) > 0
}

func (o *offerTerms) cardScopeConflict() string {
	if o.isCard && slices.ContainsFunc(o.rules, func(r *discount.Rules) bool { return r.Scope() != nil }) {
		return "A validation rule selects products, which cards do not support, so every payment will be declined."
	}

	return ""
}

// openingsMax bounds the search for a valid time. It spans several weeks of any realistic schedule.
const openingsMax = 1000

// timeConflict reports that the dates, schedules and rules leave no time from now on.
func (o *offerTerms) timeConflict() string {
	at, end := max(o.start, o.now), cmp.Or(o.end, coupon.ForEver)

	// Review.Validity and the notices about expiry cover dates and a single schedule.
	if at >= end || len(o.rules) == 0 && len(o.schedules) < 2 {
		return ""
	}

	for i := 0; i < openingsMax && at < end; i++ {
		next := o.notBefore(at)
		if next == at {
			return ""
		}

		at = next
	}

	return "The dates, schedules and validation rules have no future time in common, so the offer can never apply."
}

// notBefore returns at if the schedules and rules allow it, and otherwise the next time that they might.
func (o *offerTerms) notBefore(at int64) int64 {
	next := at

	for _, schedule := range o.schedules {
		opening, opens := schedule.Opens(at, at, o.zone)
		if !opens {
			return coupon.ForEver
		}

		next = max(next, opening)
	}

	for _, rules := range o.rules {
		next = max(next, rules.NotBefore(at, o.zone))
	}

	return next
}

// renewalLimitConflict finds a lifetime limit that one subscriber exhausts before their months end.
func (o *offerTerms) renewalLimitConflict() string {
	months := o.lowestLimit(wire.MeasureMonths)

	for _, l := range o.limits {
		countsPayments := l.Measure == wire.MeasureRedemptions || l.Measure == wire.MeasureUnits
		if countsPayments && l.Period == "" && l.Scope != wire.ScopePerBranch && l.Most < months.value {
			return fmt.Sprintf("The subscription lasts %d months, but a usage limit of %d will decline monthly renewals: allow one use per payment.", months.value, l.Most)
		}
	}

	return ""
}

// renewalDateConflict finds an end date that is used as a sign-up deadline, and the reverse.
func (o *offerTerms) renewalDateConflict() string {
	months := o.lowestLimit(wire.MeasureMonths)

	switch {
	case !months.set && o.joinBy != 0:
		return "The sign-up deadline ends the offer for all customers, because it has no duration in months."
	case !months.set || o.end <= o.now:
		return ""
	case o.joinBy == 0 || o.end < redemption.MonthsAfter(o.joinBy-1, months.value, o.zone):
		return "The end date also stops the renewals of existing subscribers: to stop only sign-ups, set a sign-up deadline instead."
	}

	return ""
}
