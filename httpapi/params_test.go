package httpapi

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a list shows everybody's redemptions because of one letter.
func TestMisspelledFiltersAreRejected(t *testing.T) {
	n := start(t, Limits{})
	for _, query := range []string{"custommer=nobody", "Customer=nobody", "campain=x", "created_at%5Bafer%5D=2030-01-01", "dry_run=true", "simulate=1"} {
		e := n.wantError(n.as("user", "GET", "/v1/redemptions?"+query, ""), 400, wire.KeyInvalidQueryParams)
		if !strings.Contains(e.Details, "did you mean") || n.engine.took() != "" {
			t.Errorf("%s: %s", query, e.Details)
		}
	}
	for _, query := range []string{"codes=A,B", "code[]=A", "emails=a@shop.example", "categories=x"} {
		n.wantError(n.as("user", "GET", "/v1/redemptions?"+query, ""), 400, wire.KeyInvalidQueryParams)
	}
	for _, query := range []string{"utm_source=x", "include_total=true", "campaign_id=x", "expand=y", "starting_after=z", "_=1"} {
		if a := n.as("user", "GET", "/v1/vouchers?"+query, ""); a.status != 200 {
			t.Errorf("%s: %d %s", query, a.status, a.body)
		}
	}
}

// Without this a code with a slash or a percent sign in it is another code, and
// decoding twice opens a door past filters in front of us.
func TestCodesInPathsAreDecodedOnce(t *testing.T) {
	n := start(t, Limits{})
	f := func(raw, want string) {
		t.Helper()
		conn := n.send("GET /v1/vouchers/" + raw + " HTTP/1.1\r\nConnection: close\r\n" + authHeaders + "\r\n")
		a := n.readAnswer(readerOf(conn))
		if got := a.fields(t)["resource_id"]; got != want || a.status != 404 {
			t.Errorf("%s: %d, code %q", raw, a.status, got)
		}
	}
	f("B", "B")
	f("A%2FB", "A/B")
	f("A%252FB", "A%2FB")
	f("A+B", "A+B")
	f("A%20B", "A B")
	f("%C3%A4", "ä")
	f("%e4%bd%a0", "你")
	f("..", "..")
	f("%2E%2E%2Fkeys", "../keys")
	f("A%3Fb%3D1", "A?b=1")
	f("A;b", "A;b")
	f("import", "import")
	n.wantError(n.readAnswer(readerOf(n.send("GET /v1/vouchers/A%ZZ HTTP/1.1\r\n"+authHeaders+"\r\n"))), 400, wire.KeyInvalidCode)
	n.wantError(n.readAnswer(readerOf(n.send("GET /v1/redemptions/r% HTTP/1.1\r\n"+authHeaders+"\r\n"))), 404, wire.KeyNotFound)
}

// Without this a mistyped filter shows what was to be filtered out.
func TestQueriesAreStrict(t *testing.T) {
	n := start(t, Limits{})
	bad := func(query, key, field string) {
		t.Helper()
		e := n.wantError(n.as("user", "GET", "/v1/redemptions?"+query, ""), 400, key)
		if e.Field != field {
			t.Errorf("%s: field %q: %s", query, e.Field, e.Details)
		}
	}
	bad("limit=0", wire.KeyInvalidQueryParams, "limit")
	bad("limit=101", wire.KeyInvalidQueryParams, "limit")
	bad("limit=ten", wire.KeyInvalidQueryParams, "limit")
	bad("limit=1e1", wire.KeyInvalidQueryParams, "limit")
	bad("page=0", wire.KeyInvalidQueryParams, "page")
	bad("page=-1", wire.KeyInvalidQueryParams, "page")
	bad("page=99999999999999999999", wire.KeyInvalidQueryParams, "page")
	bad("page=2&cursor=x", wire.KeyInvalidQueryParams, "page")
	for _, path := range []string{"/v1/events", "/v1/refusals"} { // the first page would come for ever
		if e := n.wantError(n.as("user", "GET", path+"?page=2", ""), 400, wire.KeyInvalidQueryParams); e.Field != "page" {
			t.Errorf("%s: %+v", path, e)
		}
	}
	first, second := n.as("admin", "GET", "/v1/keys?page=1", ""), n.as("admin", "GET", "/v1/keys?page=2", "")
	if !strings.Contains(first.body, `"app_id":"first"`) || second.status != 200 || strings.Contains(second.body, `"app_id":"first"`) {
		t.Errorf("a list of one page has %s, then %s", first.body, second.body)
	}
	n.engine.took()
	bad("limit=1&limit=2", wire.KeyInvalidQueryParams, "limit")
	bad("result=SUCESS", wire.KeyInvalidQueryParams, "result")
	bad("order=created", wire.KeyInvalidQueryParams, "order")
	bad("order=-name", wire.KeyInvalidQueryParams, "order")
	bad("created_at[after]=yesterday", wire.KeyInvalidQueryParams, "created_at[after]")
	bad("created_at%5Bbefore%5D=1", wire.KeyInvalidQueryParams, "created_at[before]")
	bad("filters[campaign]=x", wire.KeyInvalidQueryParams, "filters[campaign]")
	bad("filters[campaign][conditions][$is][0][1]=x", wire.KeyInvalidQueryParams, "filters[campaign][conditions][$is][0][1]")
	bad("filters=campaign", wire.KeyInvalidQueryParams, "filters")
	bad("updated_at[after]=later", wire.KeyInvalidQueryParams, "updated_at[after]")
	bad("campaign=%FF", wire.KeyInvalidQueryParams, "")
	bad("campaign="+strings.Repeat("x", queryValueBytesMax+1), wire.KeyQueryTooLarge, "")
	bad(strings.Repeat("a=&", queryParamsMax)+"b=", wire.KeyQueryTooLarge, "")

	e := n.wantError(n.as("user", "GET", "/v1/redemptions?result=success", ""), 400, wire.KeyInvalidQueryParams)
	if !strings.Contains(e.Details, `did you mean "SUCCESS"?`) {
		t.Error(e.Details)
	}
	if seen := n.engine.took(); seen != "" {
		t.Errorf("the engine was asked: %s", seen)
	}
}

// Without this who calls http as https waits for ten seconds, and does not learn why.
func TestTLSGetsImmediateResponse(t *testing.T) {
	n := start(t, Limits{ReadTimeout: time.Hour})
	n.wantError(n.readAnswer(readerOf(n.send("\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03"))), 400, wire.KeyInvalidPayload)
}

// Without this a list that cannot be narrowed by a parameter shows everything, and the client takes it
// for what was asked.
func TestListFiltersAreNotIgnored(t *testing.T) {
	n := start(t, Limits{})
	for query, field := range map[string]string{
		"/v1/orders?campaign=spring": "campaign", "/v1/campaigns?customer_id=ann": "customer_id", "/v1/customers?status=PAID": "status",
		"/v1/orders?customer=ann&customer_id=bob": "customer_id", "/v1/orders?created_at[gte]=2026-01-01": "created_at[gte]",
		"/v1/orders?filter[status]=PAID": "filter[status]", "/v1/customers?phone=1": "phone",
	} {
		if e := n.wantError(n.as("viewer", "GET", query, ""), 400, wire.KeyInvalidQueryParams); e.Field != field {
			t.Errorf("%s: %+v", query, e)
		}
	}
}

// Without this a parameter is read and goes nowhere.
func TestQueriesReachTheEngine(t *testing.T) {
	n := start(t, Limits{})

	ann := n.setUp(post, "/v1/customers", `{"source_id":"ann","name":"Ann B"}`)["id"]
	bob := n.setUp(post, "/v1/customers", `{"source_id":"bob","name":"Bob"}`)["id"]
	gifts := n.setUp(post, "/v1/campaigns", `{"name":"Gift cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":100}}}`)["id"]
	sale := n.setUp(post, "/v1/campaigns", `{"name":"Sale","campaign_type":"PROMOTION"}`)["id"]
	code := n.setUp(post, "/v1/campaigns/spring/vouchers/A%2FB", `{"category":"k"}`)["id"]
	n.setUp(post, "/v1/publications", `{"customer":{"source_id":"ann"},"voucher":{"code":"A/B"}}`)
	redemption := n.redeemForReal(`{"redeemables":[{"object":"voucher","id":"A/B"}],"customer":{"source_id":"ann"},"order":{"source_id":"o2","amount":1000,"status":"PAID"}}`)

	now := newNoonClock().Now().UTC()
	past, future := now.Add(-time.Hour).Format(time.RFC3339), now.Add(30*time.Minute).Format(time.RFC3339)
	today, tomorrow := now.Format(time.DateOnly), now.AddDate(0, 0, 1).Format(time.DateOnly)
	pastWithOffset := now.Add(-time.Hour).In(time.FixedZone("", 2*60*60)).Format(time.RFC3339)

	for _, c := range []struct{ id, finds, misses string }{
		{redemption, "/v1/redemptions?limit=100&page=1&order=-created_at&unknown=1", "/v1/redemptions?limit=100&page=2"},
		{redemption, "/v1/redemptions?result=SUCCESS", "/v1/redemptions?result=FAILURE"},
		{redemption, "/v1/redemptions?status=SUCCEEDED", "/v1/redemptions?status=ROLLED_BACK"},
		{redemption, "/v1/redemptions?campaign=spring", "/v1/redemptions?campaign=Sale"},
		{redemption, "/v1/redemptions?customer=ann", "/v1/redemptions?customer=bob"},
		{redemption, "/v1/redemptions?voucher=A%2FB", "/v1/redemptions?voucher=A"},
		{redemption, "/v1/redemptions?order_id=o2", "/v1/redemptions?order_id=o1"},
		{redemption, "/v1/redemptions?created_at[after]=" + pastWithOffset, "/v1/redemptions?created_at[after]=" + future},
		{redemption, "/v1/redemptions?created_at%5Bbefore%5D=" + tomorrow, "/v1/redemptions?created_at%5Bbefore%5D=" + today},
		{code, "/v1/vouchers?campaign_id=spring", "/v1/vouchers?campaign_id=" + gifts},
		{code, "/v1/vouchers?holder_id=" + ann, "/v1/vouchers?holder_id=" + bob},
		{code, "/v1/vouchers?category=k", "/v1/vouchers?category=other"},
		{code, "/v1/vouchers?code=A%2FB", "/v1/vouchers?code=A"},
		{`"o2"`, "/v1/orders?customer_id=" + ann, "/v1/orders?customer_id=" + bob},
		{`"o2"`, "/v1/orders?status=PAID", "/v1/orders?status=CREATED"},
		{gifts, "/v1/campaigns?campaign_type=GIFT_VOUCHERS", "/v1/campaigns?campaign_type=PROMOTION"},
		{sale, "/v1/campaigns?campaign_type=PROMOTION", "/v1/campaigns?campaign_type=GIFT_VOUCHERS"},
		{sale, "/v1/campaigns?filters[junction]=or&[filters][name][conditions][$is][0]=A&[filters][name][conditions][$is][1]=Sale", "/v1/campaigns?[filters][name][conditions][$is][0]=A"},
		{gifts, "/v1/campaigns?order=name&limit=1", "/v1/campaigns?order=-name&limit=1"},
		{gifts, "/v1/campaigns?search=Gift%20cards", "/v1/campaigns?search=Sale"},
		{`"o2"`, "/v1/orders?updated_at[before]=" + future, "/v1/orders?updated_at[before]=" + past},
		{ann, "/v1/customers?name=Ann%20B", "/v1/customers?name=Bob"},
		{ann, "/v1/customers?starting_after=" + future, "/v1/customers?starting_after=" + past},
	} {
		n.wantResponse(n.as("viewer", get, c.finds, ""), 200, c.id)

		if a := n.wantResponse(n.as("viewer", get, c.misses, ""), 200); strings.Contains(a.body, c.id) {
			t.Errorf("%s lists %s", c.misses, c.id)
		}
	}

	first := n.setUp(get, "/v1/vouchers?limit=1", "")
	if next := n.as("viewer", get, "/v1/vouchers?limit=1&cursor="+url.QueryEscape(first["next_cursor"]), ""); first["next_cursor"] == "" || strings.Contains(next.body, code) {
		t.Errorf("the page after %q has the newest code: %s", first["next_cursor"], next.body)
	}
}

func TestQueryDatesAreInTheProjectsTimeZone(t *testing.T) {
	n := start(t, Limits{})

	x := &exchange{server: n.server, route: new(route), http: new(fasthttp.RequestCtx), call: engine.Call{Caller: n.engine.admin}}
	x.http.URI().SetQueryString("created_at[after]=2026-01-01T02:00:00+02:00&created_at%5Bbefore%5D=2026-02-01")

	after, before := x.query().created()
	if got, want := after.String()+" "+before.String(), "2026-01-01T00:00:00.000Z 2026-01-31T23:00:00.000Z"; got != want {
		t.Errorf("range = %s, want %s", got, want)
	}
}

// Without this a caller who tries a request out redeems it. The first line goes
// through the fast path, which takes no query, the others through fasthttp.
func TestSimulationsAreRequestedInBodyOrQuery(t *testing.T) {
	n := start(t, Limits{})
	var got string
	n.engine.onRedeem = func(_ context.Context, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
		got = fmt.Sprintf("%v %v", req.Dry, req.Now)
		out.Redemptions = append(out.Redemptions, wire.Redemption{})
		return nil
	}
	is := func(query, more, want string) {
		t.Helper()
		got = ""
		body := strings.TrimSuffix(redeemBody, "}") + more + "}"
		if a := n.as("user", "POST", "/v1/redemptions"+query, body); a.status != 200 || got != want {
			t.Errorf("%s %s: %d, the engine saw %q, want %q", query, more, a.status, got, want)
		}
	}
	is("", `,"dry":true,"now":"1970-01-01T00:00:01Z"`, "true 1970-01-01T00:00:01.000Z")
	is("?dry=true", "", "true ")
	is("?dry=false", `,"dry":true`, "true ")
	is("?now=1970-01-01T00:00:02Z", `,"now":"1970-01-01T00:00:01Z"`, "false 1970-01-01T00:00:02.000Z")
	is("?x=1", "", "false ")
	for _, path := range []string{"batch", "r_1/rollback", "r_1/rollbacks"} { // what is only done is not done then
		n.wantError(n.as("user", "POST", "/v1/redemptions/"+path+"?dry=true", "{}"), 400, wire.KeyNotSupported)
	}
	sale := n.redeemForReal(`{"redeemables":[{"object":"voucher","id":"A"}],"order":{"items":[{"product_id":"x","price":500}]}}`)
	for query, more := range map[string]string{"?dry=true": "", "?dry=false": `,"dry":true`} {
		a := n.as("user", "POST", "/v1/redemptions/"+sale+"/returns"+query, `{"items":[{"product_id":"x"}]`+more+"}")
		if a.status != 200 || !strings.Contains(a.body, `"dry":true`) {
			t.Errorf("a return with %s: %d %s", query, a.status, a.body)
		}
	}
	n.wantError(n.as("user", "POST", "/v1/redemptions/r_1/returns?now=1970-01-01T00:00:01Z", `{"rest":true}`), 400, wire.KeyNotSupported)
	n.wantError(n.as("user", "POST", "/v1/redemptions?dry=yes", redeemBody), 400, wire.KeyInvalidQueryParams)
	n.wantError(n.as("user", "POST", "/v1/validations?now=soon", redeemBody), 400, wire.KeyInvalidQueryParams)
	n.wantError(n.as("user", "POST", "/v1/vouchers/A/redemption?dry=1", "{}"), 400, wire.KeyInvalidQueryParams)
	n.wantError(n.as("user", "POST", "/v1/vouchers/A/validate?dry=1", "{}"), 400, wire.KeyInvalidQueryParams)
}
