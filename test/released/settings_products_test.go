package released

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
)

// The fixture variants-v1.5.0 is a data directory of that release, in format 6. It has a two-for-one
// with same: PRODUCT on the variants small and large, and on rum and gin, which share an item_group_id.
// It also gives 20% off a collection on metadata.Nom, and has questions_stop_imports off.
//
// variants-v1.6.0 is that directory after v1.6.0 has started and stopped, which leaves it in format 6.
const variantsAppID, variantsToken = "case", "case-token-0123456789abcdef0123456789"

func serveVariants(t *testing.T, dir string) apiClient {
	t.Helper()

	n := open(t, dir, time.Date(2027, 1, 6, 0, 0, 0, 0, time.UTC), func(c *engine.Config) { c.EndRecovery = true })
	viewed(t, n)

	return apiClient{t, n, variantsAppID, variantsToken}
}

// total prices lines such as "2 small".
func (a apiClient) total(lines ...string) any {
	var items []string

	for _, line := range lines {
		quantity, product, _ := strings.Cut(line, " ")
		items = append(items, fmt.Sprintf(`{"source_id":%q,"quantity":%s}`, product, quantity))
	}

	body := `{"options":{"automatic_promotions":true},"order":{"items":[` + strings.Join(items, ",") + `]}}`

	return a.ok("POST /v1/validations", body).at("order", "total_amount")
}

// feed imports a product with headers that v1.5.0 did not read, and describes the result.
func (a apiClient) feed(id string) string {
	a.ok("POST /v1/products", fmt.Sprintf(`{"source_id":%q,"name":"old","price":2000}`, id))

	accepted := a.ok("POST /v1/products/importCSV", "source_id,Nom,List price,Room\n"+id+",Lampe,99.00,Hall \n", "Content-Type", "text/csv")
	a.await(fmt.Sprint("/v1/async-actions/", accepted.at("async_action_id")))

	product := a.ok("GET /v1/products/"+id, "")

	return fmt.Sprintf("%v for %v in %q", product.at("name"), a.total("1 "+id), product.at("metadata", "Room"))
}

func TestUpgradeFromV150IsAudited(t *testing.T) {
	t.Parallel()

	for release, wantListed := range map[string]bool{"v1.5.0": true, "v1.6.0": false} {
		t.Run(release, func(t *testing.T) {
			t.Parallel()

			a := serveVariants(t, unpackFixture(t, "variants-"+release))

			got := fmt.Sprintf("%v %v %s", a.total("2 small", "2 large"), a.total("1 rum", "1 gin"), a.feed("lamp"))
			if want := `6000 2000 Lampe for 9900 in "Hall"`; got != want {
				t.Errorf("got %s, want %s", got, want)
			}

			for _, setting := range []string{"pricing_compatibility: v1.5.0", "import_compatibility: v1.5.0"} {
				if isListed := slices.Contains(a.removedSettings("project"), setting); isListed != wantListed {
					t.Errorf("the audit log lists %s: %t, want %t", setting, isListed, wantListed)
				}
			}
		})
	}
}
