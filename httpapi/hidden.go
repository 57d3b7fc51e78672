package httpapi

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// hides says what an answer leaves out for who asks.
type hides struct {
	codes, customers bool
	// legacy limits customers to what v1.1.0 hid: the customer object, but not the metadata and
	// tracking IDs around it.
	legacy bool
}

func hiddenFrom(r staff.Role) hides {
	return hides{codes: !r.SeesCodes(), customers: !r.May(staff.Customers, staff.Read)}
}

// guessable refuses what would tell something hidden character by character: a search for a part of
// it, a filter, or the place in a sorted list. Whole codes are found, and the last four
// characters, which are shown.
func (x *exchange) guessable() error {
	if x.hidden == (hides{}) || x.route.area == staff.Offers || x.route.area == staff.Products || x.route.name == "customers.list" {
		return nil
	}
	args, refused := x.http.QueryArgs(), ""
	for name, value := range args.All() {
		isOrderNumber := x.route.name == "orders.list" && filterPath(string(name))[0] == "source_id" // the list shows those
		if !isOrderNumber && !x.hidden.mayAskFor(string(name), string(value)) {
			refused = string(name)
		}
	}
	text := strings.TrimSpace(string(args.Peek("search")))
	switch {
	case refused != "":
		return refuseField(wire.KeyForbidden, refused, x.who()+" sees "+x.hidden.what()+" and cannot run this query. Filter by amount, date, status or campaign")
	case !args.Has("search") || !x.hidden.codes:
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

// harmless are fields of lists that tell neither codes nor customers.
var harmless = map[string]bool{
	"junction": true, "status": true, "result": true, "active": true, "type": true, "voucher_type": true, "discount_type": true, "currency": true,
	"created_at": true, "updated_at": true, "date": true, "start_date": true, "expiration_date": true,
	"campaign": true, "campaign_id": true, "campaign_name": true, "category": true, "categories": true, "category_id": true, "branch_id": true, "till_id": true,
	"amount": true, "initial_amount": true, "total_amount": true, "discount_amount": true, "total_discount_amount": true, "items_discount_amount": true,
	"applied_discount_amount": true, "total_applied_discount_amount": true, "returned_amount": true, "order_amount": true, "gift_amount": true, "gift_balance": true,
	"loyalty_points": true, "loyalty_balance": true, "redemption_quantity": true, "redemption_count": true,
}

// mayAskFor reports whether a parameter of a list tells nothing that is hidden.
func (h hides) mayAskFor(name, value string) bool {
	if h.legacy && !h.codes {
		return true
	}
	if name == "order" {
		return !(h.codes && strings.Contains(value, "code")) && !(h.customers && strings.Contains(value, "customer"))
	}
	if !isFilter(name) || strings.HasPrefix(name, "updated_at[") {
		return true
	}
	if name == "filters" { // as JSON
		var fields map[string]json.RawMessage
		if json.Unmarshal([]byte(value), &fields) != nil {
			return true // the engine says what is wrong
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

func (h hides) mayFilter(field string) bool {
	return harmless[field] || !h.codes && !strings.Contains(field, "customer") && !strings.Contains(field, "metadata") && field != "order"
}

// what is left to see.
func (h hides) what() string {
	if h.codes {
		return "the last four characters of codes"
	}
	return "only customer IDs"
}

// hide leaves out of an answer what its reader does not see.
func (x *exchange) hide() {
	res := &x.http.Response
	if res.IsBodyStream() || !bytes.HasPrefix(res.Header.ContentType(), []byte("application/json")) {
		return
	}
	body, err := x.hidden.from(res.Body())
	if err != nil {
		x.server.log.Error("failed to mask a response", "route", x.route.name, "error", err)
		body = []byte("{}")
	}
	res.SetBodyRaw(body)
}

func (h hides) from(body []byte) ([]byte, error) {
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

// walk goes through an answer. Codes are in fields of these names, and where a voucher is named
// by its code instead of its id. The pictures of a code have it too, and so has the page of a gift card.
func (h hides) walk(v any) any {
	switch v := v.(type) {
	case []any:
		for i := range v {
			v[i] = h.walk(v[i])
		}
	case map[string]any:
		for name, field := range v {
			switch {
			case h.customers && name == "customer":
				v[name] = onlyID(field)
			case h.legacy && name == "stop_url": // added in v1.2.0
				delete(v, name)
			case h.customers && !h.legacy && tellsCustomer(v, name):
				switch delete(v, name); name {
				case "metadata":
					v[name] = map[string]any{}
				case "tracking_id":
					v[name] = nil
				}
			case h.customers && !h.legacy && name == "metadata" && ofVoucher(v):
				withoutPersons(field)
			case !h.codes:
				v[name] = h.walk(field)
			case name == "vouchers" && areTexts(field), name == "code", name == "codes", name == "referral_code", name == "voucher_code":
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

// tellsCustomer reports a member that says who a customer is, or where she lives: her id in the shop, which may be an
// e-mail address and by which shops track what she does, and what the shop has written beside her orders and events.
func tellsCustomer(v map[string]any, name string) bool {
	switch name {
	case "holder":
		return v["object"] == "voucher"
	case "stop_url":
		return true // it changes her
	case "source_id":
		return v["object"] == nil && v["customer_id"] != nil // of an event
	case "tracking_id":
		return slices.Contains(ofCustomers[:], v["object"])
	case "metadata":
		return v["event"] != nil || v["card_number"] != nil || slices.Contains(ofCustomers[:], v["object"])
	}
	return false
}

// ofVoucher reports what has the metadata of a code: the code, and the older answer about one.
func ofVoucher(v map[string]any) bool {
	return v["object"] == "voucher" || v["object"] == nil && v["valid"] != nil && v["code"] != nil
}

// withoutPersons takes out of the metadata of a code what says who has it: lists of cards were imported with such columns.
func withoutPersons(metadata any) {
	all, _ := metadata.(map[string]any)
	for name, value := range all {
		if text, ok := value.(string); ok && wire.TellsSomebody(name, text) {
			delete(all, name)
		}
	}
}

// ofCustomers are the objects whose metadata are about a customer.
var ofCustomers = [...]any{"order", "order_item", "redemption", "redemption_rollback", "return", "publication"}

// onlyID leaves of a customer what tells one from another.
func onlyID(customer any) any {
	c, ok := customer.(map[string]any)
	if !ok {
		return customer
	}
	return map[string]any{"id": c["id"], "object": c["object"]}
}

// areTexts tells the codes of a publication from a list of vouchers.
func areTexts(v any) bool {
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
