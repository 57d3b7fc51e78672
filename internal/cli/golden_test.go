package cli

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const (
	voucherJSON = `{"id":"v_1","code":"SUMMER-1","campaign":"summer-sale","campaign_id":"camp_1","type":"DISCOUNT_VOUCHER",
		"discount":{"type":"PERCENT","percent_off":12.5,"amount_limit":4000},"expiration_date":"2099-10-01T00:00:00.000Z","active":true,
		"metadata":{"channel":"flyer"},"holder_id":"cust_1","redemption":{"object":"list","quantity":3,"redeemed_quantity":2,"per_customer":1,"url":"/x"},
		"created_at":"2026-06-01T08:00:00.000Z","object":"voucher"}`
	giftJSON = `{"id":"v_2","code":"GIFT-1","type":"GIFT_VOUCHER","gift":{"amount":5000,"balance":1250,"currency":"EUR"},"active":false,
		"metadata":{},"redemption":{"object":"list","quantity":null,"redeemed_quantity":4,"url":"/x"},"created_at":"2026-06-01T08:00:00.000Z","object":"voucher"}`
	orderJSON = `{"amount":12900,"currency":"EUR","total_discount_amount":1613,"total_applied_discount_amount":1613,"total_amount":11287,
		"metadata":{},"customer_id":null,"referrer_id":null,"object":"order"}`
	redeemedJSON = `{"redemptions":[{"id":"r_1","object":"redemption","date":"2026-06-02T09:00:00.123Z","result":"SUCCESS","status":"SUCCEEDED",
		"order":` + orderJSON + `,"voucher":` + voucherJSON + `,"related_object_id":"v_1"}],"order":` + orderJSON + `}`
	giftRedeemedJSON = `{"redemptions":[{"id":"r_2","object":"redemption","date":"2026-06-02T09:00:00.123Z","result":"SUCCESS","gift":{"amount":1250},
		"order":{"amount":9900,"currency":"JPY","total_amount":8650,"total_applied_discount_amount":1250,"object":"order"},"related_object_id":"GIFT-1","replayed":true,"idempotency_key":"k-1"}]}`
	boughtJSON = `{"id":"ord_1","source_id":"o-1","status":"PAID","currency":"EUR","amount":12900,"total_discount_amount":1613,"total_amount":11287,
		"items":[{"source_id":"mug","quantity":2,"amount":12900,"object":"order_item"}],"metadata":{},"customer_id":"cust_1","created_at":"2026-06-02T09:00:00.123Z",
		"object":"order","redemptions":{"r_1":{"date":"2026-06-02T09:00:00.123Z","related_object_type":"redemption","related_object_id":"r_1"}}}`
	eventsJSON = `[{"id":"ev_1","object":"event","type":"voucher.created","data":{"voucher_id":"v_1"},"cursor":"c1","created_at":"2026-06-01T08:00:00.000Z"},
		{"id":"ev_2","object":"event","type":"redemption.succeeded","by":{"type":"staff","id":"stf_1","name":"mia@shop.example"},"data":{"code":"SUMMER-1","redemption_id":"r_1","customer_id":"cust_1","amount":1613,"currency":"EUR"},"cursor":"c2","created_at":"2026-06-02T09:00:00.123Z"},
		{"id":"ev_3","object":"event","type":"campaign.vouchers.generation.completed","data":{"campaign_id":"camp_1","async_action_id":"aa_1","count":1000},"cursor":"c3","created_at":"2026-06-02T09:00:01.000Z"}]`
	offersJSON = `{"redeemables":{"object":"list","data_ref":"data","total":3,"has_more":true,"data":[
		{"id":"promo_1","object":"promotion_tier","name":"5 off","metadata":{},"result":{},"order":{"amount":3800,"currency":"EUR","total_applied_discount_amount":500}},
		{"id":"ANN-1","object":"voucher","campaign_name":"summer","metadata":{},"result":{},"order":{"amount":3800,"currency":"EUR","total_applied_discount_amount":380}}]},
		"near_redeemables":[{"id":"promo_2","object":"promotion_tier","name":"10 off","missing_amount":1200,"message":"12.00 more"}]}`
	refusalsJSON = `{"object":"list","data_ref":"data","data":[
		{"object":"refusal","key":"quantity_exceeded","limit_scope":"per_code","code_last_four":"MER1","voucher_id":"v_1","campaign_id":"camp_1","customer_id":"cust_1","order_source_id":"o-1","request_id":"req_1","created_at":"2026-06-02T09:00:01.000Z"},
		{"object":"refusal","key":"quantity_exceeded","campaign_id":"camp_1","created_at":"2026-06-02T09:00:00.000Z"}],
		"total":2,"has_more":false,"kept":{"since":"2026-06-01T08:00:00.000Z","dropped":7}}`
	refusalCountsJSON = `{"object":"list","data_ref":"data","data":[
		{"time":"2026-06-01T00:00:00.000Z","campaign_id":"camp_1","key":"quantity_exceeded","operation":"redemption","count":41},
		{"time":"2026-06-02T00:00:00.000Z","key":"not_found","operation":"validation","count":3}],
		"total":44,"as_of":"2026-06-02T09:00:00.000Z","since":"2026-05-01T00:00:00.000Z","may_miss_seconds":1}`
	liabilityJSON = `{"object":"liability","from":"2026-05-01T00:00:00.000Z","to":"2026-06-01T00:00:00.000Z","as_of":"2026-06-02T09:00:00.000Z","data":[
		{"currency":"JPY","opening":0,"issued":9000,"added":0,"removed":0,"redeemed":1200,"refunded":0,"deleted":0,"closing":7800},
		{"currency":"EUR","opening":120050,"issued":50000,"added":1000,"removed":250,"redeemed":43010,"refunded":1500,"deleted":2500,"closing":126790}]}`
	explainJSON = `{"object":"explanation","valid":false,"code":"SUMMER-1","key":"quantity_exceeded","now":"2026-06-02T09:00:00.000Z","order":` + orderJSON + `,"checks":[
		{"name":"exists","key":"not_found","passed":true},{"name":"uses","key":"quantity_exceeded","passed":false,"actual":"3 used","wanted":"fewer than 3"},
		{"name":"sessions","key":"locked_by_session"}]}`
	keyJSON    = `{"id":"key_1","app_id":"app_1","app_token":"shown-once","name":"till","role":"USER","created_at":"2026-06-01T08:00:00.000Z","object":"api_key"}`
	keysJSON   = `{"object":"list","data_ref":"data","data":[{"id":"key_1","app_id":"app_1","name":"till","role":"USER","created_at":"2026-06-01T08:00:00.000Z"},{"id":"key_2","app_id":"app_2","role":"ADMIN","created_at":"2026-06-01T08:00:00.000Z","revoked_at":"2026-06-02T08:00:00.000Z"}],"total":2}`
	statusJSON = `{"version":"1.0.0","node_id":"n-1","cluster_id":"c-1","uptime_ns":3723000000000,"ready":true,"disk_free_bytes":81604378624,"disk_low_bytes":536870912,
		"campaigns":2,"active_jobs":1,"groups":[{"name":"catalog","state":"Leader","term":2,"commit_index":10,"applied":10,"log_bytes":1500},
		{"name":"shard-0","state":"Leader","term":2,"commit_index":1234567,"applied":1234567,"queue":3,"log_bytes":73400320,"image_index":1000000}],
		"shards":[{"name":"shard-0","codes":1000000,"records":250000,"logical_bytes":104857600,"budget_bytes":12884901888}]}`
	backupJSON = `{"dir":"/backups/monday","at":"2026-06-02T09:00:00.000Z","bytes":10485760,"groups":[{"name":"catalog","index":10,"time":"2026-06-02T08:59:59.990Z"},{"name":"shard-0","index":1234567,"time":"2026-06-02T08:59:59.998Z"}]}`
)

func list(elements string) reply {
	return done(`{"object":"list","data_ref":"data","data":` + elements + `,"total":3,"has_more":false}`)
}

// Without this a column slips, an amount loses its currency, or a script that
// reads JSON finds text.
func TestOutput(t *testing.T) {
	server := newFake(t, map[string]reply{
		"POST /v1/redemptions":                       done(redeemedJSON),
		"GET /v1/project":                            done(`{"currency":"EUR"}`),
		"GET /v1/vouchers/SUMMER-1":                  done(voucherJSON),
		"GET /v1/vouchers/GIFT-1":                    done(giftJSON),
		"GET /v1/vouchers/SUMMER-1/timeline?limit=2": list(eventsJSON),
		"GET /v1/campaigns/camp_1":                   done(`{"id":"camp_1","name":"summer-sale","active":true}`),
		"GET /v1/vouchers/GIFT-1/timeline?limit=100": list(`[]`),
		"POST /v1/explain":                           done(explainJSON),
		"POST /v1/qualifications":                    done(offersJSON),
		"GET /v1/orders/o-1":                         done(boughtJSON),
		"GET /v1/events?limit=20":                    list(eventsJSON),
		"GET /v1/refusals?campaign=summer&code=MER1&created_at%5Bafter%5D=2026-06-01T00%3A00%3A00.000Z&key=quantity_exceeded&limit=2": done(refusalsJSON),
		"GET /v1/refusals/counts?created_at%5Bafter%5D=2026-06-01T00%3A00%3A00.000Z&step=day":                                         done(refusalCountsJSON),
		"GET /v1/liability?campaign=summer&from=2026-05-01&to=2026-06-01T00%3A00%3A00.000Z":                                           done(liabilityJSON),
		"POST /v1/keys":                       done(keyJSON),
		"POST /v1/keys/key_1/rotate":          done(keyJSON),
		"GET /v1/keys?limit=100":              done(keysJSON),
		"DELETE /v1/keys/key_1":               {204, ""},
		"GET /status":                         done(statusJSON),
		"GET /cluster":                        done(clusterJSON),
		"POST /backup?to=%2Fbackups%2Fmonday": done(backupJSON),
	})
	f := func(name string, args ...string) {
		t.Helper()
		for _, output := range []string{"text", "json"} {
			r := call(t, append(args, "-o", output)...)
			if r.code != 0 || r.err != "" {
				t.Errorf("%v: %v", args, r)
			}
			golden(t, name+"."+output, r.out)
		}
	}
	f("redeem", server.connected(t, "redeem", "SUMMER-1", "--customer", "ann", "--amount", "12900", "--currency", "EUR")...)
	if sent := server.requests[0].body; sent != `{"redeemables":[{"object":"voucher","id":"SUMMER-1"}],"order":{"currency":"EUR","amount":12900},"customer":{"source_id":"ann"}}` {
		t.Errorf("sent %s", sent)
	}
	server.answers["POST /v1/redemptions"] = done(giftRedeemedJSON)
	f("redeem-gift", server.connected(t, "redeem", "GIFT-1", "--credits", "1250", "--key", "k-1")...)
	f("voucher", server.connected(t, "voucher", "SUMMER-1", "--events", "2")...)
	f("voucher-gift", server.connected(t, "voucher", "GIFT-1")...)
	f("order", server.connected(t, "order", "o-1")...)
	f("explain", server.connected(t, "explain", "SUMMER-1", "--now", "2026-06-02T09:00:00Z")...)
	// A promotion tier has no code: asked for as a voucher, it is not found.
	const tier = "promo_2123456789abcdef"
	f("explain", server.connected(t, "explain", tier)...)
	if sent := server.requests[len(server.requests)-1].body; sent != `{"redeemables":[{"object":"promotion_tier","id":"`+tier+`"}]}` {
		t.Errorf("sent %s", sent)
	}
	const stack = "stack_2123456789abcdef"
	f("explain", server.connected(t, "explain", stack)...)
	if sent := server.requests[len(server.requests)-1].body; sent != `{"redeemables":[{"object":"promotion_stack","id":"`+stack+`"}]}` {
		t.Errorf("sent %s", sent)
	}
	f("offers", server.connected(t, "offers", "3800", "--customer", "ann")...)
	f("events", server.connected(t, "events")...)
	f("refusals", server.connected(t, "refusals", "--campaign", "summer", "--code", "MER1", "--error", "quantity_exceeded",
		"--since", "2026-06-01T00:00:00Z", "--limit", "2")...)
	f("refusals-counts", server.connected(t, "refusals", "--counts", "--step", "day", "--since", "2026-06-01T00:00:00Z")...)
	f("liability", server.connected(t, "liability", "--campaign", "summer", "--from", "2026-05-01", "--to", "2026-06-01T02:00:00+02:00")...)
	f("keys-create", server.connected(t, "keys", "create", "--name", "till")...)
	f("keys-rotate", server.connected(t, "keys", "rotate", "key_1")...)
	f("keys-ls", server.connected(t, "keys", "ls")...)
	f("keys-revoke", server.connected(t, "keys", "revoke", "key_1")...)
	f("status", "status", "--ops", server.url)
	f("cluster", "cluster", "status", "--ops", server.url)
	f("backup", "backup", "--to", "/backups/monday", "--ops", server.url)
	f("capacity", "capacity", "--rate", "500", "--codes", "10000000", "--cards", "100000", "--customers", "2000000")
}

// Without this the settings that serve uses cannot be read, or a new one is not
// shown.
func TestOutputOfSettings(t *testing.T) {
	t.Setenv("SCRIP_LOG_LEVEL", "debug")
	for _, output := range []string{"text", "json"} {
		r := call(t, "config", "show", "--effective", "--demo", "--app-id", "app_1", "--app-token", "in-clear", "-o", output)
		if r.code != 0 {
			t.Errorf("%v", r)
		}
		golden(t, "config."+output, r.out)
	}
}

// Without this a name that somebody typed into a campaign moves the cursor of an
// operator's terminal.
func TestControlCharactersAreNotPrinted(t *testing.T) {
	server := newFake(t, map[string]reply{
		"GET /v1/vouchers/X":                    done(`{"code":"X","campaign":"\u001b[2Jevil\u0007","metadata":{}}`),
		"GET /v1/vouchers/X/timeline?limit=100": list(`[]`),
	})
	if r := call(t, server.connected(t, "voucher", "X")...); r.code != 0 || strings.ContainsAny(r.out, "\x1b\x07") || !strings.Contains(r.out, "evil") {
		t.Errorf("%q", r.out)
	}
	server.answers["GET /v1/vouchers/X"] = reply{404, `{"code":404,"key":"not_found","message":"gone","details":"no \u001b[2Jevil\u0007"}`}
	if r := call(t, server.connected(t, "voucher", "X")...); strings.ContainsAny(r.err, "\x1b\x07") || !strings.Contains(r.err, "evil") {
		t.Errorf("%q", r.err)
	}
}

// Without it nobody sees whether a code is used while the disk of the server is full.
func TestAVoucherIsShownWithoutItsTimeline(t *testing.T) {
	server := newFake(t, map[string]reply{
		"GET /v1/vouchers/X":                    done(`{"code":"X","metadata":{}}`),
		"GET /v1/vouchers/X/timeline?limit=100": refusal(wire.KeyUnavailable),
	})
	if r := call(t, server.connected(t, "voucher", "X")...); r.code != exitUnavailable || !strings.Contains(r.out, "Code  ") || !strings.Contains(r.err, wire.KeyUnavailable) {
		t.Error(r)
	}
	if r := call(t, server.connected(t, "voucher", "X", "-o", "json")...); !strings.Contains(r.out, `"timeline": null`) && !strings.Contains(r.out, `"timeline":null`) {
		t.Error(r)
	}
}

const job = `{"id":"aa_1","status":"DONE","progress":100,"result":{"requested_count":4,"done_count":2,"failed_count":2,"failed":[{"code":"A-2","row":3,"reason":"duplicate_found"},{"row":4,"reason":"line 5: has no \"code\", or so"}]}}`

const rejectsCSV = "row,code,reason,details\n3,A-2,duplicate_found,\n4,,\"line 5: has no \"\"code\"\", or so\",\n"

// Without this an import that was run again is another import, its rejects are
// lost, or a script takes a half import for a whole one.
func TestImport(t *testing.T) {
	server := newFake(t, map[string]reply{
		"POST /v1/vouchers/importCSV":            {202, `{"async_action_id":"aa_1","campaigns":[{"id":"camp_1","name":"summer sale"}]}`},
		"GET /v1/async-actions/aa_1":             done(job),
		"GET /v1/async-actions/aa_1/rejects.csv": done(rejectsCSV),
	})
	file := write(t, "codes.csv", "Code\nA-1\nA-2\nA-2\n\"\"\n")
	campaign := write(t, "campaign.json", `{"name":"another name","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":500}}}`)
	args := server.connected(t, "import", file, "--campaign", "summer sale", "--create", campaign)
	r := call(t, args...)
	if r.code != exitFailure || !strings.HasPrefix(r.err, "created the campaign summer sale (camp_1)\n1 rejected: duplicate_found, such as row 3, A-2\n") {
		t.Errorf("%v", r)
	}
	golden(t, "import.text", strings.ReplaceAll(r.out, filepath.Dir(file), "DIR"))
	if rejects, err := os.ReadFile(file + ".rejects.csv"); err != nil {
		t.Error(err)
	} else {
		golden(t, "import.rejects.csv", string(rejects))
	}
	if sent := server.requests[0].body; !strings.Contains(sent, `"name":"summer sale"`) {
		t.Errorf("the campaign was made as %s", sent)
	}
	key := server.requests[0].key
	if !strings.HasPrefix(key, "import-") || len(key) != len("import-")+64 {
		t.Errorf("key %q", key)
	}

	server.requests = nil
	call(t, args...)
	if again := server.requests[0].key; again != key {
		t.Errorf("the same file went with the key %q, and before with %q", again, key)
	}
	server.requests = nil
	call(t, append(args, "--again")...)
	if once := server.requests[0].key; once == key || once == "" {
		t.Errorf("a file that is to be imported again went with the key %q", once)
	}
	if err := os.WriteFile(file, []byte("Code\nB-1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	server.requests = nil
	call(t, args...)
	if other := server.requests[0].key; other == key {
		t.Error("another file went with the same key")
	}
}

// Without it a list that found no room is refused for ever, also by a server that has got more memory.
func TestUnsuccessfulImportIsRetried(t *testing.T) {
	f := func(created, uploads int, more ...string) {
		t.Helper()
		server := newFake(t, map[string]reply{
			"POST /v1/campaigns/spring/importCSV": {202, `{"async_action_id":"aa_1","replayed":true}`},
			"GET /v1/async-actions/aa_1":          done(fmt.Sprintf(`{"id":"aa_1","status":"FAILED","result":{"message":"no room","done_count":%d,"failed_count":0,"failed":[]}}`, created)),
		})
		r := call(t, append(server.connected(t, "import", write(t, "codes.csv", "Code\nA-1\n"), "--campaign", "spring"), more...)...)
		keys := map[string]bool{}
		for _, sent := range server.requests {
			if strings.HasPrefix(sent.line, "POST ") {
				keys[sent.key] = true
			}
		}
		if len(keys) != uploads || r.code == 0 || !strings.Contains(r.err, "no room") {
			t.Errorf("%d created: the file went with %d keys, want %d: %v", created, len(keys), uploads, r)
		}
	}
	f(0, 2)
	f(1, 1)
	f(0, 1, "--again")
}

// Without this a discount of some items reads like one of the whole order.
func TestDiscountText(t *testing.T) {
	f := func(d wire.Discount, want string) {
		t.Helper()
		if got := discountText(&d, "EUR"); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	f(wire.Discount{Type: wire.DiscountAmount, Effect: wire.EffectApplyToOrder, AmountOff: wire.Some[int64](500),
		Amounts: []wire.DiscountAmounts{{Currency: "JPY", AmountOff: wire.Some[int64](800)}}}, "5.00 EUR off, or 800 JPY")
	f(wire.Discount{Type: wire.DiscountFixed, Effect: wire.EffectApplyToItems, FixedAmount: wire.Some[int64](5)}, "fixed price 0.05 EUR, APPLY_TO_ITEMS")
	f(wire.Discount{Type: wire.DiscountUnit, Effect: wire.EffectAddNewItems, UnitType: "mug", Buy: &wire.DiscountBuy{Quantity: wire.Some[int64](2)}},
		"UNIT ADD_NEW_ITEMS mug, for 2 paid units")
	f(wire.Discount{Type: wire.DiscountUnit, Effect: wire.EffectAddManyItems, Units: []wire.DiscountUnits{{UnitType: "a"}, {UnitType: "b"}}},
		"UNIT ADD_MANY_ITEMS a b")
}

// Without this a list of codes that was cut off is taken for the whole one.
func TestGenerate(t *testing.T) {
	server := newFake(t, map[string]reply{
		"POST /v1/campaigns/summer/vouchers?vouchers_count=1000": {202, `{"async_action_id":"aa_1"}`},
		"POST /v1/campaigns/summer/vouchers":                     done(voucherJSON),
		"GET /v1/async-actions/aa_1":                             done(`{"id":"aa_1","status":"DONE","result":{"done_count":1000,"failed_count":0,"failed":[]}}`),
		"GET /v1/campaigns/summer/codes.csv":                     done("Code\nA-1\nA-2\n"),
	})
	out := filepath.Join(t.TempDir(), "codes.csv")
	r := call(t, server.connected(t, "generate", "--campaign", "summer", "--count", "1000", "--pattern", "SUMMER-####-####", "--csv", out)...)
	if codes, err := os.ReadFile(out); r.code != 0 || err != nil || string(codes) != "Code\nA-1\nA-2\n" {
		t.Errorf("%v, %q, %v", r, codes, err)
	}
	golden(t, "generate.text", strings.ReplaceAll(r.out, filepath.Dir(out), "DIR"))
	if sent := server.requests[0]; sent.body != `{"code_config":{"pattern":"SUMMER-####-####"}}` || sent.key == "" {
		t.Errorf("sent %+v", sent)
	}
	if r := call(t, server.connected(t, "generate", "--campaign", "summer", "--count", "1000", "--csv", "-")...); r.out != "Code\nA-1\nA-2\n" {
		t.Errorf("%v", r)
	}
	if r := call(t, server.connected(t, "generate", "--campaign", "summer", "--count", "1")...); r.code != 0 || !strings.Contains(r.out, "SUMMER-1") {
		t.Errorf("%v", r)
	}
	server.answers["GET /v1/campaigns/summer/codes.csv"] = refusal("unavailable")
	missing := filepath.Join(t.TempDir(), "codes.csv")
	r = call(t, server.connected(t, "generate", "--campaign", "summer", "--count", "1", "--csv", missing)...)
	entries, err := os.ReadDir(filepath.Dir(missing))
	if r.code != exitUnavailable || err != nil || len(entries) != 0 {
		t.Errorf("%v, left behind %v, %v", r, entries, err)
	}
}

// Without this codes of no campaign cannot move to another server with their limits and ends.
func TestExportOfAllCodes(t *testing.T) {
	server := newFake(t, map[string]reply{"GET /v1/codes.csv": done("Code\n007\n")})
	out := filepath.Join(t.TempDir(), "codes.csv")
	r := call(t, server.connected(t, "export", "codes", "--file", out)...)
	if codes, err := os.ReadFile(out); r.code != 0 || err != nil || string(codes) != "\ufeffCode\n'007\n" {
		t.Errorf("%v, %q, %v", r, codes, err)
	}
	if r := call(t, server.connected(t, "export", "codes", "--fields", "code")...); r.code != exitUsage {
		t.Errorf("%v", r)
	}
}

// Without this a progress bar that is not ended keeps the program from ending,
// or its escape codes land in a script's input.
func TestProgressBars(t *testing.T) {
	server := newFake(t, map[string]reply{
		"POST /v1/campaigns/summer/importCSV":    {202, `{"async_action_id":"aa_1"}`},
		"GET /v1/async-actions/aa_1":             done(job),
		"GET /v1/async-actions/aa_1/rejects.csv": done(rejectsCSV),
	})
	file := write(t, "codes.csv", "Code\nA-1\n")
	r := callOn(true, t.Context(), server.connected(t, "import", file, "--campaign", "summer")...)
	if r.code != exitFailure || !strings.Contains(r.err, "uploading") || !strings.Contains(r.err, "importing") || strings.Contains(r.out, "\x1b") {
		t.Errorf("%q", r)
	}
	server.answers["POST /v1/campaigns/summer/importCSV"] = refusal("forbidden")
	if r := callOn(true, t.Context(), server.connected(t, "import", file, "--campaign", "summer")...); r.code != exitUnauthorized {
		t.Errorf("%q", r)
	}
	if r := callOn(true, t.Context(), server.connected(t, "import", file, "--campaign", "summer", "-o", "json")...); strings.Contains(r.err, "uploading") {
		t.Errorf("bars beside JSON: %q", r)
	}
}

// Without this a list from a pipe needs a file first, nobody hears what became metadata, and
// who stopped an upload is told to use a flag that is not there.
func TestImportFromAPipe(t *testing.T) {
	server := newFake(t, map[string]reply{
		"POST /v1/campaigns/summer/importCSV": {202, `{"async_action_id":"aa_1","metadata_columns":["Shop","Colour"]}`},
		"GET /v1/async-actions/aa_1":          done(`{"id":"aa_1","status":"DONE","result":{"done_count":1,"failed_count":0,"failed":[]}}`),
	})
	c := &importCmd{File: "-"}
	file, err := c.open(strings.NewReader("Code\nA-1\n"))
	if err != nil {
		t.Fatal(err)
	}
	key, size, err := importKey(file, "summer", wire.ImportHints{})
	if err != nil || size != 9 || !strings.HasPrefix(key, "import-") || c.File != "stdin" {
		t.Errorf("%s, %d bytes of %s, %v", key, size, c.File, err)
	}
	if err := file.Close(); err != nil {
		t.Error(err)
	}
	args := server.connected(t, "import", write(t, "codes.csv", "Code,Shop,Colour\nA-1,a,b\n"), "--campaign", "summer")
	if r := call(t, args...); r.code != 0 || r.err != "kept as metadata: Shop, Colour\n" {
		t.Errorf("%v", r)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	server.answers["POST /v1/campaigns/summer/importCSV"] = refusal("outcome_unknown")
	server.seen = func(string) { cancel() } // Ctrl-C while the file is sent
	if r := callUntil(t, ctx, args...); r.code != exitUnknown || !strings.Contains(r.err, "run the same command again") || strings.Contains(r.err, "--key") {
		t.Errorf("%v", r)
	}
}
