package released

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
)

const (
	// compatibilityFixtures are written by record.sh in that directory.
	compatibilityFixtures = "testdata/compatibility"

	giftCard        = `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`
	giftCardWithPIN = `{"type":"GIFT_VOUCHER","gift":{"amount":10000},"pin":"4711"}`
)

// differences lists the behaviour on which v1.1.0 and v1.2.0 disagree.
var differences = []struct {
	name       string
	observe    func(a apiClient) string
	v110, v120 string
}{
	{"equal parcels", func(a apiClient) string { return a.payParcels("EQUAL", 2000, 2000) }, "200 200 6000", "200 200 8000"},
	{"unequal parcels", func(a apiClient) string { return a.payParcels("UNEQUAL", 2000, 3000) }, "200 200 5000", "200 409 8000"},
	{"second parcel after the upgrade, with a retry", func(a apiClient) string {
		const order = `{"source_id":"half","amount":2000}`
		return fmt.Sprint(a.redeem("second", "HALF", order), a.redeem("second", "HALF", order), a.balance("HALF"))
	}, "200 200 6000", "200 200 8000"},
	{"card pays for one line", func(a apiClient) string {
		a.ok("POST /v1/vouchers/OFF", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1000}}`)
		a.ok("POST /v1/vouchers/LINE", giftCard)
		const order = `{"source_id":"lines","items":[{"product_id":"x","amount":3000}`
		return fmt.Sprint(a.redeem("code", "OFF", order+`,{"product_id":"y","amount":2000}]}`), a.redeem("card", "LINE", order+"]}"), a.balance("LINE"))
	}, "200 200 7000", "200 400 10000"},
	{"scope codes enables and extends a card", func(a apiClient) string {
		key := a.withKey("codes")
		a.ok("PUT /v1/vouchers/CARD", `{"expiration_date":"2190-01-01T00:00:00Z"}`)
		return fmt.Sprint(key.reenable("/v1/vouchers/CARD"), key.do("PUT /v1/vouchers/CARD", `{"expiration_date":null}`).status)
	}, "200 200", "403 403"},
	{"scope offers resumes cards and creates earning rules", func(a apiClient) string {
		key := a.withKey("offers")
		rule := key.do("POST /v1/loyalties/Club/earning-rules", `[{"event":"order.paid","loyalty":{"type":"FIXED","points":5}}]`)
		return fmt.Sprint(key.reenable("/v1/campaigns/Cards"), rule.status)
	}, "200 200", "403 403"},
	{"scope redemptions reads order metadata", func(a apiClient) string {
		key := a.withKey("redemptions")
		return fmt.Sprint(key.ok("GET /v1/orders/o", "").at("metadata"))
	}, "map[shop:north]", "map[]"},
	{"date in a query", func(a apiClient) string {
		return fmt.Sprint(a.ok("GET /v1/liability?from=2026-11-01", "").at("from"))
	}, "2026-11-01T00:00:00.000Z", "2026-10-31T23:00:00.000Z"},
	{"date in a filter", func(a apiClient) string {
		a.ok("POST /v1/campaigns", `{"name":"Late","start_date":"2026-10-31T23:30:00Z","voucher":`+giftCard+`}`)
		return fmt.Sprint(a.ok("GET /v1/campaigns?filters[start_date][conditions][$after]=2026-11-01", "").at("total"))
	}, "0", "1"},
	{"date in a validation rule", func(a apiClient) string {
		rule := a.ok("POST /v1/validation-rules", `{"name":"late","rules":{"1":{"name":"order.metadata","property":"at","conditions":{"$after":["2026-11-01"]}},"logic":"1"}}`)
		a.ok("POST /v1/vouchers/RULED", fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":1},"validation_rules":[%q]}`, rule.at("id")))
		return fmt.Sprint(a.redeem("ruled", "RULED", `{"amount":100,"metadata":{"at":"2026-10-31T23:30:00Z"}}`))
	}, "400", "200"},
	{"audit changes", func(a apiClient) string { return a.auditedScopes("") }, "[offers]", "offers"},
	{"audit changes in the console", func(a apiClient) string { return a.auditedScopes("&view=readable") }, "offers", "offers"},
	{"imported email column", func(a apiClient) string {
		a.importCSV("code,voucher_type,value,discount_type,redemption_quantity,Email\nMAILED,DISCOUNT_VOUCHER,5,PERCENT,1,bo@example.com\n")
		return fmt.Sprint(a.ok("GET /v1/vouchers/MAILED", "").at("metadata"))
	}, "map[Email:bo@example.com]", "map[]"},
	{"email column of another system", func(a apiClient) string {
		a.importCSV("number,balance,expiration_date,recipient_email\nMOVED,25.00,,bo@example.com\n")
		return fmt.Sprint(a.ok("GET /v1/vouchers/MOVED", "").at("metadata"))
	}, "map[recipient_email:bo@example.com]", "map[]"},
	{"pin of a new card", func(a apiClient) string {
		created := a.ok("POST /v1/vouchers/PINNED", giftCardWithPIN)
		return fmt.Sprint(created.at("notices") != nil, a.redeem("pinned", "PINNED", `{"amount":1}`))
	}, "true 200", "false 400"},
	{"pin in an update", func(a apiClient) string {
		a.ok("POST /v1/vouchers/UPDATED", giftCard)
		updated := a.ok("PUT /v1/vouchers/UPDATED", `{"pin":"4711"}`)
		return fmt.Sprint(updated.at("notices") != nil, a.redeem("updated", "UPDATED", `{"amount":1}`))
	}, "true 200", "false 400"},
	{"pin in a JSON import", func(a apiClient) string {
		accepted := a.ok("POST /v1/vouchers/import", `[{"code":"LISTED",`+giftCardWithPIN[1:]+`]`)
		a.await(fmt.Sprint("/v1/async-actions/", accepted.at("async_action_id")))
		return fmt.Sprint(strings.Contains(fmt.Sprint(accepted.at("notes")), "compatibility"), a.redeem("listed", "LISTED", `{"amount":1}`))
	}, "true 200", "false 400"},
	{"parcels after changing the evaluation", func(a apiClient) string {
		a.ok("PUT /v1/project", `{"evaluation":2}`)
		return a.payParcels("GOODS", 2000, 2000)
	}, "200 200 6000", "200 200 8000"},
}

func TestProjectsKeepTheBehaviourOfTheirLastRelease(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ fixture, switchTo, want string }{
		{"v1.1.0-data", "", "v1.1.0"},
		{"v1.1.0-backup", "", "v1.1.0"},
		{"v1.2.0-data", "", "v1.2.0"},
		{"v1.2.0-backup", "", "v1.2.0"},
		{"v1.1.0-data", "v1.2.0", "v1.2.0"},
	} {
		t.Run(tt.fixture+tt.switchTo, func(t *testing.T) {
			t.Parallel()
			dir := unpackFixture(t, tt.fixture)
			a := serveFixture(t, dir)
			if tt.switchTo != "" {
				a.switchTo(tt.switchTo)
			}
			for _, d := range differences {
				want := d.v120
				if tt.want == "v1.1.0" {
					want = d.v110
				}
				if got := d.observe(a); got != want {
					t.Errorf("%s: got %s, want %s", d.name, got, want)
				}
			}
			// The views are rebuilt and the log format is raised by now: only the record is left.
			a.node.stop()
			serveFixture(t, dir).wantCompatibility(tt.want)
		})
	}
}

func TestCompatibilityGrantsNothingNew(t *testing.T) {
	t.Parallel()
	a := serveFixture(t, unpackFixture(t, "v1.1.0-data"))
	a.ok("POST /v1/keys", `{"name":"newer","role":"USER","scopes":["codes"]}`)
	a.ok("POST /v1/keys", `{"name":"settings","role":"ADMIN","scopes":["project"]}`)
	a.switchTo("v1.2.0")
	a.ok("POST /v1/vouchers/PINNED", giftCardWithPIN)
	scopedSwitch := a.withKey("settings").do("PUT /v1/project", `{"compatibility":"v1.1.0"}`)
	a.switchTo("v1.1.0")
	codes, offers := a.withKey("codes"), a.withKey("offers")
	for _, tt := range []struct {
		name      string
		got, want any
	}{
		{"scoped key switches", scopedSwitch.status, 403},
		{"unknown release", a.do("PUT /v1/project", `{"compatibility":"v1.0.0"}`).status, 400},
		{"newer key enables a card", a.withKey("newer").reenable("/v1/vouchers/CARD"), 403},
		{"older key enables a card", codes.reenable("/v1/vouchers/CARD"), 200},
		{"older key is marked", a.key("codes").at("legacy_rights"), true},
		{"newer key is marked", a.key("newer").at("legacy_rights"), nil},
		{"checkout key is marked", a.key("checkout").at("legacy_rights"), nil},
		{"older key creates a card", codes.do("POST /v1/vouchers/NEW", giftCard).status, 403},
		{"older key removes a PIN", codes.do("PUT /v1/vouchers/PINNED", `{"pin":null}`).status, 403},
		{"older key replaces a PIN", codes.do("PUT /v1/vouchers/PINNED", `{"pin":"1234"}`).status, 403},
		{"older key creates a card campaign", offers.do("POST /v1/campaigns", `{"name":"More","voucher":`+giftCard+`}`).status, 403},
		{"older key raises a card amount", offers.do("PUT /v1/campaigns/Cards", `{"voucher":{"gift":{"amount":20000}}}`).status, 403},
		{"stored PIN", a.do("POST /v1/vouchers/PINNED/redemption", `{"order":{"amount":1}}`).at("key"), "pin_required"},
	} {
		if tt.got != tt.want {
			t.Errorf("%s: got %v, want %v", tt.name, tt.got, tt.want)
		}
	}
}

func TestSwitchWidensNoKeyOfUnknownAge(t *testing.T) {
	t.Parallel()
	a := serveFixture(t, unpackFixture(t, "v1.2.0-data"))
	a.switchTo("v1.1.0")
	if got := a.payParcels("EQUAL", 2000, 2000); got != "200 200 6000" {
		t.Errorf("two parcels: %s", got)
	}
	if got := a.withKey("newer").reenable("/v1/vouchers/CARD"); got != http.StatusForbidden {
		t.Errorf("a key created by v1.2.0 enables a card: %d", got)
	}
}

func TestParcelsAreReturnedSeparately(t *testing.T) {
	t.Parallel()
	a := serveFixture(t, unpackFixture(t, "v1.1.0-data"))
	type parcel struct {
		product        string
		price, credits int
	}
	for code, parcels := range map[string][]parcel{
		"EQUAL":   {{"x", 2000, 2000}, {"x", 2000, 2000}},
		"UNEQUAL": {{"x", 2000, 2000}, {"y", 3000, 3000}},
		"PARTLY":  {{"x", 3000, 500}, {"y", 2000, 700}},
	} {
		a.ok("POST /v1/vouchers/"+code, giftCard)
		var ids []any
		balance := 10000
		for i, p := range parcels {
			body := fmt.Sprintf(`{"gift":{"credits":%d},"order":{"source_id":%q,"items":[{"product_id":%q,"price":%d,"quantity":1}]}}`, p.credits, code, p.product, p.price)
			ids = append(ids, a.ok("POST /v1/vouchers/"+code+"/redemption", body, "Idempotency-Key", strconv.Itoa(i)).at("id"))
			balance -= p.credits
		}
		for i, id := range ids {
			a.ok(fmt.Sprint("POST /v1/redemptions/", id, "/returns"), `{"items":[{"index":0,"quantity":1}]}`, "Idempotency-Key", fmt.Sprint(id))
			balance += parcels[i].credits
			if got := a.balance(code); got != float64(balance) {
				t.Errorf("%s after return %d: balance %v, want %d", code, i+1, got, balance)
			}
		}
	}
}

func TestAuditListHasNoGaps(t *testing.T) {
	t.Parallel()
	a := serveFixture(t, unpackFixture(t, "v1.2.0-data"))
	export := a.ok("POST /v1/exports", `{"exported_object":"voucher","parameters":{"fields":["code"]}}`)
	a.await(fmt.Sprint("/v1/exports/", export.at("id")))
	a.ok("POST /v1/keys", `{"name":"last","role":"VIEWER"}`)
	entries := a.ok("GET /staff/v1/audit?limit=100", "").list("data")
	if newest := entries[0].at("id"); newest != strconv.Itoa(len(entries)) {
		t.Errorf("%d entries up to id %v", len(entries), newest)
	}
	if shown := a.ok("GET /staff/v1/audit?event=export.updated&view=readable", "").list("data"); len(shown) > 0 {
		t.Errorf("the readable view lists export progress: %v", shown)
	}
}

// checkCompatibility verifies that a node has recognized which release wrote its data.
func (r *release) checkCompatibility(t *testing.T, n *node) {
	t.Helper()
	want := "v1.2.0"
	if name := strings.Split(filepath.ToSlash(r.folder), "/")[1]; name == "38c6135" || name == "v1.1.0" {
		want = "v1.1.0"
	}
	apiClient{t, n, appID, appToken}.wantCompatibility(want)
	r.checkProductCompatibility(t, n)
}

func unpackFixture(t *testing.T, name string) (dir string) {
	t.Helper()
	if strings.HasSuffix(name, "-backup") {
		return (&release{folder: compatibilityFixtures}).restored(t, name)
	}
	dir = filepath.Join(t.TempDir(), "data")
	unpack(t, filepath.Join(compatibilityFixtures, name+".tar.gz"), dir)
	return dir
}

func serveFixture(t *testing.T, dir string) apiClient {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(compatibilityFixtures, "recorded.txt"))
	if err != nil {
		t.Fatal(err)
	}
	recorded, err := time.Parse(time.RFC3339, strings.TrimSpace(string(text)))
	if err != nil {
		t.Fatal(err)
	}
	n := open(t, dir, recorded.Add(time.Second), func(c *engine.Config) { c.EndRecovery = true })
	viewed(t, n)
	return apiClient{t, n, appID, appToken}
}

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

func (a apiClient) switchTo(release string) {
	a.ok("PUT /v1/project", fmt.Sprintf(`{"compatibility":%q}`, release))
}

func (a apiClient) wantCompatibility(want string) {
	a.t.Helper()
	if got := a.ok("GET /v1/project", "").at("compatibility"); got != want {
		a.t.Errorf("compatibility is %v, want %s", got, want)
	}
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

func (a apiClient) auditedScopes(query string) string {
	entries := a.ok(fmt.Sprint("GET /staff/v1/audit?event=key.created&resource=", a.key("offers").at("id"), query), "").list("data")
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
