package backtest

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Kinds of caveat.
const (
	currentData = "current_data" // evaluated with today's customers or products
	missingData = "missing_data" // evaluated although the order lacks the data
	ignored     = "ignored"      // not enforced
)

// exposure counts the orders that were offered a campaign, by the data that they lack.
type exposure struct{ orders, guests, withoutItems, withoutProducts, withoutShipping, withoutMetadata, withoutTime int64 }

func (e *exposure) add(o *order, has orderData) {
	e.orders++
	if o.Customer == (coupon.ID{}) {
		e.guests++
	}
	if o.lacksTime {
		e.withoutTime++
	}
	if !has.items {
		e.withoutItems++
	}
	if !has.products {
		e.withoutProducts++
	}
	if !has.shipping {
		e.withoutShipping++
	}
	if len(o.Metadata) <= len("{}") {
		e.withoutMetadata++
	}
}

// caveatsOf lists the terms of a campaign that a replay cannot evaluate as of each order's time.
func (r *run) caveatsOf(c *campaign, e *exposure) (all []wire.BacktestCaveat) {
	add := func(applies bool, kind, rule, condition string, orders int64) {
		caveat := wire.BacktestCaveat{Kind: kind, Campaign: c.Name, Rule: rule, Condition: condition, Orders: orders}
		if applies && orders > 0 && !slices.Contains(all, caveat) {
			all = append(all, caveat)
		}
	}
	add(c.needs.items && !c.needs.products, missingData, "", "discount", e.withoutItems)
	add(c.needs.products, missingData, "", "discount", e.withoutProducts)
	add(c.needs.shipping, missingData, "", "shipping", e.withoutShipping)
	add(c.needs.timeOfDay, missingData, "", "validity_hours", e.withoutTime)
	add(e.guests == e.orders && c.needsCustomer(), missingData, "", "customer", e.guests)
	add(len(c.Branches) > 0, ignored, "", "branch_ids", e.orders)
	add(c.Voucher.HolderOnly, ignored, "", "holder_only", e.orders)
	add(c.JoinOnce, ignored, "", "join_once", e.orders)
	for _, l := range c.Limits {
		add(l.Scope == wire.ScopePerBranch || l.Scope == wire.ScopePerIdentifier, ignored, "", l.Scope, e.orders)
	}
	// Which of several reusable codes an order would have entered is unknown.
	perCode := c.Voucher.PerCustomer > 0 || slices.ContainsFunc(c.Limits, func(l catalog.Limit) bool {
		return l.Scope == wire.ScopePerCode || l.Scope == wire.ScopePerCustomerPerCode
	})
	add(perCode && !c.isPromotion() && c.codes > 1 && c.usesEach != 1, missingData, "", wire.ScopePerCode, e.orders)

	for _, rule := range c.rules {
		compiled, ok := r.base.Redemption.Rules.Of(rule)
		add(ok && compiled.Scope() != nil, missingData, rule.Name, "applicable_to", e.withoutProducts)
		for _, name := range slices.Sorted(maps.Values(conditionsOf(rule))) {
			is := func(prefixes ...string) bool {
				return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
			}
			switch {
			case is("customer.first_order", "customer.orders.", "customer.redemptions.", "customer.source_id"):
			case is("customer."):
				add(true, currentData, rule.Name, name, e.orders-e.guests)
			case is("redemption.metadata", "redemption.channel", "redemption.api_key", "redemption.count.per_api_key", "custom_event.", "publication."),
				is("order.items.metadata") && r.job.Upload.Name != "":
				add(true, missingData, rule.Name, name, e.orders)
			case is("order.metadata"):
				add(true, missingData, rule.Name, name, e.withoutMetadata)
			case is("order.items.any", "order.items.every", "order.items.none", "product.id", "product.metadata", "sku.id"):
				add(true, missingData, rule.Name, name, e.withoutProducts)
				add(name == "product.metadata", currentData, rule.Name, name, e.orders-e.withoutProducts)
			case is("order.items.", "product.", "sku."):
				add(true, missingData, rule.Name, name, e.withoutItems)
			}
		}
	}
	return all
}

// conditionsOf returns the names of a rule's conditions by key. Nested keys are joined with dots.
func conditionsOf(rule *catalog.ValidationRule) map[string]string {
	names := map[string]string{}
	var walk func(prefix string, rules []byte)
	walk = func(prefix string, rules []byte) {
		var members map[string]json.RawMessage
		if json.Unmarshal(rules, &members) != nil {
			return // no nested rules
		}
		for key, text := range members {
			var condition struct {
				Name  string
				Rules json.RawMessage
			}
			if json.Unmarshal(text, &condition) == nil && condition.Name != "" { // "logic" is a string
				names[prefix+key] = condition.Name
				walk(prefix+key+".", condition.Rules)
			}
		}
	}
	walk("", domain.ReadDefinition(rule).Rules)
	return names
}
