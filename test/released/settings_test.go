package released

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
)

const (
	// compatibilityFixtures are written by the scripts in that directory.
	compatibilityFixtures = "testdata/compatibility"

	giftCard        = `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`
	giftCardWithPIN = `{"type":"GIFT_VOUCHER","gift":{"amount":10000},"pin":"4711"}`
)

// differences lists the behaviour that was different in v1.1.0.
var differences = []struct {
	name    string
	observe func(a apiClient) string
	want    string
}{
	{"equal parcels", func(a apiClient) string { return a.payParcels("EQUAL", 2000, 2000) }, "200 200 8000"},
	{"unequal parcels", func(a apiClient) string { return a.payParcels("UNEQUAL", 2000, 3000) }, "200 409 8000"},
	{"second parcel after the upgrade, with a retry", func(a apiClient) string {
		const order = `{"source_id":"half","amount":2000}`
		return fmt.Sprint(a.redeem("second", "HALF", order), a.redeem("second", "HALF", order), a.balance("HALF"))
	}, "200 200 8000"},
	{"card pays for one line", func(a apiClient) string {
		a.ok("POST /v1/vouchers/OFF", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1000}}`)
		a.ok("POST /v1/vouchers/LINE", giftCard)
		const order = `{"source_id":"lines","items":[{"product_id":"x","amount":3000}`
		return fmt.Sprint(a.redeem("code", "OFF", order+`,{"product_id":"y","amount":2000}]}`), a.redeem("card", "LINE", order+"]}"), a.balance("LINE"))
	}, "200 400 10000"},
	{"date in a query", func(a apiClient) string {
		return fmt.Sprint(a.ok("GET /v1/liability?from=2026-11-01", "").at("from"))
	}, "2026-10-31T23:00:00.000Z"},
	{"date in a filter", func(a apiClient) string {
		a.ok("POST /v1/campaigns", `{"name":"Late","start_date":"2026-10-31T23:30:00Z","voucher":`+giftCard+`}`)
		return fmt.Sprint(a.ok("GET /v1/campaigns?filters[start_date][conditions][$after]=2026-11-01", "").at("total"))
	}, "1"},
	{"date in a validation rule", func(a apiClient) string {
		rule := a.ok("POST /v1/validation-rules", `{"name":"late","rules":{"1":{"name":"order.metadata","property":"at","conditions":{"$after":["2026-11-01"]}},"logic":"1"}}`)
		a.ok("POST /v1/vouchers/RULED", fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":1},"validation_rules":[%q]}`, rule.at("id")))
		return fmt.Sprint(a.redeem("ruled", "RULED", `{"amount":100,"metadata":{"at":"2026-10-31T23:30:00Z"}}`))
	}, "200"},
	{"audit changes", func(a apiClient) string { return a.auditedScopes() }, "offers"},
	{"email column of another system", func(a apiClient) string {
		a.importCSV("number,balance,expiration_date,recipient_email\nMOVED,25.00,,bo@example.com\n")
		return fmt.Sprint(a.ok("GET /v1/vouchers/MOVED", "").at("metadata"))
	}, "map[]"},
	{"pin of a new card", func(a apiClient) string {
		created := a.ok("POST /v1/vouchers/PINNED", giftCardWithPIN)
		return fmt.Sprint(created.at("notices") != nil, a.redeem("pinned", "PINNED", `{"amount":1}`))
	}, "false 400"},
	{"pin in an update", func(a apiClient) string {
		a.ok("POST /v1/vouchers/UPDATED", giftCard)
		updated := a.ok("PUT /v1/vouchers/UPDATED", `{"pin":"4711"}`)
		return fmt.Sprint(updated.at("notices") != nil, a.redeem("updated", "UPDATED", `{"amount":1}`))
	}, "false 400"},
	{"pin in a JSON import", func(a apiClient) string {
		accepted := a.ok("POST /v1/vouchers/import", `[{"code":"LISTED",`+giftCardWithPIN[1:]+`]`)
		a.await(fmt.Sprint("/v1/async-actions/", accepted.at("async_action_id")))
		return fmt.Sprint(strings.Contains(fmt.Sprint(accepted.at("notes")), "compatibility"), a.redeem("listed", "LISTED", `{"amount":1}`))
	}, "false 400"},
}

func TestProjectsOfOldReleasesBehaveAlike(t *testing.T) {
	t.Parallel()

	for _, fixture := range []string{"v1.1.0-data", "v1.1.0-backup", "v1.2.0-data", "v1.2.0-backup"} {
		t.Run(fixture, func(t *testing.T) {
			t.Parallel()

			a := serveFixture(t, unpackFixture(t, fixture))
			for _, d := range differences {
				if got := d.observe(a); got != d.want {
					t.Errorf("%s: got %s, want %s", d.name, got, d.want)
				}
			}

			isListed := slices.Contains(a.removedSettings("project"), "compatibility: v1.1.0")
			if want := strings.HasPrefix(fixture, "v1.1.0"); isListed != want {
				t.Errorf("the audit log lists compatibility: %t, want %t", isListed, want)
			}
		})
	}
}

func TestKeysKeepWhatTheyCouldDo(t *testing.T) {
	t.Parallel()

	for fixture, want := range map[string]string{
		"v1.1.0-data": "[codes balances] 200 200, [offers balances] 200 200, [redemptions customers:read] map[shop:north], 3 notes",
		"v1.2.0-data": "[codes] 403 403, [offers] 403 403, [redemptions] map[], 0 notes",
	} {
		a := serveFixture(t, unpackFixture(t, fixture))
		a.ok("PUT /v1/vouchers/CARD", `{"expiration_date":"2190-01-01T00:00:00Z"}`)
		codes, offers := a.withKey("codes"), a.withKey("offers")

		const rule = `[{"event":"order.paid","loyalty":{"type":"FIXED","points":5}}]`

		got := fmt.Sprintf("%v %d %d, %v %d %d, %v %v, %d notes",
			a.key("codes").at("scopes"), codes.reenable("/v1/vouchers/CARD"), codes.do("PUT /v1/vouchers/CARD", `{"expiration_date":null}`).status,
			a.key("offers").at("scopes"), offers.reenable("/v1/campaigns/Cards"), offers.do("POST /v1/loyalties/Club/earning-rules", rule).status,
			a.key("redemptions").at("scopes"), a.withKey("redemptions").ok("GET /v1/orders/o", "").at("metadata"),
			len(a.removedSettings("key")))
		if got != want {
			t.Errorf("%s:\n got %s\nwant %s", fixture, got, want)
		}
	}
}

func TestParcelsAreReturnedSeparately(t *testing.T) {
	t.Parallel()

	a := serveVariants(t, unpackFixture(t, "settings-v1.7.0"))

	for card, credits := range map[string][]float64{"EQUAL": {2000, 2000}, "UNEQUAL": {2000, 3000}, "PARTLY": {500, 700}} {
		newestFirst := a.ok("GET /v1/vouchers/"+card+"/redemption", "").list("redemption_entries")
		balance := 10000 - credits[0] - credits[1]

		for i, amount := range credits {
			id := fmt.Sprint(newestFirst[len(credits)-1-i].at("id"))
			a.ok("POST /v1/redemptions/"+id+"/returns", `{"items":[{"line":0,"quantity":1}]}`, "Idempotency-Key", id)

			balance += amount
			if got := a.balance(card); got != balance {
				t.Errorf("%s after return %d: balance = %v, want %v", card, i+1, got, balance)
			}
		}
	}
}

func TestSalesUnderRemovedSettingsRefundTheirPayment(t *testing.T) {
	t.Parallel()

	a := serveVariants(t, unpackFixture(t, "settings-v1.7.0"))

	for order, tc := range map[string]struct {
		lines []int
		cash  float64
	}{
		"variants":   {[]int{0, 1, 0, 1}, 3400},
		"card-first": {[]int{0, 0}, 4000},
	} {
		var refunded float64

		for i, line := range tc.lines {
			body := fmt.Sprintf(`{"policy":"RECOMPUTE","items":[{"line":%d,"quantity":1}]}`, line)
			amount, _ := a.ok("POST /v1/orders/"+order+"/returns", body, "Idempotency-Key", fmt.Sprint(order, i)).at("refund_amount").(float64)
			refunded += amount
		}

		if refunded != tc.cash {
			t.Errorf("%s: refunded %v, want %v", order, refunded, tc.cash)
		}
	}

	if got := a.balance("FIRST"); got != 10000.0 {
		t.Errorf("balance = %v, want 10000", got)
	}
}

// removedSettings returns those that the audit log lists for one kind of object.
func (a apiClient) removedSettings(object string) (settings []string) {
	for _, entry := range a.ok("GET /staff/v1/audit?limit=100&event="+object+".upgraded", "").list("data") {
		for _, change := range entry.list("changes") {
			if change.at("field") == "setting" {
				settings = append(settings, fmt.Sprint(change.at("after")))
			}
		}
	}

	return settings
}

func TestAuditListOmitsBookkeeping(t *testing.T) {
	t.Parallel()
	a := serveFixture(t, unpackFixture(t, "v1.2.0-data"))
	export := a.ok("POST /v1/exports", `{"exported_object":"voucher","parameters":{"fields":["code"]}}`)
	a.await(fmt.Sprint("/v1/exports/", export.at("id")))
	if shown := a.ok("GET /staff/v1/audit?event=export.updated", "").list("data"); len(shown) > 0 {
		t.Errorf("the audit log lists export progress: %v", shown)
	}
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
