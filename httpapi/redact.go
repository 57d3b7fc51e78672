package httpapi

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

// redaction selects the data to redact from a response.
type redaction struct {
	codes, customers bool
}

func redactionFor(r staff.Role) redaction {
	return redaction{codes: !r.SeesCodes(), customers: !r.May(staff.Customers, staff.Read)}
}

// checkRedactedQuery rejects substring searches, filters and sort orders that could reveal redacted data
// incrementally. Searching by full code or the visible last four characters is allowed.
func (x *exchange) checkRedactedQuery() error {
	if x.redaction == (redaction{}) || x.route.area == staff.Offers || x.route.area == staff.Products || x.route.unmaskedFilter == anyFilter {
		return nil
	}
	args, rejected := x.http.QueryArgs(), ""
	for name, value := range args.All() {
		isUnmasked := x.route.unmaskedFilter != "" && filterPath(string(name))[0] == x.route.unmaskedFilter
		if !isUnmasked && !x.redaction.allowsParam(string(name), string(value)) {
			rejected = string(name)
		}
	}
	text := strings.TrimSpace(string(args.Peek("search")))
	switch {
	case rejected != "":
		return rejectField(wire.KeyForbidden, rejected, x.callerLabel()+" sees "+x.redaction.visible()+" and cannot run this query. Filter by amount, date, status or campaign")
	case !args.Has("search") || !x.redaction.codes:
		return nil
	}
	args.Del("search")
	if len([]rune(text)) == shownChars {
		args.Set("filters[code][conditions][$ends_with]", strings.ToUpper(text))
	} else if text != "" {
		args.Set("code", text)
	}
	return nil
}

// safeFilterFields lists the fields that reveal neither codes nor customers.
var safeFilterFields = map[string]bool{
	"junction": true, "status": true, "result": true, "active": true, "type": true, "voucher_type": true, "discount_type": true, "currency": true,
	"created_at": true, "updated_at": true, "date": true, "start_date": true, "expiration_date": true,
	"campaign": true, "campaign_id": true, "campaign_name": true, "category": true, "categories": true, "category_id": true, "branch_id": true, "till_id": true,
	"amount": true, "initial_amount": true, "total_amount": true, "discount_amount": true, "total_discount_amount": true, "items_discount_amount": true,
	"applied_discount_amount": true, "total_applied_discount_amount": true, "returned_amount": true, "order_amount": true, "gift_amount": true, "gift_balance": true,
	"loyalty_points": true, "loyalty_balance": true, "redemption_quantity": true, "redemption_count": true,
}

func (h redaction) allowsParam(name, value string) bool {
	if name == "order" {
		return !(h.codes && strings.Contains(value, "code")) && !(h.customers && strings.Contains(value, "customer"))
	}
	if !isFilter(name) || strings.HasPrefix(name, "updated_at[") {
		return true
	}
	if name == "filters" { // as JSON
		var fields map[string]json.RawMessage
		if json.Unmarshal([]byte(value), &fields) != nil {
			return true // the engine rejects it
		}
		for field := range fields {
			if !h.mayFilter(field) {
				return false
			}
		}
		return true
	}
	return h.mayFilter(filterPath(name)[0])
}

func (h redaction) mayFilter(field string) bool {
	return safeFilterFields[field] || !h.codes && !strings.Contains(field, "customer") && !strings.Contains(field, "metadata") && field != "order"
}

// visible describes the data that remains visible.
func (h redaction) visible() string {
	if h.codes {
		return "the last four characters of codes"
	}
	return "only customer IDs"
}

func (x *exchange) redact() {
	res := &x.http.Response
	if res.IsBodyStream() || !bytes.HasPrefix(res.Header.ContentType(), []byte("application/json")) {
		return
	}

	// The dry run of an upload describes the caller's own file.
	if x.dry && x.route.body.upload() {
		x.redaction.codes = false
	}

	body, err := x.redaction.apply(res.Body())
	if err != nil {
		x.server.log.Error("failed to mask a response", "route", x.route.name, "error", err)
		body = []byte("{}")
	}
	res.SetBodyRaw(body)
}

func (h redaction) apply(body []byte) ([]byte, error) {
	if len(body) == 0 {
		return body, nil
	}
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	var all any
	if err := d.Decode(&all); err != nil {
		return nil, err
	}
	return encodeJSON(h.walk(all))
}

// walk redacts decoded JSON recursively. Codes also appear as voucher IDs and in image and gift
// card page URLs.
func (h redaction) walk(v any) any {
	switch v := v.(type) {
	case []any:
		for i := range v {
			v[i] = h.walk(v[i])
		}
	case map[string]any:
		h.codes = h.codes && !isCatalogJob(v)
		if h.codes {
			maskAdjustments(v)
		}
		for name, field := range v {
			switch {
			case h.customers && name == "customer":
				v[name] = onlyID(field)
			case h.customers && identifiesCustomer(v, name):
				switch delete(v, name); name {
				case "metadata":
					v[name] = map[string]any{}
				case "tracking_id":
					v[name] = nil
				}
			case h.customers && name == "metadata" && isVoucher(v):
				stripPersonalData(field)
			case !h.codes:
				v[name] = h.walk(field)
			case name == "vouchers" && isStringList(field), name == "code", name == "codes", name == "referral_code", name == "voucher_code":
				v[name] = maskText(field)
			case name == "id", name == "resource_id", name == "source_voucher":
				if named, ok := field.(string); ok && namesVoucher(v) && !strings.HasPrefix(named, "v_") {
					v[name] = lastFour(named)
				}
			case name == "assets", name == "page_url":
				delete(v, name)
			default:
				v[name] = h.walk(field)
			}
		}
	}
	return v
}

// isCatalogJob reports whether v is a job whose failed rows have a product's source ID as their code.
func isCatalogJob(v map[string]any) bool {
	return v["object"] == "async_action" && slices.Contains(catalogJobs[:], v["type"])
}

var catalogJobs = [...]any{wire.AsyncProductsImport, wire.AsyncProductsUpdate, wire.AsyncProductsMetadata, wire.AsyncSKUsImport}

// identifiesCustomer reports whether a field can identify or locate a customer: source and tracking IDs,
// which may be email addresses, and order and event metadata.
func identifiesCustomer(v map[string]any, name string) bool {
	switch name {
	case "holder":
		return v["object"] == "voucher"
	case "stop_url":
		return true // the link modifies the customer
	case "source_id":
		return v["object"] == nil && v["customer_id"] != nil // of an event
	case "tracking_id":
		return slices.Contains(customerObjects[:], v["object"])
	case "metadata":
		return v["event"] != nil || v["card_number"] != nil || slices.Contains(customerObjects[:], v["object"])
	}
	return false
}

// isVoucher reports whether v is a voucher or a legacy validation response.
func isVoucher(v map[string]any) bool {
	return v["object"] == "voucher" || v["object"] == nil && v["valid"] != nil && v["code"] != nil
}

// stripPersonalData removes personal data from code metadata, where imports may have put it.
func stripPersonalData(metadata any) {
	all, _ := metadata.(map[string]any)
	for name, value := range all {
		if text, ok := value.(string); ok && codefile.TellsSomebody(name, text) {
			delete(all, name)
		}
	}
}

// customerObjects lists the object types whose metadata describes a customer.
var customerObjects = [...]any{"order", "order_item", "redemption", "redemption_rollback", "return", "publication"}

func onlyID(customer any) any {
	c, ok := customer.(map[string]any)
	if !ok {
		return customer
	}
	return map[string]any{"id": c["id"], "object": c["object"]}
}

// isStringList distinguishes a publication's codes from a list of voucher objects.
func isStringList(v any) bool {
	list, ok := v.([]any)
	if !ok || len(list) == 0 {
		return false
	}
	_, ok = list[0].(string)
	return ok
}

func namesVoucher(m map[string]any) bool {
	return m["object"] == "voucher" || m["resource_type"] == "voucher"
}

func maskText(v any) any {
	switch v := v.(type) {
	case string:
		return lastFour(v)
	case []any:
		for i := range v {
			v[i] = maskText(v[i])
		}
	}
	return v
}
