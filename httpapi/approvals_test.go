package httpapi

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// team is a real engine with people who have signed in: olga owns the shop, ravi is an admin, ivo a marketer, sue support.
type team struct {
	*realServer
	e        *engine.Services
	sessions map[string]string // or keys, as realServer.key returns them
}

func startTeam(t *testing.T, releases string) *team {
	t.Helper()
	e := openReal(t)
	server, serve := startWith(t, Limits{}, e)
	serve()
	e.Services().Access.RepeatBy(server.server.Repeat)
	n := &team{&realServer{server, map[string]string{}}, e.Services(), map[string]string{"first": "first " + goodToken}}
	for name, role := range map[string]staff.Role{"olga": staff.Owner, "ravi": staff.Admin, "ivo": staff.Marketer, "sue": staff.Support} {
		in, err := n.e.Access.EnterStaff(t.Context(), engine.Call{}, auth.Visitor{}, &auth.Identity{Email: name + "@shop.example", Role: role})
		if err != nil {
			t.Fatal(err)
		}
		n.sessions[name], n.ids[name] = in.Token, in.Session.Member.ID
	}
	const ten = `"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":1}}`
	n.keep("RULE", "olga", post, "/v1/validation-rules", `{"name":"r","rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1000]}},"logic":"1"}}`)
	n.keep("RUNS", "olga", post, "/v1/campaigns", `{"name":"Runs","expiration_date":"2097-01-01","limits":[{"scope":"per_campaign","discount_amount":5000}],`+ten+`}`)
	n.keep("ASSIGNED", "olga", post, "/v1/validation-rules/{RULE}/assignments", `{"campaign":"{RUNS}"}`)
	n.keep("DRAFT", "olga", post, "/v1/campaigns", `{"name":"Draft","draft":true,`+ten+`}`)
	n.keep("GIFTS", "olga", post, "/v1/campaigns", `{"name":"Gifts","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":100}}}`)
	n.keep("PROMOTION", "olga", post, "/v1/campaigns", `{"name":"Sale","campaign_type":"PROMOTION"}`)
	n.want(200, "olga", post, "/v1/vouchers/CARD-0001", `{"type":"GIFT_VOUCHER","gift":{"amount":9000}}`)
	for _, code := range []string{"RUNS-0001", "RUNS-0002", "RUNS-0003", "RUNS-0004"} {
		n.want(200, "olga", post, "/v1/campaigns/{RUNS}/vouchers/"+code, `{}`)
	}
	n.want(200, "olga", put, "/v1/project", `{"goodwill_a_day":5000,"releases":`+releases+`}`)
	return n
}

const allReleases = `{"campaigns":true,"budget_above":10000,"card_above":10000,"codes_above":3}`

// send is a request of somebody of the team, or of a key. {NAME} stands for an id that was kept.
func (n *team) send(who, method, path, body string, header ...string) (int, string) {
	n.t.Helper()
	for name, id := range n.ids {
		path, body = strings.ReplaceAll(path, "{"+name+"}", id), strings.ReplaceAll(body, "{"+name+"}", id)
	}
	if strings.Contains(path, "CSV") && !slices.Contains(header, "Content-Type") {
		header = append(header, "Content-Type", "text/csv")
	}
	if id, secret, isKey := strings.Cut(n.sessions[who], " "); isKey {
		header = append(header, "X-App-Id", id, "X-App-Token", secret)
	}
	status, response, _ := n.asStaff(n.sessions[who], method, path, body, header...)
	return status, response
}

// want fails unless the answer has a status, or with 200 any of success.
func (n *team) want(want int, who, method, path, body string, header ...string) string {
	n.t.Helper()
	status, response := n.send(who, method, path, body, header...)
	if status != want && (want != 200 || status >= 300) {
		n.t.Fatalf("%s: %s %s %s: %d %s, want %d", who, method, path, body, status, response, want)
	}
	return response
}

func (n *team) field(response, name string) string {
	n.t.Helper()
	var one map[string]any
	if err := json.Unmarshal([]byte(response), &one); err != nil {
		n.t.Fatal(err, response)
	}
	text, _ := one[name].(string)
	return text
}

func (n *team) keep(name, who, method, path, body string) {
	n.t.Helper()
	n.ids[name] = n.field(n.want(200, who, method, path, body), "id")
}

// makeKey has somebody make an admin's key, under a name.
func (n *team) makeKey(name, who string) {
	n.t.Helper()
	created := n.want(200, who, post, "/v1/keys", `{"role":"ADMIN"}`)
	n.sessions[name], n.ids[name] = n.field(created, "app_id")+" "+n.field(created, "app_token"), n.field(created, "id")
}

// asks returns the path of the request that a change has become.
func (n *team) asks(who, method, path, body string) string {
	n.t.Helper()
	response := n.want(403, who, method, path, body, wire.HeaderAsk, "f%C3%BCr%20Sonntag")
	if n.field(response, "key") != wire.KeyReleaseRequested {
		n.t.Fatalf("%s %s %s: %s", method, path, body, response)
	}
	return "/v1/requests/" + n.field(response, "resource_id")
}

func (n *team) has(response string, parts ...string) {
	n.t.Helper()
	for _, part := range parts {
		if !strings.Contains(response, part) {
			n.t.Errorf("no %s in %s", part, response)
		}
	}
}

// Without it there is a way around the second person, or what she has released is not done.
func TestChangesRequiringApproval(t *testing.T) {
	const budget, cards = `{"limits":[{"scope":"per_campaign","discount_amount":`, "Code,Voucher Type,Gift Amount\nCARD-CSV,GIFT_VOUCHER,10001\n"
	n := startTeam(t, allReleases)
	f := func(kind, method, path, body string) {
		t.Helper()
		before := n.want(200, "olga", get, "/v1/requests", "")
		if n.has(n.want(403, "first", method, path, body), wire.KeyReleaseRequired); before != n.want(200, "olga", get, "/v1/requests", "") {
			t.Errorf("%s: something waits for a key that has not asked", path)
		}
		request := n.asks("ravi", method, path, body)
		if again := n.asks("ravi", method, path, body); again != request {
			t.Errorf("%s: a retry has made another request", path)
		}
		n.has(n.want(200, "olga", get, request, ""), `"kind":"`+kind+`"`, `"reason":"für Sonntag"`, `"may_decide":true`)
		if response := n.want(200, "olga", post, request+"/release", ""); strings.Contains(response, `"send_again":true`) {
			n.want(403, "olga", method, path, body)
			n.want(403, "ravi", method, path, strings.Replace(body, "CARD-CSV", "CARD-ELSE", 1)+" ")
			if first, second := n.want(200, "ravi", method, path, body), n.want(200, "ravi", get, request, ""); n.field(first, "async_action_id") != n.field(second, "result_id") {
				t.Errorf("the file has led to %s, and the request is %s", first, second)
			}
		}
		n.has(n.want(200, "ravi", get, request, ""), `"status":"done"`, "olga@shop.example")
	}
	f("campaign", post, "/v1/campaigns", `{"name":"New","vouchers_count":1,"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":20000}}}`)
	f("campaign", post, "/v1/campaigns", `{"name":"Tiers","campaign_type":"PROMOTION","promotion":{"tiers":[{"name":"t","action":{"discount":{"type":"AMOUNT","amount_off":5}}}]}}`)
	f("campaign", post, "/v1/campaigns/{DRAFT}/enable", ``)
	f("campaign", put, "/v1/campaigns/{RUNS}", `{"voucher":{"discount":{"type":"PERCENT","percent_off":90}}}`)
	f("campaign", put, "/v1/campaigns/{RUNS}", `{"voucher":{"redemption":{"quantity":2}}}`)
	f("campaign", put, "/v1/campaigns/{RUNS}", `{"expiration_date":"2098-01-01"}`)
	f("campaign", put, "/v1/validation-rules/{RULE}", `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1]}},"logic":"1"}}`)
	f("campaign", del, "/v1/validation-rules/{RULE}/assignments/{ASSIGNED}", ``)
	f("budget", put, "/v1/campaigns/{RUNS}", budget+`10001}]}`)
	f("budget", put, "/v1/campaigns/{RUNS}", `{"limits":[]}`)
	n.want(200, "olga", post, "/v1/branches", `{"name":"Harbour","source_id":"harbour"}`)
	f("budget", put, "/v1/campaigns/{RUNS}", `{"limits":[{"scope":"per_branch","discount_amount":10001}]}`)
	f("card", post, "/v1/vouchers", `{"type":"GIFT_VOUCHER","gift":{"amount":10001}}`)
	f("card", post, "/v1/campaigns/{GIFTS}/vouchers/CARD-0002", `{"gift":{"amount":10001}}`)
	f("card", post, "/v1/campaigns/{GIFTS}/vouchers?vouchers_count=2", `{"gift":{"amount":10001}}`)
	f("card", post, "/v1/vouchers/CARD-0001/balance", `{"amount":1001}`)
	f("card", post, "/v1/vouchers/importCSV", cards)
	f("codes", post, "/v1/vouchers/bulk/matching", `{"campaign_id":"{RUNS}","change":{"expiration_date":"2096-01-01"}}`)
	f("codes", post, "/v1/vouchers/metadata/async", `{"codes":["RUNS-0001","RUNS-0002","RUNS-0003","RUNS-0004"],"metadata":{"a":1}}`)
	f("codes", post, "/v1/campaigns/{DRAFT}/vouchers?vouchers_count=4", `{}`)
	f("setting", put, "/v1/project", `{"releases":{"card_above":10001}}`)
	n.has(n.want(200, "olga", get, "/v1/vouchers/CARD-0001", ""), `"balance":10001`)
	n.has(n.want(200, "olga", get, "/v1/campaigns/Runs", ""), `"percent_off":90`, "2098-01-02T00")
	n.has(n.want(200, "olga", get, "/v1/promotions/tiers", ""), `"amount_off":5`)
	f("campaign", post, "/v1/promotions/{PROMOTION}/tiers", `{"name":"t","action":{"discount":{"type":"AMOUNT","amount_off":5}}}`)
	if log := n.want(200, "olga", get, "/staff/v1/audit?event=request&limit=100", ""); !strings.Contains(log, `"after":"released"`) || strings.Contains(log, "CARD-0001") {
		t.Errorf("the audit log has %s", log)
	}
}

// Without it the shop stands still: customers wait at the till, and nobody can stop a campaign.
func TestChangesExemptFromApproval(t *testing.T) {
	n := startTeam(t, allReleases)
	f := func(method, path, body string) {
		t.Helper()
		n.want(200, "first", method, path, body, wire.HeaderAsk, "x")
	}
	f(post, "/v1/vouchers/CARD-0001/balance", `{"amount":1000}`)
	n.keep("PAID", "first", post, "/v1/vouchers/CARD-0001/redemption", `{"order":{"amount":6000}}`)
	f(post, "/v1/vouchers/CARD-0001/balance", `{"amount":6000}`)
	f(post, "/v1/redemptions/{PAID}/rollback", `{}`)
	f(post, "/v1/vouchers/CARD-0001/balance", `{"amount":-1}`)
	f(post, "/v1/vouchers", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	f(put, "/v1/campaigns/{RUNS}", `{"description":"x","expiration_date":"2096-01-01","limits":[{"scope":"per_campaign","discount_amount":10000}]}`)
	f(put, "/v1/campaigns/{DRAFT}", `{"limits":[{"scope":"per_campaign","discount_amount":99999}]}`)
	f(post, "/v1/campaigns/{DRAFT}/vouchers?vouchers_count=9", `{}`)
	f(post, "/v1/campaigns/{RUNS}/vouchers?vouchers_count=3", `{}`)
	f(post, "/v1/vouchers/bulk/matching", `{"campaign_id":"{RUNS}","change":{"active":false}}`)
	f(post, "/v1/branches", `{"name":"Harbour","source_id":"harbour"}`)
	f(post, "/v1/branches", `{"name":"City","source_id":"city"}`)
	f(put, "/v1/campaigns/{RUNS}", `{"branch_ids":["harbour","city"]}`)
	f(put, "/v1/campaigns/{RUNS}", `{"branch_ids":["city"]}`)
	n.want(403, "first", put, "/v1/campaigns/{RUNS}", `{"branch_ids":["harbour"]}`)
	n.want(403, "first", put, "/v1/campaigns/{RUNS}", `{"branch_ids":null}`)
	f(post, "/v1/campaigns/{RUNS}/disable", ``)
	f(put, "/v1/project", `{"releases":{"card_above":0}}`)
	n.has(n.want(200, "olga", get, "/v1/requests", ""), `"data":[]`)
}

// Without it one person is two: by herself, by a key of hers, or by a key of that key.
func TestNoSelfApproval(t *testing.T) {
	n := startTeam(t, allReleases)
	n.makeKey("ravis", "ravi")
	n.makeKey("of-ravis", "ravis")
	n.makeKey("olgas", "olga")
	n.makeKey("taken", "olga")
	n.sessions["taken"] = strings.Fields(n.sessions["taken"])[0] + " " + n.field(n.want(200, "ravi", post, "/v1/keys/{taken}/rotate", ""), "app_token")
	for _, asker := range []string{"ravi", "of-ravis"} {
		request := n.asks(asker, post, "/v1/vouchers", `{"type":"GIFT_VOUCHER","gift":{"amount":10001}}`)
		for _, who := range []string{"ravi", "ravis", "of-ravis", "taken", "first", "ivo", "sue"} {
			n.want(403, who, post, request+"/release", "")
		}
		n.want(404, "ivo", get, request, "")
		n.want(403, "olga", del, request, "")
		n.has(n.want(200, "olgas", post, request+"/release", ""), `"status":"done"`, `"result_id":"v_`)
	}
}

// Without it somebody releases one thing, and another is done; or what the asker may not do any more.
func TestApprovedChangeMatchesPreview(t *testing.T) {
	n := startTeam(t, allReleases)
	f := func(who, method, path, body string, meanwhile func(), status string) {
		t.Helper()
		request := n.asks(who, method, path, body)
		meanwhile()
		n.want(409, "olga", post, request+"/release", "")
		n.has(n.want(200, "olga", get, request, ""), `"status":"`+status+`"`)
	}
	by := func(who, method, path, body string) func() { return func() { n.want(200, who, method, path, body) } }
	f("ivo", post, "/v1/campaigns/{DRAFT}/enable", ``, by("ivo", put, "/v1/campaigns/{DRAFT}", `{"voucher":{"discount":{"type":"PERCENT","percent_off":90}}}`), "stale")
	f("ivo", post, "/v1/campaigns/{DRAFT}/enable", ``, by("ivo", post, "/v1/campaigns/{DRAFT}/vouchers/MORE", `{}`), "stale")
	f("ravi", post, "/v1/vouchers/CARD-0001/balance", `{"amount":2000}`, by("ravi", post, "/v1/vouchers/CARD-0001/balance", `{"amount":1}`), "stale")
	f("ravi", post, "/v1/vouchers/bulk/matching", `{"campaign_id":"{RUNS}","delete":true}`, by("ravi", del, "/v1/vouchers/RUNS-0004", ``), "stale")
	n.has(n.want(200, "olga", post, n.asks("sue", post, "/v1/vouchers/CARD-0001/balance", `{"amount":2000,"reason":"late"}`)+"/release", ""), `"status":"done"`)
	n.has(n.want(200, "sue", get, "/staff/v1/session", ""), `"goodwill_left":3000`)
	f("sue", post, "/v1/vouchers/CARD-0001/balance", `{"amount":3001,"reason":"late"}`, func() {}, "failed")
	f("ivo", post, "/v1/campaigns/{DRAFT}/enable", ``, by("olga", put, "/staff/v1/members/{ivo}", `{"role":"analyst"}`), "failed")
	n.has(n.want(200, "olga", get, "/v1/campaigns/{DRAFT}", ""), `"active":false`)
	n.has(n.want(200, "olga", get, "/v1/vouchers/CARD-0001", ""), `"balance":11001`)
	n.want(200, "olga", get, "/v1/vouchers/RUNS-0001", "")

	declined := n.asks("ravi", post, "/v1/campaigns/{DRAFT}/enable", ``)
	n.has(n.want(200, "olga", post, declined+"/decline", `{"reason":"Too much"}`), `"status":"declined"`, "Too much")
	n.want(409, "olga", post, declined+"/release", "")
	withdrawn := n.asks("ravi", post, "/v1/campaigns/{DRAFT}/enable", ``)
	n.want(204, "ravi", del, withdrawn, "")
	n.want(409, "olga", post, withdrawn+"/release", "")
}

// Without it who releases reads "893 codes", and not what becomes of which.
func TestApprovalDescribesChange(t *testing.T) {
	const matching = "/v1/vouchers/bulk/matching"
	n := startTeam(t, allReleases)
	f := func(path, body string, parts ...string) (request string) {
		t.Helper()
		request = n.asks("ravi", post, path, body)
		n.has(n.want(200, "olga", get, request, ""), parts...)
		return request
	}
	f(matching, `{"search":"RUNS-000","change":{"redemption":{"quantity":2}}}`, `"name":"Runs"`, `{"field":"search","after":"RUNS…"}`, `"after":{"quantity":2}`)
	n.ids["OFF"] = n.field(n.want(200, "ravi", post, matching, `{"all":true,"change":{"active":false}}`), "async_action_id")
	await.Until(t, "the codes are off", func() bool {
		return n.field(n.want(200, "ravi", get, "/v1/async-actions/{OFF}", ""), "status") == "DONE"
	})
	undo := f("/v1/async-actions/{OFF}/undo", ``, `{"field":"active","after":true}`, `{"field":"undoes","after":true}`,
		`{"field":"campaigns","after":["Runs"]}`, `{"field":"without_campaign","after":true}`, `{"field":"gift_cards","after":1}`)
	n.has(n.want(200, "olga", post, undo+"/release", ""), `"status":"done"`)

	f("/v1/campaigns/{DRAFT}/enable", ``, `{"field":"active","after":true}`)
	n.want(200, "ravi", post, "/v1/campaigns/{RUNS}/disable", ``)
	n.want(200, "olga", post, f("/v1/campaigns/{RUNS}/enable", ``, `{"field":"active","before":false,"after":true}`)+"/release", "")
	n.has(n.want(200, "olga", get, "/staff/v1/audit?event=campaign.enabled&limit=1", ""), `{"field":"released_by","after":"olga@shop.example"}`)
	log := n.want(200, "olga", get, "/staff/v1/audit?event=request&limit=2", "")
	if n.has(log, `"resource_name":"Runs"`); strings.Contains(log, "decided_at") || strings.Contains(log, "subject") {
		t.Errorf("the audit log has %s", log)
	}
}

// Without it a shop of one person locks itself out, or one whose second person has left.
func TestApprovalsNeedTwoUsers(t *testing.T) {
	n := startTeam(t, allReleases)
	n.want(400, "olga", put, "/v1/project", `{"releases":{"card_above":-1}}`)
	n.want(403, "olga", put, "/v1/project", `{"releases":null}`)
	his := n.asks("ravi", post, "/v1/campaigns/{DRAFT}/enable", ``)
	n.want(200, "olga", put, "/staff/v1/members/{ravi}", `{"disabled":true}`)
	n.has(n.want(200, "olga", get, his, ""), `"status":"failed"`, `"may_decide":false`, "no longer has access")
	n.has(n.want(409, "olga", post, his+"/release", ""), "no longer has access")
	n.has(n.want(403, "olga", post, "/v1/campaigns/{DRAFT}/enable", ``, wire.HeaderAsk, "x"), "No approver")
	n.has(n.want(200, "olga", put, "/v1/project", `{"releases":null}`), `"campaigns":false`, `"card_above":null`)
	n.has(n.want(400, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`), "two owners or admins")
	n.want(200, "olga", post, "/v1/campaigns/{DRAFT}/enable", ``)
}

// Without it a request tells of codes that are not in its file, or somebody is given an empty one.
func TestApprovalRequestCountsExportedCodes(t *testing.T) {
	n := startTeam(t, "null")
	n.keep("LIST", "ivo", post, "/v1/requests", `{"campaign_id":"Runs"}`)
	n.keep("FILE", "ivo", post, "/v1/requests", `{"campaign_id":"Runs","keep_codes":true}`)
	n.want(200, "olga", post, "/v1/publications", `{"customer":{"source_id":"ann"},"voucher":{"code":"RUNS-0002"}}`)
	n.has(n.want(200, "olga", post, "/v1/requests/{FILE}/release", ""), `"codes_count":3`, `"status":"done"`)
	n.has(n.want(400, "olga", post, "/v1/requests/{LIST}/release", ""), "The campaign has no unassigned codes")
	n.has(n.want(200, "olga", get, "/v1/requests/{LIST}", ""), `"status":"waiting"`)
}

// Without it a marketer has no way to her codes, or gets those of customers, or a colleague loads them.
func TestApprovedExportReachesOnlyRequester(t *testing.T) {
	n := startTeam(t, "null")
	n.want(200, "olga", post, "/v1/publications", `{"customer":{"source_id":"ann"},"voucher":{"code":"RUNS-0002"}}`)
	n.keep("FILE", "ivo", post, "/v1/requests", `{"campaign_id":"Runs","reason":"Posters","keep_codes":true}`)
	n.want(404, "ivo", get, "/v1/requests/{FILE}/file", "")
	n.has(n.want(200, "olga", post, "/v1/requests/{FILE}/release", ""), `"codes_count":3`, `"status":"done"`)
	var file string
	await.Until(t, "the file", func() bool {
		status, response := n.send("ivo", get, "/v1/requests/{FILE}/file", "")
		file = response
		return status == 200
	})
	if n.has(file, "RUNS-0001", "RUNS-0003", "RUNS-0004"); strings.Contains(file, "RUNS-0002") {
		t.Errorf("a customer's code is in %s", file)
	}
	n.want(403, "olga", get, "/v1/requests/{FILE}/file", "")
	n.want(404, "sue", get, "/v1/requests/{FILE}/file", "")
	n.has(n.want(200, "ivo", get, "/v1/campaigns/Runs/kept-codes", ""), `"free_count":0`, `"kept_count":3`, `"taken_count":1`, "Posters")
	n.has(n.want(400, "sue", post, "/v1/publications", `{"customer":{"source_id":"bob"},"campaign":{"name":"Runs"}}`), "reserved for an export")
}

// Without it a sale stays paused: the release of its change has outdated the request to go on, and nobody is asked any more.
func TestUpdateAndStartAreBothApproved(t *testing.T) {
	n := startTeam(t, allReleases)
	waiting := func() (paths []string) {
		var list wire.Requests
		if err := json.Unmarshal([]byte(n.want(200, "olga", get, "/v1/requests", "")), &list); err != nil {
			t.Fatal(err)
		}
		for _, r := range list.Data {
			if r.Status == wire.RequestWaiting {
				paths = append(paths, "/v1/requests/"+r.ID)
			}
		}
		return paths
	}
	f := func(starter, budget string, first, wantAgain int) {
		t.Helper()
		n.want(200, "ivo", post, "/v1/campaigns/{RUNS}/disable", "")
		both := [...]string{n.asks("ivo", put, "/v1/campaigns/{RUNS}", `{"limits":[{"scope":"per_campaign","discount_amount":`+budget+`}]}`),
			n.asks(starter, post, "/v1/campaigns/{RUNS}/enable", "")}
		n.want(200, "olga", post, both[first]+"/release", "")
		n.want(409, "olga", post, both[1-first]+"/release", "") // it shows the campaign as it was
		again := waiting()
		if len(again) != wantAgain {
			t.Fatalf("%d wait, want %d", len(again), wantAgain)
		}
		for _, request := range again {
			n.has(n.want(200, "ivo", get, request, ""), `"after":`+budget, "für Sonntag", `"mine":true`)
			n.want(200, "olga", post, request+"/release", "")
			n.has(n.want(200, "olga", get, "/v1/campaigns/{RUNS}", ""), `"active":true`, `"discount_amount":`+budget)
		}
	}
	f("ivo", "20000", 0, 1)
	f("ivo", "30000", 1, 1)
	f("ravi", "40000", 0, 0) // he has not asked to start that
}
