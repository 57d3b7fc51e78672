package released

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
)

// apiClient sends HTTP requests with one API key.
type apiClient struct {
	t         *testing.T
	node      *node
	id, token string
}

type apiResponse struct {
	status int
	body   any
}

// at returns the value at a path of field names, or nil.
func (r apiResponse) at(path ...string) any {
	value := r.body
	for _, name := range path {
		object, _ := value.(map[string]any)
		value = object[name]
	}
	return value
}

func (r apiResponse) list(name string) (all []apiResponse) {
	elements, _ := r.at(name).([]any)
	for _, element := range elements {
		all = append(all, apiResponse{body: element})
	}
	return all
}

// do sends "METHOD PATH". Headers are pairs of name and value.
func (a apiClient) do(route, body string, headers ...string) apiResponse {
	a.t.Helper()
	method, path, _ := strings.Cut(route, " ")
	req, err := http.NewRequestWithContext(a.t.Context(), method, a.node.URL+path, strings.NewReader(body))
	if err != nil {
		a.t.Fatal(err)
	}
	headers = append([]string{"X-App-Id", a.id, "X-App-Token", a.token, "Content-Type", "application/json"}, headers...)
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	res, err := a.node.HTTP.Do(req)
	if err != nil {
		a.t.Fatal(err)
	}
	out := apiResponse{status: res.StatusCode}
	text, err := io.ReadAll(res.Body)
	if err := errors.Join(err, res.Body.Close(), json.Unmarshal(text, &out.body)); err != nil {
		a.t.Fatalf("%s: %v", route, err)
	}
	return out
}

func (a apiClient) ok(route, body string, headers ...string) apiResponse {
	a.t.Helper()
	res := a.do(route, body, headers...)
	if res.status >= http.StatusMultipleChoices {
		a.t.Fatalf("%s: %v", route, res)
	}
	return res
}

func (a apiClient) key(name string) apiResponse {
	a.t.Helper()
	for _, key := range a.ok("GET /v1/keys", "").list("data") {
		if key.at("name") == name {
			return key
		}
	}
	a.t.Fatalf("no key %q", name)
	return apiResponse{}
}

func (a apiClient) withKey(name string) apiClient {
	key := a.ok(fmt.Sprint("POST /v1/keys/", a.key(name).at("id"), "/rotate"), "{}")
	return apiClient{a.t, a.node, fmt.Sprint(key.at("app_id")), fmt.Sprint(key.at("app_token"))}
}

func (a apiClient) redeem(idempotencyKey, code, order string) (status int) {
	viewed(a.t, a.node)
	body := fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":%q}],"order":%s}`, code, order)
	return a.do("POST /v1/redemptions", body, "Idempotency-Key", idempotencyKey).status
}

func (a apiClient) balance(code string) any {
	return a.ok("GET /v1/vouchers/"+code, "").at("gift", "balance")
}

// payParcels pays two parts of one order with a new card. It returns both statuses and the balance.
func (a apiClient) payParcels(code string, first, second int) string {
	a.ok("POST /v1/vouchers/"+code, giftCard)
	const order = `{"source_id":%q,"amount":%d}`
	return fmt.Sprint(a.redeem("a", code, fmt.Sprintf(order, code, first)), a.redeem("b", code, fmt.Sprintf(order, code, second)), a.balance(code))
}

// reenable disables a resource and returns the status of enabling it again.
func (a apiClient) reenable(path string) int {
	a.ok("POST "+path+"/disable", "{}")
	return a.do("POST "+path+"/enable", "{}").status
}

func (a apiClient) auditedScopes() string {
	entries := a.ok(fmt.Sprint("GET /staff/v1/audit?event=key.created&resource=", a.key("offers").at("id")), "").list("data")
	for _, change := range entries[0].list("changes") {
		if change.at("field") == "scopes" {
			return fmt.Sprint(change.at("after"))
		}
	}
	return ""
}

func (a apiClient) importCSV(file string) {
	accepted := a.ok("POST /v1/vouchers/importCSV", file, "Content-Type", "text/csv")
	a.await(fmt.Sprint("/v1/async-actions/", accepted.at("async_action_id")))
}

func (a apiClient) await(job string) {
	eventually(a.t, job, func() bool {
		res := a.ok("GET "+job, "")
		if res.at("status") == "FAILED" {
			a.t.Fatalf("%s: %v", job, res)
		}
		return res.at("status") == "DONE"
	})
}
