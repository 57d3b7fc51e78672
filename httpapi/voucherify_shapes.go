package httpapi

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

// Scrip guarantees some fields even when 0 or {}. Voucherify omits them from a few responses, and
// its SDKs distinguish null from empty. API keys of projects with Voucherify defaults get that
// form. Console users get Scrip's, which the UI relies on.

// headerDefaults marks a converted response.
const headerDefaults = "X-Defaults"

type object = map[string]any

// voucherifyShape returns a route's response transform, or nil. See x-voucherify-omits in
// docs/openapi.yaml.
func voucherifyShape(route string) func(object) {
	switch route {
	case "campaigns.create":
		return voucherifyCampaign
	case "customers.put":
		return voucherifyCustomer
	case "customers.delete_permanently":
		return func(deletion object) { omitEmpty(member(deletion, "data_json"), "customer_events", "order_events") }
	case "publications.create":
		return func(publication object) { omitEmpty(member(publication, "customer"), "metadata") }
	case "validation_rules.create":
		return voucherifyRule
	case "orders.put", "orders.get", "orders.update":
		return voucherifyOrder
	case "qualifications.create":
		return func(all object) { omitUndiscounted(member(all, "order")) }
	}
	return nil
}

func (x *exchange) applyVoucherifyShape() {
	res := &x.http.Response
	if x.route == nil || res.StatusCode() != fasthttp.StatusOK {
		return
	}
	change := voucherifyShape(x.route.name)
	if change == nil || x.call.Caller.Staff != 0 || x.server.engine.Domain.WhoseDefaults(x.call) != wire.DefaultsVoucherify {
		return
	}
	body, err := reshaped(res.Body(), change)
	if err != nil { // the original is equivalent
		x.server.log.Error("failed to convert a response", "route", x.route.name, "error", err)
		return
	}
	res.Header.Set(headerDefaults, wire.DefaultsVoucherify)
	res.SetBodyRaw(body)
}

func reshaped(body []byte, change func(object)) ([]byte, error) {
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	var all object
	if err := d.Decode(&all); err != nil {
		return nil, err
	}
	change(all)
	return encodeJSON(all)
}

func voucherifyCampaign(campaign object) {
	if omitEmpty(campaign, "metadata"); campaign["campaign_type"] == wire.CampaignPromotion {
		omitEmpty(campaign, "vouchers_count")
	}
}

func voucherifyCustomer(customer object) {
	if omitEmpty(customer, "metadata"); member(customer, "assets")["cockpit_url"] == "" {
		delete(customer, "assets")
	}
}

// voucherifyRule omits empty targets and makes the rule logic explicit.
func voucherifyRule(rule object) {
	omitEmpty(rule, "assignments_count")
	targets := member(rule, "applicable_to")
	if omitEmpty(targets, "excluded"); targets["excluded"] == nil && isEmpty(targets["included"]) {
		delete(rule, "applicable_to")
	}
	if rules := member(rule, "rules"); len(rules) > 0 && rules["logic"] == nil {
		delete(rules, "logic")
		rules["logic"] = strings.Join(slices.Sorted(maps.Keys(rules)), " and ")
	}
}

// voucherifyOrder omits discount amounts until the order has a redemption.
func voucherifyOrder(order object) {
	if omitEmpty(order, "metadata"); order["redemptions"] != nil {
		return
	}
	omitUndiscounted(order)
	omitEmpty(order, "total_discount_amount", "applied_discount_amount", "total_applied_discount_amount")
	lines, _ := order["items"].([]any)
	for _, line := range lines {
		line, _ := line.(object)
		// otherwise 0 is a real amount
		if omitEmpty(line, "applied_discount_amount"); line["price"] == nil {
			omitEmpty(line, "amount", "subtotal_amount")
		}
	}
}

func omitUndiscounted(order object) {
	if omitEmpty(order, "discount_amount"); order["initial_amount"] == order["amount"] {
		delete(order, "initial_amount")
	}
}

// member returns a nested object, or nil.
func member(parent object, name string) object {
	found, _ := parent[name].(object)
	return found
}

func omitEmpty(parent object, names ...string) {
	for _, name := range names {
		if isEmpty(parent[name]) {
			delete(parent, name)
		}
	}
}

func isEmpty(v any) bool {
	switch v := v.(type) {
	case json.Number:
		return v == "0"
	case []any:
		return len(v) == 0
	case object:
		return len(v) == 0
	}
	return v == nil
}
