package httpapi

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// givingCase is a request after which more money or points are given than before.
type givingCase struct {
	route  string // the name of the route that it is for
	method string
	path   string // {NAME} stands for the id that the preparation has kept under this name
	body   string
}

// givingCases has each way in which a campaign, a program, a rule or a card begins to give money or points, or gives
// more of them. The later ones rest on what the earlier ones have done.
var givingCases = []givingCase{
	{"vouchers.create", post, "/v1/vouchers", `{"type":"GIFT_VOUCHER","gift":{"amount":100}}`},
	{"vouchers.create", post, "/v1/vouchers", `{"campaign":"Thanks"}`},
	{"vouchers.create_code", post, "/v1/vouchers/CARD-NEW", `{"type":"LOYALTY_CARD","loyalty_card":{"points":5}}`},
	{"vouchers.create_code", post, "/v1/vouchers/CARD-BLANK", `{"campaign":"Thanks","gift":{"amount":0}}`},
	{"vouchers.import", post, "/v1/vouchers/import", `[{"code":"CARD-IMPORT","type":"GIFT_VOUCHER","gift":{"amount":100}}]`},
	{"vouchers.import_csv", post, "/v1/vouchers/importCSV", "Code,Voucher Type,Value,Campaign\nCARD-CSV,GIFT_VOUCHER,1.00,Thanks\n"},
	{"vouchers.publish", post, "/v1/vouchers/publish", `{"customer":{"source_id":"ann"},"campaign":{"name":"Thanks"}}`},
	{"publications.create", post, "/v1/publications", `{"customer":{"source_id":"ann"},"campaign":{"name":"Thanks"}}`},
	{"publications.create", post, "/v1/publications", `{"customer":{"source_id":"ann"},"voucher":{"code":"CARD-OPEN"}}`},
	{"publications.create_by_get", get, "/v1/publications/create?customer[source_id]=ann&campaign[name]=Thanks", ``},
	{"vouchers.update", put, "/v1/vouchers/CARD-OFF", `{"active":true}`},
	{"vouchers.update", put, "/v1/vouchers/CARD-OVER", `{"expiration_date":"2099-01-01"}`},
	{"vouchers.update", put, "/v1/vouchers/CARD-DATED", `{"expiration_date":"2099-01-01"}`},
	{"vouchers.enable", post, "/v1/vouchers/CARD-OFF-2/enable", ``},
	{"vouchers.bulk", post, "/v1/vouchers/bulk/async", `[{"code":"CARD-OFF-3","active":true}]`},
	{"vouchers.matching", post, "/v1/vouchers/bulk/matching", `{"campaign_id":"{PAUSED}","change":{"active":true}}`},
	{"async_actions.undo", post, "/v1/async-actions/{SWITCHED}/undo", ``},

	{"campaigns.create", post, "/v1/campaigns", `{"name":"More","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":100}}}`},
	{"campaigns.create", post, "/v1/campaigns", `{"name":"Draft","draft":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`},
	{"campaigns.create", post, "/v1/campaigns", referral("Pays friends", `"referee_reward":{"amount":50000,"related_object_parent":{"name":"Thanks"}}`)},
	{"campaigns.create", post, "/v1/campaigns", referral("Pays referrers", `"referrer_reward":{"campaign":"Thanks"}`)},
	{"campaigns.update", put, "/v1/campaigns/{GIFTS}", `{"claimable":true}`},
	{"campaigns.update", put, "/v1/campaigns/{GIFTS}", `{"join_once":true}`},
	{"campaigns.update", put, "/v1/campaigns/{GIFTS}", `{"voucher":{"gift":{"amount":6000}}}`},
	{"campaigns.update", put, "/v1/campaigns/{GIFTS}", `{"expiration_date":"2098-01-01"}`},
	{"campaigns.update", put, "/v1/campaigns/{GIFTS}", `{"start_date":"2019-01-01"}`},
	{"campaigns.update", put, "/v1/campaigns/{GIFTS}", `{"validity_timeframe":{"interval":"P2D","duration":"P1D"}}`},
	{"campaigns.update", put, "/v1/campaigns/{GIFTS}", `{"validation_rules":[]}`},
	{"campaigns.enable", post, "/v1/campaigns/{OFF}/enable", ``},
	{"campaigns.enable", post, "/v1/campaigns/{DRAFT}/enable", ``},
	{"campaigns.add_vouchers", post, "/v1/campaigns/{GIFTS}/vouchers", `{}`},
	{"campaigns.add_vouchers", post, "/v1/campaigns/{GIFTS}/vouchers?vouchers_count=3", `{}`},
	{"campaigns.add_voucher", post, "/v1/campaigns/{GIFTS}/vouchers/CARD-ADDED", `{}`},
	{"campaigns.import", post, "/v1/campaigns/{GIFTS}/import", `[{"code":"CARD-INTO"}]`},
	{"history.import_csv", post, "/v1/history/importCSV", "order_number,order_date,status,order_total,billing_email\n1,2025-03-01 09:00:00,completed,5.00,a@x.example\n"},
	{"campaigns.import_csv", post, "/v1/campaigns/{GIFTS}/importCSV", "Code\nCARD-INTO-CSV\n"},
	{"validation_rules.update", put, "/v1/validation-rules/{RULE}", `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1]}},"logic":"1"}}`},
	{"validation_rules.unassign", del, "/v1/validation-rules/{RULE}/assignments/{ASSIGNED}", ``},

	{"loyalties.create", post, "/v1/loyalties", `{"name":"Another club","voucher":{"loyalty_card":{"points":0}}}`},
	{"loyalties.update", put, "/v1/loyalties/{CLUB}", `{"voucher":{"loyalty_card":{"points":50}}}`},
	{"members.add", post, "/v1/loyalties/{CLUB}/members", `{"customer":{"source_id":"bob"}}`},
	{"members.balance", post, "/v1/loyalties/members/CARD-POINTS/balance", `{"points":5}`},
	{"members.of_program.balance", post, "/v1/loyalties/{CLUB}/members/CARD-POINTS/balance", `{"points":5}`},
	{"earning_rules.create", post, "/v1/loyalties/{CLUB}/earning-rules", `[{"event":"review","loyalty":{"type":"FIXED","points":20}}]`},
	{"earning_rules.update", put, "/v1/loyalties/{CLUB}/earning-rules/{EARNS}", `{"loyalty":{"type":"FIXED","points":2000}}`},
	{"earning_rules.enable", post, "/v1/loyalties/{CLUB}/earning-rules/{EARNS-OFF}/enable", ``},
	{"loyalty_tiers.create", post, "/v1/loyalties/{CLUB}/tiers", `[{"name":"Gold","points":{"from":5000}}]`},
	{"loyalty_tiers.delete", del, "/v1/loyalties/{CLUB}/tiers/{SILVER}", ``},
	{"rewards.create", post, "/v1/rewards", `{"name":"A card","parameters":{"campaign":{"id":"{GIFTS}"}}}`},
	{"rewards.update", put, "/v1/rewards/{COUPON}", `{"parameters":{"campaign":{"id":"{GIFTS}"}}}`},
	{"rewards.assign", post, "/v1/rewards/{REWARD-2}/assignments", `{"campaign":"{CLUB}","parameters":{"loyalty":{"points":9}}}`},
	{"loyalties.assign", post, "/v1/loyalties/{CLUB}/rewards", `[{"reward":"{REWARD-3}","parameters":{"loyalty":{"points":9}}}]`},
	{"rewards.update_assignment", put, "/v1/rewards/{REWARD}/assignments/{PRICE}", `{"parameters":{"loyalty":{"points":800}}}`},
	{"loyalties.update_assignment", put, "/v1/loyalties/{CLUB}/rewards/{PRICE}", `{"parameters":{"loyalty":{"points":700}}}`},

	{"products.put", post, "/v1/products", `{"source_id":"present","gift_card":{"campaign":"Thanks","min_amount":1,"max_amount":5000}}`},
	{"products.update", put, "/v1/products/present", `{"gift_card":{"campaign":"Thanks","min_amount":1,"max_amount":6000}}`},
	{"orders.put", post, "/v1/orders", `{"source_id":"card","status":"PAID","items":[{"source_id":"present","price":5000}]}`},
	{"orders.update", put, "/v1/orders/card", `{"items":[{"source_id":"present","quantity":2,"price":5000}]}`},
	{"vouchers.activate", post, "/v1/vouchers/CARD-BLANK/activation", `{"amount":2500,"source_id":"17"}`},
	{"automations.update", put, "/v1/automations", `{"consent":"offers","birthday":{"campaign":"Thanks","channel":"event"}}`},

	{"project.update", put, "/v1/project", `{"card_sales_a_day":100}`},
	{"project.update", put, "/v1/project", `{"goodwill_a_day":100}`},
	{"project.update", put, "/v1/project", `{"public_keys":{"allow":["publish"]}}`},
}

func referral(name, rewards string) string {
	return `{"name":"` + name + `","type":"AUTO_UPDATE","campaign_type":"REFERRAL_PROGRAM","referral_program":{` + rewards + `},
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}}`
}

// givesNothing has the other routes that change something, by their names or the first word of them, with why nothing
// begins to be given there.
var givesNothing = map[string]string{
	"customers": "who customers are", "consents": "what they agree to", "products": "goods", "skus": "goods", "product_collections": "goods",
	"segments": "a segment is never changed", "categories": "words", "import_answers": "how lists are read", "beyond_limit": "a note for the merchant", "metadata_schemas": "words", "orders": "they earn what the rules say",
	"events.track": "they earn what the rules say", "events.test": "nothing has happened", "exports": "files", "backtests": "simulations", "keys": "no key gets more than its maker has", "guessers": "who guesses codes",
	"projects": "a new project has nothing, and its other settings are no offers", "team": "people", "mails": "texts", "mail_texts": "texts", "webhooks": "events", "sinks": "events", "sources": "commands have the rights of a key",
	"promotions": "discounts, which pay no card", "referrals": "who has brought whom", "redemptions": "money is spent, or comes back",
	"promotion_plans": "discounts, which pay no card",
	"demo":            "discounts in the sample shop", "branches": "where something is done", "tills": "who is where",
	"vouchers.top_up":  "a sale, within card_sales_a_day",
	"vouchers.replace": "money that was there moves, by the right of a balance",
	"vouchers.balance": "goodwill, which has a limit of its own", "vouchers.redeem": "money is spent", "vouchers.end_pin_wait": "the card still needs its PIN", "vouchers.release_session": "money that was held", "sessions": "money that was held", "members.redeem": "points are spent",
	"members.of_program.redeem": "points are spent", "members.pending_points": "needs the right of a balance by its area",
	"vouchers.delete": "less", "vouchers.disable": "less", "campaigns.delete": "less", "campaigns.disable": "less", "loyalties.delete": "less",
	"earning_rules.delete": "less", "earning_rules.disable": "less", "rewards.delete": "less", "rewards.delete_assignment": "less",
	"loyalties.delete_assignment": "less", "async_actions.cancel": "less", "validation_rules.create": "nothing follows it yet",
	"validation_rules.assign": "less", "validation_rules.delete": "nothing follows it any more", "vouchers.metadata": "texts",
	"project.stacking_create": "what goes together", "project.stacking_update": "what goes together", "project.stacking_delete": "what goes together",
	"requests": "what is released is done with the rights of who has asked", "campaigns.free_codes": "codes that were there",
	"campaigns.export_transactions": "a file", "vouchers.export_transactions": "a file", "loyalties.export_transactions": "a file",
	"loyalties.export_points_expiration": "a file", "members.export_transactions": "a file", "members.of_program.export_transactions": "a file",
}

// Without it a new route lets a marketer give money away, as some did.
func TestEveryValueGrantingRouteIsListed(t *testing.T) {
	for _, r := range allRoutes() {
		if r.access != accessChange && r.access != accessAdmin || r.right() != staff.Change {
			continue
		}
		known := slices.ContainsFunc(givingCases, func(c givingCase) bool { return c.route == r.name })
		for name := r.name; name != "" && !known; {
			_, known = givesNothing[name]
			name = name[:max(0, strings.LastIndexByte(name, '.'))]
		}
		if !known {
			t.Errorf("%s (%s %s): does money or points begin to be given there? Add it to givingCases, or to givesNothing", r.name, r.method, r.path)
		}
	}
}

// realServer serves a real engine in memory.
type realServer struct {
	*testServer
	ids map[string]string
}

func startReal(t *testing.T) *realServer {
	t.Helper()
	n, serve := startWith(t, Limits{}, openReal(t))
	n.server.calls.staffCaller = roleOrSession(n.server.engine)
	serve()
	return &realServer{n, map[string]string{}}
}

// noonClock runs at normal speed from noon UTC, so that no daily limit resets during a test.
type noonClock struct{ ahead time.Duration }

// newNoonClock starts tomorrow: the HTTP server compares session expiry with the system clock.
func newNoonClock() noonClock {
	midnight := time.Now().Truncate(24 * time.Hour)
	return noonClock{ahead: time.Until(midnight.Add(36 * time.Hour))}
}

func (c noonClock) Now() time.Time   { return time.Now().Add(c.ahead) }
func (c noonClock) UnixMilli() int64 { return c.Now().UnixMilli() }

func openReal(t *testing.T) *engine.Engine {
	t.Helper()
	suite.Parallel(t)

	return openEngine(t)
}

// ask sends a request as a role of the staff, or with the key that who names.
func (n *realServer) ask(who, method, path, body string) (status int, response string) {
	n.t.Helper()
	for name, id := range n.ids {
		path, body = strings.ReplaceAll(path, "{"+name+"}", id), strings.ReplaceAll(body, "{"+name+"}", id)
	}
	kind := "application/json"
	switch {
	case strings.HasSuffix(path, "CSV"):
		kind = "text/csv"
	case strings.Contains(path, "/oauth/"):
		kind = "application/x-www-form-urlencoded"
	}
	if _, err := staff.ParseRole(who); err == nil {
		status, response, _ = n.asStaff(who, method, path, body, "Content-Type", kind)
		return status, response
	}
	req, err := http.NewRequestWithContext(n.t.Context(), method, "http://"+n.addr+path, strings.NewReader(body))
	if err != nil {
		n.t.Fatal(err)
	}
	id, secret, _ := strings.Cut(who, " ")
	req.Header.Set("X-App-Id", id)
	req.Header.Set("X-App-Token", secret)
	req.Header.Set("Content-Type", kind)
	a := n.do(req)
	return a.status, a.body
}

// must is ask for what an owner does, and keeps a field of the answer under a name.
func (n *realServer) must(name, field, method, path, body string) {
	n.t.Helper()
	status, response := n.ask("owner", method, path, body)
	if status >= 300 {
		n.t.Fatalf("%s %s: %d %s", method, path, status, response)
	}
	var one map[string]any
	if strings.HasPrefix(response, "[") {
		response = strings.TrimSuffix(strings.TrimPrefix(response, "["), "]")
	}
	if err := json.Unmarshal([]byte(response), &one); err != nil || name == "" {
		return
	}
	if n.ids[name], _ = one[field].(string); n.ids[name] == "" {
		n.t.Fatalf("%s %s: no %s in %s", method, path, field, response)
	}
}

// key makes a key, and returns it as ask takes it.
func (n *realServer) key(body string) string {
	n.t.Helper()
	status, response := n.ask("owner", post, "/v1/keys", body)
	var created wire.APIKey
	if err := json.Unmarshal([]byte(response), &created); err != nil || status >= 300 {
		n.t.Fatalf("%s: %d %s", body, status, response)
	}
	return created.AppID + " " + created.Secret
}

// finished waits for a job.
func (n *realServer) finished(job string) {
	n.t.Helper()
	for ctx, cancel := context.WithTimeout(n.t.Context(), waitMax); ; {
		_, response := n.ask("owner", get, "/v1/async-actions/{"+job+"}", "")
		if strings.Contains(response, `"status":"DONE"`) {
			cancel()
			return
		}
		if ctx.Err() != nil {
			cancel()
			n.t.Fatal(response)
		}
	}
}

func (n *realServer) prepare() {
	n.t.Helper()
	n.must("PROJECT", "id", get, "/v1/project", ``)
	n.must("", "", post, "/management/v1/projects/{PROJECT}/metadata-schemas", `{"related_object":"customer","properties":{"offers":{"type":"boolean","optional":true}}}`)
	const gift, coupon = `"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`, `"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`
	n.must("", "", post, "/v1/customers", `{"source_id":"ann"}`)
	n.must("RULE", "id", post, "/v1/validation-rules", `{"name":"r","rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1000]}},"logic":"1"}}`)
	n.must("GIFTS", "id", post, "/v1/campaigns", `{"name":"Thanks","type":"AUTO_UPDATE","start_date":"2020-01-01","expiration_date":"2097-01-01","validity_timeframe":{"interval":"P3D","duration":"P1D"},`+gift+`}`)
	n.must("OPEN", "id", post, "/v1/campaigns", `{"name":"For all","type":"AUTO_UPDATE","claimable":true,`+gift+`}`)
	n.must("ASSIGNED", "id", post, "/v1/validation-rules/{RULE}/assignments", `{"campaign":"{OPEN}"}`)
	n.must("", "", post, "/v1/validation-rules/{RULE}/assignments", `{"campaign":"{GIFTS}"}`)
	n.must("OFF", "id", post, "/v1/campaigns", `{"name":"Off","active":false,`+gift+`}`)
	n.must("DRAFT", "id", post, "/v1/campaigns", strings.Replace(referral("Friends", `"referee_reward":{"amount":1,"related_object_parent":{"name":"Thanks"}}`), "{", `{"draft":true,`, 1))
	n.must("CLUB", "id", post, "/v1/loyalties", `{"name":"Club","type":"AUTO_UPDATE","voucher":{"loyalty_card":{"points":10}}}`)
	n.must("", "", post, "/v1/campaigns/{CLUB}/vouchers/CARD-POINTS", `{}`)
	n.must("EARNS", "id", post, "/v1/loyalties/{CLUB}/earning-rules", `[{"loyalty":{"type":"FIXED","points":1}}]`)
	n.must("EARNS-OFF", "id", post, "/v1/loyalties/{CLUB}/earning-rules", `[{"active":false,"loyalty":{"type":"FIXED","points":1}}]`)
	n.must("SILVER", "id", post, "/v1/loyalties/{CLUB}/tiers", `[{"name":"Silver","points":{"from":1000,"to":4999}}]`)
	n.must("DISCOUNTS", "id", post, "/v1/campaigns", `{"name":"Spring","type":"AUTO_UPDATE",`+coupon+`}`)
	n.must("COUPON", "id", post, "/v1/rewards", `{"name":"c","parameters":{"campaign":{"id":"{DISCOUNTS}"}}}`)
	for _, name := range []string{"REWARD", "REWARD-2", "REWARD-3"} {
		n.must(name, "id", post, "/v1/rewards", `{"name":"`+name+`","parameters":{"campaign":{"id":"{GIFTS}"}}}`)
	}
	n.must("PRICE", "id", post, "/v1/rewards/{REWARD}/assignments", `{"campaign":"{CLUB}","parameters":{"loyalty":{"points":900}}}`)
	n.must("", "", post, "/v1/vouchers/CARD-OPEN", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	n.must("", "", post, "/v1/vouchers/CARD-OVER", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"expiration_date":"2021-01-01"}`)
	n.must("", "", post, "/v1/campaigns", `{"name":"Dated","expiration_date":"2097-01-01",`+gift+`}`)
	n.must("", "", post, "/v1/campaigns/Dated/vouchers/CARD-DATED", `{}`)
	for _, code := range []string{"CARD-OFF", "CARD-OFF-2", "CARD-OFF-3"} {
		n.must("", "", post, "/v1/vouchers/"+code, `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"active":false}`)
	}
	for _, name := range []string{"PAUSED", "SWITCHED-OFF"} {
		n.must(name, "id", post, "/v1/campaigns", `{"name":"`+name+`",`+gift+`}`)
		n.must("", "", post, "/v1/campaigns/{"+name+"}/vouchers/CARD-"+name, `{}`)
		n.must("SWITCHED", "async_action_id", post, "/v1/vouchers/bulk/matching", `{"campaign_id":"{`+name+`}","change":{"active":false}}`)
		n.finished("SWITCHED")
	}
}

// Without it somebody who may not change balances gives money or points away by a detour: a marketer let everybody take
// an admin's gift cards, and a key for offers made a referral program that paid.
func TestPermissionToGrantMoney(t *testing.T) {
	n := startReal(t)
	n.prepare()
	var scopes []string
	for _, area := range staff.Areas() {
		if area != staff.Balances {
			scopes = append(scopes, `"`+area.String()+`"`)
		}
	}
	who := []string{n.key(`{"role":"ADMIN","scopes":[` + strings.Join(scopes, ",") + `]}`), n.key(`{"role":"USER","scopes":["offers"]}`), n.key(`{"role":"CHECKOUT"}`), n.key(`{"role":"SHOP"}`)}
	for _, role := range staff.Roles() {
		if !role.May(staff.Balances, staff.Change) {
			who = append(who, role.String())
		}
	}
	for _, c := range givingCases {
		for _, asks := range who {
			if status, response := n.ask(asks, c.method, c.path, c.body); status != 403 {
				t.Errorf("%s as %s: %s %s: %d %s", c.route, asks, c.method, c.path, status, response)
			}
		}
		if status, response := n.ask("admin", c.method, c.path, c.body); status >= 300 {
			t.Errorf("%s as admin: %s %s: %d %s", c.route, c.method, c.path, status, response)
		}
	}
}

// Without it a marketer cannot do her work: texts of whatever campaign, what gives less, and all that gives no money.
func TestMarketerAllowedChanges(t *testing.T) {
	n := startReal(t)
	n.prepare()
	n.must("DEAR", "id", post, "/v1/loyalties/{CLUB}/rewards", `[{"reward":"{REWARD-2}","parameters":{"loyalty":{"points":9}}}]`)
	f := func(method, path, body string) {
		t.Helper()
		for _, who := range []string{"marketer", n.key(`{"role":"USER","scopes":["offers"]}`)} {
			if status, response := n.ask(who, method, path, strings.ReplaceAll(body, "{WHO}", who)); status >= 300 {
				t.Errorf("%s %s %s: %d %s", method, path, body, status, response)
			}
		}
	}
	f(put, "/v1/campaigns/{GIFTS}", `{"description":"For {WHO}","metadata":{"a":1},"category":"x"}`)
	f(put, "/v1/campaigns/{GIFTS}", `{"name":"Thanks","start_date":"2020-01-01","expiration_date":"2097-01-01","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	f(put, "/v1/campaigns/{GIFTS}", `{"expiration_date":"2096-01-01"}`)
	f(put, "/v1/campaigns/{OPEN}", `{"claimable":false}`)
	f(post, "/v1/campaigns/{OPEN}/disable", ``)
	f(put, "/v1/validation-rules/{RULE}", `{"name":"{WHO}","error":{"message":"Not for {WHO}"}}`)
	f(put, "/v1/loyalties/{CLUB}/earning-rules/{EARNS}", `{"metadata":{"a":1}}`)
	f(post, "/v1/loyalties/{CLUB}/earning-rules/{EARNS}/disable", ``)
	f(put, "/v1/rewards/{REWARD}", `{"name":"A card for {WHO}"}`)
	f(put, "/v1/loyalties/{CLUB}/rewards/{DEAR}", `{"parameters":{"loyalty":{"points":10}}}`)

	f(post, "/v1/campaigns", `{"name":"By {WHO}","type":"AUTO_UPDATE","claimable":true,"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}}`)
	f(put, "/v1/campaigns/{DISCOUNTS}", `{"claimable":true,"voucher":{"discount":{"type":"AMOUNT","amount_off":200}}}`)
	f(post, "/v1/campaigns", referral("Friends of {WHO}", `"referrer_reward":{"campaign":"Spring"}`))
	f(post, "/v1/rewards", `{"name":"A coupon","parameters":{"campaign":{"id":"{DISCOUNTS}"}}}`)
}

// Without it a marketer ends what customers have paid for, with one click.
func TestMarketersDeleteNoCards(t *testing.T) {
	n := startReal(t)
	n.prepare()
	for path, want := range map[string]int{"/v1/campaigns/{GIFTS}": 403, "/v1/loyalties/{CLUB}": 403, "/v1/campaigns/{DISCOUNTS}": 202} {
		if status, response := n.ask("marketer", del, path, ""); status != want {
			t.Errorf("%s: %d %s, want %d", path, status, response, want)
		}
	}
}

// Without it a key that may change codes prints money, or one that may do so cannot.
func TestScopedKeysCannotGrantMoney(t *testing.T) {
	n := startReal(t)
	f := func(scopes, path, body string, status int) {
		t.Helper()
		if got, response := n.ask(n.key(`{"role":"USER","scopes":[`+scopes+`]}`), post, path, body); got != status {
			t.Errorf("%s with %s: %d %s", path, scopes, got, response)
		}
	}
	const card = `{"type":"GIFT_VOUCHER","gift":{"amount":100}}`
	f(`"codes"`, "/v1/vouchers", card, 403)
	f(`"codes","balances"`, "/v1/vouchers", card, 200)
	f(`"codes"`, "/v1/vouchers/import", `[]`, 403)
	f(`"offers"`, "/v1/campaigns", `{"name":"a","voucher":`+card+`}`, 403)
	f(`"offers","balances"`, "/v1/campaigns", `{"name":"a","voucher":`+card+`}`, 200)
	f(`"customers"`, "/v1/loyalties/Club/members", `{"customer":{"source_id":"ann"}}`, 404)
	n.must("", "", post, "/v1/loyalties", `{"name":"Club","type":"AUTO_UPDATE","voucher":{"loyalty_card":{"points":0}}}`)
	f(`"customers"`, "/v1/loyalties/Club/members", `{"customer":{"source_id":"ann"}}`, 200) // a card without points is nothing that is given
}
