package httpapi

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const (
	teasPath = "/v1/product-collections/Teas"
	teaCart  = `{"options":{"automatic_promotions":true},"order":{"source_id":"%s",
		"items":[{"source_id":"TEA","quantity":2},{"source_id":"MINT","quantity":2}]}}`
)

// startTeaShop gives 20% off the collection Teas, which has tea at 5.00 but not mint at 4.00.
func startTeaShop(t *testing.T) *team {
	t.Helper()

	n := startTeam(t, "null")
	n.keep("TEA", "olga", post, "/v1/products", `{"source_id":"TEA","price":500}`)
	n.keep("MINT", "olga", post, "/v1/products", `{"source_id":"MINT","name":"Mint","price":400}`)
	n.keep("TEAS", "olga", post, "/v1/product-collections", `{"name":"Teas","products":[{"id":"TEA"}]}`)
	n.want(200, "olga", post, importPlanPath, "id,type,value,collections\nP-1,percent_off,20,Teas\n")

	return n
}

func (n *team) wantTeaTotal(total int) {
	n.t.Helper()
	n.has(n.want(200, "first", post, "/v1/validations", fmt.Sprintf(teaCart, "browsing")), fmt.Sprintf(`"total_amount":%d,`, total))
}

func decodeAs[T any](t *testing.T, response string) (value T) {
	t.Helper()

	if err := json.Unmarshal([]byte(response), &value); err != nil {
		t.Fatal(err)
	}

	return value
}

func TestCollectionEditChangesPricesButNoRefund(t *testing.T) {
	n := startTeaShop(t)
	sale := decodeAs[wire.RedeemResponse](t, n.want(200, "first", post, "/v1/redemptions", fmt.Sprintf(teaCart, "sold")))

	n.want(200, "first", put, teasPath, `{"products":[{"id":"TEA"},{"id":"MINT"}]}`)
	n.wantTeaTotal(1440)

	n.want(200, "first", put, teasPath, `{"products":[{"id":"MINT"}]}`)
	n.want(404, "first", put, teasPath, `{"products":[{"id":"TEA"},{"id":"UNKNOWN"}]}`)
	n.want(200, "first", put, teasPath, `{"products":null}`)
	n.wantTeaTotal(1640)
	n.has(n.want(200, "first", get, "/v1/product-collections?search={MINT}", ""), `"name":"Teas"`)

	for _, product := range []string{"TEA", "MINT"} { // each cost 4.00
		returned := n.want(200, "first", post, "/v1/redemptions/"+sale.Redemptions[0].ID+"/returns", `{"policy":"RECOMPUTE","items":[{"source_id":"`+product+`","quantity":1}]}`)
		n.has(returned, `"currency":"USD","amount":400,`)
	}
}

func TestCollectionEditNeedsApproval(t *testing.T) {
	const onlyMint = `{"products":[{"id":"MINT"}]}`

	n := startTeaShop(t)
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`)

	n.want(200, "ivo", put, teasPath, `{"products":[{"id":"TEA"},{"id":"TEA"}]}`)
	n.has(n.want(403, "ivo", put, teasPath, onlyMint), wire.KeyReleaseRequired)

	request := n.asks("ivo", put, teasPath, onlyMint)
	n.wantTeaTotal(1600)
	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`,
		`{"field":"added_products","after":["Mint"]}`, `{"field":"removed_products","after":["TEA"]}`)
	n.wantTeaTotal(1640)

	outdated := n.asks("ivo", put, teasPath, `{"products":[{"id":"TEA"}]}`)
	n.want(200, "first", put, teasPath, `{"products":[{"id":"TEA"},{"id":"MINT"}]}`)
	n.want(409, "olga", post, outdated+"/release", "")
}

// addProducts imports the products P0, P1 and so on, and returns them as the items of a list.
func (n *team) addProducts(count int) (items []string) {
	n.t.Helper()

	file := []byte("source_id,name\n")
	for i := range count {
		file = fmt.Appendf(file, "P%d,%s %[1]d\n", i, strings.Repeat("Ü", 120))
		items = append(items, fmt.Sprintf(`{"object":"product","id":"P%d"}`, i))
	}

	job := n.field(n.want(200, "first", post, "/v1/products/importCSV", string(file), "Content-Type", "text/csv"), "async_action_id")
	await.Until(n.t, "the import", func() bool {
		return n.field(n.want(200, "first", get, "/v1/async-actions/"+job, ""), "status") == wire.AsyncDone
	})

	return items
}

func listOf(name string, items ...string) string {
	return fmt.Sprintf(`{"name":%q,"products":[%s]}`, name, strings.Join(items, ","))
}

func (n *team) wantRequestedProducts(request string, added, removed int) {
	n.t.Helper()

	var response wire.Request
	n.decodeInto(n.want(200, "olga", get, request, ""), &response)

	got := response.Products
	if got == nil {
		n.t.Fatal("the request lists no products")
	}

	if len(got.Added) != added || len(got.Removed) != removed {
		n.t.Errorf("added %d and removed %d products, want %d and %d", len(got.Added), len(got.Removed), added, removed)
	}
}

func TestLargeCollectionIsEditedUnderApproval(t *testing.T) {
	const tea, mint = `{"id":"TEA"}`, `{"id":"MINT"}`

	n := startTeaShop(t)
	items := n.addProducts(1000)
	n.want(200, "first", put, teasPath, listOf("Teas", append(items[:500:500], tea)...))
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`)

	edit := listOf("Herbs", append(items[100:], mint)...)
	request := n.asks("ivo", put, teasPath, edit)

	if again := n.asks("ivo", put, teasPath, edit); again != request {
		t.Errorf("a retry is the request %s, want %s", again, request)
	}

	n.wantRequestedProducts(request, 501, 101)
	n.wantTeaTotal(1600)

	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`)
	n.wantRequestedProducts(request, 501, 101)
	n.wantTeaTotal(1640)
	n.has(n.want(200, "olga", get, "/staff/v1/audit?event=request.created", ""), strings.TrimPrefix(request, "/v1/requests/"))

	if got := decodeAs[wire.ProductCollection](t, n.want(200, "olga", get, "/v1/product-collections/Herbs", "")); len(got.Products) != 901 {
		t.Errorf("products = %d, want 901", len(got.Products))
	}

	outdated := n.asks("ivo", put, "/v1/product-collections/Herbs", listOf("Herbs", append(items[100:], mint, tea)...))
	n.want(200, "first", del, "/v1/products/TEA", "")
	n.want(409, "olga", post, outdated+"/release", "")
}

func TestLargeCollectionIsCreatedUnderApproval(t *testing.T) {
	n := startTeaShop(t)
	n.want(200, "olga", put, "/v1/campaigns/{RUNS}", `{"voucher":`+fmt.Sprintf(halfOff, "Later")+`}`)
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`)

	request := n.asks("ivo", post, "/v1/product-collections", listOf("Later", n.addProducts(500)...))
	n.wantRequestedProducts(request, 500, 0)

	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`)
	n.has(n.want(200, "olga", get, "/v1/product-collections/Later/products", ""), `"total":500`)
}

func TestOverviewFlagsDeletedTargets(t *testing.T) {
	n := startTeaShop(t)
	n.want(200, "olga", put, "/v1/campaigns/{DRAFT}", `{"voucher":`+fmt.Sprintf(halfOff, "Teas")+`}`)
	n.want(200, "olga", put, "/v1/validation-rules/{RULE}",
		`{"rules":{"1":{"name":"order.items.any","conditions":{"$in":[{"object":"product","id":"{MINT}"},{"object":"product","id":"prod_of_the_shop"}]}}}}`)

	wantMissing := func(want map[string][]string) {
		t.Helper()

		for _, row := range decodeAs[wire.CampaignOverview](t, n.want(200, "olga", get, "/v1/overview/campaigns", "")).Data {
			missing := want[row.Campaign.Name]
			wantFlag := missing != nil && row.State == wire.StateRunning

			var got []string
			if row.MissingTargets != nil {
				got = *row.MissingTargets
			}

			if !slices.Equal(got, missing) || (row.Attention == wire.AttentionTargetMissing) != wantFlag {
				t.Errorf("%s: missing = %v with attention %q, want %v", row.Campaign.Name, got, row.Attention, missing)
			}
		}
	}

	wantMissing(nil)

	n.want(200, "olga", del, teasPath, "")
	wantMissing(map[string][]string{"P-1": {n.ids["TEAS"]}, "Draft": {"Teas"}})

	n.want(200, "olga", post, "/v1/product-collections", `{"name":"Teas","products":[{"id":"TEA"}]}`)
	n.want(200, "olga", del, "/v1/products/MINT", "")
	wantMissing(map[string][]string{"P-1": {n.ids["TEAS"]}, "Runs": {n.ids["MINT"]}})
}
