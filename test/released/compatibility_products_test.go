package released

import (
	"fmt"
	"path/filepath"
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

	n := open(t, dir, time.Date(2027, 1, 3, 0, 0, 0, 0, time.UTC), func(c *engine.Config) { c.EndRecovery = true })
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

// feed imports a product with the headers that only v1.6.0 reads, and describes the result.
func (a apiClient) feed(id string) string {
	a.ok("POST /v1/products", fmt.Sprintf(`{"source_id":%q,"name":"old","price":2000}`, id))

	accepted := a.ok("POST /v1/products/importCSV", "source_id,Nom,List price,Room\n"+id+",Lampe,99.00,Hall \n", "Content-Type", "text/csv")
	a.await(fmt.Sprint("/v1/async-actions/", accepted.at("async_action_id")))

	product := a.ok("GET /v1/products/"+id, "")

	return fmt.Sprintf("%v for %v in %q", product.at("name"), a.total("1 "+id), product.at("metadata", "Room"))
}

func (a apiClient) wantProductBehaviour(release, newProduct string) {
	a.t.Helper()

	want := map[string]string{
		"v1.5.0": `3400 4000 old for 1600 in "Hall "`,
		"v1.6.0": `6000 2000 Lampe for 9900 in "Hall"`,
	}[release]

	if got := fmt.Sprintf("%v %v %s", a.total("2 small", "2 large"), a.total("1 rum", "1 gin"), a.feed(newProduct)); got != want {
		a.t.Errorf("as %s: got %s, want %s", release, got, want)
	}

	a.wantProductCompatibility(release)
}

func (a apiClient) wantProductCompatibility(want string) {
	a.t.Helper()

	project := a.ok("GET /v1/project", "")

	for _, setting := range []string{"pricing_compatibility", "import_compatibility"} {
		if got := project.at(setting); got != want {
			a.t.Errorf("%s = %v, want %s", setting, got, want)
		}
	}
}

func TestUpgradeChangesNoPrice(t *testing.T) {
	t.Parallel()

	for release, other := range map[string]string{"v1.5.0": "v1.6.0", "v1.6.0": "v1.5.0"} {
		t.Run(release, func(t *testing.T) {
			t.Parallel()

			dir := unpackFixture(t, "variants-"+release)
			a := serveVariants(t, dir)
			a.wantProductBehaviour(release, "first")

			// The views are upgraded and the format is raised, so only the record is left.
			a.ok("PUT /v1/project", `{"session_ttl_max":60}`)
			a.node.stop()

			a = serveVariants(t, dir)
			a.wantProductBehaviour(release, "second")

			a.ok("PUT /v1/project", fmt.Sprintf(`{"pricing_compatibility":%q,"import_compatibility":%[1]q}`, other))
			a.wantProductBehaviour(other, "third")
		})
	}
}

// checkProductCompatibility verifies that a node has recognized whether v1.6.0 served its data.
func (r *release) checkProductCompatibility(t *testing.T, n *node) {
	t.Helper()

	name := strings.Split(filepath.ToSlash(r.folder), "/")[1]
	want := "v1.6.0"

	if slices.Contains([]string{"38c6135", "v1.1.0", "v1.2.0", "v1.3.0", "v1.4.0", "v1.5.0"}, name) {
		want = "v1.5.0"
	}

	apiClient{t, n, appID, appToken}.wantProductCompatibility(want)
}
