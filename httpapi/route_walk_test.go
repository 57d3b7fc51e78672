package httpapi

import (
	"cmp"
	"encoding/csv"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// walker is a caller and what they may see.
type walker struct {
	name             string // a key of team.sessions, unless headers authenticate
	headers          []string
	codes, customers bool
}

// TestRoutesKeepTheirDataPolicy calls every operation as every kind of caller, on a shop with planted
// personal data, codes and formulas. TestRoutesMatchOpenAPI ensures that the table has all operations.
func TestRoutesKeepTheirDataPolicy(t *testing.T) {
	n := startPlantedShop(t)
	walkers := n.walkers()

	var reads, writes, removals, signOut []route
	for _, r := range allRoutes() {
		switch {
		case r.name == "staff.sign_out":
			signOut = append(signOut, r)
		case r.method == del, r.name == "customers.delete_permanently":
			removals = append(removals, r)
		case r.access == accessRead, r.method == get && r.access != accessChange:
			reads = append(reads, r)
		default:
			writes = append(writes, r)
		}
	}

	for _, r := range reads {
		status, response := n.visit(walker{name: "olga"}, &r)
		if r.area != 0 && (status >= 300) != slices.Contains(unplanted, r.name) {
			t.Errorf("%s returns %d to the owner; update plantedShop, walkBodies or unplanted: %.200s", r.name, status, response)
		}
	}

	n.walk("", walkers, slices.Concat(reads, writes))

	n.want(200, "olga", del, "/v1/customers/{customerId}", "")
	for i := range walkers {
		walkers[i].customers = false
	}
	n.walk(" after erasure", walkers, slices.Concat(reads, removals, signOut))
}

// walkers returns the callers, the least privileged first, so that they meet unchanged objects.
func (n *team) walkers() []walker {
	n.t.Helper()

	key := func(request, idHeader, tokenHeader string) []string {
		created := n.want(200, "olga", post, "/v1/keys", request)
		return []string{idHeader, n.field(created, "app_id"), tokenHeader, n.field(created, "app_token")}
	}
	all := []walker{
		{name: "another customer", headers: []string{"Cookie", n.portalCookie("other")}},
		{name: "public key", headers: key(`{"role":"CLIENT"}`, "X-Client-Application-Id", "X-Client-Token")},
		{name: "management key", headers: key(`{"role":"MANAGEMENT_RESTRICTED"}`, "X-Management-Id", "X-Management-Token")},
		{name: "scoped key", headers: key(`{"scopes":["offers","redemptions:read","liability","try"]}`, "X-App-Id", "X-App-Token")},
		{name: "checkout key", headers: key(`{"role":"CHECKOUT"}`, "X-App-Id", "X-App-Token"), codes: true},
	}

	for _, role := range slices.Backward(staff.Roles()) {
		name := role.String()
		entry, err := n.e.Access.EnterStaff(n.t.Context(), engine.Call{}, auth.Visitor{}, &auth.Identity{Email: name + "@shop.example", Role: role})
		if err != nil {
			n.t.Fatal(err)
		}

		n.sessions[name] = entry.Token
		all = append(all, walker{name: name, codes: role.SeesCodes(), customers: role.May(staff.Customers, staff.Read)})
	}

	return append(all, walker{name: "olga", codes: true, customers: true}) // the requester of the files
}

func (n *team) visit(w walker, r *route) (status int, response string) {
	n.t.Helper()

	method, body := r.method, ""
	if r.name == "events.stream" { // never ends; events.list has the same data
		method = http.MethodHead
	}
	if r.body == bodyJSON {
		body = cmp.Or(walkBodies[r.name], "{}")
	}

	return n.send(w.name, method, walkPaths.Replace(r.path), body, w.headers...)
}

func (n *team) walk(phase string, walkers []walker, table []route) {
	n.t.Helper()

	for _, r := range table {
		for _, w := range walkers {
			status, response := n.visit(w, &r)
			if status == http.StatusUnauthorized && r.area != 0 && w.headers == nil {
				n.t.Fatalf("%s lost their session before %s", w.name, r.name)
			}

			if problem := disclosure(w, &r, response); problem != "" {
				n.t.Errorf("%s as %s%s: %s", r.name, w.name, phase, problem)
			}
		}
	}
}

// disclosure returns the way in which a response violates its route's policy, or "".
func disclosure(w walker, r *route, response string) string {
	allowed := map[string]bool{personMarker: w.customers, codeMarker: w.codes || r.data == dataAssigned}
	for marker, mayRead := range allowed {
		at := strings.Index(response, marker)
		if at >= 0 && (!mayRead || r.data == dataNone) {
			return "discloses …" + response[max(0, at-100):at+len(marker)]
		}
	}

	if response == "" || json.Valid([]byte(response)) || r.data == dataOwn {
		return ""
	}
	if r.data != dataFile {
		return "the response cannot be masked: declare dataFile"
	}

	return unescapedFormula(response)
}

func unescapedFormula(file string) string {
	rows, err := csv.NewReader(strings.NewReader(file)).ReadAll()
	if err != nil {
		return err.Error()
	}

	for _, cell := range slices.Concat(rows...) {
		if strings.IndexAny(cell, "=@") == 0 {
			return "unescaped formula " + cell
		}
	}

	return ""
}

// With the strictest settings, only routes that declare it may ask for approval.
func TestRoutesKeepTheirApprovalPolicy(t *testing.T) {
	n := startPlantedShop(t)
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true,"budget_above":0,"card_above":0,"codes_above":0}}`)
	asking := walker{name: "ravi", headers: []string{wire.HeaderAsk, "please"}}

	queued := 0
	for _, r := range slices.Backward(allRoutes()) { // dependent objects before those they need
		if r.approval == 0 {
			continue
		}

		_, response := n.visit(asking, &r)
		if strings.Contains(response, wire.KeyReleaseRequired) && r.approval != approvalBlocks {
			t.Errorf("%s needs approval but cannot request it: declare approvalQueued", r.name)
		}
		queued += strings.Count(response, wire.KeyReleaseRequested)
	}

	if queued == 0 {
		t.Error("no route requested approval")
	}
}

func TestRulesOnPersonalDataRevealNoOrders(t *testing.T) {
	n := startPlantedShop(t)

	file := n.want(200, "ivo", get, "/v1/backtests/{backtestId}/orders.csv", "")
	n.has(file, ",discount_amount,net_cost,result,competitors\n", "\n'"+formula+",")
	if got, want := strings.Count(file, ",,,withheld,\n"), strings.Count(file, "\n")-1; got != want {
		t.Errorf("withheld results = %d, want %d:\n%s", got, want, file)
	}
	n.has(n.want(200, "ivo", get, "/v1/backtests/{backtestId}", ""), `"largest":[]`)

	n.has(n.want(200, "sue", get, "/v1/backtests/{backtestId}/orders.csv", ""), "\n'"+formula+",", ",applied,\n")
	n.has(n.want(200, "sue", get, "/v1/backtests/{backtestId}", ""), `"largest":[{`)
}

func TestWalletShowsOnlyCustomerFacingTerms(t *testing.T) {
	n := startTeam(t, "null")
	n.want(200, "olga", post, "/v1/customers", `{"source_id":"ann"}`)
	n.keep("OFFER", "olga", post, "/v1/campaigns", `{"name":"Churn risk","display_name":"Welcome back","type":"AUTO_UPDATE","claimable":true,
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"code_config":{"pattern":"BACK-########"}}}`)
	cookie := n.portalCookie("ann")

	offered := n.want(200, "", get, "/portal/v1/wallet", "", "Cookie", cookie)
	n.want(200, "", post, "/portal/v1/claims", `{"campaign_id":"{OFFER}"}`, "Cookie", cookie)
	held := n.want(200, "", get, "/portal/v1/wallet", "", "Cookie", cookie)

	n.has(offered, `"name":"Welcome back"`)
	n.has(held, `"campaign":"Welcome back"`)
	for _, internal := range []string{"Churn", "code_config"} {
		if strings.Contains(offered+held, internal) {
			t.Errorf("the wallet contains %s", internal)
		}
	}
}
