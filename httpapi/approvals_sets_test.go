package httpapi

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const (
	cheapProducts = `{"name":"%s","type":"AUTO_UPDATE","filter":{"price":{"conditions":{"$less_than":[500]}}}}`
	allProducts   = `{"filter":{"price":{"conditions":{"$more_than":[0]}}}}`
	halfOff       = `{"discount":{"type":"PERCENT","percent_off":50,"applicable_to":[{"object":"products_collection","id":"%s"}]}}`
)

func TestCategoryChangeNeedsApproval(t *testing.T) {
	n := startTeam(t, allReleases)

	request := n.asks("ivo", put, "/v1/campaigns/{RUNS}", `{"category":"other"}`)
	n.has(n.want(200, "olga", post, request+"/release", ""), `"changes":[{"field":"category","after":"other"}]`, `"status":"done"`)
	n.want(200, "ivo", put, "/v1/campaigns/{DRAFT}", `{"category":"other"}`)
}

func TestCollectionsInUseNeedApproval(t *testing.T) {
	n := startTeam(t, "null")
	used := []string{"of-discount", "of-tier", "of-rule", "of-tier-rule", "of-code-rule"}
	for _, name := range append([]string{"unused", "of-draft"}, used...) {
		n.keep(name, "ivo", post, "/v1/product-collections", fmt.Sprintf(cheapProducts, name))
	}

	n.want(200, "ivo", put, "/v1/campaigns/{RUNS}", `{"voucher":`+fmt.Sprintf(halfOff, "{of-discount}")+`}`)
	n.want(200, "ivo", put, "/v1/campaigns/{DRAFT}", `{"voucher":`+fmt.Sprintf(halfOff, "{of-draft}")+`}`)
	n.keep("TIER", "ivo", post, "/v1/promotions/{PROMOTION}/tiers", `{"name":"t","action":`+fmt.Sprintf(halfOff, "of-tier")+`}`)
	for name, owner := range map[string]string{"of-rule": `{"campaign":"{GIFTS}"}`, "of-tier-rule": `{"promotion_tier":"{TIER}"}`, "of-code-rule": `{"voucher":"RUNS-0001"}`} {
		n.keep("NEW", "olga", post, "/v1/validation-rules", `{"name":"r","rules":{"1":{"name":"order.items.any","conditions":{"$in":[{"object":"products_collection","id":"{`+name+`}"}]}}}}`)
		n.want(200, "olga", post, "/v1/validation-rules/{NEW}/assignments", owner)
	}
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`)

	for _, name := range used {
		path := "/v1/product-collections/" + name
		n.has(n.want(403, "ivo", put, path, allProducts), `"keyed_details":{"key":"set_needs_approval","params":["`+name+`",`)
		n.has(n.want(403, "ivo", put, path, `{"name":"renamed"}`), wire.KeyReleaseRequired)
		n.has(n.want(403, "ivo", del, path, ""), wire.KeyReleaseRequired)
		n.has(n.want(200, "ivo", get, path, ""), "$less_than")

		request := n.asks("ivo", put, path, allProducts)
		n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`, `{"field":"collection","after":"`+name+`"}`, "$less_than", "$more_than")
		n.has(n.want(200, "ivo", get, path, ""), "$more_than")
	}

	// An API key synchronizes freely. The name that it frees is still in use.
	n.want(200, "ivo", put, "/v1/product-collections/unused", allProducts)
	n.want(200, "first", del, "/v1/product-collections/of-tier", "")
	n.want(403, "ivo", put, "/v1/product-collections/unused", `{"name":"of-tier"}`)
	n.want(403, "ivo", post, "/v1/product-collections", fmt.Sprintf(cheapProducts, "of-tier"))
	n.want(200, "first", post, "/v1/product-collections", fmt.Sprintf(cheapProducts, "of-tier"))

	// A draft's collection is reviewed with its launch.
	launch := n.asks("ivo", post, "/v1/campaigns/{DRAFT}/enable", "")
	n.want(200, "ivo", put, "/v1/product-collections/of-draft", allProducts)
	n.want(409, "olga", post, launch+"/release", "")
}

func TestSegmentsInUseNeedApproval(t *testing.T) {
	const segment = `{"name":"vip","type":"static","customers":["ann"]}`

	n := startTeam(t, "null")
	n.want(200, "olga", post, "/v1/customers", `{"source_id":"ann"}`)
	n.want(200, "olga", post, "/v1/segments", segment)
	n.want(200, "olga", put, "/v1/validation-rules/{RULE}", `{"rules":{"1":{"name":"customer.segment","conditions":{"$is":["vip"]}}}}`)
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`)

	request := n.asks("ravi", del, "/v1/segments/vip", "")
	n.has(n.want(200, "olga", post, request+"/release", ""), `{"field":"deleted","after":true}`, `{"field":"campaigns","after":["Runs"]}`)

	request = n.asks("ravi", post, "/v1/segments", segment)
	n.want(404, "ravi", get, "/v1/segments/vip", "")
	n.has(n.want(200, "olga", post, request+"/release", ""), `{"field":"members","after":1}`)
	n.want(200, "ravi", get, "/v1/segments/vip", "")
}
