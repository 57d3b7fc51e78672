package httpapi

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const (
	mugLine  = `{"source_id":"mug","price":1000,"quantity":1}`
	cardLine = `{"source_id":"card","price":50000,"quantity":1}`
	oneOff   = `"redeemables":[{"object":"voucher","id":"ONE-OFF"}]`
)

// orderRequest is a call that sends an order. Its path and body have the placeholders NUMBER, ORDER and CUSTOMER.
type orderRequest struct {
	route, path, body string

	command string // the type of a queue command that replaces the HTTP request
	isEdit  bool   // the order must have a redemption
}

var orderRequests = []orderRequest{
	{route: "redemptions.create", path: "/v1/redemptions", body: `{` + oneOff + `,CUSTOMER,ORDER}`},
	{route: "redemptions.create", path: "/v1/redemptions", body: `{"options":{"automatic_promotions":true},CUSTOMER,ORDER}`},
	{route: "redemptions.create", path: "/v1/redemptions", body: `{"sold":true,"redeemables":[{"object":"voucher","id":"ONE-OFF","given":{"amount":100}}],CUSTOMER,ORDER}`},
	{route: "redemptions.create", path: "/v1/redemptions", body: `{"sold":true,"redeemables":[{"object":"voucher","id":"GONE","given":{"amount":100}}],CUSTOMER,ORDER}`},
	{route: "redemptions.create", command: wire.CommandRedeem, body: `{` + oneOff + `,CUSTOMER,ORDER}`},
	{route: "redemptions.batch", path: "/v1/redemptions/batch", body: `{"redemptions":[{` + oneOff + `,CUSTOMER,ORDER}]}`},
	{route: "members.redeem", path: "/v1/loyalties/members/POINTS/redemption", body: `{"reward":{"points":1},ORDER}`},
	{route: "members.of_program.redeem", path: "/v1/loyalties/Club/members/POINTS/redemption", body: `{"reward":{"points":1},ORDER}`},
	{route: "vouchers.redeem", path: "/v1/vouchers/ONE-OFF/redemption", body: `{CUSTOMER,ORDER}`},
	{route: "promotions.redeem_tier", path: "/v1/promotions/tiers/{TIER}/redemption", body: `{CUSTOMER,ORDER}`},
	{route: "client.redemptions", path: "/client/v1/redemptions", body: `{` + oneOff + `,CUSTOMER,ORDER}`},
	{route: "client.redeem", path: "/client/v1/redeem?code=ONE-OFF", body: `{CUSTOMER,ORDER}`},
	{route: "validations.create", path: "/v1/validations", body: `{"session":{"key":"NUMBER","paying":true},` + oneOff + `,CUSTOMER,ORDER}`},
	{route: "vouchers.validate", path: "/v1/vouchers/ONE-OFF/validate", body: `{"session":{"key":"NUMBER"},CUSTOMER,ORDER}`},
	{route: "client.validations", path: "/client/v1/validations", body: `{"session":{"key":"NUMBER"},` + oneOff + `,CUSTOMER,ORDER}`},
	{route: "orders.change", path: "/v1/orders/NUMBER/changes", body: `{ORDER}`, isEdit: true},
	{route: "orders.change", path: "/v1/orders/NUMBER/changes", body: `{"redeemables":[],ORDER}`, isEdit: true},
	{route: "orders.change", command: wire.CommandChangeOrder, body: `{ORDER}`, isEdit: true},
	{route: "orders.returns", path: "/v1/orders/NUMBER/returns", body: `{"items":[{"line":0}]}`, isEdit: true},
	{route: "orders.rollbacks", path: "/v1/orders/NUMBER/rollbacks", body: `{ORDER}`, isEdit: true},
	{route: "redemptions.returns", path: "/v1/redemptions/{REDEEMED}/returns", body: `{"items":[{"line":0}]}`, isEdit: true},
	{route: "redemptions.rollback", path: "/v1/redemptions/{REDEEMED}/rollback", body: `{ORDER}`, isEdit: true},
	{route: "redemptions.rollbacks", path: "/v1/redemptions/{REDEEMED}/rollbacks", body: `{ORDER}`, isEdit: true},
}

// routesWithoutOrders take no order from their caller.
var routesWithoutOrders = []string{
	"vouchers.activate", // sells one card in an order of its own, within card_sales_a_day
}

// A route that records redemptions or their reversals must be in one of the two lists.
func TestOrderRequestsCoverAllRoutes(t *testing.T) {
	for _, r := range allRoutes() {
		isCheckoutWrite := r.access == accessChange && slices.Contains([]staff.Area{staff.Redeem, staff.RedeemMany, staff.RollBack, staff.Sold}, r.area)
		isGuarded := r.access == accessChange && r.area == staff.Redemptions

		mayWriteOrder := r.method != del && !isGuarded && (isCheckoutWrite || r.redeems || r.decodesDry)
		isCovered := slices.ContainsFunc(orderRequests, func(request orderRequest) bool { return request.route == r.name })

		if mayWriteOrder && !isCovered && !slices.Contains(routesWithoutOrders, r.name) {
			t.Errorf("add %s to orderRequests or routesWithoutOrders", r.name)
		}
	}
}

// cardShop sells the gift card "card", and has a caller of every kind.
type cardShop struct {
	recommendedShop

	orders int
}

func startCardShop(t *testing.T) *cardShop {
	t.Helper()

	s := &cardShop{recommendedShop: startRecommendedShop(t)}
	s.admin(put, "/v1/project", `{"card_sales_a_day":100000000,"public_keys":{"origins":["https://shop.example"],"allow":["redeem","reserve"]}}`)
	s.admin(post, "/v1/products", `{"source_id":"card","gift_card":{"campaign":"Gifts","min_amount":100,"max_amount":50000}}`)

	for _, code := range []string{"ONE-OFF", "OTHER"} {
		s.admin(post, "/v1/vouchers/"+code, `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	}

	s.admin(post, "/v1/campaigns", `{"name":"Club","campaign_type":"LOYALTY_PROGRAM","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":1000}}}`)
	s.admin(post, "/v1/campaigns/Club/vouchers/POINTS", `{}`)

	s.ids["TIER"] = s.admin(post, "/v1/promotions/{PROMOTION}/tiers", `{"name":"Tier","action":{"discount":{"type":"AMOUNT","amount_off":100}}}`)["id"]

	for name, request := range map[string]string{
		"CLIENT": `{"role":"CLIENT"}`, "USER": `{"role":"USER"}`, "VIEWER": `{"role":"VIEWER"}`,
		"scoped":        `{"role":"USER","scopes":["redeem","redeem_many","roll_back","sold","try","balances","redemptions:read"]}`,
		"scoped writer": `{"role":"USER","scopes":["redeem","redemptions"]}`,
	} {
		key := s.admin(post, "/v1/keys", request)
		s.sessions[name] = key["app_id"] + " " + key["app_token"]
	}

	entry, err := s.e.Access.EnterStaff(t.Context(), engine.Call{}, auth.Visitor{}, &auth.Identity{Email: "till@shop.example", Role: staff.Till})
	if err != nil {
		t.Fatal(err)
	}
	s.sessions["till"] = entry.Token

	return s
}

// page sends a request with the public key.
func (s *cardShop) page(path, body string, header ...string) jsonFields {
	s.t.Helper()

	id, token, _ := strings.Cut(s.sessions["CLIENT"], " ")

	return s.call("", post, path, body, append(header, "X-Client-Application-Id", id, "X-Client-Token", token, "Origin", "https://shop.example")...)
}

// orderOf returns the order field of a request.
func orderOf(number, status string, lines ...string) string {
	if status != "" {
		status = `"status":"` + status + `",`
	}

	return fmt.Sprintf(`"order":{"source_id":%q,%s"items":[%s]}`, number, status, strings.Join(lines, ","))
}

// redemptionOf returns a request for one code.
func redemptionOf(code, customer, order string) string {
	return fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":%q}],"customer":{"source_id":%q},%s}`, code, customer, order)
}

// sendStatus has a caller send a status for a new order, and reports whether the request was accepted.
func (s *cardShop) sendStatus(who string, request orderRequest, status string, isWritten bool) (number string, isAccepted bool) {
	s.t.Helper()

	s.orders++
	number = fmt.Sprint("o", s.orders)

	if isWritten {
		s.admin(post, "/v1/orders", `{"source_id":"`+number+`","customer":{"source_id":"`+number+`"},"items":[`+mugLine+`,`+cardLine+`]}`)
	}

	if request.isEdit {
		s.ids["REDEEMED"] = s.admin(post, "/v1/redemptions", redemptionOf("OTHER", number, orderOf(number, "", mugLine, cardLine)))["redemptions.0.id"]
	}

	fill := strings.NewReplacer("NUMBER", number, "CUSTOMER", `"customer":{"source_id":"`+number+`"}`, "ORDER", orderOf(number, status, mugLine, cardLine)).Replace

	var response jsonFields

	switch {
	case request.command != "":
		return number, s.carryOut(who, &wire.Command{Type: request.command, OrderID: number, Body: []byte(fill(request.body))})
	case who == "CLIENT":
		response = s.page(fill(request.path), fill(request.body))
	default:
		response = s.call(who, post, fill(request.path), fill(request.body))
	}

	return number, response["key"] == ""
}

// carryOut runs a queue command with a key, and reports whether it succeeded.
func (s *cardShop) carryOut(who string, command *wire.Command) bool {
	id, token, _ := strings.Cut(s.sessions[who], " ")
	caller, isKey := s.e.Access.Authenticate([]byte(id), []byte(token))

	return isKey && s.server.CarryOut(s.t.Context(), caller, command.OrderID, command) == nil
}

// addNote writes an order without a status, and returns the status that it then has, or "" if it is missing.
func (s *cardShop) addNote(number string) string {
	return s.call("first", put, "/v1/orders/"+number, `{"metadata":{"carrier":"post"}}`)["status"]
}

func (s *cardShop) wantCards(number string, want int) {
	s.t.Helper()

	cards := s.call("first", get, "/v1/orders/"+number+"/gift-cards", "")
	if got := cards["data.0.amount"] != ""; got != (want > 0) {
		s.t.Errorf("%s sold a card: %t, want %d", number, got, want)
	}
}

func TestOnlyOrderWritersDecideAStatus(t *testing.T) {
	s := startCardShop(t)

	for _, request := range orderRequests {
		s.checkWeakCallers(request)
	}
}

func (s *cardShop) checkWeakCallers(request orderRequest) {
	accepted := 0

	for _, who := range []string{"CLIENT", "CHECKOUT", "VIEWER", "scoped", "till", "sue"} {
		for _, sent := range []struct {
			status    string
			isWritten bool
		}{{"PAID", false}, {"FULFILLED", true}, {"CANCELED", true}} {
			number, isAccepted := s.sendStatus(who, request, sent.status, sent.isWritten)
			if isAccepted {
				accepted++
			}

			if got := s.addNote(number); got != "" && got != wire.OrderCreated {
				s.t.Errorf("%s %s as %s with %s: status = %s, want CREATED", request.route, request.body, who, sent.status, got)
			}
		}
	}

	if accepted == 0 {
		s.t.Errorf("%s %s: no caller was accepted", request.route, request.body)
	}
}

func TestOrderWritersDecideAStatus(t *testing.T) {
	s := startCardShop(t)

	for _, who := range []string{"first", "USER", "SHOP", "scoped writer", "ravi"} {
		number, _ := s.sendStatus(who, orderRequests[0], "PAID", false)
		if got := s.addNote(number); got != wire.OrderPaid {
			t.Errorf("status after a redemption of %s = %q, want PAID", who, got)
		}

		s.wantCards(number, 1)
	}

	s.post("/v1/redemptions", redemptionOf("ONE-OFF", "ann", orderOf("changed", "", mugLine)), jsonFields{"key": ""})
	s.post("/v1/orders/changed/changes", `{"order":{"status":"PAID"}}`, jsonFields{"order.status": "PAID"})
	s.has(jsonFields{"status": s.addNote("changed")}, jsonFields{"status": "PAID"})
}

func TestStatusKeepsItsOriginThroughLaterRequests(t *testing.T) {
	s := startCardShop(t)
	twoMugs := `{"order":{"items":[` + mugLine + `,` + mugLine + `]}}`

	for number, c := range map[string]struct{ first, second, shown, want string }{
		"register-then-shop": {"till", "SHOP", "PAID", "CREATED"},
		"checkout-then-shop": {"CHECKOUT", "SHOP", "CREATED", "CREATED"},
		"shop-then-checkout": {"SHOP", "CHECKOUT", "PAID", "PAID"},
		"shop-then-support":  {"SHOP", "sue", "PAID", "PAID"},
	} {
		s.has(s.call(c.first, post, "/v1/redemptions", redemptionOf("ONE-OFF", "ann", orderOf(number, "PAID", mugLine))), jsonFields{"order.status": c.shown})
		s.has(s.call(c.second, post, "/v1/orders/"+number+"/changes", twoMugs), jsonFields{"order.status": c.shown, "order.amount": "2000"})
		s.has(jsonFields{number: s.addNote(number)}, jsonFields{number: c.want})
	}

	s.post("/v1/redemptions", redemptionOf("ONE-OFF", "ann", orderOf("late-code", "PAID", mugLine)), jsonFields{"key": ""})
	s.has(s.call("till", post, "/v1/redemptions", redemptionOf("OTHER", "ann", orderOf("late-code", "", mugLine))), jsonFields{"key": ""})
	s.has(jsonFields{"status": s.addNote("late-code")}, jsonFields{"status": "PAID"})
}

func TestCheckoutKeyReplacesUnpaidLines(t *testing.T) {
	s := startCardShop(t)

	s.admin(post, "/v1/orders", `{"source_id":"o","items":[`+mugLine+`]}`)
	s.call("CHECKOUT", post, "/v1/redemptions", redemptionOf("ONE-OFF", "ann", orderOf("o", "", mugLine, mugLine)))
	s.get("/v1/orders/o", jsonFields{"amount": "2000"})
}

func TestPublicKeyJoinsOnlyItsCustomersUnpaidOrder(t *testing.T) {
	stored := map[string]struct{ who, path, body string }{
		"written":      {"SHOP", "/v1/orders", `{"source_id":"NUMBER","customer":{"source_id":"NUMBER"},"items":[` + mugLine + `]}`},
		"redeemed":     {"CHECKOUT", "/v1/redemptions", redemptionOf("OTHER", "NUMBER", orderOf("NUMBER", "", mugLine))},
		"guest":        {"SHOP", "/v1/orders", `{"source_id":"NUMBER","items":[` + mugLine + `]}`},
		"paid":         {"SHOP", "/v1/orders", `{"source_id":"NUMBER","status":"PAID","customer":{"source_id":"NUMBER"},"items":[` + mugLine + `]}`},
		"redeemedpaid": {"SHOP", "/v1/redemptions", redemptionOf("OTHER", "NUMBER", orderOf("NUMBER", "PAID", mugLine))},
		"register":     {"till", "/v1/redemptions", redemptionOf("OTHER", "NUMBER", orderOf("NUMBER", "PAID", mugLine))},
	}

	s := startCardShop(t)

	for kind, order := range stored {
		for _, visitor := range []string{"stranger", "named", "token"} {
			for _, lines := range [][]string{{mugLine}, {mugLine, cardLine}} {
				number := fmt.Sprint(kind, "-", visitor, "-", len(lines))
				s.has(s.call(order.who, post, order.path, strings.ReplaceAll(order.body, "NUMBER", number)), jsonFields{"key": ""})

				isOpen := kind == "written" || kind == "redeemed"
				s.checkVisit(number, visitor, lines, isOpen && (visitor == "token" || visitor == "named" && len(lines) == 1))
			}
		}
	}
}

// checkVisit redeems twice on the stored order of a mug, whose customer has the order's number.
func (s *cardShop) checkVisit(number, visitor string, lines []string, joins bool) {
	s.t.Helper()

	customer, header := number, []string{"Idempotency-Key", number}

	switch visitor {
	case "stranger":
		customer = "stranger"
	case "token":
		s.admin(post, "/v1/customers", `{"source_id":"`+number+`"}`)
		header = append(header, "X-Customer-Token", s.admin(post, "/v1/customers/"+number+"/token", "")["token"])
	}

	before := s.get("/v1/orders/"+number, nil)
	request := redemptionOf("ONE-OFF", customer, orderOf(number, "", lines...))

	first := s.has(s.page("/client/v1/redemptions", request, header...), jsonFields{"key": "", "redemptions.0.result": "SUCCESS"})
	if got := first["order.source_id"] == number; got != joins {
		s.t.Errorf("%s: joined = %t, want %t", number, got, joins)
	}

	after := s.admin(put, "/v1/orders/"+number, `{"status":"PAID"}`)
	s.has(after, jsonFields{"source_id": number, "amount": "1000", "items.1.source_id": "", "customer_id": before["customer_id"]})
	s.wantCards(number, 0)

	if got := after["total_amount"] != before["total_amount"]; got != joins {
		s.t.Errorf("%s: total = %s after %s", number, after["total_amount"], before["total_amount"])
	}

	s.has(s.page("/client/v1/redemptions", request, header...), jsonFields{"redemptions.0.id": first["redemptions.0.id"]})
}

func TestSeparateOrderIsRedeemedOnceWithoutAKey(t *testing.T) {
	s := startCardShop(t)
	s.admin(post, "/v1/orders", `{"source_id":"o","customer":{"source_id":"ann"},"items":[`+mugLine+`]}`)

	request := redemptionOf("RUNS-0001", "visitor", orderOf("o", "", mugLine, mugLine))
	first := s.has(s.page("/client/v1/redemptions", request), jsonFields{"key": ""})

	s.has(s.page("/client/v1/redemptions", request), jsonFields{"redemptions.0.id": first["redemptions.0.id"]})
}

// A visitor redeems on an order number before the shop does.
func TestPaidOrderHasTheLinesOfTheShop(t *testing.T) {
	s := startCardShop(t)
	television := `{"source_id":"television","price":50000,"quantity":1}`

	s.has(s.page("/client/v1/redemptions", redemptionOf("OTHER", "ann", orderOf("replayed", "", cardLine, mugLine))), jsonFields{"key": ""})
	s.post("/v1/redemptions", redemptionOf("OTHER", "ann", orderOf("replayed", "PAID", television, mugLine)), jsonFields{"paid": "true"})

	s.get("/v1/orders/replayed", jsonFields{"items.0.source_id": "television", "total_amount": "50900"})
	s.wantCards("replayed", 0)
}

func TestGiftCardOfAPageNeedsTheItemsOfTheShop(t *testing.T) {
	const items = `"items":[` + mugLine + `,` + cardLine + `]`

	s := startCardShop(t)

	visit := func(number string) {
		s.has(s.page("/client/v1/redemptions", redemptionOf("OTHER", "ann", orderOf(number, "", mugLine, cardLine))), jsonFields{"key": ""})
	}
	paying := func(code, fields string) string {
		return redemptionOf(code, "ann", `"order":{"source_id":"NUMBER","status":"PAID"`+fields+`}`)
	}

	for number, c := range map[string]struct{ method, path, body, notice string }{
		"status":        {put, "/v1/orders/NUMBER", `{"status":"PAID"}`, "notice"},
		"amount":        {put, "/v1/orders/NUMBER", `{"status":"PAID","amount":1000}`, "notice"},
		"note":          {put, "/v1/orders/NUMBER", `{"metadata":{"carrier":"post"}}`, "notice"},
		"change":        {post, "/v1/orders/NUMBER/changes", `{"order":{"status":"PAID"}}`, ""},
		"number":        {post, "/v1/redemptions", paying("ONE-OFF", ""), "order.notice"},
		"amount-redeem": {post, "/v1/redemptions", paying("ONE-OFF", `,"amount":51000`), "order.notice"},
		"replay":        {post, "/v1/redemptions", paying("OTHER", `,"amount":51000`), "order.notice"},
	} {
		visit(number)

		fill := strings.NewReplacer("NUMBER", number).Replace
		response := s.admin(c.method, fill(c.path), fill(c.body))

		if c.notice != "" && !strings.Contains(response[c.notice], "gift cards") {
			t.Errorf("%s: %s = %q, want one about gift cards", number, c.notice, response[c.notice])
		}

		if got := s.admin(put, "/v1/orders/"+number, `{"status":"PAID"}`)["notice"]; !strings.Contains(got, "gift cards") {
			t.Errorf("%s: notice of the payment = %q, want one about gift cards", number, got)
		}
		s.wantCards(number, 0)

		want := jsonFields{"notice": "", "amount": "51000"}
		if number == "amount" { // listing the goods raises no payment
			want = jsonFields{"amount": "1000"}
		}

		s.has(s.admin(put, "/v1/orders/"+number, `{`+items+`}`), want)
		s.wantCards(number, 1)
	}

	visit("listed-first")
	s.admin(put, "/v1/orders/listed-first", `{`+items+`}`)
	s.admin(put, "/v1/orders/listed-first", `{"status":"PAID"}`)
	s.wantCards("listed-first", 1)

	visit("listed-when-paid")
	s.admin(post, "/v1/redemptions", redemptionOf("ONE-OFF", "ann", orderOf("listed-when-paid", "PAID", mugLine, cardLine)))
	s.wantCards("listed-when-paid", 1)

	visit("listed-in-change")
	s.admin(put, "/v1/orders/listed-in-change", `{"status":"PAID"}`)
	s.post("/v1/orders/listed-in-change/changes", `{"order":{`+items+`}}`, jsonFields{"difference_due": "0"})
	s.wantCards("listed-in-change", 1)

	// A replay confirms the goods of the shop, not those of the page.
	visit("other-goods")
	s.admin(put, "/v1/orders/other-goods", `{"metadata":{"carrier":"post"}}`)

	television := `{"source_id":"television","price":50000,"quantity":1}`
	s.admin(post, "/v1/redemptions", redemptionOf("OTHER", "ann", orderOf("other-goods", "PAID", mugLine, television)))
	s.wantCards("other-goods", 0)
}
