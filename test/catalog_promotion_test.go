//go:build e2e

package test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const (
	shopifyCatalog = `Handle,Title,Vendor,Type,Option1 Name,Option1 Value,Variant SKU,Variant Price,Image Src
sock,Trail sock,Northpeak,Socks,Size,S,SOCK-S,10.00,front.jpg
sock,,,,,M,SOCK-M,11.00,
sock,,,,,L,,12.00,
sock,,,,,,,,back.jpg
cap,Cap,Ridge,Hats,Size,S,CAP-S,20.00,
cap,,,,,M,CAP-M,20.00,
`
	brandCollection = `{"name":"Northpeak","type":"AUTO_UPDATE","filter":{"metadata.Vendor":{"conditions":{"$is":["Northpeak"]}}}}`

	brandPromotion = `{"name":"brand-week","campaign_type":"PROMOTION","automatic":true,"draft":true,
		"promotion":{"tiers":[{"name":"20% off Northpeak","action":{"discount":{
			"type":"PERCENT","percent_off":20,"effect":"APPLY_TO_ITEMS",
			"applicable_to":[{"object":"products_collection","id":"Northpeak"}]}}}]}}`

	// The prices come from the catalog.
	cartOfVariants = `{"options":{"automatic_promotions":true},"order":{"source_id":"order-1","items":[
		{"source_id":"SOCK-S","related_object":"product","quantity":1},
		{"source_id":"SOCK-M","related_object":"product","quantity":1},
		{"source_id":"sock:L","related_object":"product","quantity":1},
		{"source_id":"CAP-M","related_object":"product","quantity":1}]}}`
)

func TestBrandPromotionOnImportedVariants(t *testing.T) {
	t.Parallel()

	node := start(t, t.TempDir())
	s := &surface{T: t, ctx: t.Context(), url: node.url, c: node.client(), raw: &http.Client{Transport: node.transport(), Timeout: waitMax}}

	s.job(s.c.ImportProductsCSV(s.ctx, strings.NewReader(shopifyCatalog)))(5, 0)

	approver := joinTeam(s, "ada@shop.example", "admin")
	joinTeam(s, "ben@shop.example", "admin") // approvals require two
	marketer := joinTeam(s, "mia@shop.example", "marketer")
	approver.ask(http.StatusOK, "PUT", "/v1/project", json.RawMessage(`{"releases":{"campaigns":true}}`), nil)

	marketer.ask(http.StatusOK, "POST", "/v1/product-collections", json.RawMessage(brandCollection), nil)
	marketer.ask(http.StatusOK, "POST", "/v1/campaigns", json.RawMessage(brandPromotion), nil)
	request := requestLaunch(marketer, "brand-week")
	checkVariantPrices(s, "/v1/validations", 5300, []int64{0, 0, 0, 0})

	approver.ask(http.StatusOK, "POST", "/v1/requests/"+request+"/release", struct{}{}, nil)
	checkVariantPrices(s, "/v1/validations", 4640, []int64{200, 220, 240, 0})
	checkVariantPrices(s, "/v1/redemptions", 4640, []int64{200, 220, 240, 0})
}

// joinTeam invites a team member and signs them in.
func joinTeam(s *surface, email, role string) *person {
	s.Helper()
	link, err := s.inviteByKey(email, role)
	s.ok(err)

	member := &person{s, map[string]string{}}
	member.ask(http.StatusOK, "POST", "/staff/v1/links", wire.StaffLinkUse{Token: link.Token, Password: "correct horse battery"}, nil)

	return member
}

// requestLaunch asks for approval to enable a campaign, and returns the ID of the request.
func requestLaunch(member *person, campaign string) string {
	member.Helper()
	req, err := http.NewRequestWithContext(member.ctx, "POST", member.url+"/v1/campaigns/"+campaign+"/enable", http.NoBody)
	member.ok(err)

	req.Header.Set("X-Scrip-Console", "1")
	req.Header.Set("X-Scrip-Ask", "launch")
	for name, value := range member.cookies {
		req.AddCookie(&http.Cookie{Name: name, Value: value})
	}

	res, err := member.raw.Do(req)
	member.ok(err)
	defer func() { member.ok(res.Body.Close()) }()

	var answer wire.Error
	member.ok(json.NewDecoder(res.Body).Decode(&answer))
	if answer.Key != wire.KeyReleaseRequested {
		member.Fatalf("enable: status %d, key = %q, want %q", res.StatusCode, answer.Key, wire.KeyReleaseRequested)
	}

	return answer.ResourceID
}

func checkVariantPrices(s *surface, path string, wantTotal int64, wantDiscounts []int64) {
	s.Helper()
	status, body := s.send("POST", path, "application/json", cartOfVariants)
	if status != http.StatusOK {
		s.Fatalf("%s: %d %s", path, status, body)
	}

	var response struct {
		Order struct {
			Total int64 `json:"total_amount"`
			Items []struct {
				Discount int64 `json:"discount_amount"`
			}
		}
	}
	s.ok(json.Unmarshal([]byte(body), &response))

	var discounts []int64
	for _, item := range response.Order.Items {
		discounts = append(discounts, item.Discount)
	}

	if response.Order.Total != wantTotal || !slices.Equal(discounts, wantDiscounts) {
		s.Errorf("%s: total = %d with discounts %v, want %d with %v", path, response.Order.Total, discounts, wantTotal, wantDiscounts)
	}
}
