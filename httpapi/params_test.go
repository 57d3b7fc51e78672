package httpapi

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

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
		n.engine.took()
		conn := n.send("GET /v1/vouchers/" + raw + " HTTP/1.1\r\nConnection: close\r\n" + authHeaders + "\r\n")
		a := n.readAnswer(readerOf(conn))
		if got := n.engine.took(); got != strings.TrimSpace("Voucher "+want) || a.status != 200 {
			t.Errorf("%s: %d, engine saw %q", raw, a.status, got)
		}
	}
	f("A", "A")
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
	if !strings.Contains(first.body, "key_1") || second.status != 200 || strings.Contains(second.body, "key_1") {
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
	f := func(path, want string) {
		t.Helper()
		n.engine.took()
		if a := n.as("viewer", "GET", path, ""); a.status != 200 {
			t.Errorf("%s: %d %s", path, a.status, a.body)
		}
		if got := n.engine.took(); got != want {
			t.Errorf("%s:\n got %s\nwant %s", path, got, want)
		}
	}
	const jan, feb = "2026-01-01T00:00:00.000Z", "2026-01-31T23:00:00.000Z" // the fake's days begin early
	f("/v1/redemptions?limit=100&page=10000&result=SUCCESS&status=ROLLED_BACK&campaign=c&customer=u&voucher=v&order_id=o&order=-created_at&unknown=1"+
		"&created_at[after]=2026-01-01T02:00:00+02:00&created_at%5Bbefore%5D=2026-02-01",
		"Redemptions {Page:{Limit:100 Number:10000 Cursor: StartingAfter: Order:-created_at Filters:} Result:SUCCESS Status:ROLLED_BACK Campaign:c Customer:u Voucher:v Order:o WithRollbacks:false After:"+jan+" Before:"+feb+"}")
	f("/v1/vouchers?cursor=abc&campaign_id=c&holder_id=h&category=k&code=A%2FB",
		"Vouchers {Page:{Limit:10 Number:0 Cursor:abc StartingAfter: Order: Filters:} Campaign:c Customer:h Category:k Code:A/B After: Before: ReadOut:}")
	f("/v1/orders?customer_id=u&status=PAID",
		"Orders {Page:{Limit:10 Number:1 Cursor: StartingAfter: Order: Filters:} Customer:u Status:PAID After: Before:}")
	f("/v1/campaigns?campaign_type=GIFT_VOUCHERS",
		"Campaigns {Page:{Limit:10 Number:1 Cursor: StartingAfter: Order: Filters:} CampaignType:GIFT_VOUCHERS ValidAfter: ValidBefore:}")
	f("/v1/campaigns?campaign_type=PROMOTION",
		"Campaigns {Page:{Limit:10 Number:1 Cursor: StartingAfter: Order: Filters:} CampaignType:PROMOTION ValidAfter: ValidBefore:}")
	f("/v1/campaigns?filters[junction]=or&[filters][name][conditions][$is][0]=A&[filters][name][conditions][$is][1]=B&updated_at[before]="+jan+"&order=-name",
		`Campaigns {Page:{Limit:10 Number:1 Cursor: StartingAfter: Order:-name Filters:[{"updated_at":{"conditions":{"$before":["`+jan+`"]}}},`+
			`{"junction":"or","name":{"conditions":{"$is":["A","B"]}}}]} CampaignType: ValidAfter: ValidBefore:}`)
	f("/v1/campaigns?search=A%20B",
		`Campaigns {Page:{Limit:10 Number:1 Cursor: StartingAfter: Order: Filters:{"$search":"A B"}} CampaignType: ValidAfter: ValidBefore:}`)
	f("/v1/customers?starting_after="+jan+"&name=Ann%20B",
		"Customers {Page:{Limit:10 Number:1 Cursor: StartingAfter:"+jan+" Order: Filters:} Email: Name:Ann B City: Segment: After: Before:}")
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
	for query, more := range map[string]string{"?dry=true": "", "?dry=false": `,"dry":true`} {
		a := n.as("user", "POST", "/v1/redemptions/r_1/returns"+query, `{"items":[{"product_id":"x"}]`+more+"}")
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
