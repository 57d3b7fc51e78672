package httpapi

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const (
	reservation = `"session":{"type":"LOCK"},` + plantedCart
	newCodeCSV  = "Code,Voucher Type,Gift Amount\nNEW-0001,GIFT_VOUCHER,100\n"
	ordersCSV   = "order_id,created_at,amount,customer\nold-1,2020-01-31,10.00,other\n"
)

// dryBodies extends walkBodies, so that each route that accepts the flag has a valid request.
var dryBodies = map[string]string{
	"validations.create":         `{"redeemables":[{"object":"voucher","id":"{code}"}],` + reservation + `}`,
	"client.validations":         `{"redeemables":[{"object":"voucher","id":"CARD-0001"}],` + reservation + `}`,
	"vouchers.validate":          `{` + reservation + `}`,
	"client.redemptions":         plantedCheckout,
	"members.of_program.redeem":  walkBodies["members.redeem"],
	"orders.change":              `{"order":{"items":[{"source_id":"cup","price":5000,"quantity":3}]}}`,
	"vouchers.matching":          walkBodies["vouchers.preview"],
	"promotion_plans.matching":   `{"action":"end","all":true}`,
	"promotion_plans.preview":    `{"action":"end","all":true}`,
	"promotion_plans.import_csv": "id,value\nP-1,50\n",
	"vouchers.import":            `[{"code":"NEW-0001","type":"GIFT_VOUCHER","gift":{"amount":1}}]`,
	"vouchers.import_csv":        newCodeCSV,
	"campaigns.import":           `[{"code":"NEW-0002"}]`,
	"campaigns.import_csv":       "Code\nNEW-0002\n",
	"customers.import_csv":       "source_id\nnew\n",
	"products.import_csv":        "source_id\nnew\n",
	"skus.import_csv":            "product_id,source_id\n{productId},new\n",
	"orders.import":              `[{"source_id":"new","amount":5}]`,
	"history.import_csv":         ordersCSV,
	"backtests.preview":          ordersCSV,
	"backtests.upload":           ordersCSV,
	"oauth.token":                "grant_type=client_credentials",
	"oauth.revoke":               "access_token=unknown",
	"oauth.introspect":           "access_token=unknown",
}

var dryQueries = map[string]string{
	"client.validate": "code=CARD-0001&amount=100&session_type=LOCK&",
	"client.redeem":   "code=CARD-0001&",
}

// dryRequest is one way to ask a route for a dry run.
type dryRequest struct {
	query, body, contentType string
	isDocumented             bool
}

func dryRequestsOf(r *route) (requests []dryRequest) {
	body, contentType := cmp.Or(dryBodies[r.name], walkBodies[r.name], "{}"), contentJSON
	if types := contentTypes[r.body]; types != nil {
		contentType = types[len(types)-1]
	}

	for _, flag := range []string{"dry=true", "dry_run=true", "dry-run=true", "dryRun=true", "dry=1", "dry_run=2", `dryRun="no"`} {
		name, value, _ := strings.Cut(flag, "=")
		isDocumented := flag == "dry=true"
		requests = append(requests, dryRequest{strings.Trim(flag, `"`), body, contentType, isDocumented})

		switch r.body {
		case bodyJSON, bodyNone:
			flagged := withField(body, name, value)
			requests = append(requests,
				dryRequest{"", flagged, contentType, isDocumented},
				dryRequest{"dry=false", withField(flagged, "dry", "false"), contentType, false})
		case bodyForm:
			requests = append(requests, dryRequest{"", body + "&" + flag, contentType, isDocumented})
		case bodyUploadCSV:
			const form = "multipart/form-data; boundary=b"

			file, field := formPart("file", body), formPart(name, value)
			requests = append(requests, dryRequest{"", field + file + "--b--", form, false}, dryRequest{"", file + field + "--b--", form, false})
		case bodyUploadArray: // an array has no fields
		}
	}

	return requests
}

func withField(object, name, value string) string {
	return strings.Replace(fmt.Sprintf("{%q:%s,%s", name, value, object[1:]), ",}", "}", 1)
}

func formPart(name, content string) string {
	return fmt.Sprintf("--b\r\nContent-Disposition: form-data; name=%q\r\n\r\n%s\r\n", name, content)
}

// TestDryRunsChangeNothing sends the flag in each spelling and place to every route that can write.
func TestDryRunsChangeNothing(t *testing.T) {
	n := startPlantedShop(t)
	n.ids["orderId"] = formula // the order that has a redemption

	n.want(200, "olga", put, "/v1/project", `{"public_keys":{"allow":["redeem","reserve"]}}`)
	key := n.want(200, "olga", post, "/v1/keys", `{"role":"CLIENT"}`)
	credentials := map[access][]string{
		accessCustomer: {"Cookie", n.portalCookie("other")},
		accessClient:   {"X-Client-Application-Id", n.field(key, "app_id"), "X-Client-Token", n.field(key, "app_token"), "Sec-Fetch-Site", "same-origin"},
	}

	await.Until(t, "the plan's job", func() bool {
		return n.field(n.want(200, "olga", get, "/v1/async-actions/{planId}", ""), "status") == wire.AsyncDone
	})

	before := n.shopState()

	for _, r := range allRoutes() {
		if r.method == get && r.access != accessChange && r.priority != priorityBySession {
			continue
		}

		for _, request := range dryRequestsOf(&r) {
			path := strings.TrimSuffix(walkPaths.Replace(r.path)+"?"+dryQueries[r.name]+request.query, "?")

			headers := slices.Concat(credentials[r.access], []string{"Content-Type", request.contentType})
			status, response := n.send("olga", r.method, path, request.body, headers...)

			if !isDryResponse(&r, request, status, response) {
				t.Errorf("%s %s with %q = %d %.300s", r.method, path, request.body, status, response)
				break
			}
		}

		if after := n.shopState(); after != before {
			t.Fatalf("a dry run of %s changed the shop from\n%s\nto\n%s", r.name, before, after)
		}
	}
}

func isDryResponse(r *route, request dryRequest, status int, response string) bool {
	isRejected := status >= 400 && strings.Contains(response, `"field":"dry`)
	isPublicReservation := r.dry == dryHandled && r.access == accessClient

	switch {
	case r.dry == 0, isPublicReservation:
		return isRejected
	case request.isDocumented && r.access != accessClient: // a simulation would show drafts to the public
		return status == 200
	}

	return isRejected || status == 200
}

// shopState changes with any write to the catalog, job, event or reservation of a card.
func (n *team) shopState() (state string) {
	n.t.Helper()

	for _, path := range []string{"async-actions?limit=1", "events?limit=100", "vouchers/{code}", "vouchers/CARD-0001"} {
		state += n.want(200, "olga", get, "/v1/"+path, "")
	}

	return state + n.want(200, "olga", get, "/staff/v1/audit?limit=1", "")
}

func TestFastRoutesNeedNoDryCheck(t *testing.T) {
	t.Parallel()

	for _, r := range allRoutes() {
		if r.fast && !r.ignoresDry() && !r.decodesDry {
			t.Errorf("%s: the fast path skips checkDryRun", r.name)
		}
	}
}

func TestUnsetDryFlagsExecute(t *testing.T) {
	const unset = `"dry":false,"dry_run":null}`

	n := startTeam(t, "null")
	n.has(n.want(200, "first", post, "/v1/vouchers/CARD-0001/balance?dry=false", `{"amount":1,`+unset), `"balance":9001`)
	n.want(200, "first", post, "/v1/orders", `{"source_id":"1","amount":1,"metadata":{"dry":true},`+unset)
	n.want(200, "first", post, "/v1/campaigns/{RUNS}/disable?dryRun=null", `{`+unset)
}

func TestValuesThatMeanNotDryExecute(t *testing.T) {
	const payment = `{"redeemables":[{"object":"voucher","id":"CARD-0001"}],"order":{"amount":1}}`

	n := startTeam(t, "null")
	balance := 9000

	pay := func(query, body string) string {
		t.Helper()

		response := n.want(200, "first", post, "/v1/redemptions"+query, body, "Idempotency-Key", fmt.Sprint(balance))
		balance--
		n.has(n.want(200, "first", get, "/v1/vouchers/CARD-0001", ""), fmt.Sprintf(`"balance":%d`, balance))

		return decodeAs[wire.RedeemResponse](t, response).Redemptions[0].ID
	}

	for _, value := range []string{"", "0", "False", "FALSE", "%22false%22"} {
		pay("?dry="+value, payment)
		n.want(200, "first", post, "/v1/orders?dry="+value, `{"amount":1}`)
	}

	for _, value := range []string{`""`, `0`, `"0"`, `"False"`} {
		for _, name := range []string{"dry", "dry_run"} {
			id := pay("", withField(payment, name, value))
			n.want(200, "first", post, "/v1/orders", withField(`{"amount":1}`, name, value))
			n.want(200, "first", post, "/v1/redemptions/"+id+"/rollback", withField(`{}`, name, value))
			n.want(200, "first", post, "/v1/vouchers/CARD-0001/balance", withField(`{"amount":-1}`, name, value))
		}
	}

	n.has(n.want(400, "first", post, "/v1/redemptions?dry", payment), `"field":"dry"`)
}

func TestDryFlagInBatchesAndCommands(t *testing.T) {
	const payment = `{"redeemables":[{"object":"voucher","id":"CARD-0001"}],"order":{"amount":100}}`

	n := startTeam(t, "null")
	caller, _ := n.e.Access.Authenticate([]byte("first"), []byte(goodToken))
	before := n.want(200, "first", get, "/v1/vouchers/CARD-0001", "")

	for _, name := range []string{"dry", "dry_run", "dryRun"} {
		n.has(n.want(200, "first", post, "/v1/redemptions/batch", `{"redemptions":[`+withField(payment, name, "true")+`]}`), `"status":400`)
	}

	for kind := range commandRequests {
		command := &wire.Command{Type: kind, RedemptionID: "r", OrderID: "o", Body: []byte(withField(payment, "dry_run", "true"))}
		err := n.server.CarryOut(t.Context(), caller, kind, command)

		if rejection, _ := toWireError(cmp.Or(err, errors.New("executed"))); !strings.HasPrefix(rejection.Field, "dry") {
			t.Errorf("%s = %v, want a rejection of the flag", kind, err)
		}
	}

	n.has(n.want(200, "first", get, "/v1/vouchers/CARD-0001", ""), before)
}

func TestOpsPortRejectsDryRuns(t *testing.T) {
	n, _, _ := startOps(t)

	for _, path := range []string{"/backup", "/clock", "/staff-link", "/access-key", "/signing-key", "/cluster/remove"} {
		for query, body := range map[string]string{"?dry=true": "", "": `{"dry_run":true}`} {
			if status, response, _ := n.asStaff("", post, path+query, body); status != 400 || !strings.Contains(response, wire.KeyNotSupported) {
				t.Errorf("%s%s %s = %d %s, want not_supported", path, query, body, status, response)
			}
		}
	}
}

func TestBulkChangesRejectMisspelledFilters(t *testing.T) {
	const selection = `"search":"S","filter":{"name":{"conditions":{"$is":["none"]}}}}`

	n := startTeam(t, "null")
	n.has(n.want(400, "first", post, "/v1/promotion-plans/bulk/matching", `{"action":"end",`+selection), `"field":"filter"`)
	n.has(n.want(400, "first", post, "/v1/vouchers/bulk/matching", `{"delete":true,`+selection), `"field":"filter"`)
}
